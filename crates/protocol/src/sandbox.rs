//! Sandboxes: small, healthy systems that keep running while the user sends requests and injects faults. They are
//! generated from `scenarios.toml`.

use crate::ScenarioSpec;

/// The end of every sandbox's ID, and of no scenario's.
pub const ID_SUFFIX: &str = "-sandbox";

pub struct Sandbox {
    /// Its question is the sandbox's title, and its answer suggests what to try.
    pub spec: ScenarioSpec,
    /// Its grid, controls and tries, in the format in which a link carries an author's.
    pub figure: &'static str,
}
