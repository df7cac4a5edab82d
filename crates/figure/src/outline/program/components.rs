//! The routine of a program's Redis, queue and database, whose code is not in the program.

use crate::outline::Source;
use crate::outline::order::is_late;
use faultline_explanation::components::{self, Access, KEYS};
use faultline_explanation::{Component, Place};
use faultline_program::Item;
use faultline_sim::trace::{EventIndex, MessageIndex, StepKind};
use faultline_text::{Text, say};

impl Source<'_> {
    pub(super) fn access(self, request: MessageIndex) -> Option<Access> {
        if !self.is_request(request) {
            return None;
        }
        components::access(self.system()?, self.message(request))
    }

    /// For a read whose response makes its caller send a further request: the event at which the component serves it.
    pub(crate) fn acted_on(self, request: MessageIndex) -> Option<EventIndex> {
        self.access(request).filter(|access| access.is_read)?;
        let end = self.ends(self.response_to(request)?).next().filter(|end| *end <= self.last)?;
        if self.calls(end) { self.ends(request).next() } else { None }
    }

    /// What a read has looked for in vain, if its caller acts on that.
    pub(super) fn miss(self, request: MessageIndex) -> Option<Place> {
        self.acted_on(request)?;
        let response = Item::message(&*self.message(self.response_to(request)?).payload)?;
        let is_nil = self.system()?.content(response, self.message(request).name.from.0) == "None";
        self.access(request).filter(|_| is_nil).map(|access| access.place)
    }

    /// Whether a request only fetches the ID that the next `INSERT` shows.
    fn is_id_of_insert(self, request: MessageIndex) -> bool {
        // This is asked of every message, and looking for a response can read the rest of the run.
        if self.method(request) != "next_id" {
            return false;
        }

        let response = self.response_to(request);
        let Some(end) = response.and_then(|response| self.ends(response).next()) else { return false };
        let is_on_time = |message| !self.is_lost(message) && !is_late(self, message);
        response.into_iter().chain([request]).all(is_on_time)
            && self.sent_in(end..end + 1).any(|next| self.method(next) == "insert" && is_on_time(next))
    }

    /// Whether a timer of a Redis removes a key.
    pub(crate) fn is_expiry(self, event: EventIndex) -> bool {
        let step = self.run.trace.event(event);
        matches!(step.kind, StepKind::Fire(_)) && self.is(step.node, Component::Redis) && self.assigns(event)
    }

    /// "Key lock expires".
    pub(super) fn expiry(self, event: EventIndex) -> Option<Text> {
        let changes = self.changes(event);
        let keys: Vec<_> =
            changes.iter().filter(|it| it.place.field == KEYS).filter_map(|it| it.place.keys.first()).collect();
        let names = self.words()?.list(&keys);
        Some(match keys.len() {
            0 => Text::new("TTL expires", "TTL 到期"),
            1 => say!("“{names}” expires", "{names:#}过期"),
            _ => say!("{names} expire", "{names:#}过期"),
        })
    }

    /// Whether a message needs no row: it only rearranges Redis servers and their clients after a failover, or the next
    /// statement's label tells of it.
    pub fn is_implied(self, message: MessageIndex) -> bool {
        self.is_redis_handshake(message) || self.first_statement(message).is_some() || self.is_id_of_insert(message)
    }

    fn is_redis_handshake(self, message: MessageIndex) -> bool {
        let name = self.message(message).name;
        if !self.is(name.from, Component::Redis) {
            return false;
        }

        let is_of_failover = self.is_fault(self.trigger_at_node(self.sent(message)));
        let is_resync = self.parent(message).is_some_and(|it| self.is(self.message(it).name.from, Component::Redis));
        is_of_failover || is_resync || ["psync", "switch-master"].contains(&name.kind)
    }

    /// The statement that travels with a `BEGIN` and shares its fate.
    pub(crate) fn first_statement(self, begin: MessageIndex) -> Option<MessageIndex> {
        let database = self.message(begin).name.to;
        if !self.is(database, Component::Database) || self.method(begin) != "begin" || !self.has_own_labels() {
            return None;
        }

        let fate = |message| (self.message(message).name.to, self.is_lost(message), is_late(self, message));
        let sent = self.sent(begin);
        let next = begin + 1;
        (self.sent_in(sent..sent + 1).contains(&next) && fate(next) == fate(begin)).then_some(next)
    }
}
