//! Sessions in Redis, and the token denylist.
//!
//! *Container-managed* (`RedisSessionManager`, for Tomcat 6 and 7): a request loads the whole serialized session from
//! one key, and saves all of it with a new TTL (`SET … PX`). That overwrites concurrent updates, and resurrects a
//! session that was deleted meanwhile. Redisson's Tomcat manager, which writes individual attributes, is not modelled.
//!
//! *Spring Session* (`RedisSessionRepository`): a session is a hash. A request loads all fields, checks that the
//! session still exists, writes only the attributes that it has set, and renews the TTL. Concurrent updates conflict
//! only on the same attribute. A session that has been deleted meanwhile, or a partial one, raises an exception and the
//! user gets an error page.

use super::super::message::{Action, Message, Page, ServerTimer};
use super::super::session::{ATTRIBUTE_NAMES, Session, SessionId, USED_FIELD};
use super::super::settings::{Mistake, Storage};
use super::{LocalSession, ReplicaRole, Server, Stage, Turn, session_of};
use faultline_components::Word;
use faultline_components::redis::{self, Command, Reply};
use serde::Serialize;

/// The key prefix of a revoked token.
pub const DENIED: &str = "denied:";

/// An upper bound on one request's commands. A command's number ends in its sequence number.
pub const COMMANDS_OF_A_REQUEST: u32 = 10;

/// The Redis command that a request is waiting for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub(super) enum Step {
    Loading,
    /// Checking that the session still exists before writing this.
    Checking(Session),
    Saving(Session),
    /// Renewing the TTL.
    Renewing(Session),
    Deleting,
    /// Checking the denylist for the token that holds this session.
    Asking(Session),
}

/// A session's Redis key.
pub fn key_of(id: SessionId) -> Word {
    format!("session:{id}").into()
}

/// Combines a request's number with a command's sequence number.
fn command_number(number: u32, command: u32) -> u32 {
    number * COMMANDS_OF_A_REQUEST + command
}

fn denied(id: SessionId) -> Word {
    format!("{DENIED}{id}").into()
}

impl Server {
    fn send_to_redis(&mut self, number: u32, step: Step, command: Command, turn: &mut Turn) {
        let (Some(store), Some(job)) = (self.settings.store(), self.jobs.get_mut(&number)) else { return };
        job.stage = Stage::Store(step);
        job.commands += 1;
        let command_id = command_number(number, job.commands);
        turn.send(store, Message::Store(redis::message::Message::Request { number: command_id, command }));
        turn.set(ServerTimer::NoStore(number), self.settings.store_wait);
    }

    fn ttl_ms(&self) -> i64 {
        (self.settings.time_out.as_micros() / 1_000) as i64
    }

    pub(super) fn load(&mut self, number: u32, id: SessionId, turn: &mut Turn) {
        let local = if self.settings.local_copy { self.lookup(id, turn.wall()) } else { None };
        match (local, self.settings.storage) {
            (Some(session), _) => self.found(number, Some(session), turn),
            (None, Storage::Above) => {
                self.send_to_redis(number, Step::Loading, Command::Hgetall { key: key_of(id) }, turn)
            }
            (None, _) => self.send_to_redis(number, Step::Loading, Command::Get { key: key_of(id) }, turn),
        }
    }

    /// Saves the session after a request. A read-only request only renews the TTL.
    pub(super) fn save(&mut self, number: u32, id: SessionId, session: Session, turn: &mut Turn) {
        let Some(job) = self.jobs.get(&number) else { return };
        let key = key_of(id);
        let action = job.request.action;
        match (self.settings.storage, action) {
            (Storage::Above, Action::LogIn { .. }) => {
                let fields = session.fields().into_iter().chain([used()]).collect();
                self.send_to_redis(number, Step::Saving(session), Command::Hset { key, fields }, turn);
            }
            (Storage::Above, _) => {
                self.send_to_redis(number, Step::Checking(session), Command::Exists { key }, turn);
            }
            (_, Action::View | Action::LogOut) => self.renew(number, id, session, turn),
            (_, _) => {
                let value = session.serialised();
                let expires_ms = Some(self.ttl_ms());
                let command = Command::Set { key, value, only_new: false, expires_ms };
                self.send_to_redis(number, Step::Saving(session), command, turn);
            }
        }
    }

