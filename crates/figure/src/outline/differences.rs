//! The rows that an edited run has besides its origin's: the first difference, and the way from there to the verdict.

use super::annotations::Annotations;
use super::exchanges::Traffic;
use super::matching::Matching;
use super::order::{Item, is_late};
use super::weights::{Candidate, ESSENTIAL, NOTABLE, Weights};
use super::{RowKind, Source, columns, selection};
use crate::ShownRun;
use crate::difference::Edit;
use faultline_check::Verdict;
use faultline_sim::trace::{MessageIndex, NodeId};

/// How many more arrows than its origin a figure takes for what is merely telling: after a new fault, and otherwise.
const ARROWS_AFTER_FAULT: usize = 6;
const ARROWS_MORE: usize = 3;
/// Each takes a plan.
const CANDIDATES_MAX: usize = 24;

/// Adds them to the `inherited` rows.
pub(super) fn add(origin: &ShownRun, source: Source, inherited: &mut Annotations) {
    let outline = origin.outline();
    let before = outline.source(origin);
    let matching = Matching::of([before, source]);
    let traffic = &matching.traffic[1];
    let candidates = candidates(origin, &matching, &inherited.groups.concat());

    let all = candidates.iter().map(|(_, items)| items);
    let first = all.filter(|items| items.iter().any(|item| source.is_unknown_to(*item, before)));
    let first = first.min_by_key(|items| source.event_of(items[0]));
    let essential = candidates.iter().filter(|(weight, _)| *weight >= ESSENTIAL).map(|(_, items)| items);
    for items in first.into_iter().chain(essential) {
        show(source, traffic, inherited, items);
    }

    let edit = Edit::between(origin, source.run);
    for problem in edit.new_problems() {
        if let Verdict::Violated { at, .. } = problem.verdict
            && at <= source.last
        {
            show(source, traffic, inherited, &[source.item_at(at).whole()]);
        }
    }

    // Even a restart after the last row is what the user has asked for.
    let run = source.run;
    for (fault, steps) in run.scenario.faults.iter().zip(&run.trace.injected) {
        if fault.is_recovery()
            && edit.added.contains(&fault)
            && let Some(step) = steps.first()
        {
            show(source, traffic, inherited, &[Item::Local(run.trace.event_of(*step))]);
        }
    }

    let more = if edit.only_injects() { ARROWS_AFTER_FAULT } else { ARROWS_MORE };
    let arrows = outline.rows.iter().filter(|row| matches!(row.kind, RowKind::Messages(_))).count();
    let mut size = size_of(source, traffic, inherited);
    let most = Size { arrows: arrows + more, rows: outline.rows.len() + more, columns: outline.columns.len() + 1 };
    for (_, items) in candidates.iter().take(CANDIDATES_MAX) {
        let mut larger = inherited.clone();
        show(source, traffic, &mut larger, items);

        let grown = size_of(source, traffic, &larger);
        if grown.arrows <= most.arrows.max(size.arrows)
            && grown.rows <= most.rows.max(size.rows)
            && grown.columns <= most.columns.max(size.columns)
        {
            *inherited = larger;
            size = grown;
        }
    }

    // A fold's text may say which nodes are left out.
    if size.columns > outline.columns.len() {
        inherited.plain_folds.extend(inherited.folds.0.drain(..).map(|(item, _)| item));
    }
}

/// What the edited run does differently, with its weight, the heaviest first. The origin's figure has the `shown` nodes.
fn candidates(origin: &ShownRun, matching: &Matching, shown: &[NodeId]) -> Vec<(u32, Vec<Item>)> {
    let [before, source] = matching.sources;
    let traffic = &matching.traffic[1];
    let is_fixed = origin.failed().is_some() && source.run.failed().is_none();

    let mut candidates = Vec::new();
    for (weight, candidate) in Weights::of(source, traffic).ranked() {
        let mut items = items_of(source, traffic, candidate);
        let is_decisive = is_fixed && weight >= ESSENTIAL;
        if !is_decisive {
            items.retain(|it| {
                source.is_unknown_to(*it, before) || (weight >= NOTABLE && source.is_surplus_to(*it, before))
            });
            items.retain(|it| !matching.is_merely_renamed(1, *it));
        }

        // A broadcast brings no columns for the receivers that the origin has left out.
        if items.iter().any(|item| has_columns(origin, source, shown, *item)) {
            items.retain(|item| {
                has_columns(origin, source, shown, *item) || item.message().is_some_and(|it| is_hit(source, it))
            });
        }
        if !items.is_empty() {
            candidates.push((weight, items));
        }
    }
    candidates
}

/// Whether each end of an item's message is among the `shown` nodes, or is a node that the origin does not have.
fn has_columns(origin: &ShownRun, source: Source, shown: &[NodeId], item: Item) -> bool {
    let Some(message) = item.message() else { return true };
    let name = source.message(message).name;
    [name.from, name.to]
        .iter()
        .all(|node| shown.contains(node) || origin.topology.named(source.run.topology.name(*node)).is_none())
}

fn is_hit(source: Source, message: MessageIndex) -> bool {
    source.run.scenario.faults.iter().any(|fault| fault.message() == Some(source.message(message).name))
}

struct Size {
    arrows: usize,
    rows: usize,
    columns: usize,
}

fn size_of(source: Source, traffic: &Traffic, annotations: &Annotations) -> Size {
    let last = annotations.last(source).max(source.violation()).unwrap_or(0);
    let source = Source { annotations, last, ..source };
    let plan = selection::by_name(source, traffic, &[]);
    Size {
        arrows: plan.parts.iter().filter(|part| part.items[0].message().is_some()).count(),
        rows: plan.parts.len() + plan.gaps.iter().filter(|gap| gap.has_row).count() + 1,
        columns: columns::of(source, &plan.parts).len(),
    }
}

fn items_of(source: Source, traffic: &Traffic, candidate: Candidate) -> Vec<Item> {
    match candidate {
        Candidate::Wave(index) => {
            let requests = traffic.waves[index].exchanges.iter().map(|exchange| exchange.request);
            requests.filter(|request| source.sent(*request) <= source.last).map(Item::Send).collect()
        }
        Candidate::Other(Item::Verdict(_)) => Vec::new(),
        Candidate::Other(item) => vec![item],
    }
}

/// A difference is never omitted. A response that cannot share its request's row gets its own.
fn show(source: Source, traffic: &Traffic, annotations: &mut Annotations, items: &[Item]) {
    for &item in items {
        annotations.omitted.retain(|omitted| omitted.whole() != item);
        annotations.kept.push(item);

        let Some(request) = item.message() else { continue };
        let Some(response) = traffic.response(request) else { continue };
        annotations.omitted.retain(|omitted| omitted.whole() != Item::Send(response));
        if source.sent(response) <= source.last
            && (source.parent(response) != Some(request) || is_late(source, response) || source.is_lost(response))
        {
            annotations.kept.push(Item::Send(response));
        }
    }
}
