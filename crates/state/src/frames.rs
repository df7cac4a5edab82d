//! The frame scheduler: picks the next task so that no frame runs long. Times are wall-clock milliseconds.

/// Task priorities, highest first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Priority {
    /// The playhead follows the pointer.
    Input,
    /// The marks that are in view.
    Picture,
    /// Labels, narration and panels.
    Detail,
    /// Content that may scroll into view next.
    Idle,
}

/// The rendering cost that a task leaves to the browser, lowest first.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Cost {
    /// None: it does not touch the DOM.
    #[default]
    Computes,
    /// DOM writes: about the task's own duration again.
    Writes,
    /// Components re-render.
    Renders,
    /// Unpredictable, so it ends the frame.
    FillsFrame,
}

impl Cost {
    /// The latest time in a frame at which such a task, or the one after it, may start.
    fn budget_ms(self) -> f64 {
        match self {
            Cost::Computes => 3.0,
            Cost::Writes => 2.0,
            Cost::Renders | Cost::FillsFrame => 0.5,
        }
    }
}

/// A task that has waited longer than this is starved, and alternates with higher-priority work.
pub const WAIT_MS_MAX: f64 = 100.0;
/// Starved detail tasks get one frame in this many; fewer while the picture is waiting too.
const TURN: u32 = 2;
const TURN_BESIDE_PICTURE: u32 = 8;

/// A pending task.
#[derive(Clone, Copy, Debug)]
pub struct Waiting {
    pub priority: Priority,
    pub cost: Cost,
    pub since_ms: f64,
}

/// The current frame's progress, and state carried over from earlier frames.
#[derive(Clone, Copy, Debug, Default)]
pub struct Frame {
    start_ms: f64,
    last: Option<Cost>,
    has_written: bool,
    has_input: bool,
    follows_input: bool,
    /// Frames since a starved detail task last ran.
    since_turn: u32,
}

impl Frame {
    /// The frame after this one.
    #[must_use]
    pub fn following(self, start_ms: f64) -> Frame {
        let since_turn = self.since_turn.saturating_add(1);
        Frame { start_ms, follows_input: self.has_input, since_turn, ..Frame::default() }
    }

    /// Whether a task has left the browser rendering work in this frame.
    pub fn has_written(self) -> bool {
        self.has_written
    }

    /// The index of the next task and the updated frame; `None` if the frame is over. `waiting` is sorted by priority,
    /// then by cost.
    pub fn next(self, waiting: &[Waiting], now_ms: f64) -> Option<(usize, Frame)> {
        let picture = waiting.iter().find(|work| work.priority == Priority::Picture);
        let starved = self.starved(waiting, if picture.is_some() { TURN_BESIDE_PICTURE } else { TURN });
        // Marks for a position that the pointer is leaving are wasted, so input goes first for a while.
        let is_urgent = |work: &Waiting| work.cost > Cost::Computes || self.waited_ms(work) > WAIT_MS_MAX / 2.0;
        let input_waits = self.follows_input && picture.is_some_and(is_urgent);
        let index =
            starved.or_else(|| waiting.iter().position(|work| !input_waits || work.priority != Priority::Input))?;
        let work = &waiting[index];
        let after = Frame {
            last: Some(work.cost),
            has_written: self.has_written || work.cost > Cost::Computes,
            has_input: self.has_input || work.priority == Priority::Input,
            since_turn: if starved.is_some() { 0 } else { self.since_turn },
            ..self
        };
        self.has_time_for(work, now_ms).then_some((index, after))
    }

    fn waited_ms(self, work: &Waiting) -> f64 {
        self.start_ms - work.since_ms
    }

    /// The oldest detail task, if it is starved and its turn has come.
    fn starved(self, waiting: &[Waiting], turn: u32) -> Option<usize> {
        let details = waiting.iter().enumerate().filter(|(_, work)| work.priority == Priority::Detail);
        let (index, oldest) = details.min_by(|(_, a), (_, b)| a.since_ms.total_cmp(&b.since_ms))?;
        (self.since_turn >= turn && self.waited_ms(oldest) > WAIT_MS_MAX).then_some(index)
    }

    fn has_time_for(self, work: &Waiting, now_ms: f64) -> bool {
        let Some(last) = self.last else { return true };
        let fits = |cost: Cost| now_ms - self.start_ms < cost.budget_ms();
        let is_open = last != Cost::FillsFrame && fits(last) && (!self.has_written || fits(Cost::Writes));
        // Idle work waits for a frame of its own, though not for long.
        is_open && if work.priority == Priority::Idle { self.waited_ms(work) > WAIT_MS_MAX } else { fits(work.cost) }
    }
}

#[cfg(test)]
mod tests {
    use super::{Cost::*, Priority::*, *};

    /// The tasks that each of 40 frames runs from an endless queue, given a task's duration.
    fn frames(work: &[(Priority, Cost)], task_ms: f64) -> Vec<Vec<Priority>> {
        let waiting: Vec<_> = work.iter().map(|&(priority, cost)| Waiting { priority, cost, since_ms: 0.0 }).collect();
        let mut frame = Frame::default();
        let fill = |number: u32| {
            let mut now_ms = f64::from(number) * 16.0;
            let mut done = Vec::new();
            frame = frame.following(now_ms);
            while let Some((index, after)) = frame.next(&waiting, now_ms) {
                done.push(waiting[index].priority);
                frame = after;
                now_ms += task_ms;
            }
            done
        };
        (0..40).map(fill).collect()
    }

    #[test]
    fn a_frame_runs_fewer_costly_tasks_but_at_least_one() {
        let task_count = |cost, task_ms| frames(&[(Picture, cost)], task_ms)[0].len();
        assert_eq!([Computes, Writes, Renders, FillsFrame].map(|cost| task_count(cost, 0.25)), [12, 8, 2, 1]);
        assert_eq!(task_count(Computes, 50.0), 1);
    }

    #[test]
    fn continuous_input_goes_first_then_alternates_with_the_picture() {
        let done = frames(&[(Input, Renders), (Picture, Computes)], 6.0).concat();
        assert_eq!(done[..8], [Input, Input, Input, Input, Picture, Input, Picture, Input]);
    }

    #[test]
    fn starved_details_run_less_often_while_the_picture_waits() {
        let turns = |work| frames(work, 6.0)[8..].iter().filter(|done| done.contains(&Detail)).count();
        assert_eq!(turns(&[(Input, Renders), (Detail, Writes)]), 16);
        assert_eq!(turns(&[(Input, Renders), (Picture, Computes), (Detail, Writes)]), 4);
    }

    #[test]
    fn idle_work_shares_a_frame_only_when_starved() {
        let busy = Frame { last: Some(Computes), ..Frame::default().following(1_000.0) };
        let idle = |since_ms| busy.next(&[Waiting { priority: Idle, cost: FillsFrame, since_ms }], 1_001.0).is_some();
        assert_eq!((idle(990.0), idle(800.0)), (false, true));
    }
}
