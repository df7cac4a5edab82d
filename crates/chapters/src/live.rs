//! A chapter's in-browser computations: searches and task checking. The worker takes an [`Order`] as JSON and responds
//! with [`ChapterResponse`]s; `static/chapter/worker.js` is the client.

use super::{Search, asking};
use faultline_check::Verdict;
use faultline_figure::ShownRun;
use faultline_link::parsing::Read;
use faultline_picture::thumbnail::Thumbnail;
use faultline_scenario::Scenario;
use faultline_scenario::catalogue::Catalogue;
use faultline_scenario::link::{Link, Position};
use faultline_scenario::notation::Notation;
use faultline_scenario::untriggered::{untriggered, warning};
use faultline_scenario::window::told;
use faultline_scenario::words::Words;
use faultline_search::Search as _;
use faultline_search::default_search::{Coverage, DefaultSearchReport, ExplainedCounterexample};
use faultline_search::fault_injection;
use faultline_search::fault_injection::{Counterexample, FaultInjectionReport, SearchStatus, in_words};
use faultline_search::verdicts::{ASSUMPTIONS, BEYOND, Beyond, NOT_CHECKED, Row, Verdicts};
use faultline_search::{Request, default_search};
use faultline_sim::driver::Limits;
use faultline_sim::fault::Fault;
use faultline_text::Text;
use faultline_text::say;
use faultline_text::{counted, grouped};
use serde::{Deserialize, Serialize};

/// A search draws at most this many of the runs that it tries.
pub const PICTURES_MAX: u64 = 36;

/// How often in its budget the default search looks whether it has a violation beyond the assumptions.
const LOOKS_BEYOND: u64 = 16;

/// A thumbnail has room for this many events.
const DRAWN_EVENTS_MAX: u32 = 600;

/// A request to the worker.
#[derive(Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Order<'a> {
    /// Runs a search and draws one run in every `draw_every`; none if that is 0.
    Search {
        #[serde(borrow)]
        search: Search<'a>,
        draw_every: u64,
    },
    /// Checks whether the run of a link solves a task; see [`super::Task`].
    Check { task: Search<'a>, barred: Vec<&'a str>, link: &'a str },
}

/// A response from the worker. All but `Tried` and `Progress` are final.
#[derive(Serialize)]
#[serde(rename_all = "lowercase")]
pub enum ChapterResponse {
    Tried(StartedRun),
    /// How much of its budget the default search has used.
    Progress {
        percent: u8,
        sentence: Text,
    },
    Outcome(Outcome),
    /// The request is invalid.
    Refused(Text),
}

/// A run that a search has begun.
#[derive(Serialize)]
pub struct StartedRun {
    pub link: String,
    pub faults: Text,
    /// An SVG element.
    pub picture: String,
    /// The search's progress.
    pub progress: Text,
}

/// The result of a search, or of an attempt at a task.
#[derive(Serialize)]
pub struct Outcome {
    /// Whether the property is violated; for a task, within its rules.
    pub broken: bool,
    pub headline: Text,
    /// The counterexample's faults, or what was covered.
    pub detail: Text,
    /// The run that was found or checked, paused at the deciding event.
    pub link: Option<String>,
    pub runs: u64,
    /// Whether the result must not reassure: the search was cut off, or it found only lesser violations.
    pub inconclusive: bool,
    /// The default search's verdict on each property, the chapter's own first.
    pub verdicts: Vec<VerdictLine>,
    /// What the default search covered: its title, and its [`sections`].
    pub coverage: Option<(Text, Vec<Section>)>,
}

/// A [`Row`] as a chapter shows it.
#[derive(Serialize)]
pub struct VerdictLine {
    verdict: &'static str,
    sign: &'static str,
    title: Text,
    detail: Text,
}

impl VerdictLine {
    fn of(Row { verdict, title, detail, .. }: &Row) -> VerdictLine {
        VerdictLine { verdict: verdict.word(), sign: verdict.sign(), title: title.clone(), detail: detail.clone() }
    }
}

type Section = (Text, Vec<(Text, Text)>);

