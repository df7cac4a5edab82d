//! The limits that keep any program harmless. They count the same on every platform.

pub const SOURCE_BYTES: usize = 16 * 1024;
/// Of expressions and blocks in the source.
pub(crate) const SYNTAX_DEPTH: usize = 64;
/// Of all functions together. A `finally` block is compiled once for each way out of it.
pub(crate) const INSTRUCTIONS: usize = 30_000;
/// Per function, including the hidden ones of loops.
pub(crate) const LOCALS: usize = 128;
pub(crate) const NAME_BYTES: usize = 40;
/// Reported at once.
pub(crate) const ERRORS: usize = 20;
/// Enums, dataclasses and exception classes together.
pub(crate) const TYPES: usize = 32;
/// Of an enum, and the fields of a dataclass.
pub const MEMBERS: usize = 64;
pub const NODES: usize = 16;
pub const PROPERTIES: usize = 31;
pub const PARAMETERS: usize = 32;
pub const ACTIONS: usize = 16;
/// Declared under one set of parameter values.
pub const VIEWS: usize = 4;
/// In `assume`.
pub const FAULTS: u8 = 9;
/// Per event, per evaluation of a property, and for the top level. Copying, comparing or packing an element is a step.
pub const STEPS: u32 = 100_000;
/// Per run, shared equally by the nodes. The properties have as many again.
pub const RUN_STEPS: u32 = 10_000_000;
/// Of calls, and of containers inside containers.
pub(crate) const DEPTH: usize = 32;
/// A node's fields and waiting tasks, packed.
pub(crate) const NODE_BYTES: usize = 16 * 1024;
/// A `Database`'s row versions, index records and locks, encoded.
pub(crate) const DATABASE_BYTES: usize = 60 * 1024;
pub const TASKS: usize = 32;
/// Sending a message costs this many steps.
pub(crate) const MESSAGE_STEPS: usize = 50;
pub(crate) const MESSAGE_BYTES: usize = 4 * 1024;
/// The longest duration, in microseconds: 365 days.
pub const DURATION_MICROS: i64 = 365 * 24 * 3_600 * 1_000_000;
