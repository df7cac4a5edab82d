//! Signed tokens (JWT): the session travels in the cookie.
//!
//! Keys are numbered. A server signs with one and accepts a range, so that a new key can be published everywhere before
//! it is used, and an old key can outlive the tokens that it signed.

use super::super::session::{Session, SessionId, Token};
use super::super::settings::Mistake;
use super::Server;
use faultline_protocol::prelude::*;
use std::ops::RangeInclusive;

/// A server's key configuration, its only durable state. Each record replaces the whole configuration.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Keys {
    /// The signing key.
    pub signs: u32,
    oldest: u32,
    newest: u32,
}

impl Default for Keys {
    fn default() -> Keys {
        Keys { signs: 1, oldest: 1, newest: 1 }
    }
}

impl Named for Keys {
    fn kind(&self) -> &'static str {
        "keys"
    }

    fn subject(&self) -> Subject {
        Subject(self.signs)
    }
}

impl Durable for Keys {
    type Record = Keys;

    fn apply(&mut self, record: &Keys) {
        *self = *record;
    }
}

impl Keys {
    /// Starts accepting the next key.
    pub(super) fn publish(&mut self) {
        self.newest += 1;
    }

    /// Signs with the next key.
    pub(super) fn rotate(&mut self, drops_old: bool) {
        self.signs += 1;
        self.newest = self.newest.max(self.signs);
        if drops_old {
            self.oldest = self.signs;
        }
    }

    /// The keys whose signatures are accepted.
    pub(crate) fn accepted(self) -> RangeInclusive<u32> {
        self.oldest..=self.newest
    }
}

impl Server {
    pub(super) fn sign(&self, id: SessionId, session: Session, wall: WallTime) -> Token {
        let bytes = Token::bytes(&session, self.settings.item_bytes);
        Token { id, session, key: Some(self.keys.signs), expires: wall.after(self.settings.time_out), bytes }
    }

    /// The token's session, if its key is accepted and it has not expired.
    pub(super) fn verify(&self, token: &Token, wall: WallTime) -> Option<Session> {
        let is_signed = match token.key {
            Some(key) => self.keys.accepted().contains(&key),
            None => self.settings.mistake == Mistake::NoSignature,
        };
        let has_expired = wall >= token.expires;
        (is_signed && !has_expired).then_some(token.session)
    }
}
