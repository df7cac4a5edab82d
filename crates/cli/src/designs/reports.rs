//! The results of several designs, for the places where reviews happen. A design's own text stays text in each format.

use super::check::{Annotation, Checked, Outcome};
use crate::FINE;
use faultline_search::Verdict;
use faultline_search::verdicts::{BEYOND, NOT_CHECKED, Row};
use faultline_text::counted;
use maud::{PreEscaped, html};

pub(super) struct Results {
    pub all: Vec<Checked>,
    pub requires_complete: bool,
}

impl Results {
    fn is_failure(&self, checked: &Checked) -> bool {
        checked.outcome.exit_code(self.requires_complete) != FINE
    }

    pub fn exit_code(&self) -> i32 {
        self.all
            .iter()
            .map(|checked| checked.outcome)
            .max()
            .map_or(FINE, |worst| worst.exit_code(self.requires_complete))
    }

    /// "3 designs: 2 without a violation, 1 violated".
    pub fn tally(&self) -> String {
        let words = [
            (Outcome::Invalid, "invalid"),
            (Outcome::Violated, "violated"),
            (Outcome::DoesNotFail, "not failing as marked"),
            (Outcome::Incomplete, "not checked completely"),
            (Outcome::FailsAsExpected, "failing as expected"),
            (Outcome::NoViolation, "without a violation"),
        ];
        let count = |outcome| self.all.iter().filter(|checked| checked.outcome == outcome).count();
        let parts = words.into_iter().filter(|(outcome, _)| count(*outcome) > 0);
        let parts: Vec<String> = parts.map(|(outcome, words)| format!("{} {words}", count(outcome))).collect();
        format!("{}: {}", counted(self.all.len() as u64, "design"), parts.join(", "))
    }

    /// The worst results come first.
    pub fn markdown(&self) -> String {
        let mut sorted: Vec<&Checked> = self.all.iter().collect();
        sorted.sort_by_key(|checked| std::cmp::Reverse(checked.outcome));
        let sections: String = sorted.into_iter().map(markdown_section).collect();
        format!("## Faultline\n\n{}.\n{sections}", self.tally())
    }

    /// One test case for each design.
    pub fn junit(&self) -> String {
        let is_error = |checked: &Checked| checked.outcome == Outcome::Invalid;
        let errors = self.all.iter().filter(|checked| is_error(checked)).count();
        let failures = self.all.iter().filter(|checked| self.is_failure(checked)).count() - errors;
        let document = html! {
            (PreEscaped("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n"))
            testsuites {
                testsuite name="faultline" tests=(self.all.len()) failures=(failures) errors=(errors) {
                    @for checked in &self.all {
                        @let Checked { file, place, title, outcome, summary, text, json, .. } = checked;
                        "\n"
                        testcase classname=(file.as_ref().unwrap_or(place)) name=(format!("{place} {title}").trim_end())
                            file=[file] time=(format!("{:.3}", json["seconds"].as_f64().unwrap_or(0.0))) {
                            @if is_error(checked) {
                                error type=(outcome.word()) message=(summary) { (text) }
                            } @else if self.is_failure(checked) {
                                failure type=(outcome.word()) message=(summary) { (text) }
                            } @else {
                                system-out { (text) }
                            }
                        }
                    }
                    "\n"
                }
            }
            "\n"
        };
        // XML cannot hold these, even escaped.
        let is_forbidden =
            |letter: char| letter.is_control() && !"\t\n".contains(letter) || "\u{FFFE}\u{FFFF}".contains(letter);
        document.into_string().replace(is_forbidden, " ")
    }
}

/// Text on one line, in which nothing is markup.
fn escaped(text: &str) -> String {
    let escape = |letter: char| match letter {
        _ if letter.is_control() => " ".to_owned(),
        '\\' | '`' | '*' | '_' | '[' | ']' | '<' | '>' | '|' | '~' | '&' | '#' | '!' | '$' => format!("\\{letter}"),
        _ => letter.to_string(),
    };
    text.chars().map(escape).collect()
}

