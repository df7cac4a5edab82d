//! Tests of known bugs: the properties that they violate (`raft_mistakes.csv`), and their counterexamples
//! (`mistake_runs.json`, `raft_membership_traces.json`).

use super::super::properties::{
    ANSWERED, ELECTION_PROGRESS, ELECTION_SAFETY, LEADER_COMPLETENESS, LEASE_REVOCATION, LINEARIZABLE,
    REPLICATION_PROGRESS, STATE_MACHINE_SAFETY,
};
use super::cluster::{Cluster, Read};
use super::number;
use crate::raft::Raft;
use crate::tests::scenario;
use faultline_check::Verdict;
use faultline_protocol::prelude::*;
use faultline_protocol::scenario::{ScenarioSpec, SuggestedChange};
use faultline_scenario::run::Run;
use faultline_sim::sorted::SortedMap;
use faultline_testkit::stocked;
use faultline_testkit::table;
use proptest::prelude::*;
use serde_json::Value as Json;

const MISTAKES: &str = include_str!("../../../../../../tests/vectors/consensus/raft_mistakes.csv");

/// The parameter and value for a mistake named in the vectors; `None` for a disk fault.
fn choice_of(mistake: &str) -> Option<(&'static str, &'static str)> {
    let choice = match mistake {
        "votes twice in one term" => "votes-twice",
        // Losing the term also loses the vote.
        "vote lost at a restart" => "term-lost",
        "last entry lost after it was acknowledged" => return None,
        "majority taken as N/2 or more" => "half-is-enough",
        "logs compared by length only" => "length-only",
        "copies of entries of older terms counted" => "older-terms-counted",
        "commit = smaller of leader commit and own last index" => "commits-own-last",
        "index in a refusal taken as match" => "refusal-confirms",
        "append of a lower term accepted" => "old-leader-heard",
        "reply of an older term counted by a leader elected again" => "old-answers-counted",
        "read answered before an entry of its own term is committed" => "reads-too-early",
        _ if mistake.starts_with("single-server change before") => return Some(("own-entry-first", "off")),
        other => panic!("unknown in the vectors: {other}"),
    };
    Some(("mistake", choice))
}

fn property_of(outcome: &str) -> PropertySpec {
    match outcome.split(';').next().unwrap_or(outcome) {
        "two leaders in one term" => ELECTION_SAFETY,
        "committed entry lost" | "committed configuration lost" => LEADER_COMPLETENESS,
        "different entries applied" => STATE_MACHINE_SAFETY,
        "stale read" => LINEARIZABLE,
        other => panic!("unknown in the vectors: {other}"),
    }
}

fn verdict(run: &Run, property: PropertySpec) -> &Verdict {
    &run.verdicts.iter().find(|result| result.property.id == property.id).expect("a verdict").verdict
}

/// A search for a mistake begins with the parameters of the first scenario that has it alone.
#[test]
fn the_first_scenario_of_a_mistake_has_the_fewest_servers_that_show_it() {
    for [mistake, servers, _, _, _, outcome] in table(MISTAKES) {
        let shows = |entry: &&ScenarioSpec| match choice_of(&mistake) {
            Some(choice) => {
                let is_alone = entry.parameters.iter().all(|other| other.0 != "mistake" || *other == choice);
                is_alone && entry.parameters.contains(&choice)
            }
            None => entry.faults.iter().any(|fault| fault.ends_with(":forget")),
        };
        let entry =
            stocked::<Raft>().scenarios().iter().find(shows).unwrap_or_else(|| panic!("no scenario shows {mistake}"));
        let run = Run::of(scenario(&format!("1/{}", entry.id)));
        assert_eq!(
            run.topology.nodes.iter().filter(|node| node.name.starts_with('s')).count() as u32,
            number(&servers)
        );
        assert!(matches!(verdict(&run, property_of(&outcome)), Verdict::Violated { .. }), "{}", entry.id);
    }
}

