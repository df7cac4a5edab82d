//! The states and timers of a lock client.

use faultline_protocol::prelude::*;

/// A lease's expiry on the client's clock; `None` if it never expires.
pub type Until = Option<LocalTime>;

/// A client's state.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Stage {
    /// Idle between rounds.
    Thinking,
    /// Has sent an acquire request.
    Asking,
    /// Was granted the lock and has requested a fencing token.
    Drawing(Until),
    /// Has received this token and is rechecking that it still owns the lock.
    LookingAgain(u64),
    /// Failed to acquire the lock and waits to retry.
    Waiting,
    /// Believes that it holds the lock.
    Holding(Holding),
    /// Has sent a release request.
    Releasing,
    /// Has finished all its rounds.
    Done,
}

/// A client's view of the lock that it holds.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Holding {
    pub until: Until,
    pub fencing_token: Option<u64>,
    /// The number of write attempts; 0 while it is still working.
    pub writes: u32,
}

/// The timers of every lock client, each with the number of its round or hold.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Named)]
pub enum Timer {
    /// The next round starts.
    #[kind("want")]
    Want(u32),
    /// The retry delay has elapsed.
    #[kind("retry")]
    Retry(u32),
    /// The token request timed out.
    #[kind("redraw")]
    Redraw(u32),
    /// The work is finished and its result can be written.
    #[kind("work")]
    Work(u32),
    /// The write timed out.
    #[kind("resend")]
    Resend(u32),
    /// The lease has expired on the client's clock.
    #[kind("lease-end")]
    LeaseEnd(u32),
}

impl Stage {
    /// The client's displayed status.
    pub fn status(self) -> NodeStatus {
        let (word, kind) = match self {
            Stage::Thinking => (Text::new("Idle", "空闲"), StatusKind::Idle),
            Stage::Asking => (Text::new("Acquiring", "加锁中"), StatusKind::Busy),
            Stage::Drawing(_) => (Text::new("Needs token", "取 token"), StatusKind::Busy),
            Stage::LookingAgain(_) => (Text::new("Rechecking", "复查中"), StatusKind::Busy),
            Stage::Waiting => (Text::new("Waiting", "等待中"), StatusKind::Waiting),
            Stage::Holding(_) => (Text::new("Holder", "持有锁"), StatusKind::Holding),
            Stage::Releasing => (Text::new("Releasing", "释放中"), StatusKind::Busy),
            Stage::Done => (Text::new("Done", "已完成"), StatusKind::Idle),
        };
        NodeStatus { word, kind }
    }
}