/// Executes a JSON request and posts each report as JSON.
pub fn answer(order: &str, catalogue: Catalogue, post: &mut dyn FnMut(String)) {
    let mut report = |report: ChapterResponse| post(serde_json::to_string(&report).expect("a report is plain data"));
    let outcome = match serde_json::from_str(order) {
        Ok(Order::Search { search, draw_every }) => reporting(&search, catalogue, draw_every, &mut report),
        Ok(Order::Check { task, barred, link }) => check_task(task, &barred, link, catalogue),
        Err(_) => return report(ChapterResponse::Refused(Text::new("Please reload the page.", "请重新加载页面。"))),
    };
    report(outcome.map_or_else(|bad| ChapterResponse::Refused(bad.sentence()), ChapterResponse::Outcome));
}

/// The whole search; see [`Order::Search`].
pub fn outcome(
    asked: &Search,
    catalogue: Catalogue,
    draw_every: u64,
    draw: &mut dyn FnMut(StartedRun),
) -> Read<Outcome> {
    reporting(asked, catalogue, draw_every, &mut |report| {
        if let ChapterResponse::Tried(tried) = report {
            draw(tried);
        }
    })
}

fn reporting(
    asked: &Search,
    catalogue: Catalogue,
    draw_every: u64,
    post: &mut dyn FnMut(ChapterResponse),
) -> Read<Outcome> {
    if asked.faults.is_empty() {
        return by_default_search(asked, catalogue, draw_every > 0, post);
    }
    if asked.faults == Search::ONLY_THE_RUN {
        return Ok(Outcome::of_run(asking(asked.run, asked.property, catalogue)?));
    }
    let request = Request {
        properties: vec![asked.property.to_owned()],
        faults: Some(asked.faults.to_owned()),
        at_most: Some(asked.at_most),
        ..Request::of(&asking(asked.run, asked.property, catalogue)?)
    };
    let mut search = fault_injection::Search::new(request.parameters(catalogue)?);
    let mut drawn = 0;
    while search.run_slice(1) == SearchStatus::Searching {
        if draw_every > 0 && search.runs() >= drawn + draw_every {
            drawn = search.runs();
            let progress = search.progress();
            let sentence = progress.sentence(search.parameters(), 0);
            post(ChapterResponse::Tried(StartedRun::of(&search.parameters().scenario, &progress.trying, sentence)));
        }
    }
    Ok(Outcome::of(&search))
}

/// Its length is not known in advance, so ever fewer of its runs are drawn. A chapter may be about what its protocol does
/// not tolerate, such as a coordinator that stays down, so a violation beyond the assumptions soon ends it too.
fn by_default_search(
    asked: &Search,
    catalogue: Catalogue,
    draws: bool,
    post: &mut dyn FnMut(ChapterResponse),
) -> Read<Outcome> {
    let request = Request::of(&asking(asked.run, asked.property, catalogue)?);
    let mut search = default_search::Search::new(&request, catalogue)?;
    let beyond = |verdicts: &Verdicts| {
        verdicts.beyond.iter().find(|beyond| beyond.counterexample.property == asked.property).cloned()
    };
    let mut pictures = 0;
    let mut next = 0;
    let mut looks = 1;
    let mut reported = None;
    while !search.advance(1) {
        let percent = search.percent_spent();
        if reported.replace(percent) != Some(percent) {
            post(ChapterResponse::Progress { percent, sentence: search.report().summary });
        }
        if search.steps() >= looks * (request.steps_max / LOOKS_BEYOND) {
            looks += 1;
            if beyond(&search.verdicts()).is_some() {
                search.stop();
            }
        }
        if draws && pictures < PICTURES_MAX && search.runs() >= next {
            pictures += 1;
            next = search.runs() + search.runs() / 4 + 1;
            post(ChapterResponse::Tried(StartedRun::of(search.scenario(), search.latest(), search.report().summary)));
        }
    }
    let report = search.report();
    let inside = report.answer.as_ref().or(report.already.first());
    let beyond = beyond(&report.verdicts).filter(|_| inside.is_none());
    let (shown, headline) = match (inside, &beyond) {
        (Some(ExplainedCounterexample { run, violation, .. }), _) => {
            (Some(run), say!("Counterexample found. {violation}.", "找到反例：{violation:#}。"))
        }
        (None, Some(Beyond { counterexample, sentence })) => {
            (Some(counterexample), say!("{BEYOND}: {sentence}", "{BEYOND:#}：{sentence:#}"))
        }
        (None, None) => (None, report.summary.clone()),
    };
    Ok(Outcome {
        broken: shown.is_some(),
        headline,
        detail: shown.map_or(Text::NONE, |found| explained(found, search.scenario())),
        link: shown.map(|found| found.link.clone()),
        runs: report.runs,
        inconclusive: !report.is_complete() || report.has_violation(),
        verdicts: report.verdicts.rows.iter().map(VerdictLine::of).collect(),
        coverage: Some((Coverage::TITLE, sections(&report))),
    })
}

