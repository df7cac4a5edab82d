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

        if let Some(words) = self.write_skew(request, event) {
            return Some(words);
        }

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

    /// In a failure, a read of what its task has just written, if another node has changed that in between.
    pub(super) fn interleaved(self, read: MessageIndex) -> Option<Text> {
        let source = self.source;
        let place = source.access(read).filter(|access| access.is_read && source.violation().is_some())?.place;
        let write = source.request_of(source.parent(read)?)?;
        source.access(write).filter(|access| !access.is_read && access.place == place)?;

        let (step, event) = self.invalidation(write, &[place])?;
        let other = source.handled(event)?;
        let [[name, _], [rival, _]] = [read, other].map(|it| self.ends(it));
        let [write, other, read] = [write, other, read].map(|it| source.call_noun(it));
        Some(say!(
            "{rival}'s {other} (step {step}) has come between {name}'s {write} and its {read}.",
            "{rival:#}的 {other}（第 {step} 步）插在了{name:#}的 {write} 和 {read} 之间。"
        ))
    }

    /// If a `COMMIT` and the earlier one at this event write different rows, each of which the other transaction has read.
    pub(super) fn write_skew(self, commit: MessageIndex, earlier: EventIndex) -> Option<Text> {
        let source = self.source;
        let own = source
            .ends(commit)
            .next()
            .filter(|end| source.method(commit) == "commit" && source.assigns(*end) && source.assigns(earlier))?;

        let accesses = |end: EventIndex, is_read: bool| -> Vec<Place> {
            let own = self.earlier_messages().filter(|it| self.commit_of(*it) == Some(end));
            own.filter_map(|it| source.access(it)).filter(|it| it.is_read == is_read).map(|it| it.place).collect()
        };
        let overlap = |one: &[Place], other: &[Place]| one.iter().any(|own| other.iter().any(|it| it.overlaps(own)));

        let ends = [own, earlier];
        let reads = ends.map(|end| accesses(end, true));
        let writes = ends.map(|end| accesses(end, false));
        let is_skew =
            overlap(&reads[0], &writes[1]) && overlap(&reads[1], &writes[0]) && !overlap(&writes[0], &writes[1]);
        is_skew.then_some(Text::new(
            "Neither transaction saw the other's write, and they change different rows, so both commit. This is write skew.",
            "两个事务都没看到对方的写入，修改的又是不同的行，所以都能提交。这就是写偏斜（write skew）。",
        ))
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

    /// A request that a restarted node decides on while it waits for its first call.
    pub(super) fn recovering(self, request: MessageIndex) -> Option<Text> {
        let source = self.source;
        let node = source.message(request).name.to;
        let arrival = source.ends(request).next().filter(|_| source.is_request(request))?;
        source.diagnosis.decisions.iter().find(|(event, _)| *event == arrival)?;

        let is_open = |call| source.response_to(call).is_some_and(|it| source.ends(it).all(|end| end > arrival));
        let call = source.recovery_calls().find(|call| source.message(*call).name.from == node && is_open(*call))?;
        let step = self.step_of(call)?;
        let call = source.call_noun(call);
        Some(say!(
            "This arrives before the {call} of step {step} has returned.",
            "它到达时，第 {step} 步的 {call} 还没返回。"
        ))
    }
}
