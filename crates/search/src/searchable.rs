//! The check that a link has a workload to search.

use faultline_link::parsing::{InputSlice, Read};
use faultline_scenario::link::Link;
use faultline_text::{Text, say};

/// Refuses a link to a sandbox. A result would cover only the requests that the user happened to send.
pub fn searchable(link: Link) -> Read<Link> {
    let Some(sandbox) = link.scenario.origin.filter(|_| link.scenario.values.is_sandbox()) else { return Ok(link) };

    let id = sandbox.protocol.id();
    let what = Text::new("a sandbox has no workload to check", "沙盒没有可供检查的测试用例");
    Err(InputSlice::of(sandbox.scenario_spec.id).bad(what, say!("Use 1/{id} instead", "请改用 1/{id}")))
}
