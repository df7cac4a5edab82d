//! Evaluation of properties, which read every node's fields and change nothing.

use crate::bytecode::{Class, Module, Op, Property, PropertyKind, Symbol};
use crate::memo::Memo;
use crate::runtime::exception::{Exception, ExceptionKind, Outcome};
use crate::runtime::heap::{Heap, UsedTime};
use crate::runtime::machine::{Host, Stop, Trap};
use crate::runtime::pack::{Destination, Packed, Unpacker};
use crate::runtime::thread::Thread;
use crate::runtime::value::Value;
use crate::system::{NodeSpec, Snapshot, System};
use crate::{Error, Identity, Memory, limits};
use faultline_text::{Text, say};
use std::cell::RefCell;
use std::fmt;
use std::ops::RangeInclusive;
use std::sync::atomic::Ordering;

/// An explanation lists this many of the fields that were read last.
const FIELDS_LISTED: usize = 4;

thread_local! {
    /// Each result with the steps that it took.
    static EVALUATIONS: RefCell<Memo<(Result<(), Failure>, u32)>> = const { RefCell::new(Memo::new()) };
}

/// Why a property is not true now.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Failure {
    pub line: u16,
    pub why: Text,
    /// The fields that it has read, each with its node.
    pub read: Vec<(u8, Symbol)>,
    /// Whether a limit of the interpreter stopped the evaluation, so that the property may well be true.
    pub is_limit: bool,
    /// The input error, if that limit is a feature which the language lacks.
    pub unmodelled: Option<Box<Error>>,
}

impl fmt::Display for Failure {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        // A reason cites its line. A `@sometimes` property that is not true yet has none.
        match &*self.why.en {
            "" => write!(formatter, "line {} is false", self.line),
            why => formatter.write_str(why),
        }
    }
}

impl std::error::Error for Failure {}

pub(crate) struct Observer<'a, 's> {
    system: &'a System,
    snapshot: &'a dyn Fn(u8) -> Snapshot<'s>,
    /// The fields of the nodes that have been read.
    nodes: Vec<(u8, Vec<Value>)>,
    /// Each field once, the latest last.
    pub read: Vec<(u8, Symbol, Value)>,
    pub first_read: Option<(u8, Symbol)>,
    /// The last line that has run in the property itself. A helper's line is not the one that is false.
    line: u16,
    own_lines: RangeInclusive<u16>,
    /// The time of a view. Only views can read one, and their lines do not count as reached.
    now: Option<i64>,
}

impl<'a, 's> Observer<'a, 's> {
    pub fn new(system: &'a System, snapshot: &'a dyn Fn(u8) -> Snapshot<'s>, own_lines: RangeInclusive<u16>) -> Self {
        let line = *own_lines.start();
        Observer { system, snapshot, nodes: Vec::new(), read: Vec::new(), first_read: None, line, own_lines, now: None }
    }

    pub(crate) fn of_view(system: &'a System, snapshot: &'a dyn Fn(u8) -> Snapshot<'s>, now: i64) -> Self {
        Observer { now: Some(now), ..Observer::new(system, snapshot, 0..=0) }
    }
}

impl Module {
    /// The names of all fields that a property can read, directly or in the functions that it calls.
    ///
    /// A search takes a change to any other field as invisible to the properties, so the list may be too long but never
    /// too short. Only `Op::Field` reads a field, and its name is static. Functions are not values, and a method call
    /// counts for every class with that method, except components, whose methods a property cannot call.
    pub fn observed_fields(&self) -> Vec<Symbol> {
        self.properties.iter().flat_map(|property| self.fields_read_by(property)).collect()
    }

    /// The same for one property.
    pub fn fields_read_by(&self, property: &Property) -> Vec<Symbol> {
        let code = self.reachable_code(vec![property.function], &self.classes);
        code.into_iter().filter_map(|op| if let Op::Field(name) = op { Some(name) } else { None }).collect()
    }

    /// For each node, whether the property can read each of its fields, up to the last that it can.
    pub(crate) fn places_read_by(&self, property: &Property, nodes: &[NodeSpec]) -> Vec<Vec<bool>> {
        let names = self.fields_read_by(property);
        let mut places = Vec::new();
        for spec in nodes {
            let mut is_read: Vec<bool> = spec.fields.iter().map(|field| names.contains(&field.name)).collect();
            while is_read.pop_if(|last| !*last).is_some() {}
            places.push(is_read);
        }
        places
    }

