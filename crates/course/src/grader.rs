//! Grades an answer: first its use of the given code, then each workload without faults, and then the default search.
//!
//! 1. It checks the names that the answer uses and defines.
//! 2. It runs each workload without faults. Every property, including `@sometimes`, must hold by the exercise's
//!    deadline. That fails an answer that does nothing, always refuses, hard-codes one workload or waits out the
//!    faults.
//! 3. It searches each workload, and stops at the first violation. Every workload gets all the faults of the given
//!    code's `assume`. For the first, the plan must finish and the properties must be verified with the number of
//!    faults in the exercise's `proof`; the others have a smaller budget. Budgets count steps, so every machine gives
//!    the same grade.

use crate::Exercise;
use faultline_check::{PropertyKind, Verdict as RunVerdict};
use faultline_lang::{Error, Interface, Location};
use faultline_scenario::assumptions::statement;
use faultline_scenario::catalogue::Catalogue;
use faultline_scenario::link::Link;
use faultline_scenario::program::{self, CODE, InputError, PATH};
use faultline_scenario::run::{PropertyVerdict, Run};
use faultline_scenario::words::span;
use faultline_search::brief::Brief;
use faultline_search::default_search::{DefaultSearchReport, Options, Search};
use faultline_search::verdicts::Row;
use faultline_search::{Request, STEPS_DEFAULT};
use faultline_search::{Search as _, Verdict, Verdicts};
use faultline_sim::time::{Instant, Span};
use faultline_sim::trace::EventIndex;
use faultline_text::{Language, Text, counted, say};

const NO_CATALOGUE: Catalogue = Catalogue(&[]);
/// The model checker's budgets where it need not cover faults: for the first workload, and for each other.
const FIRST_WORK_MAX: u64 = 1_000_000;
const LATER_WORK_MAX: u64 = 100_000;
/// The timed runs' budget for each workload but the first. It need not suffice for every planned pair of faults.
const LATER_STEPS_MAX: u64 = 150_000;
/// A search stops at a violation of its first property. After this much of its budget, any violation will do.
const HEADLINE_PERCENT: u8 = 3;
const SLICE_STEPS: u32 = 5_000;

const VERIFIED: Text = Text::new(
    "“Verified” is a proof: the model checker has tried every order of events, apart from any exception in parentheses.",
    "“已验证”是证明：除括号中注明的例外，模型检查穷举了事件的所有执行顺序。",
);
const SAMPLED: Text = Text::new(
    "“No violation in … runs” is not a proof: those runs inject the faults at many points, but not at every one.",
    "“运行若干次，未发现反例”不是证明：这些运行在许多时机注入了故障，但没有穷举。",
);

pub struct Grader {
    exercise: Exercise,
    reference: Cost,
    /// Of the properties' titles in runs.
    language: Language,
}

#[derive(Clone, Debug)]
pub enum Grade {
    Passed {
        /// The short verdict of the first workload, which has the largest budget.
        brief: Box<Brief>,
        /// What the search has covered, for each workload.
        coverage: Vec<Text>,
        /// The faults that the searches were confined to, and what their words mean.
        scope: Vec<Text>,
        cost: Cost,
    },
    Failed(Box<Failure>),
    /// No violation was found, but the search could not finish. It is not a pass.
    Undecided {
        workload: usize,
        why: Text,
        link: String,
    },
    /// It does not compile, or it uses what the exercise does not allow.
    Rejected(Vec<Error>),
}

/// The first violation.
#[derive(Clone, Debug)]
pub struct Failure {
    /// From 1.
    pub workload: usize,
    pub property: String,
    pub title: Text,
    /// Whether the property should have become true, instead of staying true.
    is_progress: bool,
    pub why: Text,
    /// In link syntax.
    pub faults: Vec<String>,
    /// The run. The answer comes first in its program, so its lines keep their numbers.
    pub link: String,
    pub at: EventIndex,
}

/// What it takes to serve the first workload without faults.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Cost {
    pub messages: usize,
    pub time: Instant,
}

/// An answer with the given code and one workload.
struct Program<'a> {
    exercise: &'a Exercise,
    workload: usize,
    /// As in a link.
    code: &'static str,
}

impl Grader {
    /// It fails unless the exercise's solution serves every workload, so that no answer is blamed for the exercise.
    pub fn new(exercise: Exercise) -> Result<Grader, Text> {
        if exercise.workloads.is_empty() {
            return Err(say!("it has no workloads", "题目没有任何测试用例"));
        }
        let served = Program::all(&exercise, &exercise.solution, Language::English, Text::clone)
            .and_then(|all| Program::serve_all(&all));
        match served.map_err(|grade| grade.summary()) {
            Ok(reference) => Ok(Grader { exercise, reference, language: Language::English }),
            Err(why) => Err(say!("its own solution does not pass: {why}", "题目自己的参考答案未能通过：{why:#}")),
        }
    }

