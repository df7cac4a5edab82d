//! The indexed passages: every searchable text, with the scenarios that it leads to.

use crate::subjects::{Subject, numbered};
use faultline_catalogue::content::{paragraphs, topics};
use faultline_protocol::scenario::SANDBOX_SUFFIX;
use faultline_protocol::{Parameter, ParameterKind, Protocol};
use faultline_scenario::catalogue::{Catalogue, Listed};
use faultline_specs::search::Topic;
use faultline_text::{Text, say};
use std::rc::Rc;

pub use faultline_specs::search::{Kind, Paragraph};

/// The weight of a text that applies to a scenario only because it applies to the whole protocol.
pub(crate) const INHERITED: u32 = 1;

/// The kind of text in which a scenario matched.
#[derive(Clone, Copy)]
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
    Chapter(&'static Subject),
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

pub struct Passage {
    pub field: Field,
    pub text: Text,
    /// Indices of scenarios, each with the weight of a match: from [`INHERITED`] to 10 for its question.
    pub scenarios: Vec<(usize, u32)>,
    pub paragraph: Option<&'static Paragraph>,
}

impl Passage {
    /// Whether it is a stop that has its chapter's question, and the gist of its answer.
    pub fn repeats_chapter(&self) -> bool {
        self.paragraph
            .is_some_and(|paragraph| matches!(paragraph.kind, Kind::Stop { id, .. } if id == paragraph.chapter))
    }
}

/// All passages, made as they are asked for; `scenarios` are those of the catalogue.
pub fn passages(catalogue: Catalogue, scenarios: Rc<[Listed]>) -> impl Iterator<Item = Passage> {
    let sources = (0..scenarios.len())
        .map(Source::Scenario)
        .chain(catalogue.protocols().map(Source::Protocol))
        .chain(topics().iter().map(Source::Topic))
        .chain(numbered().map(|(_, subject)| Source::Chapter(subject)));
    sources.flat_map(move |source| {
        let mut passages = Passages { scenarios: &scenarios, all: Vec::new() };
        match source {
            Source::Scenario(position) => passages.add_scenario(position),
            Source::Protocol(protocol) => passages.add_protocol(protocol),
            Source::Topic(topic) => passages.add_topic(topic),
            Source::Chapter(subject) => passages.add_chapter(subject),
        }
        passages.all
    })
}

/// A sandbox is indexed only by its ID and its protocol's name.
pub fn is_sandbox(listed: &Listed) -> bool {
    listed.scenario_spec.id.ends_with(SANDBOX_SUFFIX)
}

/// The thirty-second answer of a subject's chapter, if it has one.
pub(crate) fn answer_of(subject: &Subject) -> Option<Text> {
    paragraphs_of(subject)
        .find(|paragraph| paragraph.kind == Kind::Answer)
        .map(|answer| Text::new(answer.en, answer.zh))
}

fn paragraphs_of(subject: &Subject) -> impl Iterator<Item = &'static Paragraph> + use<> {
    let id = subject.chapter();
    paragraphs().iter().filter(move |paragraph| id.as_deref() == Some(paragraph.chapter))
}

