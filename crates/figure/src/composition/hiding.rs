//! A hidden node still runs. It comes back once the story cannot be told without it.

use super::Command;
use super::ids::key_of;
use crate::ShownRun;
use crate::live::violations;
use faultline_sim::fault::Fault;
use faultline_sim::trace::{EventIndex, NodeId};

impl ShownRun {
    /// The nodes that the author has hidden, and at which there has been no fault and no violation by this event.
    pub fn hidden_at(&self, event: EventIndex) -> Vec<NodeId> {
        let mut hidden: Vec<NodeId> =
            self.composition().hidden.iter().filter_map(|id| self.topology.named(id)).collect();

        let end = self.end_of(event);
        for (fault, steps) in self.scenario.faults.iter().zip(&self.trace.injected) {
            if steps.first().is_some_and(|step| *step < end) {
                let struck = self.struck_by(fault);
                hidden.retain(|node| !struck.contains(node));
            }
        }
        for (at, _) in violations(self).filter(|(at, _)| *at <= event) {
            hidden.retain(|node| *node != self.trace.event(at).node);
        }

        // A picture needs a node.
        if (0..self.topology.nodes.len() as u8).all(|node| hidden.contains(&NodeId(node))) {
            hidden.clear();
        }
        hidden
    }

    /// Whether a custom fault is part of the system's normal work.
    fn is_request(&self, key: &str) -> bool {
        let protocol = self.scenario.protocol;
        let has_button = self.unedited().composition().buttons().any(|button| match &button.command {
            Command::Do(operations) => operations.iter().any(|operation| key_of(operation) == key),
            _ => false,
        });
        has_button || protocol.operations().iter().any(|operation| operation.key == key)
    }

    fn struck_by(&self, fault: &Fault) -> Vec<NodeId> {
        match fault {
            Fault::CustomFault { key, .. } if self.is_request(key) => Vec::new(),
            Fault::Partition { groups, .. } if groups.iter().all(|group| group.len() == 1) => groups.concat(),
            Fault::Partition { groups, .. } => {
                groups.iter().min_by_key(|group| group.len()).cloned().unwrap_or_default()
            }
            Fault::SlowLink { from: one, to: other, .. } | Fault::Reset { one, other, .. } => vec![*one, *other],
            _ => fault.message().map_or_else(|| Vec::from_iter(fault.node()), |message| vec![message.from, message.to]),
        }
    }
}
