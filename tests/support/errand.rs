//! A fixture protocol for unit tests of links, runs and the command line: a caller sends a request to workers, which
//! persist it and respond.

use faultline_check::{Monitor, MonitorOutput, Property, PropertyKind, VerdictTexts, View};
use faultline_protocol::parameter::Choice;
use faultline_protocol::scenario::{SuggestedChange, Suggestion};
use faultline_protocol::{
    Argument, ArgumentKind, CustomFault, EventContext, Expectation, Expected, Family, Parameter, ParameterKind,
    Protocol, ScenarioSpec, Term, Values,
};
use faultline_sim::fingerprint::Hasher;
use faultline_sim::node::process;
use faultline_sim::payload::{Named, Subject, Tone};
use faultline_sim::random::Distribution;
use faultline_sim::role::{Durable, Role, Turn};
use faultline_sim::show::{NodeStatus, StatusKind};
use faultline_sim::time::Span;
use faultline_sim::topology::{NodeSpec, Position, Topology};
use faultline_sim::trace::NodeId;
use faultline_text::Text;
use serde::Serialize;

#[derive(Clone, Debug, Serialize)]
enum Message {
    Request(u32),
    Done(u32),
}

impl Named for Message {
    fn kind(&self) -> &'static str {
        match self {
            Message::Request(_) => "ask",
            Message::Done(_) => "all-done",
        }
    }
    fn subject(&self) -> Subject {
        let (Message::Request(errand) | Message::Done(errand)) = self;
        Subject(*errand)
    }
    fn tone(&self) -> Tone {
        match self {
            Message::Request(_) => Tone::Request,
            Message::Done(_) => Tone::Reply,
        }
    }
}

#[derive(Clone, Debug, Serialize)]
struct Timeout;

impl Named for Timeout {
    fn kind(&self) -> &'static str {
        "patience"
    }
    fn subject(&self) -> Subject {
        Subject::NONE
    }
}

#[derive(Clone, Debug, Serialize)]
struct Noted(u32);

impl Named for Noted {
    fn kind(&self) -> &'static str {
        "noted"
    }
    fn subject(&self) -> Subject {
        Subject(self.0)
    }
}

#[derive(Clone, Default, Serialize)]
struct Notes(Vec<u32>);

impl Durable for Notes {
    type Record = Noted;
    fn apply(&mut self, record: &Noted) {
        self.0.push(record.0);
    }
    fn on_custom_fault(&mut self, _key: &str, arguments: &[u32]) -> bool {
        let before = self.0.len();
        self.0.retain(|errand| Some(errand) != arguments.first());
        self.0.len() < before
    }
}

#[derive(Clone)]
struct Setup {
    workers: u8,
    timeout: Span,
}

#[derive(Clone, Serialize)]
struct Node {
    responses: u8,
}

impl Role for Node {
    type Message = Message;
    type Timer = Timeout;
    type Durable = Notes;
    type Setup = Setup;

    fn start(setup: &Setup, turn: &mut Turn<Self>) -> Node {
        if turn.me() == NodeId(0) {
            for worker in 1..=setup.workers {
                turn.send(NodeId(worker), Message::Request(1));
            }
            turn.set(Timeout, setup.timeout);
        }
        Node { responses: 0 }
    }

    fn receive(&mut self, from: NodeId, message: &Message, turn: &mut Turn<Self>) {
        match message {
            Message::Request(errand) => {
                turn.write(Noted(*errand));
                turn.fsync();
                turn.send(from, Message::Done(*errand));
            }
            Message::Done(_) => self.responses += 1,
        }
    }

    fn fire(&mut self, _timer: &Timeout, _turn: &mut Turn<Self>) {}

    fn status(&self, _disk: &Notes) -> NodeStatus {
        NodeStatus { word: Text::new("calm", "平静"), kind: StatusKind::Idle }
    }
}

/// Checks whether any response arrived.
#[derive(Clone)]
struct Answered;

impl Monitor for Answered {
    fn observe(&mut self, view: &View) -> MonitorOutput {
        match view.delivered() {
            Some(message) if message.name.kind == "all-done" => MonitorOutput::Met,
            _ => MonitorOutput::Unchanged,
        }
    }
    fn hash_into(&self, _hasher: &mut Hasher) {}
    fn cloned(&self) -> Box<dyn Monitor> {
        Box::new(self.clone())
    }
}

pub struct Errand;

static NAMES: [&str; 5] = ["a", "w1", "w2", "w3", "w4"];

