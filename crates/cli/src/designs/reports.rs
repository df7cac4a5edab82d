//! The results of several designs, for the places where reviews happen. A design's own text stays text in each format.

use super::check::{Checked, Outcome};
use super::find::{Reason, Skipped};
use crate::{Conclusion, FINE, Requirement};
use faultline_search::Verdict;
use faultline_search::markdown::step_list;
use faultline_search::verdicts::{BEYOND, NOT_CHECKED, Row};
use faultline_text::Language;
use faultline_text::counted;
use maud::{PreEscaped, html};

pub(super) struct Results {
    pub all: Vec<Checked>,
    pub skipped: Vec<Skipped>,
    pub requirement: Requirement,
}

impl Results {
    fn is_failure(&self, checked: &Checked) -> bool {
        checked.conclusion.exit_code(self.requirement) != FINE
    }

    /// "3 designs: 2 without a violation, 1 violated. Not checked: 1 quoted example".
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
        let designs = format!("{}: {}", counted(self.all.len() as u64, "design"), parts.join(", "));

        let nouns = [
            (Reason::Example, "quoted example"),
            (Reason::CommentedOut, "commented-out block"),
            (Reason::OtherPython, "ordinary Python file"),
            (Reason::OtherSql, "ordinary SQL file"),
            (Reason::Unreadable, "unreadable path"),
        ];
        let count = |reason| self.skipped.iter().filter(|skipped| skipped.reason == reason).count() as u64;
        let parts = nouns.into_iter().filter(|(reason, _)| count(*reason) > 0);
        let parts: Vec<String> = parts.map(|(reason, noun)| counted(count(reason), noun)).collect();
        if parts.is_empty() { designs } else { format!("{designs}. {NOT_CHECKED}: {}", parts.join(", ")) }
    }

    /// The worst results come first. One that does not fit is left out whole, so that no link is cut.
    pub fn markdown(&self, bytes_max: usize) -> String {
        let mut sorted: Vec<&Checked> = self.all.iter().collect();
        sorted.sort_by_key(|checked| std::cmp::Reverse(checked.outcome));
        let skipped = self.skipped.iter().enumerate().map(|(index, skipped)| {
            let heading = if index == 0 { format!("\n### {NOT_CHECKED}\n\n") } else { String::new() };
            format!("{heading}- {}\n", escaped(&skipped.message))
        });

        let notice = |count| {
            format!("\nTo fit GitHub's limit, this summary leaves out {}. See the log.\n", counted(count, "result"))
        };
        let mut head = format!("## Faultline\n\n{}.\n", self.tally());
        let room = bytes_max.saturating_sub(head.len() + notice(u64::MAX).len());
        let mut body = String::new();
        let mut left_out = 0;
        for result in sorted.into_iter().map(markdown_section).chain(skipped) {
            if body.len() + result.len() <= room {
                body += &result;
            } else {
                left_out += 1;
            }
        }

        if left_out > 0 {
            head += &notice(left_out);
        }
        head + &body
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
                    @if !self.skipped.is_empty() {
                        system-out { @for skipped in &self.skipped { (skipped.to_string()) "\n" } }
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
        '\\' | '`' | '*' | '_' | '[' | ']' | '<' | '>' | '|' | '~' | '&' | '#' | '!' | '$' => {
            format!("\\{letter}")
        }
        _ => letter.to_string(),
    };
    let ends_word = |letter: char| !letter.is_ascii_alphanumeric() && !"@:/.#_+-?=&%".contains(letter);

    let mut markdown = String::new();
    for mut piece in text.split_inclusive(ends_word) {
        let word = piece.trim_end_matches(ends_word).trim_end_matches(['.', '?']);
        if is_rewritten(word) {
            markdown.extend(["`", word, "`"]);
            piece = &piece[word.len()..];
        }
        markdown.extend(piece.chars().map(escape));
    }
    markdown
}

/// Whether GitHub may make a link, a mention or an emoji of a word. A backslash does not stop that, but inline code does.
fn is_rewritten(word: &str) -> bool {
    let word = word.to_ascii_lowercase();
    let is_issue = |sign: &str| word.split(sign).skip(1).any(|rest| rest.starts_with(|it: char| it.is_ascii_digit()));
    ["@", "://", "www."].iter().any(|sign| word.contains(sign))
        || word.matches(':').count() > 1
        || ["#", "gh-"].into_iter().any(is_issue)
}

