//! A search request and its progress.

use super::fix_checks::Fixes;
use super::fixes::{Fix, FixStatus};
use super::{design, saved_run};
use crate::shared::Shared;
use crate::{PlayerState, Route, ScenarioHandle, Section, State};
use faultline_check::Property;
use faultline_check::search::End;
use faultline_figure::ShownRun;
use faultline_scenario::Scenario;
use faultline_scenario::link::Link;
use faultline_search::Request;
use faultline_search::fault_injection::{
    Budget, Counterexample, FAULTS_IN_ALL_MAX, FaultInjectionReport, SearchStatus,
};
use faultline_sim::time::Instant;
use faultline_text::grouped;
use faultline_text::say;
use faultline_text::{Language, Text};
use faultline_worker::work::{Task, TaskResult};

/// A worker task and its context.
#[derive(Clone)]
pub struct SubmittedTask {
    pub task: Task,
    /// The scenario of the task's link.
    pub scenario: Scenario,
    /// Faults are added only after this instant.
    pub from: Option<Instant>,
    /// The current catalogue scenario; a counterexample keeps its question.
    pub scenario_spec: Option<ScenarioHandle>,
    /// The deliberate mistake that is switched on for the search: its parameter and its value.
    pub mistake: Option<(&'static str, &'static str)>,
}

/// The status of a search.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SearchPhase {
    /// In progress.
    InProgress,
    Answered,
    /// Cancelled by the user.
    Stopped,
    /// The worker died, probably out of memory.
    Lost,
}

/// What started a search.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Trigger {
    User,
    /// A change of the settings, the assumptions or the program.
    DesignEdit,
    /// A change of the run's faults. The user is watching its effect, so no counterexample opens by itself.
    FaultEdit,
}

/// A running or finished search.
#[derive(Clone)]
pub struct Inquiry {
    /// A unique ID.
    pub number: u32,
    pub asked: SubmittedTask,
    /// The run on screen when the search started.
    pub run: Shared<ShownRun>,
    /// The phase.
    pub phase: SearchPhase,
    /// The latest report, if any.
    pub answer: Option<TaskResult>,
    /// Elapsed wall-clock time.
    pub took_micros: u64,
    pub trigger: Trigger,
    /// Whether a screen without room for both shows the result rather than the run.
    pub is_in_front: bool,
    pub(super) fixes: Fixes,
    pub(super) is_fix_check: bool,
}

impl SubmittedTask {
    /// Whether the result goes to the strip under the scrubber rather than the panel.
    pub(crate) fn is_for_strip(&self) -> bool {
        matches!(self.task, Task::Reach(..))
    }

    /// A task about the user's own run.
    pub fn about(player: &PlayerState, task: impl FnOnce(&Link) -> Task) -> SubmittedTask {
        let (run, scenario_spec) = design::own_run(player);
        let scenario = &run.scenario;
        let task = task(&Link {
            scenario_spec: scenario_spec.map(|scenario_spec| scenario_spec.0),
            ..Link::of(scenario.clone())
        });
        SubmittedTask { task, scenario: scenario.clone(), from: None, scenario_spec, mistake: None }
    }

    /// The default search of the user's own run for every property, optionally only after an instant.
    pub fn default_search(player: &PlayerState, from: Option<Instant>) -> SubmittedTask {
        let task = |link: &Link| Task::DefaultSearch(Request { from, keeps_going: true, ..Request::of(link) });
        SubmittedTask { from, ..SubmittedTask::about(player, task) }
    }
}

impl Inquiry {
    pub fn is_in_progress(&self) -> bool {
        self.phase == SearchPhase::InProgress
    }

    /// Whether it checks a fix in the background, and is not a search that the user sees.
    pub fn is_fix_check(&self) -> bool {
        self.is_fix_check
    }

