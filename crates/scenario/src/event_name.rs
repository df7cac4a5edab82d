//! Names of events, such as `c2 receives ok from m`. Unlike an index, a name survives changes elsewhere in the run.

use crate::notation::Notation;
use crate::run::Run;
use faultline_sim::payload::Subject;
use faultline_sim::trace::{EventIndex, StepKind};

/// A name without its ` #3`, and how many matches that skips.
pub fn numbered(name: &str) -> Option<(&str, usize)> {
    match name.rsplit_once(" #") {
        Some((name, nth)) => Some((name, nth.parse::<usize>().ok()?.checked_sub(1)?)),
        None => Some((name, 0)),
    }
}

impl Run {
    /// The first event from `from` on that has this name. `<name> #3` is the third such event.
    pub fn find_event(&self, name: &str, from: EventIndex) -> Option<EventIndex> {
        let name = faultline_link::migration::event_name(name);
        let (name, skipped) = numbered(&name)?;
        (from..self.len()).filter(|event| self.event_names(*event).iter().any(|known| known == name)).nth(skipped)
    }

    /// An event's name without and with its subject: `c2 receives ok from m` and `c2 receives ok.11 from m`.
    pub fn event_names(&self, event: EventIndex) -> [String; 2] {
        [false, true].map(|with_subject| self.event_name(event, with_subject))
    }

    fn event_name(&self, event: EventIndex, with_subject: bool) -> String {
        let step = self.trace.event(event);
        let node = self.topology.name(step.node);
        let what =
            |kind, subject| crate::notation::qualified_kind(kind, if with_subject { subject } else { Subject::NONE });
        let local = |index| {
            let name = self.trace.local(index).name;
            what(name.kind, name.subject)
        };
        let message = |index| {
            let name = self.trace.message(index).name;
            format!("{} from {}", what(name.kind, name.subject), self.topology.name(name.from))
        };
        let fault = |index| {
            let notation = Notation::new(self.scenario.protocol, &self.topology);
            self.scenario.faults.get(usize::from(index)).map(|fault| notation.write(fault)).unwrap_or_default()
        };
        match step.kind {
            StepKind::Start => format!("{node} starts"),
            StepKind::Deliver(index) => format!("{node} receives {}", message(index)),
            StepKind::Lose(index, _) => format!("{node} misses {}", message(index)),
            StepKind::Fire(index) => format!("{node} fires {}", local(index)),
            StepKind::Durable(index) => format!("{node} persists {}", local(index)),
            StepKind::Disconnected(peer) => format!("{node} disconnects from {}", self.topology.name(peer)),
            StepKind::Inject(index) => format!("{} begins", fault(index)),
            StepKind::Heal(index) => format!("{} ends", fault(index)),
            StepKind::Send(_) | StepKind::Write(_) | StepKind::Fsync | StepKind::Set(_) | StepKind::Cancel(_) => {
                unreachable!("an effect is not an event")
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use crate::fixture::CATALOGUE;
    use crate::link::Link;
    use crate::run::Run;

    fn run(link: &str) -> Run {
        Run::of(Link::read(link, CATALOGUE).expect("a link").scenario)
    }

    #[test]
    fn an_event_name_survives_changes_to_the_run() {
        let name = "a receives all-done from w2";
        let found = ["1/errand", "1/errand?workers=4"].map(run).map(|run| {
            let event = run.find_event(name, 0).expect("it happens");
            assert_eq!(run.event_names(event), [name, "a receives all-done.1 from w2"]);
            assert_eq!(run.find_event(name, event + 1), None);
            event
        });
        assert!(found[0] < found[1]);
    }

    #[test]
    fn repeated_events_are_counted_from_one() {
        let run = run("1/errand?crash=w1@10ms&restart=w1@20ms");
        let [first, second, third, zeroth] =
            ["", " #2", " #3", " #0"].map(|nth| run.find_event(&format!("w1 starts{nth}"), 0));
        assert!(first.is_some() && first < second);
        assert_eq!((third, zeroth), (None, None));
    }
}
