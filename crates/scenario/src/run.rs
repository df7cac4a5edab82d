//! A finished run: its trace, verdicts, key events and digest, with snapshots for seeking.

use super::Scenario;
use super::key_event::{KeyEvent, key_events};
use super::monitors::RunMonitors;
use super::replay::Replay;
use faultline_check::chart::{self, Chart};
use faultline_check::{Finished, Measure, Property, Verdict};
use faultline_protocol::card::Card;
use faultline_protocol::{self as protocols, Reading};
use faultline_sim::clock::Clock;
use faultline_sim::driver::{Act, Driver, Limits, Next};
use faultline_sim::recorder::{Recording, Status};
use faultline_sim::show::{Condition, NodeStatus, Panel};
use faultline_sim::time::Instant;
use faultline_sim::topology::Topology;
use faultline_sim::trace::{Ending, EventIndex, NodeId, Trace};
use faultline_sim::world::World;
use faultline_text::Text;
use serde::{Deserialize, Serialize};

/// The initial snapshot interval. Any event can be replayed from the nearest snapshot within one frame.
pub const SNAPSHOT_EVERY_EVENTS: u32 = 64;

/// Above this count, every second snapshot is dropped. That bounds memory, and a seek in a run of 100,000 events still
/// takes less than a frame.
const SNAPSHOTS_MAX: usize = 48;

/// For each event, snapshots copy at most this many pending messages and timers.
const COPIED_PER_EVENT: usize = 2;

/// A scenario and the results of simulating it.
#[derive(Clone)]
pub struct Run {
    pub scenario: Scenario,
    pub topology: Topology,
    pub trace: Trace,
    pub ending: Ending,
    /// In the order of the protocol's properties.
    pub verdicts: Vec<PropertyVerdict>,
    /// The key events.
    pub key_events: Vec<KeyEvent>,
    pub digest: Digest,
    /// Snapshots for seeking. Empty if the run was made in the worker, which then computes the scenes.
    pub snapshots: Vec<Driver>,
    /// Present if the run was made in the worker.
    pub precomputed: Option<Precomputed>,
}

type CardsAndPanels<'a> = dyn Fn(&protocols::EventContext, &World) -> (Vec<Card>, Vec<Panel>) + 'a;

/// Results that need the message payloads, which the worker does not send to the page.
#[derive(Clone, Serialize, Deserialize)]
pub struct Precomputed {
    pub measures: Vec<Measure>,
    pub charts: Vec<Chart>,
}

/// A property with its verdict on the run.
#[derive(Clone)]
pub struct PropertyVerdict {
    pub property: &'static Property,
    pub verdict: Verdict,
    /// For a program: the line that is false or has raised an exception.
    pub line: Option<u16>,
    /// The events at which the property flips between satisfied and unsatisfied.
    pub turns: Vec<EventIndex>,
}

impl PropertyVerdict {
    /// Whether the property is violated, or still unmet at the end of its run.
    pub fn fails(&self) -> bool {
        matches!(self.verdict, Verdict::Violated { .. } | Verdict::NotYet { .. })
    }
}

/// A hash of a run's steps. It is identical in native code and in every browser.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Digest(pub u64);

impl std::fmt::Display for Digest {
    /// Sixteen hexadecimal digits; links carry the first eight.
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(formatter, "{:016x}", self.0)
    }
}

/// The visible state just after one event and its effects.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Scene {
    pub event: EventIndex,
    pub at: Instant,
    /// One for each node.
    pub nodes: Vec<NodeScene>,
    /// One for each node. Empty in scenes from [`Run::sketch`] and [`Run::scenes_in_words`].
    pub cards: Vec<Card>,
    pub panels: Vec<Panel>,
    /// What happened and why it matters.
    pub narration: Text,
}

/// One node just after an event.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct NodeScene {
    /// Its status; none while it is down.
    pub role_status: Option<NodeStatus>,
    pub status: Status,
    pub conditions: Vec<Condition>,
    pub clock: Clock,
}

impl Run {
    /// Runs the scenario to its end.
    pub fn of(scenario: Scenario) -> Run {
        Run::within(scenario, Limits::default())
    }

