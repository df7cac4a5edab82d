//! The [`Protocol`] of a user's program or of a catalogue program.

use crate::compiled::Compiled;
use crate::description::render::Presentation;
use crate::description::{Description, find, node_view};
use crate::node::{Instance, ProgramNode};
use crate::parameters::{FSYNC, LATENCY};
use crate::payload::Item;
use crate::{about, database, names, narration, picture, properties, titles, views};
use faultline_check::Property;
use faultline_check::measure::{Finished, Measure, traffic};
use faultline_components::timing::{LATENCY_MODEL, LatencyModel};
use faultline_lang::{Body, Error, Snapshot, normalize};
use faultline_protocol::annotation::AnnotationTable;
use faultline_protocol::assumptions::DUPLICATES;
use faultline_protocol::card::{Card, MessageLabel};
use faultline_protocol::content::{Folder, Library};
use faultline_protocol::scenario::Sandbox;
use faultline_protocol::{
    Assumptions, Clocks, CustomFault, EventContext, Family, Parameter, Protocol, ScenarioSpec, Source, Term, Values,
};
use faultline_sim::random::Distribution;
use faultline_sim::show::Panel;
use faultline_sim::time::Span;
use faultline_sim::topology::{NodeSpec, Position, Topology};
use faultline_sim::trace::{Message, NodeId};
use faultline_sim::world::World;
use faultline_text::Text;
use std::sync::{Arc, Mutex, PoisonError};

/// The ID of every user's program.
pub const ID: &str = "own";

pub struct Program {
    id: &'static str,
    family: Family,
    origin: Origin,
}

enum Origin {
    /// With the catalogue program whose labels it has kept.
    User(&'static Compiled, Option<&'static Description>),
    /// Compiled on first use.
    Catalogue(Content),
}

pub type Measures = fn(&Finished) -> Vec<Measure>;

/// What a catalogue program's folder has. These are functions, so that the page loads it with the program's chunk.
struct Content {
    description: fn() -> &'static Description,
    scenarios: fn() -> &'static [ScenarioSpec],
    sandboxes: fn() -> &'static [Sandbox],
    annotations: fn() -> AnnotationTable,
    measures: Measures,
}

static PROGRAMS: Mutex<Vec<&'static Program>> = Mutex::new(Vec::new());

/// Compiles a user's source and runs its top level. `is_reserved` tells the keys that links need for themselves.
pub fn compile(source: &str, is_reserved: fn(&str) -> bool) -> Result<&'static dyn Protocol, Box<Error>> {
    let source = normalize(source);
    let mut programs = PROGRAMS.lock().unwrap_or_else(PoisonError::into_inner);
    if let Some(known) = programs.iter().find(|program| program.compiled().source == source) {
        return Ok(*known);
    }
    Ok(register(&mut programs, Origin::User(Compiled::new(source, None, is_reserved)?, None)))
}

/// All errors that show before a run.
pub fn errors(source: &str) -> Vec<Error> {
    faultline_lang::errors(source)
}

/// The lines whose meaning has changed since this version of the language, each with its notice.
pub fn changed_lines(source: &str, version: u16) -> Vec<(u16, Text)> {
    faultline_lang::changed_lines(source, version)
}

/// The source in today's language, if it was written for this version and its upgrade is mechanical.
pub fn upgraded(source: &str, version: u16) -> Option<String> {
    faultline_lang::upgraded(source, version)
}

/// A user's program with a catalogue program's cards and arrow labels.
pub(crate) fn labelled(user: &dyn Protocol, labels: &'static Description) -> Option<&'static dyn Protocol> {
    let source = user.source()?.text();
    let mut programs = PROGRAMS.lock().unwrap_or_else(PoisonError::into_inner);
    let latest = *programs.iter().rfind(|program| program.compiled().source == source)?;
    Some(match latest.origin {
        Origin::User(compiled, None) => register(&mut programs, Origin::User(compiled, Some(labels))),
        _ => latest,
    })
}

fn register(programs: &mut Vec<&'static Program>, origin: Origin) -> &'static Program {
    let program = Box::leak(Box::new(Program { id: ID, family: Family::Own, origin }));
    programs.push(program);
    program
}

fn nodes<'a>(context: &EventContext<'a>) -> Vec<&'a ProgramNode> {
    context.after.iter().filter_map(|node| ProgramNode::of(&**node)).collect()
}

