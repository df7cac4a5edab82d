//! A compiled source: what it declares, and its instances.
//!
//! The engine holds protocols by `&'static`, so each distinct source leaks its text and its declarations, a few kilobytes.
//! Bytecode is much larger. It is kept for the latest instances only, and compiled again when needed.

use crate::description::render::Presentation;
use crate::description::{self, Description};
use crate::names::{self, Kinds};
use crate::node::{Instance, ProgramNode};
use crate::parameters::{self, FSYNC, LATENCY};
use crate::transport::accepts_connections;
use crate::{about, picture, program, properties, warnings};
use faultline_check::{Property, PropertyKind};
use faultline_components::timing::LATENCY_MODEL;
use faultline_lang::{Argument, Component, Error, Lints, Location, Module, System, excerpt, weakenings};
use faultline_protocol::card::literal;
use faultline_protocol::{
    CustomFault, Incident, Mutant, OrderedConnections, Parameter, Protocol, Source, Term, Values, Warning,
};
use faultline_sim::time::Span;
use faultline_sim::topology::Topology;
use faultline_sim::trace::{Message, NodeId};
use faultline_text::{Text, say};
use std::sync::{Arc, Mutex, OnceLock, PoisonError};

/// Starts a comment that stands in for a docstring where the first line is taken, as by an exercise's answer.
pub const TITLE: &str = "# title: ";
const INSTANCES_KEPT: usize = 8;
/// Enough for a workflow such as pay, ship and return.
const FREE_ACTIONS_DEFAULT: u8 = 3;
/// The most characters of the docstring that the title shows.
const QUESTION_MAX: usize = 160;

pub struct Compiled {
    pub source: &'static str,
    encoded: OnceLock<String>,
    lints: OnceLock<Lints>,
    description: Option<&'static Description>,
    declared: Vec<faultline_lang::Parameter>,
    pub name: Text,
    pub parameters: &'static [Parameter],
    pub key_timeouts: &'static [&'static str],
    pub properties: &'static [Property],
    pub custom_faults: &'static [CustomFault],
    pub actions: &'static [&'static str],
    pub terms: &'static [Term],
    pub not_modelled: &'static [Text],
    pub reads_clock: bool,
    pub has_database: bool,
}

impl Compiled {
    /// Compiles a source and runs its top level. `is_reserved` tells the keys that links need for themselves.
    pub fn new(
        source: String,
        description: Option<&'static Description>,
        is_reserved: fn(&str) -> bool,
    ) -> Result<&'static Compiled, Box<Error>> {
        let Instance { system, kinds, .. } = instantiate(&source, &[], None)?;
        if let Some(error) = system.wrong_views().into_iter().next() {
            return Err(error.into());
        }
        let System { module, parameters: declared, .. } = system;
        check_keys(&mut declared.iter().map(|it| (&*it.name, it.at)), &|key| {
            is_reserved(key) || matches!(key, "latency" | "fsync")
        })?;
        check_keys(&mut module.properties.iter().map(|it| (&*it.name, it.at)), &|key| key == properties::NO_ERRORS)?;
        let title = module.docstring.as_deref().or_else(|| source.lines().find_map(|line| line.strip_prefix(TITLE)));
        let name =
            title.map_or(Text::new("Untitled program", "未命名程序"), |text| literal(excerpt(text, QUESTION_MAX)));

        let has_database = module.components().any(|component| component == Component::Database);
        let common = [LATENCY.parameter(), FSYNC.parameter()];
        let mut parameters: Vec<_> = declared.iter().map(parameters::parameter).chain(common).collect();
        let mut properties = properties::properties(&module);
        let mut custom_faults = properties::custom_faults(&module);
        if let Some(description) = description {
            for parameter in parameters.iter_mut() {
                description::describe_parameter(description, parameter);
            }
            for property in properties.iter_mut() {
                description::describe_property(description, property);
            }
            for action in custom_faults.iter_mut() {
                description::describe_action(description, action);
            }
            // Comparisons run all their protocols on the same network.
            parameters.push(LATENCY_MODEL.parameter());
        }

