//! `Sailfish`: DAG-based consensus. In each round every node adds a vertex with edges to a quorum of the previous
//! round. A leader's vertex is committed, with its causal history, once a quorum of the next round links to it. One
//! node of three is Byzantine: it cannot equivocate, but may add a vertex to any round at any time.
//!
//! tlaplus/Examples, dag-consensus/Sailfish.tla, with the nodes, quorums and leaders of TLCSailfish1.tla.

use super::{Constant, ReferenceModel, searched};
use faultline_check::model::{Model, StateProperty};
use faultline_sim::fingerprint::mix;

const NODES: usize = 3;
const BYZANTINE: usize = 0;
const CORRECT: [usize; 2] = [1, 2];
const ROUNDS_MAX: usize = 5;
/// GST: from this round on, a correct node receives every correct node's vertex.
const SYNCHRONOUS_FROM: usize = 3;

/// A bit for each node.
type Nodes = u8;
/// A bit for each vertex, by [`vertex`].
type Vertices = u32;

/// Any two quorums intersect in the third node, which is correct.
const QUORUMS: [Nodes; 3] = [0b101, 0b110, 0b111];
const ALL_CORRECT: Nodes = 0b110;

pub static MODEL: ReferenceModel = ReferenceModel {
    id: "sailfish",
    names: &["Sailfish", "TLCSailfish1"],
    title: "DAG-based consensus, with one Byzantine node of three",
    source: "tlaplus/Examples, dag-consensus/TLCSailfish1.tla",
    constants: &[Constant { key: "rounds", meaning: "rounds", default: 5, minimum: 1, maximum: ROUNDS_MAX as u32 }],
    search: |values, options, watch| Ok(searched(&Sailfish { rounds: values[0] as usize }, options, watch)),
    by_symmetry: None,
};

struct Sailfish {
    rounds: usize,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct State {
    /// Each vertex's edges to the previous round, by round and node; empty if there is no vertex. Round 0 is the
    /// genesis, a vertex of every node.
    edges: [[Nodes; NODES]; ROUNDS_MAX + 1],
    /// Each correct node's current round.
    round: [u8; NODES],
    /// The round of each node's last committed leader vertex. Edges are immutable, so it determines the log.
    committed: [u8; NODES],
}

fn leader(round: usize) -> usize {
    (round - 1) % NODES
}

fn has(nodes: Nodes, node: usize) -> bool {
    nodes & 1 << node != 0
}

fn nodes_where(predicate: impl Fn(usize) -> bool) -> Nodes {
    (0..NODES).filter(|node| predicate(*node)).fold(0, |nodes, node| nodes | 1 << node)
}

fn vertex(round: usize, node: usize) -> Vertices {
    1 << (round * NODES + node)
}

impl State {
    /// The nodes with a vertex in that round.
    fn present(&self, round: usize) -> Nodes {
        nodes_where(|node| self.edges[round][node] != 0)
    }

    /// The nodes whose vertex in that round links to the previous leader's.
    fn votes(&self, round: usize) -> Nodes {
        nodes_where(|node| {
            self.edges[round][node] != 0 && (round == 1 || has(self.edges[round][node], leader(round - 1)))
        })
    }

    /// The number of witnesses for a correct node entering a later round with these vertices of the previous one. TLC
    /// counts the step once for each.
    fn entry_witnesses(&self, node: usize, round: usize, delivered: Nodes) -> usize {
        if round >= SYNCHRONOUS_FROM && delivered & ALL_CORRECT != ALL_CORRECT {
            return 0;
        }
        let before = round - 1;
        let votes = self.votes(round - 1);
        let has_leader = has(delivered, leader(before));
        // A leader links to the previous leader, or a quorum shows that the previous leader cannot be committed.
        let reasons = |has_edge: bool, against: Nodes| usize::from(has_edge) + usize::from(QUORUMS.contains(&against));
        let of_last = if has_leader { reasons(has(votes, leader(before)), delivered & !votes) } else { 1 };
        let against = self.present(round) & !self.votes(round) | 1 << node;
        of_last * if node == leader(round) { reasons(has_leader, against) } else { 1 }
    }

    /// The causal history of that round's leader vertex, including itself.
    fn reached(&self, round: usize) -> Vertices {
        let mut nodes: Nodes = 1 << leader(round);
        let mut reached: Vertices = 0;
        for round in (1..=round).rev() {
            reached |= Vertices::from(nodes) << (round * NODES);
            nodes = (0..NODES).filter(|node| has(nodes, *node)).fold(0, |all, node| all | self.edges[round][node]);
        }
        reached
    }

