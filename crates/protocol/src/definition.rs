//! The [`Definition`] trait that protocol authors implement, with constants and typed settings. A blanket
//! implementation erases it to [`Protocol`], as a [`Role`](faultline_sim::role::Role) is erased to a `Node`.

use super::card::{Card, MessageLabel};
use super::parameter::SandboxRange;
use super::placement::Hashing;
use super::protocol::{BeginsCharting, ShownBy};
use super::setting::Settings;
use super::{Assumptions, CustomFault, EventContext, Family, Parameter, Protocol, ScenarioSpec, Term, Values};
use crate::annotation::AnnotationTable;
use crate::content::WithContent;
use crate::scenario::Sandbox;
use faultline_check::measure::{Finished, Measure, traffic};
use faultline_check::{Property, PropertyKind, View};
use faultline_sim::fault::Fault;
use faultline_sim::payload::Subject;
use faultline_sim::show::{Condition, Panel, Timeline};
use faultline_sim::time::Span;
use faultline_sim::topology::Topology;
use faultline_sim::trace::{Message, NodeId, Trace};
use faultline_sim::world::World;
use faultline_text::Text;
use std::borrow::Cow;

/// A protocol definition. Each item is documented at the [`Protocol`] method of the same name.
pub trait Definition: Sync {
    type Settings: Settings;
    const ID: &'static str;
    const VERSION: u16 = 1;
    const FAMILY: Family;
    const NAME: Text;
    const SUMMARY: Text;
    const MODELLED: &'static [Text];
    const NOT_MODELLED: &'static [Text];
    const TERMS: &'static [Term];
    /// The custom faults.
    const CUSTOM_FAULTS: &'static [CustomFault] = &[];
    const REQUESTS: &'static [&'static str] = &[];
    const OPERATIONS: &'static [CustomFault] = &[];
    const PROPERTIES: &'static [Property];
    const SERVICE_PROPERTIES: &'static [&'static str] = &[];
    const EXPIRY_FREE_PROPERTIES: &'static [&'static str] = &[];
    const KEY_TIMEOUTS: &'static [&'static str] = &[];
    const TIMEOUT_TIMERS: &'static [&'static str] = crate::protocol::TIMEOUT_TIMERS;
    const NATURAL_LIMITS: &'static [&'static str] = &[];
    const SANDBOX_RANGES: &'static [SandboxRange] = &[];
    /// Only for a test's protocol. One in the catalogue has its scenarios in `scenarios.toml`.
    const SCENARIOS: &'static [ScenarioSpec] = &[];

    fn topology(settings: &Self::Settings) -> Topology;
    fn conflict(_settings: &Self::Settings) -> Option<Text> {
        None
    }
    fn applies(_settings: &Self::Settings, _key: &str) -> bool {
        true
    }
    fn assumptions(_settings: &Self::Settings, _topology: &Topology) -> Assumptions {
        Assumptions::default()
    }

    /// Whether the property is checked with these settings.
    fn is_checked(_settings: &Self::Settings, _property: &Property) -> bool {
        true
    }
    /// By default only the safety properties of consensus protocols. Override it for a mode that relies on clocks.
    fn holds_without_timing(_settings: &Self::Settings, property: &Property) -> bool {
        matches!(Self::FAMILY, Family::Consensus) && property.kind == PropertyKind::Always
    }
    fn depends_on_clocks(_settings: &Self::Settings) -> bool {
        true
    }
    fn interchangeable(_settings: &Self::Settings) -> Vec<NodeId> {
        Vec::new()
    }
    fn narrate(context: &EventContext) -> Option<Text>;
    fn witnessed(_view: &View) -> Vec<(NodeId, Condition)> {
        Vec::new()
    }
    fn panels(_context: &EventContext, _world: &World, _settings: &Self::Settings) -> Vec<Panel> {
        Vec::new()
    }
    fn cards(_context: &EventContext, _world: &World, _settings: &Self::Settings) -> Vec<Card> {
        Vec::new()
    }
    fn label(_message: &Message, _context: &EventContext, _settings: &Self::Settings) -> Option<MessageLabel> {
        None
    }
    fn known_as(key: &'static str) -> &'static str {
        key
    }
    fn number(subject: Subject) -> String {
        subject.0.to_string()
    }
    fn shown_by(_property: &str) -> ShownBy {
        ShownBy::Messages
    }
    fn measures(run: &Finished) -> Vec<Measure> {
        traffic(run)
    }
    fn answering(_settings: &Self::Settings) -> &'static [&'static str] {
        &[]
    }
    fn published(_settings: &Self::Settings) -> Option<Measure> {
        None
    }
    fn timeline(_trace: &Trace, _faults: &[Fault]) -> Option<Timeline> {
        None
    }
    fn charting() -> Option<BeginsCharting> {
        None
    }
    fn under_load(_values: &Values, _requests: u32) -> Option<(Values, Span)> {
        None
    }
    fn hashing() -> Option<&'static Hashing> {
        None
    }
    fn hashed_key(_message: &Message) -> Option<u32> {
        None
    }
}

