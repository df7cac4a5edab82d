//! The result of a check, ready to show. Lines count from 1, and sessions are positions in [`Answer::sessions`].

use crate::choices::{Choices, Date};
use crate::error::Error;
use crate::log::{Outcome, Reproduction};
use crate::reading::Proposal;
use crate::schedule::Schedule;
use faultline_database::{Engine, Isolation};
use faultline_text::{Text, counted, say};
use serde::{Deserialize, Serialize};

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Answer {
    #[serde(with = "RemoteEngine")]
    pub engine: Engine,
    #[serde(with = "RemoteIsolation")]
    pub isolation: Isolation,
    /// The day on which it was checked, if the SQL reads the clock.
    pub date: Option<Date>,
    pub sessions: Vec<String>,
    /// One for each property that was checked: `no-deadlock`, the assertions, then `serializable`.
    pub findings: Vec<Finding>,
    /// The run to show for a property that is not violated.
    pub example: Run,
    /// With a single session, the sentence that answers "Which locks does it take?".
    pub lock_summary: Option<Text>,
    /// One for each statement that searches a table.
    pub plans: Vec<Plan>,
    pub notes: Vec<Note>,
    /// How a log or a layout was read: each statement with its session, and the lines that were skipped. It is empty if
    /// comments name the sessions of typed statements.
    #[serde(default)]
    pub reading: Vec<Note>,
    /// For a text that is not exact.
    pub proposal: Option<Proposal>,
    /// What the verdicts cover, and the limit if a search reached it.
    pub scope: Text,
    /// The states visited at this isolation level.
    pub states: u64,
    pub transitions: u64,
    pub depth: u32,
    /// Whether the search at this level has stopped at its memory budget.
    pub is_out_of_memory: bool,
    /// For a deadlock log.
    pub reproduction: Option<Reproduction>,
    /// For a deadlock log: its time, and the IDs of its transactions.
    #[serde(default)]
    pub origin: Option<Text>,
    /// For a log that is too long for a link: only its deadlock and the SQL, which have the same answer.
    #[serde(default)]
    pub excerpt: Option<String>,
    /// What the other engine does, if neither the text nor an option chooses one.
    pub other_engine: Option<Text>,
}

/// The title of [`Answer::reading`].
pub const READING: Text = Text::new("How the text was read", "文本的解析结果");

/// An arrow of a deadlock's cycle. It leads to the next one's waiter, and the last to the first.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Wait {
    pub waiter: Text,
    /// "waits for Bob's X gap lock on (10, 20) in idx_no".
    pub text: Text,
    pub is_victim: bool,
}

/// Something to do about a violation.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Advice {
    pub text: Text,
    /// Whether a complete search of the change has found no violation.
    pub is_confirmed: bool,
    /// The level that it suggests, as a value of the option `isolation`.
    pub isolation: Option<String>,
    /// The statements that it suggests.
    pub sql: Vec<String>,
    /// Before which commands of the workload they go: the positions of a session, and of a command in it.
    pub places: Vec<(usize, usize)>,
    /// The whole text with those statements. It has passed a search of its own, with [`Options::of_fix`](crate::Options::of_fix).
    pub fixed: Option<String>,
}

