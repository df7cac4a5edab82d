//! The advanced search form: mode, property, fault types, fault budget, start time and limits.

use super::fields;
use super::strip::strip_request;
use crate::ui::context::{AppContext, AppProps};
use faultline_check::state_space::TimerRule;
use faultline_scenario::Scenario;
use faultline_scenario::link::Link;
use faultline_search::Limits;
use faultline_search::load_test::{LoadTest, REQUESTS_MAX};
use faultline_search::model_check;
use faultline_search::{BY_ORDER, Request};
use faultline_sim::fault_kind::FaultKind;
use faultline_state::address::CATALOGUE;
use faultline_state::exploring::command::Command;
use faultline_state::exploring::design::own_run;
use faultline_state::exploring::inquiry::SubmittedTask;
use faultline_state::{Action, PlayerState};
use faultline_text::Text;
use faultline_worker::work::Task;
use yew::prelude::*;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mode {
    /// Timed fault injection.
    Faults,
    /// Model checking: all interleavings, without time.
    Orders,
    /// A seed sweep.
    Seeds,
    /// A load test.
    Load,
}

#[derive(Clone, PartialEq)]
pub struct FormState {
    pub mode: Mode,
    /// `None` for all safety properties; see [`FormState::property`].
    pub property: Option<&'static str>,
    pub kinds: Vec<FaultKind>,
    pub at_most: u8,
    pub from_here: bool,
    pub timers: TimerRule,
    pub limits: Limits,
    pub seeds: u32,
    pub requests: u32,
}

/// The default size of a seed sweep.
const SEEDS: u32 = 1_000;

/// The exhaustive search of the run on the screen: any safety property, crashes and dropped messages, and only after the
/// playhead if wanted. Random walks come first where they suit.
pub fn asked(player: &PlayerState, from_here: bool) -> SubmittedTask {
    let from = if from_here { player.position().last_complete_instant() } else { None };
    let link = Link::of(own_run(player).0.scenario.clone());
    let request = Request { from, walks_first: true, ..Request::of(&link) };
    SubmittedTask { from, ..SubmittedTask::about(player, |_| Task::SearchFaults(request)) }
}

impl FormState {
    /// The defaults. They include the original scenario's fault types, even if the user has removed those faults.
    pub fn of(player: &PlayerState) -> FormState {
        let began = player.scenario_spec.and_then(|spec| CATALOGUE.scenario_of(spec.0));
        let began = began.iter().flat_map(|scenario| &scenario.faults);
        let (kinds, at_most) = FaultKind::usual(began.chain(&player.run.scenario.faults));
        FormState {
            mode: Mode::Faults,
            property: None,
            kinds,
            at_most,
            from_here: false,
            timers: TimerRule::WhenIdle,
            limits: Limits::default(),
            seeds: SEEDS,
            requests: REQUESTS_MAX,
        }
    }

    /// The selected property, unless the current parameters no longer check it.
    pub fn property(&self, scenario: &Scenario) -> Option<&'static str> {
        self.property.filter(|id| scenario.property(id).is_ok())
    }

    /// The selected fault types that this mode can inject.
    pub fn injected_kinds(&self) -> impl Iterator<Item = FaultKind> {
        self.kinds.iter().copied().filter(|kind| self.places(*kind))
    }

    /// Model checking has no time, so it has no delays or clock faults.
    pub fn places(&self, kind: FaultKind) -> bool {
        self.mode == Mode::Faults || model_check::places(kind)
    }

    /// The reason why the search cannot start, if any.
    fn obstacle(&self, scenario: &Scenario) -> Option<Text> {
        match self.mode {
            Mode::Faults if scenario.schedule.is_some() => Some(BY_ORDER),
            Mode::Orders => model_check::timer_conflict(scenario, self.timers),
            Mode::Load if !LoadTest::is_possible(scenario) => {
                Some(Text::new("this run's workload cannot be scaled up", "本次运行的负载不支持扩大规模"))
            }
            Mode::Faults if self.kinds.is_empty() => {
                Some(Text::new("select at least one fault type", "请至少选择一种故障"))
            }
            _ => None,
        }
    }

    /// The request that this form describes, for the current run.
    pub fn asked(&self, player: &PlayerState) -> SubmittedTask {
        let asked = asked(player, self.from_here && self.mode == Mode::Faults);
        let chosen = self.property(&asked.scenario);
        let properties = || chosen.iter().map(|id| (*id).to_owned()).collect();
        let link = Link::of(asked.scenario.clone());
        let task = match (self.mode, asked.task) {
            (Mode::Faults, Task::SearchFaults(request)) => {
                let mut request = request.with_kinds(self.injected_kinds(), self.at_most);
                request.properties = properties();
                Task::SearchFaults(request)
            }
            (Mode::Orders, _) => {
                let request = Request::of(&link).with_kinds(self.injected_kinds(), self.at_most);
                Task::SearchOrders(Request {
                    properties: properties(),
                    timers: self.timers,
                    limits: self.limits,
                    ..request
                })
            }
            (Mode::Seeds, _) => Task::RunSeeds(link.to_string(), self.seeds),
            (Mode::Load, _) => Task::LoadTest(link.to_string(), self.requests),
            (Mode::Faults, other) => other,
        };
        SubmittedTask { task, ..asked }
    }
}

