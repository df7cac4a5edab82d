//! A passage: a searchable text, with the scenarios that it leads to.

use crate::subjects::Subject;
use faultline_text::{Text, say};
use serde::{Deserialize, Serialize};

pub use faultline_specs::search::Kind;

/// The weight of a text that applies to a scenario only because it applies to the whole protocol.
pub(crate) const INHERITED: u32 = 1;

/// The kind of text in which a scenario matched.
#[derive(Clone, Copy, Serialize, Deserialize)]
pub enum Field {
    Id,
    Question,
    Answer,
    /// The protocol's name.
    Protocol,
    /// One of a topic's `words`.
    Keyword,
    /// A value of a parameter that the scenario chooses.
    Choice,
    /// A parameter, with its source and help.
    Setting,
    Property,
    /// A fault that only this protocol has.
    Fault,
    /// The protocol's summary, or one of its messages, timers and records.
    Description,
    Chapter(#[serde(with = "by_number")] &'static Subject),
    /// Something that the protocol's model leaves out. It never makes a match.
    NotModelled,
}

impl Field {
    /// Its key in JSON.
    pub fn key(self) -> &'static str {
        self.names().0
    }

    pub fn label(self) -> Text {
        let (_, en, zh) = self.names();
        match self {
            Field::Chapter(Subject { name, .. }) => say!("{en} “{name}”", "{zh}“{}”", name.zh),
            _ => Text::new(en, zh),
        }
    }

    fn names(self) -> (&'static str, &'static str, &'static str) {
        match self {
            Field::Id => ("id", "ID", "ID"),
            Field::Question => ("question", "Question", "问题"),
            Field::Answer => ("answer", "Answer", "答案"),
            Field::Protocol => ("protocol", "Protocol", "协议"),
            Field::Keyword => ("keyword", "Keyword", "关键词"),
            Field::Choice | Field::Setting => ("setting", "Setting", "参数"),
            Field::Property => ("property", "Property", "性质"),
            Field::Fault => ("fault", "Fault", "故障"),
            Field::Description => ("description", "Description", "说明"),
            Field::Chapter(_) => ("chapter", "Chapter", "专题"),
            Field::NotModelled => ("not-modelled", "Not modelled", "未建模"),
        }
    }

    /// Whether it is written to be read, unlike names and the descriptions of settings.
    pub(super) fn is_prose(self) -> bool {
        matches!(self, Field::Question | Field::Answer | Field::Chapter(_))
    }

    /// Whether it describes the scenario itself. A match may combine any of these, but only one other passage: otherwise
    /// two unrelated settings would make every scenario of their protocol a match.
    pub(super) fn is_own(self) -> bool {
        matches!(self, Field::Id | Field::Question | Field::Answer | Field::Protocol | Field::Keyword | Field::Choice)
    }
}

#[derive(Clone, Serialize, Deserialize)]
#[serde(bound(deserialize = "'de: 'static"))]
pub struct Passage {
    pub field: Field,
    pub text: Text,
    /// Indices of scenarios, each with the weight of a match: from [`INHERITED`] to 10 for its question.
    pub scenarios: Vec<(usize, u32)>,
    pub paragraph: Option<Paragraph>,
}

/// What a passage is in its chapter, or on the interview path.
#[derive(Clone, Copy, Serialize, Deserialize)]
#[serde(bound(deserialize = "'de: 'static"))]
pub struct Paragraph {
    pub kind: Kind,
    /// It is a stop that has its chapter's question, and the gist of its answer.
    pub repeats_chapter: bool,
    /// The length of the question with which it may begin, in English and in Chinese.
    pub question_bytes: [usize; 2],
}

impl Passage {
    pub fn repeats_chapter(&self) -> bool {
        self.paragraph.is_some_and(|paragraph| paragraph.repeats_chapter)
    }

    /// Its question and the answer, if it is such a pair.
    pub fn parts(&self) -> Option<[Text; 2]> {
        let paragraph = self.paragraph.filter(|it| matches!(it.kind, Kind::FollowUp(_) | Kind::Stop { .. }))?;
        let (question_en, answer_en) = self.text.en.split_at_checked(paragraph.question_bytes[0])?;
        let (question_zh, answer_zh) = self.text.zh.split_at_checked(paragraph.question_bytes[1])?;
        let [answer_en, answer_zh] = [answer_en, answer_zh].map(str::trim_start);
        Some([say!("{question_en}", "{question_zh}"), say!("{answer_en}", "{answer_zh}")])
    }
}

/// A subject is stored as its number.
mod by_number {
    use crate::subjects::{Subject, numbered};
    use serde::de::Error;
    use serde::{Deserialize, Deserializer, Serialize, Serializer};

    pub fn serialize<S: Serializer>(subject: &&Subject, serializer: S) -> Result<S::Ok, S::Error> {
        numbered().position(|(_, other)| std::ptr::eq(other, *subject)).serialize(serializer)
    }

    pub fn deserialize<'de, D: Deserializer<'de>>(deserializer: D) -> Result<&'static Subject, D::Error> {
        let found = Option::deserialize(deserializer)?.and_then(|position| numbered().nth(position));
        found.map(|(_, subject)| subject).ok_or_else(|| D::Error::custom("no such subject"))
    }
}
