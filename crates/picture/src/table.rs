//! The event table: number, time, node, event, effect and cause. It can be filtered, and is always in event order.

mod causes;

pub use causes::{Cause, Causes};

use faultline_figure::ShownRun;
use faultline_protocol::Protocol;
use faultline_scenario::words::{exactly, span};
use faultline_sim::fault::Fault;
use faultline_sim::payload::Subject;
use faultline_sim::sorted::SortedMap;
use faultline_sim::time::Span;
use faultline_sim::trace::{EventIndex, Loss, MessageIndex, NodeId, Step, StepKind};
use faultline_text::{Language, Text};
use std::fmt::Write;

/// An event category, for filtering.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Sort {
    Deliveries,
    Losses,
    Timers,
    Disks,
    Faults,
    Others,
}

impl Sort {
    pub const ALL: [Sort; 6] = [Sort::Deliveries, Sort::Losses, Sort::Timers, Sort::Disks, Sort::Faults, Sort::Others];

    pub fn of(kind: StepKind) -> Sort {
        match kind {
            StepKind::Deliver(_) => Sort::Deliveries,
            StepKind::Lose(..) => Sort::Losses,
            StepKind::Fire(_) => Sort::Timers,
            StepKind::Durable(_) => Sort::Disks,
            StepKind::Inject(_) | StepKind::Heal(_) => Sort::Faults,
            _ => Sort::Others,
        }
    }

    pub fn name(self) -> Text {
        match self {
            Sort::Deliveries => Text::new("messages received", "收到消息"),
            Sort::Losses => Text::new("messages lost", "消息丢失"),
            Sort::Timers => Text::new("timers", "定时器"),
            Sort::Disks => Text::new("disk writes", "落盘"),
            Sort::Faults => Text::new("faults", "故障"),
            Sort::Others => Text::new("startups and connections", "启动与连接"),
        }
    }
}

/// Which events to show.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Filter {
    pub node: Option<NodeId>,
    pub sort: Option<Sort>,
    /// Must occur in the row's event or effects, ignoring case.
    pub text: String,
}

impl Filter {
    pub fn is_open(&self) -> bool {
        *self == Filter::default()
    }
}

/// The table of one run in one language. Rows are formatted on demand.
pub struct Table<'a> {
    run: &'a ShownRun,
    language: Language,
    labels: SortedMap<&'static str, &'a str>,
    /// Indexed by node.
    names: Vec<String>,
}