#[test]
fn liveness_mistakes_stall_the_cluster_until_they_are_fixed() {
    let is_stuck = |entry: &&ScenarioSpec| entry.id.starts_with("raft-mistake-") && entry.about == ANSWERED.id;
    let mut count = 0;
    for entry in stocked::<Raft>().scenarios().iter().filter(is_stuck) {
        let SuggestedChange::Parameter(key, value) = entry.suggestions[0].change else {
            panic!("{} suggests no fix", entry.id)
        };
        let answered =
            |more: &str| *verdict(&Run::of(scenario(&format!("1/{}?{more}", entry.id))), ANSWERED) == Verdict::Holds;
        assert!(!answered("until=10s") && answered(&format!("{key}={value}")), "{}", entry.id);
        count += 1;
    }
    assert_eq!(count, 7);
}

/// A random fault in a cluster of four, in link syntax.
fn any_fault() -> impl Strategy<Value = String> {
    (0..8, 1..=4u8, 150..1_100u32, 1..300u32).prop_map(|(kind, one, at, long)| {
        let other = one % 4 + 1;
        let back = at + long;
        match kind {
            0 => format!("crash=s{one}@{at}ms&restart=s{one}@{back}ms"),
            1 => format!("power=s{one}@{at}ms&restart=s{one}@{back}ms"),
            2 => format!("pause=s{one}@{at}ms+{long}ms"),
            3 => format!("partition=s{one}/s{other},s{}@{at}ms+{long}ms", other % 4 + 1),
            4 => format!("slow=s{one}:s{other}@{at}ms+100ms~{long}ms"),
            5 => format!("do=s{one}@{at}ms:stand"),
            6 => format!("do=s{one}@{at}ms:hand-over.{other}"),
            _ => format!("do=s{one}@{at}ms:members.2.4"),
        }
    })
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 150, failure_persistence: None, ..ProptestConfig::default() })]

    /// Includes runs in which messages arrive during an fsync.
    #[test]
    fn correct_raft_never_violates_the_progress_properties(
        faults in prop::collection::vec(any_fault(), 4..12),
        options in prop::sample::subsequence(
            vec!["pre-vote=off", "ignore-votes=off", "hints=off", "snapshot=2", "batch=1", "fsync=20ms", "spread=20ms", "candidate=0"],
            0..=8,
        ),
    ) {
        let rest = [&options.iter().map(ToString::to_string).collect::<Vec<_>>()[..], &faults].concat().join("&");
        let run = Run::of(scenario(&format!("1/raft?servers=4&commands=6&interval=40ms&reads=lease&until=1500ms&{rest}")));
        for property in [ELECTION_PROGRESS, REPLICATION_PROGRESS, LEASE_REVOCATION] {
            prop_assert_eq!(verdict(&run, property), &Verdict::Holds);
        }
    }
}

#[test]
fn backtracking_on_a_stale_rejection_costs_one_append_entries() {
    let appends =
        |link| Run::of(scenario(link)).trace.messages.iter().filter(|sent| sent.name.kind == "append").count();
    assert_eq!(
        appends("1/raft-mistake-old-refusals-heeded"),
        appends("1/raft-mistake-old-refusals-heeded?mistake=none") + 1
    );
}

/// A replay of steps in the notation of `mistake_runs.json`, which numbers servers from 0.
struct Replay {
    cluster: Cluster,
    /// Whether a server that restarts has lost its last entry.
    forgets: bool,
    /// The leader of each term, and the terms of the entries that any server has committed.
    leaders: SortedMap<u32, NodeId>,
    committed: Vec<u32>,
    /// The properties violated so far.
    violated: Vec<&'static str>,
}

impl Replay {
    fn of(parameters: &str) -> Replay {
        let cluster = Cluster::of(&format!("pre-vote=off&ignore-votes=off&no-op=off&learners=off&{parameters}"));
        Replay { cluster, forgets: false, leaders: SortedMap::new(), committed: Vec::new(), violated: Vec::new() }
    }

    /// Sends a heartbeat and delivers the resulting messages of these kinds. Earlier messages are dropped, except for
    /// RequestVote.
    fn exchange(&mut self, leader: NodeId, follower: NodeId, kinds: &[&str]) {
        self.cluster.drop_all_except("vote");
        self.cluster.fire_heartbeat(leader);
        self.cluster.deliver_between(leader, follower, kinds);
    }