    /// The cost of the exercise's solution.
    pub fn reference(&self) -> Cost {
        self.reference
    }

    pub(crate) fn in_language(self, language: Language) -> Grader {
        Grader { language, ..self }
    }

    pub fn grade(&self, answer: &str) -> Grade {
        self.grade_reporting(answer, &mut |_, _| ())
    }

    /// Reports the workload that is being searched, and how much of its budget is used, in percent.
    pub fn grade_reporting(&self, answer: &str, report: &mut dyn FnMut(usize, u8)) -> Grade {
        let misfit =
            |why: &Text| say!("The given code cannot use your answer: {why}", "题目的代码无法使用你的答案：{why:#}");
        let passed = Program::all(&self.exercise, answer, self.language, misfit).and_then(|programs| {
            // Only a run shows some input errors. A counterexample that the search finds all the same is still one.
            let refused = |program: &Program, grade| program.input_error(answer, &misfit).unwrap_or(grade);
            let served = programs.iter().map(|program| program.serve().map_err(|grade| refused(program, grade)));
            let cost = served.collect::<Result<Vec<_>, _>>()?[0];
            let mut coverage = Vec::new();
            let mut briefs = Vec::new();
            let mut partition = Span::micros(u64::MAX);
            let mut undecided = None;
            for program in &programs {
                match program.search(report) {
                    Ok((covered, brief, longest)) => {
                        coverage.push(covered);
                        briefs.push(brief);
                        partition = partition.min(longest);
                    }
                    // A later workload may have a counterexample, which says more.
                    Err(grade @ Grade::Undecided { .. }) => undecided = undecided.or(Some(refused(program, grade))),
                    Err(grade) => return Err(grade),
                }
            }
            if let Some(grade) = undecided {
                return Err(grade);
            }

            let brief = Box::new(for_a_pass(&briefs));
            let scope = programs[0].scope(&coverage, partition)?;
            let coverage = coverage.into_iter().map(|row| row.detail).collect();
            Ok(Grade::Passed { brief, coverage, scope, cost })
        });
        passed.unwrap_or_else(|grade| grade)
    }
}

/// A pass has no next step, and covers every workload. There is at least one.
fn for_a_pass(workloads: &[Brief]) -> Brief {
    let first = &workloads[0];
    let mut brief = Brief::new(first.verdict, first.result.clone());
    brief.scope.extend(first.scope.first().cloned());
    brief.scope.extend((workloads.len() > 1).then_some(Text::new(
        "The other workloads had no violation in a shorter search.",
        "其余测试用例在较短的搜索中也未发现反例。",
    )));
    brief.omitted =
        vec![Text::new("each workload", "各个测试用例"), Text::new("bounds", "边界"), Text::new("assumptions", "假设")];
    brief
}

impl Cost {
    /// This cost beside the reference solution's, in two sentences.
    pub fn beside(self, reference: Cost) -> Text {
        let [own, reference] = [self, reference].map(|Cost { messages, time }| {
            let counted = counted(messages as u64, "message");
            let time = span(time.since(Instant::START));
            say!("{counted} and {time}", "{messages} 条消息、{time}")
        });
        say!(
            "Without faults, workload 1 takes {own}. The reference solution takes {reference}.",
            "没有故障时，测试用例 1 需要 {own:#}；参考答案需要 {reference:#}。"
        )
    }
}

impl Grade {
    /// Its name in JSON.
    pub fn word(&self) -> &'static str {
        match self {
            Grade::Passed { .. } => "passed",
            Grade::Failed(_) => "failed",
            Grade::Undecided { .. } => "undecided",
            Grade::Rejected(_) => "rejected",
        }
    }

    /// Its reason, in one line.
    pub fn summary(&self) -> Text {
        match self {
            Grade::Passed { coverage, .. } => coverage.first().cloned().unwrap_or(Text::same("")),
            Grade::Failed(failure) => {
                let Failure { workload, title, .. } = &**failure;
                if failure.is_progress {
                    say!("“{title}” is not met in workload {workload}", "测试用例 {workload} 中“{title:#}”未达成")
                } else {
                    say!("“{title}” is violated in workload {workload}", "测试用例 {workload} 中“{title:#}”不成立")
                }
            }
            Grade::Undecided { workload, why, .. } => {
                say!("workload {workload}: {why}", "测试用例 {workload}：{why:#}")
            }
            Grade::Rejected(errors) => {
                errors.first().map_or(Text::same(""), |Error { at: Location { line, .. }, message, .. }| {
                    say!("line {line}: {message}", "第 {line} 行：{message:#}")
                })
            }
        }
    }
}

