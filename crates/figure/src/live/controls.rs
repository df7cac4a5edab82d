//! What the user can do at the playhead: the toolbar, and the menus of nodes and messages.

use super::active_faults;
use super::input::{Input, NOW};
use super::pace::idle_at;
use crate::ShownRun;
use crate::composition::{Button, Command, Control, ControlKind, Target};
use faultline_protocol::{CustomFault, ParameterKind, Protocol, Value};
use faultline_scenario::Scenario;
use faultline_scenario::notation::Notation;
use faultline_scenario::words::span;
use faultline_sim::driver::Driver;
use faultline_sim::fault::{Fault, InjectionPoint};
use faultline_sim::recorder::Silent;
use faultline_sim::time::{Instant, Span};
use faultline_sim::topology::Topology;
use faultline_sim::trace::{EventIndex, MessageIndex, NodeId, Stretch, StretchKind};
use faultline_text::{Text, say};

/// A short delay, in typical latencies. It lets a few round trips overtake the message.
const DELAY_LATENCIES: u64 = 8;

/// A button or a menu item.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Choice {
    pub name: Text,
    /// `None` while it would have no effect.
    pub input: Option<Input>,
}

/// An item of the toolbar.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub enum Tool {
    Button(Choice),
    Menu(Text, Vec<Choice>),
    /// The values of a parameter. The current one has no input.
    Select(Text, Vec<Choice>),
    /// The same for a number.
    Slider(Text, Vec<Choice>),
    /// A field for a key, with its first text. It changes only the picture.
    Key(Text, String),
}

impl Tool {
    pub fn name(&self) -> &Text {
        match self {
            Tool::Button(Choice { name, .. }) | Tool::Key(name, _) => name,
            Tool::Menu(name, _) | Tool::Select(name, _) | Tool::Slider(name, _) => name,
        }
    }

    /// The current value of a setting.
    pub fn value(&self) -> Option<&Text> {
        let (Tool::Select(_, choices) | Tool::Slider(_, choices)) = self else { return None };
        choices.iter().find(|choice| choice.input.is_none()).map(|choice| &choice.name)
    }

    pub fn is_enabled(&self) -> bool {
        self.choices().iter().any(|choice| choice.input.is_some())
    }

    pub fn choices(&self) -> &[Choice] {
        match self {
            Tool::Button(choice) => std::slice::from_ref(choice),
            Tool::Key(..) => &[],
            Tool::Menu(_, choices) | Tool::Select(_, choices) | Tool::Slider(_, choices) => choices,
        }
    }
}

/// The controls just after one event.
pub struct Controls<'a> {
    pub(super) run: &'a ShownRun,
    pub(super) event: EventIndex,
    /// `None` for a run that was made in the worker. Every operation is then offered.
    pub(super) driver: Option<&'a Driver>,
}

fn inject(name: Text, fault: Fault) -> Choice {
    Choice { name, input: Some(Input::Inject(fault)) }
}

/// An operation as a description names it: `c1:write.2`.
pub(super) fn operation(run: &ShownRun, text: &str) -> Option<Fault> {
    operation_in(run.scenario.protocol, &run.topology, text)
}

pub(super) fn operation_in(protocol: &'static dyn Protocol, topology: &Topology, text: &str) -> Option<Fault> {
    Notation::new(protocol, topology).fault(&format!("do={}", text.replacen(':', "@0us:", 1))).ok()
}

