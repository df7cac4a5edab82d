//! Trades the faults of a program's counterexample for plainer ones with the same result: a dropped message for a one-way
//! partition, or a short crash at a quiet moment for a power loss in the middle of a write.

use crate::counterexample::{Found, Trial};
use crate::fault_space::FaultSpace;
use faultline_check::PropertyKind;
use faultline_scenario::run::Run;
use faultline_sim::fault::{Fault, InjectionPoint};
use faultline_sim::time::{Instant, Span};
use faultline_sim::trace::{Message, StepIndex, StepKind};

/// For all variants together, each counted as one run as long as the counterexample.
const EVENTS_BUDGET: usize = 50_000;
/// How many of the messages that the faults hit are tried, and how many quiet moments on either side of a fault.
const MESSAGES_MAX: usize = 6;
const MOMENTS_MAX: usize = 3;
/// A quiet moment is at least this far from any event.
const QUIET: Span = Span::millis(100);

/// The result is in the space, has no more faults, and injects none after `to`.
pub(super) fn simplified(trial: &Trial, space: &FaultSpace, to: Instant, mut found: Found) -> Found {
    let property = found.property;
    let mut events_left = EVENTS_BUDGET;
    let mut run = Run::of(found.scenario.clone());
    loop {
        let faults = Faults { added: &found.added, run: &run, drops: drops(&run, &found.added), to };
        let movable = (0..found.added.len()).filter(|index| !space.is_postponement(&found.added[*index]));
        let mut variants: Vec<_> = movable.flat_map(|index| faults.variants(index)).collect();
        variants.retain(|other| space.contains(other) && space.count(other) <= space.count(&found.added));

        let Some(left) = events_left.checked_sub(variants.len() * run.len() as usize) else { return found };
        events_left = left;

        let valid =
            variants.into_iter().filter(|faults| trial.violates(faults, property) && trial.restarts_apply(faults));
        let runs =
            valid.filter_map(|faults| trial.shown(faults, property)).map(|it| (Run::of(it.scenario.clone()), it));
        match runs.min_by_key(|(run, other)| complexity(run, other)) {
            Some((its_run, other)) if complexity(&its_run, &other) < complexity(&run, &found) => {
                (run, found) = (its_run, other)
            }
            _ => return found,
        }
    }
}

/// About twice the number of rows that it takes to show.
fn complexity(run: &Run, found: &Found) -> usize {
    let trace = &run.trace;
    let of_kind = |fault: &Fault| match fault {
        Fault::Drop { .. } => 1,
        Fault::Crash { .. } | Fault::Restart { .. } => 2,
        Fault::Partition { one_way: true, .. } | Fault::SlowLink { .. } | Fault::PowerLoss { .. } => 8,
        _ => 4,
    };

    // A fault in the middle of an exchange splits its row.
    let interrupts = |(fault, injected): &(&Fault, &Vec<StepIndex>)| {
        let is_spanning = |message: &Message| {
            let is_near =
                |step: &StepIndex| trace.steps[*step as usize].at.since(trace.steps[message.sent as usize].at) < QUIET;
            injected.first().is_some_and(|step| message.sent < *step && is_near(step))
        };
        fault
            .injection_point()
            .is_some_and(|point| !matches!(point, InjectionPoint::At(_)) || trace.messages.iter().any(is_spanning))
    };
    let interruptions = run.scenario.faults.iter().zip(&trace.injected).filter(interrupts).count();

    // A liveness failure has no last event, so all of its losses count, but no deliveries.
    let of_event = |event| match trace.event(event).kind {
        StepKind::Lose(..) => 2,
        StepKind::Deliver(_) => usize::from(found.property.kind == PropertyKind::Always),
        _ => 0,
    };
    3 * interruptions + found.added.iter().map(of_kind).chain((0..found.at).map(of_event)).sum::<usize>()
}

/// Of the first messages that are late or lost, and of their responses. A connection drops nothing.
fn drops(run: &Run, added: &[Fault]) -> Vec<Fault> {
    let trace = &run.trace;
    let is_prompt = |message: &Message| {
        let due = trace.steps[message.sent as usize].at + run.topology.base_latency;
        let end = message.ends.first().map(|end| trace.steps[*end as usize]);
        end.is_some_and(|end| matches!(end.kind, StepKind::Deliver(_)) && end.at <= due)
    };
    let calls: Vec<_> = trace.messages.iter().filter(|it| !is_prompt(it)).filter_map(|it| it.payload.call()).collect();
    let is_hit =
        |message: &&Message| !is_prompt(message) || message.payload.call().is_some_and(|it| calls.contains(&it));

    let hit = trace.messages.iter().filter(|message| !message.connected).filter(is_hit);
    let drops = hit.map(|message| Fault::Drop { message: message.name });
    drops.filter(|drop| !added.contains(drop)).take(MESSAGES_MAX).collect()
}

