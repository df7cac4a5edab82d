//! A counterexample shown in place of the user's run, which is saved meanwhile and can be compared with it.

use super::inquiry::{Inquiry, SearchPhase, Trigger};
use crate::history::UndoEntry;
use crate::shared::Shared;
use crate::variation::heading;
use crate::verdict::fails;
use crate::{Route, ScenarioHandle, State, address, partial_run};
use faultline_check::{Property, Verdict};
use faultline_figure::ShownRun;
use faultline_scenario::link::{Link, Picture};
use faultline_scenario::words::Words;
use faultline_scenario::{About, Scenario};
use faultline_search::fault_injection::Counterexample;
use faultline_sim::time::Instant;
use faultline_sim::trace::EventIndex;
use faultline_text::Text;
use faultline_text::say;
use faultline_worker::work::TaskResult;
use std::rc::Rc;

/// The user's run, saved while a counterexample is shown.
#[derive(Clone)]
pub struct SavedRun {
    pub run: Shared<ShownRun>,
    pub(super) entry: Option<ScenarioHandle>,
    event: EventIndex,
    at: Instant,
    touched: bool,
    /// The URL fragment meanwhile: a counterexample gets its own only once it is kept.
    pub address: Rc<str>,
    /// The question and its note, which stay above the counterexample.
    pub heading: (Text, Option<Text>),
    /// The reason for the violation.
    pub why: Text,
    /// Whether the counterexample is shown in a pair.
    pub is_compared: bool,
}

impl SavedRun {
    pub(crate) fn comparing(&self, is_compared: bool) -> Shared<SavedRun> {
        Shared::new(SavedRun { is_compared, ..self.clone() })
    }
}

/// A counterexample to open, and the property that it violates.
#[derive(Clone)]
pub struct Opening {
    pub scenario: Scenario,
    /// The scenario spec from the catalogue.
    pub scenario_spec: Option<ScenarioHandle>,
    pub property: &'static Property,
}

impl Opening {
    /// Its run, about the violated property, and without the user's faults that the added ones keep from triggering.
    pub fn run(&self) -> Shared<ShownRun> {
        let run = partial_run::begin(Scenario { about: Some(About::only(self.property.id)), ..self.scenario.clone() });
        without_untriggered(&run).unwrap_or(run)
    }
}

/// The same run without the faults that never trigger in it, if it has any.
pub(super) fn without_untriggered(run: &ShownRun) -> Option<Shared<ShownRun>> {
    let numbered = (0..).zip(&run.scenario.faults);
    let faults: Vec<_> = numbered.filter(|(index, _)| run.trace.applied(*index)).map(|(_, it)| it.clone()).collect();
    let has_some = faults.len() < run.scenario.faults.len() && !partial_run::is_begun(run);
    has_some.then(|| partial_run::begin(Scenario { faults, ..run.scenario.clone() }))
}

impl Inquiry {
    /// The first counterexample found.
    pub fn opening(&self) -> Option<Opening> {
        self.opening_of(self.found()?)
    }

    /// One of the search's counterexamples.
    pub fn opening_of(&self, found: &Counterexample) -> Option<Opening> {
        let link = Link::read(&found.link, address::CATALOGUE).ok()?;
        let scenario_spec = self.asked.scenario_spec.filter(|_| self.asked.mistake.is_none());
        let scenario = Scenario { origin: scenario_spec.and(self.asked.scenario.origin), ..link.scenario };
        Some(Opening { scenario, scenario_spec, property: self.property(&found.property)? })
    }

    /// The counterexample that opens by itself. The default search does not wait for its other properties.
    pub(super) fn answering(&self) -> Option<&Counterexample> {
        let is_over = self.phase == SearchPhase::Answered;
        let Some(TaskResult::Searched(report)) = &self.answer else { return self.found().filter(|_| is_over) };
        // Every property of a user's program is part of its question.
        let is_own = is_over && self.asked.scenario.own_source().is_some() && !self.run.verdicts.iter().any(fails);
        let first = || report.verdicts.rows.iter().find_map(|row| row.counterexample.as_ref()).filter(|_| is_own);
        self.found().or_else(first).filter(|_| self.trigger != Trigger::FaultEdit)
    }
}

/// Opens a new counterexample, unless the user has moved on since starting the search.
pub(crate) fn open_answer(state: &mut State) {
    let Some(inquiry) = state.inquiry.clone() else { return };
    let player = &state.player;
    let is_idle = !player.playing && player.popover.is_none() && player.choosing.is_none();
    if state.route == Route::Scenario
        && player.run == inquiry.run
        && is_idle
        && let Some(opening) = inquiry.answering().and_then(|found| inquiry.opening_of(found))
    {
        open(state, opening);
        inquiry.said().into_iter().for_each(|said| state.say(said));
    }
}

