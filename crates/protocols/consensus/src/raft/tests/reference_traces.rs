//! Replays of another implementation's tests (`raft_sequences.json`), with the expected state after each step. All
//! messages are delivered after a step, and time passes only where a step says so.

use super::super::server::RaftState;
use super::cluster::{Cluster, Read};
use faultline_protocol::prelude::*;
use faultline_sim::recorder::Silent;
use serde_json::Value as Json;

/// The traces count time in ticks; an election timeout is ten.
const TICK: Span = Span::millis(100);

struct Replay {
    id: String,
    cluster: Cluster,
    /// The names of the cluster's reads.
    reads: Vec<String>,
}

fn server_of(value: &Json) -> NodeId {
    NodeId(value.as_u64().expect("a server's number") as u8)
}

impl Replay {
    fn of(case: &Json) -> Replay {
        let has = |option: &str| case["options"].as_array().is_some_and(|all| all.iter().any(|one| one == option));
        let mut cluster = Cluster::of(&format!(
            "servers={}&election=1s&lease=1s&reads-at=1&pre-vote={}&step-down={check}&ignore-votes={check}&reads={}",
            case["servers"],
            // In that implementation, leader stickiness comes only with CheckQuorum.
            if has("prevote") { "logs-only" } else { "off" },
            if has("lease") { "lease" } else { "read-index" },
            check = if has("checkquorum") { "on" } else { "off" },
        ));
        for server in cluster.servers() {
            let name = server.0.to_string();
            let log = super::terms(case["logs"][&name].as_str().unwrap_or_default());
            let term = case["terms"][&name].as_u64().map(|term| term as u32);
            if let Some(term) = term.or(log.last().copied()) {
                cluster.seed(server, term, &log);
            }
        }
        for server in case["silent"].as_array().into_iter().flatten() {
            cluster.world.crash_now(server_of(server), None, &mut Silent);
        }
        Replay { id: case["id"].to_string(), cluster, reads: Vec::new() }
    }

    /// In that implementation, a follower forwards proposals and transfers to its leader.
    fn leader_of(&self, server: &Json) -> NodeId {
        let server = server_of(server);
        self.cluster.server(server).leader.unwrap_or(server)
    }

    fn step(&mut self, step: &Json) {
        let node = |index: usize| server_of(&step[index]);
        match step[0].as_str().expect("what happens") {
            "expect" => return self.expect(&step[1]),
            "timeout" => _ = self.cluster.on_custom_fault(node(1), "stand", &[]),
            "timeout, requests still queued" => {
                self.cluster.on_custom_fault(node(1), "stand", &[]);
                return self.cluster.deliver_if(|_| false);
            }
            "heartbeat" => {
                self.cluster.fire_heartbeat(node(1));
                return self.cluster.deliver_between(node(1), node(2), &["heartbeat", "append", "appended", "refused"]);
            }
            "command" => {
                for _ in 0..step[2].as_u64().unwrap_or(1) {
                    self.cluster.on_custom_fault(self.leader_of(&step[1]), "write", &[]);
                }
            }
            "transfer" => _ = self.cluster.on_custom_fault(self.leader_of(&step[1]), "hand-over", &[node(2).0.into()]),
            "read" => {
                self.cluster.read(node(1));
                self.reads.push(step[2].as_str().expect("the read's name").to_owned());
            }
            "quiet" => self.cluster.advance_time(node(1), TICK.times(step[2].as_u64().expect("ticks"))),
            "isolate" => self.cluster.isolate(node(1)),
            "cut" => self.cluster.cut(node(1), vec![node(2)]),
            "heal" => self.cluster.heal(),
            other => panic!("unknown in the vectors: {other}"),
        }
        self.cluster.deliver_all();
    }

    /// The index at which the named read was served, if it was.
    fn answer(&self, name: &str) -> Json {
        match self.cluster.reads[self.reads.iter().rposition(|read| read == name).expect("a read of that name")] {
            Read::Answered(index) => Json::from(index),
            Read::Pending | Read::Redirected => Json::Null,
        }
    }

    fn expect(&self, all: &Json) {
        for (name, expected) in all.as_object().expect("by server") {
            let server = self.cluster.server(NodeId(name.parse().expect("a server's number")));
            for (what, expected) in expected.as_object().expect("what it must be") {
                let leader = |leader: Option<NodeId>| Json::from(leader.map_or(0, |leader| leader.0));
                let found = match what.as_str() {
                    "role" => Json::from(match server.state {
                        RaftState::Follower => "follower",
                        RaftState::PreCandidate { .. } => "pre-candidate",
                        RaftState::Candidate { .. } => "candidate",
                        RaftState::Leader(_) => "leader",
                    }),
                    "term" => Json::from(server.term()),
                    "last" => Json::from(server.written.log.last().index),
                    "commit" => Json::from(server.commit),
                    "log" => Json::from(super::log_terms(&server.written.log)),
                    "leader" => leader(server.leader),
                    "target" => leader(server.leadership().and_then(|leadership| leadership.successor)),
                    "read" => {
                        let names = expected.as_object().expect("by name").keys();
                        names.map(|name| (name.clone(), self.answer(name))).collect()
                    }
                    other => panic!("unknown in the vectors: {other}"),
                };
                assert_eq!(&found, expected, "{what} of server {name} in {}", self.id);
            }
        }
    }
}

fn play(case: &Json) {
    let mut replay = Replay::of(case);
    case["steps"].as_array().expect("steps").iter().for_each(|step| replay.step(step));
}

#[test]
fn server_states_match_the_reference_traces() {
    let published = include_str!("../../../../../../tests/vectors/consensus/raft_sequences.json");
    let published: Json = serde_json::from_str(published).expect("published runs");
    let cases = published["cases"].as_array().expect("cases");
    assert!(cases.len() >= 23, "only {} runs", cases.len());
    cases.iter().for_each(play);
}

/// No reference trace has a read that must wait.
#[test]
fn a_read_at_a_follower_waits_until_its_leader_has_a_majority() {
    play(&serde_json::json!({"id": "a read that waits", "servers": 5, "steps": [
        ["timeout", 1], ["isolate", 3], ["isolate", 4], ["isolate", 5],
        ["read", 2, "r"], ["expect", {"2": {"read": {"r": null}}}],
        ["heal"], ["quiet", 1, 1], ["expect", {"2": {"read": {"r": 1}}}],
    ]}));
}
