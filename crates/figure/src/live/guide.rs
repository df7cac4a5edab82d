//! Leads the user through one of a sandbox's tries: where playback pauses, and what to do there.

use super::controls::{Choice, operation};
use super::input::{Input, NOW};
use super::outcome::{Outcome, worst_moment};
use super::pace::{Pace, idle_at};
use crate::ShownRun;
use faultline_protocol::sandbox::{Command, Control, Deed, Lesson, Sandbox, Try, TryKind, Wait};
use faultline_scenario::Scenario;
use faultline_scenario::words::span;
use faultline_sim::fault::Fault;
use faultline_sim::time::{Instant, Span};
use faultline_sim::trace::{MessageIndex, NodeId};
use faultline_text::{Text, say};

/// A try in progress.
#[derive(Clone)]
pub struct Guide {
    /// Among the sandbox's tries.
    pub index: usize,
    sandbox: &'static Sandbox,
    script: &'static Try,
    lesson: Lesson,
    /// How many steps are done, and when the last one was.
    done: usize,
    since: Instant,
    /// With the inputs so far.
    pub scenario: Scenario,
}

/// Where playback pauses next.
#[derive(Clone)]
#[non_exhaustive]
pub struct Stop {
    pub at: Instant,
    /// The message that it has waited for.
    pub message: Option<MessageIndex>,
    /// The instruction, or the try's result, before [`ShownRun::expand_mentions`].
    pub text: &'static Text,
    /// `None` at the result. The choice has no input if the user only looks.
    pub choice: Option<Choice>,
    /// Present at the result.
    pub outcome: Option<Outcome>,
}

impl Guide {
    /// At the start of a try. It has the sandbox's own settings and the try's, whatever the user has chosen.
    pub fn start(scenario: &Scenario, index: usize) -> Option<Guide> {
        let sandbox = scenario.sandbox()?;
        let script = sandbox.tries.get(index)?;
        let lesson = *sandbox.lessons.get(index)?;

        let mut scenario = scenario.origin?.scenario();
        for (key, value) in scenario.parsed(script.settings) {
            scenario.set(key, value);
        }
        Some(Guide { index, sandbox, script, lesson, done: 0, since: scenario.warmed_up(), scenario })
    }

    /// Whether a run has just the inputs of this try. Its horizon may have moved.
    pub fn leads(&self, run: &ShownRun) -> bool {
        (&self.scenario.values, &self.scenario.faults) == (&run.scenario.values, &run.scenario.faults)
    }

    /// `None` while the message that it waits for is beyond the run's horizon.
    pub fn stop(&self, run: &ShownRun, pace: &Pace) -> Option<Stop> {
        let step = self.script.steps.get(self.done);
        let (at, message) = match step.map_or(self.script.ends, |step| step.wait) {
            Wait::For(span) => {
                let mut at = self.since + span;
                if idle_at(run).is_some() {
                    let end = pace.instant_at(pace.length_ms()).max(self.since);
                    at = at.min(end);
                }
                (at, None)
            }
            Wait::Message(name) => self.awaited(run, name).map(|(at, message)| (at, Some(message)))?,
        };

        if let Some(step) = step {
            let choice = Some(self.choice(run, step.deed, message)?);
            return Some(Stop { at, message, text: &step.instruction, choice, outcome: None });
        }

        let seeks_worst = self.lesson.kind == TryKind::Break && message.is_none();
        let at = if seeks_worst { worst_moment(run, self.lesson, self.since, at).unwrap_or(at) } else { at };
        Some(Stop { at, message, text: &self.script.result, choice: None, outcome: Outcome::of(run, self.lesson, at) })
    }

    /// Whether its steps follow each other without the user.
    pub fn plays_by_itself(&self) -> bool {
        self.lesson.kind == TryKind::Work
    }

