//! The virtual machine: values, their operations, and the interpreter loop.

pub mod arguments;
pub mod builtins;
pub mod choice;
mod compare;
mod enclosing;
pub mod exception;
pub mod format;
pub mod heap;
mod huge;
pub mod logging;
pub mod machine;
pub mod methods;
pub mod opaque;
pub mod operators;
pub mod pack;
mod sequences;
pub mod stored;
mod strings;
pub mod thread;
pub mod types;
pub mod value;
