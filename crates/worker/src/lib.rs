//! The web worker's browser-independent logic: long-running tasks and the messages that control them.

mod deprecated;
pub mod merge;
pub mod message;
pub mod work;
