//! The notes of a user's program: what it prints, and the few sentences that tell most about its faults and decisions.

mod choices;
mod components;
mod databases;
mod decisions;
mod faults;
mod messages;
mod races;
mod responses;
mod timeouts;

use crate::outline::order::{Item, Part};
use crate::outline::{Leg, Row, RowKind, Source};
use faultline_sim::sorted::sort_by_key;
use faultline_sim::trace::{EventIndex, MessageIndex};
use faultline_text::{Text, say};

/// How many sentences a picture has besides what the program prints, and how many before it takes no minor ones.
const SENTENCES_MAX: usize = 4;
const SENTENCES_FEW: usize = 3;

/// The numbered row that a note may be about.
#[derive(Clone, Copy)]
struct Step<'a> {
    source: Source<'a>,
    row: &'a Row,
    part: &'a Part,
    /// The rows above it.
    earlier: &'a [&'a Part],
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Rank {
    /// Without it, the failure cannot be understood.
    Cause,
    Context,
    /// The rows show it to a careful reader.
    Minor,
}

type Note = (Rank, Text);

enum Printed {
    /// It replaces the derived note.
    Sentence(Text),
    /// It begins in lower case, and is quoted after the derived note.
    LogLine(Text),
}

impl Source<'_> {
    /// One for each numbered row.
    pub(crate) fn program_notes(self, rows: &[&Row], parts: &[&Part]) -> Vec<Option<Text>> {
        let mut printed = Vec::new();
        let mut sentences: Vec<(Rank, usize, Text)> = Vec::new();
        for (index, (row, part)) in rows.iter().zip(parts).enumerate() {
            let step = Step { source: self, row, part, earlier: &parts[..index] };
            let own = step.printed();
            if !matches!(own, Some(Printed::Sentence(_))) {
                for (rank, sentence) in step.sentences() {
                    if sentences.iter().all(|(.., known)| *known != sentence) {
                        sentences.push((rank, index, sentence));
                    }
                }
            }
            printed.push(own.map(|(Printed::Sentence(words) | Printed::LogLine(words))| words));
        }

        // Within a rank, later rows come first.
        sort_by_key(&mut sentences, |(rank, index, _)| (*rank, usize::MAX - index));
        let mut notes: Vec<Option<Text>> = vec![None; rows.len()];
        for (count, (rank, index, sentence)) in sentences.into_iter().enumerate().take(SENTENCES_MAX) {
            match &mut notes[index] {
                Some(note) if rank == Rank::Cause => *note = followed(note, &sentence),
                note @ None if rank != Rank::Minor || count < SENTENCES_FEW => *note = Some(sentence),
                _ => {}
            }
        }

        for (note, printed) in notes.iter_mut().zip(printed) {
            let Some(printed) = printed else { continue };
            match note {
                Some(note) => *note = followed(note, &printed),
                None => *note = Some(printed),
            }
        }
        notes
    }
}

fn followed(one: &Text, other: &Text) -> Text {
    say!("{one} {other}", "{}{}", one.zh, other.zh)
}

impl Step<'_> {
    fn printed(self) -> Option<Printed> {
        let (event, words) = self.source.diagnosis.printed.iter().rfind(|(event, _)| self.introduces(*event))?;
        if !words.en.starts_with(char::is_lowercase) {
            return Some(Printed::Sentence(words.clone()));
        }

        let name = self.source.name(self.source.node_of(*event)?);
        let words = words.without_full_stop().en;
        Some(Printed::LogLine(say!("{name} logs “{words}”.", "{name:#}输出日志“{words}”。")))
    }

    fn sentences(self) -> Vec<Note> {
        let source = self.source;
        let decision = source.diagnosis.decisions.iter().find(|(event, _)| self.introduces(*event));
        let decision = decision.and_then(|(event, decision)| Some((*event, source.decision_note(*event, decision)?)));

        let is_timed = source.diagnosis.time_checks().any(|event| self.introduces(event));
        let mistake = source.diagnosis.mistake().filter(|mistake| !is_timed && self.introduces(mistake.event));
        let bug = mistake.and_then(|mistake| Some((mistake.event, source.diagnosis.fix.as_ref()?.bug(source)?)));

        // The label already says that a message is late or repeated.
        let is_stale = matches!(self.part.items[0], Item::End(..));
        let own = match (bug, decision) {
            (Some((event, bug)), _) if source.handles_request(event) => [None, Some((Rank::Cause, bug))],
            (None, Some((_, decision))) if is_timed && self.is_duplicate() => [Some((Rank::Cause, decision)), None],
            (None, Some((_, decision))) if is_timed => [Some((Rank::Cause, decision)), self.of_row()],
            (None, Some((_, decision))) if is_stale => [None, Some((Rank::Cause, decision))],
            (bug, decision) => [self.of_row(), bug.or(decision).map(|(_, words)| (Rank::Cause, words))],
        };
        let own = own.into_iter().chain([self.skewed()]).flatten();
        self.chosen().into_iter().chain(own).chain(self.prolonged()).collect()
    }

    fn is_duplicate(self) -> bool {
        matches!(&self.row.kind, RowKind::Messages(arrow) if arrow.leg == Leg::Duplicate)
    }

    /// What its fault, its timer or its message does.
    fn of_row(self) -> Option<Note> {
        let of_program = match (&self.row.kind, self.part.items[0]) {
            (RowKind::Fault(_), _) => self.of_fault(),
            (RowKind::Local(_), Item::Local(event)) => self.of_timer(event),
            (_, Item::End(message, end)) if self.is_duplicate() => self.duplicated(message, end),
            (RowKind::Messages(_), Item::End(message, end)) => self.of_arrival(message, end),
            (RowKind::Messages(arrow), Item::Send(message)) => self.of_sending(message, &arrow.messages),
            _ => None,
        };
        let of_component =
            self.part.items.iter().find_map(|it| self.of_database(*it).or_else(|| self.of_component(*it)));
        of_component.into_iter().chain(of_program).min_by_key(|(rank, _)| *rank)
    }

    /// Whether it is the first row that shows an event.
    fn introduces(self, event: EventIndex) -> bool {
        self.part.shows(self.source, event) && !self.is_shown_earlier(event)
    }

    fn is_shown_earlier(self, event: EventIndex) -> bool {
        self.earlier.iter().any(|part| part.shows(self.source, event))
    }

    /// Whether it is red, or has the violation.
    fn is_key(self) -> bool {
        self.row.is_culprit || self.source.violation().is_some_and(|event| self.part.is_at(self.source, event))
    }

    /// The messages of the rows above.
    fn earlier_messages(self) -> impl DoubleEndedIterator<Item = MessageIndex> {
        self.earlier.iter().flat_map(|part| part.messages())
    }

    /// The number of the earlier row that sends a message.
    fn step_of(self, message: MessageIndex) -> Option<usize> {
        Some(self.earlier.iter().position(|part| part.items.contains(&Item::Send(message)))? + 1)
    }

    /// The names of a message's sender and receiver.
    fn ends(self, message: MessageIndex) -> [Text; 2] {
        let name = self.source.message(message).name;
        [name.from, name.to].map(|node| self.source.name(node))
    }
}