    /// The first counterexample. An existing violation counts only if the search switched on a mistake.
    pub fn found(&self) -> Option<&Counterexample> {
        match self.answer.as_ref()? {
            TaskResult::Explored(search_report) if self.asked.mistake.is_some() => {
                search_report.counterexamples.first()
            }
            TaskResult::Explored(search_report) => search_report.new_break(),
            TaskResult::Checked(search_report) => search_report.broken()?.counterexample.as_ref(),
            TaskResult::Searched(report) => Some(&report.headline_violation()?.run),
            _ => None,
        }
    }

    /// The next fix for this property, or else for the first violated one that has a fix.
    pub fn fix(&self, property: Option<&str>) -> Option<&Fix> {
        let fix_of = |id: &str| self.fixes.fix(id);
        let rows = &self.answer.as_ref()?.verdicts()?.rows;
        property.and_then(fix_of).or_else(|| rows.iter().find_map(|row| fix_of(&row.property)))
    }

    /// Whether a fix that [`Inquiry::fix`] returned survives the default search.
    pub fn fix_status(&self, fix: &Fix) -> FixStatus {
        self.fixes.status(fix.property, self.phase)
    }

    /// The first violated property.
    pub fn broken(&self) -> Option<&'static Property> {
        let id = match self.answer.as_ref()? {
            TaskResult::Explored(_) | TaskResult::Searched(_) => &self.found()?.property,
            TaskResult::Checked(report) => &report.broken()?.property,
            _ => return None,
        };
        self.property(id)
    }

    /// The property of that ID.
    pub fn property(&self, id: &str) -> Option<&'static Property> {
        self.asked.scenario.property(id).ok()
    }

    /// What the first counterexample needs, in a sentence.
    pub fn little(&self) -> Option<Text> {
        let found = self.found()?;
        let by_mistake = found.added.is_empty() && found.order.is_none() && self.asked.mistake.is_some();
        Some(if by_mistake { MISTAKE_ALONE } else { found.sentence() })
    }

    /// The result in a sentence; `None` while the search runs.
    pub fn said(&self) -> Option<Text> {
        Some(match (self.phase, &self.answer) {
            (SearchPhase::InProgress, _) => return None,
            (SearchPhase::Answered, Some(answer)) => self.describe_result(answer),
            (SearchPhase::Stopped, Some(TaskResult::Explored(report))) => {
                let already = self.broken_already(report);
                let stopped = report.stopped();
                say!("{already}{stopped}", "{}{}", already.zh, stopped.zh)
            }
            (SearchPhase::Stopped, Some(answer)) => stopped(answer),
            (SearchPhase::Stopped, None) => {
                Text::new("Incomplete: stopped before the first run", "搜索未完成：尚未开始运行就已停止")
            }
            (SearchPhase::Answered | SearchPhase::Lost, _) => LOST,
        })
    }

    /// A sentence listing the run's existing violations; empty if there are none.
    pub fn broken_already(&self, report: &FaultInjectionReport) -> Text {
        if self.asked.mistake.is_some() {
            return Text::same("");
        }
        let titles: Vec<&Text> = report.broken_already().filter_map(|id| Some(&self.property(id)?.title)).collect();
        if titles.is_empty() {
            return Text::same("");
        }
        let joined = |language| titles.iter().map(|title| title.in_language(language)).collect::<Vec<_>>();
        let en = joined(Language::English).join("”, “");
        let zh = joined(Language::SimplifiedChinese).join("”、“");
        say!("Your run already violates “{en}”. ", "本次运行已违反“{zh}”。")
    }

    fn describe_result(&self, answer: &TaskResult) -> Text {
        let broken = self.broken().map(|property| &property.title);
        match (answer, broken) {
            (TaskResult::Explored(search_report), Some(title)) => {
                let already = self.broken_already(search_report);
                let size = self.little().unwrap_or(Text::same(""));
                say!(
                    "{already}Counterexample found: “{title}” is violated. {size}.",
                    "{}找到反例：“{}”被违反。{}。",
                    already.zh,
                    title.zh,
                    size.zh
                )
            }
            (TaskResult::Checked(search_report), Some(title)) => {
                let sentence = &search_report.sentence;
                say!(
                    "Counterexample found: “{title}” is violated. {sentence}.",
                    "找到反例，违反了“{}”。{}。",
                    title.zh,
                    sentence.zh
                )
            }
            (TaskResult::Explored(search_report), None) => {
                let already = self.broken_already(search_report);
                let covered = &search_report.sentence;
                say!("{already}{covered}", "{}{}", already.zh, covered.zh)
            }
            (TaskResult::Checked(search_report), None) => search_report.sentence.clone(),
            (TaskResult::Searched(report), _) => report.brief.result.clone(),
            (TaskResult::Swept(grid), _) => grid.summary(),
            (TaskResult::Mutated(report), _) => report.summary(),
            (TaskResult::Sampled(results), _) => results.sentence(),
            (TaskResult::LoadTested(report), _) => report.sentence(),
            (TaskResult::Reached(_), _) => {
                Text::new("Found the minimum fault count for every key event", "已算出每个关键事件所需的最少故障数")
            }
            // Only their own pages request these.
            (TaskResult::Table(_) | TaskResult::Studied(_), _) => Text::NONE,
        }
    }

    /// The default search with a larger budget, if this one has run out of it.
    pub fn longer(&self) -> Option<SubmittedTask> {
        let Task::DefaultSearch(request) = &self.asked.task else { return None };
        let TaskResult::Searched(report) = self.answer.as_ref()? else { return None };
        let task = report.can_go_further.then(|| Task::DefaultSearch(request.clone().longer()))?;
        Some(SubmittedTask { task, ..self.asked.clone() })
    }

    /// The same search with one more fault, if this one was exhaustive.
    pub fn one_more(&self) -> Option<SubmittedTask> {
        let more = |covered: u8| covered.checked_add(1).filter(|more| *more <= FAULTS_IN_ALL_MAX);
        let mut task = self.asked.task.clone();
        match (self.answer.as_ref()?, &mut task) {
            (TaskResult::Explored(report), Task::SearchFaults(question)) if report.status == SearchStatus::Covered => {
                question.at_most = Some(more(report.covered?)?);
            }
            (TaskResult::Checked(report), Task::SearchOrders(question))
                if report.end == Some(End::Complete)
                    && report.broken().is_none()
                    && question.faults.as_deref() != Some(Budget::NONE) =>
            {
                question.at_most = Some(more(question.at_most?)?);
            }
            _ => return None,
        }
        Some(SubmittedTask { task, ..self.asked.clone() })
    }
}

