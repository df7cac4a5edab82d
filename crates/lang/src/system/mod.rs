//! A program after its top level has run: the nodes, their initial fields and the constants.

mod assumptions;
mod changes;
mod components;
mod naming;
mod parameter;
mod simplifications;
mod top_level;

pub use assumptions::Assumed;
pub use changes::Changes;
pub use parameter::{Argument, Parameter, ParameterKind};
pub use simplifications::Simplifications;

use crate::bytecode::{Class, Module, NODE_ATTRIBUTES, Reference, Symbol};
use crate::error::{Error, Location, Result};
use crate::library::{Component, default_timeout};
use crate::limits;
use crate::probe::Probes;
use crate::process::Memory;
use crate::runtime::arguments::Values;
use crate::runtime::exception::{Exception, Outcome};
use crate::runtime::heap::Heap;
use crate::runtime::machine::{Machine, Stop};
use crate::runtime::pack::{Destination, Packed};
use crate::runtime::thread::Thread;
use crate::runtime::value::{Kind, Store, Value};
use faultline_database::Schema;
use faultline_text::Text;
use std::borrow::Cow;
use std::ops::Range;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use top_level::TopLevel;

pub(crate) const ASSUME_AT_TOP_LEVEL: Text = Text::new(
    "Call assume(…) once, at the top level, after creating the nodes.",
    "请在顶层创建节点之后调用 assume(…)，且只调用一次。",
);

static SYSTEMS_BUILT: AtomicU64 = AtomicU64::new(0);

#[derive(Debug)]
pub struct System {
    pub module: Arc<Module>,
    pub nodes: Vec<NodeSpec>,
    pub names: Vec<String>,
    pub parameters: Vec<Parameter>,
    /// The values that were given for the parameters.
    pub arguments: Vec<Argument>,
    pub assumed: Assumed,
    /// The durations that the top level evaluated, and the default timeouts, in microseconds.
    pub durations: Vec<u64>,
    /// The first line of the top level that iterates over a set. It runs only once, so no search can try another order.
    pub line_fixing_set: Option<u16>,
    pub simplifications: Simplifications,
    constants: Store,
    pub(crate) globals: Vec<Value>,
    /// For each line, whether any run of this system has reached it, on any thread.
    reached: Vec<AtomicBool>,
    pub(crate) probes: Probes,
    /// No two systems have the same.
    pub(crate) serial_number: u64,
    /// For each property, the nodes that have a field which it may read.
    pub(crate) observed_nodes: Vec<Vec<u8>>,
    /// For each property, [the fields](Module::places_read_by) that it can read.
    pub(crate) observed_places: Vec<Vec<Vec<bool>>>,
}

#[derive(Debug)]
pub struct NodeSpec {
    pub component: Option<Component>,
    pub fields: Vec<Field>,
    pub actions: Vec<Symbol>,
    /// The durable fields before the first write.
    pub initial_disk: Packed,
    /// Whether it is a Redis with `appendfsync everysec`, which responds before its writes are on disk.
    pub syncs_in_background: bool,
    /// Whether it is a Redis whose clients may send a command again after a reset.
    pub(crate) has_resends: bool,
    /// If it is a `Database`.
    pub schema: Option<Arc<Schema>>,
    pub(crate) dialect: crate::database::Dialect,
    /// Where it is created.
    pub at: Location,
    pub(crate) class: usize,
    /// The nodes that the same `many(…)` has created, or only itself.
    pub group: Range<u8>,
    initial: Packed,
    /// What a crash resets the volatile fields to.
    after_crash: Packed,
}

#[derive(Clone, Copy, Debug)]
pub struct Field {
    pub name: Symbol,
    pub is_durable: bool,
    pub is_shown: bool,
}

/// A node's fields as an observer sees them.
#[derive(Clone, Copy)]
pub enum Snapshot<'a> {
    /// Before its first start.
    Initial,
    Up(&'a Memory),
    /// After a crash. The volatile fields have their initial values, but a Redis has lost its initial keys too.
    Down {
        disk: &'a Packed,
    },
}

