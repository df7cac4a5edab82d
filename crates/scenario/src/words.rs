//! Descriptions of faults, messages and times for readers.
//!
//! Nodes appear by display name and messages by label. Node IDs and subject numbers belong to [`crate::notation`].

mod events;
#[cfg(test)]
mod tests;

use faultline_program::RECORD;
use faultline_protocol::Argument;
use faultline_protocol::Protocol;
use faultline_protocol::card::literal;
use faultline_sim::fault::{Fault, InjectionPoint};
use faultline_sim::name::{Anchor, LocalName, MessageName};
use faultline_sim::payload::Subject;
use faultline_sim::time::{Instant, Span};
use faultline_sim::topology::Topology;
use faultline_sim::trace::NodeId;
use faultline_text::say;
use faultline_text::{Text, without_gloss};

/// Describes faults and events in one protocol's terms.
#[derive(Clone, Copy)]
pub struct Words<'a> {
    protocol: &'static dyn Protocol,
    topology: &'a Topology,
}

impl<'a> Words<'a> {
    pub fn new(protocol: &'static dyn Protocol, topology: &'a Topology) -> Words<'a> {
        Words { protocol, topology }
    }

    /// A fault as an instruction: "Crash Coordinator just after it sends “commit” to Stock".
    pub fn fault(&self, fault: &Fault) -> Text {
        match fault {
            Fault::Crash { node, injection_point } => {
                self.node_fault("Crash", *node, Text::new("", "宕机"), injection_point)
            }
            Fault::Restart { node, injection_point } => {
                self.node_fault("Restart", *node, Text::new("", "重启"), injection_point)
            }
            Fault::PowerLoss { node, injection_point, kept } => {
                let fault = self.node_fault("Cut power to", *node, Text::new("", "断电"), injection_point);
                match kept {
                    0 => say!("{fault}, losing its unsynced writes", "{fault:#}，未刷盘的写入全部丢失"),
                    _ => say!(
                        "{fault}, keeping the first {kept} of its unsynced writes",
                        "{fault:#}，未刷盘的写入只保留前 {kept} 条"
                    ),
                }
            }
            Fault::Pause { node, injection_point, lasting } => {
                let duration = span(*lasting);
                self.node_fault("Pause", *node, say!(" for {duration}", "停顿 {duration}"), injection_point)
            }
            Fault::Partition { groups, one_way, at, lasting } => {
                let (first, others) = self.sides(groups);
                let fault = if *one_way {
                    say!("Drop all traffic from {first} to {others}", "{first:#}发往{others:#}的消息全部丢失")
                } else if groups.len() == 2 {
                    say!("Partition {first} from {others}", "{first:#}与{others:#}之间网络分区")
                } else {
                    let sides = groups.iter().skip(1).map(|group| self.names(group));
                    let sides = sides.fold(first, |sides, side| say!("{sides} | {side}", "{sides:#} | {side:#}"));
                    say!("Partition the network ({sides})", "网络分区（{sides:#}）")
                };
                with_interval(fault, *at, *lasting)
            }
            Fault::Reset { one, other, at, session } => {
                let [one, other] = [one, other].map(|node| self.name(*node));
                let when = self.when(&InjectionPoint::At(*at));
                match session.map(|index| u32::from(index) + 1) {
                    Some(number) => {
                        let nth = ordinal_number(number);
                        say!(
                            "Reset the connection of the {nth} open transaction between {one} and {other} {when}",
                            "{when:#}重置{one:#}与{other:#}之间第 {number} 个未结束事务的连接"
                        )
                    }
                    None => say!(
                        "Reset the connection between {one} and {other} {when}",
                        "{when:#}重置{one:#}与{other:#}的连接"
                    ),
                }
            }
            Fault::Drop { message } => {
                let message = self.message(message);
                say!("Drop {message}", "丢弃{message:#}")
            }
            Fault::Duplicate { message, after } => {
                let message = self.message(message);
                let after = span(*after);
                say!("Duplicate {message}, {after} later", "{message:#}在 {after} 后重复投递")
            }
            Fault::Delay { message, by } => {
                let message = self.message(message);
                let by = span(*by);
                say!("Delay {message} by {by}", "{message:#}延迟 {by}")
            }
            Fault::SlowLink { from, to, at, lasting, by } => {
                let from = self.name(*from);
                let to = self.name(*to);
                let by = span(*by);
                let fault = say!("Add {by} of latency from {from} to {to}", "{from:#}到{to:#}的延迟增加 {by}");
                with_interval(fault, *at, *lasting)
            }
            Fault::ClockJump { node, injection_point, by_micros } => {
                let jump = clock_jump(*by_micros, span);
                self.node_fault("Set the wall clock of", *node, say!(" {jump}", "系统时钟{jump:#}"), injection_point)
            }
            Fault::ClockRate { node, injection_point, error_ppm } => {
                let error = error_ppm.unsigned_abs();
                let drift = if *error_ppm < 0 { Text::new("slow", "慢") } else { Text::new("fast", "快") };
                let drift = say!(" run {error} ppm {drift}", "发生时钟漂移（偏{drift:#} {error} ppm）");
                self.node_fault("Make the clocks of", *node, drift, injection_point)
            }
            Fault::CustomFault { node, injection_point, key, arguments } => {
                let node = self.name(*node);
                let name = self.custom_fault(key, arguments);
                let when = self.when(injection_point);
                say!("{node}: {name} {when}", "{node:#}：{when:#}{name:#}")
            }
            Fault::First { action, at, .. } => self.first(action, *at),
            Fault::Choose { node, pick } => {
                let node = self.name(*node);
                let taken = faultline_program::choices::taken(pick.kind, pick.option);
                say!("{node} {taken}", "{node:#}{taken:#}")
            }
        }
    }

    /// A protocol-specific fault with its arguments: "An operator forces abort (transaction 1)".
    pub fn custom_fault(&self, key: &'static str, arguments: &[u32]) -> Text {
        if key == faultline_protocol::assumptions::DUPLICATES {
            return Text::new("Duplicated messages", "消息重复");
        }
        let Some(declared) = self.protocol.custom_fault(key) else {
            return Text::same(key);
        };
        if arguments.is_empty() {
            return declared.name.clone();
        }

        let (en, zh): (Vec<_>, Vec<_>) = declared
            .arguments
            .iter()
            .zip(arguments)
            .map(|(argument, value)| given(argument, *value))
            .map(|it| (it.en, it.zh))
            .unzip();
        let name = &declared.name;
        let en = en.join(", ");
        let zh = zh.join("，");
        say!("{name} ({en})", "{name:#}（{zh}）")
    }

    /// A message with its sender and receiver: "“commit” from Coordinator to Stock".
    pub fn message(&self, name: &MessageName) -> Text {
        let what = self.nth(name.kind, name.ordinal);
        let from = self.name(name.from);
        let to = self.name(name.to);
        say!("{what} from {from} to {to}", "{from:#}发给{to:#}的{what:#}")
    }

    /// The quoted label of a message, record or timer. The subject is left out: readers mistake it for a value.
    pub fn named(&self, kind: &'static str, _subject: Subject) -> Text {
        self.label(kind)
    }

    /// The quoted label of a record or timer, and which occurrence it is unless it is the first.
    pub fn local(&self, name: &LocalName) -> Text {
        self.nth(name.kind, name.ordinal)
    }

    /// When a fault is injected: "at 12 ms", "just after it sends “commit” to Stock".
    pub fn when(&self, point: &InjectionPoint) -> Text {
        let (side, anchor) = match point {
            InjectionPoint::At(at) => {
                let at = exactly(*at);
                return say!("at {at}", "{at} 时");
            }
            InjectionPoint::Before(anchor) => (Text::new("before", "前"), anchor),
            InjectionPoint::After(anchor) => (Text::new("after", "后"), anchor),
        };
        let event = self.anchor(anchor);
        say!("just {side} {event}", "{event:#}{side:#}")
    }

    /// Labels are quoted because they may be any part of speech.
    pub fn label(&self, kind: &'static str) -> Text {
        let term = self.protocol.terms().iter().find(|term| term.kind == kind);
        let (en, zh) = term.map_or((kind, kind), |term| (&term.label.en, without_gloss(&term.label.zh)));
        say!("“{en}”", "“{zh}”")
    }

    pub fn names(&self, nodes: &[NodeId]) -> Text {
        Text::list(nodes.iter().map(|node| self.name(*node)))
    }

    /// The first side of a partition, and all the other sides together.
    pub fn sides(&self, groups: &[Vec<NodeId>]) -> (Text, Text) {
        let Some((first, others)) = groups.split_first() else { return (Text::NONE, Text::NONE) };
        (self.names(first), self.names(&others.concat()))
    }

    fn name(&self, node: NodeId) -> Text {
        self.topology.display_name(node)
    }

    /// A label, and which occurrence is meant: a fault may hit a retry and spare the first attempt.
    fn nth(&self, kind: &'static str, ordinal: u32) -> Text {
        let label = self.label(kind);
        if ordinal == 1 {
            return label;
        }
        let nth = ordinal_number(ordinal);
        say!("{label} ({nth} time)", "第 {ordinal} 次{label:#}")
    }

    /// `effect` follows the node's name in English, and is the predicate in Chinese.
    fn node_fault(&self, verb: &str, node: NodeId, effect: Text, point: &InjectionPoint) -> Text {
        let node = self.name(node);
        let when = self.when(point);
        say!("{verb} {node}{effect} {when}", "{node:#}在{when:#}{effect:#}")
    }

    fn anchor(&self, anchor: &Anchor) -> Text {
        match anchor {
            Anchor::Sends(name) => {
                let what = self.nth(name.kind, name.ordinal);
                let to = self.name(name.to);
                say!("it sends {what} to {to}", "向{to:#}发送{what:#}")
            }
            Anchor::Receives(name) => {
                let what = self.nth(name.kind, name.ordinal);
                let from = self.name(name.from);
                say!("it receives {what} from {from}", "收到{from:#}的{what:#}")
            }
            // A program has only one kind of record, whose name tells its author nothing.
            Anchor::Writes(LocalName { kind: RECORD, ordinal, .. }) => {
                let nth = ordinal_number(*ordinal);
                say!("it makes its {nth} durable write", "第 {ordinal} 次持久化写入")
            }
            Anchor::Durable(LocalName { kind: RECORD, ordinal, .. }) => {
                let nth = ordinal_number(*ordinal);
                say!("it syncs its {nth} write to disk", "第 {ordinal} 次写入落盘")
            }
            Anchor::Writes(name) => {
                let what = self.local(name);
                say!("it writes {what}", "写入{what:#}")
            }
            Anchor::Durable(name) => {
                let what = self.local(name);
                say!("it syncs {what} to disk", "{what:#}落盘")
            }
            Anchor::Fires(name) => {
                let what = self.local(name);
                say!("its {what} timer fires", "{what:#}定时器触发")
            }
        }
    }
}

