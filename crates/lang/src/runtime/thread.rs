//! A task's call stack, and its packed form.

use super::exception::Outcome;
use super::heap::Heap;
use super::pack::{Packer, Unpacker};
use super::value::{Kind, Value};
use crate::bytecode::{Instruction, Module, Op};
use crate::error::Location;

/// A call stack. Each frame's locals lie on `stack` from its base, with its operands above them.
#[derive(Default)]
pub struct Thread {
    pub(super) stack: Vec<Value>,
    pub(super) frames: Vec<Frame>,
}

#[derive(Clone, Copy)]
pub(super) struct Frame {
    pub(super) function: u16,
    /// The next instruction.
    pub(super) next: u16,
    pub(super) base: usize,
}

impl Thread {
    /// See [`Machine::enter`](super::machine::Machine::enter).
    pub fn enter(
        &mut self,
        heap: &mut Heap,
        (module, globals): (&Module, &[Value]),
        index: u16,
        receiver: Option<u8>,
        arguments: &[Value],
    ) -> Outcome<()> {
        let function = &module.functions[usize::from(index)];
        let base = self.stack.len();
        heap.check_depth(self.frames.len())?;
        heap.spend(function.locals / 8)?;

        self.stack.extend(receiver.map(Value::Node));
        self.stack.extend_from_slice(arguments);
        if function.is_variadic {
            let rest = self.stack.split_off(self.stack.len().min(base + function.parameters.len() - 1));
            self.stack.push(heap.object(Kind::Tuple, rest)?);
        }
        self.stack.resize(base + function.locals, Value::Unset);
        for (local, (_, default)) in self.stack[base..].iter_mut().zip(&function.parameters) {
            *local = local.or(default.map_or(Value::Unset, |global| globals[usize::from(global)]));
        }

        self.frames.push(Frame { function: index, next: 0, base });
        Ok(())
    }

    pub(super) fn pop(&mut self) -> Value {
        self.stack.pop().unwrap_or(Value::None)
    }

    pub(super) fn top(&self) -> Value {
        self.stack.last().copied().unwrap_or(Value::None)
    }

    pub(super) fn jump(&mut self, target: u16) {
        if let Some(frame) = self.frames.last_mut() {
            frame.next = target;
        }
    }

    /// The location of the instruction that ran last.
    pub fn location(&self, module: &Module) -> Location {
        self.frames.last().map_or(Location::START, |frame| frame.last(module).at)
    }

    /// Clears dead variables first, so that they do not tell states apart.
    ///
    /// That is sound because each frame resumes after the instruction that it waits at, or at that instruction's
    /// handler, and on no path from either is a dead variable read before it is assigned. Properties cannot read
    /// locals, and operands are all kept.
    pub fn pack(&mut self, module: &Module, packer: &mut Packer) -> Outcome<()> {
        packer.number(self.frames.len() as u64);
        for frame in &self.frames {
            let function = &module.functions[usize::from(frame.function)];
            // A late task has not run any instruction.
            let live = usize::from(frame.next).checked_sub(1).map_or(!0, |last| function.live[last]);
            for local in (0..function.locals).filter(|local| live >> local & 1 == 0) {
                self.stack[frame.base + local] = Value::Unset;
            }

            for number in [frame.function.into(), frame.next.into(), frame.base as u64] {
                packer.number(number);
            }
        }

        packer.values(&self.stack)
    }

    /// Clears the values of each dict whose keys a loop is reading. No other variable may refer to such a dict. Returns whether
    /// there were any.
    pub fn forget_loop_values(&self, module: &Module, heap: &mut Heap) -> bool {
        let mut has_forgotten = false;
        for frame in &self.frames {
            for instruction in &module.functions[usize::from(frame.function)].code[..frame.next.into()] {
                // After a loop's end, its local can be another variable's.
                let Op::Next(local, end) = instruction.op else { continue };
                let iterable = self.stack[frame.base + usize::from(local)];
                if frame.next > end || heap.kind(iterable) != Some(Kind::Dict) {
                    continue;
                }

                // A constant cannot be changed, and is the same in every state.
                let Ok(items) = heap.items_mut(iterable) else { continue };
                for value in items.iter_mut().skip(1).step_by(2) {
                    has_forgotten |= std::mem::replace(value, Value::None) != Value::None;
                }
            }
        }
        has_forgotten
    }

    pub fn unpack(unpacker: &mut Unpacker, heap: &mut Heap) -> Thread {
        let count = unpacker.number();
        let frame = |_| Frame {
            function: unpacker.number() as u16,
            next: unpacker.number() as u16,
            base: unpacker.number() as usize,
        };
        Thread { frames: (0..count).map(frame).collect(), stack: unpacker.values(heap) }
    }
}

impl Frame {
    pub(super) fn last(self, module: &Module) -> &Instruction {
        &module.functions[usize::from(self.function)].code[usize::from(self.next).saturating_sub(1)]
    }
}
