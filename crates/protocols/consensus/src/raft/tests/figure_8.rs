//! Tests that the Figure 8 scenario passes through the paper's states (`raft_figure8.json`).

use super::super::message::Message;
use crate::raft::Raft;
use crate::tests::scenario;
use faultline_protocol::prelude::*;
use faultline_protocol::scenario::SuggestedChange;
use faultline_scenario::run::{Run, Scene};
use faultline_testkit::stocked;
use serde_json::Value as Json;

fn server_of(name: &Json) -> NodeId {
    NodeId(super::number(&name.as_str().expect("a server")[1..]) as u8)
}

fn logs(scene: Scene) -> Option<Vec<ServerLog>> {
    scene.panels.into_iter().find_map(|panel| if let Panel::Logs(logs) = panel { Some(logs.servers) } else { None })
}

/// Asserts that the run reaches these steps of the figure in order.
fn assert_steps(link: &str, steps: &str) {
    let published = include_str!("../../../../../../tests/vectors/consensus/raft_figure8.json");
    let published: Json = serde_json::from_str(published).expect("the figure");
    let run = Run::of(scenario(link));
    let mut states = run.scenes().filter_map(logs);
    for name in steps.split(' ') {
        let step = published["steps"].as_array().and_then(|all| all.iter().find(|step| step["step"] == name));
        let step = step.expect("a step of the figure");
        let leader = server_of(&step["leader"]);
        let term = step["term"].as_u64().expect("a term") as u32;
        let written = |server: &ServerLog| {
            server.entries.iter().flatten().map(|entry| entry.epoch.name.as_str()).collect::<Vec<_>>().join(" ")
        };
        let matches_step = |servers: &Vec<ServerLog>| {
            let leading = &servers[leader.index() - 1];
            (leading.role, leading.epoch.number) == (ServerRole::Leads, term)
                && servers.iter().map(written).collect::<Json>() == step["logs"]
        };
        let first = states.find(matches_step).unwrap_or_else(|| panic!("{link} never shows step {name}"));
        let last = states.by_ref().take_while(matches_step).last().unwrap_or(first);
        if let Some(may_commit) = step["may_commit"].as_u64() {
            // Entry 1 was committed before the figure begins, even if a restarted leader doesn't know it yet.
            assert_eq!(u64::from(last[leader.index() - 1].applied).max(1), may_commit, "step {name}");
        }
        for voter in step["voters"].as_array().into_iter().flatten().map(server_of) {
            let sent = run.trace.messages.iter().filter(|sent| (sent.name.from, sent.name.to) == (voter, leader));
            let mut payloads = sent.filter_map(|sent| sent.payload.get::<Message>());
            let has_voted =
                payloads.any(|payload| matches!(payload, Message::Voted { term: of, granted: true } if *of == term));
            assert!(has_voted || voter == leader, "{voter:?} in step {name}");
        }
    }
}

#[test]
fn an_entry_on_a_majority_is_overwritten() {
    assert_steps("1/raft-figure-8", "a b c d");
}

#[test]
fn a_current_term_entry_also_commits_the_older_one() {
    let entry = stocked::<Raft>().scenarios().iter().find(|entry| entry.id == "raft-figure-8").expect("the scenario");
    let instead = entry.suggestions.iter().find_map(|suggestion| match suggestion.change {
        SuggestedChange::Instead(faults) => Some(faults.join("&")),
        _ => None,
    });
    assert_steps(&format!("1/raft-figure-8?{}", instead.expect("the suggestion to keep s1 up")), "a b c e");
}
