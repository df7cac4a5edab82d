//! A try that is played to its end without a user, as an export shows it.

use super::{Guide, Outcome, Pace, Stop, horizon};
use crate::ShownRun;
use faultline_scenario::Scenario;
use faultline_scenario::window::long_enough;
use faultline_sim::time::Instant;
use faultline_text::Text;

pub struct Played {
    /// With all its inputs.
    pub run: ShownRun,
    /// At its result.
    pub guide: Guide,
    /// Each step, and then the result.
    pub stops: Vec<Stop>,
}

impl Played {
    /// The try that a run is the whole of. If `may_continue`, it can also be the first that the run is the beginning of.
    pub fn of(run: &ShownRun, may_continue: bool) -> Option<Played> {
        let guides = (0..run.tries().len()).filter_map(|index| Guide::start(run, index));
        let alike =
            guides.filter(|it| (&it.scenario.values, it.scenario.seed) == (&run.scenario.values, run.scenario.seed));
        let mut played: Vec<Played> = alike.filter_map(|guide| Played::through(guide, run.warmed_up())).collect();

        let faults = &run.scenario.faults;
        let whole = played.iter().position(|it| it.run.scenario.faults == *faults);
        let begun = played.iter().position(|it| may_continue && it.run.scenario.faults.starts_with(faults));
        Some(played.swap_remove(whole.or(begun)?))
    }

    /// Whether the run has nothing but its figure's inputs and the first steps of one of its tries.
    pub fn is_in_try(run: &ShownRun) -> bool {
        Guide::opening(run).is_some_and(|first| first.is_at_start_of(run)) || Played::of(run, true).is_some()
    }

    /// The try with this index.
    pub fn whole(run: &ShownRun, index: usize) -> Option<Played> {
        Played::through(Guide::start(run, index)?, run.warmed_up())
    }

    fn through(guide: Guide, now: Instant) -> Option<Played> {
        Played::up_to(guide, now, usize::MAX)
    }

    /// The same, but it ends at the stop after so many steps.
    pub fn up_to(mut guide: Guide, mut now: Instant, steps: usize) -> Option<Played> {
        let mut stops = Vec::new();
        loop {
            let run = simulate(guide.scenario.clone(), now);
            let stop = guide.stop(&run, &Pace::of(&run))?;
            now = stop.at;
            // A sandbox's stop may be beyond its horizon.
            let run = simulate(guide.scenario.clone(), now);
            // As on the page, that longer run may show that an author's try is decided later.
            let is_open = stop.outcome.is_some() && run.composition().has_own_tries();
            if is_open && guide.stop(&run, &Pace::of(&run)).is_some_and(|later| later.at > now) {
                continue;
            }
            if stop.choice.is_none() || stops.len() == steps {
                stops.push(stop);
                return Some(Played { run, guide, stops });
            }
            guide = guide.past(&run, &stop);
            stops.push(stop);
        }
    }

    /// When its result is shown.
    pub fn end(&self) -> Instant {
        self.stops.last().map_or(Instant::START, |result| result.at)
    }

    /// What it says at a time: the latest instruction, or the first before that, and at the end its result.
    pub fn said_at(&self, now: Instant) -> (Text, Option<&Outcome>) {
        let stop =
            self.stops.iter().rfind(|stop| stop.at <= now).or(self.stops.first().filter(|it| it.choice.is_some()));
        stop.map_or((Text::NONE, None), |stop| (self.run.expand_mentions(&stop.text), stop.outcome.as_ref()))
    }
}

fn simulate(scenario: Scenario, now: Instant) -> ShownRun {
    if scenario.values.is_sandbox() {
        return horizon::run_beyond(scenario, now);
    }
    ShownRun::at_once(long_enough(scenario))
}
