//! How a node's code changes one of its fields, which tells a count of events from a value that is rightly reset.

use crate::bytecode::{Binary, Class, Module, Op, Symbol};
use crate::library::Component;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Writes {
    /// It only goes up, or only down, as in `self.sent += 1`.
    Counts,
    /// Each method that raises it also lowers it. It counts the node's own tasks, which end with the node.
    Permits,
    /// It is never assigned, so it changes only if it is a collection. The flag says whether it has counters.
    Collects(bool),
    Assigns,
}

impl Writes {
    pub fn of(module: &Module, class: &Class, field: Symbol) -> Writes {
        if class.component == Some(Component::Redis) {
            let is_increment = |op| matches!(op, Op::Method(name, _) if module.name(name).contains("incr"));
            let mut code = module.functions.iter().flat_map(|function| &function.code);
            return Writes::Collects(code.any(|it| it.at.line > 0 && is_increment(it.op)));
        }

        // For each method that assigns it: whether it raises it, and whether it lowers it.
        let mut methods = Vec::new();
        let mut has_counters = false;
        for (_, function) in &class.methods {
            let mut directions = (false, false);
            // The locals that the field has been copied to.
            let mut copies = Vec::new();
            for statement in module.functions[usize::from(*function)].code.split(|it| matches!(it.op, Op::Line(_))) {
                let ops: Vec<Op> = statement.iter().map(|it| it.op).collect();
                let reads = ops.contains(&Op::Field(field)) || copies.iter().any(|copy| ops.contains(&Op::Load(*copy)));
                if let [.., Op::Field(read), Op::Store(local)] = ops[..]
                    && read == field
                {
                    copies.push(local);
                }
                let adds = ops.iter().any(|op| matches!(op, Op::Augmented(Binary::Add) | Op::Binary(Binary::Add)));
                has_counters |= reads && adds && ops.contains(&Op::SetIndex);

                let Some(store) = ops.iter().position(|op| *op == Op::SetField(field)) else { continue };
                match ops[..store] {
                    [.., Op::Augmented(Binary::Add) | Op::Binary(Binary::Add), _] if reads => directions.0 = true,
                    [.., Op::Augmented(Binary::Subtract) | Op::Binary(Binary::Subtract), _] if reads => {
                        directions.1 = true
                    }
                    _ => return Writes::Assigns,
                }
            }
            methods.extend((directions != (false, false)).then_some(directions));
        }

        match methods.first() {
            None => Writes::Collects(has_counters),
            Some(first) if methods.iter().any(|other| other != first) => Writes::Assigns,
            Some((true, true)) => Writes::Permits,
            Some(_) => Writes::Counts,
        }
    }
}
