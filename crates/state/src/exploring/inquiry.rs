//! What was asked of a search, and what is known of the answer.

use crate::shared::Shared;
use crate::{Bench, EntryHandle, Place, Section, State};
use faultline_check::Property;
use faultline_check::search::End;
use faultline_scenario::Scenario;
use faultline_scenario::default_search::Request;
use faultline_scenario::fault_search::{Account, Break, FAULTS_IN_ALL_MAX, Standing, grouped};
use faultline_scenario::link::Link;
use faultline_scenario::run::Run;
use faultline_sim::time::Instant;
use faultline_text::say;
use faultline_text::{Language, Text};
use faultline_worker::work::{Answer, Task};

/// A task, with what it is about.
#[derive(Clone)]
pub struct Asked {
    pub task: Task,
    /// The scenario that the task's link says.
    pub scenario: Scenario,
    /// Faults are added only after this instant.
    pub from: Option<Instant>,
    /// The catalogue scenario that stands on the page: what is found keeps its question.
    pub entry: Option<EntryHandle>,
    /// The deliberate mistake that is switched on for the search: its parameter and its value.
    pub mistake: Option<(&'static str, &'static str)>,
}

/// Where a search has got to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Course {
    UnderWay,
    Answered,
    /// By the visitor.
    Stopped,
    /// Whoever searched is gone: the browser gave it no more memory.
    Lost,
}

/// A search that was asked for.
#[derive(Clone)]
pub struct Inquiry {
    /// No other has it.
    pub number: u32,
    pub asked: Asked,
    /// What was on the screen then.
    pub run: Shared<Run>,
    pub course: Course,
    /// The latest that was heard; nothing was at first.
    pub answer: Option<Answer>,
    /// How long it has taken, in real microseconds.
    pub took_micros: u64,
}

impl Asked {
    /// Whether it is asked for the strip under the scrubber, not for the section.
    pub fn is_for_strip(&self) -> bool {
        matches!(self.task, Task::Reach(..))
    }

    /// A task about the run on the screen.
    pub fn about(bench: &Bench, task: impl FnOnce(&Link) -> Task) -> Asked {
        let scenario = bench.run.scenario.clone();
        let task = task(&Link { entry: bench.entry.map(|entry| entry.0), ..Link::of(scenario.clone()) });
        Asked { task, scenario, from: None, entry: bench.entry, mistake: None }
    }

    /// The default search of the run on the screen: of all of it, or after an instant.
    pub fn default_search(bench: &Bench, from: Option<Instant>) -> Asked {
        let task = |link: &Link| Task::DefaultSearch(Request { from, ..Request::of(link) });
        Asked { from, ..Asked::about(bench, task) }
    }
}

impl Inquiry {
    pub fn is_under_way(&self) -> bool {
        self.course == Course::UnderWay
    }

    /// The first break that was found. A run that is broken already is none, but for one with a mistake that the visitor's
    /// run has not.
    pub fn found(&self) -> Option<&Break> {
        match self.answer.as_ref()? {
            Answer::Explored(account) if self.asked.mistake.is_some() => account.breaks.first(),
            Answer::Explored(account) => account.new_break(),
            Answer::Checked(account) => account.broken()?.opens.as_ref(),
            Answer::Searched(report) => Some(&report.headline_violation()?.run),
            _ => None,
        }
    }

