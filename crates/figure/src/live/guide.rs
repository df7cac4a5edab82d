//! Leads the user through a try: where playback pauses, and what to do there.

use super::controls::{Choice, Controls, operation};
use super::input::{Input, NOW};
use super::is_refused;
use super::outcome::{Grade, Outcome, decided, worst_moment};
use super::pace::{Pace, idle_at};
use crate::ShownRun;
use crate::composition::{Command, Composition, ControlKind, Deed, Step, Try, TryKind, Wait, blank};
use faultline_scenario::Scenario;
use faultline_scenario::notation::Notation;
use faultline_scenario::words::{Words, span};
use faultline_sim::fault::Fault;
use faultline_sim::time::{Instant, Span};
use faultline_sim::trace::{Message, MessageIndex, NodeId};
use faultline_text::{Text, say};
use std::sync::Arc;

const NOT_AS_RECORDED: Text =
    Text::new("This try no longer ends as it was recorded.", "这个实验的结果已与录制时不同。");

const PARTITION: Text = Text::new("Partition", "网络分区");

/// A try in progress.
#[derive(Clone)]
pub struct Guide {
    /// Among the composition's tries.
    pub index: usize,
    composition: Arc<Composition>,
    /// How many steps are done, and when the last one was.
    done: usize,
    since: Instant,
    /// How many inputs it has started from.
    given: usize,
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
    pub text: Text,
    /// `None` at the result. The choice has no input if the user only looks.
    pub choice: Option<Choice>,
    /// Present at the result.
    pub outcome: Option<Outcome>,
}

impl Guide {
    /// At the start of a try. An author's has the inputs of the figure's link. A sandbox's own has the sandbox's settings and
    /// the try's, whatever the user has chosen.
    pub fn start(run: &ShownRun, index: usize) -> Option<Guide> {
        let composition = run.composition().clone();
        let mut scenario = if composition.has_own_tries() {
            run.scenario.clone()
        } else {
            Scenario { figure_edits: run.scenario.figure_edits.clone(), ..run.scenario.origin?.scenario() }
        };
        for (key, value) in &composition.tries.get(index)?.settings {
            scenario.set(key, *value);
        }
        if scenario.protocol.conflict(&scenario.values).is_some() {
            return None;
        }

        let mut since = run.warmed_up();
        if composition.has_own_tries() {
            scenario = composition.rewound(&scenario);
            since = composition.ready_at(&scenario);
        }
        Some(Guide { index, composition, done: 0, since, given: scenario.faults.len(), scenario })
    }

    /// At the start of the try that a composed figure opens in, if it has one.
    pub fn opening(run: &ShownRun) -> Option<Guide> {
        if !run.is_composed() || run.tries().is_empty() {
            return None;
        }
        Guide::start(run, 0)
    }

    pub fn steps_done(&self) -> usize {
        self.done
    }

    pub fn script(&self) -> &Try {
        &self.composition.tries[self.index]
    }

    /// The same step, with the texts that its author has written since. `None` if the try is gone.
    pub fn reworded(self, run: &ShownRun) -> Option<Guide> {
        let composition = run.composition().clone();
        let is_there =
            self.index < run.tries().len() && composition.has_own_tries() == self.composition.has_own_tries();
        is_there.then_some(Guide { composition, ..self })
    }

    /// Whether a run has just the inputs that this try starts from, under whatever settings.
    pub fn is_at_start_of(&self, run: &ShownRun) -> bool {
        let start = if self.composition.has_own_tries() {
            self.composition.rewound(&run.scenario)
        } else {
            blank(&run.scenario)
        };
        start.faults == run.scenario.faults
    }

    /// Whether a run has just the inputs of this try. Its horizon may have moved.
    pub fn leads(&self, run: &ShownRun) -> bool {
        (&self.scenario.values, &self.scenario.faults) == (&run.scenario.values, &run.scenario.faults)
    }

    /// `None` while the message that it waits for is beyond a sandbox's horizon.
    pub fn stop(&self, run: &ShownRun, pace: &Pace) -> Option<Stop> {
        let is_whole = !run.scenario.values.is_sandbox() || idle_at(run).is_some();
        let at = pace.instant_at(pace.length_ms());
        let derailed = || Stop { at, message: None, text: NOT_AS_RECORDED, choice: None, outcome: None };
        self.planned_stop(run, pace).or_else(|| is_whole.then(derailed))
    }

