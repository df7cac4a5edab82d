//! Mermaid sequence diagram export (<https://mermaid.js.org/syntax/sequenceDiagram.html>), of a run's steps or of all its
//! events. Its arrows are horizontal, so an event's is placed where its message arrives and labelled with the time it was sent.

use super::{Export, too_long};
use faultline_picture::table::Table;
use faultline_scenario::outline::{Arrow, Leg, RowKind, titled};
use faultline_scenario::words::exactly;
use faultline_sim::fault::Fault;
use faultline_sim::payload::Tone;
use faultline_sim::time::Instant;
use faultline_sim::trace::{EventIndex, Loss, MessageIndex, NodeId, Step, StepKind};
use faultline_text::{Language, Text, without_gloss};
use std::fmt::Write;

/// Mermaid's default `maxTextSize`, in UTF-16 code units.
const CHARACTERS_MAX: usize = 50_000;

/// Mermaid keywords, which can't be participant IDs.
const RESERVED: [&str; 22] = [
    "activate",
    "actor",
    "alt",
    "and",
    "as",
    "autonumber",
    "box",
    "break",
    "create",
    "critical",
    "deactivate",
    "destroy",
    "else",
    "end",
    "loop",
    "note",
    "opt",
    "option",
    "over",
    "par",
    "participant",
    "rect",
];

pub(super) fn write(export: &Export) -> Result<String, Text> {
    let diagram = Diagram { export, table: Table::with_ids(export.run, export.language) };
    let mut text = diagram.heading();
    for event in export.part.events() {
        diagram.event(&mut text, event);
        // A character takes at most four bytes, so this is certainly over the limit.
        if text.len() > 4 * CHARACTERS_MAX {
            break;
        }
    }
    for index in diagram.in_flight() {
        let end = diagram.pick("in flight", "仍在途中");
        diagram.arrow(&mut text, index, "-)", end);
    }
    if text.encode_utf16().count() > CHARACTERS_MAX {
        return Err(too_long("a Mermaid diagram", "Mermaid 图", CHARACTERS_MAX, "characters", "个字符"));
    }
    Ok(text)
}

/// The rows of the run's outline, with its columns as participants.
pub(super) fn write_steps(export: &Export) -> String {
    let outline = export.run.outline();
    let words = |text: &Text| escaped(text.in_language(export.language));
    let id = |column: &usize| id(export.run.topology.name(outline.columns[*column].nodes[0]));
    let all: Vec<usize> = (0..outline.columns.len()).collect();
    let over = |columns: &[usize]| match if columns.is_empty() { &all } else { columns } {
        [first, .., last] => format!("{},{}", id(first), id(last)),
        columns => columns.iter().map(id).collect(),
    };

    let mut text = opening(export);
    for (index, column) in outline.columns.iter().enumerate() {
        put(&mut text, format_args!("participant {} as {}", id(&index), words(&column.name)));
    }

    for row in outline.rows.iter().filter(|row| export.part.contains(row.event)) {
        let number = row.number.map_or_else(String::new, |number| format!("{number}. "));
        let label = words(&row.label);
        match &row.kind {
            RowKind::Messages(arrow) if row.itemised.is_empty() => {
                write_arrow(&mut text, arrow, &(number + &label), &id)
            }
            RowKind::Messages(_) => {
                for (index, (label, arrow)) in row.itemised.iter().enumerate() {
                    let number = if index == 0 { &number } else { "" };
                    write_arrow(&mut text, arrow, &format!("{number}{}", words(label)), &id);
                }
            }
            RowKind::Fault(columns) | RowKind::Local(columns) => {
                put(&mut text, format_args!("Note over {}: {number}{label}", over(columns)));
            }
            RowKind::Verdict(_) => put(&mut text, format_args!("Note over {}: {}", over(&[]), words(&row.sentence))),
            _ => put(&mut text, format_args!("Note over {}: {label}", over(&[]))),
        }
        for effect in &row.effects {
            let label =
                if effect.columns.len() > 1 { titled(&effect.names, &effect.label) } else { effect.label.clone() };
            put(&mut text, format_args!("Note over {}: {}", over(&effect.columns), words(&label)));
        }
        if let Some(note) = &row.note {
            put(&mut text, format_args!("Note over {}: {}", over(&[]), words(note)));
        }
    }
    text
}

/// Mermaid's arrows have two ends, so only the first has the label. Those that arrive come first.
fn write_arrow(text: &mut String, arrow: &Arrow, mut label: &str, id: &dyn Fn(&usize) -> String) {
    let reached = arrow.to.iter().filter(|to| !arrow.lost.contains(to));
    for to in reached.chain(&arrow.lost) {
        let line = match arrow.tone {
            _ if arrow.lost.contains(to) => "-x",
            _ if arrow.leg == Leg::Departure => "--)",
            Tone::Reply => "-->>",
            _ => "->>",
        };
        for from in &arrow.from {
            put(text, format_args!("{}{line}{}: {label}", id(from), id(to)));
            label = "#8203;";
        }
    }
}

fn opening(export: &Export) -> String {
    let mut text = format!("%% {}\nsequenceDiagram\n", export.address);
    put(&mut text, format_args!("accTitle: {}", escaped(&export.title())));
    text
}

