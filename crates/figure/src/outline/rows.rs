//! Turns a plan into rows: their words and their numbers.

use super::arrangement::Plan;
use super::effects::Effects;
use super::exchanges::Traffic;
use super::gaps::Gap;
use super::labels::{joined, titled};
use super::lifelines::{self, Lifelines};
use super::order::{Item, Part};
use super::verdict::Summary;
use super::{Arrow, Column, Effect, Fold, Leg, Lifeline, Row, RowKind, Source, culprit, playhead};
use faultline_protocol::card::BandKind;
use faultline_sim::payload::Tone;
use faultline_sim::time::Instant;
use faultline_sim::trace::{EventIndex, MessageIndex, NodeId};
use faultline_text::{Text, say};

struct Writer<'a> {
    source: Source<'a>,
    traffic: &'a Traffic,
    parts: &'a [Part],
    columns: &'a [Column],
    lifelines: Lifelines<'a>,
    effects: Effects<'a>,
    /// The position of the part that causes the violation.
    culprit: Option<usize>,
    rows: Vec<Row>,
}

pub(super) fn write(source: Source, traffic: &Traffic, Plan { parts, gaps }: &Plan, columns: &[Column]) -> Vec<Row> {
    let lifelines = Lifelines::new(source, parts, columns);
    let effects = Effects::new(source, parts, columns);
    let mut writer = Writer {
        source,
        traffic,
        columns,
        lifelines,
        effects,
        culprit: culprit::of(source, parts),
        parts,
        rows: Vec::new(),
    };

    if source.has_own_labels()
        && let Some(label) = source.premises(columns)
    {
        let state = (vec![Lifeline::IDLE; columns.len()], Vec::new());
        writer.rows.push(writer.row(RowKind::Fold, 0, label, Text::NONE, state));
    }

    let events = playhead::of_parts(source, parts);
    for (position, gap) in gaps.iter().enumerate() {
        writer.gap(position, gap, events.get(position).copied());
        let is_above_all = writer.rows.is_empty();
        if let Some(part) = parts.get(position) {
            writer.part(position, part, events[position], &gaps[position + 1]);
        }
        if is_above_all {
            writer.attach(gap);
        }
    }
    writer.close();
    lifelines::hide_unnamed_bands(&mut writer.rows);
    lifelines::hide_crossed_walls(&mut writer.rows);
    lifelines::assign_lanes(&mut writer.rows);
    super::colours::assign(source, columns, &mut writer.rows);

    let numbered = writer.rows.iter_mut().filter(|row| !matches!(row.kind, RowKind::Fold | RowKind::Verdict(_)));
    for (row, number) in numbered.zip(1..) {
        row.number = Some(number);
    }
    writer.rows
}

/// Whether the label of a local row names its nodes. A short new name may be in it by chance, and an old one may stay.
fn is_implied(source: Source, item: Item, nodes: &[NodeId]) -> bool {
    let label = match item {
        Item::Local(event) => source.local_label(event),
        Item::Expiry(index) => source.expiry_label(index),
        Item::Send(_) | Item::End(..) | Item::Verdict(_) => return false,
    };

    // A program's node may be called "A".
    let names = source.names(nodes);
    let has_names = if source.is_own_program() {
        label.en.split(' ').any(|word| word == names.en)
    } else {
        label.en.contains(&*names.en)
    };
    has_names && (!source.is_named() || is_implied(source.plain(), item, nodes))
}