    /// Runs the scenario with custom limits.
    pub fn within(scenario: Scenario, limits: Limits) -> Run {
        let mut incremental = IncrementalRun::new(scenario, limits);
        while !incremental.advance(u32::MAX) {}
        incremental.finish()
    }

    /// The number of events.
    pub fn len(&self) -> EventIndex {
        self.trace.events.len() as EventIndex
    }

    /// Whether the run has no events, as for a protocol without nodes.
    pub fn is_empty(&self) -> bool {
        self.trace.events.is_empty()
    }

    /// The headline property, normally the one that the scenario's question is about. If that one is not checked, or an
    /// added fault violates only others, it is the property with the worst verdict; the earliest violation breaks ties.
    pub fn asked(&self) -> Option<&PropertyVerdict> {
        let Some(about) = &self.scenario.about else { return self.worst() };
        let Some(asked) = self.verdicts.iter().find(|result| result.property.id == about.property) else {
            return self.worst();
        };

        let has_original_faults =
            about.faults.as_ref().is_none_or(|asked| self.scenario.faults.iter().all(|fault| asked.contains(fault)));
        if has_original_faults || asked.fails() {
            return Some(asked);
        }
        self.worst().filter(|worst| worst.fails()).or(Some(asked))
    }

    fn worst(&self) -> Option<&PropertyVerdict> {
        self.verdicts.iter().min_by_key(|result| match result.verdict {
            Verdict::Violated { at, .. } => (0, at),
            Verdict::NotYet { .. } => (1, 0),
            Verdict::NotSeen => (2, 0),
            Verdict::Holds => (3, 0),
        })
    }

    /// The headline property, if it is violated or still unmet at the end.
    pub fn failed(&self) -> Option<&PropertyVerdict> {
        self.asked().filter(|asked| asked.fails())
    }

    /// Whether it checks this property, and that is violated or still unmet at the end.
    pub fn fails(&self, property: &faultline_check::Property) -> bool {
        self.verdicts.iter().any(|result| result.property.id == property.id && result.fails())
    }