    /// The property that was broken first.
    pub fn broken(&self) -> Option<&'static Property> {
        let id = match self.answer.as_ref()? {
            Answer::Explored(_) | Answer::Searched(_) => &self.found()?.property,
            Answer::Checked(account) => &account.broken()?.property,
            _ => return None,
        };
        self.property(id)
    }

    /// The property of that id.
    pub fn property(&self, id: &str) -> Option<&'static Property> {
        self.asked.scenario.property(id).ok()
    }

    /// How little the first break takes.
    pub fn little(&self) -> Option<Text> {
        let found = self.found()?;
        let by_mistake = found.added.is_empty() && found.order.is_none() && self.asked.mistake.is_some();
        Some(if by_mistake { MISTAKE_ALONE } else { found.sentence() })
    }

    /// The answer in a sentence; none while it is searched for.
    pub fn said(&self) -> Option<Text> {
        Some(match (self.course, &self.answer) {
            (Course::UnderWay, _) => return None,
            (Course::Answered, Some(answer)) => self.answered(answer),
            (Course::Stopped, Some(Answer::Explored(account))) => {
                let (already, stopped) = (self.broken_already(account), account.stopped());
                say!("{already}{stopped}", "{}{}", already.zh, stopped.zh)
            }
            (Course::Stopped, Some(answer)) => stopped(answer),
            (Course::Stopped, None) => {
                Text::new("Incomplete: stopped before the first run", "搜索未完成：尚未开始运行就已停止")
            }
            (Course::Answered | Course::Lost, _) => LOST,
        })
    }

    /// What the run breaks by itself, in a sentence; nothing if it breaks nothing.
    pub fn broken_already(&self, account: &Account) -> Text {
        if self.asked.mistake.is_some() {
            return Text::same("");
        }
        let titles: Vec<&Text> = account.broken_already().filter_map(|id| Some(&self.property(id)?.title)).collect();
        if titles.is_empty() {
            return Text::same("");
        }
        let joined = |language| titles.iter().map(|title| title.in_language(language)).collect::<Vec<_>>();
        let (en, zh) = (joined(Language::English).join("”, “"), joined(Language::SimplifiedChinese).join("”、“"));
        say!("Your run breaks “{en}” without a further fault. ", "你的运行无需再加故障就已违反“{zh}”。")
    }

    fn answered(&self, answer: &Answer) -> Text {
        let broken = self.broken().map(|property| &property.title);
        match (answer, broken) {
            (Answer::Explored(account), Some(title)) => {
                let already = self.broken_already(account);
                let little = self.little().unwrap_or(Text::same(""));
                say!(
                    "{already}It can: “{title}” is violated. {little}.",
                    "{}会：“{}”被违反。{}。",
                    already.zh,
                    title.zh,
                    little.zh
                )
            }
            (Answer::Checked(account), Some(title)) => {
                let sentence = &account.sentence;
                say!("It can: “{title}” is violated. {sentence}.", "会：“{}”被违反。{}。", title.zh, sentence.zh)
            }
            (Answer::Explored(account), None) => {
                let (already, covered) = (self.broken_already(account), &account.sentence);
                say!("{already}{covered}", "{}{}", already.zh, covered.zh)
            }
            (Answer::Checked(account), None) => account.sentence.clone(),
            (Answer::Searched(report), _) => report.summary.clone(),
            (Answer::Swept(grid), _) => grid.summary(),
            (Answer::Sampled(survey), _) => survey.sentence(),
            (Answer::LoadTested(report), _) => report.sentence(),
            (Answer::Reached(_), _) => {
                Text::new("How few faults suffice is known for every beat", "每个关键步需要的最少故障数已全部算出")
            }
            // Their own pages ask for these.
            (Answer::Table(_) | Answer::Studied(_), _) => Text::NONE,
        }
    }

    /// The same question with one fault more, where everything with fewer was tried.
    pub fn one_more(&self) -> Option<Asked> {
        let more = |covered: u8| covered.checked_add(1).filter(|more| *more <= FAULTS_IN_ALL_MAX);
        let mut task = self.asked.task.clone();
        match (self.answer.as_ref()?, &mut task) {
            (Answer::Explored(account), Task::SearchFaults(question)) if account.standing == Standing::Covered => {
                question.at_most = Some(more(account.covered?)?);
            }
            (Answer::Checked(account), Task::SearchOrders(question))
                if account.end == Some(End::Complete) && account.broken().is_none() && !question.faults.is_empty() =>
            {
                question.at_most = Some(more(question.at_most?)?);
            }
            _ => return None,
        }
        Some(Asked { task, ..self.asked.clone() })
    }
}