/// The scope of the verdicts, then the coverage of the timed runs.
fn sections(report: &DefaultSearchReport) -> Vec<Section> {
    let Verdicts { assumptions, beyond, left_out, notes, .. } = &report.verdicts;
    let scope = (assumptions.iter().chain(notes).map(|text| (ASSUMPTIONS, text.clone())))
        .chain(beyond.iter().map(|found| (BEYOND, found.sentence.clone())))
        .chain(left_out.iter().map(|what| (NOT_CHECKED, what.clone())));
    [(Text::new("Scope", "适用范围"), scope.collect())].into_iter().chain(report.coverage.sections()).collect()
}

impl StartedRun {
    fn of(scenario: &Scenario, added: &[Fault], progress: Text) -> StartedRun {
        let mut scenario = scenario.clone();
        scenario.faults.extend_from_slice(added);
        let run = ShownRun::within(scenario, Limits { events_max: DRAWN_EVENTS_MAX, ..Limits::default() });
        let words = Words::new(run.scenario.protocol, &run.topology);
        StartedRun {
            faults: joined(added.iter().map(|fault| words.fault(fault))),
            picture: Thumbnail::of(&run).svg(),
            progress,
            link: Link::of(run.scenario.clone()).to_string(),
        }
    }
}

impl Outcome {
    /// The verdict of one run, which opens at its decisive event.
    fn of_run(link: Link) -> Outcome {
        let run = ShownRun::of(link.scenario.clone());
        let result = run.asked().expect("a table's protocol has properties");
        let (broken, detail) = match &result.verdict {
            Verdict::Violated { why, .. } | Verdict::NotYet { why } => {
                (true, say!("Result: {why}.", "结果：{why:#}。"))
            }
            Verdict::Holds | Verdict::NotSeen => (false, Text::NONE),
        };
        Outcome {
            broken,
            headline: run.verdict_text(result, run.len().saturating_sub(1)).clone(),
            detail,
            link: Some(link.to_string()),
            runs: 1,
            inconclusive: false,
            verdicts: Vec::new(),
            coverage: None,
        }
    }

    fn of(search: &fault_injection::Search) -> Outcome {
        let FaultInjectionReport { status, runs, open, sentence, counterexamples, .. } =
            FaultInjectionReport::of(search);
        let parameters = search.parameters();
        let counted = counted(runs, "run");
        let grouped = grouped(runs);
        let says = &parameters.properties[0].text;
        let Some(found) = counterexamples.into_iter().next() else {
            let headline = say!("Inconclusive after {counted}", "已运行 {grouped} 次，尚无结论");
            let held = &says.held;
            let is_decided = status == SearchStatus::Covered && open.is_empty();
            let headline = if is_decided {
                say!("{counted} checked. {held}", "已检查 {grouped} 次运行：{}", held.zh)
            } else {
                headline
            };
            return Outcome {
                broken: false,
                headline,
                detail: sentence,
                link: None,
                runs,
                inconclusive: !is_decided,
                verdicts: Vec::new(),
                coverage: None,
            };
        };
        let broken = &says.broken;
        let detail = explained(&found, &parameters.scenario);
        let headline = say!("Found in run {grouped}. {broken}", "第 {grouped} 次运行找到反例：{}", broken.zh);
        Outcome {
            broken: true,
            headline,
            detail,
            link: Some(found.link),
            runs,
            inconclusive: false,
            verdicts: Vec::new(),
            coverage: None,
        }
    }
}

