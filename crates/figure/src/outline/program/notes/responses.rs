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
        let sent = source.sent(first);
        if requests.iter().any(|it| source.sent(*it) != sent) {
            return None;
        }

        let mut responses = Vec::new();
        for message in source.sent_in(sent + 1..source.run.len()) {
            if !source.is_lost(message)
                && requests.iter().any(|request| source.is_of_call(message, *request))
                && let Some(end) = source.ends(message).next()
            {
                responses.push((end, message));
            }
        }
        sort_by_key(&mut responses, |(end, _)| *end);

        // The caller goes on with the first response that resumes a task.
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
