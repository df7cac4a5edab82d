//! All users in one node. They click at their own rate however the site is doing, and each clicks once.

use super::alarms::Alarms;
use super::message::{Answer, Call, Deadline, Message, Ticket, Timer};
use super::settings::{FIRST_SERVICE, Settings};
use faultline_protocol::prelude::*;
use faultline_sim::role::Turn as RoleTurn;

type Turn<'a> = RoleTurn<'a, Users>;

/// Leaves room for faults that are there from the beginning.
const FIRST_CLICK: Span = Span::millis(10);

/// An outage is judged by this many latest requests.
const LATEST_CLICKS: u32 = 5;

/// The users' memory.
#[derive(Clone, Serialize)]
pub struct Users {
    #[serde(skip)]
    pub settings: Settings,
    /// When each click was made that is still waited for.
    awaited: Alarms<LocalTime>,
    pub clicks: u32,
    pub answered: u32,
    /// The click that failed last.
    pub failed: Option<u32>,
    /// One bit for each click that has ended, the latest lowest: set where it failed.
    pub failures: u32,
    /// These two are for the state card only.
    #[serde(skip)]
    pub(super) failed_count: u32,
    #[serde(skip)]
    pub(super) had_outage: bool,
}

impl Role for Users {
    type Message = Message;
    type Timer = Timer;
    type Durable = Diskless;
    type Setup = Settings;

    fn start(settings: &Settings, turn: &mut Turn) -> Self {
        // After a crash the load is over.
        if turn.now() == LocalTime::default() {
            turn.set(Timer::Click(1), FIRST_CLICK);
        }
        Users {
            settings: *settings,
            awaited: Alarms::new(),
            clicks: 0,
            answered: 0,
            failed: None,
            failures: 0,
            failed_count: 0,
            had_outage: false,
        }
    }

    fn receive(&mut self, _from: NodeId, message: &Message, turn: &mut Turn) {
        if let Some((ticket, answer)) = message.answer() {
            self.ended(ticket, answer == Answer::Reply);
        }
        self.awaited.arm(turn);
    }

    fn fire(&mut self, timer: &Timer, turn: &mut Turn) {
        match *timer {
            Timer::Click(click) => self.click(click, turn),
            Timer::TimeOut(ticket) => self.ended(ticket, false),
            Timer::BackOff(_) | Timer::Done(_) | Timer::WellAgain => {}
        }
        self.awaited.arm(turn);
    }

    fn face(&self, _disk: &Diskless) -> Face {
        match (self.awaited.is_empty(), self.failures & 1 == 1) {
            (false, _) => Face::new("Waiting", "等待中", Mood::Waiting),
            (true, true) => Face::new("Failed", "失败", Mood::Idle),
            (true, false) if self.answered > 0 => Face::new("Done", "已完成", Mood::Idle),
            (true, false) => Face::new("Idle", "空闲", Mood::Idle),
        }
    }
}

impl Users {
    fn click(&mut self, click: u32, turn: &mut Turn) {
        let settings = self.settings;
        self.clicks = click;
        let ticket = Ticket { click, serial: 0 };
        let deadline = Deadline::of(settings.patience, &settings, turn);
        turn.send(FIRST_SERVICE, Message::Call(Call { ticket, attempt: 1, deadline, parent: None }));
        self.awaited.add(Timer::TimeOut, ticket, turn.now().after(settings.patience), turn.now());
        if click < settings.clicks {
            let gap = settings.around(settings.between_clicks()).sample(turn.draw("click", &[click.into()]));
            turn.set(Timer::Click(click + 1), gap);
        }
    }

    fn ended(&mut self, ticket: Ticket, is_answered: bool) {
        if self.awaited.remove(ticket).is_none() {
            return;
        }
        self.failures = self.failures << 1 | u32::from(!is_answered);
        if is_answered {
            self.answered += 1;
        } else {
            self.failed = Some(ticket.click);
            self.failed_count += 1;
            self.had_outage |= self.is_in_outage();
        }
    }

    /// Whether most of the latest requests have failed.
    pub(super) fn is_in_outage(&self) -> bool {
        2 * (self.failures & ((1 << LATEST_CLICKS) - 1)).count_ones() > LATEST_CLICKS
    }

    /// When that click was made, if it is still waited for.
    pub fn waiting_since(&self, ticket: Ticket) -> Option<LocalTime> {
        self.awaited.get(ticket).copied()
    }
}