/// A counterexample's faults, the scenario's own first, and its cause.
fn explained(found: &Counterexample, scenario: &Scenario) -> Text {
    let topology = scenario.protocol.topology(&scenario.values);
    let words = Words::new(scenario.protocol, &topology);
    let own = scenario.faults.iter().map(|fault| words.fault(fault));
    let faults = joined(own.chain(in_words(&found.added, scenario)));
    let why = &found.why;
    say!("{faults}. Result: {why}.", "{}。结果：{}。", faults.zh, why.zh)
}

/// Faults in one sentence.
fn joined(faults: impl Iterator<Item = Text>) -> Text {
    let all = faults.reduce(|all, next| say!("{all}. {next}", "{}；{}", all.zh, next.zh));
    all.unwrap_or(Text::new("No additional faults", "未注入其他故障"))
}

/// The title of a property that an attempt violates and the task's own run does not.
fn other_violation(attempt: &ShownRun, given: &Scenario) -> Option<&'static Text> {
    let violated = |run: &ShownRun| {
        let verdicts = run.verdicts.iter().filter(|result| matches!(result.verdict, Verdict::Violated { .. }));
        verdicts.map(|result| result.property).collect::<Vec<_>>()
    };
    let before = violated(&ShownRun::of(given.clone()));
    let new = violated(attempt).into_iter().find(|property| before.iter().all(|known| known.id != property.id));
    new.map(|property| &property.title)
}

/// Checks whether the run of a link solves a task. If not, the headline says why.
pub fn check_task(task: Search, barred: &[&str], link: &str, catalogue: Catalogue) -> Read<Outcome> {
    let given = asking(task.run, task.property, catalogue)?.scenario;
    let mut link = Link::read(link, catalogue)?;
    link.scenario.about.clone_from(&given.about);
    let run = ShownRun::of(link.scenario.clone());
    let result = run.asked().expect("the task's protocol has properties");
    let last = run.len().saturating_sub(1);
    let (breaks, at) = match result.verdict {
        Verdict::Violated { at, .. } => (true, at),
        Verdict::NotYet { .. } => (true, last),
        Verdict::Holds | Verdict::NotSeen => (false, last),
    };
    let notation = Notation::new(given.protocol, &run.topology);
    let counts = |fault: &&Fault| !given.faults.contains(fault) && !matches!(fault, Fault::Restart { .. });
    let added: Vec<String> = run.scenario.faults.iter().filter(counts).map(|fault| notation.write(fault)).collect();
    let is_barred = |fault: &str| fault.split_once('=').is_some_and(|(key, _)| barred.contains(&key));
    let missed = untriggered(&run).find(counts).filter(|_| !breaks);
    let title = &result.property.title;
    let failure = match &added[..] {
        _ if missed.is_some() => Some(Text::new("one of the faults was never triggered", "有注入的故障未被触发")),
        _ if !breaks => Some(say!("“{title}” still holds", "“{title:#}”仍然成立")),
        [fault] if is_barred(fault) => {
            Some(Text::new("this task needs another kind of fault", "本题不允许用这种故障，请换一种"))
        }
        [_] => None,
        _ => Some(Text::new("the violation must come from a single fault", "本题要求只注入一个故障")),
    };
    let solved = failure.is_none();
    let headline =
        failure.map_or(Text::new("Solved", "挑战成功"), |why| say!("Not yet: {why}", "尚未成功：{why:#}"));
    let faults = joined(in_words(&added, &given).into_iter());
    let says = run.verdict_text(result, last);
    let says = say!("{faults}. {says}", "{}。{}", faults.zh, says.zh);
    let detail = match told(&run).filter(|_| at == last) {
        Some(window) => say!("{says}. {window}", "{}。{}", says.zh, window.zh),
        None => says,
    };
    let detail = match (missed, other_violation(&run, &given).filter(|_| !breaks)) {
        (Some(fault), _) => warning(&run, fault),
        (None, Some(other)) => {
            let detail = detail.without_full_stop();
            say!("{detail}. The run violates “{other}” instead.", "{detail:#}。被违反的是另一条性质：“{other:#}”。")
        }
        (None, None) => detail,
    };
    let link = link.sharing(&run, Some(Position::of(&run.trace, at))).to_string();
    Ok(Outcome {
        broken: solved,
        headline,
        detail,
        link: Some(link),
        runs: 1,
        inconclusive: false,
        verdicts: Vec::new(),
        coverage: None,
    })
}
