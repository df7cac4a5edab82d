//! The playhead between two events. It moves every frame, so it is kept outside the reducer, which hears only of events.

use super::{Beside, Bookmark, Command};
use crate::shared::Shared;
use crate::{Action, PlayerState};
use faultline_figure::ShownRun;
use faultline_figure::live::{
    Choice, Controls, Guide, Input, Moment, Observer, Outcome, Pace, Played, Status, Stop, Tool, Twin, horizon,
    last_fault,
};
use faultline_scenario::Scenario;
use faultline_sim::time::Instant;
use faultline_sim::trace::EventIndex;
use faultline_text::Text;
use std::ops::RangeInclusive;

/// Events that follow each other faster than this are reported together, in playback time. Nobody can read them one by
/// one, and each report renders the page. Messages keep moving in between.
const REPORT_INTERVAL_MS: f64 = 100.0;
/// How long a try that plays by itself waits before an input, and at a step that is only there to be read.
const INPUT_WAIT_MS: f64 = 1_200.0;
const READING_WAIT_MS: f64 = 3_500.0;

#[derive(Clone, PartialEq)]
#[non_exhaustive]
pub struct Toolbar {
    pub tools: Vec<Tool>,
    pub recovery: Option<Choice>,
    pub heal: Option<Choice>,
}

/// Which controls the toolbar has.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Tools {
    /// The run's own.
    All,
    /// Those of a composed figure.
    Listed,
}

/// A try that was in progress when Live was left.
pub struct LeftTry {
    opened: Shared<Scenario>,
    guide: Guide,
}

/// Follows the player's run and event. Positions are those of [`Pace`].
pub struct Playback {
    /// The run of the link that was opened. No try outlives that.
    opened: Shared<Scenario>,
    run: Shared<ShownRun>,
    event: EventIndex,
    pace: Pace,
    observer: Observer,
    position_ms: f64,
    /// The furthest position that has been shown.
    furthest_ms: f64,
    moment: Moment,
    tools: Tools,
    toolbar: Toolbar,
    beside: Option<Beside>,
    /// The try that the user follows, and where it pauses next.
    guide: Option<Guide>,
    stop: Option<Stop>,
    /// How long it has waited there.
    waited_ms: f64,
}

impl Playback {
    pub fn new(player: &PlayerState) -> Playback {
        Playback::with(Tools::All, player)
    }

    pub fn with(tools: Tools, player: &PlayerState) -> Playback {
        let guide = player.history.is_demonstration.then(|| Guide::start(&player.run, 0)).flatten();
        Playback::guided(tools, player, guide.filter(|guide| guide.leads(&player.run)))
    }

    fn guided(tools: Tools, player: &PlayerState, guide: Option<Guide>) -> Playback {
        let run = player.run.clone();
        let pace = Pace::of(&run);
        let position_ms = pace.position_of(known_time(player));
        let furthest_ms = pace.position_of(run.trace.event(last_fault(&run)).at);

        let mut observer = Observer::default();
        let (moment, toolbar) = observe(&mut observer, &run, player.cursor, tools);
        let mut playback = Playback {
            opened: player.author.clone(),
            run,
            event: player.cursor,
            pace,
            observer,
            position_ms,
            furthest_ms,
            moment,
            tools,
            toolbar,
            beside: None,
            guide: None,
            stop: None,
            waited_ms: 0.0,
        };
        playback.lead(guide);
        playback
    }

    /// Catches up with the player. The playhead keeps its time if that belongs to the player's event.
    pub fn follow(&mut self, player: &PlayerState) {
        let now = self.now();
        let is_placed_elsewhere = player.placed.is_some_and(|placed| placed.instant != now);
        let keeps_time = player.run.trace.event_at(now) == player.cursor && !is_placed_elsewhere;

        if self.opened != player.author {
            *self = Playback::with(self.tools, player);
        } else if self.run != player.run {
            let guide = self.guide.take().filter(|guide| guide.leads(&player.run));
            *self = match guide.and_then(|guide| guide.reworded(&player.run)) {
                Some(guide) => Playback::guided(self.tools, player, Some(guide)),
                None => Playback::with(self.tools, player),
            };
            if keeps_time {
                self.position_ms = self.pace.position_of(now);
            }
        } else if self.event != player.cursor {
            self.event = player.cursor;
            (self.moment, self.toolbar) = observe(&mut self.observer, &self.run, self.event, self.tools);
            self.trim_moment();
            if !keeps_time {
                self.position_ms = self.pace.position_of(known_time(player));
            }
        }
    }

