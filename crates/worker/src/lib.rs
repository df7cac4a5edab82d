//! The web worker's browser-independent logic: long-running tasks and the messages that control them.
//!
//! The page sends postcard bytes to its own module worker with `postMessage`. `message.rs` defines the messages, and
//! `src/ui/jobs/` shares the work among workers and handles their failures. Runs above 20,000 events are simulated in
//! the worker. Without one, as in a sandboxed iframe with an opaque origin, the page simulates them in slices.
//!
//! # Why a plain worker
//!
//! `gloo-worker` depends on an unmaintained encoding and panics in such iframes. Shared memory needs cross-origin
//! isolation headers on the host page, which blogs and static hosts do not send.
//!
//! One module does all background work, because a second module for exports would link all protocols again. It is split
//! into chunks (`xtask/wasm`), so a search downloads only the protocol that it runs.

pub mod merge;
pub mod message;
pub mod work;
