//! How a protocol gets its [content](faultline_specs). The catalogue supplies it, so that editing a sentence recompiles no
//! protocol.

use crate::ScenarioSpec;
use crate::annotation::AnnotationTable;
use crate::definition::Definition;
use crate::scenario::Sandbox;
use faultline_specs::program::Description;
use std::marker::PhantomData;

/// A protocol's folder of content files. It is a type, so that a protocol's code refers to no other's content, and the page
/// can load each alone.
pub trait Folder {
    const NAME: &'static str;
}

/// The content of all protocols.
pub trait Library: 'static {
    fn scenarios<F: Folder>() -> &'static [ScenarioSpec];
    fn sandboxes<F: Folder>() -> &'static [Sandbox];
    fn annotations<F: Folder>() -> AnnotationTable;
    /// Only the folder of a program has one.
    fn description<F: Folder>() -> &'static Description;
}

/// A definition with its content from a library.
pub struct Stocked<D, L>(PhantomData<fn() -> (D, L)>);

impl<D, L> Stocked<D, L> {
    pub const PROTOCOL: Self = Stocked(PhantomData);
}

/// A definition and its content, which together are a [`Protocol`](crate::Protocol).
pub trait WithContent: Sync {
    type Definition: Definition;

    fn scenario_specs() -> &'static [ScenarioSpec];
    fn sandbox_specs() -> &'static [Sandbox] {
        &[]
    }
    fn annotation_table() -> AnnotationTable {
        &[]
    }
}

impl<D: Definition + Folder, L: Library> WithContent for Stocked<D, L> {
    type Definition = D;

    fn scenario_specs() -> &'static [ScenarioSpec] {
        L::scenarios::<D>()
    }
    fn sandbox_specs() -> &'static [Sandbox] {
        L::sandboxes::<D>()
    }
    fn annotation_table() -> AnnotationTable {
        L::annotations::<D>()
    }
}

/// Tests run a definition without a library.
impl<D: Definition> WithContent for D {
    type Definition = D;

    fn scenario_specs() -> &'static [ScenarioSpec] {
        D::SCENARIOS
    }
}
