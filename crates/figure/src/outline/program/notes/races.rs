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
        let task = source.task_of(request)?;
        if !source.ends(request).any(|end| source.applies(request, end)) {
            return None;
        }

        let (read, changed, event) = self.stale_read(task, request)?;
        let step = self.step_of(read)?;
        let [name, _] = self.ends(request);
        Some(if source.is_expiry(event) {
            say!(
                "{name} still relies on the key of step {step}, which expired in step {changed}.",
                "{name:#}仍依赖第 {step} 步的 key，但它已在第 {changed} 步过期。"
            )
        } else if source.sent(request) < event {
            say!(
                "This request is based on the read of step {step}, which step {changed} has since made stale.",
                "这个请求依据的是第 {step} 步读到的数据，而它随后在第 {changed} 步被修改。"
            )
        } else {
            say!(
                "{name} acts on what it read in step {step}, which has been stale since step {changed}.",
                "{name:#}依据的是第 {step} 步读到的数据，而它已在第 {changed} 步被修改。"
            )
        })
    }

    /// A read that finds nothing, after another node's that has found nothing and is about to write there.
    pub(super) fn missed(self, request: MessageIndex, end: EventIndex) -> Option<Text> {
        let source = self.source;
        let place = source.miss(request).filter(|_| source.invariant_violation().is_some())?;
        let reader = source.message(request).name.from;

        let earlier = self.earlier_messages().chain(self.part.messages()).filter(|other| *other < request);
        let rival = earlier.filter(|other| source.message(*other).name.from != reader).find(|other| {
            let sender = source.message(*other).name.from;
            let mut later = source
                .sent_in(source.sent(*other)..source.run.len())
                .filter(|it| source.message(*it).name.from == sender);
            let write = later.find(|it| source.access(*it).is_some_and(|it| !it.is_read && it.place == place));
            source.miss(*other).as_ref() == Some(&place) && write.is_some_and(|it| source.ends(it).all(|at| at > end))
        })?;

        let [first, second] = [rival, request].map(|read| source.name(source.message(read).name.from));
        Some(say!(
            "{first} and {second} both find nothing, because neither has written it yet. So both go ahead.",
            "{first:#}和{second:#}都没有查到，因为谁都还没有写入，于是两边都继续执行。"
        ))
    }

    /// A task's latest read before a request that has become stale, with the step and the event that make it so.
    fn stale_read(self, task: u32, request: MessageIndex) -> Option<(MessageIndex, usize, EventIndex)> {
        let mut refreshed: Vec<Place> = Vec::new();
        for read in self.earlier_messages().rev() {
            if read >= request || !self.source.may_send(task, read) {
                continue;
            }

            // Only the latest read of each place counts.
            let mut places = self.places_read(read);
            places.retain(|place| !refreshed.contains(place));
            if let Some((step, event)) = self.invalidation(read, &places) {
                return Some((read, step, event));
            }
            refreshed.extend(places);
        }
        None
    }

    /// What a request's response has told its caller about. `SET NX` tells it who has the key.
    fn places_read(self, request: MessageIndex) -> Vec<Place> {
        let source = self.source;
        let Some(response) = source.response_to(request) else { return Vec::new() };
        if source.is_lost(response) || self.gave_up(response).is_some() {
            return Vec::new();
        }

        match source.access(request) {
            Some(access) if access.is_read || self.is_claim(request) => vec![access.place],
            Some(_) => Vec::new(),
            None => source.responding(response).map_or(Vec::new(), |activity| activity.result_sources.clone()),
        }
    }

    /// The first earlier step after a read that changes one of its places, other than on the reader's request.
    fn invalidation(self, read: MessageIndex, places: &[Place]) -> Option<(usize, EventIndex)> {
        let source = self.source;
        let name = source.message(read).name;
        let answered = source.trigger_at_node(source.sent(source.response_to(read)?));
        if places.is_empty() {
            return None;
        }

        for (step, part) in (1..).zip(self.earlier) {
            for item in &part.items {
                let event = match *item {
                    Item::End(message, end) if source.message(message).name.from != name.from => end,
                    Item::Local(event) if !source.is_fault(event) => event,
                    _ => continue,
                };
                if event > answered
                    && source.node_of(event) == Some(name.to)
                    && source.changes(event).iter().any(|change| places.iter().any(|it| it.overlaps(&change.place)))
                {
                    return Some((step, event));
                }
            }
        }
        None
    }
}
