//! The responses that a caller settles for.

use super::Step;
use faultline_sim::sorted::sort_by_key;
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
}