impl Program {
    /// A program of the catalogue.
    pub const fn listed<F: Folder, L: Library>(id: &'static str, family: Family, measures: Measures) -> Program {
        let content = Content {
            description: L::description::<F>,
            scenarios: L::scenarios::<F>,
            sandboxes: L::sandboxes::<F>,
            annotations: L::annotations::<F>,
            measures,
        };
        Program { id, family, origin: Origin::Catalogue(content) }
    }

    fn content(&self) -> Option<&Content> {
        if let Origin::Catalogue(content) = &self.origin { Some(content) } else { None }
    }

    fn description(&self) -> Option<&'static Description> {
        self.content().map(|content| (content.description)())
    }

    /// What draws the cards and labels the arrows, unless the program's own names do.
    fn labels<'a>(&self, instance: &'a Instance) -> Option<&'a Presentation> {
        let Origin::User(_, Some(labels)) = self.origin else { return instance.own_presentation() };
        instance.presentation.get_or_init(|| Presentation::borrowed(labels, &instance.system)).as_ref()
    }

    /// # Panics
    /// If a catalogue program has an error. It is not input, and a test compiles each.
    fn compiled(&self) -> &'static Compiled {
        static LISTED: Mutex<Vec<(&str, &Compiled)>> = Mutex::new(Vec::new());
        let description = match &self.origin {
            Origin::User(compiled, _) => return compiled,
            Origin::Catalogue(content) => (content.description)(),
        };
        let mut listed = LISTED.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some((_, compiled)) = listed.iter().find(|(id, _)| *id == self.id) {
            return compiled;
        }
        let compiled = Compiled::new(normalize(description.source), Some(description), |_| false)
            .unwrap_or_else(|error| panic!("{}, {}", self.id, properties::on_line(&error)));
        listed.push((self.id, compiled));
        compiled
    }
}

