//! Fault injection: the state changes when a fault starts and ends.

use super::disk;
use super::fault::Fault;
use super::recorder::{Recorder, Status};
use super::rules::{self, Closure};
use super::trace::{FaultIndex, NodeId, StepKind};
use super::world::{Action, CLASS_START, Due, World};

impl World {
    /// Injects a fault and returns whether it applied. Message faults are applied at send time instead.
    pub(super) fn inject(&mut self, index: FaultIndex, fault: &Fault, recorder: &mut dyn Recorder) -> bool {
        match fault {
            Fault::Crash { node, .. } => self.crash(index, *node, None, false, recorder),
            Fault::PowerLoss { node, kept, .. } => self.crash(index, *node, Some(*kept as usize), true, recorder),
            Fault::Restart { node, .. } => {
                let down = self.status(*node) == Status::Down;
                if down {
                    self.runtimes[node.index()].status = Status::Running;
                    self.step(*node, StepKind::Inject(index), recorder);
                    self.event_queue.insert(Due::plain(self.now, CLASS_START, *node, *node, 0), Action::Start(*node));
                    self.resend_resets(Some(*node));
                }
                down
            }
            Fault::Pause { node, .. } => {
                let up = self.status(*node) != Status::Down;
                if up {
                    let runtime = &mut *self.runtimes[node.index()];
                    runtime.status = Status::Paused;
                    runtime.pauses.push(index);
                    self.step(*node, StepKind::Inject(index), recorder);
                }
                up
            }
            Fault::Partition { groups, one_way, .. } => {
                self.network.cut(index, groups, *one_way);
                self.time_out_sessions();
                let first = groups.first().and_then(|group| group.first()).copied().unwrap_or(NodeId(0));
                self.step(first, StepKind::Inject(index), recorder);
                true
            }
            Fault::Reset { one, other, session: Some(session), .. } => {
                let applies = self.can_reset(*one, *other) && self.reset_session(*one, *other, *session);
                if applies {
                    self.step(*one, StepKind::Inject(index), recorder);
                }
                applies
            }
            Fault::Reset { one, other, .. } => {
                let applies = self.can_reset(*one, *other);
                if applies {
                    self.step(*one, StepKind::Inject(index), recorder);
                    self.break_connection(*one, *other, Closure::Reset, recorder);
                }
                applies
            }
            Fault::SlowLink { from, to, by, .. } => {
                self.network.slow_down(index, *from, *to, *by);
                self.step(*from, StepKind::Inject(index), recorder);
                true
            }
            Fault::ClockJump { node, by_micros, .. } => {
                self.runtimes[node.index()].clock.jump(*by_micros);
                self.clock_changed(index, *node, recorder)
            }
            Fault::ClockRate { node, error_ppm, .. } => {
                let now = self.now;
                self.runtimes[node.index()].clock.set_rate(now, *error_ppm);
                self.reschedule_timers(*node);
                self.clock_changed(index, *node, recorder)
            }
            Fault::CustomFault { node, key, arguments, .. } => {
                let mut applied = false;
                match *key {
                    disk::STALL => applied = self.stall_disk(*node),
                    disk::RESUME => applied = self.resume_disk(*node),
                    _ if self.status(*node) == Status::Paused => {}
                    _ => self.handle(*node, |process, now, effects| {
                        applied = process.on_custom_fault(now, key, arguments, effects)
                    }),
                }

                if applied {
                    self.step(*node, StepKind::Inject(index), recorder);
                }
                applied
            }
            Fault::Drop { .. } | Fault::Duplicate { .. } | Fault::Delay { .. } => false,
            Fault::First { .. } | Fault::Choose { .. } => false,
        }
    }