    fn renew(&mut self, number: u32, id: SessionId, session: Session, turn: &mut Turn) {
        let command = Command::Pexpire { key: key_of(id), milliseconds: self.ttl_ms() };
        self.send_to_redis(number, Step::Renewing(session), command, turn);
    }

    pub(super) fn delete(&mut self, number: u32, id: SessionId, turn: &mut Turn) {
        self.sessions.remove(&id);
        self.send_to_redis(number, Step::Deleting, Command::Del { key: key_of(id) }, turn);
    }

    /// A revoked token stays on the denylist for a full token lifetime.
    pub(super) fn deny(&mut self, number: u32, id: SessionId, turn: &mut Turn) {
        let value = Word::from("1");
        let expires_ms = Some(self.ttl_ms());
        let command = Command::Set { key: denied(id), value, only_new: false, expires_ms };
        self.send_to_redis(number, Step::Deleting, command, turn);
    }

    /// Continues with a token's session unless it is on the denylist.
    pub(super) fn check_denylist(&mut self, number: u32, id: SessionId, session: Session, turn: &mut Turn) {
        if self.settings.denylist {
            self.send_to_redis(number, Step::Asking(session), Command::Exists { key: denied(id) }, turn);
        } else {
            self.found(number, Some(session), turn);
        }
    }

    /// Handles Redis's response to a request's current command. Responses to earlier ones are ignored.
    pub(super) fn on_redis_reply(&mut self, command: u32, reply: &Reply, turn: &mut Turn) {
        let number = command / COMMANDS_OF_A_REQUEST;
        let Some(job) = self.jobs.get(&number).filter(|job| command_number(number, job.commands) == command) else {
            return;
        };
        let Stage::Store(step) = job.stage else { return };
        let id = session_of(&job.request);
        let action = job.request.action;
        turn.cancel(ServerTimer::NoStore(number));
        match (step, reply) {
            (_, Reply::Failed(_)) => self.respond(number, Page::Error, turn),
            (Step::Loading, Reply::Text(text)) => self.found(number, Session::read(text), turn),
            (Step::Loading, Reply::Fields(fields)) if !fields.is_empty() => match Session::from_fields(fields) {
                None => self.respond(number, Page::Error, turn),
                session => self.found(number, session, turn),
            },
            (Step::Loading, _) => self.found(number, None, turn),
            (Step::Asking(session), Reply::Integer(0)) => self.found(number, Some(session), turn),
            (Step::Asking(_), _) => self.found(number, None, turn),
            // The session was invalidated or expired meanwhile, so nothing is written.
            (Step::Checking(_), Reply::Integer(0)) => self.respond(number, Page::Error, turn),
            (Step::Renewing(_), Reply::Integer(0)) if self.settings.storage == Storage::Container => {
                self.respond(number, Page::PleaseLogIn, turn);
            }
            (Step::Checking(session), _) => {
                let set = self.settings.mistake != Mistake::ChangesInPlace;
                let changed = changed_field(&session, action).filter(|_| set);
                let fields = changed.into_iter().chain([used()]).collect();
                self.send_to_redis(number, Step::Saving(session), Command::Hset { key: key_of(id), fields }, turn);
            }
            (Step::Saving(session), _) if self.settings.storage == Storage::Above => {
                self.renew(number, id, session, turn);
            }
            (Step::Saving(session) | Step::Renewing(session), _) => self.saved(number, id, session, turn),
            (Step::Deleting, _) => self.respond(number, Page::Goodbye { id }, turn),
        }
    }

    fn saved(&mut self, number: u32, id: SessionId, session: Session, turn: &mut Turn) {
        if self.settings.local_copy {
            let kept = LocalSession { session, used: turn.wall(), role: ReplicaRole::Primary { backup: None } };
            self.sessions.insert(id, kept);
        }
        self.respond(number, Page::Shows { id, session }, turn);
    }
}

/// The field that an action has changed.
fn changed_field(session: &Session, action: Action) -> Option<(Word, i64)> {
    let Action::Add { attribute, .. } = action else { return None };
    let name = ATTRIBUTE_NAMES.get(usize::from(attribute))?;
    session.fields().into_iter().find(|(field, _)| **field == **name)
}

/// The last access time field. Nothing reads it, so it is constant, which keeps equivalent states equal.
fn used() -> (Word, i64) {
    (Word::from(USED_FIELD), 1)
}