enum Source {
    /// By its index.
    Scenario(usize),
    Protocol(&'static dyn Protocol),
    Topic(&'static Topic),
    Chapter(&'static Subject),
}

struct Passages<'a> {
    scenarios: &'a [Listed],
    all: Vec<Passage>,
}

impl Passages<'_> {
    fn add(&mut self, field: Field, text: Text, scenarios: Vec<(usize, u32)>) {
        if !scenarios.is_empty() {
            self.all.push(Passage { field, text, scenarios, paragraph: None });
        }
    }

    /// The index of a scenario, or of a protocol's first one.
    fn index_of(&self, id: &str) -> Option<usize> {
        let scenario = self.scenarios.iter().position(|listed| listed.scenario_spec.id == id);
        scenario.or_else(|| self.scenarios.iter().position(|listed| listed.protocol.id() == id))
    }

    fn add_scenario(&mut self, position: usize) {
        let entry = self.scenarios[position].scenario_spec;
        if !is_sandbox(&self.scenarios[position]) {
            self.add(Field::Question, entry.question.clone(), vec![(position, 10)]);
            self.add(Field::Answer, entry.answer.clone(), vec![(position, 6)]);
        }
        self.add(Field::Id, Text::same(entry.id), vec![(position, 7)]);
    }

    fn add_topic(&mut self, topic: &Topic) {
        let named: Vec<_> = topic.scenarios.iter().filter_map(|id| Some((self.index_of(id)?, 6))).collect();
        for word in topic.words {
            self.add(Field::Keyword, Text::same(word), named.clone());
        }
    }

    fn add_chapter(&mut self, subject: &'static Subject) {
        for paragraph @ Paragraph { scenario, kind, en, zh, .. } in paragraphs_of(subject) {
            let position = self.index_of(scenario);
            let shown_by = Vec::from_iter(position.map(|position| (position, 5)));
            if *kind == Kind::Answer {
                self.add(Field::Chapter(subject), subject.name.clone(), shown_by.clone());
                self.add(Field::Chapter(subject), subject.question.clone(), shown_by.clone());
            }
            let text = Text::new(en, zh);
            self.all.push(Passage {
                field: Field::Chapter(subject),
                text,
                scenarios: shown_by,
                paragraph: Some(paragraph),
            });
        }
    }

    fn add_protocol(&mut self, protocol: &'static dyn Protocol) {
        let mut own: Vec<(usize, Listed)> =
            self.scenarios.iter().copied().enumerate().filter(|(_, it)| it.protocol.id() == protocol.id()).collect();
        let Some(&(first, _)) = own.first() else { return };
        self.add(Field::Protocol, protocol.name(), own.iter().map(|(position, _)| (*position, 8)).collect());

        own.retain(|(_, listed)| !is_sandbox(listed));
        let weighted = |weight: u32, applies: &dyn Fn(&Listed) -> bool| -> Vec<(usize, u32)> {
            own.iter().filter(|(_, listed)| applies(listed)).map(|(position, _)| (*position, weight)).collect()
        };
        self.add(Field::Description, protocol.summary(), vec![(first, 4)]);
        for term in protocol.terms() {
            self.add(Field::Description, explained(&term.label, &term.gloss), vec![(first, 2)]);
        }
        for text in protocol.not_modelled() {
            self.add(Field::NotModelled, text.clone(), vec![(first, INHERITED)]);
        }
        for property in protocol.properties() {
            self.add(Field::Property, property.title.clone(), weighted(4, &|it| it.scenario_spec.about == property.id));
        }
        for fault in protocol.custom_faults() {
            let has_key = |written: &&str| written.split([':', '.']).any(|part| part == fault.key);
            let injects = |it: &Listed| it.scenario_spec.faults.iter().any(has_key);
            self.add(Field::Fault, explained(&fault.name, &fault.help), weighted(4, &injects));
        }
        for parameter in protocol.parameters() {
            let Parameter { key, name, help, source, kind } = parameter;
            let value =
                |it: &Listed| it.scenario_spec.parameters.iter().find(|(set, _)| set == key).map(|(_, value)| *value);
            let en = sentences(&help.en, &source.en, ". ");
            let zh = sentences(&help.zh, &source.zh, "。");
            let text = say!("{name} ({key}): {en}", "{}（{key}）：{zh}", name.zh);
            let scenarios = [weighted(3, &|it| value(it).is_some()), weighted(INHERITED, &|it| value(it).is_none())];
            self.add(Field::Setting, text, scenarios.concat());
            let ParameterKind::Choice(choices) = kind else { continue };
            for choice in *choices {
                let text = explained(name, &choice.name);
                let choosing = weighted(5, &|it| value(it) == Some(choice.key));
                if choosing.is_empty() {
                    self.add(Field::Setting, text, weighted(INHERITED, &|it| value(it).is_none()));
                } else {
                    self.add(Field::Choice, text, choosing);
                }
            }
        }
    }
}

fn explained(name: &Text, explanation: &Text) -> Text {
    say!("{name}: {explanation}", "{}：{}", name.zh, explanation.zh)
}

/// Joins two texts, either of which may be empty or end in a full stop already.
fn sentences(first: &str, second: &str, stop: &str) -> String {
    if first.is_empty() || second.is_empty() {
        return [first, second].concat();
    }
    [first.trim_end_matches(stop.trim()), second].join(stop)
}
