//! The labels of a program's messages, where they differ from the timeline's.

use crate::outline::Source;
use faultline_explanation::components::{argument, arguments};
use faultline_explanation::{Component, Recorded};
use faultline_program::{excerpt, label_of_method};
use faultline_protocol::card::literal;
use faultline_sim::time::Span;
use faultline_sim::trace::{MessageIndex, NodeId};
use faultline_text::{Text, say};

const UPSERT: &str = "upsert";
/// The most characters of a label that names a call.
const NOUN_MAX: usize = 32;
/// A shorter statement fits one line on a phone.
const STATEMENT_BYTES_MIN: usize = 40;

impl<'a> Source<'a> {
    /// A message without what goes without saying.
    pub(crate) fn brief_label(self, message: MessageIndex, label: Text) -> Text {
        if let Some(reason) = self.failure_reason(message) {
            return literal(format!("Failed: {reason}"));
        }

        // A bare number would read as a count of rows.
        let is_row = self.is(self.message(message).name.from, Component::Database) && self.method(message) == "get";
        if is_row && matches!(self.result(message), Some(Recorded::Int(_))) {
            return literal(format!("value = {label}"));
        }

        self.upsert(message).or_else(|| self.queued(message)).map_or(label, literal)
    }

    /// Why a handler of the program has failed. Which of its own calls has timed out is in the rows.
    pub(crate) fn failure_reason(self, response: MessageIndex) -> Option<String> {
        if self.is(self.message(response).name.from, Component::Database) {
            return None;
        }

        let reason = self.raised(response)?;
        Some(if reason.starts_with("Timeout: ") { "timeout".to_owned() } else { reason })
    }

    /// A database's `put`, whose SQL has every value twice. It must not look like SQL that a server accepts.
    fn upsert(self, request: MessageIndex) -> Option<String> {
        if self.method(request) != "put" {
            return None;
        }

        let place = self.access(request)?.place;
        let row = argument(self.system()?, self.message(request), "row")?;
        let words = self.words()?;
        Some(format!("{UPSERT} {} = {}", words.path(&place), words.value(&row)))
    }

    /// A queue's tuple or dict, without a second pair of brackets and without the key that only orders it.
    fn queued(self, request: MessageIndex) -> Option<String> {
        let name = self.message(request).name;
        if !self.is(name.from, Component::Queue) && !self.is(name.to, Component::Queue) {
            return None;
        }

        let all = arguments(self.system()?, self.message(request));
        let ([(_, content)] | [(_, content), ("key", _)]) = &all[..] else { return None };

        let words = self.words()?;
        let parts: Vec<String> = match content {
            Recorded::Tuple(items) => items.iter().map(|item| words.value(item)).collect(),
            Recorded::Dict(entries) => {
                entries.iter().map(|(key, it)| format!("{}={}", words.value(key), words.value(it))).collect()
            }
            _ => return None,
        };
        (parts.len() <= 4).then(|| format!("{}({})", self.method(request), parts.join(", ")))
    }

    /// A response with the names that its handler has for its values.
    pub(crate) fn named_result(self, response: MessageIndex) -> Option<Text> {
        let sent = self.sent(response);
        let activity = self.responding(response).filter(|it| it.task().is_some() && self.has_own_labels())?;
        let is_only = self.sent_in(sent..sent + 1).filter(|it| !self.is_request(*it)).eq([response]);
        let is_ack = self.component(self.message(response).name.to).is_some();
        if !is_only || is_ack {
            return None;
        }
        self.words()?.result(&activity.result)
    }

    /// "Job 2 keeps sending acquire() for 8 s", if a fold only repeats one or two calls.
    pub(crate) fn repeated_call(self, requests: &[MessageIndex], lasts: Option<Span>) -> Option<Text> {
        let [first, _, ..] = *requests else { return None };
        let second = requests.iter().copied().find(|it| self.method(*it) != self.method(first));
        let kinds = [first].into_iter().chain(second);
        let counts =
            kinds.clone().map(|kind| requests.iter().filter(|it| self.method(**it) == self.method(kind)).count());
        let repeated: usize = counts.filter(|count| *count > 1).sum();
        if repeated < requests.len() || requests.iter().any(|it| !self.is_request(*it)) {
            return None;
        }

        let senders: Vec<NodeId> = requests.iter().map(|it| self.message(*it).name.from).collect();
        let verb = if senders.iter().all(|it| *it == senders[0]) { "keeps" } else { "keep" };
        let names = self.names(&senders);
        let call = Text::list(kinds.map(|kind| literal(self.call_noun(kind))));

        let time =
            lasts.map(|span| rounded(span).short()).map_or(Text::NONE, |span| say!(" for {span}", "在 {span} 内"));
        let fate = if requests.iter().all(|it| self.is_lost(*it)) {
            Text::new("; all are lost", "，全部丢失")
        } else if requests.iter().all(|it| self.returns_false(*it)) {
            Text::new(", without success", "，均未成功")
        } else {
            Text::NONE
        };
        Some(say!("{names} {verb} sending {call}{time}{fate}", "{names:#}{time:#}反复发送{call:#}{fate:#}"))
    }

    fn returns_false(self, request: MessageIndex) -> bool {
        self.response_to(request).and_then(|response| self.result(response)) == Some(Recorded::Bool(false))
    }

    /// The beginning of a long statement that an earlier row has in full.
    pub(crate) fn recalled(self, label: Text) -> Text {
        let end = [" (", " SET ", " WHERE "].iter().filter_map(|clause| label.en.find(clause)).min();
        match end {
            Some(end) if label.en.len() >= STATEMENT_BYTES_MIN => literal(format!("{} …", &label.en[..end])),
            _ => label,
        }
    }

    /// The method or the SQL command of a program's message, as its row has it.
    pub(crate) fn call_name(self, message: MessageIndex) -> String {
        let label = self.full_label(self.request_of(message).unwrap_or(message));

        match label.en.split([' ', '(']).next() {
            Some(word) if word == UPSERT || word.chars().all(|char| char.is_ascii_uppercase()) => word.to_owned(),
            _ => self.method(message).to_owned(),
        }
    }

    /// "charge()" or "COMMIT", which no sentence can mistake for one of its own words.
    pub(crate) fn call_noun(self, message: MessageIndex) -> String {
        let declared = self.system().and_then(|system| label_of_method(&system.module, self.method(message)));
        if let Some(label) = declared {
            return format!("“{}”", excerpt(label, NOUN_MAX));
        }

        let name = self.call_name(message);
        if name.contains(char::is_lowercase) && name != UPSERT { name + "()" } else { name }
    }

    /// The same for a label. A copy of a catalogue program keeps its author's words.
    pub fn call_label(self, request: MessageIndex) -> Text {
        let short = &self.worded_label(request).short;
        if short.is_untranslated() { literal(self.call_noun(request)) } else { short.clone() }
    }
}

/// To whole seconds, if it is long.
fn rounded(span: Span) -> Span {
    if span > Span::seconds(5) { Span::seconds((span.as_micros() + 500_000) / 1_000_000) } else { span }
}
