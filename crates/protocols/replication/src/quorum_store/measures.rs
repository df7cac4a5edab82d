//! Measures: hints, repairs, lost writes and the share of fresh reads.

use super::anomalies::{Freshness, Losses, ReadOutcome};
use super::delays;
use super::message::Message;
use super::settings::{Mistake, Settings};
use crate::components::register::calls::{Event, events};
use crate::components::register::{self, Verb};
use faultline_check::measure::{Finished, Measure, Total, Unit};
use faultline_protocol::prelude::*;
use faultline_sim::sorted::SortedMap;
use faultline_sim::trace::{Ending, Trace};

pub(super) fn measures(run: &Finished) -> Vec<Measure> {
    let trace = run.trace;
    let measure = |id, en, zh, unit, value| run.measure(id, Text::new(en, zh), unit, Total { value, goes_on: false });
    let sent = |kind| trace.messages.iter().filter(|message| message.name.kind == kind).count() as u64;
    // After a delete, an empty read may be either fresh or stale.
    let fresh = fresh_share(trace).filter(|_| sent(Verb::Delete.kind()) == 0);
    let mut all = register::measures::<Message>(run, &lost(trace));
    all.extend([
        measure("hints", "Hints replayed", "补发 hint 的次数", Unit::Count, Some(sent("hint"))),
        measure("repairs", "Repairs sent", "发出的修复请求数", Unit::Count, Some(sent("repair"))),
        measure("fresh", "Fraction of fresh reads", "读到最新值的比例", Unit::Thousandths, fresh),
    ]);
    all
}

/// The share of fresh reads that Bailis et al. give for these settings, if they give one.
pub(super) fn published(settings: &Settings) -> Option<Measure> {
    let share = delays::published(settings).filter(|_| settings.mistake == Mistake::None)?;
    let name = Text::new("Fraction reported in Bailis 2012", "Bailis 2012 给出的比例");
    Some(Measure::of("fresh-published", name, Unit::Thousandths, Total::of(share), Ending::Quiescent))
}

/// The values of the acknowledged writes that the run has lost: see [`Losses`].
pub(crate) fn lost(trace: &Trace) -> Vec<u32> {
    let mut last = SortedMap::new();
    let clients_overwrite = events::<Message>(&trace.steps, trace).into_iter().any(|(step, event)| match event {
        Event::Called(verb) => last.insert(step.node, verb) != Some(Verb::Read) && verb != Verb::Read,
        _ => false,
    });
    let mut losses = Losses::default();
    for step in &trace.steps {
        losses.see(*step, trace, clients_overwrite);
    }
    losses.lost(clients_overwrite)
}

/// Fresh reads per thousand completed reads. It is 1,000 only if all were fresh.
fn fresh_share(trace: &Trace) -> Option<u64> {
    let mut freshness = Freshness::default();
    let outcomes = trace.steps.iter().filter_map(|step| freshness.see(*step, trace));
    let (fresh, all) =
        outcomes.fold((0, 0), |(fresh, all), one| (fresh + u64::from(matches!(one, ReadOutcome::Fresh)), all + 1));
    (fresh * 1_000 + all / 2).checked_div(all).map(|share| if fresh < all { share.min(999) } else { share })
}
