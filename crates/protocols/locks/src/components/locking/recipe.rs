//! The `Recipe` trait: the lock-specific half of a [client](super::client).

use super::Hold;
use super::client::Turn;
use super::stage::{Stage, Until};
use faultline_protocol::prelude::*;
use std::fmt::Debug;

/// The client-side algorithm that acquires and releases one kind of lock.
pub trait Recipe: Clone + Debug + Serialize + Send + Sync + Sized + 'static {
    /// The messages between the client and the lock service.
    type Service: Named;
    type Timer: Named;
    type Settings: Clone + Send + Sync + 'static;

    /// The workload that the settings describe.
    fn load(settings: &Self::Settings) -> Load;
    fn start(settings: &Self::Settings, turn: &mut Turn<Self>) -> Self;

    /// Requests the lock for a new hold.
    fn acquire(&mut self, hold: Hold, turn: &mut Turn<Self>);
    /// Retries after a delay or a release notification. Uses a new hold by default.
    fn retry(&mut self, hold: &mut Hold, turn: &mut Turn<Self>) {
        hold.number += 1;
        self.acquire(*hold, turn);
    }
    /// The attempt number, which keys the random retry delay.
    fn attempt(&self, hold: Hold) -> u32 {
        hold.number
    }
    /// Rechecks ownership after the counter has issued a fencing token.
    fn look_again(&mut self, _hold: Hold, _turn: &mut Turn<Self>) {}
    fn release(&mut self, hold: Hold, turn: &mut Turn<Self>);
    /// The lease expired before the work finished: abandons all pending requests.
    fn give_up(&mut self, _hold: &mut Hold, _turn: &mut Turn<Self>) {}
    /// Called after the client's last round.
    fn leave(&mut self, _hold: Hold, _turn: &mut Turn<Self>) {}

    fn receive(&mut self, from: NodeId, message: &Self::Service, hold: Hold, turn: &mut Turn<Self>) -> Progress;
    fn fire(&mut self, timer: &Self::Timer, hold: Hold, turn: &mut Turn<Self>) -> Progress;
    fn disconnected(&mut self, _peer: NodeId, _hold: Hold, _turn: &mut Turn<Self>) -> Progress {
        Progress::Nothing
    }

    /// Called when the lock is acquired, before the work starts.
    fn holds(&mut self, _hold: Hold, _turn: &mut Turn<Self>) {}
    /// Called when the work starts or resumes.
    fn works(&mut self, _hold: Hold, _turn: &mut Turn<Self>) {}
    /// Called when the work finishes or is abandoned.
    fn rests(&mut self, _hold: Hold, _turn: &mut Turn<Self>) {}

    /// Whether the user's operations replace the rounds.
    fn is_sandbox(&self) -> bool {
        false
    }
    /// Whether a watchdog or a session keeps the lock alive indefinitely.
    fn is_renewed(&self) -> bool {
        false
    }

    /// The fencing token that the lock service issued.
    fn fencing_token(&self) -> Option<u64> {
        None
    }
    /// Whether the client is subscribed to release notifications.
    fn is_subscribed(&self) -> bool {
        false
    }
    /// The number of renewals of the current hold.
    fn renewals(&self) -> u32 {
        0
    }
    /// Whether ownership is in doubt, in which case the client does not write.
    fn doubts(&self, _now: LocalTime) -> bool {
        false
    }
    /// The client's displayed status.
    fn status(&self, stage: Stage) -> NodeStatus {
        stage.status()
    }
}

/// The outcome that a recipe reports to its client.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Progress {
    /// No change.
    Nothing,
    /// The lock is acquired, confirmed or renewed, with its expiry on the client's clock.
    Granted(Until),
    /// The lock is taken; the client must poll.
    Refused,
    /// The lock is taken; the client waits for a notification, at most this long.
    Queued(Option<Span>),
    /// The lock may be free; a waiting client retries.
    Free,
    /// The hold is abandoned for a new one.
    GivenUp,
    /// The service reports that the hold has ended.
    Lost,
    /// The hold is in doubt; the work stops.
    Suspended,
    /// The hold is confirmed; the work restarts.
    Resumed,
    Released,
}

/// The clients' workload.
#[derive(Clone, Copy, Debug)]
pub struct Load {
    pub turns: u32,
    /// The minimum delay before the first round.
    pub begins_after: Span,
    pub think: Span,
    pub work: Span,
    /// The retry delay.
    pub retry: Distribution,
    /// The timeout of requests to the counter and the storage.
    pub timeout: Span,
    /// Whether the client stops when its lease expires.
    pub heeds_lease: bool,
    /// Whether the client rechecks ownership after getting a fencing token.
    pub looks_again: bool,
    /// Whether the client still releases a lock that it has lost.
    pub releases_lost: bool,
    pub resource: NodeId,
    /// The token counter; `None` without fencing, or if the lock service issues the tokens.
    pub counter: Option<NodeId>,
}
