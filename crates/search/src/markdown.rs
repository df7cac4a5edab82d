//! Verdicts as Markdown, for a design review.

use crate::brief::Brief;
use crate::fault_injection::{Counterexample, in_words};
use crate::verdicts::{BEYOND, NOT_MODELLED, Row, Verdict, Verdicts};
use faultline_scenario::Scenario;
use faultline_scenario::settings::non_default;
use faultline_scenario::words::Words;
use faultline_text::{Language, Text, say};
use percent_encoding::{AsciiSet, CONTROLS, utf8_percent_encode};

pub struct Review<'a> {
    pub title: &'a Text,
    /// The scenario that was searched, and its URL.
    pub scenario: &'a Scenario,
    pub url: &'a str,
    pub verdicts: &'a Verdicts,
    /// What the model leaves out.
    pub limits: &'a [&'a Text],
    pub counterexample_url: &'a dyn Fn(&Counterexample) -> String,
    pub language: Language,
}

impl Review<'_> {
    /// The full verdicts.
    pub fn to_markdown(&self) -> String {
        let blocks = [self.heading()].into_iter().chain(self.table(|_| true)).chain(self.scope());
        blocks.collect::<Vec<_>>().join("\n\n") + "\n"
    }

    /// Their short form and the violated properties, with the rest in a collapsed section.
    pub fn with_brief(&self, brief: &Brief) -> String {
        let result = format!("**{} {}**", brief.verdict.sign(), self.text(&brief.result));
        let lines = brief.sentences().fold(result, |all, next| format!("{all} {}", self.text(next)));

        let mut blocks = vec![self.heading(), lines];
        blocks.extend(self.table(|row| row.verdict == Verdict::Violated));
        blocks.push(format!("<details><summary>{}</summary>", self.text(&brief.details())));
        blocks.extend(self.table(|row| row.verdict != Verdict::Violated));
        blocks.extend(self.scope());
        blocks.join("\n\n") + "\n\n</details>\n"
    }

    fn heading(&self) -> String {
        format!("### {}", self.link(self.title, self.url))
    }

    fn table(&self, is_listed: fn(&Row) -> bool) -> Option<String> {
        let header = Text::new("| Property | Verdict |\n| --- | --- |", "| 性质 | 结论 |\n| --- | --- |");
        let rows = self.verdicts.rows.iter().filter(|row| is_listed(row));
        let rows: String = rows.map(|row| format!("\n{}", self.row(row))).collect();
        (!rows.is_empty()).then(|| header.in_language(self.language).to_owned() + &rows)
    }

    fn scope(&self) -> Vec<String> {
        let Verdicts { assumptions, beyond, notes, .. } = self.verdicts;
        let warnings = self.verdicts.warning_sentences();
        let left_out = self.verdicts.left_out_sentences();
        let design = non_default(self.scenario).into_iter().chain(self.own_faults());
        let sentences = warnings.chain(left_out).chain(design).chain(assumptions.iter().chain(notes).cloned());
        let mut blocks: Vec<String> = sentences.map(|sentence| self.text(&sentence)).collect();

        let beyond = beyond.iter().map(|it| self.link(&it.sentence, &(self.counterexample_url)(&it.counterexample)));
        blocks.extend(self.list(&BEYOND, beyond));
        blocks.extend(self.list(&NOT_MODELLED, self.limits.iter().map(|limit| self.text(limit))));
        blocks
    }

    /// The block that follows the verdicts: the steps of their first counterexample, each with its number.
    pub fn steps<'s>(&self, steps: impl Iterator<Item = (Option<u32>, &'s Text)>) -> String {
        step_list(steps.map(|(number, sentence)| (number, self.text(sentence))), self.language) + "\n"
    }

    fn own_faults(&self) -> Option<Text> {
        let Scenario { protocol, values, faults, .. } = self.scenario;
        let topology = protocol.topology(values);
        let words = Words::new(*protocol, &topology);
        let all = faults.iter().map(|fault| words.fault(fault)).reduce(join)?;
        Some(say!("The run's own faults: {all}.", "本次运行自带的故障：{all:#}。"))
    }

    fn row(&self, Row { title, verdict, detail, counterexample, threshold, .. }: &Row) -> String {
        let verdict_cell = match counterexample {
            None => self.text(detail),
            Some(found) => {
                let why = &found.why;
                let faults = in_words(&found.added, self.scenario).into_iter().reduce(join);
                let faults = faults.map_or(Text::NONE, |faults| say!(" Faults: {faults}.", "故障：{faults:#}。"));
                let threshold = threshold.as_ref().map_or(Text::NONE, |it| say!(" {it}", "{it:#}"));
                let cause = say!(": {why}.{faults}{threshold}", "：{why:#}。{faults:#}{threshold:#}");
                self.link(detail, &(self.counterexample_url)(found)) + &self.text(&cause)
            }
        };
        format!("| {} {} | {verdict_cell} |", verdict.sign(), self.text(title))
    }

    fn list(&self, heading: &Text, items: impl Iterator<Item = String>) -> Option<String> {
        let items: String = items.map(|item| format!("\n- {item}")).collect();
        (!items.is_empty()).then(|| format!("**{}**\n{items}", self.text(heading)))
    }

    fn link(&self, label: &Text, url: &str) -> String {
        const MARKUP: &AsciiSet = &CONTROLS.add(b'(').add(b')').add(b'<').add(b'>').add(b'|').add(b' ');
        format!("[{}]({})", self.text(label), utf8_percent_encode(url, MARKUP))
    }

    /// Titles and values may come from a user's program, so nothing in them may act as markup.
    fn text(&self, text: &Text) -> String {
        let mut escaped = String::new();
        for letter in text.in_language(self.language).chars() {
            if "\\`*_[]<>|&~$#".contains(letter) {
                escaped.push('\\');
            }
            escaped.push(if letter.is_control() { ' ' } else { letter });
        }
        escaped
    }
}

/// Escaped sentences under a heading. A fold has no number and continues the item above it, so that the list keeps the
/// picture's numbers.
pub fn step_list(steps: impl Iterator<Item = (Option<u32>, String)>, language: Language) -> String {
    let heading = Text::new("The first counterexample:", "第一个反例：");
    let items = steps.map(|(number, sentence)| match number {
        Some(number) => format!("\n{number}. {sentence}"),
        None => format!("\n*… {sentence}*"),
    });
    format!("\n{}\n{}", heading.in_language(language), items.collect::<String>())
}

fn join(all: Text, next: Text) -> Text {
    say!("{all}; {next}", "{all:#}；{next:#}")
}