/// The added faults of a run.
struct Faults<'a> {
    added: &'a [Fault],
    run: &'a Run,
    drops: Vec<Fault>,
    to: Instant,
}

impl Faults<'_> {
    /// With one of them removed, replaced or moved.
    fn variants(&self, index: usize) -> Vec<Vec<Fault>> {
        let fault = &self.added[index];
        let moments = self.quiet_moments(index);
        let moved = moments.iter().filter_map(|at| fault.at_point(InjectionPoint::At(*at)));

        let with = |replacement: &[Fault]| [&self.added[..index], replacement, &self.added[index + 1..]].concat();
        let mut all: Vec<_> = self.plainer(index).into_iter().chain(moved).map(|other| with(&[other])).collect();
        all.push(with(&[]));
        all.extend(self.other_outages(index, &moments).unwrap_or_default());
        all
    }

    fn plainer(&self, index: usize) -> Vec<Fault> {
        match self.added[index] {
            Fault::PowerLoss { node, injection_point, .. } => vec![Fault::Crash { node, injection_point }],
            Fault::Partition { ref groups, one_way: true, at, lasting } => {
                [self.drops.clone(), vec![Fault::Partition { groups: groups.clone(), one_way: false, at, lasting }]]
                    .concat()
            }
            Fault::SlowLink { from, to, by, at, .. } => {
                let trace = &self.run.trace;
                let later = trace.messages.iter().filter(|it| trace.steps[it.sent as usize].at >= at);
                let slowed = later.filter(|it| (it.name.from, it.name.to) == (from, to)).take(MESSAGES_MAX);
                slowed.map(|it| Fault::Delay { message: it.name, by }).chain(self.drops.clone()).collect()
            }
            Fault::Partition { lasting: Some(_), .. } | Fault::Delay { .. } | Fault::Pause { .. } => self.drops.clone(),
            _ => Vec::new(),
        }
    }

    fn injected_at(&self, index: usize) -> Option<Instant> {
        let trace = &self.run.trace;
        let step = trace.injected[self.run.scenario.faults.len() - self.added.len() + index].first()?;
        Some(trace.steps[*step as usize].at)
    }

    /// Those near a fault of a node that keep its order with the node's other crashes and restarts.
    fn quiet_moments(&self, index: usize) -> Vec<Instant> {
        let Some((node, own)) = self.added[index].node().zip(self.injected_at(index)) else { return Vec::new() };
        let is_outage = |other: &usize| match self.added[*other] {
            Fault::Crash { node: own, .. } | Fault::PowerLoss { node: own, .. } | Fault::Restart { node: own, .. } => {
                own == node && *other != index
            }
            _ => false,
        };
        let others: Vec<Instant> =
            (0..self.added.len()).filter(is_outage).filter_map(|it| self.injected_at(it)).collect();

        let gaps = self.run.trace.steps.windows(2).filter(|pair| pair[1].at.since(pair[0].at) > QUIET.times(3));
        let rounded = |at: Instant| Instant::from_micros((at + QUIET).as_micros().next_multiple_of(QUIET.as_micros()));
        let mut moments: Vec<Instant> = gaps.map(|pair| rounded(pair[0].at)).collect();
        moments.retain(|at| *at + QUIET <= self.to && others.iter().all(|other| (*other < own) == (other < at)));

        let first = moments.partition_point(|at| *at < own).saturating_sub(MOMENTS_MAX);
        moments.into_iter().skip(first).take(2 * MOMENTS_MAX).collect()
    }

    /// With a crash and its restart replaced by a short outage at one of these moments, or by a dropped message.
    fn other_outages(&self, index: usize, moments: &[Instant]) -> Option<Vec<Vec<Fault>>> {
        let Fault::Crash { node, .. } = self.added[index] else { return None };
        let is_later_restart = |other: &usize| {
            matches!(self.added[*other], Fault::Restart { node: own, .. } if own == node)
                && self.injected_at(*other) >= self.injected_at(index)
        };
        let restart = (0..self.added.len()).filter(is_later_restart).min_by_key(|it| self.injected_at(*it))?;

        let others = (0..self.added.len()).filter(|other| ![index, restart].contains(other));
        let others: Vec<Fault> = others.map(|other| self.added[other].clone()).collect();
        let short = |at: &Instant| {
            vec![
                Fault::Crash { node, injection_point: InjectionPoint::At(*at) },
                Fault::Restart { node, injection_point: InjectionPoint::At(*at + QUIET) },
            ]
        };

        let replacements = moments.iter().map(short).chain(self.drops.iter().map(|drop| vec![drop.clone()]));
        Some(replacements.map(|replacement| [&others[..], &replacement].concat()).collect())
    }
}
