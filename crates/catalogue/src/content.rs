//! The content files, which the build script has validated and packed. Each part is unpacked on first use.
//!
//! Only the function that returns a part refers to its bytes, so the page loads them with the code that needs them.

use faultline_protocol::content::{Folder, Library};
use faultline_protocol::definition::is_same;
use faultline_specs::annotation::{AnnotationTable, Figure};
use faultline_specs::chapter::Chapter;
use faultline_specs::interview::{Part, Stop};
use faultline_specs::program::Description;
use faultline_specs::scenario::{Sandbox, ScenarioSpec};
use faultline_specs::search::{Paragraph, Topic};
use faultline_specs::sources::{Limit, Reference};
use faultline_specs::subject::Group;
use serde::Deserialize;
use std::sync::OnceLock;

macro_rules! packed {
    ($name:expr) => {
        include_bytes!(concat!(env!("OUT_DIR"), "/", $name))
    };
}

macro_rules! lists {
    ($($(#[$doc:meta])* $name:ident: $item:ty,)+) => {
        $($(#[$doc])* pub fn $name() -> &'static [$item] {
            static ALL: OnceLock<Vec<$item>> = OnceLock::new();
            unpack_once(&ALL, packed!(stringify!($name))).as_slice()
        })+
    };
}

lists! {
    /// The subjects, as the front page lists them.
    groups: Group,
    /// The parts of the interview path. They are apart from its stops, which the app never reads.
    parts: Part,
    all_stops: Stop,
    topics: Topic,
    paragraphs: Paragraph,
    /// By their kind and their first name.
    references: Reference,
    limits: Limit,
}

/// In the order of their subjects, and without the indices of their steps' events.
pub fn chapters() -> Vec<Chapter> {
    unpack(packed!("chapters"))
}

/// The packed files of one protocol.
struct Files {
    folder: &'static str,
    scenarios: &'static [u8],
    sandboxes: &'static [u8],
    annotations: &'static [u8],
    description: &'static [u8],
}

macro_rules! files {
    ($($folder:literal)*) => {
        &[$(Files {
            folder: $folder,
            scenarios: packed!(concat!($folder, ".scenarios")),
            sandboxes: packed!(concat!($folder, ".sandboxes")),
            annotations: packed!(concat!($folder, ".annotations")),
            description: packed!(concat!($folder, ".description")),
        }),*]
    };
}

const FILES: &[Files] = include!(concat!(env!("OUT_DIR"), "/folders.rs"));

const fn position<F: Folder>() -> usize {
    let mut position = 0;
    while !is_same(FILES[position].folder.as_bytes(), F::NAME.as_bytes()) {
        position += 1;
        assert!(position < FILES.len(), "a protocol's folder has no scenarios.toml");
    }
    position
}

/// One part of the protocol in the folder `F`.
macro_rules! part {
    ($name:ident: $type:ty) => {{
        static BY_FOLDER: [OnceLock<$type>; FILES.len()] = [const { OnceLock::new() }; FILES.len()];
        unpack_once(&BY_FOLDER[const { position::<F>() }], const { FILES[position::<F>()].$name })
    }};
}

pub(crate) struct Packed;

impl Library for Packed {
    fn scenarios<F: Folder>() -> &'static [ScenarioSpec] {
        part!(scenarios: Vec<ScenarioSpec>).as_slice()
    }

    fn sandboxes<F: Folder>() -> &'static [Sandbox] {
        part!(sandboxes: Vec<Sandbox>).as_slice()
    }

    fn annotations<F: Folder>() -> AnnotationTable {
        part!(annotations: Vec<(&str, Figure)>).as_slice()
    }

    fn description<F: Folder>() -> &'static Description {
        part!(description: Option<Description>).as_ref().expect("a program has a program.toml")
    }
}

fn unpack_once<T: Deserialize<'static>>(cell: &'static OnceLock<T>, bytes: &'static [u8]) -> &'static T {
    cell.get_or_init(|| unpack(bytes))
}

fn unpack<T: Deserialize<'static>>(bytes: &'static [u8]) -> T {
    postcard::from_bytes(bytes).expect("the build script packs the same types")
}