    /// The instruction of the latest step that is done.
    pub fn latest_instruction(&self) -> Option<&'static Text> {
        Some(&self.script.steps.get(self.done.checked_sub(1)?)?.instruction)
    }

    /// After the user has done what a stop asks for.
    #[must_use]
    pub fn past(&self, run: &ShownRun, stop: &Stop) -> Guide {
        let (scenario, since) = match stop.choice.as_ref().and_then(|choice| choice.input.as_ref()) {
            Some(input) => {
                let applied = input.apply(run, stop.at);
                (applied.scenario, applied.at)
            }
            None => (self.scenario.clone(), stop.at),
        };
        Guide { done: self.done + 1, since, scenario, ..*self }
    }

    /// The next such message that no fault has hit, and when it is halfway.
    fn awaited(&self, run: &ShownRun, [from, kind, to]: [&str; 3]) -> Option<(Instant, MessageIndex)> {
        for (message, index) in run.trace.messages.iter().zip(0..) {
            let name = message.name;
            let is_awaited = [run.topology.name(name.from), name.kind, run.topology.name(name.to)] == [from, kind, to]
                && message.due > self.since
                && run.scenario.faults.iter().all(|fault| fault.message() != Some(name));
            if is_awaited {
                let sent = run.trace.steps[message.sent as usize].at;
                let halfway = sent + Span::micros(message.due.since(sent).as_micros() / 2);
                return Some((halfway.max(self.since), index));
            }
        }
        None
    }

    fn choice(&self, run: &ShownRun, deed: Deed, message: Option<MessageIndex>) -> Option<Choice> {
        let message = message.map(|index| run.trace.message(index).name);
        let lasting = self.sandbox.outage;
        let outage = span(lasting);

        let (name, fault) = match deed {
            Deed::Continue => return Some(Choice { name: Text::new("Continue", "继续"), input: None }),
            Deed::Heal => {
                return Some(Choice { name: Text::new("Heal partition", "恢复网络"), input: Some(Input::Heal) });
            }
            Deed::Partition(ids) => {
                let side: Vec<_> = ids.iter().filter_map(|id| run.topology.named(id)).collect();
                return Some(Choice {
                    name: Text::new("Partition", "网络分区"),
                    input: Some(Input::partition(run, &side)?),
                });
            }
            Deed::Do(text) => (run.expand_mentions(&self.button(text)?), operation(run, text)?),
            Deed::Crash(id) => {
                let (node, name) = named_node(run, id)?;
                (say!("Crash {name}", "让{name:#}宕机"), Fault::Crash { node, injection_point: NOW })
            }
            Deed::Restart(id) => {
                let (node, name) = named_node(run, id)?;
                (say!("Restart {name}", "重启{name:#}"), Fault::Restart { node, injection_point: NOW })
            }
            Deed::Pause(id) => {
                let (node, name) = named_node(run, id)?;
                (
                    say!("Pause {name} for {outage}", "让{name:#}停顿 {outage}"),
                    Fault::Pause { node, injection_point: NOW, lasting },
                )
            }
            Deed::Drop => (Text::new("Drop it", "丢弃这条消息"), Fault::Drop { message: message? }),
            Deed::Delay => {
                (say!("Delay it by {outage}", "延迟 {outage}"), Fault::Delay { message: message?, by: lasting })
            }
        };
        Some(Choice { name, input: Some(Input::Inject(fault)) })
    }

    /// The name of the toolbar's button for an operation, with its mentions unexpanded.
    fn button(&self, operation: &str) -> Option<Text> {
        self.sandbox.controls.iter().find_map(|control| match control {
            Control::Button(buttons) => button_name(buttons, operation),
            Control::Menu(menu, items) => {
                button_name(items, operation).map(|item| say!("{menu} › {item}", "{} › {}", menu.zh, item.zh))
            }
            _ => None,
        })
    }
}

/// The node with this name in links, and its name on screen.
fn named_node(run: &ShownRun, id: &str) -> Option<(NodeId, Text)> {
    let node = run.topology.named(id)?;
    Some((node, run.topology.display_name(node)))
}

fn button_name(buttons: &[(Text, Command)], operation: &str) -> Option<Text> {
    let (name, _) = buttons.iter().find(|(_, it)| matches!(it, Command::Do(all) if all.contains(&operation)))?;
    Some(name.clone())
}
