//! Collects the corpus from the catalogue, which takes every protocol's code.

use super::corpus::{Corpus, Entry};
use super::passages::{Field, INHERITED, Kind, Paragraph, Passage};
use crate::subjects::{Subject, numbered};
use faultline_catalogue::content::{paragraphs, topics};
use faultline_protocol::scenario::SANDBOX_SUFFIX;
use faultline_protocol::{Parameter, ParameterKind, Protocol};
use faultline_scenario::catalogue::{Catalogue, Listed};
use faultline_specs::search::Topic;
use faultline_text::{Text, say};

/// The corpus in both languages.
pub fn corpus(catalogue: Catalogue) -> Corpus {
    let scenarios: Vec<Listed> = catalogue.scenarios().chain(catalogue.sandboxes()).collect();
    let mut passages = Passages { scenarios: &scenarios, all: Vec::new() };
    for protocol in catalogue.protocols() {
        passages.add_protocol(protocol);
    }
    for topic in topics() {
        passages.add_topic(topic);
    }
    for (_, subject) in numbered() {
        passages.add_chapter(subject);
    }

    let entry = |listed: &Listed| Entry {
        id: listed.scenario_spec.id,
        question: listed.scenario_spec.question.clone(),
        answer: listed.scenario_spec.answer.clone(),
    };
    Corpus { scenarios: scenarios.iter().map(entry).collect(), passages: passages.all }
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

    fn add_topic(&mut self, topic: &Topic) {
        let named: Vec<_> = topic.scenarios.iter().filter_map(|id| Some((self.index_of(id)?, 6))).collect();
        for word in topic.words {
            self.add(Field::Keyword, Text::same(word), named.clone());
        }
    }

    fn add_chapter(&mut self, subject: &'static Subject) {
        let chapter = subject.chapter();
        for written in paragraphs().iter().filter(|paragraph| chapter.as_deref() == Some(paragraph.chapter)) {
            let shown_by = Vec::from_iter(self.index_of(written.scenario).map(|position| (position, 5)));
            if written.kind == Kind::Answer {
                self.add(Field::Chapter(subject), subject.name.clone(), shown_by.clone());
                self.add(Field::Chapter(subject), subject.question.clone(), shown_by.clone());
            }

            let repeats_chapter = matches!(written.kind, Kind::Stop { id, .. } if id == written.chapter);
            self.all.push(Passage {
                field: Field::Chapter(subject),
                text: Text::new(written.en, written.zh),
                scenarios: shown_by,
                paragraph: Some(Paragraph { kind: written.kind, repeats_chapter, question_bytes: written.first_bytes }),
            });
        }
    }

    fn add_protocol(&mut self, protocol: &'static dyn Protocol) {
        let mut own: Vec<(usize, Listed)> =
            self.scenarios.iter().copied().enumerate().filter(|(_, it)| it.protocol.id() == protocol.id()).collect();
        let Some(&(first, _)) = own.first() else { return };
        self.add(Field::Protocol, protocol.name(), own.iter().map(|(position, _)| (*position, 8)).collect());

        own.retain(|(_, listed)| !listed.scenario_spec.id.ends_with(SANDBOX_SUFFIX));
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
