//! Injection points: between a node's steps, and between the instants at which anything happens.

use crate::budget::{Budget, Remaining};
use crate::injection::{Injector, Magnitudes, Point, Subjects};
use faultline_protocol::protocol::Argument;
use faultline_protocol::{CustomFault, Protocol};
use faultline_sim::driver::Driver;
use faultline_sim::fault::{Fault, InjectionPoint};
use faultline_sim::fault_kind::FaultKind;
use faultline_sim::name::MessageName;
use faultline_sim::recorder::Status;
use faultline_sim::time::{Instant, Span, TICK};
use faultline_sim::topology::Topology;
use faultline_sim::trace::NodeId;

/// How many upcoming deadlines a clock jump or a delayed connection targets.
/// A violation that needs a later one can be missed.
const DEADLINES_MAX: usize = 8;

/// A jump of the wall clock that passes every lease: one hour, in microseconds.
const FAR_JUMP_MICROS: i64 = 3_600_000_000;

/// The generator of candidate faults.
pub(super) struct InjectionPoints {
    injector: Injector,
    pub budget: Budget,
    /// The end of the injection window.
    pub to: Instant,
    /// Longer than any run: the placeholder duration of an open fault.
    pub forever: Span,
}

impl InjectionPoints {
    pub fn new(
        protocol: &'static dyn Protocol,
        topology: Topology,
        budget: Budget,
        until: Span,
        to: Instant,
    ) -> InjectionPoints {
        InjectionPoints { injector: Injector::new(protocol, topology), budget, to, forever: until + Span::seconds(1) }
    }

    /// The faults of those of these kinds that the budget still allows.
    fn faults(
        &self,
        kinds: &[FaultKind],
        point: Point,
        driver: &Driver,
        left: &Remaining,
        subjects: &Subjects,
    ) -> Vec<Fault> {
        let magnitudes = FromRun { driver, subjects, forever: self.forever };
        let allowed = kinds.iter().filter(|kind| left.has(**kind, &self.budget));
        allowed.flat_map(|kind| self.injector.faults(*kind, point, &magnitudes)).collect()
    }

    /// The faults that can be injected into a node at this point.
    pub fn at_node(
        &self,
        node: NodeId,
        point: InjectionPoint,
        driver: &Driver,
        left: &Remaining,
        subjects: &Subjects,
    ) -> Vec<Fault> {
        use FaultKind::*;
        let kinds: &[FaultKind] = match driver.world().status(node) {
            Status::Running => &[Crash, PowerLoss, Pause, ClockJump, CustomFault],
            Status::Paused => &[Crash, PowerLoss],
            Status::Down => &[CustomFault],
        };
        self.faults(kinds, Point::Node(node, point), driver, left, subjects)
    }

    /// Partitions, restarts and resets between two instants: `early` is just after the first, `late` just before the second.
    pub fn between(&self, early: Instant, late: Option<Instant>, driver: &Driver, left: &Remaining) -> Vec<Fault> {
        let faults = |kinds, point| self.faults(kinds, point, driver, left, &Subjects::default());
        let down = self.injector.nodes().filter(|node| driver.world().status(*node) == Status::Down);
        let points = down
            .flat_map(|node| [early].into_iter().chain(late).map(move |at| Point::Node(node, InjectionPoint::At(at))));
        let restarts = points.flat_map(|point| faults(&[FaultKind::Restart], point));
        let mut all: Vec<Fault> = restarts.collect();
        all.extend(faults(&[FaultKind::Partition, FaultKind::OneWayPartition], Point::Network(early)));
        if !left.has(FaultKind::Reset, &self.budget) {
            return all;
        }

        for from in self.injector.nodes() {
            for to in self.injector.nodes().filter(|to| from < *to && driver.world().can_reset(from, *to)) {
                let node = |id: NodeId| &driver.nodes()[id.index()];
                let sessions = node(from).pooled_sessions(to).max(node(to).pooled_sessions(from));
                for at in [early].into_iter().chain(late) {
                    all.extend((0..sessions).map(|session| Fault::session_reset(from, to, at, session)));
                    all.extend(faults(&[FaultKind::Reset], Point::Link { from, to, at }));
                }
            }
        }
        all
    }

    /// Whether a candidate within this budget may be sized by the [`deadlines`].
    pub fn reads_deadlines(&self, left: &Remaining) -> bool {
        left.has(FaultKind::ClockJump, &self.budget) || left.has(FaultKind::Delay, &self.budget)
    }

    /// The faults for a message that is about to be sent.
    pub fn on_message(&self, name: MessageName, is_connected: bool, driver: &Driver, left: &Remaining) -> Vec<Fault> {
        let kinds = [FaultKind::Drop, FaultKind::Duplicate, FaultKind::Delay];
        self.faults(&kinds, Point::Message { name, is_connected }, driver, left, &Subjects::default())
    }
}

/// Magnitudes that come from the state of a run. A fault is left open where the search can end it later.
struct FromRun<'a> {
    driver: &'a Driver,
    subjects: &'a Subjects,
    forever: Span,
}

impl Magnitudes for FromRun<'_> {
    fn length(&self) -> Span {
        self.forever
    }

    fn partition(&self) -> Option<Span> {
        None
    }

    /// Later messages on the connection queue behind it, so the delay must be fixed at send time.
    fn connection_delays(&self) -> Vec<Span> {
        deadlines(self.driver).iter().map(|at| at.since(self.driver.now()) + TICK).collect()
    }

    /// To just before and after each deadline, as far backwards, and far in both directions.
    fn clock_jumps(&self) -> Vec<i64> {
        let mut jumps: Vec<i64> = vec![FAR_JUMP_MICROS, -FAR_JUMP_MICROS];
        for due in deadlines(self.driver) {
            let ahead = due.since(self.driver.now()).as_micros() as i64;
            jumps.extend([ahead + 1, ahead - 1, -ahead]);
        }
        jumps.retain(|jump| *jump != 0);
        jumps
    }

    fn kept_writes_limit(&self, node: NodeId) -> u32 {
        self.driver.world().unsynced(node).max(1) as u32
    }

    fn tries(&self, _custom_fault: &CustomFault) -> bool {
        true
    }

    fn values(&self, argument: &Argument) -> Vec<u32> {
        self.subjects.values_of(argument)
    }
}

/// Upcoming deadlines, nearest first.
fn deadlines(driver: &Driver) -> Vec<Instant> {
    let mut deadlines: Vec<Instant> = driver.world().dues().filter(|at| *at > driver.now()).collect();
    deadlines.dedup();
    deadlines.truncate(DEADLINES_MAX);
    deadlines
}