fn is_from_form(asked: &SubmittedTask) -> bool {
    asked.mistake.is_none()
        && matches!(asked.task, Task::SearchFaults(_) | Task::SearchOrders(_) | Task::RunSeeds(..) | Task::LoadTest(..))
}

pub type FormHandle = UseStateHandle<FormState>;

#[component]
pub fn Form(AppProps { app }: &AppProps) -> Html {
    let form_state = use_state_eq(|| FormState::of(&app.state.player));
    let obstacle = form_state.obstacle(&app.state.player.run.scenario);
    let onsubmit = {
        let app = app.clone();
        let form_state = form_state.clone();
        Callback::from(move |event: SubmitEvent| {
            event.prevent_default();
            app.dispatcher.emit(Action::Explore(Command::Ask(Box::new(form_state.asked(&app.now().state.player)))));
        })
    };
    // A result must not stand under a form that asks something else.
    let is_answered = app.state.inquiry.as_ref().is_some_and(|inquiry| is_from_form(&inquiry.asked));
    let onchange = is_answered.then(|| app.dispatcher.on(|_: Event| Action::Explore(Command::CloseResult)));
    let translate = |en, zh| app.text(&Text::new(en, zh));
    html! {
        <form class="asks" {onsubmit} {onchange}>
            { fields::modes(app, &form_state) }
            { match form_state.mode {
                Mode::Faults => html! {
                    <>
                        { fields::properties(app, &form_state) }
                        { fields::kinds(app, &form_state) }
                        { fields::fault_budget(app, &form_state) }
                        { fields::start_time(app, &form_state) }
                    </>
                },
                Mode::Orders => html! {
                    <>
                        { fields::properties(app, &form_state) }
                        { fields::kinds(app, &form_state) }
                        { fields::fault_budget(app, &form_state) }
                        { fields::timers(app, &form_state) }
                        { fields::limits(app, &form_state) }
                    </>
                },
                Mode::Seeds => fields::seeds(app, &form_state),
                Mode::Load => fields::requests(app, &form_state),
            } }
            <p class="go">
                <button class="button" id="explore-start" disabled={obstacle.is_some()}>{ translate("Start", "开始") }</button>
                if let Some(obstacle) = obstacle { <span class="muted" role="status">{ app.text(&obstacle) }</span> }
                { strip_switch(app) }
            </p>
        </form>
    }
}

/// Toggles the fault strip under the scrubber.
fn strip_switch(app: &AppContext) -> Html {
    let open = app.state.strip.is_some();
    if !open && app.state.player.run.scenario.schedule.is_some() {
        return Html::default();
    }
    let dispatcher = app.dispatcher.clone();
    let on_press = app.dispatcher.on(move |_: MouseEvent| {
        let state = dispatcher.state();
        let asked = strip_request(&state.player).filter(|_| state.strip.is_none());
        Action::Explore(asked.map_or(Command::CloseStrip, |asked| Command::Ask(Box::new(asked))))
    });
    html! {
        <button type="button" class="button" id="explore-strip" aria-pressed={open.to_string()} onclick={on_press}>
            { app.text(&Text::new("Show where faults cause violations", "在时间轴上标出易出错的位置")) }
        </button>
    }
}
