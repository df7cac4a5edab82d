//! What a node's handlers have produced, and has yet to reach its disk, the network and the properties.

use faultline_lang::{Identity, Memory, Message, Packed};

/// One write and the messages that follow it. A handler that sends between two durable changes has several.
#[derive(Clone)]
pub struct Batch {
    /// The durable fields, if they have changed.
    pub record: Option<Packed>,
    pub sends: Vec<(u8, Message)>,
    /// What properties see once the record is on disk.
    pub memory: Memory,
}

impl Batch {
    pub fn is_empty(&self) -> bool {
        self.record.is_none() && self.sends.is_empty()
    }

    pub fn identify(&self, identity: &mut dyn Identity) {
        identity.number((self.sends.len() as u64) << 1 | u64::from(self.record.is_some()));
        self.record.iter().for_each(|fields| fields.identify(identity));
        for (to, message) in &self.sends {
            identity.number((*to).into());
            message.identify(identity);
        }
        self.memory.identify_fields(identity);
    }
}
