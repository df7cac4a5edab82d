//! The canonical text form of faults.

use super::Notation;
use faultline_sim::fault::{Fault, InjectionPoint};
use faultline_sim::name::{Anchor, LocalName, MessageName};
use faultline_sim::payload::Subject;
use faultline_sim::time::Span;
use faultline_sim::trace::NodeId;
use std::fmt::Write;

impl Notation<'_> {
    /// Formats a fault: `crash=c@12ms`. Its nodes must exist; see [`Notation::knows_nodes_of`].
    pub fn write(&self, fault: &Fault) -> String {
        match fault {
            Fault::Crash { node, injection_point } => format!("crash={}", self.format_target(*node, injection_point)),
            Fault::PowerLoss { node, injection_point, kept } => {
                let kept = if *kept > 0 { format!("~{kept}") } else { String::new() };
                format!("power={}{kept}", self.format_target(*node, injection_point))
            }
            Fault::Restart { node, injection_point } => {
                format!("restart={}", self.format_target(*node, injection_point))
            }
            Fault::Pause { node, injection_point, lasting } => {
                format!("pause={}+{lasting}", self.format_target(*node, injection_point))
            }
            Fault::Partition { groups, one_way, at, lasting } => {
                let key = if *one_way { "oneway" } else { "partition" };
                let sides: Vec<String> = groups.iter().map(|group| self.names(group)).collect();
                format!("{key}={}@{at}{}", sides.join("/"), duration_suffix(*lasting))
            }
            Fault::Reset { one, other, at, session } => {
                let session = session.map_or_else(String::new, |index| format!("~{}", u32::from(index) + 1));
                format!("reset={}/{}@{at}{session}", self.name(*one), self.name(*other))
            }
            Fault::Drop { message } => format!("drop={}", self.message_name(message)),
            Fault::Duplicate { message, after } => format!("twice={}+{after}", self.message_name(message)),
            Fault::Delay { message, by } => format!("delay={}+{by}", self.message_name(message)),
            Fault::SlowLink { from, to, at, lasting, by } => {
                format!("slow={}:{}@{at}{}~{by}", self.name(*from), self.name(*to), duration_suffix(*lasting))
            }
            Fault::ClockJump { node, injection_point, by_micros } => {
                let sign = if *by_micros < 0 { '-' } else { '+' };
                let by = Span::micros(by_micros.unsigned_abs());
                format!("jump={}{sign}{by}", self.format_target(*node, injection_point))
            }
            Fault::ClockRate { node, injection_point, error_ppm } => {
                format!("rate={}{error_ppm:+}", self.format_target(*node, injection_point))
            }
            Fault::CustomFault { node, injection_point, key, arguments } => {
                let mut text = format!("do={}:{key}", self.format_target(*node, injection_point));
                for argument in arguments {
                    let _ = write!(text, ".{argument}");
                }
                text
            }
            Fault::First { action, at, after } => {
                format!("first={}@{at}{}", self.action_name(action), ordinal_suffix(after.saturating_add(1)))
            }
            Fault::Choose { node, pick } => {
                let option = fault.lateness().map_or_else(|| format!("~{}", pick.option), |by| format!("+{by}"));
                format!("unspecified={}:{}{}{option}", self.name(*node), pick.kind.key(), ordinal_suffix(pick.ordinal))
            }
        }
    }

    /// Formats a message: `c:commit.1:p1*2`.
    pub fn message_name(&self, name: &MessageName) -> String {
        format!(
            "{}:{}:{}{}",
            self.name(name.from),
            qualified_kind(name.kind, name.subject),
            self.name(name.to),
            ordinal_suffix(name.ordinal)
        )
    }

    /// Formats a record or timer: `prepared.1*2`.
    pub fn local_name(&self, name: &LocalName) -> String {
        format!("{}{}", qualified_kind(name.kind, name.subject), ordinal_suffix(name.ordinal))
    }

    /// Formats a node's event: `commit.1:p1`, `c:prepare.1`, `write:prepared.1`.
    pub(crate) fn anchor_name(&self, anchor: &Anchor) -> String {
        match anchor {
            Anchor::Sends(name) => {
                format!(
                    "{}:{}{}",
                    qualified_kind(name.kind, name.subject),
                    self.name(name.to),
                    ordinal_suffix(name.ordinal)
                )
            }
            Anchor::Receives(name) => {
                format!(
                    "{}:{}{}",
                    self.name(name.from),
                    qualified_kind(name.kind, name.subject),
                    ordinal_suffix(name.ordinal)
                )
            }
            Anchor::Writes(name) => format!("write:{}", self.local_name(name)),
            Anchor::Durable(name) => format!("durable:{}", self.local_name(name)),
            Anchor::Fires(name) => format!("timer:{}", self.local_name(name)),
        }
    }

    fn format_target(&self, node: NodeId, point: &InjectionPoint) -> String {
        let node = self.name(node);
        match point {
            InjectionPoint::At(at) => format!("{node}@{at}"),
            InjectionPoint::Before(anchor) => format!("{node}@before:{}", self.anchor_name(anchor)),
            InjectionPoint::After(anchor) => format!("{node}@after:{}", self.anchor_name(anchor)),
        }
    }

    pub fn name(&self, node: NodeId) -> &'static str {
        self.topology.name(node)
    }

    fn names(&self, nodes: &[NodeId]) -> String {
        nodes.iter().map(|node| self.name(*node)).collect::<Vec<_>>().join(",")
    }
}

pub fn qualified_kind(kind: &str, subject: Subject) -> String {
    if subject == Subject::NONE { kind.to_owned() } else { format!("{kind}.{}", subject.0) }
}

fn ordinal_suffix(ordinal: u32) -> String {
    if ordinal == 1 { String::new() } else { format!("*{ordinal}") }
}

fn duration_suffix(lasting: Option<Span>) -> String {
    lasting.map_or_else(String::new, |lasting| format!("+{lasting}"))
}