/// Shows a counterexample, paused at its decisive event.
pub fn open(state: &mut State, opening: Opening) {
    let address = address::of(state).into();
    let player = &mut state.player;
    let run = opening.run();
    let why = match run.asked().map(|result| &result.verdict) {
        Some(Verdict::Violated { why, .. } | Verdict::NotYet { why }) => why.clone(),
        _ => opening.property.title.clone(),
    };
    let mut saved = player.saved_run.as_deref().cloned().unwrap_or_else(|| SavedRun {
        run: player.run.clone(),
        entry: player.scenario_spec,
        event: player.cursor,
        at: player.at(),
        touched: player.touched,
        address,
        heading: heading(player),
        why: Text::NONE,
        is_compared: false,
    });
    if saved.run.scenario.values != run.scenario.values {
        // The search has switched on a mistake, which the question is not about.
        saved.heading = (run.scenario.protocol.name(), None);
    }
    player.touch();
    player.saved_run = Some(Shared::new(SavedRun { why: why.clone(), ..saved }));
    player.scenario_spec = opening.scenario_spec;
    player.replace_run(run);
    player.rest();
    state.say(say!("Counterexample: {why}", "反例：{why:#}"));
}

/// Shows the counterexample in a pair, or alone.
pub(super) fn compare(state: &mut State, is_compared: bool) {
    let player = &mut state.player;
    player.saved_run = player.saved_run.as_deref().map(|saved| saved.comparing(is_compared));
    state.picture = state.picture.filter(|picture| *picture != Picture::Pair);
    state.follow_picture();
}

/// Makes the counterexample the user's run; undo restores the previous one.
pub fn keep(state: &mut State) {
    let player = &mut state.player;
    let Some(beside) = player.saved_run.take() else { return };
    let added = (0..).zip(&player.run.scenario.faults).filter(|(index, _)| is_new(Some(&beside), &player.run, *index));
    player.kept.extend(added.map(|(_, fault)| fault.clone()));
    let scenario = beside.run.scenario.clone();
    let edit = Text::new("Keep the counterexample", "保留反例");
    player.history.edited(UndoEntry { scenario, at: beside.at, event: beside.event, edit });
    player.remember(&beside.run);
    state.visits += 1;
    state.notify(Text::new("Your run was replaced by the counterexample", "已用反例替换当前运行"));
}

/// Restores the user's run.
pub fn leave(state: &mut State) {
    let player = &mut state.player;
    let Some(beside) = player.saved_run.take() else { return };
    player.touch();
    player.playing = false;
    player.scenario_spec = beside.entry;
    // The worker keeps only its latest run.
    let is_remote = beside.run.is_remote();
    player.replace_run(if is_remote { partial_run::begin(beside.run.scenario.clone()) } else { beside.run.clone() });
    player.seek(beside.event);
    player.touched = beside.touched;
    state.say(Text::new("Back to your run", "已回到你的运行"));
}

/// Whether a fault of the current run is absent from the user's run.
pub fn is_new(beside: Option<&SavedRun>, run: &ShownRun, index: usize) -> bool {
    let Some(beside) = beside else { return false };
    // A list may contain duplicates, so compare counts.
    let fault = &run.scenario.faults[index];
    let original = beside.run.scenario.faults.iter().filter(|other| *other == fault).count();
    run.scenario.faults[..index].iter().filter(|other| *other == fault).count() >= original
}

/// The settings, seed and faults that differ from the user's run, each fault with the event that it triggers at.
pub fn differences(beside: &SavedRun, run: &ShownRun) -> Vec<(Text, Option<EventIndex>)> {
    let original = &beside.run.scenario;
    let scenario = &run.scenario;
    let words = Words::new(scenario.protocol, &run.topology);
    let mut all = Vec::new();
    for parameter in scenario.protocol.parameters() {
        let value = scenario.values.get(parameter.key);
        if let Some(value) = value.filter(|_| original.values.get(parameter.key) != value) {
            let name = &parameter.name;
            let value = parameter.named(value);
            all.push((say!("{name}: {value}", "{}：{}", name.zh, value.zh), None));
        }
    }
    if original.seed != scenario.seed {
        let seed = scenario.seed;
        all.push((say!("Seed {seed}", "种子 {seed}"), None));
    }
    for (index, fault) in scenario.faults.iter().enumerate().filter(|(index, _)| is_new(Some(beside), run, *index)) {
        let trigger = run.trace.injected.get(index).and_then(|steps| steps.first());
        all.push((words.fault(fault), trigger.map(|step| run.trace.event_of(*step))));
    }
    all
}