    /// The leader vertices that order a node's log. Each is preceded by the latest one in its causal history.
    fn anchors(&self, node: usize) -> Vertices {
        let mut round = usize::from(self.committed[node]);
        let mut anchors = 0;
        while round > 0 {
            anchors |= vertex(round, leader(round));
            let reached = self.reached(round);
            round = (1..round).rfind(|round| reached & vertex(*round, leader(*round)) != 0).unwrap_or(0);
        }
        anchors
    }

    /// One log is a prefix of another if its anchors are among the other's.
    fn logs_agree(&self) -> bool {
        let [one, other] = CORRECT.map(|node| self.anchors(node));
        [one, other].contains(&(one & other))
    }

    /// After GST, a correct leader's vertex is committed within two rounds.
    fn commits_in_time(&self, node: usize) -> bool {
        let mut due = SYNCHRONOUS_FROM..usize::from(self.round[node]).saturating_sub(1);
        let committed = usize::from(self.committed[node]);
        let is_in_log = |round| committed > 0 && self.reached(committed) & vertex(round, leader(round)) != 0;
        due.all(|round| leader(round) == BYZANTINE || is_in_log(round))
    }
}

#[derive(Clone, Copy, Debug)]
enum Action {
    Add {
        node: usize,
        round: usize,
        delivered: Nodes,
    },
    /// A stuttering step, which the published configuration has once correct nodes are done.
    Terminate,
}

impl Model for Sailfish {
    type State = State;
    type Action = Action;

    fn initial_states(&self) -> Vec<State> {
        let mut state = State::default();
        state.edges[0] = [ALL_CORRECT; NODES];
        vec![state]
    }

    fn actions(&self, state: &State, actions: &mut Vec<Action>) {
        for node in 0..NODES {
            let is_correct = node != BYZANTINE;
            let current = usize::from(state.round[node]);
            let last = if is_correct && current == 0 { 1 } else { self.rounds };
            for round in (current + 1..=last).filter(|round| state.edges[*round][node] == 0) {
                // Only one set of edges leads to the genesis.
                let quorums = if round == 1 { &QUORUMS[2..] } else { &QUORUMS[..] };
                for delivered in quorums.iter().copied().filter(|quorum| quorum & !state.present(round - 1) == 0) {
                    let witnesses =
                        if is_correct && round > 1 { state.entry_witnesses(node, round, delivered) } else { 1 };
                    actions.extend(std::iter::repeat_n(Action::Add { node, round, delivered }, witnesses));
                }
            }
        }
        if CORRECT.iter().all(|node| usize::from(state.round[*node]) == self.rounds) {
            actions.push(Action::Terminate);
        }
    }

    fn next_state(&self, state: &State, action: &Action) -> Option<State> {
        let mut next = *state;
        let Action::Add { node, round, delivered } = *action else { return Some(next) };
        next.edges[round][node] = delivered;
        if node != BYZANTINE {
            next.round[node] = round as u8;
            if round > 2 && QUORUMS.contains(&(delivered & state.votes(round - 1))) {
                next.committed[node] = round as u8 - 2;
            }
        }
        Some(next)
    }

    fn properties(&self) -> Vec<StateProperty<Sailfish>> {
        vec![
            StateProperty::always("agreement", "Of any two logs, one is a prefix of the other", |_, state: &State| {
                state.logs_agree()
            }),
            StateProperty::always("liveness", "A correct leader is committed two rounds later", |_, state: &State| {
                CORRECT.iter().all(|node| state.commits_in_time(*node))
            }),
        ]
    }

    fn fingerprint(&self, state: &State) -> u64 {
        let parts = state.edges[1..].iter().flatten().chain(&state.round).chain(&state.committed);
        mix(parts.fold(0, |packed, part| packed << 3 | u64::from(*part)))
    }

    fn action_name(&self, _state: &State, action: &Action) -> String {
        let Action::Add { node, round, delivered } = *action else { return "Terminate".to_owned() };
        let kind = if node == BYZANTINE { "byzantineNode" } else { "correctNode" };
        let edges =
            (0..NODES).filter(|other| round > 1 && has(delivered, *other)).map(|other| format!("n{}", other + 1));
        format!("{kind}(n{}, round {round}, {{{}}})", node + 1, edges.collect::<Vec<_>>().join(", "))
    }
}