struct Diagram<'a> {
    export: &'a Export<'a>,
    table: Table<'a>,
}

impl Diagram<'_> {
    fn heading(&self) -> String {
        let Export { run, language, .. } = self.export;
        let mut text = opening(self.export);
        for spec in &run.topology.nodes {
            let title = without_gloss(spec.title.in_language(*language));
            let id = id(spec.name);
            let name = spec.name;
            let named = if title == name { name.to_owned() } else { format!("{name}<br/>{}", escaped(title)) };
            put(&mut text, format_args!("participant {id} as {named}"));
        }
        text
    }

    fn event(&self, text: &mut String, event: EventIndex) {
        let trace = &self.export.run.trace;
        let Step { at, node, kind } = trace.event(event);
        match kind {
            StepKind::Deliver(index) => {
                let line = match trace.message(index).payload.tone() {
                    Tone::Reply => "-->>",
                    Tone::Request | Tone::Decision(_) => "->>",
                };
                let second = trace.message(index).ends.first().is_some_and(|first| trace.event_of(*first) != event);
                let second = if second { self.pick(", duplicate", "（重复）") } else { "" };
                let arrives = format!("{}{second}", exactly(at));
                self.arrow(text, index, line, &arrives);
            }
            StepKind::Lose(index, loss) => {
                let lost = match loss {
                    Loss::Dropped => self.pick("dropped", "丢失"),
                    Loss::Partitioned => self.pick("lost: network partition", "丢失：网络分区"),
                    Loss::ReceiverDown => self.pick("lost: receiver down", "丢失：接收方已宕机"),
                    Loss::ConnectionBroken => self.pick("lost: connection broken", "丢失：连接已断开"),
                };
                self.arrow(text, index, "-x", lost);
            }
            // Every node starts at time zero, so that needs no note.
            StepKind::Start if at == Instant::START => {}
            StepKind::Strike(fault) | StepKind::Heal(fault) => {
                let fault = self.export.run.scenario.faults.get(usize::from(fault));
                self.note(text, &fault.map_or_else(|| vec![node], |fault| affected_nodes(fault, node)), event);
            }
            _ => self.note(text, &[node], event),
        }
    }

    /// An arrow from a message's sender to its receiver.
    fn arrow(&self, text: &mut String, index: MessageIndex, line: &str, end: &str) {
        let trace = &self.export.run.trace;
        let message = trace.message(index);
        let from = self.id(message.name.from);
        let to = self.id(message.name.to);
        let sent = exactly(trace.steps[message.sent as usize].at);
        let word = self.table.message_word(index);
        put(text, format_args!("{from}{line}{to}: {} ({} → {})", escaped(&word), sent, escaped(end)));
    }

    /// A note over one node, or from the first to the last of several.
    fn note(&self, text: &mut String, nodes: &[NodeId], event: EventIndex) {
        let (Some(first), Some(last)) = (nodes.iter().min(), nodes.iter().max()) else { return };
        let over = if first == last { self.id(*first) } else { format!("{},{}", self.id(*first), self.id(*last)) };
        let at = exactly(self.export.run.trace.event(event).at);
        put(text, format_args!("Note over {over}: {at} {}", escaped(&self.table.event(event))));
    }

    /// The messages that are sent in the range and still in flight at its end.
    fn in_flight(&self) -> impl Iterator<Item = MessageIndex> {
        let trace = &self.export.run.trace;
        let range = self.export.part;
        let within = move |step: &u32| range.contains(trace.event_of(*step));
        let in_flight = move |index: &MessageIndex| {
            let message = trace.message(*index);
            within(&message.sent) && !message.ends.iter().any(within)
        };
        (0..trace.messages.len() as MessageIndex).filter(in_flight)
    }

    fn id(&self, node: NodeId) -> String {
        id(self.export.run.topology.name(node))
    }

    fn pick(&self, english: &'static str, chinese: &'static str) -> &'static str {
        match self.export.language {
            Language::English => english,
            Language::SimplifiedChinese => chinese,
        }
    }
}

/// The nodes that a fault's note spans.
fn affected_nodes(fault: &Fault, node: NodeId) -> Vec<NodeId> {
    match fault {
        Fault::Partition { groups, .. } => groups.iter().flatten().copied().collect(),
        Fault::SlowLink { from, to, .. } => vec![*from, *to],
        _ => vec![node],
    }
}

fn put(text: &mut String, line: std::fmt::Arguments) {
    writeln!(text, "    {line}").expect("writing to a String cannot fail");
}

/// A node ID as a Mermaid participant ID.
fn id(name: &str) -> String {
    if RESERVED.contains(&name) { format!("{name}_") } else { name.to_owned() }
}

/// Escapes Mermaid syntax: `;` and a line break end a statement, `#` starts an entity and `<` an element.
fn escaped(label: &str) -> String {
    let mut text = String::new();
    for letter in label.chars() {
        match letter {
            '#' => text.push_str("#35;"),
            ';' => text.push_str("#59;"),
            '<' => text.push_str("#lt;"),
            '>' => text.push_str("#gt;"),
            letter if letter.is_control() => text.push(' '),
            letter => text.push(letter),
        }
    }
    text
}