impl Protocol for Program {
    fn id(&self) -> &'static str {
        self.id
    }

    fn version(&self) -> u16 {
        self.description().map_or(faultline_lang::VERSION, |description| description.version)
    }

    fn family(&self) -> Family {
        self.family
    }

    fn name(&self) -> Text {
        self.description().map_or_else(|| &self.compiled().name, |description| &description.name).clone()
    }

    fn summary(&self) -> Text {
        self.description().map_or(about::SUMMARY, |description| description.summary.clone())
    }

    fn source(&self) -> Option<&dyn Source> {
        Some(self.compiled())
    }

    fn modelled(&self) -> &'static [Text] {
        self.description()
            .map_or_else(|| about::modelled(self.compiled().has_database), |description| description.modelled)
    }

    fn not_modelled(&self) -> &'static [Text] {
        self.description().map_or_else(|| self.compiled().not_modelled, |description| description.not_modelled)
    }

    fn parameters(&self) -> &'static [Parameter] {
        self.compiled().parameters
    }

    fn service_properties(&self) -> &'static [&'static str] {
        self.description().map_or(&[], |description| description.service_properties)
    }

    fn natural_limits(&self) -> &'static [&'static str] {
        self.description().map_or(&[], |description| description.natural_limits)
    }

    fn key_timeouts(&self) -> &'static [&'static str] {
        self.compiled().key_timeouts
    }

    fn conflict(&self, values: &Values) -> Option<Text> {
        self.compiled().instance(values).err().map(|error| properties::on_line(&error))
    }

    fn applies(&self, values: &Values, key: &str) -> bool {
        let Some(condition) = self.description().and_then(|it| find(it.parameters, key)?.applies) else { return true };
        let instance = self.compiled().valid_instance(values);
        let initial = |_| Snapshot::Initial;
        instance.own_presentation().is_none_or(|it| it.renderer(&instance.system, &initial).is_true(condition))
    }

    fn custom_faults(&self) -> &'static [CustomFault] {
        self.compiled().custom_faults
    }

    fn operations(&self) -> &'static [CustomFault] {
        if self.compiled().has_database { crate::preemption::OPERATIONS } else { &[] }
    }

    fn requests(&self) -> &'static [&'static str] {
        self.compiled().actions
    }

    fn topology(&self, values: &Values) -> Topology {
        let instance = self.compiled().valid_instance(values);
        let latency = LATENCY.of(values);
        let view = |node| node_view(self.description()?, &instance.system, node);
        let node = |(me, name): (u8, &String)| NodeSpec {
            name: names::intern(name),
            title: view(me).map_or_else(|| titles::of_node(&instance.system, me), |view| view.title.clone()),
            position: Position::Service(me + 1),
            node: Arc::new(ProgramNode::new(instance.clone(), me)),
            fsync: Distribution::Fixed(FSYNC.of(values)),
        };
        let model = self.description().map_or(LatencyModel::Fixed, |_| LATENCY_MODEL.of(values));
        let topology =
            Topology::of((0..).zip(&instance.system.names).map(node).collect(), model.around(latency), latency);
        if let Some(presentation) = self.labels(&instance) {
            let name = |node| topology.display_name(NodeId(node as u8));
            presentation.names.get_or_init(|| (0..topology.nodes.len()).map(name).collect());
        }
        topology
    }

    fn properties(&self) -> &'static [Property] {
        self.compiled().properties
    }

    fn assumptions(&self, values: &Values, topology: &Topology) -> Assumptions {
        let assumed = &self.compiled().valid_instance(values).system.assumed;
        let default = Assumptions::default();
        let clients = self.description().into_iter().flat_map(|description| description.clients);
        Assumptions {
            faults: assumed.faults.unwrap_or(default.faults),
            stops: assumed.stops,
            clients: clients.filter_map(|name| topology.named(name)).collect(),
            reliable: assumed.reliable.iter().copied().map(NodeId).collect(),
            pause_max: assumed.pause_max.map(Span::micros),
            delay_max: assumed.delay_max.map(Span::micros),
            downtime_max: assumed.downtime_max.map(Span::micros),
            clocks: if assumed.has_synchronized_clocks { Clocks::Synchronized } else { default.clocks },
            excluded: assumed.excludes_duplicates.then_some(DUPLICATES).into_iter().collect(),
            ..default
        }
    }

    fn depends_on_clocks(&self, _values: &Values) -> bool {
        self.compiled().reads_clock
    }

    fn terms(&self) -> &'static [Term] {
        self.compiled().terms
    }

    fn narrate(&self, context: &EventContext) -> Option<Text> {
        let nodes = nodes(context);
        match nodes.get(context.step().node.index())?.presentation() {
            Some(presentation) => presentation.narrate(context, &nodes),
            None => narration::narrate(context),
        }
    }

    fn measures(&self, run: &Finished) -> Vec<Measure> {
        match self.content() {
            Some(content) => (content.measures)(run),
            None => traffic(run),
        }
    }

    fn panels(&self, context: &EventContext, world: &World, _values: &Values) -> Vec<Panel> {
        let nodes = nodes(context);
        let marks = Panel::Program(picture::marks(context, &nodes));
        let words = self.labels(&nodes[0].instance).map_or(&[][..], |labels| labels.description.words);
        let views = Some(views::views(&nodes, world, words)).filter(|views| !views.is_empty());
        let tables = self.compiled().has_database.then(|| database::panel::tables(&nodes)).flatten();

        // The cards of a catalogue program are its author's.
        let sections = crate::contents::of(&nodes, context, world);
        let contents = Some(sections).filter(|all| !all.is_empty() && self.labels(&nodes[0].instance).is_none());
        [Some(marks), views.map(Panel::Views), tables.map(Panel::Tables), contents.map(Panel::Contents)]
            .into_iter()
            .flatten()
            .collect()
    }

    fn cards(&self, context: &EventContext, _world: &World, _values: &Values) -> Vec<Card> {
        let nodes = nodes(context);
        let Some(presentation) = nodes.first().and_then(|node| self.labels(&node.instance)) else {
            return nodes.into_iter().map(picture::card).collect();
        };

        let mut cards = presentation.cards(&nodes, &context.topology.renamed);
        if self.compiled().has_database {
            database::panel::mark_lock_waits(&nodes, &mut cards);
        }
        cards
    }

    fn label(&self, message: &Message, context: &EventContext, _values: &Values) -> Option<MessageLabel> {
        let nodes = nodes(context);
        let instance = &nodes.first()?.instance;
        let declared = self
            .labels(instance)
            .and_then(|presentation| presentation.label(&nodes, message, &context.topology.renamed));
        declared.or_else(|| picture::label(&instance.system, message))
    }

    fn is_error(&self, message: &Message) -> bool {
        Item::message(&*message.payload).is_some_and(|sent| matches!(sent.body, Body::Failure { .. }))
    }

    fn scenarios(&self) -> &'static [ScenarioSpec] {
        self.content().map_or(&[], |content| (content.scenarios)())
    }

    fn sandboxes(&self) -> &'static [Sandbox] {
        self.content().map_or(&[], |content| (content.sandboxes)())
    }

    fn annotations(&self) -> AnnotationTable {
        self.content().map_or(&[], |content| (content.annotations)())
    }

    #[cfg(not(target_family = "wasm"))]
    fn folder(&self) -> String {
        format!("systems/{}", self.id.replace('-', "_"))
    }
}