const MISTAKE_ALONE: Text = Text::new("The mistake alone is enough", "即使不注入故障，这处错误也会导致性质不成立");

const LOST: Text = Text::new(
    "The search ended without a result, probably because it ran out of memory. Try fewer faults or fault types.",
    "搜索异常结束，可能是浏览器内存不足。请减少故障的数量或类型。",
);

/// The summary of a cancelled search.
fn stopped(answer: &TaskResult) -> Text {
    match answer {
        TaskResult::Explored(search_report) => search_report.stopped(),
        TaskResult::Checked(search_report) => {
            let states = grouped(search_report.states);
            let depth = search_report.depth;
            say!(
                "Incomplete: stopped after {states} states at depth {depth}; no violation so far",
                "搜索未完成：停止时已搜索 {states} 个状态，深度为 {depth}；暂未发现反例"
            )
        }
        TaskResult::Searched(report) => report.cancelled(),
        TaskResult::Swept(grid) => grid.summary(),
        TaskResult::Mutated(report) => report.summary(),
        TaskResult::Sampled(results) => {
            let so_far = results.sentence();
            say!("Incomplete: {so_far}", "抽样未完成：{}", so_far.zh)
        }
        TaskResult::LoadTested(report) => report.stopped(),
        TaskResult::Reached(_) => {
            Text::new("Incomplete: stopped with some key events not yet searched", "搜索已中止，部分关键事件尚未覆盖")
        }
        TaskResult::Table(_) | TaskResult::Studied(_) => Text::NONE,
    }
}

