//! What the course's pages compute in the worker. It takes an [`Order`] as JSON and responds with reports, in the form
//! that `static/chapter/worker.js` expects.

use crate::puzzle::Attempt;
use crate::texts::in_sentence;
use crate::{Exercise, Failure, Grade, Grader, Shared};
use faultline_scenario::catalogue::Catalogue;
use faultline_scenario::link::Link;
use faultline_scenario::program::marks;
use faultline_scenario::program::notices::{FIRST_VERSION, Notices};
use faultline_scenario::run::Run;
use faultline_scenario::words::Words;
use faultline_sim::fault::Fault;
use faultline_sim::trace::EventIndex;
use faultline_text::{Language, Text, say};
use serde::{Deserialize, Serialize};
use siphasher::sip::SipHasher13;
use std::collections::BTreeMap;

/// The editor follows the playhead through this many events, and to the violation.
const MARKED_EVENTS_MAX: usize = 1_000;

const REORDERING: Text = Text::new(
    "Messages may arrive in any order. A short delay that only reorders them does not count towards the limit on faults.",
    "消息本来就可能以任意顺序到达。只改变到达顺序的短暂延迟，不计入故障数的上限。",
);

#[derive(Deserialize)]
#[serde(rename_all = "lowercase")]
enum Order {
    /// Reads a link. The exercise is the page's own `file`, or else the link's.
    Open {
        link: String,
        file: Option<String>,
        language: Language,
    },
    Grade {
        file: String,
        answer: String,
        language: Language,
    },
    /// Finds the lines of an answer and its given code whose meaning has changed since this version of the language.
    Notices {
        source: String,
        model: u16,
    },
    /// Writes a link's fragment.
    Share(Shared),
    /// Checks a run of a puzzle.
    Attempt {
        link: String,
        fewest: usize,
    },
}

#[derive(Serialize)]
#[serde(rename_all = "lowercase")]
enum CourseResponse {
    Progress { percent: u8, sentence: Text },
    Outcome(Outcome),
    Refused(Text),
}

#[derive(Serialize)]
#[serde(untagged)]
enum Outcome {
    Opened { exercise: Option<Box<Shown>>, answer: Option<String>, model: u16 },
    Notices { notices: Notices },
    Graded(Box<Graded>),
    Shared { fragment: String },
    Attempted(Attempt),
}

/// An exercise in one language, as its page shows it.
#[derive(Serialize)]
pub struct Shown {
    /// Under which its answer is stored.
    key: String,
    title: String,
    brief: String,
    allowed: Vec<String>,
    clock: bool,
    /// For each workload.
    given: Vec<String>,
    starter: String,
    hints: Vec<String>,
    solution: String,
    explanation: String,
    file: String,
    /// The version of the language.
    model: u16,
}

#[derive(Serialize)]
struct Graded {
    grade: &'static str,
    headline: Text,
    details: Vec<Text>,
    /// A collapsed section's label, and its sentences.
    more: Option<(Text, Vec<Text>)>,
    /// The editor's marks for errors.
    errors: String,
    run: Option<Counterexample>,
}

#[derive(Serialize)]
struct Counterexample {
    link: String,
    workload: usize,
    /// The number of the first line of the given code.
    given_line: usize,
    /// Steps count from 1, as in an embed's events.
    step: EventIndex,
    marks: BTreeMap<EventIndex, String>,
}

impl Shown {
    pub fn of(key: &str, exercise: &Exercise, file: &str, language: Language) -> Shown {
        let words = |text: &Text| text.in_language(language).to_owned();
        Shown {
            key: key.to_owned(),
            title: words(&exercise.title),
            brief: words(&exercise.brief),
            allowed: exercise.allowed.clone(),
            clock: exercise.clock,
            given: exercise.workloads.iter().map(|workload| exercise.given_with(workload, language)).collect(),
            starter: exercise.starter.clone(),
            hints: exercise.hints.iter().map(words).collect(),
            solution: exercise.solution.clone(),
            explanation: words(&exercise.explanation),
            file: file.to_owned(),
            model: faultline_lang::VERSION,
        }
    }
}