fn ordinal_number(number: u32) -> String {
    let suffix = match (number % 100, number % 10) {
        (11..=13, _) => "th",
        (_, 1) => "st",
        (_, 2) => "nd",
        (_, 3) => "rd",
        _ => "th",
    };
    format!("{number}{suffix}")
}

/// A protocol inside a sentence. A program's name is a whole question.
pub(crate) fn referred_to(protocol: &dyn Protocol) -> Text {
    if protocol.id() == crate::program::ID { Text::new("this program", "该程序") } else { protocol.name() }
}

fn with_interval(fault: Text, at: Instant, duration: Option<Span>) -> Text {
    let at = exactly(at);
    match duration.map(span) {
        Some(duration) => say!("{fault} at {at} for {duration}", "从 {at} 起，{fault:#}，持续 {duration}"),
        None => say!("{fault} at {at}, permanently", "从 {at} 起，{fault:#}，不再恢复"),
    }
}

/// "back by 30 s".
pub fn clock_jump(by_micros: i64, span: fn(Span) -> String) -> Text {
    let by = span(Span::micros(by_micros.unsigned_abs()));
    if by_micros < 0 { say!("back by {by}", "回拨 {by}") } else { say!("forward by {by}", "拨快 {by}") }
}

/// A configured duration, unrounded: `1.5 s`. Use [`Span::short`] for measurements.
pub fn span(span: Span) -> String {
    let text = span.to_string();
    let unit = text.find(|c: char| c.is_ascii_alphabetic()).unwrap_or(text.len());
    let (number, unit) = text.split_at(unit);
    let unit = if unit == "us" { "µs" } else { unit };
    format!("{number} {unit}")
}

