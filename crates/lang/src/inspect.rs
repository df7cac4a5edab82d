//! Queries: expressions that are kept outside a program, and read its state as a property does.

use crate::bytecode::Module;
use crate::error::Error;
use crate::limits;
use crate::property::Observer;
use crate::runtime::heap::Heap;
use crate::runtime::machine::{Machine, Stop};
use crate::runtime::pack::Packed;
use crate::runtime::thread::Thread;
use crate::runtime::value::{Kind, Value};
use crate::system::{Argument, Snapshot, System};
use std::sync::Arc;

/// A value outside the virtual machine.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum Observed {
    #[default]
    None,
    Bool(bool),
    Int(i64),
    Node(u8),
    /// A string, or a time as text.
    Text(String),
    Items(Vec<Observed>),
    Entries(Vec<(Observed, Observed)>),
}

/// A second compilation of a program, with a function for each query. Runs use the first, so no query affects a digest.
pub struct Queries {
    system: System,
    first_function: u16,
}

/// Evaluates queries on one state.
pub struct Inspector<'a, 's> {
    machine: Machine<'a>,
    observer: Observer<'a, 's>,
    first_function: u16,
    arguments: Vec<Value>,
}

impl Queries {
    /// Each query is a parameter list and an expression. An error's line is the number of its query, from 1.
    pub fn compile(
        module: &Module,
        arguments: &[Argument],
        queries: &mut dyn Iterator<Item = (String, &str)>,
    ) -> Result<Queries, Box<Error>> {
        let mut source = format!("{}\n", module.source);
        let own_lines = source.lines().count() as u16;
        for (index, (parameters, expression)) in queries.enumerate() {
            source += &format!("def _query{index}({parameters}):\n    return ({expression})\n");
        }

        let system = Module::compile_unlimited(&source).and_then(|module| System::new(Arc::new(module), arguments));
        let system = system.map_err(|mut error| {
            error.at.line = error.at.line.saturating_sub(own_lines).div_ceil(2);
            error
        })?;

        // They follow the program's own functions, and precede its views and its top level.
        Ok(Queries { system, first_function: (module.functions.len() - module.views.len()) as u16 - 1 })
    }

    pub fn inspect<'a, 's>(&'a self, snapshot: &'a dyn Fn(u8) -> Snapshot<'s>) -> Inspector<'a, 's> {
        Inspector {
            machine: self.system.machine(limits::STEPS),
            observer: Observer::new(&self.system, snapshot, 0..=0),
            first_function: self.first_function,
            arguments: Vec::new(),
        }
    }
}

impl Inspector<'_, '_> {
    /// Passes these nodes to the following queries.
    pub fn bind_nodes(&mut self, nodes: &[Option<u8>]) {
        self.arguments = nodes.iter().map(|node| node.map_or(Value::None, Value::Node)).collect();
    }

    /// Passes the values of a message to the following queries.
    pub fn bind_values(&mut self, values: &Packed) {
        self.arguments = self.machine.heap.unpack(values);
    }

    pub fn evaluate(&mut self, query: u16) -> Result<Observed, Box<Error>> {
        let function = self.first_function + query;
        let mut thread = Thread::default();
        let entered = self.machine.enter(&mut thread, function, None, &self.arguments);
        match self.machine.run(&mut thread, &mut self.observer, entered.err().map(Err)) {
            Stop::Returned(value) => Ok(Observed::of(&self.machine.heap, value)),
            Stop::Suspended => Ok(Observed::None),
            Stop::Uncaught(exception, at) => Err(self.machine.heap.uncaught(exception, at)),
        }
    }
}

impl Observed {
    fn of(heap: &Heap, value: Value) -> Observed {
        let of = |value: &Value| Observed::of(heap, *value);
        match (value.unmarked(), heap.items(value)) {
            (Value::None | Value::Unset, _) => Observed::None,
            (Value::Bool(flag), _) => Observed::Bool(flag),
            (Value::Int(number), _) => Observed::Int(number),
            (Value::Node(node), _) => Observed::Node(node),
            (Value::Str(slice), _) => Observed::Text(faultline_text::id::without_ranks(heap.text(slice))),
            (_, Some((Kind::Dict, items))) => {
                Observed::Entries(items.as_chunks::<2>().0.iter().map(|pair| (of(&pair[0]), of(&pair[1]))).collect())
            }
            (_, Some((Kind::List | Kind::Tuple | Kind::Set | Kind::Group, items))) => {
                Observed::Items(items.iter().map(of).collect())
            }
            _ => Observed::Text(heap.shown(value)),
        }
    }

    /// Whether it is `None`, or an empty string or collection.
    pub fn is_empty(&self) -> bool {
        match self {
            Observed::None => true,
            Observed::Text(text) => text.is_empty(),
            Observed::Items(items) => items.is_empty(),
            Observed::Entries(entries) => entries.is_empty(),
            Observed::Bool(_) | Observed::Int(_) | Observed::Node(_) => false,
        }
    }
}

impl System {
    /// The values of a message or a disk record.
    pub fn observe(&self, values: &Packed) -> Vec<Observed> {
        let mut heap = self.heap(0);
        heap.unpack(values).into_iter().map(|value| Observed::of(&heap, value)).collect()
    }
}

impl Module {
    /// The parameters of the first method of this name, without `self`.
    pub fn parameters_of(&self, method: &str) -> Option<Vec<&str>> {
        let method = self.symbol(method)?;
        let function = &self.functions[usize::from(self.classes.iter().find_map(|class| class.method(method))?)];
        Some(function.parameters[1..].iter().map(|(name, _)| self.name(*name)).collect())
    }
}