/// Executes an order, and posts each report as JSON.
pub fn answer(order: &str, post: &mut dyn FnMut(String)) {
    let mut report = |report: CourseResponse| post(serde_json::to_string(&report).expect("a report is plain data"));
    let outcome = match serde_json::from_str(order) {
        Ok(Order::Open { link, file, language }) => open(&link, file, language),
        Ok(Order::Grade { file, answer, language }) => grade(&file, &answer, language, &mut report),
        Ok(Order::Notices { source, model }) => Ok(Outcome::Notices { notices: Notices::of(&source, model) }),
        Ok(Order::Share(shared)) => Ok(Outcome::Shared { fragment: shared.to_string() }),
        Ok(Order::Attempt { link, fewest }) => {
            Attempt::of(&link, fewest).map(Outcome::Attempted).map_err(|bad| bad.sentence())
        }
        Err(_) => Err(Text::new("Please reload the page.", "请重新加载页面。")),
    };
    report(outcome.map_or_else(CourseResponse::Refused, CourseResponse::Outcome));
}

fn read(file: &str) -> Result<(Exercise, Grader), Text> {
    let both = Exercise::read(file).and_then(|exercise| Ok((exercise.clone(), Grader::new(exercise)?)));
    both.map_err(|why| say!("This exercise cannot be opened: {why}", "无法打开这道题：{why:#}"))
}

fn open(link: &str, own_file: Option<String>, language: Language) -> Result<Outcome, Text> {
    let Shared { file, answer, model } = Shared::read(link)?;
    let model = model.unwrap_or(FIRST_VERSION);
    let Some(file) = own_file.or(file) else { return Ok(Outcome::Opened { exercise: None, answer, model }) };
    // A pass belongs to exactly one file.
    let key = format!("{:016x}", SipHasher13::new().hash(file.as_bytes()));
    Ok(Outcome::Opened { exercise: Some(Box::new(Shown::of(&key, &read(&file)?.0, &file, language))), answer, model })
}

fn grade(
    file: &str,
    answer: &str,
    language: Language,
    report: &mut dyn FnMut(CourseResponse),
) -> Result<Outcome, Text> {
    let (exercise, grader) = read(file)?;
    let grader = grader.in_language(language);
    let count = exercise.workloads.len();
    let grade = grader.grade_reporting(answer, &mut |workload, percent| {
        let sentence =
            say!("Searching workload {workload} of {count}…", "正在搜索第 {workload} 个测试用例（共 {count} 个）…");
        report(CourseResponse::Progress { percent, sentence });
    });
    let summary = grade.summary();
    let mut graded = Graded {
        grade: grade.word(),
        headline: Text::NONE,
        details: Vec::new(),
        more: None,
        errors: String::new(),
        run: None,
    };
    match &grade {
        Grade::Passed { brief, coverage, scope, cost } => {
            let covered = |(number, covered): (usize, &Text)| {
                say!("Workload {number}: {covered}.", "测试用例 {number}：{covered:#}。")
            };
            graded.headline = Text::new("Passed", "通过");
            graded.details = vec![brief.summary(), cost.beside(grader.reference())];
            graded.more = Some((brief.details(), (1..).zip(coverage).map(covered).chain(scope.clone()).collect()));
        }
        Grade::Failed(failure) => {
            let run = Run::of(Link::read(&failure.link, Catalogue(&[])).map_err(|bad| bad.sentence())?.scenario);
            let words = Words::new(run.scenario.protocol, &run.topology);
            let why = &failure.why;
            let faults = in_sentence(run.scenario.faults.iter().map(|fault| words.fault(fault)));
            graded.headline = say!("Failed: {summary}", "未通过：{summary:#}");
            graded.details = vec![faults, say!("Result: {why}.", "结果：{why:#}。")];
            let counterexample = Counterexample::of(failure, &run, &exercise, language);
            graded.details.extend(counterexample.cited_line(failure, &run));
            graded.details.push(constants(&exercise, failure.workload));
            if run.scenario.faults.iter().filter(|fault| matches!(fault, Fault::Delay { .. })).count() > 1 {
                graded.details.push(REORDERING);
            }
            graded.run = Some(counterexample);
        }
        Grade::Undecided { workload, why, .. } => {
            graded.headline = Text::new(
                "Undecided: no violation was found, but this is not a pass",
                "尚无结论：没有找到反例，但不算通过",
            );
            graded.details = vec![say!("Workload {workload}: {why}", "测试用例 {workload}：{why:#}")];
        }
        Grade::Rejected(errors) => {
            graded.headline = Text::new("Your answer cannot run yet", "你的答案还无法运行");
            graded.details = vec![summary];
            graded.errors = marks::of_errors(errors, language);
        }
    }
    Ok(Outcome::Graded(Box::new(graded)))
}