    fn planned_stop(&self, run: &ShownRun, pace: &Pace) -> Option<Stop> {
        let script = self.script();
        let step = script.steps.get(self.done);
        let (mut at, message) = match step.map_or(&script.ends, |step| &step.wait) {
            Wait::For(span) => {
                let mut at = self.since + *span;
                if idle_at(run).is_some() {
                    let end = pace.instant_at(pace.length_ms()).max(self.since);
                    at = at.min(end);
                }
                (at, None)
            }
            Wait::Message(name) => self.awaited(run, name).map(|(at, message)| (at, Some(message)))?,
        };

        if let Some(step) = step {
            let choice = Some(self.labelled(run, self.choice(run, &step.deed, message)?, at));
            return Some(Stop { at, message, text: step.instruction.clone(), choice, outcome: None });
        }

        if script.kind == TryKind::Break && message.is_none() {
            at = worst_moment(run, script, self.since, at).unwrap_or(at);
        }
        // No test has checked an author's try, which must neither pass nor fail just because it ends early.
        if self.composition.has_own_tries() {
            at = decided(run, pace, script, at).unwrap_or(at);
        }

        let outcome = self.outcome_in(run, at);
        let is_as_recorded = outcome.as_ref().is_some_and(|outcome| outcome.is_as_recorded);
        let text = if is_as_recorded { script.result.clone() } else { NOT_AS_RECORDED };
        Some(Stop { at, message, text, choice: None, outcome })
    }

    /// What a step's button says, unless that depends on the message that it waits for.
    pub fn name_of(&self, run: &ShownRun, step: &Step) -> Option<Text> {
        Some(run.expand_mentions(&self.choice(run, &step.deed, None)?.name))
    }

    /// How the try stands in its own run, or in the run beside it.
    pub fn outcome_in(&self, run: &ShownRun, at: Instant) -> Option<Outcome> {
        let mut outcome = Outcome::of(run, self.script(), at)?;
        if !self.leads(run) {
            return Some(outcome);
        }

        outcome.is_as_recorded &= !self.has_refused_step(run);
        if !outcome.is_as_recorded && outcome.grade == Grade::Good {
            outcome.grade = Grade::Unconfirmed;
        }
        Some(outcome)
    }

    /// Whether an operation that the author's sentences rest on has not happened. A fix may well prevent one, and the link
    /// may have made it already.
    fn has_refused_step(&self, run: &ShownRun) -> bool {
        if !self.composition.has_own_tries() || self.script().kind == TryKind::Fix {
            return false;
        }

        let faults = &run.scenario.faults;
        let is_given = |step: &Fault| faults.iter().take(self.given).any(|own| own.at_point(NOW) == step.at_point(NOW));
        faults.iter().enumerate().skip(self.given).any(|(index, step)| is_refused(run, index) && !is_given(step))
    }

    /// Whether its steps follow each other without the user.
    pub fn plays_by_itself(&self) -> bool {
        self.script().kind == TryKind::Work
    }

    /// The instruction of the latest step that is done.
    pub fn latest_instruction(&self) -> Option<&Text> {
        Some(&self.script().steps.get(self.done.checked_sub(1)?)?.instruction)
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
        Guide { done: self.done + 1, since, scenario, composition: self.composition.clone(), ..*self }
    }

    /// The next such message that no fault has hit, and when it is halfway.
    fn awaited(&self, run: &ShownRun, [from, kind, to]: &[String; 3]) -> Option<(Instant, MessageIndex)> {
        for (message, index) in run.trace.messages.iter().zip(0..) {
            let name = message.name;
            let is_awaited = [run.topology.name(name.from), name.kind, run.topology.name(name.to)] == [from, kind, to]
                && message.due > self.since
                && run.scenario.faults.iter().all(|fault| fault.message() != Some(name));
            if is_awaited {
                return Some((halfway(run, message).max(self.since), index));
            }
        }
        None
    }