        Ok(Box::leak(Box::new(Compiled {
            source: source.leak(),
            encoded: OnceLock::new(),
            lints: OnceLock::new(),
            description,
            name,
            parameters: parameters.leak(),
            key_timeouts: parameters::key_timeouts(&declared, has_database).leak(),
            declared,
            properties: properties.leak(),
            custom_faults: custom_faults.leak(),
            actions: properties::actions(&module).leak(),
            terms: kinds.terms(&module, description).leak(),
            not_modelled: about::not_modelled(&module).leak(),
            reads_clock: module.reads_clock,
            has_database,
        })))
    }

    pub fn instance(&self, values: &Values) -> Result<Arc<Instance>, Box<Error>> {
        type Key = (&'static str, Vec<Argument>, bool);
        /// The latest last.
        static INSTANCES: Mutex<Vec<(Key, Arc<Instance>)>> = Mutex::new(Vec::new());
        let key = (self.source, parameters::arguments(&self.declared, values), self.description.is_some());
        let mut instances = INSTANCES.lock().unwrap_or_else(PoisonError::into_inner);
        let instance = match instances.iter().position(|(known, _)| *known == key) {
            Some(index) => instances.remove(index).1,
            None => Arc::new(instantiate(key.0, &key.1, self.description)?),
        };
        // One that is in use stays, because it holds what a search has observed. So does one with an input error, which
        // is read after its run has ended.
        let mut surplus = instances.len().saturating_sub(INSTANCES_KEPT);
        instances.retain(|(_, instance)| {
            let is_dropped =
                surplus > 0 && Arc::strong_count(instance) == 1 && instance.first_unmodelled.get().is_none();
            surplus -= usize::from(is_dropped);
            !is_dropped
        });
        instances.push((key, instance.clone()));
        Ok(instance)
    }

    fn lints(&self) -> &Lints {
        self.lints.get_or_init(|| Lints::of(self.source))
    }

    /// Falls back to the defaults for values that `Protocol::conflict` refuses.
    pub fn valid_instance(&self, values: &Values) -> Arc<Instance> {
        let instance = self.instance(values).or_else(|_| self.instance(&Values::defaults(self.parameters)));
        instance.expect("the defaults have compiled before")
    }
}

impl Source for Compiled {
    fn text(&self) -> &str {
        self.source
    }

    fn encoded(&self) -> &str {
        self.encoded.get_or_init(|| faultline_link::packing::pack(self.source))
    }

