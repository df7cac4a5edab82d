//! Load test: a scenario with up to a million requests. It keeps only chart data, with no trace or property checks, so
//! memory barely grows with the load.
//!
//! Scenarios are scaled down to what a picture can show, and `Protocol::under_load` scales one up to a number of
//! requests. A link cannot start a load test, so opening one stays cheap.

use faultline_check::chart::{Chart, Charting, Figure, Seen};
use faultline_protocol::Reading;
use faultline_scenario::Scenario;
use faultline_scenario::run::Digest;
use faultline_sim::driver::{Driver, Limits};
use faultline_sim::node::Node;
use faultline_sim::recorder::Recorder;
use faultline_sim::time::{Instant, Span};
use faultline_sim::trace::{Ending, FaultIndex, Local, LocalIndex, Message, MessageIndex, Step, StepKind};
use faultline_text::Text;
use faultline_text::grouped;
use faultline_text::say;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::sync::Arc;

/// The most requests of one test.
pub const REQUESTS_MAX: u32 = 1_000_000;

/// The event budget per request, including background activity.
const EVENTS_PER_REQUEST_MAX: u32 = 50;
/// The minimum event budget.
const EVENTS_LEAST: u32 = 100_000;

/// A load test in progress. [`LoadTest::advance`] advances it in slices.
pub struct LoadTest {
    driver: Driver,
    gathering: Gathering,
    requests: u32,
    ending: Option<Ending>,
}

/// A load test's progress or result.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LoadReport {
    /// How many requests are wanted, and how many are answered or have failed.
    pub requests: u32,
    pub settled: u32,
    pub events: u32,
    /// How much virtual time has passed.
    pub lasted: Span,
    pub digest: Digest,
    /// Why it ended early; `None` while it runs, or if all requests completed.
    pub cut_off: Option<Ending>,
    pub figures: Vec<Figure>,
    /// When faults were injected, in order.
    pub faults: Vec<Instant>,
    /// Empty until the test ends.
    pub charts: Vec<Chart>,
}

impl LoadTest {
    /// Whether the scenario is timed and its protocol has a scalable workload.
    pub fn is_possible(scenario: &Scenario) -> bool {
        let protocol = scenario.protocol;
        scenario.schedule.is_none()
            && protocol.charting().is_some()
            && protocol.under_load(&scenario.values, REQUESTS_MAX).is_some()
    }

    /// The scenario under this many requests, from 1 to [`REQUESTS_MAX`]; none if it cannot be put under load.
    pub fn new(scenario: &Scenario, requests: u32) -> Option<LoadTest> {
        if !LoadTest::is_possible(scenario) {
            return None;
        }

        let requests = requests.clamp(1, REQUESTS_MAX);
        let (values, lasting) = scenario.protocol.under_load(&scenario.values, requests)?;
        let topology = scenario.protocol.topology(&values);
        let faults = &scenario.faults[..];
        let reading = Reading { topology: &topology, values: &values, faults };
        let charting = scenario.protocol.charting()?(&reading);

        let events_max = requests.saturating_mul(EVENTS_PER_REQUEST_MAX).max(EVENTS_LEAST);
        let limits = Limits { events_max, ..Limits::default() };
        let driver = Driver::new(&topology, scenario.seed, faults, Instant::START + lasting, limits);

        Some(LoadTest {
            driver: driver.without_snapshots(),
            gathering: Gathering {
                charting,
                messages: BTreeMap::new(),
                timers: BTreeMap::new(),
                injected: vec![None; faults.len()],
                now: Instant::START,
            },
            requests,
            ending: None,
        })
    }

    /// Advances by this many actions; returns whether all requests are settled, or no more of them will be.
    pub fn advance(&mut self, actions: u32) -> bool {
        for _ in 0..actions {
            if self.is_over() {
                break;
            }
            self.ending = self.driver.advance(&mut self.gathering);
        }
        self.is_over()
    }

    fn is_over(&self) -> bool {
        self.ending.is_some() || self.gathering.charting.settled() >= self.requests
    }