/// An argument of a protocol's own fault, with its value.
fn given(argument: &Argument, value: u32) -> Text {
    match argument.key {
        "milliseconds" => literal(span(Span::millis(value.into()))),
        "seconds" => literal(span(Span::seconds(value.into()))),
        _ => {
            let Text { en, zh } = &argument.name;
            say!("{en} {value}", "{zh} {value}")
        }
    }
}

/// The resolution of the most exact time that an English text quotes: 100 ms for "after 1.5 s".
pub fn finest_time(text: &str) -> Option<Span> {
    text.split(' ').zip(text.split(' ').skip(1)).filter_map(|(number, unit)| resolution(number, unit)).min()
}

/// `None` unless the two words are a time.
fn resolution(number: &str, unit: &str) -> Option<Span> {
    const UNITS: [(&str, u64); 5] =
        [("µs", 1), ("ms", 1_000), ("s", 1_000_000), ("min", 60_000_000), ("h", 3_600_000_000)];
    if !number.ends_with(|it: char| it.is_ascii_digit()) {
        return None;
    }

    let unit = unit.trim_end_matches(|letter: char| !letter.is_alphabetic());
    let (_, micros) = UNITS.iter().find(|(own, _)| *own == unit)?;
    let decimals = number.rsplit_once('.').map_or(0, |(_, fraction)| fraction.len());
    Some(Span::micros((0..decimals).fold(*micros, |micros, _| micros / 10)))
}

/// An instant, rounded for display: `12 ms`, `31.8 s`.
pub fn instant(at: Instant) -> String {
    if at == Instant::START { "0 ms".to_owned() } else { at.since(Instant::START).short() }
}

/// An instant, unrounded: `31.807 s`. Use it where readers copy the value, or where the order of events matters.
pub fn exactly(at: Instant) -> String {
    span(at.since(Instant::START))
}