    /// A property's status just after an event, as a sentence. It does not reveal later events.
    pub fn verdict_text(&self, result: &PropertyVerdict, event: EventIndex) -> &'static Text {
        let PropertyVerdict { property, turns, .. } = result;
        let is_flipped = turns.partition_point(|turn| *turn <= event) % 2 == 1;
        property.said(property.is_so_at_first() != is_flipped, event + 1 >= self.len())
    }

    /// The protocol's measurements of the run.
    pub fn measures(&self) -> Vec<Measure> {
        if let Some(precomputed) = &self.precomputed {
            return precomputed.measures.clone();
        }
        let Scenario { protocol, values, faults, .. } = &self.scenario;
        let checked = self.verdicts.iter().filter(|result| result.property.is_so_at_first());
        let turns: Vec<_> = checked.map(|result| (result.property.id, &result.turns[..])).collect();
        let mut measures = protocol.measures(&Finished {
            trace: &self.trace,
            topology: &self.topology,
            faults,
            ending: self.ending,
            horizon: Instant::START + self.scenario.until,
            turns: &turns,
        });
        if faults.is_empty() {
            measures.extend(protocol.published(values));
        }
        measures
    }

    pub fn has_charts(&self) -> bool {
        self.scenario.protocol.charting().is_some()
    }

    /// Charts over virtual time, computed from the whole trace.
    pub fn charts(&self) -> Vec<Chart> {
        if let Some(precomputed) = &self.precomputed {
            return precomputed.charts.clone();
        }
        let Some(charting) = self.scenario.protocol.charting() else { return Vec::new() };
        let Scenario { values, faults, .. } = &self.scenario;
        let mut charting = charting(&Reading { topology: &self.topology, values, faults });
        chart::read(&self.trace, &mut *charting);
        charting.charts()
    }

    /// Whether the run was made in the worker. [`Run::scene`] is then limited to what the trace contains.
    pub fn is_remote(&self) -> bool {
        self.snapshots.is_empty()
    }

    /// The scene just after an event. An index past the end selects the last event.
    pub fn scene(&self, event: EventIndex) -> Scene {
        self.approach(&mut Replay::default(), event, u32::MAX).unwrap_or_else(|| self.sketch(event))
    }

    /// Every scene in order, from a single replay. Empty if the run was made in the worker.
    pub fn scenes(&self) -> impl Iterator<Item = Scene> {
        let mut driver = self.replay();
        (0..self.len()).map_while(move |event| Some(self.next_scene(event, driver.as_mut()?)))
    }

    /// A driver at the start of the run. `None` if the run was made in the worker.
    pub fn replay(&self) -> Option<Driver> {
        self.snapshots.first().cloned()
    }

    /// Every scene, without cards or panels. A panel is built from the whole history, so one per event would take
    /// quadratic time.
    pub fn scenes_in_words(&self) -> impl Iterator<Item = Scene> {
        let mut driver = self.replay();
        (0..self.len())
            .map_while(move |event| Some(self.build_scene(event, driver.as_mut()?, &|_, _| Default::default())))
    }

    /// Each event's sentence, without the rest of its scene. Empty if the run was made in the worker.
    pub fn narration(&self) -> impl Iterator<Item = Text> {
        // A transcript can be of any length, and `replay_event` copies a node for each event, with all its work in
        // flight. A second replay, one event behind, costs the same however large the nodes are.
        let mut replays = self.replay().zip(self.replay());
        (0..self.len()).map_while(move |event| {
            let (before, after) = replays.as_mut()?;
            after.replay_to(self.end_of(event));
            let sentence = super::narration::narrate(self, &self.context(event, before.nodes(), after.nodes()));
            before.replay_to(self.end_of(event));
            Some(sentence)
        })
    }

    /// For each event, the protocol's own sentence, if it has one. Empty if the run was made in the worker.
    pub fn own_narration(&self) -> impl Iterator<Item = Option<Text>> {
        let protocol = self.scenario.protocol;
        let mut driver = self.replay();
        (0..self.len()).map_while(move |event| {
            Some(self.replay_event(driver.as_mut()?, event, |context, _| protocol.narrate(context)))
        })
    }

    /// Advances `driver`, which is just before `event`, past it and returns the scene.
    pub fn next_scene(&self, event: EventIndex, driver: &mut Driver) -> Scene {
        let Scenario { protocol, values, .. } = &self.scenario;
        self.build_scene(event, driver, &|context, world| {
            (protocol.cards(context, world, values), protocol.panels(context, world, values))
        })
    }

    fn build_scene(&self, event: EventIndex, driver: &mut Driver, state: &CardsAndPanels) -> Scene {
        self.replay_event(driver, event, |context, world| {
            let narration = super::narration::narrate(self, context);
            let mut nodes = self.node_scenes(world);
            for (node, condition) in self.scenario.protocol.witnessed(&context.view()) {
                nodes[node.index()].conditions.push(condition);
            }
            let (cards, panels) = state(context, world);
            Scene { event, at: self.trace.event(event).at, nodes, cards, panels, narration }
        })
    }

    /// The first step after an event and its effects.
    pub fn end_of(&self, event: EventIndex) -> u32 {
        self.trace.events.get(event as usize + 1).map_or(self.trace.steps.len() as u32, |next| *next)
    }

    pub fn node_scenes(&self, world: &World) -> Vec<NodeScene> {
        (0..self.topology.nodes.len()).map(|index| node_scene(world, NodeId(index as u8))).collect()
    }
}

/// A run in progress. It advances in slices, so that it does not block the UI thread.
pub struct IncrementalRun {
    scenario: Scenario,
    topology: Topology,
    driver: Driver,
    recording: Recording<RunMonitors>,
    snapshots: Vec<Driver>,
    snapshot_every_events: u32,
    ending: Option<Ending>,
}

