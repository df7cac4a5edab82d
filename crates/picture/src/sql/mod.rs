//! The answer to a SQL file: its sessions side by side, and the locks on each index.

mod columns;
mod cycle;
mod figure;
mod locks;

pub use cycle::cycle;
pub use figure::{figure, figure_with_source};
pub use locks::{Drawing, locks};

use faultline_sql::answer::{Finding, Run, Status, Step};
use faultline_sql::{Answer, Engine, Verdict};
use faultline_text::{Language, Text};

/// The question and the sentence above a run.
#[non_exhaustive]
pub struct Headline<'a> {
    pub question: Text,
    pub sentence: &'a Text,
    /// `None` if the sentence lists a single session's locks.
    pub verdict: Option<Verdict>,
}

impl<'a> Headline<'a> {
    pub fn of(answer: &'a Answer, finding: &'a Finding) -> Headline<'a> {
        match answer.lock_summary.as_ref().filter(|_| finding.verdict < Verdict::NotChecked) {
            Some(sentence) => {
                let question = Text::new("Which locks does this SQL take?", "这段 SQL 加了哪些锁？");
                Headline { question, sentence, verdict: None }
            }
            None => Headline {
                question: finding.question.clone(),
                sentence: &finding.sentence,
                verdict: Some(finding.verdict),
            },
        }
    }
}

pub fn engine_name(engine: Engine) -> &'static str {
    match engine {
        Engine::InnoDb => "MySQL 8.4",
        Engine::Postgres => "PostgreSQL",
    }
}

/// What has written a deadlock log. MySQL, MariaDB and Aurora share InnoDB's.
pub fn logger_name(engine: Engine) -> &'static str {
    match engine {
        Engine::InnoDb => "InnoDB",
        Engine::Postgres => "PostgreSQL",
    }
}

/// The positions of the steps that a compact view shows.
pub fn main_steps(run: &Run) -> Vec<usize> {
    (0..run.steps.len()).filter(|position| !run.steps[*position].is_minor || *position == run.key_step).collect()
}

/// A step's result and the locks that it takes.
pub fn outcome(step: &Step, language: Language) -> String {
    let continued = step.is_continued.then_some(Text::new("resumes", "继续执行"));
    let parts = match step.status {
        Status::Done => [Some(&step.result), step.lock_summary.as_ref()],
        // It took the locks before it stopped.
        Status::Interrupted | Status::Waiting | Status::Failed => [step.lock_summary.as_ref(), Some(&step.result)],
    };
    let parts = continued.iter().chain(parts.into_iter().flatten());
    parts.map(|part| part.in_language(language)).filter(|part| !part.is_empty()).collect::<Vec<_>>().join(" · ")
}
