//! A hidden node still runs. It comes back once the story cannot be told without it.

use crate::ShownRun;
use crate::live::violations;
use faultline_sim::fault::Fault;
use faultline_sim::trace::{EventIndex, NodeId};

impl ShownRun {
    /// The nodes that the author has hidden, and at which there has been no fault and no violation by this event.
    pub fn hidden_at(&self, event: EventIndex) -> Vec<NodeId> {
        let mut hidden: Vec<NodeId> =
            self.composition().hidden.iter().filter_map(|id| self.topology.named(id)).collect();
        if hidden.is_empty() {
            return hidden;
        }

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

    fn struck_by(&self, fault: &Fault) -> Vec<NodeId> {
        let protocol = self.scenario.protocol;
        let is_request = |key| protocol.source().is_some() || protocol.operations().iter().any(|it| it.key == key);
        match fault {
            Fault::CustomFault { key, .. } if is_request(*key) => Vec::new(),
            Fault::Partition { groups, .. } if groups.iter().all(|group| group.len() == 1) => groups.concat(),
            Fault::Partition { groups, .. } => {
                groups.iter().min_by_key(|group| group.len()).cloned().unwrap_or_default()
            }
            Fault::SlowLink { from: one, to: other, .. } | Fault::Reset { one, other, .. } => vec![*one, *other],
            _ => fault.message().map_or_else(|| Vec::from_iter(fault.node()), |message| vec![message.from, message.to]),
        }
    }
}