/// Starts a search and cancels any running one. The strip and the panel each keep their own result.
pub fn begin(state: &mut State, asked: SubmittedTask) {
    // A search from the front page continues on the scenario's page.
    if state.route == Route::Front {
        state.route = Route::Scenario;
        state.visits += 1;
    }
    if !asked.is_for_strip() {
        saved_run::leave(state);
        let player = &mut state.player;
        player.leave();
        if player.playing {
            player.pause();
        }
        match asked.task {
            Task::DefaultSearch(_) => player.close_drawer(),
            _ => player.section = Some(Section::Explore),
        }
    }
    start(state, asked, Trigger::User, true);
}

pub(super) fn start(state: &mut State, asked: SubmittedTask, trigger: Trigger, is_in_front: bool) {
    if in_progress(state).is_some_and(|running| running.asked.is_for_strip() != asked.is_for_strip()) {
        stop(state);
    }
    // The count of actions keeps it apart from a search that has been closed.
    let known = [state.inquiry.as_ref(), state.strip.as_ref(), fix_check(state)].into_iter().flatten();
    let number = known.map(|inquiry| inquiry.number.wrapping_add(1)).fold(state.acts, u32::max);
    let inquiry = Inquiry {
        number,
        asked,
        run: state.player.run.clone(),
        phase: SearchPhase::InProgress,
        answer: None,
        took_micros: 0,
        trigger,
        is_in_front,
        fixes: Fixes::default(),
        is_fix_check: false,
    };
    put(state, inquiry);
}

/// Chooses between the default search's result and the run, where only one fits.
pub(super) fn bring_to_front(state: &mut State, is_in_front: bool) {
    let Some(inquiry) = state.default_search() else { return };
    state.inquiry = Some(Shared::new(Inquiry { is_in_front, ..(**inquiry).clone() }));
    if is_in_front {
        state.player.close_drawer();
    }
}

/// The running search, if any.
pub fn in_progress(state: &State) -> Option<&Shared<Inquiry>> {
    [&state.inquiry, &state.strip].into_iter().flatten().find(|inquiry| inquiry.is_in_progress())
}

/// The search for the worker: the user's, or else the check of a fix.
pub fn for_worker(state: &State) -> Option<&Shared<Inquiry>> {
    in_progress(state).or_else(|| fix_check(state))
}

fn fix_check(state: &State) -> Option<&Shared<Inquiry>> {
    state.inquiry.as_ref()?.fixes.search()
}

/// Records a report from the running search.
pub fn hear(state: &mut State, answer: TaskResult, done: bool, took_micros: u64) {
    let Some(inquiry) = in_progress(state) else { return };
    let phase = if done { SearchPhase::Answered } else { SearchPhase::InProgress };
    let mut inquiry = Inquiry { phase, took_micros, ..(**inquiry).clone() };
    if let TaskResult::Searched(report) = &answer {
        for found in report.verdicts.rows.iter().filter_map(|row| row.counterexample.as_ref()) {
            if !inquiry.fixes.has(&found.property)
                && let Some(opening) = inquiry.opening_of(found)
            {
                inquiry.fixes.add(&opening, &state.player.history);
            }
        }
    }
    inquiry.answer = Some(answer);
    put(state, inquiry);
}

/// Ends the running search without a result.
pub fn end(state: &mut State, phase: SearchPhase) {
    let Some(inquiry) = in_progress(state) else { return };
    let inquiry = Inquiry { phase, ..(**inquiry).clone() };
    put(state, inquiry);
}

/// Cancels the running search.
pub fn stop(state: &mut State) {
    end(state, SearchPhase::Stopped);
}

fn put(state: &mut State, inquiry: Inquiry) {
    let said = inquiry.said();
    let slot = if inquiry.asked.is_for_strip() { &mut state.strip } else { &mut state.inquiry };
    *slot = Some(Shared::new(inquiry));
    if let Some(said) = said {
        state.say(said);
    }
}
