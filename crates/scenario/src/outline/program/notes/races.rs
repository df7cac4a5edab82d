//! A node that acts on what is no longer true, or not known to it yet.

use super::Step;
use crate::outline::order::Item;
use faultline_explanation::Place;
use faultline_sim::trace::{EventIndex, MessageIndex};
use faultline_text::{Text, say};

impl Step<'_> {
    /// A request of a task that has read something earlier, which another node or an expiry has changed since.
    pub(super) fn outdated(self, request: MessageIndex) -> Option<Text> {
        let source = self.source;
        let task = source.task_of(request).filter(|_| source.ends(request).any(|end| source.applies(request, end)))?;
        let mut reads = self.earlier_messages().rev().filter(|it| *it < request && source.may_send(task, *it));

        let mut refreshed: Vec<Place> = Vec::new();
        let (read, (changed, event)) = reads.find_map(|read| {
            let mut places = self.places_read(read);
            places.retain(|place| !refreshed.contains(place));
            refreshed.extend(places.iter().cloned());
            Some((read, self.invalidation(read, &places)?))
        })?;

        let step = self.step_of(read)?;
        let [name, _] = self.ends(request);
        Some(match source.is_expiry(event) {
            true => say!(
                "{name} still relies on the key of step {step}, which expired in step {changed}.",
                "{name:#}仍依赖第 {step} 步的 key，但它已在第 {changed} 步过期。"
            ),
            false if source.sent(request) < event => say!(
                "This request is based on the read of step {step}, which step {changed} has since made stale.",
                "这个请求依据的是第 {step} 步读到的数据，而它随后在第 {changed} 步被修改。"
            ),
            false => say!(
                "{name} acts on what it read in step {step}, which has been stale since step {changed}.",
                "{name:#}依据的是第 {step} 步读到的数据，而它已在第 {changed} 步被修改。"
            ),
        })
    }

    /// What a request's response has told its caller about. `SET NX` tells it who has the key.
    fn places_read(self, request: MessageIndex) -> Vec<Place> {
        let source = self.source;
        let response = source.response_to(request).filter(|it| !source.is_lost(*it) && self.gave_up(*it).is_none());
        let Some(response) = response else { return Vec::new() };

        match source.access(request) {
            Some(access) => (access.is_read || self.is_claim(request)).then_some(access.place).into_iter().collect(),
            None => source.responding(response).map_or(Vec::new(), |activity| activity.result_sources.clone()),
        }
    }

    /// The first earlier step after a read that changes one of its places, other than on the reader's request.
    fn invalidation(self, read: MessageIndex, places: &[Place]) -> Option<(usize, EventIndex)> {
        let source = self.source;
        let name = source.message(read).name;
        let answered = source.trigger_at_node(source.sent(source.response_to(read)?));

        let items = (1..).zip(self.earlier).flat_map(|(step, part)| part.items.iter().map(move |item| (step, *item)));
        let mut events = items.filter_map(|(step, item)| match item {
            Item::End(message, end) if source.message(message).name.from != name.from => Some((step, end)),
            Item::Local(event) if !source.is_fault(event) => Some((step, event)),
            _ => None,
        });
        events.find(|&(_, event)| {
            let is_candidate = !places.is_empty() && event > answered && source.node_of(event) == Some(name.to);
            is_candidate
                && source.changes(event).iter().any(|change| places.iter().any(|it| it.overlaps(&change.place)))
        })
    }
}