    fn step(&mut self, step: &str) {
        const WITHOUT_ENTRIES: &[&str] = &["heartbeat", "appended", "refused"];
        let words: Vec<&str> = step.split([' ', ',', ':']).filter(|word| !word.is_empty()).collect();
        let node = |word: &str| NodeId(number(word) as u8 + 1);
        match words[..] {
            [server, "times", "out", ..] => _ = self.cluster.on_custom_fault(node(server), "stand", &[]),
            [voter, "votes", "for", candidate, ..] => {
                // The voter's own RequestVote is a separate step.
                let voter = node(voter);
                let candidate = node(candidate);
                let asks = (candidate, "vote", voter);
                let responses = (voter, "voted", candidate);
                self.cluster
                    .deliver_if(|message| [asks, responses].contains(&(message.from, message.kind, message.to)));
            }
            [server, "restarts"] => {
                if self.forgets {
                    self.cluster.on_custom_fault(node(server), "forget", &[]);
                }
                self.cluster.restart(node(server));
            }
            ["command", "to", "leader", leader] => _ = self.cluster.on_custom_fault(node(leader), "write", &[]),
            ["leader", leader, "wants", first, "to", last] => {
                self.cluster.on_custom_fault(node(leader), "members", &[first, last].map(|word| number(word) + 1));
            }
            ["leader", leader, "->", follower, .., "entries", "0", "commit", _]
            | ["leader", leader, "hears", "of", "a", "higher", "term", "from", follower] => {
                self.exchange(node(leader), node(follower), WITHOUT_ENTRIES);
            }
            ["leader", leader, "->", follower, ..] => {
                self.exchange(node(leader), node(follower), &[WITHOUT_ENTRIES, &["append"]].concat());
            }
            // This leader probes an entry that it has sent, and resends it after one response.
            ["leader", leader, "probes", follower, ..] => {
                (0..2).for_each(|_| self.exchange(node(leader), node(follower), WITHOUT_ENTRIES));
            }
            ["read", "at", "leader", leader, ..] => {
                self.cluster.drop_all_except("vote");
                self.cluster.read(node(leader));
                self.cluster.deliver_if(|message| message.kind != "vote");
            }
            _ => panic!("unknown in the vectors: {step}"),
        }
        self.cluster.deliver_if(|_| false);
        self.check_properties();
    }

    fn check_properties(&mut self) {
        for id in self.cluster.servers() {
            let server = self.cluster.server(id);
            let log: Vec<u32> = server.written.log.entries().map(|(entry, _)| entry.term).collect();
            let applied = &log[..log.len().min(server.applied as usize)];
            if applied.starts_with(&self.committed) {
                self.committed = applied.to_vec();
            } else if !self.committed.starts_with(applied) {
                self.violated.extend([STATE_MACHINE_SAFETY.id, LEADER_COMPLETENESS.id]);
            }
            if self.cluster.leads(id) {
                match self.leaders.insert(server.term(), id) {
                    Some(other) if other != id => self.violated.push(ELECTION_SAFETY.id),
                    None if !log.starts_with(&self.committed) => self.violated.push(LEADER_COMPLETENESS.id),
                    _ => {}
                }
            }
        }
        if matches!(self.cluster.reads[..], [Read::Answered(index)] if (index as usize) < self.committed.len()) {
            self.violated.push(LINEARIZABLE.id);
        }
    }

    fn play(mut self, steps: &[&str]) -> Replay {
        for step in steps.iter() {
            self.step(step);
        }
        self
    }
}

fn cases(published: &str) -> Vec<Json> {
    let published: Json = serde_json::from_str(published).expect("published runs");
    published["cases"].as_array().expect("cases").clone()
}