const MISTAKE_ALONE: Text = Text::new("The mistake alone is enough", "仅这一处错误就够了，无需任何故障");

const LOST: Text = Text::new(
    "The search ended without an answer, most likely because the browser gave it no more memory. Ask for fewer faults, or fewer kinds.",
    "搜索中途结束，没有得到答案，多半是浏览器没有更多内存可用。请减少故障的个数或种类。",
);

/// Where a search stood when the visitor stopped it.
fn stopped(answer: &Answer) -> Text {
    match answer {
        Answer::Explored(account) => account.stopped(),
        Answer::Checked(account) => {
            let (states, depth) = (grouped(account.states), account.depth);
            say!(
                "Incomplete: stopped after {states} states, on level {depth}; nothing broke so far",
                "搜索未完成：已停止，共 {states} 个状态，到第 {depth} 层；目前没有发现问题"
            )
        }
        Answer::Searched(report) => report.cancelled(),
        Answer::Swept(grid) => grid.summary(),
        Answer::Sampled(survey) => {
            let so_far = survey.sentence();
            say!("Incomplete: {so_far}", "抽样未完成：{}", so_far.zh)
        }
        Answer::LoadTested(report) => report.stopped(),
        Answer::Reached(_) => Text::new(
            "Incomplete: stopped before every key step was searched",
            "搜索未完成：已停止，部分关键步尚未搜索",
        ),
        Answer::Table(_) | Answer::Studied(_) => Text::NONE,
    }
}

/// A new search in place of the one before: of what is asked for the strip, the section keeps its answer, and the other
/// way round; but only one goes on at a time.
pub fn begin(state: &mut State, asked: Asked) {
    stop(state);
    // Whoever asks on the front page goes on with the run on a page of its own.
    if state.place == Place::Front {
        state.place = Place::Scenario;
        state.visits += 1;
    }
    let numbers = [&state.inquiry, &state.strip].into_iter().flatten().map(|inquiry| inquiry.number);
    let number = numbers.max().map_or(0, |number| number.wrapping_add(1));
    let for_strip = asked.is_for_strip();
    let run = state.bench.run.clone();
    let inquiry = Inquiry { number, asked, run, course: Course::UnderWay, answer: None, took_micros: 0 };
    if for_strip {
        state.strip = Some(Shared::new(inquiry));
    } else {
        state.bench.touch();
        state.bench.playing = false;
        state.bench.section = Some(Section::Explore);
        state.inquiry = Some(Shared::new(inquiry));
    }
}

/// The search that goes on, if one does.
pub fn under_way(state: &State) -> Option<&Shared<Inquiry>> {
    [&state.inquiry, &state.strip].into_iter().flatten().find(|inquiry| inquiry.is_under_way())
}

/// What is known of the search that goes on.
pub fn hear(state: &mut State, answer: Answer, done: bool, took_micros: u64) {
    let Some(inquiry) = under_way(state) else { return };
    let course = if done { Course::Answered } else { Course::UnderWay };
    let inquiry = Inquiry { course, answer: Some(answer), took_micros, ..(**inquiry).clone() };
    put(state, inquiry);
}

/// The search that goes on ends before it has an answer.
pub fn end(state: &mut State, course: Course) {
    let Some(inquiry) = under_way(state) else { return };
    let inquiry = Inquiry { course, ..(**inquiry).clone() };
    put(state, inquiry);
}

/// Stops what goes on, by the visitor's will.
pub fn stop(state: &mut State) {
    end(state, Course::Stopped);
}

fn put(state: &mut State, inquiry: Inquiry) {
    let said = inquiry.said();
    let slot = if inquiry.asked.is_for_strip() { &mut state.strip } else { &mut state.inquiry };
    *slot = Some(Shared::new(inquiry));
    if let Some(said) = said {
        state.say(said);
    }
}