    fn choice(&self, run: &ShownRun, deed: &Deed, message: Option<MessageIndex>) -> Option<Choice> {
        let message = message.map(|index| run.trace.message(index).name);
        let lasting = run.outage();
        let outage = span(lasting);

        let (name, fault) = match deed {
            Deed::Continue => return Some(Choice { name: Text::new("Continue", "继续"), input: None }),
            Deed::Heal => {
                return Some(Choice { name: Text::new("Heal partition", "恢复网络"), input: Some(Input::Heal) });
            }
            Deed::Partition(ids) => {
                let side: Vec<_> = ids.iter().filter_map(|id| run.topology.named(id)).collect();
                return Some(Choice { name: PARTITION, input: Some(Input::partition(run, &side)?) });
            }
            Deed::Do(text) => {
                let fault = operation(run, text)?;
                (run.expand_mentions(&self.button(run, text).or_else(|| usual_name(run, &fault))?), fault)
            }
            Deed::Inject(text) => {
                let fault = Notation::new(run.scenario.protocol, &run.topology).fault(text).ok()?;
                // A sandbox's sentence says the rest, and its button has room for only a few words.
                let name = match (&fault, self.composition.has_own_tries()) {
                    (Fault::Crash { node, .. }, false) => crash(&run.topology.display_name(*node)),
                    (Fault::Partition { .. }, false) => PARTITION,
                    (Fault::ClockJump { .. }, false) => Text::new("Set the clock", "调整时钟"),
                    _ => Words::new(run.scenario.protocol, &run.topology).fault(&fault),
                };
                (name, fault)
            }
            Deed::Crash(id) => {
                let (node, name) = named_node(run, id)?;
                (crash(&name), Fault::Crash { node, injection_point: NOW })
            }
            Deed::Restart(id) => {
                let (node, name) = named_node(run, id)?;
                (say!("Restart {name}", "重启{name:#}"), Fault::Restart { node, injection_point: NOW })
            }
            Deed::Pause(id, own) => {
                let (node, name) = named_node(run, id)?;
                let lasting = own.unwrap_or(lasting);
                let outage = span(lasting);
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

    /// A step of an author's try has the label of the listed button that injects the same fault there.
    fn labelled(&self, run: &ShownRun, choice: Choice, at: Instant) -> Choice {
        let Some(input) = choice.input.as_ref().filter(|_| self.composition.has_own_tries()) else { return choice };
        let controls = Controls { run, event: run.trace.event_at(at), driver: None };
        for control in &self.composition.controls {
            let ControlKind::Button(buttons) = &control.kind else { continue };
            let mut faults = buttons.iter().filter(|button| !matches!(button.command, Command::Do(_)));
            if let Some(button) = faults.find(|it| controls.command(it).is_some_and(|own| is_alike(&own, input))) {
                return Choice { name: run.expand_mentions(&button.name), ..choice };
            }
        }
        choice
    }

    /// The name of the button for an operation, with its mentions unexpanded. An author's comes first.
    fn button(&self, run: &ShownRun, operation: &str) -> Option<Text> {
        for control in self.composition.controls.iter().chain(&run.unedited().composition().controls) {
            let (ControlKind::Button(buttons) | ControlKind::Menu(buttons)) = &control.kind else { continue };
            let does_it =
                |command: &Command| matches!(command, Command::Do(all) if all.iter().any(|it| it == operation));
            let Some(item) = buttons.iter().find(|it| does_it(&it.command)).map(|it| &it.name) else { continue };

            let menu = &control.name;
            let is_item = matches!(control.kind, ControlKind::Menu(_));
            return Some(if is_item { say!("{menu} › {item}", "{} › {}", menu.zh, item.zh) } else { item.clone() });
        }
        None
    }
}

/// When a message is halfway, if nothing delays it.
pub(crate) fn halfway(run: &ShownRun, message: &Message) -> Instant {
    let sent = run.trace.steps[message.sent as usize].at;
    sent + Span::micros(message.due.since(sent).as_micros() / 2)
}

/// Whether two inputs inject the same fault, whenever that is and however long it lasts.
fn is_alike(one: &Input, other: &Input) -> bool {
    let (Input::Inject(one), Input::Inject(other)) = (one, other) else { return false };
    match (one, other) {
        (Fault::Pause { node, .. }, Fault::Pause { node: other, .. })
        | (Fault::Crash { node, .. }, Fault::Crash { node: other, .. }) => node == other,
        (Fault::Partition { groups, .. }, Fault::Partition { groups: other, one_way: false, .. }) => {
            groups.iter().all(|group| other.contains(group))
        }
        _ => false,
    }
}

fn crash(name: &Text) -> Text {
    say!("Crash {name}", "让{name:#}宕机")
}

/// What the protocol calls an operation.
fn usual_name(run: &ShownRun, operation: &Fault) -> Option<Text> {
    let Fault::CustomFault { key, .. } = operation else { return None };
    let protocol = run.scenario.protocol;
    Some(protocol.operations().iter().chain(protocol.custom_faults()).find(|it| it.key == *key)?.name.clone())
}

/// The node with this name in links, and its name on screen.
fn named_node(run: &ShownRun, id: &str) -> Option<(NodeId, Text)> {
    let node = run.topology.named(id)?;
    Some((node, run.topology.display_name(node)))
}