impl Protocol for Errand {
    fn id(&self) -> &'static str {
        "errand"
    }
    fn version(&self) -> u16 {
        2
    }
    fn family(&self) -> Family {
        Family::Messaging
    }
    fn name(&self) -> Text {
        Text::new("Errand", "差事")
    }
    fn summary(&self) -> Text {
        Text::same("")
    }
    fn modelled(&self) -> &'static [Text] {
        &[]
    }
    fn not_modelled(&self) -> &'static [Text] {
        &[]
    }
    fn parameters(&self) -> &'static [Parameter] {
        static PARAMETERS: [Parameter; 3] = [
            Parameter {
                key: "workers",
                name: Text::new("workers", "工人数"),
                help: Text::same(""),
                kind: ParameterKind::Number { minimum: 1, maximum: 4, default: 2 },
                source: Text::same(""),
            },
            Parameter {
                key: "timeout",
                name: Text::new("timeout", "超时"),
                help: Text::same(""),
                kind: ParameterKind::Time {
                    minimum: Span::millis(1),
                    maximum: Span::seconds(1),
                    default: Span::millis(30),
                },
                source: Text::same(""),
            },
            Parameter {
                key: "mood",
                name: Text::new("mood", "心情"),
                help: Text::same(""),
                kind: ParameterKind::Choice(&[
                    Choice { key: "good", name: Text::new("good", "好"), breaks: None },
                    Choice { key: "very-bad", name: Text::new("very bad", "极差"), breaks: None },
                ]),
                source: Text::same(""),
            },
        ];
        &PARAMETERS
    }
    fn conflict(&self, values: &Values) -> Option<Text> {
        let bad = values.choice("mood") == "very-bad" && values.number("workers") == 4;
        bad.then(|| Text::new("four workers are never in a very bad mood", "四个工人不会都心情极差"))
    }
    fn custom_faults(&self) -> &'static [CustomFault] {
        static CUSTOM_FAULTS: [CustomFault; 1] = [CustomFault {
            key: "lose-note",
            name: Text::new("A note is lost", "笔记丢失"),
            help: Text::same(""),
            applies: |node, _| node != NodeId(0),
            arguments: &[Argument {
                key: "errand",
                name: Text::new("errand", "差事"),
                kind: ArgumentKind::Subject,
                minimum: 1,
                maximum: 9,
            }],
        }];
        &CUSTOM_FAULTS
    }
    fn topology(&self, values: &Values) -> Topology {
        let workers = values.number("workers") as u8;
        let setup = Setup { workers, timeout: values.time("timeout") };
        let node = |index: u8| NodeSpec {
            name: NAMES[usize::from(index)],
            title: Text::same(NAMES[usize::from(index)]),
            position: if index == 0 { Position::Initiator } else { Position::Service(index) },
            node: process::<Node>(setup.clone()),
            fsync: Distribution::Fixed(Span::millis(1)),
        };
        Topology {
            nodes: (0..=workers).map(node).collect(),
            latency: Distribution::Fixed(Span::millis(2)),
            links: Vec::new(),
            connection_timeout: Span::seconds(1),
            base_latency: Span::millis(2),
            renamed: Vec::new(),
        }
    }
    fn properties(&self) -> &'static [Property] {
        static PROPERTIES: [Property; 1] = [Property {
            id: "answered",
            kind: PropertyKind::Sometimes,
            title: Text::new("Somebody answers", "有人应答"),
            text: VerdictTexts {
                so_far: Text::new("Nobody has answered yet", "还没有人应答"),
                broken: Text::new("Nobody answered", "没有人应答"),
                held: Text::new("Somebody answered", "有人应答了"),
            },
            source: "",
            monitor: || Box::new(Answered),
        }];
        &PROPERTIES
    }
    fn terms(&self) -> &'static [Term] {
        const fn term(kind: &'static str, zh: &'static str) -> Term {
            Term { kind, label: Text::new(kind, zh), gloss: Text::new(kind, zh) }
        }
        static TERMS: [Term; 4] =
            [term("ask", "请求"), term("all-done", "办妥"), term("patience", "耐心"), term("noted", "笔记")];
        &TERMS
    }
    fn narrate(&self, _context: &EventContext) -> Option<Text> {
        None
    }
    fn scenarios(&self) -> &'static [ScenarioSpec] {
        static ENTRIES: [ScenarioSpec; 3] = [
            ScenarioSpec {
                id: "errand-done",
                question: Text::new("Is it done?", "办妥了吗？"),
                answer: Text::new("Yes.", "办妥了。"),
                about: "answered",
                parameters: &[("workers", "3")],
                seed: 7,
                faults: &["pause=w3@after:write:noted.1+20ms"],
                until_micros: 5_000_000,
                rests_on: None,
                suggestions: &[],
                expected: &[Expectation {
                    property: "answered",
                    verdict: Expected::Holds,
                    because: "a pause delays an answer and loses none",
                }],
            },
            ScenarioSpec {
                id: "errand-lost",
                question: Text::new("Is it done?", "办妥了吗？"),
                answer: Text::new("No.", "没有。"),
                about: "answered",
                parameters: &[],
                seed: 1,
                faults: &["drop=a:ask.1:w1", "crash=w2@before:a:ask.1"],
                until_micros: 5_000_000,
                rests_on: None,
                suggestions: &[Suggestion {
                    name: Text::new("Restart w2", "重启 w2"),
                    change: SuggestedChange::Fault("restart=w2@now"),
                }],
                expected: &[Expectation {
                    property: "answered",
                    verdict: Expected::NotSeen,
                    because: "one question is lost, the other finds nobody",
                }],
            },
            ScenarioSpec {
                id: "errand-wrong",
                question: Text::new("Is it done?", "办妥了吗？"),
                answer: Text::new("The expectation is wrong on purpose.", "故意写错的预期。"),
                about: "answered",
                parameters: &[("workers", "1")],
                seed: 1,
                faults: &["drop=a:ask.1:w1"],
                until_micros: 5_000_000,
                rests_on: None,
                suggestions: &[],
                expected: &[Expectation { property: "answered", verdict: Expected::Holds, because: "it is not so" }],
            },
        ];
        &ENTRIES
    }
}
