//! `Database` in the terms of `faultline_database`: its options as a schema, its calls as statements, and its results as values.

mod columns;
mod keys;
pub(crate) mod mentions;
mod options;
pub(crate) mod preemption;
pub(crate) mod probe;
mod request;
pub(crate) mod response;
mod spelling;
pub(crate) mod unmodelled;
mod values;

pub(crate) use options::{Dialect, dialect, is_table, schema};
pub(crate) use request::Request;

use crate::bytecode::Op;
use crate::limits;
use crate::process::{Body, Message};
use crate::runtime::exception::Outcome;
use crate::runtime::heap::Heap;
use crate::runtime::value::Value;
use crate::system::{Field, Snapshot, System};
use faultline_database::{Row, Session, Statement};

/// A session's number is its client, this flag for a single statement, and the number of its transaction or its task.
const SINGLE_STATEMENT: u32 = 1 << 23;

pub(crate) fn session(client: u8, transaction: Option<u32>, slot: u8) -> Session {
    let number = transaction.map_or(SINGLE_STATEMENT | u32::from(slot), |number| number % SINGLE_STATEMENT);
    Session(u32::from(client) << 24 | number)
}

/// The node that a session belongs to.
pub fn client(Session(number): Session) -> u8 {
    (number >> 24) as u8
}

/// A database's tables, in the order of its schema.
pub(crate) fn tables<'a>(fields: &'a [Field], values: &'a [Value]) -> impl Iterator<Item = (&'a Field, Value)> {
    fields.iter().zip(values.iter().copied()).filter(|(field, _)| field.is_shown)
}

impl System {
    /// The committed rows of each table of a `Database`.
    pub fn committed_rows(&self, node: u8, snapshot: Snapshot) -> Vec<Vec<Row>> {
        let mut heap = self.heap(limits::STEPS);
        let values = self.unpack_fields(&mut heap, node, snapshot);
        let count = tables(&self.nodes[usize::from(node)].fields, &values).count();
        self.rows(&heap, node, &values).unwrap_or_else(|_| vec![Vec::new(); count])
    }

    pub(crate) fn rows(&self, heap: &Heap, node: u8, values: &[Value]) -> Outcome<Vec<Vec<Row>>> {
        tables(&self.nodes[usize::from(node)].fields, values).map(|(_, table)| heap.rows_of(table)).collect()
    }

    /// The statement that a request to a `Database` makes, unless it is invalid.
    pub fn statement(&self, message: &Message, to: u8) -> Option<Statement> {
        let Body::Request { arguments, .. } = &message.body else { return None };
        let schema = self.nodes[usize::from(to)].schema.as_ref()?;

        let mut heap = self.heap(limits::STEPS);
        let arguments = heap.unpack(arguments);
        Request::new(self, to, message.method, &arguments).statement(&heap, schema, None).ok()
    }

    /// Whether a node's methods, or the functions that they may call, have a transaction.
    pub fn has_transactions(&self, node: u8) -> bool {
        let class = self.class(node);
        let functions = &self.module.functions;
        let own = class.methods.iter().map(|(_, function)| &functions[usize::from(*function)]);
        let mut code =
            own.chain(functions.iter().filter(|function| !function.is_method)).flat_map(|function| &function.code);
        class.component.is_none() && code.any(|instruction| matches!(instruction.op, Op::Transaction(..)))
    }

    /// Whether the program may send a `Database` anything but plain reads. A method of the same name on anything else counts too.
    pub fn may_take_database_locks(&self) -> bool {
        let module = &self.module;
        let own = (0..self.nodes.len() as u8).filter(|node| self.component(*node).is_none());
        own.flat_map(|node| self.code_of(node)).any(|op| {
            let Op::Method(method, site) = op else { return matches!(op, Op::Transaction(..)) };
            let site = &module.sites[usize::from(site)];
            let asks_for_lock = site.keywords.iter().any(|keyword| module.name(*keyword).starts_with("for_"));
            match module.name(method) {
                "get" | "scan" | "count" => asks_for_lock || site.positional > 2,
                "sum" | "min" | "max" => asks_for_lock || site.positional > 3,
                "insert" | "put" | "upsert" | "update" | "add" | "delete" | "update_where" | "delete_where" => true,
                name => name.contains("advisory"),
            }
        })
    }
}
