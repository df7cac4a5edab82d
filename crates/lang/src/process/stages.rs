//! Keeps an event's sends and durable changes in the program's order, so that a crash can fall between any two.

use super::turn::Turn;
use super::{Memory, TurnReport};
use crate::runtime::exception::Outcome;
use crate::runtime::heap::Heap;
use crate::runtime::pack::{Destination, Packed, Packer};
use crate::runtime::value::Value;

/// A node in the middle of an event: it has sent a message, and has yet to change a durable field.
#[derive(Clone, Debug)]
pub struct Stage {
    /// How many of the event's messages it has sent.
    pub sent: usize,
    /// Its durable fields.
    pub disk: Packed,
    /// All its fields, without any task.
    pub memory: Memory,
}

impl Turn<'_> {
    /// Notes the fields before code goes on after a send. Any instruction may change a durable container in place, so only
    /// comparing them later tells whether one has.
    pub(super) fn note_stage(&mut self, heap: &Heap) -> Outcome<()> {
        let spec = &self.system.nodes[usize::from(self.process.me)];
        let sent = self.report.sends.len();
        if sent == self.report.stages.last().map_or(0, |stage| stage.sent) || !spec.has_disk() {
            return Ok(());
        }

        let disk = spec.pack_durable(heap, &self.fields)?;
        let memory = Memory::of_fields(heap, &self.fields)?;
        self.report.stages.pop_if(|last| last.disk == disk);
        self.report.stages.push(Stage { sent, disk, memory });
        Ok(())
    }
}

impl Memory {
    /// That of a node without tasks.
    pub(crate) fn of_fields(heap: &Heap, fields: &[Value]) -> Outcome<Memory> {
        let mut packer = Packer::new(heap, Destination::Memory);
        packer.values(fields)?;
        let fields_end = (packer.bytes.len(), packer.times.len());
        Ok(Memory { has_aliases: packer.has_aliases, packed: packer.finish(), fields_end })
    }
}

impl TurnReport {
    /// Removes the last stage if no durable change has followed it.
    pub(super) fn end_stages(&mut self) {
        self.stages.pop_if(|last| Some(&last.disk) == self.disk.as_ref());
    }
}