impl System {
    /// Runs the top level. A parameter without an argument has its default.
    pub fn new(module: Arc<Module>, arguments: &[Argument]) -> std::result::Result<System, Box<Error>> {
        let system = System::unchecked(module, arguments)?;
        let error = system.wrong_references().next();
        error.map_or(Ok(system), |error| Err(error.into()))
    }

    pub(crate) fn wrong_references(&self) -> impl Iterator<Item = Error> {
        self.module.references.iter().filter_map(|reference| self.check(reference).err()).map(|error| *error)
    }

    pub(crate) fn unchecked(module: Arc<Module>, arguments: &[Argument]) -> Result<System> {
        let heap = Heap::new(&module.strings, &[], limits::STEPS);
        let globals = vec![Value::Unset; module.globals.len()].into();
        let mut machine = Machine { module: &module, heap, globals, probes: &[], sights: None };
        let mut thread = Thread::default();
        let mut top_level = TopLevel::new(&module, arguments);
        let entered = machine.enter(&mut thread, module.functions.len() as u16 - 1, None, &[]);
        if let Stop::Uncaught(exception, at) = machine.run(&mut thread, &mut top_level, entered.err().map(Err)) {
            return Err(machine.heap.uncaught(exception, at));
        }

        let Machine { mut heap, globals, .. } = machine;
        let TopLevel { mut nodes, mut values, parameters, lines, assumed, .. } = top_level;
        if nodes.is_empty() {
            fail!(
                Location::START,
                "There are no nodes. Define “class Client(Node):” and create one with “client = Client()”.",
                "还没有节点。请定义“class Client(Node):”，再用“client = Client()”创建。"
            );
        }

        components::connect(&module, &heap, &mut nodes, &mut values)?;
        for (node, values) in nodes.iter_mut().zip(&values) {
            node.pack_initial(&mut heap, values).map_err(|exception| heap.uncaught(exception, node.at))?;
        }
        let variables =
            module.globals.iter().zip(&*globals).filter_map(|(global, value)| Some((global.as_ref()?.1, value)));
        let fields = nodes.iter().zip(&values).flat_map(|(node, values)| values.iter().map(|value| (node.at, value)));
        for (at, value) in variables.chain(fields) {
            heap.check_depth(heap.depth_of(*value)).map_err(|exception| heap.uncaught(exception, at))?;
        }
        let names = naming::names(&module, &heap, &globals, &nodes)?;

        let stored = globals.iter().chain(values.iter().flatten()).filter_map(|value| heap.delay(*value).ok());
        let defaults = nodes.iter().map(|node| default_timeout(node.component));
        let durations = stored.chain(defaults).chain(heap.durations.iter().copied()).collect();
        let assumed = assumed.unwrap_or_default();
        let line_fixing_set = heap.line_fixing_set;

        // Whatever the top level has allocated is constant from now on, so all states share it.
        let constants = Store {
            text: [&*module.strings.text, &heap.own.text].concat(),
            objects: heap.own.objects,
            types: module.strings.types.clone(),
        };
        let reached = (0..=module.source.lines().count() as u16).map(|line| lines.contains(&line).into()).collect();
        let globals = globals.into_owned();
        let probes = Probes::of(&module, &nodes);
        let mut observed_nodes = Vec::new();
        let mut observed_places = Vec::new();
        for property in &module.properties {
            let places = module.places_read_by(property, &nodes);
            let read = (0..).zip(&places).filter(|(_, fields)| !fields.is_empty());
            observed_nodes.push(read.map(|(node, _)| node).collect());
            observed_places.push(places);
        }
        Ok(System {
            module,
            nodes,
            names,
            parameters,
            arguments: arguments.to_vec(),
            assumed,
            durations,
            line_fixing_set,
            simplifications: Simplifications::default(),
            constants,
            globals,
            reached,
            probes,
            serial_number: SYSTEMS_BUILT.fetch_add(1, Ordering::Relaxed),
            observed_nodes,
            observed_places,
        })
    }

