//! What a timeout leaves open, and what the caller makes of it.

use super::{Note, Rank, Step};
use crate::outline::order::Item;
use faultline_explanation::{Component, Deed, Recorded};
use faultline_sim::trace::{EventIndex, MessageIndex};
use faultline_text::{Text, say};

impl Step<'_> {
    pub(super) fn of_timer(self, event: EventIndex) -> Option<Note> {
        let source = self.source;
        if let Some(words) = source.drift(event)
            && (self.is_key() || source.local_update(event).is_none())
        {
            return Some((Rank::Cause, say!("{words}.", "{words:#}。")));
        }

        let request = source.timed_out(event)?;
        let [caller, callee] = self.ends(request);
        if source.is(source.message(request).name.from, Component::Queue) {
            return None;
        }

        let rank = if self.is_key() { Rank::Cause } else { Rank::Context };
        let call = source.call_noun(request);
        let reaction = self.reaction(event, request);
        if self.has_taken_effect(request, event) {
            let then = reaction.map_or(Text::NONE, |it| say!(", and {it}", "，于是{it:#}"));
            let words = say!(
                "{callee} has already processed {call}, but {caller} sees only a timeout{then}.",
                "{callee:#}已经执行了 {call}，但{caller:#}只看到超时{then:#}。"
            );
            return Some((rank, words));
        }

        let reaction = reaction?;
        let repeats_tag = !self.is_key() && source.activity(event)?.recovery.as_ref().and_then(Deed::place).is_some();
        if repeats_tag || self.retries(event, request) {
            return None;
        }
        let words = say!(
            "With no response from {callee}, {caller} {reaction}.",
            "{caller:#}没有收到{callee:#}的响应，于是{reaction:#}。"
        );
        Some((rank, words))
    }

    fn has_taken_effect(self, request: MessageIndex, timeout: EventIndex) -> bool {
        let source = self.source;
        let Some(arrival) = source.ends(request).find(|end| *end < timeout && !source.is_lost(request)) else {
            return false;
        };
        let is_passed_on = source.sent_in(arrival..arrival + 1).any(|it| !source.is_of_call(it, request));
        let is_answered = source.sent_in(arrival..timeout).any(|it| source.is_of_call(it, request));
        source.assigns(arrival) || (is_passed_on && is_answered)
    }

    /// Of the task whose request has timed out.
    fn next_request(self, timeout: EventIndex, request: MessageIndex) -> Option<MessageIndex> {
        let source = self.source;
        let task = source.task_of(request)?;
        source.sent_in(timeout..source.run.len()).find(|it| source.is_request(*it) && source.may_send(task, *it))
    }

    /// A later poll is no retry, so only the requests up to the last row count.
    fn retries(self, timeout: EventIndex, request: MessageIndex) -> bool {
        let source = self.source;
        let Some(next) = self.next_request(timeout, request) else { return false };
        source.sent(next) <= source.last
            && source.message(next).name.to == source.message(request).name.to
            && source.full_label(next) == source.full_label(request)
    }

    /// It follows the caller's name.
    fn reaction(self, timeout: EventIndex, request: MessageIndex) -> Option<Text> {
        let source = self.source;

        // The note of the bug or of a decision already says what the caller does.
        let is_bug = source.diagnosis.mistake().is_some_and(|it| it.event == timeout && it.sentence.is_some());
        if is_bug || source.diagnosis.decisions.iter().any(|(event, _)| *event == timeout) {
            return None;
        }

        let activity = source.activity(timeout)?;
        let next = self.next_request(timeout, request);
        let is_uncaught = activity.report.as_ref()?.uncaught.is_some();

        match (&activity.recovery, activity.started.first()) {
            (_, Some(method)) => Some(say!("starts {method}() in the background", "在后台启动 {method}()")),
            (Some(deed @ Deed::FallsBack(..)), _) => Some(source.words()?.deed(deed)),
            _ if self.retries(timeout, request) => Some(Text::new("retries", "重试")),
            (Some(Deed::Stops | Deed::Raises), _) => next.is_none().then_some(Text::new("gives up", "放弃")),
            // The next row has a component's command, which its method's name does not match.
            (Some(Deed::Calls(_)), _) if next.is_some_and(|next| source.access(next).is_some()) => None,
            (Some(Deed::Returns(Recorded::Bool(false) | Recorded::Int(_))), _) => None,
            (Some(Deed::Returns(Recorded::None)), _) => {
                Some(Text::new("treats the timeout as an empty result", "把超时当作结果为空"))
            }
            (Some(Deed::Returns(value)), _) => {
                let value = source.words()?.value(value);
                Some(say!("treats the timeout as a result of {value}", "把 {value} 当作结果"))
            }
            (Some(deed), _) if deed.place().is_none_or(|place| source.diagnosis.quotes(&place.field)) => {
                Some(source.words()?.deed(deed))
            }
            // A broadcast goes on because of the responses that it has.
            _ if self.has_partial_result(request, timeout) => None,
            _ if is_uncaught => (source.invariant_violation().is_none()).then_some(Text::new("gives up", "放弃")),
            _ => {
                let changes = source.changes(timeout);
                let change = changes.iter().find(|change| self.is_key() && source.is_shown(change, timeout))?;
                Some(source.words()?.deed(&Deed::of(change)))
            }
        }
    }

    fn has_partial_result(self, request: MessageIndex, timeout: EventIndex) -> bool {
        let source = self.source;
        let call = source.message(request).payload.call();
        let mut responses = source.sent_in(source.sent(request)..timeout).filter(|it| !source.is_request(*it));
        responses.any(|it| source.message(it).payload.call() == call && !source.is_lost(it))
    }

    /// The step at which a message's call times out.
    pub(super) fn gave_up(self, message: MessageIndex) -> Option<usize> {
        let source = self.source;
        let own = source.message(message);
        let caller = if source.is_request(message) { own.name.from } else { own.name.to };

        for (step, part) in (1..).zip(self.earlier) {
            let Item::Local(event) = part.items[0] else { continue };
            let Some(request) = source.timed_out(event) else { continue };

            // The requests of a broadcast are one call.
            let request = source.message(request);
            if own.payload.call() == request.payload.call() && caller == request.name.from {
                return Some(step);
            }
        }
        None
    }

    /// The arrival of a request whose call has timed out.
    pub(super) fn abandoned(self, request: MessageIndex, end: EventIndex) -> Option<Note> {
        if self.gave_up(request).is_none() || !self.source.applies(request, end) {
            return None;
        }

        let [from, to] = self.ends(request);
        let words = say!(
            "{from} has stopped waiting, but that does not cancel the request: {to} still executes it.",
            "{from:#}已不再等待，但超时不会取消请求，{to:#}照样执行。"
        );
        Some((Rank::Context, words))
    }
}
