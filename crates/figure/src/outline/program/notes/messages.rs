//! Messages that are late or repeated.

use super::{Note, Rank, Step};
use crate::outline::exchanges::route;
use crate::outline::order::is_late;
use crate::outline::program::overtaking::Overtaking;
use faultline_explanation::Recorded;
use faultline_explanation::components::arguments;
use faultline_sim::trace::{EventIndex, MessageIndex};
use faultline_text::{Text, say};

impl Step<'_> {
    /// Of a message that an earlier row has sent.
    pub(super) fn of_arrival(self, message: MessageIndex, end: EventIndex) -> Option<Note> {
        if self.source.is_lost(message) {
            return None;
        }

        let overtaking = self.source.overtaking(self.earlier, message, end);
        let undoes = overtaking.as_ref().is_some_and(|it| it.undoes);
        let rank = if self.is_key() { Rank::Cause } else { Rank::Minor };

        if !undoes && let Some(words) = self.reapplied(message).or_else(|| self.outdated(message)) {
            return Some((rank, words));
        }
        if let Some(overtaking) = overtaking
            && (undoes || self.is_key())
        {
            return Some((rank, self.overtaken(message, &overtaking)));
        }
        self.abandoned(message, end)
    }

    /// `all` has the rest of its broadcast too.
    pub(super) fn of_sending(self, message: MessageIndex, all: &[MessageIndex]) -> Option<Note> {
        if let Some(words) = self.hasty(all) {
            return Some((Rank::Cause, words));
        }
        if !self.row.is_culprit || !self.part.is_whole(message) {
            return None;
        }

        let harm = self.reapplied(message).or_else(|| self.retried(message)).or_else(|| self.outdated(message))?;
        Some((Rank::Cause, harm))
    }

    fn overtaken(self, message: MessageIndex, &Overtaking { newer, step, undoes }: &Overtaking) -> Text {
        let [own, other] = [message, newer].map(|it| self.source.call_noun(it));
        let newer = if own == other { "newer one" } else { &other };
        let harm =
            if undoes { Text::new(" and overwrites its result", "，覆盖了它的结果") } else { Text::NONE };
        say!(
            "The delayed {own} takes effect after the {newer} of step {step}{harm}.",
            "延迟的 {own} 在第 {step} 步的 {other} 之后才生效{harm:#}。"
        )
    }

    pub(super) fn duplicated(self, message: MessageIndex, end: EventIndex) -> Option<Note> {
        let source = self.source;
        let first = self.step_of(message)?;
        let [_, receiver] = self.ends(message);
        let is_applied = source.ends(message).filter(|own| *own <= end).all(|own| self.has_effect(own));

        let harm = match source.overtaking(self.earlier, message, end) {
            Some(Overtaking { step, undoes: true, .. }) => {
                say!(", which overwrites the result of step {step}", "，覆盖了第 {step} 步的结果")
            }
            _ if is_applied => say!(", and {receiver} applies it a second time", "，{receiver:#}又执行了一次"),
            _ => Text::NONE,
        };
        Some((
            Rank::Cause,
            say!(
                "The network delivers the message of step {first} again{harm}.",
                "网络重复投递了第 {first} 步的消息{harm:#}。"
            ),
        ))
    }

    fn is_applied(self, request: MessageIndex) -> bool {
        self.source
            .ends(request)
            .any(|end| end <= self.part.end() && self.source.applies(request, end) && self.has_effect(end))
    }

    /// A handler that recognises a duplicate may still count it.
    fn has_effect(self, event: EventIndex) -> bool {
        let source = self.source;
        let is_of_component = source.node_of(event).and_then(|node| source.component(node)).is_some();
        source.assigns(event) && (is_of_component || source.tag(source.changes(event), event).is_some())
    }

    /// A request that changes its receiver's state, as an equal one has before.
    fn reapplied(self, message: MessageIndex) -> Option<Text> {
        let source = self.source;
        let system = source.system()?;
        let request = |index: MessageIndex| {
            if !self.is_applied(index) || self.is_claim(index) {
                return None;
            }
            let own = source.message(index);
            Some((route(own), arguments(system, own)))
        };
        let own = request(message)?;
        let (_, values) = &own;
        if values.is_empty() || values.iter().any(|(name, value)| name.starts_with('_') || *value == Recorded::Unknown)
        {
            return None;
        }

        // An equal request before a late one says nothing about the delay, but a retry does.
        let is_rival = |other: MessageIndex| other > message || (other < message && !is_late(source, message));
        let first = self.earlier_messages().find(|it| is_rival(*it) && request(*it).as_ref() == Some(&own))?;

        let [old, new] =
            [first, message].map(|it| source.ends(it).next().map_or(Vec::new(), |end| source.changes(end)));
        let is_alike = old.iter().any(|old| new.iter().any(|new| old.place.field == new.place.field));
        if !is_alike {
            return None;
        }

        let step = self.step_of(first)?;
        let [_, receiver] = self.ends(message);
        Some(say!(
            "This is the same request as in step {step}, and {receiver} applies it a second time.",
            "这与第 {step} 步是同样的请求，{receiver:#}又执行了一次。"
        ))
    }

    fn is_unanswered(self, request: MessageIndex) -> bool {
        self.gave_up(request).is_some() || self.source.response_to(request).is_none_or(|it| self.source.is_lost(it))
    }

    /// A call of the same method as one that got no response, if both take effect.
    fn retried(self, message: MessageIndex) -> Option<Text> {
        let source = self.source;
        let own = source.message(message);
        if !self.is_applied(message) || source.component(own.name.to).is_some() {
            return None;
        }

        let first = self.earlier_messages().find(|&other| {
            self.is_applied(other)
                && source.message(other).name.from == own.name.from
                && source.method(other) == source.method(message)
                && self.is_unanswered(other)
        })?;
        let step = self.step_of(first)?;

        let [_, before] = self.ends(first);
        let [_, receiver] = self.ends(message);
        let [old, new] = [first, message]
            .map(|it| source.system().map_or(Vec::new(), |system| arguments(system, source.message(it))));
        let changed: Vec<_> = old.iter().zip(&new).filter(|(old, new)| old != new).collect();

        match changed[..] {
            [] if before != receiver => Some(say!(
                "{receiver} applies the same request that {before} has applied in step {step}.",
                "{before:#}已在第 {step} 步执行过同样的请求，{receiver:#}又执行了一次。"
            )),
            [(_, (name, Recorded::Text(_)))] if before == receiver && !name.starts_with('_') => Some(say!(
                "This request has a different “{name}” than in step {step}, and {receiver} applies both.",
                "这次请求的 {name} 与第 {step} 步的不同，{receiver:#}两次都执行了。"
            )),
            _ => None,
        }
    }
}
