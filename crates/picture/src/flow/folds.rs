//! Folded messages as marks: heartbeats, retries and repeated losses become one labelled zigzag in the idle time that they fill.

use crate::axis::Axis;
use faultline_figure::ShownRun;
use faultline_sim::sorted::sort_by;
use faultline_sim::trace::{EventIndex, MessageIndex, NodeId, StepKind};
use faultline_text::{Text, say};

/// The narrowest stretch of the axis that holds a mark, in pixels. Folded messages elsewhere are not shown.
const STRETCH_PX_MIN: f64 = 44.0;
/// How many marks share one stretch.
const MARKS_MAX: usize = 2;

/// One mark for several messages.
#[derive(Clone, Debug)]
pub(super) struct Fold {
    /// In pixels along the axis.
    pub from: f64,
    pub to: f64,
    /// The outermost lanes that its messages touch.
    pub lanes: (NodeId, NodeId),
    /// Its first message, and the event that sends it.
    pub message: MessageIndex,
    pub event: EventIndex,
    pub is_lost: bool,
    /// The longest first.
    pub labels: Vec<Text>,
}

/// Messages with the same label and fate, with their responses.
struct Group<'a> {
    first: MessageIndex,
    label: &'a Text,
    is_lost: bool,
    is_routine: bool,
    count: usize,
    lanes: (NodeId, NodeId),
    responses: Vec<&'a Text>,
}

impl Group<'_> {
    fn fold(&self, run: &ShownRun, labels: Vec<Text>, (from, to): (f64, f64)) -> Fold {
        let event = run.trace.event_of(run.trace.message(self.first).sent);
        Fold { from, to, lanes: self.lanes, message: self.first, event, is_lost: self.is_lost, labels }
    }
}

pub(super) fn folds(run: &ShownRun, axis: &Axis) -> Vec<Fold> {
    let trace = &run.trace;
    let stations: Vec<_> = axis.stations(0.0, axis.length()).collect();
    let sent = |message: &MessageIndex| trace.steps[trace.message(*message).sent as usize].at;
    let folded: Vec<MessageIndex> = (0..trace.messages.len() as u32).filter(|index| axis.folds(run, *index)).collect();

    let mut folds = Vec::new();
    for pair in stations.windows(2) {
        let (start, from) = pair[0];
        let (end, to) = pair[1];
        let is_elided = axis.elision_at(start).is_some();
        let has_room = to - from >= STRETCH_PX_MIN;
        if !has_room && !is_elided {
            continue;
        }

        let inside =
            &folded[folded.partition_point(|it| sent(it) < start)..folded.partition_point(|it| sent(it) < end)];
        let mut groups = groups(run, inside);
        sort_by(&mut groups, |a, b| (a.is_routine, b.count).cmp(&(b.is_routine, a.count)));

        let from = from + 8.0;
        let to = to - 8.0;
        // What a resting frame leaves out is always counted.
        let is_counted = is_elided && !inside.is_empty();
        if is_counted || groups.iter().filter(|group| !group.is_routine).count() > MARKS_MAX {
            let lanes = groups.iter().fold(groups[0].lanes, |lanes, group| widened(lanes, group.lanes));
            let count = inside.len();
            let first = inside[0];
            let all = Group { first, lanes, is_lost: false, responses: Vec::new(), ..groups[0] };
            let label = if count == 1 {
                say!("1 message", "1 条消息")
            } else {
                say!("{count} messages", "{count} 条消息")
            };
            folds.push(all.fold(run, vec![label], (from, to)));
            continue;
        }

        groups.retain(|group| group.count > 1);
        groups.truncate(MARKS_MAX);
        let width = (to - from) / groups.len().max(1) as f64;
        for (index, group) in groups.iter().enumerate() {
            let start = from + width * index as f64;
            folds.push(group.fold(run, labels(group), (start, start + width)));
        }
    }
    folds
}

fn widened(one: (NodeId, NodeId), other: (NodeId, NodeId)) -> (NodeId, NodeId) {
    (one.0.min(other.0), one.1.max(other.1))
}

fn groups<'a>(run: &'a ShownRun, messages: &[MessageIndex]) -> Vec<Group<'a>> {
    let trace = &run.trace;
    let arrows = &run.story().arrows;
    let mut groups: Vec<Group> = Vec::new();
    for &index in messages {
        let message = trace.message(index);
        let arrow = &arrows[index as usize];
        let from = message.name.from;
        let to = message.name.to;
        let end = message.ends.first().map(|end| trace.steps[*end as usize].kind);
        let is_lost = matches!(end, Some(StepKind::Lose(..)));

        // A response joins the group of its request.
        if !is_lost
            && let Some(request) = arrow.parent
            && trace.message(request).name.from == to
            && messages.binary_search(&request).is_ok()
        {
            let label = &arrows[request as usize].label.short;
            if let Some(group) = groups.iter_mut().find(|group| group.label == label && !group.is_lost) {
                group.responses.push(&arrow.label.short);
                continue;
            }
        }

        let label = &arrow.label.short;
        let lanes = (from.min(to), from.max(to));
        match groups.iter().position(|group| group.label == label && group.is_lost == is_lost) {
            Some(known) => {
                let group = &mut groups[known];
                group.count += 1;
                group.lanes = widened(group.lanes, lanes);
            }
            None => {
                let is_routine = arrow.label.is_routine;
                groups.push(Group { first: index, label, is_lost, is_routine, count: 1, lanes, responses: Vec::new() });
            }
        }
    }
    groups
}

/// "SET NX ×9 → nil", "heartbeat ×12 dropped"
fn labels(group: &Group) -> Vec<Text> {
    let Group { label, count, responses, .. } = group;
    let counted = say!("{label} ×{count}", "{} ×{count}", label.zh);
    if group.is_lost {
        return vec![say!("{counted} dropped", "{} 丢失", counted.zh), say!("×{count} dropped", "×{count} 丢失")];
    }

    let is_uniform = !group.is_routine && responses.len() == *count && responses.iter().all(|it| *it == responses[0]);
    if is_uniform && let Some(response) = responses.first() {
        return vec![say!("{counted} → {response}", "{} → {}", counted.zh, response.zh), counted];
    }
    vec![counted]
}