/// A workload's code, which has the inputs and often the expected results.
fn constants(exercise: &Exercise, workload: usize) -> Text {
    let lines = exercise.workloads[workload - 1].lines().map(str::trim).filter(|line| !line.is_empty());
    let code = lines.map(|line| format!("`{line}`")).collect::<Vec<_>>().join(" ");
    say!("Workload {workload} is {code}", "测试用例 {workload} 是 {code}")
}

impl Counterexample {
    /// The line that the failure names, which says what was expected, and where to find it.
    fn cited_line(&self, failure: &Failure, run: &Run) -> Option<Text> {
        let line = usize::from(run.verdicts.iter().find(|it| it.property.id == failure.property)?.line?);
        let lines: Vec<&str> = run.scenario.protocol.source()?.text().lines().take(line).map(str::trim).collect();
        let code = match lines[..] {
            // The condition is on the line before.
            [.., condition, last @ "return False"] => format!("{condition} {last}"),
            _ => (*lines.get(line.checked_sub(1)?)?).to_owned(),
        };
        Some(if line < self.given_line {
            say!("Line {line} is in your answer: `{code}`", "第 {line} 行在你的答案里：`{code}`")
        } else {
            say!("Line {line} is in the given code: `{code}`", "第 {line} 行在题目给定的代码里：`{code}`")
        })
    }

    fn of(failure: &Failure, run: &Run, exercise: &Exercise, language: Language) -> Counterexample {
        let given = exercise.given_with(&exercise.workloads[failure.workload - 1], language);
        let source = run.scenario.protocol.source().map_or("", |source| source.text());
        let scenes =
            run.scenes().take(MARKED_EVENTS_MAX).chain((failure.at < run.len()).then(|| run.scene(failure.at)));
        Counterexample {
            link: failure.link.clone(),
            workload: failure.workload,
            given_line: 1 + source.trim_end().lines().count().saturating_sub(given.trim_end().lines().count()),
            step: failure.at + 1,
            marks: scenes.map(|scene| (scene.event + 1, marks::of_scene(&scene, &run.topology, language))).collect(),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::listed;
    use serde_json::{Value, json};

    fn last_report(order: Value) -> Value {
        let mut last = String::new();
        answer(&order.to_string(), &mut |report| last = report);
        serde_json::from_str(&last).unwrap()
    }

    #[test]
    fn a_failure_marks_the_lines_of_the_answer_and_of_the_given_code() {
        let listed = listed("charge-once").unwrap();
        let exercise = listed.exercise();
        let language = Language::SimplifiedChinese;
        let report =
            last_report(json!({ "grade": { "file": listed.file, "answer": exercise.starter, "language": language } }));
        let run = &report["outcome"]["run"];
        let marks = run["marks"].as_object().unwrap();
        assert!(marks.values().any(|marks| marks.as_str().unwrap().contains("waiting 3 0 0 api 等待中")), "{marks:?}");

        let failed = marks[&run["step"].to_string()].as_str().unwrap().split("failed ").nth(1).unwrap();
        let line: usize = failed.split(' ').next().unwrap().parse().unwrap();
        let given = exercise.given_with(&exercise.workloads[0], language);
        let statement = given.lines().nth(line - run["given_line"].as_u64().unwrap() as usize).unwrap().trim();
        assert!(statement.starts_with("return is_within(") && given.contains("\"\"\"订单不会被重复扣款"), "{given}");
        assert_eq!(report["outcome"]["details"][2]["en"], format!("Line {line} is in the given code: `{statement}`"));
        assert_eq!(report["outcome"]["details"][3]["en"], r#"Workload 1 is `ORDERS = {"a": 30}`"#);
    }

    #[test]
    fn a_link_opens_its_exercise_or_names_the_mistake() {
        let open = |file: &str| {
            let link = Shared { file: Some(file.to_owned()), ..Shared::default() }.to_string();
            last_report(json!({ "open": { "link": link, "language": Language::English } }))
        };
        let file = listed("charge-once").unwrap().file;
        assert_eq!(open(file)["outcome"]["exercise"]["title"], "Charge each order once");
        let refused = open(&file.replace("class = ", "klass = "));
        assert!(refused["refused"]["en"].as_str().unwrap().contains("line 10: unknown field `klass`"), "{refused}");
    }
}