impl<D: Definition, P: WithContent<Definition = D>> Protocol for P {
    fn id(&self) -> &'static str {
        D::ID
    }
    fn version(&self) -> u16 {
        D::VERSION
    }
    fn family(&self) -> Family {
        D::FAMILY
    }
    fn name(&self) -> Text {
        D::NAME
    }
    fn summary(&self) -> Text {
        D::SUMMARY
    }
    fn modelled(&self) -> &'static [Text] {
        D::MODELLED
    }
    fn not_modelled(&self) -> &'static [Text] {
        D::NOT_MODELLED
    }
    fn parameters(&self) -> &'static [Parameter] {
        D::Settings::PARAMETERS
    }
    fn conflict(&self, values: &Values) -> Option<Text> {
        SandboxRange::conflict(D::SANDBOX_RANGES, values).or_else(|| D::conflict(&D::Settings::of(values)))
    }
    fn sandbox_ranges(&self) -> &'static [SandboxRange] {
        D::SANDBOX_RANGES
    }
    fn applies(&self, values: &Values, key: &str) -> bool {
        D::applies(&D::Settings::of(values), key)
    }
    fn custom_faults(&self) -> &'static [CustomFault] {
        D::CUSTOM_FAULTS
    }
    fn requests(&self) -> &'static [&'static str] {
        D::REQUESTS
    }
    fn operations(&self) -> &'static [CustomFault] {
        D::OPERATIONS
    }
    fn sandboxes(&self) -> &'static [Sandbox] {
        P::sandbox_specs()
    }
    fn topology(&self, values: &Values) -> Topology {
        D::topology(&D::Settings::of(values))
    }
    fn properties(&self) -> &'static [Property] {
        D::PROPERTIES
    }
    fn assumptions(&self, values: &Values, topology: &Topology) -> Assumptions {
        D::assumptions(&D::Settings::of(values), topology)
    }
    fn is_checked(&self, values: &Values, property: &Property) -> bool {
        D::is_checked(&D::Settings::of(values), property)
    }
    fn holds_without_timing(&self, values: &Values, property: &Property) -> bool {
        D::holds_without_timing(&D::Settings::of(values), property)
    }
    fn depends_on_clocks(&self, values: &Values) -> bool {
        D::depends_on_clocks(&D::Settings::of(values))
    }

    fn interchangeable(&self, values: &Values) -> Vec<NodeId> {
        D::interchangeable(&D::Settings::of(values))
    }
    fn terms(&self) -> &'static [Term] {
        D::TERMS
    }
    fn narrate(&self, context: &EventContext) -> Option<Text> {
        D::narrate(context)
    }
    fn witnessed(&self, view: &View) -> Vec<(NodeId, Condition)> {
        D::witnessed(view)
    }
    fn panels(&self, context: &EventContext, world: &World, values: &Values) -> Vec<Panel> {
        D::panels(context, world, &D::Settings::of(values))
    }
    fn cards(&self, context: &EventContext, world: &World, values: &Values) -> Vec<Card> {
        D::cards(context, world, &D::Settings::of(values))
    }
    fn label(&self, message: &Message, context: &EventContext, values: &Values) -> Option<MessageLabel> {
        D::label(message, context, &D::Settings::of(values))
    }
    fn scenarios(&self) -> &'static [ScenarioSpec] {
        P::scenario_specs()
    }
    fn timeout_timers(&self) -> &'static [&'static str] {
        D::TIMEOUT_TIMERS
    }
    fn annotations(&self) -> AnnotationTable {
        P::annotation_table()
    }
    #[cfg(not(target_family = "wasm"))]
    fn folder(&self) -> String {
        let path = std::any::type_name::<D>().trim_start_matches("faultline_");
        path.split("::").take(2).collect::<Vec<_>>().join("/")
    }
    fn service_properties(&self) -> &'static [&'static str] {
        D::SERVICE_PROPERTIES
    }
    fn expiry_free_properties(&self) -> &'static [&'static str] {
        D::EXPIRY_FREE_PROPERTIES
    }
    fn natural_limits(&self) -> &'static [&'static str] {
        D::NATURAL_LIMITS
    }

    fn key_timeouts(&self) -> &'static [&'static str] {
        D::KEY_TIMEOUTS
    }
    fn known_as(&self, key: &'static str) -> &'static str {
        D::known_as(key)
    }
    fn number(&self, subject: Subject) -> String {
        D::number(subject)
    }
    fn shown_by(&self, property: &str) -> ShownBy {
        D::shown_by(property)
    }
    fn measures(&self, run: &Finished) -> Vec<Measure> {
        D::measures(run)
    }
    fn answering(&self, values: &Values) -> &'static [&'static str] {
        D::answering(&D::Settings::of(values))
    }
    fn published(&self, values: &Values) -> Option<Measure> {
        D::published(&D::Settings::of(values))
    }
    fn timeline(&self, trace: &Trace, faults: &[Fault]) -> Option<Timeline> {
        D::timeline(trace, faults)
    }
    fn charting(&self) -> Option<BeginsCharting> {
        D::charting()
    }
    fn under_load(&self, values: &Values, requests: u32) -> Option<(Values, Span)> {
        D::under_load(values, requests)
    }
    fn hashing(&self) -> Option<&'static Hashing> {
        D::hashing()
    }
    fn hashed_key(&self, message: &Message) -> Option<u32> {
        D::hashed_key(message)
    }
}