#[test]
fn minimal_counterexamples_fail_at_their_last_step_and_only_with_the_mistake() {
    let mut cases = cases(include_str!("../../../../../../tests/vectors/consensus/mistake_runs.json"));
    cases.retain(|case| case["protocol"] == "raft");
    assert_eq!(cases.len(), 10);
    for case in cases {
        let row = table(MISTAKES).into_iter().find(|row: &[String; 6]| case["mistake"] == row[0]);
        let [mistake, servers, terms, _, length, outcome] = row.expect("a row of the table");
        let steps: Vec<&str> = case["steps"].as_array().expect("steps").iter().filter_map(Json::as_str).collect();
        assert_eq!(steps.len() as u32, number(&length), "{mistake}");
        let mistaken = match choice_of(&mistake) {
            Some((key, choice)) => Replay::of(&format!("servers={servers}&{key}={choice}")),
            None => Replay { forgets: true, ..Replay::of(&format!("servers={servers}")) },
        };
        let (before, last) = steps.split_at(steps.len() - 1);
        let mistaken = mistaken.play(before);
        assert!(mistaken.violated.is_empty(), "{mistake} breaks {:?} earlier", mistaken.violated);
        let Replay { violated, cluster, .. } = mistaken.play(last);
        assert!(violated.contains(&property_of(&outcome).id), "{mistake} breaks {violated:?}");
        assert_eq!(
            cluster.servers().map(|server| cluster.server(server).term()).max(),
            Some(number(&terms)),
            "{mistake}"
        );
        assert!(Replay::of(&format!("servers={servers}")).play(&steps).violated.is_empty(), "without {mistake}");
    }
}

/// Servers 0, 1, 2 and 3 of the vector are 0, 3, 1 and 2 here, because a configuration must be a range.
fn two_removals() {
    let steps = [
        &["0 times out", "3 votes for 0", "1 votes for 0"][..],
        &["leader 0 wants 0 to 2"],
        &["3 times out", "1 votes for 3", "2 votes for 3"],
        &["leader 3 wants 1 to 3", "leader 3 -> 1"],
        &["leader 0 hears of a higher term from 2", "0 times out", "2 votes for 0"],
    ];
    assert_eq!(Replay::of("servers=4&own-entry-first=off").play(&steps.concat()).violated, [LEADER_COMPLETENESS.id]);
    let fixed = Replay::of("servers=4").play(&steps[..2].concat());
    assert_eq!(fixed.cluster.server(NodeId(1)).written.log.last().index, 0, "the second step is refused");
    assert!(fixed.play(&steps[2..].concat()).violated.is_empty());
}

/// The leader commits an entry of its own term first, which does not help.
fn three_to_five() {
    let steps = [
        &["2 times out", "1 votes for 2", "command to leader 2", "leader 2 -> 0", "leader 2 -> 1"][..],
        &["leader 2 wants 0 to 4", "leader 2 -> 3", "leader 2 -> 4"],
        &["0 times out", "1 votes for 0"],
        &["2 restarts", "2 times out", "3 votes for 2", "4 votes for 2"],
    ];
    let violated = |change| Replay::of(&format!("servers=5&members=3&change={change}")).play(&steps.concat()).violated;
    assert!(violated("at-once").contains(&ELECTION_SAFETY.id));
    assert!(violated("one-by-one").is_empty() && violated("joint").is_empty());
}

fn leader_removes_itself() {
    let own_entry = ["0 times out", "1 votes for 0", "command to leader 0", "leader 0 -> 1"];
    let half_way = Replay::of("servers=3").play(&own_entry).play(&["leader 0 wants 1 to 2", "leader 0 -> 1"]);
    assert!(half_way.cluster.leads(NodeId(1)) && half_way.committed.len() == 1, "its own copy does not count");
    let done = half_way.play(&["leader 0 -> 2"]);
    assert!(!done.cluster.leads(NodeId(1)) && done.committed.len() == 2 && done.violated.is_empty());
}

/// The vectors describe their steps in prose, so each is written out above.
#[test]
fn membership_traces_match_the_vectors() {
    for case in cases(include_str!("../../../../../../tests/vectors/consensus/raft_membership_traces.json")) {
        match case["id"].as_str().expect("a name") {
            "two-removals-four-servers" => two_removals(),
            "direct-switch-3-to-5" => three_to_five(),
            "leader-removes-itself" => leader_removes_itself(),
            other => panic!("unknown trace: {other}"),
        }
    }
}