    /// Plays for so much wall-clock time. Returns what the reducer must hear of it.
    pub fn advance(&mut self, player: &PlayerState, elapsed_ms: f64) -> Option<Action> {
        let played_ms = elapsed_ms * f64::from(player.speed.0) / 100.0;
        if self.waiting_at().is_some() && self.awaited_step(player).is_none() {
            return self.wait(player, played_ms);
        }

        let position_ms = self.position_ms + played_ms;
        let reached = self.seek(position_ms.min(self.stop_ms()).min(self.end_ms(player)));
        if self.waiting_at().is_some() {
            return reached;
        }
        if self.is_at_end(player) {
            return reached.or((!player.is_endless()).then_some(Action::Pause));
        }

        let reported_ms = self.pace.position_of(player.at());
        reached.filter(|_| self.position_ms >= reported_ms + REPORT_INTERVAL_MS)
    }

    /// Takes the next step of a try that plays by itself, once there has been time to read it.
    fn wait(&mut self, player: &PlayerState, played_ms: f64) -> Option<Action> {
        let has_input = self.stop.as_ref()?.choice.as_ref()?.input.is_some();
        self.waited_ms += played_ms;
        if self.waited_ms < if has_input { INPUT_WAIT_MS } else { READING_WAIT_MS } {
            return None;
        }

        Some(match self.proceed() {
            Action::Live(Command::Input { input, now }) if player.history.is_demonstration => {
                Action::Live(Command::Demonstrate { input, now })
            }
            action => action,
        })
    }

    /// Moves the playhead. Returns an action if that takes it to another event.
    pub fn seek(&mut self, position_ms: f64) -> Option<Action> {
        self.furthest_ms = self.furthest_ms.max(self.position_ms);
        self.position_ms = position_ms.max(0.0).min(self.pace.length_ms());

        let event = self.run.trace.event_at(self.now());
        (event != self.event).then_some(Action::Live(Command::Reach(event)))
    }

    /// For when the clock stops. Reports the events that [`Playback::advance`] has held back, and the time of a pause.
    pub fn catch_up(&self, player: &PlayerState) -> Option<Action> {
        if !player.playing {
            // The conversion between times and positions rounds, so either may show that nothing has moved.
            let known = known_time(player);
            let is_known = known == self.now() || self.pace.position_of(known) == self.position_ms;
            return (!is_known).then(|| Action::Live(Command::StopAt(self.now())));
        }

        let trace = &self.run.trace;
        let event = trace.event_at(self.now());
        (trace.event(event).at > trace.event(self.event).at).then_some(Action::Live(Command::Reach(event)))
    }

    /// What the play button does. Only at the very end does it start again: a lease may run down after the last event.
    pub fn toggle(&self, player: &PlayerState) -> Action {
        if player.is_sandbox() && horizon::is_exhausted(&self.run, self.event) {
            return Action::Live(Command::StartOver);
        }
        match (player.playing && self.awaited_step(player).is_none(), player.is_played() && self.is_at_end(player)) {
            (true, _) => Action::Pause,
            (false, true) => Action::Play,
            (false, false) => Action::Live(Command::Resume),
        }
    }

    /// Presses the play button. Where a try waits, that takes its next step.
    pub fn play_or_pause(&mut self, player: &PlayerState) -> Action {
        if self.awaited_step(player).is_some() { self.proceed() } else { self.toggle(player) }
    }

    /// Whether a sandbox has nothing to play until the next input.
    pub fn is_idle(&self, player: &PlayerState) -> bool {
        let has_ended = player.is_endless() && self.is_at_end(player) && self.event + 1 >= self.run.len();
        if self.waiting_at().is_some() { self.awaited_step(player).is_some() } else { has_ended }
    }

    /// The action for an input at the playhead. Any but the one that a try asks for leaves the try.
    pub fn input(&mut self, input: Input) -> Action {
        let is_asked = |stop: &&Stop| stop.choice.as_ref().is_some_and(|choice| choice.input.as_ref() == Some(&input));
        if self.waiting_at().filter(is_asked).is_some() {
            self.proceed()
        } else {
            self.leave_try();
            Action::Live(Command::Input { input, now: self.now() })
        }
    }

    pub fn start_try(&mut self, index: usize) -> Action {
        self.position_ms = self.pace.position_of(self.run.warmed_up());
        self.lead(Guide::start(&self.run, index));
        Action::Live(Command::StartTry(index))
    }

