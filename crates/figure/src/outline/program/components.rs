//! The routine of a program's Redis, queue and database, whose code is not in the program.

use crate::ShownRun;
use crate::outline::Source;
use crate::outline::names::proper;
use crate::outline::order::is_late;
use faultline_explanation::Component;
use faultline_explanation::components::{self, Access, KEYS};
use faultline_program::ProgramNode;
use faultline_protocol::card::literal;
use faultline_sim::trace::{EventIndex, MessageIndex, NodeId, StepKind};
use faultline_text::{Text, say};

/// What a component is, if its variable does not say so.
pub(in crate::outline) fn component_name(run: &ShownRun, node: NodeId, variable: &str) -> Option<Text> {
    let system = ProgramNode::of(&*run.topology.nodes.get(node.index())?.node)?.system();
    match (system.component(node.0)?, variable) {
        (Component::Database, "db") => components::engine(system, node.0).map(Text::same),
        (Component::Queue, "dead") => Some(Text::new("DLQ", "死信队列")),
        (Component::Queue, _) if variable.ends_with('s') && variable.len() > 3 => {
            let name = proper(variable);
            Some(say!("{name} queue", "{name} 队列"))
        }
        (Component::Redis, _) if variable.len() == 1 => Some(literal(format!("Redis {}", variable.to_uppercase()))),
        _ => None,
    }
}

impl Source<'_> {
    pub(super) fn access(self, request: MessageIndex) -> Option<Access> {
        if !self.is_request(request) {
            return None;
        }
        components::access(self.system()?, self.message(request))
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

    /// Whether a message needs no row: it only rearranges Redis servers and their clients after a failover, or it is a
    /// `BEGIN` that the next statement's label has.
    pub fn is_implied(self, message: MessageIndex) -> bool {
        let name = self.message(message).name;
        let is_of_failover = self.is_fault(self.trigger_at_node(self.sent(message)));
        let is_resync = self.parent(message).is_some_and(|it| self.is(self.message(it).name.from, Component::Redis));
        let is_handshake = is_of_failover || is_resync || ["psync", "switch-master"].contains(&name.kind);
        (self.is(name.from, Component::Redis) && is_handshake) || self.first_statement(message).is_some()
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
