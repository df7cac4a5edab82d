//! What the timed runs inside the assumptions have covered, for the report.

use super::execution::{Execution, Setup};
use crate::{Outage, OutageKind};
use faultline_scenario::Scenario;
use faultline_scenario::run::Run;
use faultline_scenario::untriggered::{untriggered, warning};
use faultline_sim::fault::Fault;
use faultline_sim::time::Span;
use faultline_sim::trace::Ending;
use faultline_text::Text;

pub(super) struct Tally {
    /// Those beyond the assumptions count too.
    pub runs: u64,
    /// The faults of the latest run.
    pub latest: Vec<Fault>,
    /// A warning about the first of the scenario's own faults that never triggered.
    pub untriggered: Option<Text>,
    /// The runs that a limit has cut short.
    pub truncated: Option<Truncated>,
    pub allows_one_way_backlog: bool,
    /// The longest partition that has healed, and the longest pause or delay.
    pub longest_partition: Span,
    pub longest_delay: Span,
}

pub(super) struct Truncated {
    pub runs: u64,
    /// The fewest faults among them, and that run's limit.
    pub faults: u8,
    pub limit: Text,
    pub is_event_limit: bool,
    /// Whether faults have made something pile up at a node. That is a bound of the search, and no flaw of a user's design.
    pub is_bound: bool,
}

impl Truncated {
    /// `None` unless a limit has cut this run short.
    fn of(setup: &Setup, run: &Execution, faults: u8) -> Option<Truncated> {
        let is_event_limit = run.ending == Ending::TooManyEvents;
        let is_bound = run.ending == Ending::NodeLimit && faults > 0 && setup.is_strict;
        Some(Truncated { runs: 1, faults, limit: run.limit.clone()?, is_event_limit, is_bound })
    }
}

impl Tally {
    /// After the scenario's own run.
    pub fn of(setup: &Setup, base: &Execution) -> Tally {
        Tally {
            runs: 1,
            latest: Vec::new(),
            untriggered: first_untriggered(&setup.scenario, base),
            truncated: Truncated::of(setup, base, 0),
            allows_one_way_backlog: false,
            longest_partition: Span::ZERO,
            longest_delay: Span::ZERO,
        }
    }

    pub fn note_lengths(&mut self, run: &Execution, faults: &[Fault]) {
        for outage in faults.iter().filter_map(Outage::of).filter(|outage| outage.ends() && run.limit.is_none()) {
            let is_partition = outage.kind == OutageKind::Partition;
            let longest = if is_partition { &mut self.longest_partition } else { &mut self.longest_delay };
            *longest = outage.longest.max(*longest);
        }
    }

    pub fn note_limit(&mut self, setup: &Setup, run: &Execution, faults: &[Fault]) {
        let is_one_way = faults.iter().any(|fault| matches!(fault, Fault::Partition { one_way: true, .. }));
        if self.allows_one_way_backlog && is_one_way && run.ending == Ending::NodeLimit {
            return;
        }

        // A node that never restarts can be retried forever. The runs in which it does restart are tried as well.
        let faults = setup.space.count(faults);
        let Some(latest) = Truncated::of(setup, run, faults).filter(|_| run.unended.is_none()) else { return };
        let runs = self.truncated.as_ref().map_or(0, |it| it.runs) + 1;
        // One that leaves a property unchecked comes before a bound.
        let rank = |it: &Truncated| (it.is_bound || it.faults > 1, it.faults);
        let fewest = self.truncated.take().filter(|it| rank(it) <= rank(&latest));
        self.truncated = Some(Truncated { runs, ..fewest.unwrap_or(latest) });
    }
}

fn first_untriggered(scenario: &Scenario, base: &Execution) -> Option<Text> {
    if (0..).zip(&scenario.faults).all(|(index, _)| base.trace().applied(index)) {
        return None;
    }
    let run = Run::of(scenario.clone());
    untriggered(&run).next().map(|fault| warning(&run, fault))
}