/// `misfit` words an error on a line of the given code, which follows the answer.
fn rejected(mut errors: Vec<Error>, answer: &str, misfit: &dyn Fn(&Text) -> Text) -> Grade {
    for error in errors.iter_mut().filter(|error| usize::from(error.at.line) > answer.trim_end().lines().count()) {
        let at = Location { line: 1, column: 0, length: 0 };
        *error = Error { at, message: misfit(&error.message), replacement: None };
    }
    Grade::Rejected(errors)
}

impl<'a> Program<'a> {
    /// One for each workload.
    fn all(
        exercise: &'a Exercise,
        answer: &str,
        language: Language,
        misfit: impl Fn(&Text) -> Text,
    ) -> Result<Vec<Program<'a>>, Grade> {
        let interface =
            Interface { class: &exercise.class, allowed: &exercise.allowed, may_read_clock: exercise.clock };
        let compile = |(workload, constants): (usize, &String)| {
            let given = exercise.given_with(constants, language);
            let answer = interface.confine(answer, &given).map_err(Grade::Rejected)?;
            let source = format!("{}\n\n{given}", answer.trim_end());
            let code = program::code_of(&source).map_err(|errors| rejected(errors, &answer, &misfit))?;
            Ok(Program { exercise, workload, code })
        };
        (1..).zip(&exercise.workloads).map(compile).collect()
    }

    fn link(&self, query: &str) -> Result<Link, Grade> {
        Link::read(&format!("{PATH}?{query}&{CODE}={}", self.code), NO_CATALOGUE)
            .map_err(|error| self.undecided(error.sentence()))
    }

    /// The rejection of an answer, if a run so far has used something that is not supported.
    fn input_error(&self, answer: &str, misfit: &dyn Fn(&Text) -> Text) -> Option<Grade> {
        let error = InputError::unsupported_line(&self.link("").ok()?.scenario)?;
        Some(rejected(vec![error], answer, misfit))
    }

    fn undecided(&self, why: Text) -> Grade {
        Grade::Undecided { workload: self.workload, why, link: format!("{PATH}?{CODE}={}", self.code) }
    }

    /// The assumptions of the first workload, and the meaning of the words that `coverage` uses. Each workload has met a
    /// partition that lasts as long as `partition`.
    fn scope(&self, coverage: &[Row], partition: Span) -> Result<Vec<Text>, Grade> {
        let scenario = self.link("")?.scenario;
        let is_sampled = |row: &Row| row.verdict != Verdict::Verified;
        let mut scope = vec![statement(&scenario)];
        scope.extend(coverage.iter().any(|row| row.verified_faults.is_some()).then_some(VERIFIED));
        if coverage.iter().any(is_sampled) {
            let longest = partition.short();
            let partitions = say!("Partitions of up to {longest} were tried.", "尝试过的网络分区最长为 {longest}。");
            scope.extend([SAMPLED].into_iter().chain((partition > Span::ZERO).then_some(partitions)));
        }
        Ok(scope)
    }

    /// The cost of the first, which exists.
    fn serve_all(programs: &[Program]) -> Result<Cost, Grade> {
        Ok(programs.iter().map(Program::serve).collect::<Result<Vec<_>, _>>()?[0])
    }

    /// Without faults, every property must hold by the deadline. That fails an answer that refuses or waits out the faults.
    fn serve(&self) -> Result<Cost, Grade> {
        let query = format!("until={}ms", self.exercise.deadline_ms);
        let run = Run::of(self.link(&query)?.scenario);
        let last = run.len().saturating_sub(1);
        let deadline = span(Span::millis(self.exercise.deadline_ms.into()));
        let late = say!(
            "the property is still false after {deadline}, the limit for a run without faults",
            "过了 {deadline} 这条性质仍未成立，而没有故障时必须在这个时限内成立"
        );
        let failure = |result: &'_ PropertyVerdict| match &result.verdict {
            RunVerdict::Holds => None,
            // A run-time error or a wrong result explains a lack of progress.
            RunVerdict::Violated { at, why } => Some((result.property.kind != PropertyKind::Always, *at, why.clone())),
            RunVerdict::NotYet { .. } | RunVerdict::NotSeen => Some((true, last, late.clone())),
        };
        let failures = run.verdicts.iter().filter_map(|result| Some((result.property, failure(result)?)));
        if let Some((property, (is_progress, at, why))) =
            failures.min_by_key(|(_, (is_progress, at, _))| (*is_progress, *at))
        {
            if is_progress && run.ending.is_limit() {
                return Err(self.undecided(say!(
                    "the run reaches a limit of the simulator; look for a loop that does not sleep",
                    "运行达到了模拟器的上限；请检查是否有不带 sleep 的循环"
                )));
            }
            let workload = self.workload;
            let title = self.exercise.chinese.title(property.id, &property.title);
            let link = self.link(&format!("{query}&about={}", property.id))?.to_string();
            return Err(Grade::Failed(Box::new(Failure {
                workload,
                property: property.id.to_owned(),
                title,
                is_progress: property.kind != PropertyKind::Always,
                why,
                faults: Vec::new(),
                link,
                at,
            })));
        }
        let served = run.verdicts.iter().filter_map(|result| result.turns.last().copied()).max().unwrap_or(last);
        let messages = run.trace.messages.iter().filter(|message| run.trace.event_of(message.sent) <= served).count();
        Ok(Cost { messages, time: run.trace.event(served).at })
    }

    /// Every workload gets all the faults that the exercise assumes, and the first one the largest budget.
    fn search(&self, report: &mut dyn FnMut(usize, u8)) -> Result<(Row, Brief, Span), Grade> {
        let is_first = self.workload == 1;
        let steps_max = if is_first { STEPS_DEFAULT } else { LATER_STEPS_MAX };
        let request = Request { steps_max, ..Request::of(&self.link("")?) };
        let proof = self.exercise.proof.filter(|_| is_first);
        let mut options = Options { looks_beyond: false, is_exercise: true, ..Options::of(&request) };
        if proof.is_none_or(|faults| faults == 0) {
            options.checker.work_max = if is_first { FIRST_WORK_MAX } else { LATER_WORK_MAX };
        }
        let search = Search::with(&request, options, NO_CATALOGUE);
        let mut search = search.map_err(|error| self.undecided(error.sentence()))?;
        // The author of a program would limit the partition with `assume`, which an answer may not change.
        search.allow_one_way_backlog();

        let mut reported = None;
        while !search.advance(SLICE_STEPS) {
            let percent = search.percent_spent();
            if reported.replace(percent) != Some(percent) {
                report(self.workload, percent);
            }
            if percent >= HEADLINE_PERCENT && search.has_counterexample() {
                search.stop();
            }
        }
        let DefaultSearchReport { verdicts, brief, .. } = search.report();
        if let Some((row, found)) = verdicts.rows.iter().find_map(|row| Some((row, row.counterexample.clone()?))) {
            let workload = self.workload;
            let title = self.exercise.chinese.title(&row.property, &row.title);
            let why = found.why;
            let faults = found.added;
            let link = found.link;
            let at = found.at;
            return Err(Grade::Failed(Box::new(Failure {
                workload,
                property: row.property.clone(),
                title,
                is_progress: search.scenario().property(&row.property).is_ok_and(|it| it.kind != PropertyKind::Always),
                why,
                faults,
                link,
                at,
            })));
        }
        Ok((self.coverage(&verdicts, &brief, proof)?, brief, search.longest_partition()))
    }

    /// The weakest result of a search without a counterexample, if that is enough for a pass.
    fn coverage(&self, verdicts: &Verdicts, brief: &Brief, proof: Option<u8>) -> Result<Row, Grade> {
        let is_unfinished = |row: &Row| self.workload == 1 && !row.is_complete;
        let is_open =
            |row: &&Row| is_unfinished(row) || !matches!(row.verdict, Verdict::Verified | Verdict::NoViolationFound);
        if let Some(row) = verdicts.rows.iter().find(is_open) {
            let title = self.exercise.chinese.title(&row.property, &row.title);
            let detail = &row.detail;
            let next = brief.change().map_or(Text::NONE, |change| say!(" {change}", "{change:#}"));
            return Err(self.undecided(say!("“{title}”: {detail}.{next}", "“{title:#}”：{detail:#}。{next:#}")));
        }
        // A `@sometimes` property is verified once it is reached.
        let checked =
            verdicts.rows.iter().filter(|row| row.verdict != Verdict::Verified || row.verified_faults.is_some());
        match checked.min_by_key(|row| (row.verified_faults, row.any_faults)) {
            Some(weakest) if weakest.verified_faults >= proof => Ok(weakest.clone()),
            _ => Err(self.undecided(say!(
                "the model checker could not finish its proof; look for a value that grows with every retry, or for needless concurrency",
                "模型检查未能完成证明；请检查是否有随每次重试增长的值，或者不必要的并发"
            ))),
        }
    }
}
