//! The blocks that a thread is inside, through all of its calls.

use super::thread::{Frame, Thread};
use super::value::Value;
use crate::bytecode::{Guard, Module, Op};

impl Thread {
    /// Whether an `except Exception` or a bare `except` would get an exception that is raised now.
    pub(super) fn catches_everything(&self, module: &Module) -> bool {
        self.frames.iter().any(|frame| frame.is_inside(module, &|guard| guard == Guard::CatchAll))
    }

    /// Whether it is inside a `with` block of a transaction on this node.
    pub(super) fn is_in_transaction(&self, module: &Module, node: u8) -> bool {
        self.frames.iter().any(|frame| {
            frame.is_inside(module, &|guard| {
                let Guard::Transaction(local) = guard else { return false };
                matches!(self.stack[frame.base + usize::from(local)], Value::Transaction { database, .. } if database == node)
            })
        })
    }

    /// Whether it is inside a `while` loop. Such a loop jumps back to its line, and a `for` loop to its next element.
    pub(super) fn is_in_while(&self, module: &Module) -> bool {
        self.frames.iter().any(|frame| {
            let code = &module.functions[usize::from(frame.function)].code;
            code[usize::from(frame.next).saturating_sub(1)..].iter().any(|later| {
                matches!(later.op, Op::Jump(start) if start < frame.next && matches!(code[usize::from(start)].op, Op::Line(_)))
            })
        })
    }
}

impl Frame {
    /// A handler's first instruction has the next handler further out.
    fn is_inside(self, module: &Module, is_wanted: &dyn Fn(Guard) -> bool) -> bool {
        let function = &module.functions[usize::from(self.function)];
        let mut handler = self.last(module).handler;
        while let Some(start) = handler {
            if function.guards.iter().any(|(own, guard)| *own == start && is_wanted(*guard)) {
                return true;
            }
            handler = function.code[usize::from(start)].handler;
        }
        false
    }
}