    pub fn report(&self) -> LoadReport {
        let Gathering { charting, injected, now, .. } = &self.gathering;
        let settled = charting.settled();
        let mut faults: Vec<Instant> = injected.iter().copied().flatten().collect();
        faults.sort_unstable_by_key(|at| at.as_micros());

        LoadReport {
            requests: self.requests,
            settled,
            events: self.driver.events(),
            lasted: now.since(Instant::START),
            digest: Digest(self.driver.digest()),
            cut_off: self.ending.filter(|_| settled < self.requests),
            figures: charting.figures(),
            faults,
            charts: if self.is_over() { charting.charts() } else { Vec::new() },
        }
    }
}

impl LoadReport {
    /// The result or progress, in one sentence.
    pub fn sentence(&self) -> Text {
        let settled = grouped(self.settled.into());
        let requests = grouped(self.requests.into());

        match self.cut_off {
            None if self.settled >= self.requests => {
                say!("{requests} requests, all answered or failed", "{requests} 个请求均已响应或失败")
            }
            None => {
                say!("{settled} of {requests} requests completed so far", "已完成 {requests} 个请求中的 {settled} 个")
            }
            Some(Ending::TooManyEvents | Ending::TooManyAtOneInstant | Ending::NodeLimit) => {
                let events = grouped(self.events.into());
                say!(
                    "Event limit reached after {events} events: {settled} of {requests} requests had completed or failed",
                    "达到事件数上限（{events} 个）：{requests} 个请求中有 {settled} 个已响应或失败"
                )
            }
            Some(_) => say!(
                "{settled} of {requests} requests got a response or an error; the rest never completed",
                "{requests} 个请求中有 {settled} 个已结束（收到响应或失败），其余始终未完成"
            ),
        }
    }

    /// The summary of a cancelled test.
    pub fn stopped(&self) -> Text {
        let settled = grouped(self.settled.into());
        let requests = grouped(self.requests.into());
        say!(
            "Incomplete: stopped after {settled} of {requests} requests",
            "压测中途停止：共 {requests} 个请求，已完成 {settled} 个"
        )
    }
}

/// Feeds each step to the protocol's charts, keeping messages and timers only while they are pending.
struct Gathering {
    charting: Box<dyn Charting>,
    /// In-flight messages, each with its remaining deliveries: a duplicated one arrives twice.
    messages: BTreeMap<MessageIndex, (Message, u32)>,
    timers: BTreeMap<LocalIndex, Local>,
    injected: Vec<Option<Instant>>,
    now: Instant,
}

impl Recorder for Gathering {
    fn message(&mut self, index: MessageIndex, message: Message) {
        self.messages.insert(index, (message, 1));
    }

    fn local(&mut self, index: LocalIndex, local: Local) {
        self.timers.insert(index, local);
    }

    fn step(&mut self, step: Step, _nodes: &[Arc<dyn Node>]) {
        self.now = step.at;
        if let StepKind::Inject(fault) = step.kind {
            self.meets(fault);
        }

        let mut show =
            |message: Option<&Message>, timer: Option<&Local>| self.charting.see(&Seen::of(step, message, timer));
        match step.kind {
            StepKind::Send(index) => show(self.messages.get(&index).map(|(message, _)| message), None),
            StepKind::Deliver(index) | StepKind::Lose(index, _) => {
                let ending = self.messages.remove(&index);
                show(ending.as_ref().map(|(message, _)| message), None);
                if let Some((message, ends @ 2..)) = ending {
                    self.messages.insert(index, (message, ends - 1));
                }
            }
            StepKind::Set(index) => show(None, self.timers.get(&index)),
            StepKind::Fire(index) | StepKind::Cancel(index) => show(None, self.timers.remove(&index).as_ref()),
            // Charts see timers, but not disk records.
            StepKind::Write(index) => {
                self.timers.remove(&index);
                show(None, None);
            }
            _ => show(None, None),
        }
    }

    /// The fault applies to the message just sent, which may now end twice. This leaks at most one entry per fault.
    fn injected(&mut self, fault: FaultIndex) {
        self.meets(fault);
        if let Some(mut last) = self.messages.last_entry() {
            last.get_mut().1 += 1;
        }
    }
}

impl Gathering {
    fn meets(&mut self, fault: FaultIndex) {
        let now = self.now;
        if let Some(injected) = self.injected.get_mut(usize::from(fault)) {
            injected.get_or_insert(now);
        }
    }
}
