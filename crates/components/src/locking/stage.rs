//! Where a client stands, and what it sets timers for, whatever the lock.

use faultline_protocol::prelude::*;

/// When a lock ends by the client's own reckoning; none if it never does.
pub type Until = Option<LocalTime>;

/// Where a client stands.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Stage {
    /// Does not want the lock just now.
    Thinking,
    /// Has asked for it.
    Asking,
    /// Was granted it, and has asked for a fencing token.
    Drawing(Until),
    /// Has drawn that token, and asks whether the lock is still its own.
    LookingAgain(u64),
    /// Did not get it, and waits to ask again.
    Waiting,
    /// Believes that it holds it.
    Holding(Holding),
    /// Has asked to release it.
    Releasing,
    /// Has had all its turns.
    Done,
}

/// What a client knows of the lock that it holds.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Holding {
    pub until: Until,
    pub fencing_token: Option<u64>,
    /// How often it has sent its write; none yet while it works.
    pub writes: u32,
}

/// What every client sets timers for, by the number of the turn or hold that it is about.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Named)]
pub enum Timer {
    /// Wants the lock.
    #[kind("want")]
    Want(u32),
    /// Time to try for the lock again.
    #[kind("retry")]
    Retry(u32),
    /// The counter has not answered.
    #[kind("redraw")]
    Redraw(u32),
    /// The work under the lock is done, and can be written.
    #[kind("work")]
    Work(u32),
    /// The resource has not answered.
    #[kind("resend")]
    Resend(u32),
    /// The lease is over by the client's own reckoning.
    #[kind("lease-end")]
    LeaseEnd(u32),
}

impl Stage {
    /// The word on the client's face.
    pub fn face(self) -> Face {
        let (word, mood) = match self {
            Stage::Thinking => (Text::new("Idle", "空闲"), Mood::Idle),
            Stage::Asking => (Text::new("Acquiring", "加锁中"), Mood::Busy),
            Stage::Drawing(_) => (Text::new("Needs token", "取 token"), Mood::Busy),
            Stage::LookingAgain(_) => (Text::new("Rechecking", "复查中"), Mood::Busy),
            Stage::Waiting => (Text::new("Waiting", "等待中"), Mood::Waiting),
            Stage::Holding(_) => (Text::new("Holder", "持有锁"), Mood::Holding),
            Stage::Releasing => (Text::new("Releasing", "释放中"), Mood::Busy),
            Stage::Done => (Text::new("Done", "已完成"), Mood::Idle),
        };
        Face { word, mood }
    }
}