    /// The code of these functions, and of the functions and the methods of `classes` that they may call.
    pub(crate) fn reachable_code(&self, mut unvisited: Vec<u16>, classes: &[Class]) -> Vec<Op> {
        let mut is_visited = vec![false; self.functions.len()];
        let mut code = Vec::new();

        while let Some(function) = unvisited.pop().map(usize::from) {
            if std::mem::replace(&mut is_visited[function], true) {
                continue;
            }
            for instruction in &self.functions[function].code {
                match instruction.op {
                    Op::Call(callee, _) => unvisited.push(callee),
                    Op::Method(name, _) => {
                        let classes = classes.iter().filter(|class| class.component.is_none());
                        unvisited.extend(classes.filter_map(|class| class.method(name)));
                    }
                    _ => {}
                }
                code.push(instruction.op);
            }
        }

        code
    }
}

impl System {
    /// Whether a node may call `unique()`.
    pub fn may_take_ids(&self, node: u8) -> bool {
        self.code_of(node).iter().any(|op| matches!(op, Op::Builtin(name, _) if self.module.name(*name) == "unique"))
    }

    /// Whether a node may call `wait_until`.
    pub fn may_wait_until(&self, node: u8) -> bool {
        self.code_of(node).iter().any(|op| matches!(op, Op::Park))
    }

    /// Whether a node's code has a `set` with `nx` and a TTL, which takes a lock on a Redis.
    pub fn may_take_lock(&self, node: u8) -> bool {
        let module = &self.module;
        let has =
            |site: u16, option| module.sites[usize::from(site)].keywords.iter().any(|it| module.name(*it) == option);
        let takes_lock = |op: &Op| match *op {
            Op::Method(name, site) => {
                module.name(name) == "set" && has(site, "nx") && (has(site, "px") || has(site, "ex"))
            }
            _ => false,
        };
        self.component(node).is_none() && self.code_of(node).iter().any(takes_lock)
    }

    /// Whether one of the program's own nodes has a `main` or an action.
    pub fn has_entry_point(&self) -> bool {
        let mut own =
            (0..self.nodes.len() as u8).map(|node| self.class(node)).filter(|class| class.component.is_none());
        own.any(|class| {
            !class.actions.is_empty() || class.methods.iter().any(|(name, _)| self.module.name(*name) == "main")
        })
    }

    /// Whether `main` is the only task that a node can have.
    pub fn has_only_main(&self, node: u8) -> bool {
        let class = self.class(node);
        let [(main, _)] = class.methods[..] else { return false };
        let mut code = self.module.functions.iter().flat_map(|function| &function.code);
        self.module.name(main) == "main"
            && class.actions.is_empty()
            && !code.any(|it| matches!(it.op, Op::Method(name, _) if name == main))
    }

    pub(crate) fn code_of(&self, node: u8) -> Vec<Op> {
        self.module.reachable_code(self.class(node).methods.iter().map(|(_, function)| *function).collect(), &[])
    }

    /// The values of those of a node's fields that have one of these names. `None` if they are too large to pack.
    pub fn packed_fields(&self, node: u8, snapshot: Snapshot, names: &[Symbol]) -> Option<Packed> {
        let mut heap = self.heap(limits::STEPS);
        let fields = self.nodes[usize::from(node)].fields.iter().zip(self.unpack_fields(&mut heap, node, snapshot));
        let values: Vec<Value> = fields.filter(|(field, _)| names.contains(&field.name)).map(|(_, it)| it).collect();
        heap.pack(&values, Destination::Memory).ok()
    }

    /// Whether a property cannot tell these two memories of a node apart. It may overlook that.
    pub fn look_alike(&self, index: usize, node: u8, one: &Memory, other: &Memory) -> bool {
        let mut one = Unpacker::new(&one.packed);
        let mut other = Unpacker::new(&other.packed);
        // The number of fields comes first.
        one.number();
        other.number();

        self.observed_places[index][usize::from(node)]
            .iter()
            .all(|is_read| one.skip().zip(other.skip()).is_some_and(|(one, other)| !is_read || one == other))
    }