    fn incident(&self) -> Option<&'static Incident> {
        self.description?.incident.as_ref()
    }

    fn has_database(&self) -> bool {
        self.has_database
    }

    fn has_connections(&self, values: &Values) -> bool {
        let system = &self.valid_instance(values).system;
        (0..system.nodes.len() as u8).any(|node| accepts_connections(system, node))
    }

    fn ordered_connections(&self, values: &Values) -> OrderedConnections {
        let system = &self.valid_instance(values).system;
        let nodes = system.assumed.ordered.iter().copied().map(NodeId);
        let (servers, clients) = nodes.partition(|node| system.component(node.0).is_some());
        OrderedConnections { clients, servers }
    }

    fn free_actions(&self, values: &Values) -> u8 {
        self.valid_instance(values).system.assumed.actions.unwrap_or(FREE_ACTIONS_DEFAULT)
    }

    fn warning(&self) -> Option<Text> {
        let is_checked =
            |property: &Property| property.kind != PropertyKind::Sometimes && property.id != properties::NO_ERRORS;
        (!self.properties.iter().any(is_checked)).then_some(about::NO_PROPERTIES)
    }

    fn warnings(&self, topology: &Topology, until: Span) -> Vec<Warning> {
        let Some(system) = ProgramNode::of(&*topology.nodes[0].node).map(ProgramNode::system) else {
            return Vec::new();
        };
        // These runs also show a misplaced option, unless only a fault leads to its call.
        let dying_tasks = warnings::dying_tasks(topology, until);
        let known = self.lints().warnings.iter().cloned().chain(system.initial_warnings());
        known.chain(system.misplaced_option()).map(|it| warnings::of(&system.module, it)).chain(dying_tasks).collect()
    }

    fn observed_warnings(&self, values: &Values) -> Vec<Warning> {
        let system = &self.valid_instance(values).system;
        system.observed_warnings(self.lints()).into_iter().map(|it| warnings::of(&system.module, it)).collect()
    }

    fn has_entry_point(&self, values: &Values) -> bool {
        self.valid_instance(values).system.has_entry_point()
    }

    fn non_boolean_property(&self, values: &Values) -> Option<Warning> {
        let system = &self.valid_instance(values).system;
        Some(warnings::of(&system.module, system.non_boolean_property(self.lints())?))
    }

    fn mutants(&self, values: &Values) -> Vec<Mutant> {
        let arguments = parameters::arguments(&self.declared, values);
        let is_off = |name: &str| {
            let index = self.declared.iter().position(|declared| declared.name == name)?;
            Some(arguments.get(index) == Some(&Argument::Switch(false)))
        };
        let mutant = |faultline_lang::Weakening { line, change, source }| Mutant { line, change, source };
        weakenings(self.source, &is_off).into_iter().map(mutant).collect()
    }

    fn lend_labels(&self, to: &'static dyn Protocol) -> Option<&'static dyn Protocol> {
        program::labelled(to, self.description?)
    }

    fn full_label(&self, topology: &Topology, message: &Message, usual: &Text) -> Option<Text> {
        picture::full_label(ProgramNode::of(&*topology.nodes[0].node)?.system(), message, usual)
    }

    fn lock_takers(&self, values: &Values) -> Vec<NodeId> {
        let system = &self.valid_instance(values).system;
        (0..system.nodes.len() as u8).filter(|node| system.may_take_lock(*node)).map(NodeId).collect()
    }

    fn durations(&self, values: &Values) -> Vec<Span> {
        self.valid_instance(values).system.durations.iter().copied().map(Span::micros).collect()
    }

    fn limit(&self, values: &Values) -> Option<Text> {
        self.valid_instance(values).first_limit.get().cloned()
    }

    fn unmodelled(&self, values: &Values) -> Option<Warning> {
        let instance = self.valid_instance(values);
        Some(warnings::of(&instance.system.module, instance.first_unmodelled.get()?.clone()))
    }

    fn unreached_lines(&self, values: &Values) -> Vec<(u16, String)> {
        // In a catalogue program, they would be the branches of its other settings.
        if self.description.is_some() {
            return Vec::new();
        }
        let system = &self.valid_instance(values).system;
        let line = |line| (line, excerpt(system.module.line(line), QUESTION_MAX));
        system.unreached_lines().into_iter().map(line).collect()
    }
}

fn check_keys(
    named: &mut dyn Iterator<Item = (&str, Location)>,
    is_reserved: &dyn Fn(&str) -> bool,
) -> Result<(), Box<Error>> {
    let mut keys = Vec::new();
    for (name, at) in named {
        let key = names::key(name);
        if is_reserved(key) || keys.contains(&key) {
            let message = say!(
                "Links already use the key “{key}”. Rename {name}.",
                "链接中已经使用了“{key}”这个键。请给 {name} 换一个名称。"
            );
            return Err(Box::new(Error { at, message, replacement: None }));
        }
        keys.push(key);
    }
    Ok(())
}

fn instantiate(
    source: &str,
    arguments: &[Argument],
    description: Option<&'static Description>,
) -> Result<Instance, Box<Error>> {
    let system = System::new(Arc::new(Module::compile(source)?), arguments)?;
    let actions =
        system.module.actions.iter().map(|(action, _)| (*action, names::key(system.module.name(*action)))).collect();
    let presentation =
        description.map_or_else(OnceLock::new, |description| Some(Presentation::new(description)).into());
    let kinds = Kinds::of(&system.module);
    let observed = system.module.observed_fields();
    Ok(Instance {
        kinds,
        observed,
        actions,
        presentation,
        system,
        first_limit: OnceLock::new(),
        first_unmodelled: OnceLock::new(),
    })
}