impl IncrementalRun {
    pub fn new(scenario: Scenario, limits: Limits) -> IncrementalRun {
        let topology = scenario.protocol.topology(&scenario.values);
        let until = Instant::START + scenario.until;
        let driver = Driver::new(&topology, scenario.seed, &scenario.faults, until, limits)
            .following(scenario.schedule.clone(), &topology);
        let monitors = RunMonitors::new(&scenario);
        IncrementalRun {
            recording: Recording::new(topology.nodes.len(), scenario.faults.len(), monitors),
            snapshots: vec![driver.clone()],
            snapshot_every_events: SNAPSHOT_EVERY_EVENTS,
            ending: None,
            scenario,
            topology,
            driver,
        }
    }

    /// Executes up to this many actions. Returns whether the run has ended.
    pub fn advance(&mut self, actions: u32) -> bool {
        for _ in 0..actions {
            if self.ending.is_some() {
                break;
            }
            if self.is_snapshot_due() {
                self.take_snapshot();
            }
            self.ending = self.driver.advance(&mut self.recording);
        }
        self.ending.is_some()
    }

    /// A snapshot copies every message in flight, so many of them space the snapshots out.
    fn is_snapshot_due(&self) -> bool {
        let since = self.driver.events() - self.snapshots.last().map_or(0, Driver::events);
        since >= self.snapshot_every_events && since as usize * COPIED_PER_EVENT >= self.driver.pending_actions()
    }

    fn take_snapshot(&mut self) {
        self.snapshots.push(self.driver.snapshot());
        if self.snapshots.len() > SNAPSHOTS_MAX {
            let mut index = 0;
            self.snapshots.retain(|_| {
                index += 1;
                index % 2 == 1
            });
            self.snapshot_every_events *= 2;
        }
    }

    /// How many events have happened so far.
    pub fn events(&self) -> u32 {
        self.driver.events()
    }

    pub fn now(&self) -> Instant {
        self.driver.now()
    }

    /// Moves the scenario's horizon, which must not be in the past.
    pub fn stop_at(&mut self, until: Instant) {
        self.scenario.until = until.since(Instant::START);
        self.recording.watcher.until = until;
        for snapshot in &mut self.snapshots {
            snapshot.stop_at(until);
        }
        self.driver.stop_at(until);
    }

    /// A fingerprint of the state at the end of an instant, for cycle detection. `None` within an instant, or if
    /// randomness or pending faults could make equal states diverge.
    ///
    /// It reads every message in flight. With many of them only some events have one, so that the cost per event stays
    /// the same, and a cycle is found a few rounds later.
    pub(crate) fn cycle_fingerprint(&self) -> Option<u64> {
        const HASHED_PER_EVENT: usize = 64;

        let driver = &self.driver;
        if !(driver.events() as usize).is_multiple_of(1 + driver.pending_actions() / HASHED_PER_EVENT) {
            return None;
        }
        let ends_instant = matches!(driver.next(), Next::Act(Act { at, .. }) if at > driver.now());
        (ends_instant && !driver.draws() && !driver.is_awaiting_faults()).then(|| driver.shape())
    }

    /// When the state of any property last changed.
    pub(crate) fn last_property_change(&self) -> Instant {
        self.recording.watcher.last_change
    }

    /// Whether a liveness property is still waiting to be met.
    pub(crate) fn has_pending_property(&self) -> bool {
        self.recording.watcher.has_pending()
    }

    /// The run so far.
    pub fn finish(self) -> Run {
        let ending = self.ending.unwrap_or(Ending::TooManyEvents);
        let Recording { trace, watcher: monitors, .. } = self.recording;
        let (verdicts, settled) = monitors.finish(&trace, ending);
        Run {
            key_events: key_events(&trace, &settled),
            digest: Digest(self.driver.digest()),
            scenario: self.scenario,
            topology: self.topology,
            snapshots: self.snapshots,
            precomputed: None,
            trace,
            ending,
            verdicts,
        }
    }
}

fn node_scene(world: &World, node: NodeId) -> NodeScene {
    let process = &world.nodes()[node.index()];
    let clock = world.clock(node).clone();
    let conditions = process.conditions(clock.monotonic(world.now()));
    NodeScene { role_status: process.status(), status: world.status(node), conditions, clock }
}