    /// Evaluates a property, and takes its cost from `run_steps`. One that raises is not true.
    pub fn evaluate<'s>(
        &self,
        index: usize,
        snapshot: &dyn Fn(u8) -> Snapshot<'s>,
        run_steps: &mut u32,
    ) -> Result<(), Failure> {
        if *run_steps < limits::STEPS {
            return self.evaluate_untimed(index, snapshot, run_steps).map(drop);
        }

        EVALUATIONS.with_borrow_mut(|evaluations| {
            let key = evaluations.begin_key(self);
            key.number(index as u64);
            for node in &self.observed_nodes[index] {
                match snapshot(*node) {
                    Snapshot::Up(memory) => memory.identify_fields(key),
                    Snapshot::Initial => key.number(1),
                    Snapshot::Down { disk } => {
                        key.number(0);
                        disk.identify(key);
                    }
                }
            }
            if let Some((result, steps)) = evaluations.get() {
                *run_steps -= steps;
                return result.clone();
            }

            let steps_before = *run_steps;
            let result = self.evaluate_untimed(index, snapshot, run_steps).map(drop);
            let bytes = result.as_ref().err().map_or(0, |failure| failure.why.en.len() + failure.why.zh.len());
            evaluations.insert((result.clone(), steps_before - *run_steps), bytes);
            result
        })
    }

    /// Whether any evaluation so far has depended on a clock reading.
    pub fn has_timed_property(&self) -> bool {
        self.probes.has_timed_property.load(Ordering::Relaxed)
    }

    /// The largest magnitude of an integer that a property uses in this state.
    pub fn largest_number<'s>(&self, index: usize, snapshot: &dyn Fn(u8) -> Snapshot<'s>) -> u64 {
        self.run_aside(index, snapshot).map_or(0, |(heap, _)| heap.largest_number.get())
    }

    /// Whether a property would be true in a state that no run has.
    pub(crate) fn would_hold<'s>(&self, index: usize, snapshot: &dyn Fn(u8) -> Snapshot<'s>) -> bool {
        matches!(self.run_aside(index, snapshot), Some((heap, Stop::Returned(value))) if heap.truth(value))
    }

    /// Runs a property without recording what it sees.
    fn run_aside<'s>(&self, index: usize, snapshot: &dyn Fn(u8) -> Snapshot<'s>) -> Option<(Heap<'_>, Stop)> {
        let mut machine = self.machine(limits::STEPS);
        let mut thread = Thread::default();
        let entered = machine.enter(&mut thread, self.module.properties.get(index)?.function, None, &[]);
        let stop = machine.run(&mut thread, &mut Observer::new(self, snapshot, 0..=0), entered.err().map(Err));
        Some((machine.heap, stop))
    }

    /// Like [`System::evaluate`]. If the property is true, this tells whether that depends on a clock reading.
    pub fn evaluate_untimed<'s>(
        &self,
        index: usize,
        snapshot: &dyn Fn(u8) -> Snapshot<'s>,
        run_steps: &mut u32,
    ) -> Result<Option<UsedTime>, Failure> {
        let property = &self.module.properties[index];
        let mut code = self.module.functions[usize::from(property.function)].code.iter().rev();
        let last_line = code.find_map(|it| if let Op::Line(line) = it.op { Some(line) } else { None });
        let mut observer = Observer::new(self, snapshot, property.at.line..=last_line.unwrap_or(0));

        let mut machine = self.machine(*run_steps);
        machine.sights = Some(Vec::new());
        let mut thread = Thread::default();
        let entered = machine.enter(&mut thread, property.function, None, &[]);
        let stop = machine.run(&mut thread, &mut observer, entered.err().map(Err));

        let heap = &machine.heap;
        let used_time = heap.used_time.get();
        if used_time.is_some() {
            self.probes.has_timed_property.store(true, Ordering::Relaxed);
        }
        *run_steps -= heap.steps_spent();
        if let Stop::Returned(value) = stop {
            self.probes.properties[index].observe(heap, &observer.read, value);
            self.record_sights(index, heap, machine.sights.as_deref().unwrap_or_default(), &observer.read, value);
        }

        let read = || observer.read.iter().map(|(node, name, _)| (*node, *name)).collect();
        let message = match stop {
            Stop::Returned(value) if heap.truth(value) => return Ok(used_time),
            // Nothing shows why a state has not been reached yet.
            Stop::Returned(_) if property.kind == PropertyKind::Sometimes => {
                let line = observer.line;
                return Err(Failure { line, why: Text::NONE, read: Vec::new(), is_limit: false, unmodelled: None });
            }
            Stop::Returned(_) | Stop::Suspended => String::new(),
            Stop::Uncaught(Exception::Raised(raised), at)
                if matches!(heap.raised(raised), Some((ExceptionKind::AssertionError, _))) =>
            {
                observer.line = at.line;
                heap.shown(raised)
            }
            Stop::Uncaught(exception, at) => {
                let name = &property.name;
                let line = at.line;
                let error = heap.stopped_by(exception, at);
                let message = &error.message;
                let why = say!(
                    "{name}() raises an error on line {line}: {message}",
                    "{name}() 在第 {line} 行出错：{message:#}"
                );
                let unmodelled = heap.is_unmodelled.get().then_some(error);
                return Err(Failure { line, why, read: read(), is_limit: heap.has_reached_limit(), unmodelled });
            }
        };

        let field = |(node, name, value): &(u8, Symbol, Value)| {
            format!("{}.{} = {}", self.names[usize::from(*node)], self.module.name(*name), heap.shown(*value))
        };
        let fields: Vec<String> =
            observer.read[observer.read.len().saturating_sub(FIELDS_LISTED)..].iter().map(field).collect();
        let line = observer.line;
        let details = if message.is_empty() { fields.join(", ") } else { message };
        let why = if details.is_empty() {
            say!("line {line} is false", "第 {line} 行不成立")
        } else {
            say!("line {line} is false: {details}", "第 {line} 行不成立：{details}")
        };
        Err(Failure { line, why, read: read(), is_limit: false, unmodelled: None })
    }
}