/// Without a site to open it on, a link is printed for `faultline run`.
fn markdown_link(name: &str, link: &str) -> String {
    if link.starts_with("http") {
        format!("[{name}](<{}>)", link.replace('<', "%3C").replace('>', "%3E").replace('|', "%7C"))
    } else {
        format!("{name}: `{link}`")
    }
}

fn markdown_section(
    Checked { place, title, conclusion, outcome, summary, searched, details, steps, proposal, text, .. }: &Checked,
) -> String {
    let sign = match outcome {
        Outcome::NoViolation if *conclusion != Conclusion::Done => Verdict::NoViolationFound.sign(),
        Outcome::NoViolation | Outcome::FailsAsExpected => Verdict::Verified.sign(),
        Outcome::Incomplete => Verdict::NotChecked.sign(),
        Outcome::DoesNotFail | Outcome::Violated | Outcome::Invalid => Verdict::Violated.sign(),
    };
    let mut lines =
        vec![format!("\n### {sign} {}\n\n{}\n", escaped(format!("{place} {title}").trim_end()), escaped(summary))];
    let Some((link, verdicts)) = searched else {
        lines.extend(code_block(text));
        return lines.join("\n") + "\n";
    };
    let (violated, others): (Vec<&Row>, Vec<&Row>) =
        verdicts.rows.iter().partition(|row| row.verdict == Verdict::Violated);
    lines.extend(markdown_table(&violated));
    if !steps.is_empty() {
        lines.push(step_list(steps.iter().map(|(number, sentence)| (*number, escaped(sentence))), Language::English));
    }
    if let Some((introduction, sql)) = proposal {
        lines.push(format!("\n{}\n", escaped(introduction)));
        lines.extend(code_block(sql));
    }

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
        .chain(verdicts.warnings.iter().map(|it| format!("Warning on line {}: {}", it.line, escaped(&it.message.en))));
    lines.push(format!("\n{}\n\n<details><summary>{details}</summary>\n", markdown_link("Open the design", link)));
    lines.extend(markdown_table(&others));
    lines.push(String::new());
    lines.extend(notes.map(|note| format!("- {note}")));
    lines.join("\n") + "\n\n</details>\n"
}

/// Indented, so that nothing in it can end it.
fn code_block(text: &str) -> impl Iterator<Item = String> {
    text.lines().map(|line| format!("    {}", line.replace(|it: char| it.is_control() && it != '\t', " ")))
}

fn markdown_table(rows: &[&Row]) -> Option<String> {
    let row = |Row { verdict, title, detail, counterexample, .. }: &&Row| {
        let found = counterexample.as_ref().map(|found| {
            let why = escaped(&found.why.without_full_stop().en);
            format!("; {why}. {}", markdown_link("Counterexample", &found.link))
        });
        let [title, detail] = [title, detail].map(|text| escaped(&text.en));
        format!("\n| {} {title} | {detail}{} |", verdict.sign(), found.unwrap_or_default())
    };
    let rows: String = rows.iter().map(row).collect();
    (!rows.is_empty()).then(|| format!("| Property | Verdict |\n| --- | --- |{rows}"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_github_would_link_or_replace_is_code() {
        for (text, expected) in [
            ("Ask @ann, or a@b.org.", "Ask `@ann`, or `a@b.org`."),
            ("见https://a.org/b_c|d (www.a.org)", r"见`https://a.org/b_c`\|d (`www.a.org`)"),
            ("Done :+1: in #12 and GH-3", "Done `:+1:` in `#12` and `GH-3`"),
            ("a_b.md:9 is false: *x*", r"a\_b.md:9 is false: \*x\*"),
        ] {
            assert_eq!(escaped(text), expected);
        }
    }

    #[test]
    fn a_long_summary_leaves_out_whole_results_and_counts_them() {
        let skipped = (0..10).map(|_| Skipped { reason: Reason::Example, message: "Z".repeat(1000) }).collect();
        let summary = Results { all: Vec::new(), skipped, requirement: Requirement::Nothing }.markdown(3500);
        assert!(summary.len() <= 3500 && summary.contains("leaves out 7 results"), "{summary}");
        assert_eq!(summary.matches('Z').count(), 3000);
    }
}
