//! What a request does at a built-in component, whose code is not traced.

use crate::activity::Activity;
use crate::term::{Place, elements};
use faultline_database::{Event, Isolation};
use faultline_lang::tracing::Recorded;
use faultline_lang::{Body, Component, System, client};
use faultline_program::{Item, ProgramNode};
use faultline_sim::trace::Message;

/// The field that holds a Redis's keys.
pub const KEYS: &str = "data";

/// The key, row or table that a request is about.
#[non_exhaustive]
pub struct Access {
    pub place: Place,
    pub is_read: bool,
}

/// Of a request, by name.
pub fn arguments<'a>(system: &'a System, request: &Message) -> Vec<(&'a str, Recorded)> {
    Item::message(&*request.payload).map_or(Vec::new(), |it| Recorded::arguments(system, it, request.name.to.0))
}

pub fn argument(system: &System, request: &Message, name: &str) -> Option<Recorded> {
    arguments(system, request).into_iter().find_map(|(own, value)| (own == name).then_some(value))
}

/// What a response returns, unless its handler has failed.
pub fn result(system: &System, response: &Message) -> Option<Recorded> {
    Recorded::result(system, Item::message(&*response.payload)?)
}

/// The message of the `Failed` that a response raises.
pub fn failure(system: &System, response: &Message) -> Option<String> {
    Recorded::failure(system, Item::message(&*response.payload)?)
}

/// The arguments of a request, or the result in a response.
pub fn content(system: &System, message: &Message) -> Option<String> {
    Some(system.content(Item::message(&*message.payload)?, message.name.to.0))
}

/// Whether a Redis stores a key, even one that has expired.
pub fn has_key(redis: &ProgramNode, key: &Recorded) -> bool {
    let fields = Recorded::fields(redis.system(), redis.me, redis.latest());
    fields.iter().any(|(name, value)| *name == KEYS && elements(value).is_some_and(|keys| keys.contains(&key)))
}

/// The line of the call that has sent a request.
pub fn line(request: &Message) -> Option<u16> {
    let Body::Request { line, .. } = Item::message(&*request.payload)?.body else { return None };
    Some(line)
}

/// The method that a message calls or responds for.
pub fn method<'a>(system: &'a System, message: &Message) -> &'a str {
    Item::message(&*message.payload).map_or("", |message| system.module.name(message.method))
}

pub fn access(system: &System, request: &Message) -> Option<Access> {
    let node = request.name.to.0;
    let (mut place, parameters): (_, &[&str]) = match (system.component(node)?, argument(system, request, "table")) {
        (Component::Database, Some(Recorded::Text(table))) => (Place::new(node, &table), &["key"]),
        (Component::Redis, _) => (Place::new(node, KEYS), &["name", "names"]),
        _ => return None,
    };

    // A command with several keys is about them all.
    let mut keys = arguments(system, request);
    keys.retain(|(name, _)| parameters.contains(name));
    if keys.len() == 1 {
        place.keys.push(keys.remove(0).1);
    }
    Some(Access { place, is_read: system.is_read(Item::message(&*request.payload)?, node) })
}

/// Whether any transaction among these messages may read uncommitted rows of a database.
pub fn has_dirty_reads(system: &System, node: u8, messages: &[Message]) -> bool {
    let default = system.nodes[usize::from(node)].schema.as_ref().map(|schema| schema.isolation);
    let begins = messages.iter().filter(|message| method(system, message) == "begin");
    let chosen = begins.filter_map(|begin| chosen_isolation(system, begin));
    chosen.chain(default).any(|level| level == Isolation::ReadUncommitted)
}

fn chosen_isolation(system: &System, begin: &Message) -> Option<Isolation> {
    let Recorded::Text(name) = argument(system, begin, "isolation")? else { return None };
    Isolation::named(&name)
}

impl Activity {
    /// The nodes whose locks a node's statement waits for after this event of a database.
    pub fn blockers(&self, node: u8) -> Vec<u8> {
        let mut events = self.report.iter().flat_map(|report| &report.statements.events);
        let latest =
            events.rfind(|it| matches!(it, Event::Waits(own, _) | Event::Finished(own, ..) if client(*own) == node));
        if let Some(Event::Waits(_, blockers)) = latest {
            blockers.iter().copied().map(client).collect()
        } else {
            Vec::new()
        }
    }

    /// Of the deadlock that this event of a database resolves.
    pub fn victim(&self) -> Option<u8> {
        self.report.as_ref()?.statements.deadlock.as_ref()?.cycle.first().copied().map(client)
    }
}