impl Host for Observer<'_, '_> {
    fn local_class(&self, node: u8) -> Option<&Class> {
        Some(self.system.class(node)).filter(|class| class.component.is_none())
    }

    fn field(&mut self, heap: &mut Heap, node: u8, name: Symbol) -> Outcome<Value> {
        let index = match self.system.member(heap, node, name)? {
            Ok(index) => index,
            Err(attribute) => return Ok(attribute),
        };

        // A node is unpacked when it is first read, and frozen so that the property cannot change what it reads later.
        let known = self.nodes.iter().position(|(own, _)| *own == node).unwrap_or(self.nodes.len());
        if known == self.nodes.len() {
            let objects = heap.own.objects.len();
            let text = heap.own.text.len();
            self.nodes.push((node, self.system.unpack_fields(heap, node, (self.snapshot)(node))));
            let unpacked = &mut heap.own.objects[objects..];
            for object in unpacked.iter_mut() {
                object.is_frozen = true;
            }
            let items: usize = unpacked.iter().map(|object| object.items.len()).sum();
            heap.spend_on_text(items + heap.own.text.len() - text)?;
        }

        let value = self.nodes[known].1[index];
        self.first_read.get_or_insert((node, name));
        self.read.retain(|(owner, field, _)| (*owner, *field) != (node, name));
        self.read.push((node, name, value));
        Ok(value)
    }

    fn line(&mut self, line: u16) {
        if self.own_lines.contains(&line) {
            self.line = line;
        }
        if self.now.is_none() {
            self.system.reach(line);
        }
    }

    fn trap(&mut self, _heap: &mut Heap, trap: Trap) -> Outcome<Option<Value>> {
        match (trap, self.now) {
            (Trap::Builtin("print", _), _) => return Ok(Some(Value::None)),
            (Trap::Builtin("now", _), Some(now)) => return Ok(Some(Value::Time(now))),
            (_, Some(_)) => fatal!(
                "A view can only read fields and now(). It cannot send, wait or assign a field.",
                "视图只能读取字段和 now()，不能发送消息、等待或给字段赋值。"
            ),
            (_, None) => {}
        }
        fatal!(
            "A property can only read fields, such as db.orders or redis.data. It cannot send, wait, read a clock or assign a field.",
            "性质只能读取字段，如 db.orders 或 redis.data，不能发送消息、等待、读取时钟或给字段赋值。"
        )
    }
}
