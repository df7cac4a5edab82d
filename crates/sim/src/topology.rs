//! A simulated cluster: its nodes and the links between them.

use super::node::Node;
use super::random::Distribution;
use super::time::Span;
use super::trace::NodeId;
use faultline_text::{Text, say, without_gloss};
use serde::Serialize;
use std::sync::Arc;

/// A node's function in its protocol. It maps a fault to the equivalent node of another protocol.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub enum Position {
    /// The node that starts requests, such as a client.
    Initiator,
    /// The node that decides, such as a coordinator.
    Decider,
    /// A service that holds data, numbered from 1.
    Service(u8),
    /// A shared store.
    Store,
}

/// The specification of a node.
#[derive(Clone)]
pub struct NodeSpec {
    /// The node's ID in links: unique. A built-in protocol uses at most three lower-case characters.
    pub name: &'static str,
    pub title: Text,
    pub position: Position,
    pub node: Arc<dyn Node>,
    /// How long an fsync takes.
    pub fsync: Distribution,
}

/// The default for [`Topology::connection_timeout`].
pub const CONNECTION_TIMEOUT: Span = Span::seconds(30);

impl Topology {
    /// A topology in which all links have the same latency distribution.
    pub fn of(nodes: Vec<NodeSpec>, latency: Distribution, base_latency: Span) -> Topology {
        let connection_timeout = CONNECTION_TIMEOUT;
        Topology { nodes, latency, links: Vec::new(), connection_timeout, base_latency, renamed: Vec::new() }
    }
}

/// A node that runs a role.
pub fn node<R: super::role::Role>(
    name: &'static str,
    title: Text,
    position: Position,
    fsync: Distribution,
    setup: &R::Setup,
) -> NodeSpec {
    NodeSpec { name, title, position, node: super::node::process::<R>(setup.clone()), fsync }
}

/// A latency override for one direction of a link.
#[derive(Clone, Debug)]
pub struct LinkSpec {
    pub from: NodeId,
    pub to: NodeId,
    pub latency: Distribution,
}

/// The nodes and the network of a protocol for given parameter values.
#[derive(Clone)]
pub struct Topology {
    pub nodes: Vec<NodeSpec>,
    pub latency: Distribution,
    pub links: Vec<LinkSpec>,
    /// How long a partition can block a connection before it breaks.
    pub connection_timeout: Span,
    /// The typical latency: the unit of the folded axis.
    pub base_latency: Span,
    /// The names that a user has given to nodes.
    pub renamed: Vec<(NodeId, Text)>,
}

impl Topology {
    /// Looks up a node by its ID in links.
    pub fn named(&self, name: &str) -> Option<NodeId> {
        self.nodes.iter().position(|node| node.name == name).map(|index| NodeId(index as u8))
    }

    /// The node's ID in links. User-facing text uses [`Topology::display_name`].
    pub fn name(&self, node: NodeId) -> &'static str {
        self.nodes[node.index()].name
    }

    /// What readers call a node: its title, numbered or lettered like its ID where several nodes share the title.
    pub fn display_name(&self, node: NodeId) -> Text {
        if let Some((_, name)) = self.renamed.iter().rfind(|(renamed, _)| *renamed == node) {
            return name.clone();
        }

        let Some(own) = self.nodes.get(node.index()) else { return Text::same("?") };
        let en = &own.title.en;
        let zh = without_gloss(&own.title.zh);
        let namesakes = || self.nodes.iter().filter(|other| other.title == own.title);
        if namesakes().count() == 1 {
            return say!("{en}", "{zh}");
        }

        let suffix = match own.name.trim_start_matches(|letter: char| letter.is_ascii_alphabetic()) {
            "" if namesakes().any(|other| other.name.ends_with('2')) => "1".to_owned(),
            "" => own.name.to_ascii_uppercase(),
            number => number.to_owned(),
        };
        say!("{en} {suffix}", "{zh} {suffix}")
    }
}
