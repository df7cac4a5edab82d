//! Finds the invariants whose flag a node sets from a record that a crash erases.
//!
//! With `if self.sent: self.twice = True`, the invariant reads only `twice`, but its evidence is in `sent`.

use super::Place;
use super::writes::{Changes, Writes};
use crate::bytecode::{Class, Module, Op, Symbol};
use crate::system::System;

impl System {
    /// The volatile records, at these nodes, that decide whether a flag is set which no run has set.
    pub(super) fn erased_records(&self, property: usize, can_crash: &dyn Fn(u8) -> bool) -> Vec<Place> {
        let mut records = Vec::new();
        for &(node, flag) in self.probes.properties[property].unchanged_fields().unwrap_or_default() {
            let spec = &self.nodes[usize::from(node)];
            let class = &self.module.classes[spec.class];
            if !can_crash(node) || class.component.is_some() {
                continue;
            }

            let deciding = deciding_fields(&self.module, class, flag);
            for (index, (field, declared)) in spec.fields.iter().zip(&class.fields).enumerate() {
                let is_erased = !field.is_durable && !declared.is_reset_intended;
                let decides = field.name != flag && deciding.contains(&field.name);
                let is_new = !records.contains(&(node, index));
                if is_erased && decides && is_new && Writes::of(&self.module, class, field.name).is_record {
                    records.push((node, index));
                }
            }
        }
        records
    }
}

/// Those that a statement which changes the flag reads, and those in the last condition before it. A field that the node
/// reads anywhere else is no flag, but part of the design.
fn deciding_fields(module: &Module, class: &Class, flag: Symbol) -> Vec<Symbol> {
    let mut deciding = Vec::new();
    for (_, function) in &class.methods {
        let code = module.ops_of(*function);
        let mut condition: &[Op] = &[];
        for statement in code.split(|op| matches!(op, Op::Line(_))) {
            if Changes::of(module, statement, flag).writes() {
                let ops = condition.iter().chain(statement);
                deciding.extend(ops.filter_map(|op| if let Op::Field(name) = op { Some(*name) } else { None }));
            } else if statement.contains(&Op::Field(flag)) {
                return Vec::new();
            }
            if statement.iter().any(|op| matches!(op, Op::JumpIf(..))) {
                condition = statement;
            }
        }
    }
    deciding
}