/// What the worker sends during a check, and at its end.
#[derive(Debug, Serialize, Deserialize)]
pub enum Update {
    Searched { states: u64 },
    Finished(Box<Result<Answer, Vec<Error>>>),
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Finding {
    /// `no-deadlock`, `serializable` or an assertion's name.
    pub property: String,
    /// "No deadlock"
    pub title: Text,
    /// "Can these transactions deadlock?"
    pub question: Text,
    pub verdict: Verdict,
    /// "Yes: both lock the gap (10, 20) in idx_no, and then both insert into it."
    pub sentence: Text,
    /// What may hide a violation. A pass with a caveat is no proof, and gets no ✓. The sentence states the first.
    pub caveats: Vec<Note>,
    /// What a proof does not cover, such as older servers. The sentence ends with it.
    pub remark: Option<Note>,
    pub counterexample: Option<Run>,
    /// The verdicts at the engine's other levels, weakest first.
    pub other_levels: Vec<Level>,
    /// For a deadlock: why its locks were taken, and who waits for whom.
    pub cause: Option<Text>,
    pub cycle: Vec<Wait>,
    pub advice: Vec<Advice>,
}

/// From best to worst.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Verdict {
    /// It holds in every interleaving, including races inside statements.
    Verified,
    /// The search reached its limit, or only one given run was checked.
    NoViolationFound,
    /// The text does not say enough for a pass to mean anything. The sentence gives the reason.
    NotChecked,
    Violated,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Level {
    #[serde(with = "RemoteIsolation")]
    pub isolation: Isolation,
    pub verdict: Verdict,
}

/// The index that a statement is assumed to use.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Plan {
    pub line: u32,
    pub index: String,
    /// "uses idx_no" or "scans the whole table".
    pub description: Text,
    /// The other values for the option `index.LINE`.
    pub alternatives: Vec<String>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Note {
    pub line: Option<u32>,
    pub text: Text,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Run {
    /// The option `order` that repeats it.
    pub order: Schedule,
    /// What it needs beyond the text. [`Options::of_run`](crate::Options::of_run) has the options that `order` needs.
    pub variant: Option<Variant>,
    pub steps: Vec<Step>,
    /// The step to select at first.
    pub key_step: usize,
    /// Whether it needs a race inside a statement, which typing cannot reproduce.
    pub needs_race: bool,
    /// The committed rows at the end.
    pub tables: Vec<TableRows>,
    /// SQL that replays it on a real server.
    pub script: Text,
}

/// Another reading of the text, or something else that the server may do.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Variant {
    pub choices: Choices,
    /// "This happens if Alice rolls back." A violation's sentence ends with it.
    pub condition: Text,
}

/// A statement, or the part of one between two waits or interruptions.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Step {
    pub session: usize,
    /// `None` for what is not in the file, such as the rollback after an error.
    pub line: Option<u32>,
    pub last_line: Option<u32>,
    /// On one line.
    pub sql: String,
    /// Whether the statement started in an earlier step.
    pub is_continued: bool,
    /// Whether a compact view can omit it: a `BEGIN`, or what follows a deadlock.
    pub is_minor: bool,
    /// Whether it is a guess for a statement that a deadlock log lacks.
    pub is_stand_in: bool,
    pub status: Status,
    /// "returns no rows" or "waits for Alice → error 1213 (deadlock)".
    pub result: Text,
    /// "takes an X gap lock on (10, 20) in idx_no".
    pub lock_summary: Option<Text>,
    /// The locks that it takes or waits for.
    pub locks: Vec<Lock>,
    /// The indexes that the run locks, after this step. For a deadlock, just before the victim's rollback.
    pub indexes: Vec<Index>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Status {
    Done,
    /// Another session runs before the statement continues.
    Interrupted,
    Waiting,
    Failed,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Index {
    pub table: String,
    pub name: String,
    pub records: Vec<Record>,
    pub locks: Vec<Lock>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Record {
    pub label: String,
    pub is_deleted: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Lock {
    pub session: usize,
    pub table: String,
    pub index: String,
    /// A position in [`Index::records`]; their number stands for the end of the index.
    pub record: usize,
    pub span: Span,
    pub is_exclusive: bool,
    pub is_waiting: bool,
    /// InnoDB's lock on a record that the session has written. `data_locks` lists it only once another session asks for it.
    /// In PostgreSQL, an uncommitted new row or a wait for its writer, with the mode `transactionid`.
    pub is_implicit: bool,
    /// For a picture: "X gap", "insert 13 waits".
    pub label: Text,
    /// `LOCK_MODE` in MySQL's `data_locks`, such as `X,GAP`, or PostgreSQL's row lock, such as `FOR KEY SHARE`.
    pub mode: String,
    /// `LOCK_DATA` in `data_locks`: `20, 2` or `supremum pseudo-record`.
    pub data: String,
    /// `(10, 20)`, `(10, 20]` or `20`.
    pub interval: String,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Span {
    Record,
    /// The gap before the record.
    Gap,
    /// The record and the gap before it.
    NextKey,
    /// A point in the gap before the record.
    InsertIntention,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct TableRows {
    pub name: String,
    pub columns: Vec<String>,
    /// As SQL literals.
    pub rows: Vec<Vec<String>>,
}

impl Answer {
    /// The finding to show first: the first with the worst verdict, preferably one with a warning.
    pub fn headline(&self) -> Option<&Finding> {
        let mut worst = self.findings.iter().filter(|finding| finding.verdict == self.verdict());
        worst.clone().find(|finding| finding.has_warning()).or(worst.next())
    }

    /// The worst verdict.
    pub fn verdict(&self) -> Verdict {
        self.findings.iter().map(|finding| finding.verdict).max().unwrap_or(Verdict::NoViolationFound)
    }

    /// What the headline leaves unsaid about the other properties, if there are any and they agree with it.
    pub fn other_findings(&self) -> Option<Text> {
        let count = self.findings.iter().filter(|it| it.verdict == self.verdict()).count().checked_sub(1)?;
        let is_plain = self.lock_summary.is_none() && self.findings.iter().all(|it| !it.has_warning());
        match (self.verdict(), count) {
            (_, 0) => None,
            (Verdict::Verified, _) if is_plain => Some(Text::new("Every property is verified.", "所有性质都已验证。")),
            (Verdict::Violated, 1) => Some(Text::new("1 other property is violated.", "另有 1 条性质不成立。")),
            (Verdict::Violated, _) => {
                Some(say!("{count} other properties are violated.", "另有 {count} 条性质不成立。"))
            }
            _ => None,
        }
    }

    /// What a short answer leaves out, as nouns.
    pub fn details(&self) -> Vec<Text> {
        let count = self.notes.len();
        let mut details = Vec::new();
        if count > 0 {
            let notes = counted(count as u64, "note");
            details.push(say!("{notes}", "{count} 条提示"));
        }
        if !self.is_only_logged() {
            details.push(Text::new("the assumed indexes", "假定的索引"));
            details.push(Text::new("the faults", "故障"));
        }
        details
    }

    /// Whether all that it shows comes from a log.
    pub fn is_only_logged(&self) -> bool {
        self.reproduction.as_ref().is_some_and(|it| it.outcome == Outcome::OnlyLogged)
    }

    /// Takes back every pass. `why` is a sentence.
    pub fn leave_unchecked(&mut self, why: &Text) {
        self.findings.iter_mut().for_each(|finding| finding.leave_unchecked(why));
    }

    /// Adds a note that qualifies every pass.
    pub fn qualify(&mut self, caveat: Note) {
        for finding in self.findings.iter_mut().filter(|it| it.verdict != Verdict::Violated) {
            if finding.caveats.is_empty() {
                let Finding { sentence, .. } = finding;
                let text = &caveat.text;
                finding.sentence = say!("{sentence} {text}", "{sentence:#}{text:#}");
            }
            finding.caveats.push(caveat.clone());
        }
        self.notes.push(caveat);
    }

    /// All that qualifies a pass and is not in the shown finding's sentence, each once. Show it with the verdict.
    pub fn caveats(&self, shown: &Finding) -> Vec<&Note> {
        let stated = Vec::from_iter(shown.stated_notes());
        let mut caveats = Vec::new();
        for caveat in self.findings.iter().flat_map(|finding| finding.caveats.iter().chain(&finding.remark)) {
            if !stated.contains(&caveat) && !caveats.contains(&caveat) {
                caveats.push(caveat);
            }
        }
        caveats
    }

    /// The run to show with a finding.
    pub fn run<'a>(&'a self, finding: &'a Finding) -> &'a Run {
        finding.counterexample.as_ref().unwrap_or(&self.example)
    }
}

impl Finding {
    /// Whether a pass has a caveat.
    pub fn has_warning(&self) -> bool {
        !self.caveats.is_empty()
    }

    /// Those that its sentence contains.
    pub fn stated_notes(&self) -> impl Iterator<Item = &Note> {
        self.caveats.first().into_iter().chain(&self.remark)
    }

    /// Takes back its passes, at every level. `why` is a sentence.
    pub fn leave_unchecked(&mut self, why: &Text) {
        for level in self.other_levels.iter_mut().filter(|level| level.verdict != Verdict::Violated) {
            level.verdict = Verdict::NotChecked;
        }
        if self.verdict != Verdict::Violated {
            self.verdict = Verdict::NotChecked;
            self.caveats.insert(0, Note::new(None, why.clone()));
            self.remark = None;
            self.sentence = say!("Not checked. {why}", "未检查。{why:#}");
        }
    }
}

impl Advice {
    pub(crate) fn new(text: Text) -> Advice {
        Advice { text, is_confirmed: false, isolation: None, sql: Vec::new(), places: Vec::new(), fixed: None }
    }
}

impl Wait {
    /// What it waits for, and whether it is rolled back.
    pub fn outcome(&self) -> Text {
        let Wait { waiter, text, is_victim } = self;
        if *is_victim {
            say!("{text}; {waiter} is rolled back", "{text:#}；{waiter:#}被回滚")
        } else {
            text.clone()
        }
    }

    pub fn sentence(&self) -> Text {
        let waiter = &self.waiter;
        let outcome = self.outcome();
        say!("{waiter} {outcome}.", "{waiter:#}{outcome:#}。")
    }
}

impl Step {
    /// The `sql` of a step that is InnoDB's, and no session's.
    pub const PURGE: &str = "-- purge";
}

impl Verdict {
    pub fn title(self) -> Text {
        match self {
            Verdict::Verified => Text::new("Verified", "已验证"),
            Verdict::NoViolationFound => Text::new("No violation found", "未发现违反"),
            Verdict::NotChecked => Text::new("Not checked", "未检查"),
            Verdict::Violated => Text::new("Violated", "违反"),
        }
    }
}

impl Note {
    pub fn new(line: Option<u32>, text: Text) -> Note {
        Note { line, text }
    }
}

#[derive(Serialize, Deserialize)]
#[serde(remote = "Engine")]
enum RemoteEngine {
    Postgres,
    InnoDb,
}

#[derive(Serialize, Deserialize)]
#[serde(remote = "Isolation")]
enum RemoteIsolation {
    ReadUncommitted,
    ReadCommitted,
    RepeatableRead,
    Serializable,
}
