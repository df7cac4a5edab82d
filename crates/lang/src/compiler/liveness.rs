//! Liveness analysis of local variables.

use crate::bytecode::{Instruction, Op};

/// For each instruction, the locals that may be read after it, whether it completes or raises.
///
/// A waiting task forgets its other locals (`Thread::pack`), so a set may be too large but never too small. That holds
/// because every jump and every edge to a handler counts as possible, and only `Load` and `Next` read a local. There
/// are no closures: lambdas and comprehensions are compiled in place.
pub fn live_after(code: &[Instruction]) -> Vec<u128> {
    /// A loop's three locals.
    const LOOP: u128 = 0b111;

    let mut before = vec![0u128; code.len() + 1];
    let mut after = vec![0; code.len()];

    // The sets only grow, so this reaches a fixed point.
    let mut is_changing = true;
    while std::mem::take(&mut is_changing) {
        for (index, instruction) in code.iter().enumerate().rev() {
            let next = before[index + 1];
            let at = |target: u16| before[usize::from(target)];
            let onward = match instruction.op {
                Op::Return | Op::Raise => 0,
                Op::Jump(target) => at(target),
                Op::JumpIf(_, target) | Op::Next(_, target) => next | at(target),
                _ => next,
            };

            // An instruction may raise before it writes, so what its handler reads stays live across a write.
            let handled = instruction.handler.map_or(0, at);
            let live = handled
                | match instruction.op {
                    Op::Load(local) => onward | 1 << local,
                    Op::Store(local) => onward & !(1 << local),
                    Op::Next(local, _) => onward | LOOP << local,
                    Op::Iterate(local) => onward & !(LOOP << local),
                    _ => onward,
                };

            after[index] = onward | handled;
            is_changing |= std::mem::replace(&mut before[index], live) != live;
        }
    }

    after
}
