//! How a node's code changes one of its fields, which tells a count of events from a value that is rightly reset.

use crate::bytecode::{Binary, Class, Module, Op, Symbol};
use crate::library::Component;
use crate::runtime::value::Value;

const ADDING: [&str; 6] = ["add", "append", "extend", "insert", "setdefault", "update"];
const REMOVING: [&str; 4] = ["clear", "discard", "pop", "remove"];

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Pattern {
    /// It only goes up, or only down, as in `self.sent += 1`.
    Counts,
    /// Each method that raises it also lowers it. It counts the node's own tasks, which end with the node.
    Permits,
    /// One method raises it and another lowers it, as a sale and a refund do.
    Balances,
    /// It is never assigned, so it changes only if it is a collection. The flag says whether it has counters.
    Collects(bool),
    Assigns,
}

#[derive(Clone, Copy, Debug)]
pub(super) struct Writes {
    pub pattern: Pattern,
    /// Whether a task can add to it and leave that there, as a booking does. One that fills a buffer also flushes it.
    pub is_lasting: bool,
    /// Whether it is written, and nothing ever takes that back.
    pub is_record: bool,
}

/// What one method does to a field.
#[derive(Clone, Copy, Default)]
pub(super) struct Changes {
    raises: bool,
    lowers: bool,
    assigns: bool,
    /// It assigns `None`, `False` or 0.
    clears: bool,
    adds: bool,
    removes: bool,
    counts_entries: bool,
}

impl Writes {
    pub fn of(module: &Module, class: &Class, field: Symbol) -> Writes {
        if class.component == Some(Component::Redis) {
            let is_increment = |op| matches!(op, Op::Method(name, _) if module.name(name).contains("incr"));
            let mut code = module.functions.iter().flat_map(|function| &function.code);
            return Writes {
                pattern: Pattern::Collects(code.any(|it| it.at.line > 0 && is_increment(it.op))),
                is_lasting: true,
                is_record: false,
            };
        }

        let changes = |function| Changes::of(module, &module.ops_of(function), field);
        let methods: Vec<Changes> = class.methods.iter().map(|(_, function)| changes(*function)).collect();
        let mut directions = methods.iter().map(|it| (it.raises, it.lowers)).filter(|it| *it != (false, false));
        let pattern = match directions.next() {
            _ if methods.iter().any(|it| it.assigns) => Pattern::Assigns,
            None => Pattern::Collects(methods.iter().any(|it| it.counts_entries)),
            Some(first) if directions.any(|other| other != first) => Pattern::Balances,
            Some((true, true)) => Pattern::Permits,
            Some(_) => Pattern::Counts,
        };

        let is_undone =
            matches!(pattern, Pattern::Permits | Pattern::Balances) || methods.iter().any(|it| it.clears || it.removes);
        let is_record = methods.iter().any(Changes::writes) && !is_undone;
        Writes { pattern, is_lasting: is_lasting(module, class, field), is_record }
    }
}

impl Module {
    pub(super) fn ops_of(&self, function: u16) -> Vec<Op> {
        self.functions[usize::from(function)].code.iter().map(|it| it.op).collect()
    }
}

fn is_lasting(module: &Module, class: &Class, field: Symbol) -> bool {
    let mut helpers = Vec::new();
    for (name, function) in &class.methods {
        for instruction in &module.functions[usize::from(*function)].code {
            if let Op::Method(called, _) = instruction.op
                && called != *name
            {
                helpers.push(called);
            }
        }
    }

    for (_, function) in class.methods.iter().filter(|(name, _)| !helpers.contains(name)) {
        let task = module.reachable_code(vec![*function], std::slice::from_ref(class));
        let Changes { raises, lowers, adds, removes, .. } = Changes::of(module, &task, field);
        if raises != lowers || (adds && !removes) {
            return true;
        }
    }
    false
}

impl Changes {
    pub fn writes(&self) -> bool {
        self.raises || self.lowers || self.assigns || self.adds
    }

    pub fn of(module: &Module, code: &[Op], field: Symbol) -> Changes {
        let mut changes = Changes::default();
        // The locals that the field has been copied to.
        let mut copies = Vec::new();
        for ops in code.split(|op| matches!(op, Op::Line(_))) {
            let reads = ops.contains(&Op::Field(field)) || copies.iter().any(|copy| ops.contains(&Op::Load(*copy)));
            if let [.., Op::Field(read), Op::Store(local)] = *ops
                && read == field
            {
                copies.push(local);
            }

            if reads {
                let calls = |names: &[&str]| {
                    ops.iter().any(|op| matches!(op, Op::Method(name, _) if names.contains(&module.name(*name))))
                };
                let sums = ops.iter().any(|op| matches!(op, Op::Augmented(Binary::Add) | Op::Binary(Binary::Add)));
                changes.adds |= ops.contains(&Op::SetIndex) || calls(&ADDING);
                changes.removes |= ops.contains(&Op::DeleteIndex) || calls(&REMOVING);
                changes.counts_entries |= sums && ops.contains(&Op::SetIndex);
            }

            let Some(store) = ops.iter().position(|op| *op == Op::SetField(field)) else { continue };
            match ops[..store] {
                [.., Op::Augmented(Binary::Add) | Op::Binary(Binary::Add), _] if reads => changes.raises = true,
                [.., Op::Augmented(Binary::Subtract) | Op::Binary(Binary::Subtract), _] if reads => {
                    changes.lowers = true
                }
                [.., Op::Constant(index), _] => {
                    let constant = module.constants[usize::from(index)];
                    changes.assigns = true;
                    changes.clears |= matches!(constant, Value::None | Value::Bool(false) | Value::Int(0));
                }
                _ => changes.assigns = true,
            }
        }
        changes
    }
}