impl<'a> Table<'a> {
    /// A table for readers, which calls nodes by their display names.
    pub fn of(run: &'a ShownRun, language: Language) -> Table<'a> {
        let name = |index: usize| run.topology.display_name(NodeId(index as u8)).in_language(language).to_owned();
        Table::with_names(run, language, (0..run.topology.nodes.len()).map(name).collect())
    }

    /// A table for tools, which calls nodes by their IDs.
    pub fn with_ids(run: &'a ShownRun, language: Language) -> Table<'a> {
        Table::with_names(run, language, run.topology.nodes.iter().map(|node| node.name.to_owned()).collect())
    }

    fn with_names(run: &'a ShownRun, language: Language, names: Vec<String>) -> Table<'a> {
        let terms = run.scenario.protocol.terms().iter();
        let labels = terms.map(|term| (term.kind, term.label.in_language(language))).collect();
        Table { run, language, labels, names }
    }

    /// The column headings.
    pub fn header() -> [Text; 6] {
        [
            Text::new("Number", "序号"),
            Text::new("Time", "时刻"),
            Text::new("Node", "节点"),
            Text::new("Event", "事件"),
            Text::new("Effect", "效果"),
            Text::new("Cause", "起因"),
        ]
    }

    /// The events that match a filter, among the `count` events from `first` on.
    pub fn matching(&self, filter: &Filter, first: EventIndex, count: u32) -> Vec<EventIndex> {
        let query = filter.text.trim().to_lowercase();
        let mut row = String::new();
        let last = first.saturating_add(count).min(self.run.len());

        let mut events = Vec::new();
        for event in first..last {
            let step = self.run.trace.event(event);
            if filter.node.is_some_and(|node| node != step.node) {
                continue;
            }
            if filter.sort.is_some_and(|sort| sort != Sort::of(step.kind)) {
                continue;
            }

            if !query.is_empty() {
                row.clear();
                self.write_event(&mut row, event);
                row.push('\t');
                self.write_effects(&mut row, event);
                // The usual query needs no second string for each row.
                if query.is_ascii() {
                    row.make_ascii_lowercase();
                } else {
                    row = row.to_lowercase();
                }
                if !row.contains(&query) {
                    continue;
                }
            }
            events.push(event);
        }
        events
    }

    /// The event: "receives prepare from Coordinator".
    pub fn event(&self, event: EventIndex) -> String {
        let mut text = String::new();
        self.write_event(&mut text, event);
        text
    }

    /// Its immediate effects: "writes prepared; sends yes to Coordinator".
    pub fn effects(&self, event: EventIndex) -> String {
        let mut text = String::new();
        self.write_effects(&mut text, event);
        text
    }

    /// A message's label: "commit", "commit #2".
    pub fn message_word(&self, message: MessageIndex) -> String {
        self.message(message).to_string()
    }

    /// Some rows as tab-separated values, with a header. Tools read this, so nodes are called by their IDs.
    pub fn tab_separated(&self, events: impl Iterator<Item = EventIndex>, causes: &Causes) -> String {
        let mut text = Table::header().each_ref().map(|word| word.in_language(self.language)).join("\t");
        text.push('\n');
        let table = Table::with_ids(self.run, self.language);
        for event in events {
            text.push_str(&table.row(event, causes));
            text.push('\n');
        }
        text
    }

    fn row(&self, event: EventIndex, causes: &Causes) -> String {
        let step = self.run.trace.event(event);
        let cause = causes.of(self.run, event).map_or(String::new(), |cause| self.cause(cause));
        let number = number(event);
        let node = self.run.topology.name(step.node);
        let at = exactly(step.at);
        format!("{number}\t{at}\t{node}\t{}\t{}\t{cause}", self.event(event), self.effects(event))
    }

    /// A cause as text: the number of an event, or of a fault in the scenario's list.
    pub fn cause(&self, cause: Cause) -> String {
        match (cause, self.language) {
            (Cause::Event(event), _) => number(event).to_string(),
            (Cause::Fault(fault), Language::English) => format!("fault {}", u32::from(fault) + 1),
            (Cause::Fault(fault), Language::SimplifiedChinese) => format!("故障 {}", u32::from(fault) + 1),
        }
    }

    /// Writes in the table's language.
    fn put(&self, row: &mut String, en: std::fmt::Arguments, zh: std::fmt::Arguments) {
        let written = match self.language {
            Language::English => row.write_fmt(en),
            Language::SimplifiedChinese => Spaced(row).write_fmt(zh),
        };
        written.expect("writing to a String cannot fail");
    }

    fn label(&self, kind: &'static str) -> &str {
        self.labels.get(kind).copied().unwrap_or(kind)
    }

    fn name(&self, node: NodeId) -> &str {
        &self.names[node.index()]
    }

    fn message(&self, index: MessageIndex) -> Label<'_> {
        let name = self.run.trace.message(index).name;
        Label { label: self.label(name.kind), subject: name.subject, protocol: self.run.scenario.protocol }
    }

    fn local(&self, index: u32) -> Label<'_> {
        let name = self.run.trace.local(index).name;
        Label { label: self.label(name.kind), subject: name.subject, protocol: self.run.scenario.protocol }
    }

    fn write_event(&self, row: &mut String, event: EventIndex) {
        let trace = &self.run.trace;
        let Step { node, kind, .. } = trace.event(event);
        match kind {
            StepKind::Start => self.put(row, format_args!("starts"), format_args!("启动")),
            StepKind::Deliver(index) => {
                let word = self.message(index);
                let message = trace.message(index);
                let from = self.name(message.name.from);
                self.put(row, format_args!("receives {word} from {from}"), format_args!("收到{from}的{word}"));
                if message.ends.first().is_some_and(|first| trace.event_of(*first) != event) {
                    self.put(row, format_args!(" (duplicate)"), format_args!("（重复）"));
                }
            }
            StepKind::Fire(index) => {
                let word = self.local(index);
                self.put(row, format_args!("timer {word} fires"), format_args!("定时器{word}到期"));
            }
            StepKind::Durable(index) => {
                let word = self.local(index);
                self.put(row, format_args!("{word} is durable"), format_args!("{word}已落盘"));
            }
            StepKind::Disconnected(peer) => {
                let peer = self.name(peer);
                self.put(row, format_args!("loses its connection to {peer}"), format_args!("与{peer}的连接断开"));
            }
            StepKind::Lose(index, loss) => {
                let word = self.message(index);
                let from = self.name(trace.message(index).name.from);
                let (en, zh) = match loss {
                    Loss::Dropped => ("dropped", "被网络丢弃"),
                    Loss::Partitioned => ("network partition", "网络分区"),
                    Loss::ReceiverDown => ("receiver down", "接收方已宕机"),
                    Loss::ConnectionBroken => ("connection broken", "连接已断开"),
                };
                self.put(
                    row,
                    format_args!("{word} from {from} is lost: {en}"),
                    format_args!("来自{from}的{word}丢失：{zh}"),
                );
            }
            StepKind::Inject(index) => match self.run.scenario.faults.get(usize::from(index)) {
                Some(fault) => self.write_fault(row, fault),
                None => self.put(row, format_args!("fault"), format_args!("故障")),
            },
            StepKind::Heal(index) => match self.run.scenario.faults.get(usize::from(index)) {
                Some(Fault::Pause { .. }) => self.put(row, format_args!("resumes"), format_args!("恢复运行")),
                Some(Fault::Partition { .. }) => {
                    self.put(row, format_args!("the partition heals"), format_args!("网络分区恢复"));
                }
                Some(Fault::SlowLink { from, to, .. }) => {
                    let from = self.name(*from);
                    let to = self.name(*to);
                    self.put(
                        row,
                        format_args!("link from {from} to {to} recovers"),
                        format_args!("{from}到{to}的链路恢复"),
                    );
                }
                _ => self.put(row, format_args!("the fault ends"), format_args!("故障结束")),
            },
            effect => {
                debug_assert!(!effect.is_event(), "{effect:?} of {node:?} is an event without a description");
            }
        }
    }

    fn write_fault(&self, row: &mut String, fault: &Fault) {
        match fault {
            Fault::Crash { .. } => self.put(row, format_args!("crashes"), format_args!("宕机")),
            Fault::PowerLoss { kept, .. } => self.put(
                row,
                format_args!("loses power; {kept} unsynced writes survive"),
                format_args!("断电，未落盘的写入保留 {kept} 条"),
            ),
            Fault::Restart { .. } => self.put(row, format_args!("restarts"), format_args!("重启")),
            Fault::Pause { lasting, .. } => {
                let lasting = span(*lasting);
                self.put(row, format_args!("pauses for {lasting}"), format_args!("停顿 {lasting}"));
            }
            Fault::Partition { groups, one_way, .. } => {
                let comma = if self.language == Language::English { ", " } else { "、" };
                let mut sides = Vec::new();
                for group in groups {
                    let names: Vec<&str> = group.iter().map(|node| self.name(*node)).collect();
                    sides.push(names.join(comma));
                }

                if *one_way {
                    let first = &sides[0];
                    let rest = sides[1..].join(comma);
                    self.put(
                        row,
                        format_args!("{first} cannot reach {rest}"),
                        format_args!("{first}发给{rest}的消息全部丢失"),
                    );
                } else {
                    let sides = sides.join(" | ");
                    self.put(row, format_args!("partition: {sides}"), format_args!("网络分区：{sides}"));
                }
            }
            Fault::Reset { other, .. } => {
                let other = self.name(*other);
                self.put(row, format_args!("connection to {other} is reset"), format_args!("与{other}的连接被重置"));
            }
            Fault::SlowLink { from, to, by, .. } => {
                let from = self.name(*from);
                let to = self.name(*to);
                let by = span(*by);
                self.put(
                    row,
                    format_args!("link from {from} to {to} slows by {by}"),
                    format_args!("{from}到{to}的链路延迟增加 {by}"),
                );
            }
            Fault::ClockJump { by_micros, .. } => {
                let by = span(Span::micros(by_micros.unsigned_abs()));
                let sign = if *by_micros < 0 { '−' } else { '+' };
                self.put(row, format_args!("wall clock jumps {sign}{by}"), format_args!("系统时钟跳变 {sign}{by}"));
            }
            Fault::ClockRate { error_ppm, .. } => {
                self.put(
                    row,
                    format_args!("clock drifts by {error_ppm:+} ppm"),
                    format_args!("时钟漂移 {error_ppm:+} ppm"),
                );
            }
            Fault::CustomFault { key, .. } => {
                let name =
                    self.run.scenario.protocol.custom_fault(key).map(|known| known.name.in_language(self.language));
                row.push_str(name.unwrap_or(key));
            }
            // These apply to a message and have no event of their own.
            Fault::Drop { .. } | Fault::Duplicate { .. } | Fault::Delay { .. } => {}
            Fault::First { .. } | Fault::Choose { .. } => {}
        }
    }

    fn write_effects(&self, row: &mut String, event: EventIndex) {
        let steps = &self.run.trace.steps_of(event)[1..];
        let mut before: Option<(&'static str, Subject)> = None;
        for step in steps {
            // Merge a broadcast: "sends prepare to Stock, Orders".
            if let StepKind::Send(index) = step.kind
                && let Some(same) = before
            {
                let name = self.run.trace.message(index).name;
                if (name.kind, name.subject) == same {
                    let to = self.name(name.to);
                    self.put(row, format_args!(", {to}"), format_args!("、{to}"));
                    continue;
                }
            }
            if !row.is_empty() && !row.ends_with('\t') {
                self.put(row, format_args!("; "), format_args!("；"));
            }
            before = None;
            match step.kind {
                StepKind::Send(index) => {
                    let name = self.run.trace.message(index).name;
                    before = Some((name.kind, name.subject));
                    let word = self.message(index);
                    let to = self.name(name.to);
                    self.put(row, format_args!("sends {word} to {to}"), format_args!("发送{word}给{to}"));
                }
                StepKind::Write(index) => {
                    let word = self.local(index);
                    self.put(row, format_args!("writes {word}"), format_args!("写入“{word}”"));
                }
                StepKind::Fsync => self.put(row, format_args!("fsync"), format_args!("fsync")),
                StepKind::Set(index) => {
                    let word = self.local(index);
                    let after = span(self.run.trace.local(index).due.since(step.at));
                    self.put(
                        row,
                        format_args!("sets timer {word} for {after}"),
                        format_args!("设置定时器“{word}”，{after}"),
                    );
                }
                StepKind::Cancel(index) => {
                    let word = self.local(index);
                    self.put(row, format_args!("cancels timer {word}"), format_args!("取消定时器{word}"));
                }
                _ => {}
            }
        }
    }
}

/// The number of an event as the table shows it, from 1.
pub fn number(event: EventIndex) -> u32 {
    event + 1
}

/// A label with its subject, unless that is the first: "commit", "commit #2".
struct Label<'a> {
    label: &'a str,
    subject: Subject,
    protocol: &'static dyn Protocol,
}

impl std::fmt::Display for Label<'_> {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        formatter.write_str(self.label)?;
        if self.subject.0 <= 1 {
            return Ok(());
        }
        // A full-width bracket includes its own spacing.
        let space = if self.label.ends_with('）') { "" } else { " " };
        write!(formatter, "{space}#{}", self.protocol.number(self.subject))
    }
}

/// A writer for Chinese that puts a space wherever a Han character and a Latin letter or digit meet at an argument.
struct Spaced<'a>(&'a mut String);

impl Write for Spaced<'_> {
    fn write_str(&mut self, piece: &str) -> std::fmt::Result {
        let is_han = |letter: char| faultline_text::HAN.contains(&letter);
        if let (Some(last), Some(next)) = (self.0.chars().next_back(), piece.chars().next())
            && ((is_han(last) && next.is_ascii_alphanumeric()) || (last.is_ascii_alphanumeric() && is_han(next)))
        {
            self.0.push(' ');
        }
        self.0.write_str(piece)
    }
}