    /// Checks `variable.name`, if the variable holds a node or a group.
    fn check(&self, &Reference { global, name, site, class, at }: &Reference) -> Result<()> {
        let module = &*self.module;
        let heap = self.heap(limits::STEPS);
        let value = self.globals[usize::from(global)];
        let node = match (value, heap.items(value)) {
            (Value::Node(node), _) => node,
            (_, Some((Kind::Group, [Value::Node(node), ..])))
                if site.is_some() && !matches!(module.name(name), "index" | "count") =>
            {
                *node
            }
            _ => return Ok(()),
        };

        let is_foreign = class.is_some_and(|class| class != self.nodes[usize::from(node)].class);
        let problem = match (site, self.field_index(node, name)) {
            (Some(site), _) => return module.check_call(self.class(node).find_method(module, name, at)?, site, at),
            (None, Ok(_)) if is_foreign => self.foreign_field(node, name),
            (None, Err(unknown)) if !NODE_ATTRIBUTES.contains(&module.name(name)) => unknown,
            (None, _) => return Ok(()),
        };
        Err(heap.uncaught(problem, at))
    }

    pub(crate) fn heap(&self, run_steps: u32) -> Heap<'_> {
        let mut heap = Heap::new(&self.constants, &self.names, run_steps);
        heap.has_inspected_id = self.simplifications.reuses_ids.then_some(&self.probes.needs_fresh_ids);
        heap.line_ordering_ids = Some(&self.probes.line_ordering_ids);
        heap
    }

    pub(crate) fn machine(&self, run_steps: u32) -> Machine<'_> {
        Machine {
            module: &self.module,
            heap: self.heap(run_steps),
            globals: Cow::Borrowed(&self.globals),
            probes: &self.probes.comparisons,
            sights: None,
        }
    }

    pub(crate) fn class(&self, node: u8) -> &Class {
        &self.module.classes[self.nodes[usize::from(node)].class]
    }

    pub fn class_name(&self, node: u8) -> &str {
        self.module.name(self.class(node).name)
    }

    pub fn component(&self, node: u8) -> Option<Component> {
        self.nodes[usize::from(node)].component
    }

    pub(crate) fn field_index(&self, node: u8, name: Symbol) -> Outcome<usize> {
        self.nodes[usize::from(node)].field_index(&self.module, name)
    }

    /// Python would add a field that is not declared.
    pub(crate) fn field_to_assign(&self, node: u8, name: Symbol) -> Outcome<usize> {
        match self.field_index(node, name) {
            Err(Exception::Mistake(message)) => Err(Exception::Fatal(message)),
            index => index,
        }
    }

    /// A field's index, or else the value of one of [`NODE_ATTRIBUTES`].
    pub(crate) fn member(&self, heap: &mut Heap, node: u8, name: Symbol) -> Outcome<std::result::Result<usize, Value>> {
        let spec = &self.nodes[usize::from(node)];
        if let Some(index) = spec.fields.iter().position(|field| field.name == name) {
            return Ok(Ok(index));
        }
        Ok(Err(match self.module.name(name) {
            "name" => heap.string(&self.names[usize::from(node)])?,
            "number" => Value::Int(i64::from(node - spec.group.start) + 1),
            "peers" => {
                heap.object(Kind::Group, spec.group.clone().filter(|peer| *peer != node).map(Value::Node).collect())?
            }
            _ => return self.field_index(node, name).map(Ok),
        }))
    }

    pub(crate) fn foreign_field(&self, node: u8, name: Symbol) -> Exception {
        let owner = &self.names[usize::from(node)];
        let name = self.module.name(name);
        Exception::fatal(faultline_text::say!(
            "{owner}.{name} is in another node's memory, which only properties can read. Call a method of {owner}.",
            "{owner}.{name} 在另一个节点的内存中，只有性质可以直接读取。请调用 {owner} 的方法。"
        ))
    }

    pub(crate) fn unpack_fields(&self, heap: &mut Heap, node: u8, snapshot: Snapshot) -> Vec<Value> {
        let spec = &self.nodes[usize::from(node)];
        match snapshot {
            Snapshot::Initial => heap.unpack(&spec.initial),
            Snapshot::Up(memory) => heap.unpack(&memory.packed),
            Snapshot::Down { disk } => {
                let mut values = heap.unpack(&spec.after_crash);
                let durable = values.iter_mut().zip(&spec.fields).filter(|(_, field)| field.is_durable);
                durable.zip(heap.unpack(disk)).for_each(|((value, _), stored)| *value = stored);
                values
            }
        }
    }

    /// A node's fields after a crash, if it has written nothing to its disk.
    pub(crate) fn reset_fields(&self, heap: &mut Heap, node: u8) -> Vec<Value> {
        heap.unpack(&self.nodes[usize::from(node)].after_crash)
    }

    /// The fields that pictures show, each with its value.
    pub fn shown_fields(&self, node: u8, snapshot: Snapshot) -> Vec<(&str, String)> {
        let mut heap = self.heap(0);
        let fields = self.nodes[usize::from(node)].fields.iter().zip(self.unpack_fields(&mut heap, node, snapshot));
        fields
            .filter(|(field, _)| field.is_shown)
            .map(|(field, value)| (self.module.name(field.name), heap.shown(value)))
            .collect()
    }

    pub(crate) fn reach(&self, line: u16) {
        // Reading first keeps the cache line shared between the threads of a search.
        if let Some(is_reached) = self.reached.get(usize::from(line)).filter(|it| !it.load(Ordering::Relaxed)) {
            is_reached.store(true, Ordering::Relaxed);
        }
    }

    /// Counts the lines that another instance of this program has reached.
    pub fn reach_as(&self, other: &System) {
        (0..self.reached.len() as u16).filter(|line| other.has_reached(*line)).for_each(|line| self.reach(line));
    }

    pub(crate) fn has_reached(&self, line: u16) -> bool {
        self.reached.get(usize::from(line)).is_some_and(|is_reached| is_reached.load(Ordering::Relaxed))
    }

    /// The lines with a statement that no run of this system has executed so far.
    pub fn unreached_lines(&self) -> Vec<u16> {
        let is_unreached = |line: &u16| !self.has_reached(*line) && self.module.statement_lines.contains(line);
        (0..self.reached.len() as u16).filter(is_unreached).collect()
    }
}