/// Without a site to open it on, a link is printed for `faultline run`.
fn markdown_link(name: &str, link: &str) -> String {
    match link.starts_with("http") {
        true => format!("[{name}](<{}>)", link.replace('<', "%3C").replace('>', "%3E").replace('|', "%7C")),
        false => format!("{name}: `{link}`"),
    }
}

fn markdown_section(Checked { place, title, outcome, summary, searched, steps, text, .. }: &Checked) -> String {
    let sign = match outcome {
        Outcome::NoViolation | Outcome::FailsAsExpected => "✓",
        Outcome::Incomplete => Verdict::NotChecked.sign(),
        Outcome::DoesNotFail | Outcome::Violated | Outcome::Invalid => Verdict::Violated.sign(),
    };
    let mut lines =
        vec![format!("\n### {sign} {}\n\n{}\n", escaped(format!("{place} {title}").trim_end()), escaped(summary))];
    let Some((link, verdicts)) = searched else {
        lines.extend(text.lines().map(|line| format!("    {}", line.replace(char::is_control, " "))));
        return lines.join("\n") + "\n";
    };
    lines.push("| Property | Verdict |\n| --- | --- |".to_owned());
    for Row { verdict, title, detail, counterexample, .. } in &verdicts.rows {
        let found = counterexample
            .as_ref()
            .map(|found| format!("; {}. {}", escaped(&found.why.en), markdown_link("Counterexample", &found.link)));
        lines.push(format!(
            "| {} {} | {}{} |",
            verdict.sign(),
            escaped(&title.en),
            escaped(&detail.en),
            found.unwrap_or_default()
        ));
    }

    // A fold continues the item above it, so that the list keeps the picture's numbers.
    if !steps.is_empty() {
        lines.push("\nThe first counterexample:\n".to_owned());
    }
    lines.extend(steps.iter().map(|(number, sentence)| match number {
        Some(number) => format!("{number}. {}", escaped(sentence)),
        None => format!("*… {}*", escaped(sentence)),
    }));

    let beyond = verdicts.beyond.iter().map(|beyond| {
        format!(
            "{BEYOND}: {} {}",
            escaped(&beyond.sentence.en),
            markdown_link("Counterexample", &beyond.counterexample.link)
        )
    });
    let notes = (verdicts.assumptions.iter().chain(&verdicts.notes).map(|text| escaped(&text.en)))
        .chain(beyond)
        .chain(verdicts.left_out.iter().map(|what| format!("{NOT_CHECKED}: {}.", escaped(&what.en))))
        .chain(verdicts.warnings.iter().map(|it| format!("Warning on line {}: {}", it.line, escaped(&it.message.en))))
        .chain([markdown_link("Open the design", link)]);
    lines.push(String::new());
    lines.extend(notes.map(|note| format!("- {note}")));
    lines.join("\n") + "\n"
}

/// The workflow commands that GitHub Actions shows on the lines of a pull request.
pub(super) fn github_annotations(checked: &Checked) -> String {
    let data = |text: &str| text.replace('%', "%25").replace('\r', "%0D").replace('\n', "%0A");
    let property = |text: &str| data(text).replace(':', "%3A").replace(',', "%2C");
    let command = |Annotation { is_error, line, message }: &Annotation| {
        let level = if *is_error { "error" } else { "warning" };
        let place = checked
            .file
            .as_ref()
            .map(|file| format!("file={},line={line},", property(file.replace('\\', "/").trim_start_matches("./"))));
        format!("::{level} {}title=Faultline::{}\n", place.unwrap_or_default(), data(message.trim_end()))
    };
    checked.annotations.iter().map(command).collect()
}

/// A text in which GitHub Actions finds no workflow command.
pub(super) fn without_workflow_commands(text: &str) -> String {
    let line =
        |line: &str| if line.trim_start().starts_with("::") { line.replacen("::", ": :", 1) } else { line.to_owned() };
    text.split_inclusive(['\n', '\r']).map(line).collect::<String>().replace("##[", "## [")
}
