//! Mermaid sequence diagram export (<https://mermaid.js.org/syntax/sequenceDiagram.html>), of a run's steps or of all its
//! events. Its arrows are horizontal, so an event's is placed where its message arrives and labelled with the time it was sent.

use super::too_long;
use crate::Export;
use faultline_figure::ShownRun;
use faultline_figure::outline::{Arrow, Column, Leg, Row, RowKind, titled};
use faultline_figure::pair::Pair;
use faultline_picture::table::Table;
use faultline_picture::text_metrics::wrapped;
use faultline_scenario::words::exactly;
use faultline_sim::fault::Fault;
use faultline_sim::payload::Tone;
use faultline_sim::time::Instant;
use faultline_sim::trace::{EventIndex, Loss, MessageIndex, NodeId, Step, StepKind};
use faultline_text::{Language, Text, without_gloss};
use std::fmt::Write;

/// Mermaid's default `maxTextSize`, in UTF-16 code units.
const CHARACTERS_MAX: usize = 50_000;

/// The distance between two participants, and the size of a note's text, in Mermaid's default theme.
const PITCH_PX: f64 = 200.0;
const LETTER_PX: f64 = 16.0;

pub(super) fn write(export: &Export) -> Result<String, Text> {
    let diagram = Diagram { export, table: Table::with_ids(&export.run, export.language) };
    let mut text = diagram.heading();
    for event in export.range.events() {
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

/// The rows of the figure, with its columns as participants.
pub(super) fn write_steps(export: &Export) -> String {
    let mut text = opening(export);
    if let Some(pair) = export.figure().pair() {
        write_pair(&mut text, &pair, export);
        return text;
    }

    let outline = export.run.outline();
    let steps = Steps::of(&export.run, &outline.columns, "", export);
    steps.declare(&mut text, &mut Vec::new());
    for row in outline.rows.iter().filter(|row| export.range.contains(row.event)) {
        steps.write(&mut text, row);
    }
    text
}

/// The common beginning once, and then each ending as an alternative.
fn write_pair(text: &mut String, pair: &Pair, export: &Export) {
    // Runs of different protocols may use one ID for different nodes.
    let suffixes = ["", if pair.lines.is_empty() { "_2" } else { "" }];
    let sides = [0, 1].map(|side| Steps::of(pair.sides[side].run, &pair.sides[side].columns, suffixes[side], export));
    let mut declared = Vec::new();
    for steps in &sides {
        steps.declare(text, &mut declared);
    }

    let common = pair.beginning();
    for (side, row) in common.iter().filter_map(|line| pair.representative(line.rows)) {
        sides[side].write(text, &pair.sides[side].rows[row]);
    }

    for (index, keyword) in ["alt", "else"].into_iter().enumerate() {
        let side = &pair.sides[index];
        put(text, format_args!("{keyword} {}", escaped(side.title.in_language(export.language))));
        for note in &side.omitted {
            sides[index].note(text, &[], "", note);
        }
        let written = common.iter().filter(|line| line.rows[index].is_some()).count();
        for row in &side.rows[written..] {
            sides[index].write(text, row);
        }
    }
    put(text, format_args!("end"));
}

/// Writes the rows of one run.
struct Steps<'a> {
    columns: &'a [Column],
    /// One for each column.
    ids: Vec<String>,
    language: Language,
}

impl<'a> Steps<'a> {
    fn of(run: &ShownRun, columns: &'a [Column], suffix: &str, export: &Export) -> Steps<'a> {
        let mut ids = Vec::new();
        for column in columns {
            let name = run.topology.name(column.nodes[0]);
            // The picture does not show a program's variables. Both runs of a pair give a node the same number.
            let mut nodes = export.run.topology.nodes.iter().chain(&run.topology.nodes);
            let number = nodes.position(|node| node.name == name).filter(|_| export.hides_source_of(run));
            ids.push(number.map_or_else(|| id(name), |number| format!("n{number}")) + suffix);
        }
        Steps { columns, ids, language: export.language }
    }

    fn declare(&self, text: &mut String, declared: &mut Vec<String>) {
        for (id, column) in self.ids.iter().zip(self.columns) {
            if !declared.contains(id) {
                put(text, format_args!("participant {id} as {}", self.words(&column.name)));
                declared.push(id.clone());
            }
        }
    }

    fn write(&self, text: &mut String, row: &Row) {
        let number = row.number.map_or_else(String::new, |number| format!("{number}. "));
        match &row.kind {
            RowKind::Messages(arrow) if row.itemised.is_empty() => {
                write_arrow(text, arrow, &(number + &self.words(&row.label)), &self.ids)
            }
            RowKind::Messages(_) => {
                for (index, (label, arrow)) in row.itemised.iter().enumerate() {
                    let number = if index == 0 { &number } else { "" };
                    write_arrow(text, arrow, &format!("{number}{}", self.words(label)), &self.ids);
                }
            }
            RowKind::Fault(columns) | RowKind::Local(columns) => self.note(text, columns, &number, &row.label),
            RowKind::Verdict(_) => self.note(text, &[], "", &row.sentence),
            _ => self.note(text, &[], "", &row.label),
        }

        for effect in &row.effects {
            let label =
                if effect.columns.len() > 1 { titled(&effect.names, &effect.label) } else { effect.label.clone() };
            self.note(text, &effect.columns, "", &label);
        }
        for note in row.note.iter().chain(&row.fix) {
            self.note(text, &[], "", note);
        }
    }

    /// Without any columns, a note is over all.
    fn note(&self, text: &mut String, columns: &[usize], number: &str, note: &Text) {
        let Some(rightmost) = self.ids.len().checked_sub(1) else { return };
        let first = columns.first().copied().unwrap_or(0);
        let last = columns.last().copied().unwrap_or(rightmost);
        let words = format!("{number}{}", note.in_language(self.language));
        put_note(text, [self.ids[first].clone(), self.ids[last].clone()], last - first, &words);
    }

    fn words(&self, text: &Text) -> String {
        escaped(text.in_language(self.language))
    }
}

/// Mermaid's arrows have two ends, so only the first has the label. Those that arrive come first.
fn write_arrow(text: &mut String, arrow: &Arrow, mut label: &str, ids: &[String]) {
    let reached = arrow.to.iter().filter(|to| !arrow.lost.contains(to));
    for to in reached.chain(&arrow.lost) {
        let line = match arrow.tone {
            _ if arrow.lost.contains(to) => "-x",
            _ if arrow.leg == Leg::Departure => "--)",
            Tone::Reply => "-->>",
            _ => "->>",
        };
        for from in &arrow.from {
            put(text, format_args!("{}{line}{}: {label}", ids[*from], ids[*to]));
            label = "#8203;";
        }
    }
}

fn opening(export: &Export) -> String {
    let mut text = export.carried_link().map_or_else(String::new, |link| format!("%% {link}\n"));
    text += "sequenceDiagram\n";
    put(&mut text, format_args!("accTitle: {}", escaped(&export.title())));
    if export.figure().edited_title().is_some() {
        put(&mut text, format_args!("title {}", escaped(&export.title())));
    }
    text
}

struct Diagram<'a> {
    export: &'a Export<'a>,
    table: Table<'a>,
}

impl Diagram<'_> {
    fn heading(&self) -> String {
        let run = &*self.export.run;
        let language = self.export.language;
        let mut text = opening(self.export);
        for (node, spec) in (0..).map(NodeId).zip(&run.topology.nodes) {
            let renamed = run.topology.renamed.iter().rfind(|(own, _)| *own == node);
            let title =
                renamed.map_or(without_gloss(spec.title.in_language(language)), |(_, name)| name.in_language(language));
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
            StepKind::Inject(fault) | StepKind::Heal(fault) => {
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
        let at = exactly(self.export.run.trace.event(event).at);
        let words = format!("{at} {}", self.table.event(event));
        put_note(text, [self.id(*first), self.id(*last)], last.index() - first.index(), &words);
    }

    /// The messages that are sent in the range and still in flight at its end.
    fn in_flight(&self) -> impl Iterator<Item = MessageIndex> {
        let trace = &self.export.run.trace;
        let range = self.export.range;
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
        Fault::SlowLink { from, to, .. } | Fault::Reset { one: from, other: to, .. } => vec![*from, *to],
        _ => vec![node],
    }
}

fn put(text: &mut String, line: std::fmt::Arguments) {
    writeln!(text, "    {line}").expect("writing to a String cannot fail");
}

/// A note over these participants. One over several has a fixed width, and Mermaid does not wrap it.
fn put_note(text: &mut String, [first, last]: [String; 2], gaps: usize, words: &str) {
    let over = if gaps == 0 { first } else { format!("{first},{last}") };
    let lines = wrapped(words, gaps.max(1) as f64 * PITCH_PX, LETTER_PX);
    let lines: Vec<String> = lines.iter().map(|line| escaped(line)).collect();
    put(text, format_args!("Note over {over}: {}", lines.join("<br/>")));
}

/// A node ID as a Mermaid participant ID. Mermaid has many keywords, in any case, but only one of two letters.
fn id(name: &str) -> String {
    if name.len() <= 2 && !name.eq_ignore_ascii_case("as") { name.to_owned() } else { format!("n_{name}") }
}

/// Escapes Mermaid syntax: `;` and a line break end a statement, `#` and `&` start an entity, `<` an element, `%` a directive
/// and `$` a formula. A colon is syntax in `style a:#f00` and in `wrap: text`, so it stays only where it is punctuation.
fn escaped(label: &str) -> String {
    let mut text = String::new();
    for (at, letter) in label.char_indices() {
        match letter {
            '<' => text.push_str("#lt;"),
            '>' => text.push_str("#gt;"),
            ':' if label[at..].starts_with(": ") && !text.to_ascii_lowercase().ends_with("wrap") => text.push(':'),
            '#' | ';' | '%' | '$' | '&' | ':' => text.push_str(&format!("#{};", u32::from(letter))),
            letter if letter.is_control() => text.push(' '),
            letter => text.push(letter),
        }
    }
    text
}
