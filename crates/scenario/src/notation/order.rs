//! The text notation for schedules: `c:prepare.1:p1,sync:p1,timer:c:votes.1`, or `@12ms,c:prepare.1:p1` after a timed
//! prefix.

use super::Notation;
use faultline_link::parsing::{InputSlice, Read};
use faultline_sim::fault::Fault;
use faultline_sim::schedule::{SCHEDULE_MAX, Schedule, Scheduled};
use faultline_sim::trace::NodeId;
use faultline_text::Text;
use faultline_text::say;

/// The keywords of actions other than deliveries, with examples. Node IDs are shorter, so they cannot collide.
pub const ACTIONS: [(&str, &str); 4] =
    [("timer", "timer:c:votes.1"), ("sync", "sync:p1"), ("gone", "gone:p1:c"), ("break", "break:c:p1")];

impl Notation<'_> {
    /// Formats a schedule, omitting actions on nodes that do not exist.
    pub fn write_schedule(&self, schedule: &Schedule) -> String {
        let from = schedule.from.iter().map(|from| format!("@{from}"));
        let known = schedule.actions.iter().filter(|action| self.knows_nodes_of_action(action));
        from.chain(known.map(|action| self.action_name(action))).collect::<Vec<_>>().join(",")
    }

    /// `c:prepare.1:p1`, `timer:c:votes.1`
    pub fn action_name(&self, action: &Scheduled) -> String {
        match action {
            Scheduled::Arrives(name) => self.message_name(name),
            Scheduled::Fires { node, kind, subject } => {
                format!("timer:{}:{}", self.name(*node), super::qualified_kind(kind, *subject))
            }
            Scheduled::Syncs(node) => format!("sync:{}", self.name(*node)),
            Scheduled::Disconnects { node, peer } => format!("gone:{}:{}", self.name(*node), self.name(*peer)),
            Scheduled::Breaks { one, other } => format!("break:{}:{}", self.name(*one), self.name(*other)),
        }
    }

    pub(crate) fn knows_nodes_of_action(&self, action: &Scheduled) -> bool {
        let known = |node: &NodeId| node.index() < self.topology.nodes.len();
        match action {
            Scheduled::Arrives(name) => known(&name.from) && known(&name.to),
            Scheduled::Fires { node, .. } | Scheduled::Syncs(node) => known(node),
            Scheduled::Disconnects { node: one, peer: other } | Scheduled::Breaks { one, other } => {
                known(one) && known(other)
            }
        }
    }

    /// Parses a schedule of at most [`SCHEDULE_MAX`] actions.
    pub(crate) fn read_schedule(&self, value: InputSlice) -> Read<Schedule> {
        let mut slices = value.split_all(',').peekable();
        let prefix = slices.next_if(|slice| slice.text().starts_with('@'));
        let from = match prefix.and_then(|slice| slice.split('@')) {
            Some((_, instant)) => Some(instant.time()?),
            None => None,
        };
        let mut actions = Vec::new();
        for slice in slices.filter(|_| !value.text().is_empty()) {
            if actions.len() == SCHEDULE_MAX {
                return Err(slice.bad(
                    say!("more than {SCHEDULE_MAX} actions", "动作超过 {SCHEDULE_MAX} 个"),
                    Text::new("Remove the rest", "请删除多余的部分"),
                ));
            }
            actions.push(self.action(slice)?);
        }
        Ok(Schedule { from, actions: actions.into() })
    }

    /// `c:prepare.1:p1@12ms`, or `c:prepare.1:p1@12ms*2` for the second action at that instant
    pub fn first(&self, value: InputSlice) -> Read<Fault> {
        let (action, when) = value.split('@').ok_or_else(|| super::read::incomplete("first", value))?;
        let (at, ordinal) = super::read::ordinal(when)?;
        Ok(Fault::First { action: self.action(action)?, at: self.instant(at)?, after: ordinal - 1 })
    }

    /// `c:prepare.1:p1*2`, `timer:c:votes.1`, `sync:p1`, `gone:p1:c`, `break:c:p1`
    fn action(&self, slice: InputSlice) -> Read<Scheduled> {
        let Some((first, rest)) = slice.split(':') else { return Err(invalid_action(slice)) };
        match first.text() {
            "timer" => {
                let (node, what) = rest.split(':').ok_or_else(|| invalid_action(slice))?;
                let node = self.node(node)?;
                let (kind, subject) = self.kind_and_subject(what)?;
                Ok(Scheduled::Fires { node, kind, subject })
            }
            "sync" => Ok(Scheduled::Syncs(self.node(rest)?)),
            "gone" => {
                let (node, peer) = rest.split(':').ok_or_else(|| invalid_action(slice))?;
                Ok(Scheduled::Disconnects { node: self.node(node)?, peer: self.node(peer)? })
            }
            "break" => {
                let (one, other) = rest.split(':').ok_or_else(|| invalid_action(slice))?;
                Ok(Scheduled::Breaks { one: self.node(one)?, other: self.node(other)? })
            }
            _ => self.message(slice).map(Scheduled::Arrives),
        }
    }
}

fn invalid_action(slice: InputSlice) -> Box<faultline_link::parsing::ParseError> {
    let examples = ACTIONS.map(|(_, example)| example).join(", ");
    let examples_zh = ACTIONS.map(|(_, example)| example).join("、");
    slice.bad(
        Text::new("invalid action", "动作无效"),
        say!(
            "Expected a message delivery, such as c:commit.1:p1, or one of: {examples}",
            "请填写要投递的消息（如 c:commit.1:p1），或以下之一：{examples_zh}"
        ),
    )
}