impl NodeSpec {
    pub fn has_disk(&self) -> bool {
        self.fields.iter().any(|field| field.is_durable)
    }

    pub(crate) fn pack_durable(&self, heap: &Heap, values: &[Value]) -> Outcome<Packed> {
        let durable = values.iter().zip(&self.fields).filter(|(_, field)| field.is_durable).map(|(value, _)| *value);
        heap.pack(&durable.collect::<Values>(), Destination::Storage)
    }

    fn pack_initial(&mut self, heap: &mut Heap, values: &[Value]) -> Outcome<()> {
        self.initial = heap.pack(values, Destination::Storage)?;
        self.initial_disk = self.pack_durable(heap, values)?;
        self.after_crash = self.initial.clone();

        // A Redis's initial keys stand for earlier writes, and not for code that runs again at a restart.
        if self.component == Some(Component::Redis) {
            let mut values = values.to_vec();
            values[components::DATA] = heap.object(Kind::Dict, Vec::new())?;
            self.after_crash = heap.pack(&values, Destination::Storage)?;
        }
        Ok(())
    }

    fn field_index(&self, module: &Module, name: Symbol) -> Outcome<usize> {
        self.fields
            .iter()
            .position(|field| field.name == name)
            .ok_or_else(|| self.unknown_field(module, module.name(name)))
    }

    pub(crate) fn unknown_field(&self, module: &Module, name: &str) -> Exception {
        let known = &mut self.fields.iter().map(|field| field.name);
        let class = &module.classes[self.class];
        let is_method = module.symbol(name).is_some_and(|name| class.method(name).is_some());
        let python_raises = !is_method && !name.starts_with("__") && !NODE_ATTRIBUTES.contains(&name);
        Exception::mistake_if(python_raises, class.unknown_field(module, known, name, self.at).message)
    }
}