    /// Does what the try's current step asks for.
    pub fn proceed(&mut self) -> Action {
        let Some((guide, stop)) = self.guide.take().zip(self.stop.take()) else { return Action::Live(Command::Resume) };
        self.lead(stop.choice.as_ref().map(|_| guide.past(&self.run, &stop)));

        let input = stop.choice.and_then(|choice| choice.input);
        Action::Live(input.map_or(Command::Resume, |input| Command::Input { input, now: stop.at }))
    }

    pub fn leave_try(&mut self) {
        self.lead(None);
    }

    /// The try in progress, for [`Playback::return_to`].
    pub fn left_try(&self) -> Option<LeftTry> {
        Some(LeftTry { opened: self.opened.clone(), guide: self.guide.clone()? })
    }

    /// Goes on with a try after the user has looked at another picture, unless they have changed the run or opened a link.
    pub fn return_to(&mut self, LeftTry { opened, guide }: LeftTry) {
        if self.guide.is_none() && opened == self.opened && guide.leads(&self.run) {
            self.lead(guide.reworded(&self.run));
        }
    }

    /// Goes to the try that a composed figure opens in. Returns an action unless its run is on the screen.
    pub fn open_first_try(&mut self) -> Option<Action> {
        let first = Guide::opening(&self.run)?;
        if !first.leads(&self.run) {
            return Some(self.start_try(0));
        }
        self.lead(Some(first));
        None
    }

    /// Whether the user has paused a try on its way to the next stop. One that plays by itself may not have begun.
    pub fn is_paused_in_try(&self, player: &PlayerState) -> bool {
        let is_on_its_way = self.guide.is_some() && self.waiting_at().is_none();
        is_on_its_way && !player.playing && (!self.plays_by_itself() || self.has_begun())
    }

    fn has_begun(&self) -> bool {
        self.position_ms > self.pace.position_of(self.run.warmed_up())
    }

    /// The user's place in a try. One that plays by itself has none unless they pause it.
    pub fn bookmark(&self, player: &PlayerState) -> Option<Bookmark> {
        let guide = self.guide.as_ref().filter(|_| !self.plays_by_itself() || !player.playing && self.has_begun())?;
        let at = self.waiting_at().map_or_else(|| self.now(), |stop| stop.at);
        Some(Bookmark { index: guide.index, steps_done: guide.steps_done(), at })
    }

    /// Returns to a place in a try, unless the page was opened with another run of the user's.
    pub fn reopen(&mut self, player: &PlayerState, bookmark: &Bookmark) -> Option<Action> {
        let start = Guide::start(&self.run, bookmark.index)?;
        let Played { run, guide, .. } = Played::up_to(start, self.run.warmed_up(), bookmark.steps_done)?;
        if !player.history.is_demonstration && !guide.leads(&self.run) {
            return None;
        }
        self.lead(Some(guide));
        Some(Action::Live(Command::ReturnToTry(Box::new(run.scenario.clone()), bookmark.at)))
    }

    /// The index of the try that the user follows.
    pub fn current_try(&self) -> Option<usize> {
        self.guide.as_ref().map(|guide| guide.index)
    }

    /// The step or the result at which a try has paused playback.
    pub fn waiting_at(&self) -> Option<&Stop> {
        self.stop.as_ref().filter(|_| self.position_ms >= self.stop_ms())
    }

    /// The same, unless the try goes on from there by itself.
    pub fn awaited_step(&self, player: &PlayerState) -> Option<&Stop> {
        let goes_on = player.playing && self.plays_by_itself();
        self.waiting_at().filter(|stop| !goes_on || stop.choice.is_none())
    }

    pub fn plays_by_itself(&self) -> bool {
        self.guide.as_ref().is_some_and(Guide::plays_by_itself)
    }

    /// What the current try says: its result, or its latest instruction.
    pub fn instruction(&self) -> Option<&Text> {
        self.waiting_at().map(|stop| &stop.text).or(self.guide.as_ref()?.latest_instruction())
    }

    /// How the current try has ended, once it has.
    pub fn outcome(&self) -> Option<&Outcome> {
        self.waiting_at()?.outcome.as_ref()
    }

    /// The same in the run beside it.
    pub fn outcome_beside(&self) -> Option<Outcome> {
        let result = self.waiting_at().filter(|stop| stop.outcome.is_some())?;
        self.guide.as_ref()?.outcome_in(&self.beside.as_ref()?.run, result.at)
    }