impl Controls<'_> {
    /// A sandbox's controls, or a program's actions. A program's page has a form for its parameters.
    pub fn toolbar(&self) -> Vec<Tool> {
        let is_sandbox = self.run.scenario.values.is_sandbox();
        let controls = self.run.unedited().composition().controls.iter();
        let shown = controls.filter(|control| is_sandbox || !matches!(control.kind, ControlKind::Setting(..)));
        shown.filter_map(|control| self.tool(control)).collect()
    }

    /// The controls of a composed figure that change its run.
    pub fn listed(&self) -> Vec<Tool> {
        self.run.composition().controls.iter().filter_map(|control| self.tool(control)).collect()
    }

    /// Restarts or resumes the node that has stopped last.
    pub fn recovery(&self) -> Option<Choice> {
        let Stretch { node, what, .. } = self.stretches().rfind(|it| !matches!(it.what, StretchKind::Condition(_)))?;
        let name = self.run.topology.display_name(*node);
        Some(match what {
            StretchKind::Down => {
                inject(say!("Restart {name}", "重启{name:#}"), Fault::Restart { node: *node, injection_point: NOW })
            }
            _ => Choice { name: say!("Resume {name}", "恢复{name:#}"), input: Some(Input::Resume(*node)) },
        })
    }

    pub fn heal(&self) -> Option<Choice> {
        let is_partitioned =
            active_faults(self.run, self.event).any(|(_, it, _)| matches!(it, Fault::Partition { .. }));
        is_partitioned.then_some(Choice { name: Text::new("Heal partition", "恢复网络"), input: Some(Input::Heal) })
    }

    pub fn of_node(&self, node: NodeId) -> Vec<Choice> {
        if self.is(node, &StretchKind::Down) {
            return vec![inject(Text::new("Restart", "重启"), Fault::Restart { node, injection_point: NOW })];
        }

        let pause = if self.is(node, &StretchKind::Paused) {
            Choice { name: Text::new("Resume", "恢复运行"), input: Some(Input::Resume(node)) }
        } else {
            let lasting = self.run.outage();
            let duration = span(lasting);
            inject(
                say!("Pause for {duration}", "停顿 {duration}（如 GC）"),
                Fault::Pause { node, injection_point: NOW, lasting },
            )
        };
        let crash = inject(Text::new("Crash", "宕机"), Fault::Crash { node, injection_point: NOW });
        let isolate = Choice {
            name: Text::new("Isolate", "隔离（网络分区）"),
            input: Input::partition(self.run, &[node]),
        };

        let protocol = self.run.scenario.protocol;
        let mut choices = vec![crash, pause, isolate];
        for own in protocol.operations().iter().chain(protocol.custom_faults()) {
            if own.arguments.is_empty() && (own.applies)(node, &self.run.topology) {
                choices.push(Choice { name: own.name.clone(), input: self.operation(node, own) });
            }
        }
        choices.retain(|choice| choice.input.is_some());
        choices
    }

    /// A connection retransmits a dropped message, so one on a connection can only be delayed. Both faults count from
    /// the sending, so neither applies to a message that is overdue, such as one that waits at a paused node.
    pub fn of_message(&self, index: MessageIndex, now: Instant) -> Vec<Choice> {
        let Some(sent) = self.run.trace.messages.get(index as usize) else { return Vec::new() };
        let message = sent.name;
        let faults = &self.run.scenario.faults;

        let mut due = sent.due;
        for fault in faults {
            if let Fault::Delay { by, .. } = fault
                && fault.message() == Some(message)
            {
                due = due + *by;
            }
        }
        if now >= due {
            return Vec::new();
        }

        let mut choices = Vec::new();
        let drop = Fault::Drop { message };
        if !sent.connected && !faults.contains(&drop) {
            choices.push(inject(Text::new("Drop", "丢弃"), drop));
        }
        for by in [self.run.topology.base_latency.times(DELAY_LATENCIES), self.run.outage()] {
            let delay = span(by);
            choices.push(inject(say!("Delay by {delay}", "延迟 {delay}"), Fault::Delay { message, by }));
        }
        choices
    }

    /// For the link between two nodes, while no message is on it.
    pub fn of_link(&self, ends: [NodeId; 2]) -> Vec<Choice> {
        let groups = ends.map(|node| vec![node]).into();
        let cut = Fault::Partition { groups, one_way: false, at: Instant::START, lasting: None };

        let [one, other] = ends;
        let lasting = self.run.outage();
        vec![
            inject(Text::new("Cut this link", "切断这条链路"), cut),
            self.slow_link(one, other, lasting),
            self.slow_link(other, one, lasting),
        ]
    }

    fn slow_link(&self, from: NodeId, to: NodeId, lasting: Span) -> Choice {
        let by = self.run.topology.base_latency.times(DELAY_LATENCIES);
        let fault = Fault::SlowLink { from, to, at: Instant::START, lasting: Some(lasting), by };

        let name = self.run.topology.display_name(to);
        let [by, lasting] = [by, lasting].map(span);
        inject(say!("Add {by} towards {name}, for {lasting}", "发往{name:#}的延迟增加 {by}，持续 {lasting}"), fault)
    }

    fn tool(&self, control: &Control) -> Option<Tool> {
        let name = self.run.expand_mentions(&control.name);
        let choice =
            |button: &Button| Choice { name: self.run.expand_mentions(&button.name), input: self.command(button) };
        match &control.kind {
            ControlKind::Button(alternatives) => {
                let possible = alternatives.iter().map(choice).find(|choice| choice.input.is_some());
                possible.or_else(|| alternatives.first().map(choice)).map(Tool::Button)
            }
            ControlKind::Menu(items) => Some(Tool::Menu(name, items.iter().map(choice).collect())),
            ControlKind::Setting(key, values) => self.setting(name, key, values.clone()),
            ControlKind::Seed => Some(Tool::Button(Choice { name, input: Some(Input::Reseed) })),
            ControlKind::Key(key) => Some(Tool::Key(name, key.clone())),
            ControlKind::Recover => {
                let input = self.recovery().or_else(|| self.heal()).and_then(|choice| choice.input);
                Some(Tool::Button(Choice { name, input }))
            }
            _ => None,
        }
    }

    /// A setting that has no effect with the others has no choices.
    fn setting(&self, name: Text, key: &'static str, mut offered: Vec<(Option<Text>, Value)>) -> Option<Tool> {
        let protocol = self.run.scenario.protocol;
        let values = &self.run.scenario.values;
        let parameter = protocol.parameters().iter().find(|parameter| parameter.key == key)?;

        // A link can have any value.
        if let Some(current) = values.get(key)
            && offered.iter().all(|(_, value)| *value != current)
        {
            offered.insert(offered.iter().filter(|(_, value)| *value < current).count(), (None, current));
        }

        if !protocol.applies(values, key) {
            offered.clear();
        }

        let choices = offered.into_iter().map(|(name, value)| Choice {
            name: name.unwrap_or_else(|| parameter.named(value)),
            input: (values.get(key) != Some(value)).then_some(Input::Set(key, value)),
        });
        let tool = if matches!(parameter.kind, ParameterKind::Choice(_)) { Tool::Select } else { Tool::Slider };
        Some(tool(name, choices.collect()))
    }

    pub(super) fn command(&self, button: &Button) -> Option<Input> {
        let fault = match &button.command {
            Command::Do(operations) => {
                return operations.iter().find_map(|text| match operation(self.run, text) {
                    Some(fault) => self.accepts(&fault).then_some(Input::Inject(fault)),
                    None => self.addition(button.adds?, text),
                });
            }
            Command::Crash(target) => Fault::Crash { node: self.node_of(target)?, injection_point: NOW },
            Command::Pause(target) => {
                Fault::Pause { node: self.node_of(target)?, injection_point: NOW, lasting: self.run.outage() }
            }
            Command::Isolate(target) => return Input::partition(self.run, &[self.node_of(target)?]),
        };
        Some(Input::Inject(fault))
    }

    /// `None` unless one more of a sandbox's parameter gives it the node of this operation.
    fn addition(&self, key: &'static str, operation: &str) -> Option<Input> {
        let Scenario { protocol, values, .. } = &self.run.scenario;
        let parameter = protocol.parameters().iter().find(|it| it.key == key).filter(|_| values.is_sandbox())?;
        let Value::Number(count) = values.get(key)? else { return None };
        let more = parameter.parse(&(count + 1).to_string()).ok()?;

        let mut values = values.clone();
        values.set(key, more);
        let is_possible = protocol.conflict(&values).is_none()
            && operation_in(*protocol, &protocol.topology(&values), operation).is_some();
        is_possible.then(|| Input::Add(key, more, operation.to_owned()))
    }

    fn operation(&self, node: NodeId, declared: &'static CustomFault) -> Option<Input> {
        let arguments = declared.arguments.iter().map(|argument| argument.minimum).collect();
        let fault = Fault::CustomFault { node, injection_point: NOW, key: declared.key, arguments };
        self.accepts(&fault).then_some(Input::Inject(fault))
    }

    /// Tries an operation on a copy of the simulator. After the last event, the user acts where the clock comes to rest.
    fn accepts(&self, fault: &Fault) -> bool {
        let Some(driver) = self.driver else { return true };
        let is_last_event = self.event + 1 >= self.run.len();
        let at = match idle_at(self.run) {
            Some(idle) if is_last_event => idle,
            _ => driver.now(),
        };
        let Some(fault) = fault.at_point(InjectionPoint::At(at)) else { return false };

        let mut copy = driver.clone().settled();
        copy.add(fault);
        copy.stop_at(at);
        copy.advance(&mut Silent);
        copy.events() > driver.events()
    }

    /// `None` unless it is running.
    fn node_of(&self, target: &Target) -> Option<NodeId> {
        let runs = |node: &NodeId| !self.is(*node, &StretchKind::Down) && !self.is(*node, &StretchKind::Paused);
        match target {
            Target::Node(id) => self.run.topology.named(id).filter(runs),
            Target::Having(kind) => {
                let has = |it: &&Stretch| matches!(&it.what, StretchKind::Condition(it) if it.kind == *kind);
                self.stretches().filter(has).map(|it| it.node).rfind(runs)
            }
        }
    }

    fn is(&self, node: NodeId, what: &StretchKind) -> bool {
        self.stretches().any(|stretch| stretch.node == node && stretch.what == *what)
    }

    /// Those in progress, the oldest first.
    fn stretches(&self) -> impl DoubleEndedIterator<Item = &Stretch> {
        self.run.trace.stretches.iter().filter(|it| it.from <= self.event && it.to.is_none_or(|to| self.event < to))
    }
}
