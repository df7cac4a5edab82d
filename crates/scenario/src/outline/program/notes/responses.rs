//! The responses that a caller settles for.

use super::Step;
use crate::outline::order::is_late;
use faultline_sim::sorted::{SortedSet, sort_by_key};
use faultline_sim::trace::MessageIndex;
use faultline_text::{Text, say};

impl Step<'_> {
    /// A caller that goes on with a quorum, although the other responses would tell it something else.
    pub(super) fn hasty(self, requests: &[MessageIndex]) -> Option<Text> {
        let source = self.source;
        let [first, _, ..] = *requests else { return None };
        let sent = Some(source.sent(first)).filter(|sent| requests.iter().all(|it| source.sent(*it) == *sent))?;

        let is_response =
            |it: &MessageIndex| !source.is_lost(*it) && requests.iter().any(|own| source.is_of_call(*it, *own));
        let responses = source.sent_in(sent + 1..source.run.len()).filter(is_response);
        let mut responses: Vec<_> = responses.filter_map(|it| Some((source.ends(it).next()?, it))).collect();
        sort_by_key(&mut responses, |(end, _)| *end);

        let count =
            responses.iter().position(|(end, _)| source.activity(*end).is_some_and(|it| it.task().is_some()))? + 1;
        let (read, unread) = responses.split_at(count);
        let is_news = |other| read.iter().all(|(_, own)| source.label(*own).long != source.label(other).long);
        let &(_, missed) = unread.iter().find(|(_, other)| is_news(*other))?;

        let [other, caller] = self.ends(missed);
        let all = requests.len();
        let value = source.named_result(missed).unwrap_or_else(|| source.full_label(missed));
        Some(say!(
            "{caller} waits for only {count} of {all} responses, so it misses {value} from {other}.",
            "{caller:#}只等 {all} 个响应中的 {count} 个，因此漏掉了{other:#}返回的{value:#}。"
        ))
    }

    /// A response that violates the property, and is only the default for an entry that its sender does not have.
    pub(super) fn presumed(self, request: MessageIndex) -> Option<Text> {
        let source = self.source;
        let response = source.handled(source.violation()?).filter(|it| Some(*it) == source.response_to(request))?;
        let activity = source.responding(response).filter(|activity| activity.is_default)?;
        let key = source.words()?.value(activity.result_sources.first()?.keys.last()?);

        let [name, _] = self.ends(response);
        let value = source.full_label(response);
        Some(say!(
            "{name} has no entry for {key}, so it returns its default, “{value}”.",
            "{name:#}没有 {key} 的记录，于是返回默认值{value:#}。"
        ))
    }

    /// The last of a task's equal requests to several nodes, if the task then violates the property although one has refused.
    pub(super) fn outvoted(self, last: MessageIndex) -> Option<Text> {
        let source = self.source;
        source.handled(source.violation()?).filter(|response| Some(*response) == source.response_to(last))?;

        let own =
            source.sent_in(0..source.sent(last) + 1).rev().filter(|it| source.task_of(*it) == source.task_of(last));
        let series: Vec<MessageIndex> =
            own.take_while(|it| source.full_label(*it) == source.full_label(last)).collect();
        let receivers: SortedSet<_> = series.iter().map(|it| source.message(*it).name.to).collect();
        let responses = series
            .iter()
            .filter_map(|it| source.response_to(*it))
            .filter(|it| !source.is_lost(*it) && !is_late(source, *it));
        let granted = responses.filter(|it| source.label(*it).long.en == "True").count();

        let all = series.len();
        let [name, _] = self.ends(last);
        (receivers.len() == all && all > 2 && (1..all).contains(&granted)).then(|| {
            say!(
                "{granted} of {all} agree, which is enough for {name}.",
                "{all} 个节点中有 {granted} 个同意，对{name:#}来说已经足够。"
            )
        })
    }
}