/// Concatenates lists of terms at compile time.
#[macro_export]
macro_rules! terms {
    ($($terms:expr),+ $(,)?) => {{
        const GROUPS: &[&[$crate::Term]] = &[$($terms),+];
        static ALL: [$crate::Term; $crate::definition::count(GROUPS)] =
            $crate::definition::joined(GROUPS);
        &ALL
    }};
}

pub const fn count(groups: &[&[Term]]) -> usize {
    let mut count = 0;
    let mut at = 0;
    while at < groups.len() {
        count += groups[at].len();
        at += 1;
    }
    count
}

pub const fn joined<const COUNT: usize>(groups: &[&[Term]]) -> [Term; COUNT] {
    let mut all = [const { Term { kind: "", label: Text::NONE, gloss: Text::NONE } }; COUNT];
    let mut group = 0;
    let mut at = 0;
    let mut to = 0;
    while to < COUNT {
        if at == groups[group].len() {
            group += 1;
            at = 0;
            continue;
        }
        let Term { kind, label, gloss } = &groups[group][at];
        std::mem::forget(std::mem::replace(
            &mut all[to],
            Term { kind, label: clone_static(label), gloss: clone_static(gloss) },
        ));
        at += 1;
        to += 1;
    }
    all
}

/// Selects terms by kind, in the given order, for a protocol that uses only some of a shared component's terms.
pub const fn chosen_terms<const COUNT: usize>(groups: &[&[Term]], kinds: [&str; COUNT]) -> [Term; COUNT] {
    let mut all = [const { Term { kind: "", label: Text::NONE, gloss: Text::NONE } }; COUNT];
    let mut to = 0;
    while to < COUNT {
        std::mem::forget(std::mem::replace(&mut all[to], find(groups, kinds[to])));
        to += 1;
    }
    all
}

const fn find(groups: &[&[Term]], wanted: &str) -> Term {
    let mut group = 0;
    let mut at = 0;
    loop {
        assert!(group < groups.len(), "no term of this kind");
        if at == groups[group].len() {
            group += 1;
            at = 0;
            continue;
        }
        let Term { kind, label, gloss } = &groups[group][at];
        if is_same(kind.as_bytes(), wanted.as_bytes()) {
            return Term { kind, label: clone_static(label), gloss: clone_static(gloss) };
        }
        at += 1;
    }
}

pub const fn is_same(one: &[u8], other: &[u8]) -> bool {
    let mut at = 0;
    while at < one.len() && at < other.len() && one[at] == other[at] {
        at += 1;
    }
    at == one.len() && at == other.len()
}

/// Clones a static text in a const context.
const fn clone_static(text: &Text) -> Text {
    match (&text.en, &text.zh) {
        (Cow::Borrowed(en), Cow::Borrowed(zh)) => Text::new(en, zh),
        _ => panic!("a term's text must be static"),
    }
}