    /// A guide that is ahead of the reducer has no stop until its run arrives.
    fn lead(&mut self, guide: Option<Guide>) {
        if self.run.is_composed() {
            self.pair(guide.as_ref());
        }
        self.stop = guide.as_ref().filter(|it| it.leads(&self.run)).and_then(|it| it.stop(&self.run, &self.pace));
        self.guide = guide;
        self.waited_ms = 0.0;
        self.trim_moment();
    }

    fn trim_moment(&mut self) {
        if let Some(guide) = &self.guide {
            self.moment.trim_for(&self.run, guide.script());
        }
    }

    /// Simulates the run that stands beside this one, and keeps the time on the clock that they share.
    fn pair(&mut self, guide: Option<&Guide>) {
        let beside = Twin::of(&self.run, guide).map(Beside::new);
        if beside.is_none() && self.beside.is_none() {
            return;
        }

        let [now, furthest] = [self.position_ms, self.furthest_ms].map(|position_ms| self.pace.instant_at(position_ms));
        let own = Pace::of(&self.run);
        self.pace = beside.as_ref().map_or(own.clone(), |beside| own.beside(&beside.pace));
        [self.position_ms, self.furthest_ms] = [now, furthest].map(|at| self.pace.position_of(at));
        self.beside = beside;
    }

    pub fn beside(&self) -> Option<&Beside> {
        self.beside.as_ref()
    }

    /// Brings the run beside this one to the playhead's time. Returns whether it has reached another event.
    pub fn move_beside(&mut self) -> bool {
        // The conversion from a position rounds, but both runs must reach a try's stop.
        let now = self.waiting_at().map_or_else(|| self.now(), |stop| stop.at);
        self.beside.as_mut().is_some_and(|beside| beside.reach(now))
    }

    fn stop_ms(&self) -> f64 {
        self.stop.as_ref().map_or(f64::INFINITY, |stop| self.pace.position_of(stop.at))
    }

    pub fn now(&self) -> Instant {
        self.pace.instant_at(self.position_ms)
    }

    /// The virtual time to draw. With reduced motion it changes only at events.
    pub fn drawn_micros(&self, is_stepped: bool) -> f64 {
        self.pace.micros_at(if is_stepped { self.pace.midpoint(self.position_ms) } else { self.position_ms })
    }

    pub fn is_hurried(&self) -> bool {
        self.pace.is_hurried(self.position_ms)
    }

    pub fn position_ms(&self) -> f64 {
        self.position_ms
    }

    /// The positions on the scrubber. A sandbox's ends at the present, like that of a live stream.
    pub fn range_ms(&self, player: &PlayerState) -> RangeInclusive<f64> {
        let start = self.pace.position_of(player.range.from.unwrap_or(self.run.warmed_up())).min(self.position_ms);
        start..=if player.is_endless() { self.furthest_ms.max(self.position_ms) } else { self.end_ms(player) }
    }

    pub fn moment(&self) -> &Moment {
        &self.moment
    }

    pub fn toolbar(&self) -> &Toolbar {
        &self.toolbar
    }

    pub fn controls(&mut self) -> Controls<'_> {
        self.observer.controls(&self.run, self.event)
    }

    pub fn status(&self) -> Status {
        Status::of(&self.run, &self.pace, self.event)
    }

    fn is_at_end(&self, player: &PlayerState) -> bool {
        self.position_ms >= self.end_ms(player)
    }

    fn end_ms(&self, player: &PlayerState) -> f64 {
        player.range.to.map_or(self.pace.length_ms(), |to| self.pace.position_of(to))
    }
}

/// The time as the player knows it. A sandbox opens at the end of its warm-up, which may be long after its last event.
fn known_time(player: &PlayerState) -> Instant {
    if let Some(placed) = player.placed {
        return placed.instant;
    }

    let warmed_up = player.run.warmed_up();
    if player.run.trace.event_at(warmed_up) == player.cursor { warmed_up } else { player.at() }
}

fn observe(observer: &mut Observer, run: &ShownRun, event: EventIndex, tools: Tools) -> (Moment, Toolbar) {
    let moment = observer.moment(run, event);
    let controls = observer.controls(run, event);
    let tools = if tools == Tools::Listed { controls.listed() } else { controls.toolbar() };
    (moment, Toolbar { tools, recovery: controls.recovery(), heal: controls.heal() })
}