impl Writer<'_> {
    fn gap(&mut self, position: usize, gap: &Gap, next: Option<EventIndex>) {
        if !gap.has_row {
            return self.attach(gap);
        }

        let last = gap.events.end.saturating_sub(1);
        let previous = self.rows.last().map_or(0, |row| row.event);
        let event = last.min(next.unwrap_or(last)).max(previous);
        let state = (self.lifelines.after_fold(position, last), self.effects.of_fold(&gap.unshared));
        let label = match &gap.summary {
            Some(summary) => self.source.expand(summary),
            None => self.source.fold_label(self.traffic, gap),
        };
        let row = self.row(RowKind::Fold, event, label, Text::NONE, state);
        self.rows.push(Row { fold: gap.fold(), ..row });
    }

    /// Puts a gap's messages behind the last row.
    fn attach(&mut self, gap: &Gap) {
        let Some(row) = self.rows.last_mut() else { return };
        let Some(mut fold) = gap.fold() else { return };
        if let Some(own) = &row.fold {
            fold.events = own.events.start.min(fold.events.start)..own.events.end.max(fold.events.end);
            fold.messages += own.messages;
        }
        row.fold = Some(fold);
    }

    fn part(&mut self, position: usize, part: &Part, event: EventIndex, after: &Gap) {
        let source = self.source;
        let nodes = part.moments.iter().map(|(node, _)| *node);
        let nodes: Vec<NodeId> = nodes.filter(|node| node.index() < source.run.topology.nodes.len()).collect();
        let columns = self.columns_of(&nodes);
        let names = if is_implied(source, part.items[0], &nodes) { Text::NONE } else { source.names(&nodes) };

        let (kind, label, subject) = match part.items[0] {
            Item::Send(_) | Item::End(..) => self.arrow(part),
            Item::Local(own) if source.node_of(own).is_none() => {
                (RowKind::Fault(Vec::new()), source.local_label(own), Text::NONE)
            }
            Item::Local(own) if source.is_fault(own) => (RowKind::Fault(columns), source.local_label(own), names),
            Item::Local(own) => (RowKind::Local(columns), source.local_label(own), names),
            Item::Expiry(index) => (RowKind::Local(columns), source.expiry_label(index), names),
            Item::Verdict(_) => {
                let lifelines = self.lifelines.after_part(position);
                return self.verdict(event, lifelines);
            }
        };

        let is_culprit = self.culprit == Some(position);
        let is_operation = part.items.iter().all(|item| matches!(item, Item::Local(own) if source.is_operation(*own)));
        let is_verb = matches!(part.items[0], Item::Local(own) if source.is_crash_or_restart(own));
        let at = self.time_of(part);
        let messages = part.messages().len() as u32;
        let fold = (messages > 2).then(|| Fold { events: part.start().event..part.end() + 1, messages });

        let state = self.state_after(position, part, after);
        let row = self.row(kind, event, label, subject, state);
        let items = part.items.clone();
        self.rows.push(Row {
            is_culprit,
            is_operation,
            is_verb,
            at,
            begins: source.start_of(part),
            fold,
            items,
            ..row
        });
    }

    fn state_after(&mut self, position: usize, part: &Part, after: &Gap) -> (Vec<Lifeline>, Vec<Effect>) {
        let mut lifelines = self.lifelines.after_part(position);
        let effects = self.effects.of_part(part, after);

        // A tag may name the winner of an election whose votes have no row. The bars must then be as far on as the tag.
        if let Some(election) = self.effects.latest(|kind| kind == BandKind::Leader)
            && !after.has_row
            && after.unshared.contains(&election)
        {
            lifelines = self.lifelines.after_fold(position + 1, election);
        }
        (lifelines, effects)
    }

    /// When a part begins. One that began before the previous row has no time, so that the times read in order.
    fn time_of(&self, part: &Part) -> Option<Instant> {
        let at = self.source.start_of(part);
        let previous = self.rows.iter().rev().find_map(|row| row.at);
        (self.source.run.scenario.schedule.is_none() && previous <= Some(at)).then_some(at)
    }

    /// Ends with the verdict, unless that has a row at the failure.
    fn close(&mut self) {
        if self.rows.iter().any(Row::is_verdict) {
            return;
        }

        let Some(last) = self.rows.last_mut() else { return };
        last.event = playhead::of_last_row(self.source, last, &self.effects);

        let event = last.event.max(self.source.violation().unwrap_or(0));
        let lifelines = last.lifelines.clone();
        self.verdict(event, lifelines);
    }

    fn verdict(&mut self, event: EventIndex, lifelines: Vec<Lifeline>) {
        let Some(Summary { ending, label, mut details }) = Summary::of(self.source) else { return };
        let fix = self.source.diagnosis.fix();

        // A value that the row above has just shown needs no line of its own.
        if let Some(above) = self.rows.last()
            && above.effects.iter().any(|tag| details == [titled(&tag.names, &tag.label)])
        {
            details.clear();
        }
        self.effects.is_above_verdict = false;

        let mut sentence = ending.signed(&label);
        for detail in details.iter().chain(&fix) {
            let [en, zh] = [&sentence.en, &sentence.zh].map(|words| words.trim_end_matches(['.', '。']));
            sentence = say!("{en}. {detail}", "{zh}。{}", detail.zh);
        }

        let row = self.row(RowKind::Verdict(ending), event, label, Text::NONE, (lifelines, Vec::new()));
        self.rows.push(Row { details, sentence, fix, is_neutral: self.source.is_neutral(), ..row });
    }

    /// With its label, and the names of its senders and receivers.
    fn arrow(&self, part: &Part) -> (RowKind, Text, Text) {
        let source = self.source;
        let all = part.messages();
        let mut messages = Vec::new();
        let mut responses = Vec::new();
        for &message in &all {
            match self.traffic.requests[message as usize] {
                Some(request) if all.contains(&request) => responses.push(message),
                _ => messages.push(message),
            }
        }
        responses.extend(&part.unordered);

        let end = part.items.iter().find_map(|item| if let Item::End(_, event) = item { Some(*event) } else { None });
        let leg = match (part.items.contains(&Item::Send(messages[0])), end) {
            (true, Some(_)) => Leg::Whole,
            (true, None) => Leg::Departure,
            (false, _) if source.ends(messages[0]).next() != end => Leg::Duplicate,
            (false, _) => Leg::Arrival,
        };

        let [from, to] = self.ends(&messages).map(|nodes| source.names(&nodes));
        let arrow = self.arrow_of(messages, responses, leg);
        let mut label = source.arrow_label(self.traffic, &arrow);
        if let Some(begin) = self.begin(&arrow) {
            // The semicolon belongs to the SQL, in either language.
            label = say!("{begin}; {label}", "{}; {}", begin.zh, label.zh);
        }
        (RowKind::Messages(arrow), label, say!("{from} to {to}", "{from:#}发给{to:#}"))
    }

    /// The `BEGIN` that is sent with a program's statement, unless it has a row of its own.
    fn begin(&self, arrow: &Arrow) -> Option<Text> {
        if !matches!(arrow.leg, Leg::Whole | Leg::Departure) {
            return None;
        }

        let begin = arrow.messages[0].checked_sub(1)?;
        self.source.first_statement(begin)?;
        let has_row = self.parts.iter().any(|part| part.items.contains(&Item::Send(begin)));
        if has_row { None } else { Some(self.source.full_label(begin)) }
    }

    fn arrow_of(&self, messages: Vec<MessageIndex>, responses: Vec<MessageIndex>, leg: Leg) -> Arrow {
        let source = self.source;
        let [senders, receivers] = self.ends(&messages);
        let lost = messages.iter().filter(|it| leg != Leg::Departure && source.is_lost(**it));
        Arrow {
            from: self.columns_of(&senders),
            to: self.columns_of(&receivers),
            lost: self.columns_of(&lost.map(|it| source.message(*it).name.to).collect::<Vec<_>>()),
            receivers: receivers.iter().flat_map(|node| self.columns_of(&[*node])).collect(),
            leg,
            lane: 0,
            tone: self.tone(messages[0]),
            messages,
            responses,
        }
    }

    /// Some protocols style replication as a response, although nobody has asked for it.
    fn tone(&self, index: MessageIndex) -> Tone {
        if self.traffic.is_response(index) {
            return Tone::Reply;
        }

        let message = self.source.message(index);
        let tone = message.payload.tone();
        if tone != Tone::Reply {
            return tone;
        }

        let earlier = &self.source.run.trace.messages[..index as usize];
        let has_asked = earlier.iter().any(|it| it.name.from == message.name.to && it.payload.tone() != Tone::Reply);
        if has_asked { Tone::Reply } else { Tone::Request }
    }

    /// The sender of each message, and its receiver.
    fn ends(&self, messages: &[MessageIndex]) -> [Vec<NodeId>; 2] {
        let names = messages.iter().map(|message| self.source.message(*message).name);
        names.map(|name| (name.from, name.to)).unzip::<_, _, Vec<_>, Vec<_>>().into()
    }

    /// See [`Row::itemised`].
    fn itemised(&self, request: &Arrow) -> Vec<(Text, Arrow)> {
        let source = self.source;
        let mut arrows = vec![(source.request_label(self.traffic, request), request.clone())];
        for messages in source.response_kinds(request) {
            let arrow = self.arrow_of(messages, Vec::new(), Leg::Whole);
            let nodes: usize = arrow.from.iter().map(|column| self.columns[*column].nodes.len()).sum();

            let mut label = source.response_label(&arrow.messages, arrow.messages.len() < nodes);
            if source.is_own_program() {
                label = source.outcome(&source.call_label(request.messages[0]), arrow.messages[0], &label);
            }
            if arrow.messages.iter().all(|it| source.is_ignored(*it)) {
                label = say!("{label} (too late: ignored)", "{}（太晚，被忽略）", label.zh);
            }
            arrows.push((label, arrow));
        }
        arrows
    }

    fn columns_of(&self, nodes: &[NodeId]) -> Vec<usize> {
        let indices = 0..self.columns.len();
        indices.filter(|index| self.columns[*index].nodes.iter().any(|node| nodes.contains(node))).collect()
    }

    fn row(
        &self,
        kind: RowKind,
        event: EventIndex,
        label: Text,
        subject: Text,
        state: (Vec<Lifeline>, Vec<Effect>),
    ) -> Row {
        let (lifelines, effects) = state;
        let mut sentence = titled(&subject, &label);
        if !effects.is_empty() {
            let effects = joined(effects.iter().map(|effect| titled(&effect.names, &effect.label)), "; ");
            sentence = say!("{sentence} [{effects}]", "{}【{}】", sentence.zh, effects.zh);
        }

        let itemised = match &kind {
            RowKind::Messages(arrow) if self.source.is_divided(arrow) => self.itemised(arrow),
            _ => Vec::new(),
        };
        Row {
            kind,
            number: None,
            event,
            at: None,
            begins: self.source.at(event),
            itemised,
            label,
            subject,
            details: Vec::new(),
            note: None,
            fix: None,
            sentence,
            colour: None,
            is_culprit: false,
            is_operation: false,
            is_verb: false,
            lifelines,
            effects,
            fold: None,
            is_first_difference: false,
            is_quiet: false,
            is_neutral: false,
            is_hidden: false,
            has_own_text: false,
            items: Vec::new(),
        }
    }
}