    /// Ends a fault that has a duration. Returns whether it was active.
    pub(super) fn end(&mut self, index: FaultIndex, fault: &Fault, recorder: &mut dyn Recorder) -> bool {
        match fault {
            Fault::Pause { node, .. } => self.wake(index, *node, recorder),
            Fault::Partition { groups, .. } => {
                if !self.network.heal(index) {
                    return false;
                }
                let first = groups.first().and_then(|group| group.first()).copied().unwrap_or(NodeId(0));
                self.release_held();
                self.resend_resets(None);
                self.step(first, StepKind::Heal(index), recorder);
                true
            }
            Fault::SlowLink { from, .. } => {
                let healed = self.network.heal(index);
                if healed {
                    self.step(*from, StepKind::Heal(index), recorder);
                }
                healed
            }
            _ => false,
        }
    }

    /// Ends one pause. After the last one the node resumes and handles what became due, messages before timers.
    fn wake(&mut self, index: FaultIndex, node: NodeId, recorder: &mut dyn Recorder) -> bool {
        let now = self.now;
        let runtime = &mut *self.runtimes[node.index()];
        let before = runtime.pauses.len();
        runtime.pauses.retain(|pause| *pause != index);
        if runtime.pauses.len() == before {
            return false;
        }

        if runtime.pauses.is_empty() {
            runtime.status = Status::Running;
            for (due, action) in std::mem::take(&mut runtime.inbox) {
                let postponed = due.postponed(now);
                // Timers and fsyncs store their event-queue key, which must be kept up to date.
                let stored = match action {
                    Action::Fire { kind, subject, .. } => {
                        runtime.timers.get_mut(&(kind, subject)).map(|timer| &mut timer.due)
                    }
                    Action::Sync(_) => {
                        runtime.syncs.iter_mut().map(|sync| &mut sync.due).find(|stored| **stored == due)
                    }
                    _ => None,
                };
                if let Some(stored) = stored.filter(|stored| **stored == due) {
                    *stored = postponed;
                }
                self.event_queue.insert(postponed, action);
            }
        }

        self.step(node, StepKind::Heal(index), recorder);
        true
    }

    /// Crashes the process. The first `kept` unsynced writes survive, or all of them with `None`.
    fn crash(
        &mut self,
        index: FaultIndex,
        node: NodeId,
        kept: Option<usize>,
        is_powered_off: bool,
        recorder: &mut dyn Recorder,
    ) -> bool {
        if self.status(node) == Status::Down {
            return false;
        }

        self.with_node(node, |process| rules::crash(process, kept));

        let runtime = &mut *self.runtimes[node.index()];
        runtime.status = Status::Down;
        runtime.pending.clear();
        runtime.pauses.clear();
        runtime.uncovered.clear();
        runtime.syncs.clear();
        runtime.timers = Default::default();

        // Messages in flight and connection timeouts belong to the network, so they outlive the process.
        self.event_queue
            .retain(|due, action| due.node() != node || matches!(action, Action::Deliver(_) | Action::Break { .. }));

        self.step(node, StepKind::Inject(index), recorder);
        self.lose_inbox(node, recorder);
        self.lose_detached(node, recorder);
        self.break_on_crash(node, is_powered_off, recorder);
        true
    }

    fn clock_changed(&mut self, index: FaultIndex, node: NodeId, recorder: &mut dyn Recorder) -> bool {
        recorder.clock(self.now, node, &self.runtimes[node.index()].clock);
        self.step(node, StepKind::Inject(index), recorder);
        true
    }

    /// Timers follow the monotonic clock, so a change of rate moves their due times.
    fn reschedule_timers(&mut self, node: NodeId) {
        let runtime = &mut *self.runtimes[node.index()];
        for ((kind, subject), timer) in runtime.timers.iter_mut() {
            if self.event_queue.remove(&timer.due).is_some() {
                timer.due = Due::timer(runtime.clock.instant_of(timer.local_due).max(self.now), &timer.name);
                self.event_queue.insert(timer.due, Action::Fire { node, kind, subject: *subject });
            }
        }
    }
}
