//! Seeking within a run. The last replayed state is cached, so stepping forward is cheap and a long seek can be split
//! into slices.

use super::run::{Run, Scene};
use faultline_protocol::EventContext;
use faultline_sim::driver::Driver;
use faultline_sim::node::Node;
use faultline_sim::trace::{EventIndex, StepIndex};
use faultline_sim::world::World;
use std::sync::Arc;

/// The cached replay state of one run; initially empty.
#[derive(Default)]
pub struct Replay(Option<Driver>);

impl Replay {
    /// The state that the last replay has reached.
    pub fn driver(&self) -> Option<&Driver> {
        self.0.as_ref()
    }
}

impl Run {
    /// The simulator just after an event and its effects; `None` if the run was made in the worker.
    pub fn driver_after(&self, event: EventIndex) -> Option<Driver> {
        let end = self.end_of(event);
        let nearest = self.snapshots.partition_point(|driver| driver.steps() <= end).checked_sub(1)?;
        let mut driver = self.snapshots[nearest].clone();
        driver.replay_to(end);
        Some(driver.settled())
    }

    /// Replays at most `events_max` events towards `event`, from the cache or the nearest snapshot. Returns the scene
    /// once it is reached, which is never for a run that was made in the worker.
    pub fn approach(&self, replay: &mut Replay, event: EventIndex, events_max: u32) -> Option<Scene> {
        let event = event.min(self.len().checked_sub(1)?);
        let target = self.trace.events[event as usize];
        let mut driver = self.driver_near(replay, target)?;
        let limit = self.trace.events.get(driver.events().saturating_add(events_max) as usize);
        driver.replay_to(limit.map_or(target, |step| target.min(*step)));
        let scene = (driver.steps() >= target).then(|| self.next_scene(event, &mut driver));
        replay.0 = Some(driver);
        scene
    }

    /// Replays to the end of an event, and looks at it. `None` for a run that was made in the worker.
    pub fn inspect<T>(
        &self,
        replay: &mut Replay,
        event: EventIndex,
        look: impl FnOnce(&EventContext, &World) -> T,
    ) -> Option<T> {
        let target = *self.trace.events.get(event as usize)?;
        let mut driver = self.driver_near(replay, target)?;
        driver.replay_to(target);
        let seen = self.replay_event(&mut driver, event, look);
        replay.0 = Some(driver);
        Some(seen)
    }

    /// Advances `driver`, which is just before `event`, past it and looks at it.
    pub fn replay_event<T>(
        &self,
        driver: &mut Driver,
        event: EventIndex,
        look: impl FnOnce(&EventContext, &World) -> T,
    ) -> T {
        // Nodes are reference-counted, so only the one that the event changes is copied.
        let before = driver.nodes().to_vec();
        driver.replay_to(self.end_of(event));
        look(&self.context(event, &before, driver.nodes()), driver.world())
    }

    pub fn context<'a>(
        &'a self,
        event: EventIndex,
        before: &'a [Arc<dyn Node>],
        after: &'a [Arc<dyn Node>],
    ) -> EventContext<'a> {
        EventContext { trace: &self.trace, event, before, after, topology: &self.topology }
    }

    /// The cached state or the snapshot that is closest before a step.
    fn driver_near(&self, replay: &mut Replay, target: StepIndex) -> Option<Driver> {
        let nearest = self.snapshots.partition_point(|driver| driver.steps() <= target).checked_sub(1)?;
        let snapshot = &self.snapshots[nearest];
        match replay.0.take() {
            Some(cached) if (snapshot.steps()..=target).contains(&cached.steps()) => Some(cached),
            _ => Some(snapshot.clone()),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Scenario;
    use crate::fixture::Errand;

    #[test]
    fn a_scene_does_not_depend_on_earlier_seeks() {
        let run = Run::of(Scenario::of(&Errand));
        let mut replay = Replay::default();
        // Short and long seeks in both directions, a repeated seek, and one past the end.
        let stops = [0, 1, 2, 3, 1, 1, run.len() / 2, run.len() / 2 + 1, 4, run.len() - 1, run.len() + 5, 0];
        for stop in stops {
            let scene = run.approach(&mut replay, stop, u32::MAX);
            assert_eq!(scene, Some(run.scene(stop)), "event {stop}");
        }
    }

    #[test]
    fn a_long_seek_takes_several_slices_and_the_next_event_takes_one() {
        let run = Run::of(Scenario::of(&Errand));
        let far = run.len() - 2;
        let mut replay = Replay::default();
        let mut slices = 1;
        let scene = loop {
            match run.approach(&mut replay, far, 1) {
                Some(scene) => break scene,
                None => slices += 1,
            }
        };
        assert!(slices > 2, "{slices} slices for {far} events");
        assert_eq!(scene, run.scene(far));
        assert_eq!(run.approach(&mut replay, far + 1, 0), Some(run.scene(far + 1)));
    }
}
