//! The visited states, the tree that leads to them, and the cycles among them.

use super::monitors::Properties;
use super::moves::DeadlineSet;
use super::timing::{ZoneId, Zones};
use faultline_check::IdMap;
use faultline_sim::fingerprint::mix;
use smallvec::SmallVec;

pub(super) type StateId = u32;

/// A state is compared with at most this many zones that may include its own.
const ZONES_COMPARED_MAX: usize = 48;
/// The estimated size of a state's entries in the tables.
const STATE_BYTES: u64 = 80;

struct Vertex {
    /// The state before, and the index of the transition there. The initial state has itself.
    parent: (StateId, u32),
    faults_left: u8,
    deadlines: DeadlineSet,
    zone: ZoneId,
    /// The state before it among those with its fingerprint, or else itself.
    previous: StateId,
    /// Until it is expanded: a later state that has all its timings, or else itself.
    cover: StateId,
    /// Where its ordinary transitions end in `targets`. They start where those of the state before end.
    targets_end: u32,
}

/// A state, with what decides whether another one is the same.
#[derive(Clone, Copy)]
struct Entry {
    id: StateId,
    zone: ZoneId,
    faults_left: u8,
}

#[derive(Clone, Copy, Default)]
pub(super) struct Edge {
    pub target: StateId,
    pub takes_time: bool,
    /// Whether it delivers a message or completes an fsync, which takes time in the simulator.
    pub has_latency: bool,
    /// Whether time passes while several deadlines are running.
    pub orders_deadlines: bool,
    /// The deadlines that it sets, cancels or reaches.
    pub changed: DeadlineSet,
}

#[derive(Default)]
pub(super) struct Graph {
    vertices: Vec<Vertex>,
    /// The ordinary transitions.
    targets: Vec<Edge>,
    /// By fingerprint.
    latest: IdMap<[u32; 2], Entry>,
    /// The others, by fingerprint and zone.
    earlier: IdMap<[u32; 2], Entry>,
    /// The states in which liveness properties are pending although all faults have ended.
    pending: Vec<(StateId, Properties)>,
}

#[derive(Clone, Copy)]
pub(super) struct Visit {
    pub fingerprint: u64,
    pub zone: ZoneId,
    pub faults_left: u8,
    pub deadlines: DeadlineSet,
    pub pending: Properties,
    /// Whether a state with more timings can stand for it.
    pub may_be_covered: bool,
}

/// A key that needs no padding beside an [`Entry`].
fn halves(hash: u64) -> [u32; 2] {
    [hash as u32, (hash >> 32) as u32]
}

impl Graph {
    pub fn len(&self) -> u64 {
        self.vertices.len() as u64
    }

    pub fn bytes(&self) -> u64 {
        self.len() * STATE_BYTES + 2 * (size_of_val(&self.targets[..]) + size_of_val(&self.pending[..])) as u64
    }

    /// The state's ID, and whether it is new. A state is not new if another one has its timings and as many faults left.
    ///
    /// The other state can then take every transition that this one can, so no violation is lost. Fingerprints are not
    /// compared with the states, so a collision of two 64-bit hashes would lose one.
    pub fn visit(&mut self, visit: Visit, parent: (StateId, u32), zones: &Zones) -> (StateId, bool) {
        let Visit { fingerprint, zone, faults_left, pending, deadlines, .. } = visit;
        let id = self.vertices.len() as StateId;
        let latest = self.latest.get(&halves(fingerprint)).copied();

        if let Some(latest) = latest {
            let is_equal = |other: &Entry| other.zone == zone && other.faults_left >= faults_left;
            let earlier = || self.earlier.get(&halves(fingerprint ^ mix(zone.into()))).copied().filter(is_equal);
            let equal = Some(latest).filter(is_equal).or_else(earlier).map(|equal| equal.id);
            if let Some(known) = equal.or_else(|| self.compare_zones(visit, latest.id, zones)) {
                return (known, false);
            }
            self.earlier.insert(halves(fingerprint ^ mix(latest.zone.into())), latest);
        }

        self.latest.insert(halves(fingerprint), Entry { id, zone, faults_left });
        let previous = latest.map_or(id, |latest| latest.id);
        self.vertices.push(Vertex { parent, faults_left, deadlines, zone, previous, cover: id, targets_end: 0 });
        self.pending.extend((pending != 0).then_some((id, pending)));
        (id, true)
    }

    /// Returns a state that covers the visited one. If there is none, that will be the next state, and covers what it can.
    fn compare_zones(&mut self, visit: Visit, latest: StateId, zones: &Zones) -> Option<StateId> {
        let previous = |id: &StateId| Some(self.vertices[*id as usize].previous).filter(|previous| previous != id);
        let mut covered = SmallVec::<[StateId; 8]>::new();

        // Overlooking an older cover only costs a redundant state.
        for id in std::iter::successors(visit.may_be_covered.then_some(latest), previous).take(ZONES_COMPARED_MAX) {
            let Vertex { faults_left, zone: other, .. } = self.vertices[id as usize];
            if faults_left >= visit.faults_left && zones.includes(other, visit.zone) {
                return Some(id);
            }
            covered.extend((faults_left <= visit.faults_left && zones.includes(visit.zone, other)).then_some(id));
        }

        let next = self.vertices.len() as StateId;
        covered.into_iter().for_each(|id| self.vertices[id as usize].cover = next);
        None
    }

    /// A later state that has all of this one's timings, and as many faults left.
    pub fn cover(&self, id: StateId) -> Option<StateId> {
        Some(self.vertices[id as usize].cover).filter(|cover| *cover != id)
    }

    /// Records a state's ordinary transitions. States must be expanded in the order of their IDs.
    pub fn set_targets(&mut self, id: StateId, targets: &[Edge]) {
        self.targets.extend(targets);
        self.vertices[id as usize].targets_end = self.targets.len() as u32;
    }

    fn targets(&self, id: StateId) -> &[Edge] {
        let start = id.checked_sub(1).map_or(0, |before| self.vertices[before as usize].targets_end);
        self.targets.get(start as usize..self.vertices[id as usize].targets_end as usize).unwrap_or_default()
    }

    /// The indices of the transitions from the initial state to this one.
    pub fn path(&self, id: StateId) -> Vec<u32> {
        let parent = |id: StateId| (id > 0).then(|| self.vertices[id as usize].parent);
        let mut path: Vec<u32> =
            std::iter::successors(parent(id), |(id, _)| parent(*id)).map(|(_, index)| index).collect();
        path.reverse();
        path
    }

    /// The states on a cycle in which a liveness property is pending, nearest first, each with those properties.
    pub fn pending_on_cycles(&self) -> Vec<(StateId, Properties)> {
        let mut is_excluded = vec![false; self.vertices.len()];
        loop {
            let roots = self.pending.iter().map(|(id, _)| *id).filter(|id| !is_excluded[*id as usize]);
            let components = self.components(roots, |edge| !is_excluded[edge.target as usize]);

            // No run stays forever among states that never reach or cancel one of their deadlines.
            // Where deadlines share a bit, fewer states are excluded, which can add a false cycle but hides none.
            let mut changed = IdMap::<StateId, DeadlineSet>::default();
            let cyclic = || (0..).zip(&components).filter_map(|(id, component)| Some((id, (*component)?)));
            for (id, component) in cyclic() {
                let inner = self.targets(id).iter().filter(|edge| components[edge.target as usize] == Some(component));
                *changed.entry(component).or_default() |= inner.fold(0, |set, edge| set | edge.changed);
            }

            // Excluding a state can split its component, so the components are computed again.
            let mut is_stable = true;
            let counts_down =
                |(id, component): &(StateId, StateId)| self.vertices[*id as usize].deadlines & !changed[component] != 0;
            for (id, _) in cyclic().filter(counts_down) {
                is_excluded[id as usize] = true;
                is_stable = false;
            }

            if is_stable {
                return self.pending.iter().copied().filter(|(id, _)| components[*id as usize].is_some()).collect();
            }
        }
    }

    /// Whether the nodes can keep each other busy forever without time passing.
    pub fn has_timeless_cycle(&self) -> bool {
        self.components(0..self.vertices.len() as StateId, |edge| !edge.takes_time).iter().any(Option::is_some)
    }

    /// Whether a cycle has latency, and relies on the order of deadlines. Its loops then drift apart in the simulator.
    pub fn has_drifting_cycle(&self) -> bool {
        let components = self.components(0..self.vertices.len() as StateId, |_| true);
        let mut seen = IdMap::<StateId, [bool; 2]>::default();
        for (id, component) in (0..).zip(&components).filter_map(|(id, component)| Some((id, (*component)?))) {
            let [has_latency, orders_deadlines] = seen.entry(component).or_default();
            for edge in self.targets(id).iter().filter(|edge| components[edge.target as usize] == Some(component)) {
                *has_latency |= edge.has_latency;
                *orders_deadlines |= edge.orders_deadlines;
            }
        }
        seen.values().any(|seen| *seen == [true; 2])
    }

    /// For each state on a cycle, the first state of its strongly connected component. This is Gabow's path-based
    /// algorithm, from some states and along some edges.
    fn components(
        &self,
        firsts: impl Iterator<Item = StateId>,
        is_followed: impl Fn(&Edge) -> bool,
    ) -> Vec<Option<StateId>> {
        const DONE: u32 = u32::MAX;
        let count = self.vertices.len();
        // A state's position on `stack`, from 1.
        let mut positions = vec![0; count];
        let mut components = vec![None; count];
        let mut stack = Vec::new();
        let mut roots = Vec::new();
        let mut calls = Vec::new();

        for first in firsts {
            calls.extend((positions[first as usize] == 0).then_some((first, 0)));
            while let Some((id, next)) = calls.pop() {
                if next == 0 {
                    stack.push(id);
                    positions[id as usize] = stack.len() as u32;
                    roots.push(stack.len() as u32);
                }

                let edge = self.targets(id).iter().enumerate().skip(next).find(|(_, edge)| is_followed(edge));
                if let Some((index, &Edge { target, .. })) = edge {
                    calls.push((id, index + 1));
                    if target == id {
                        components[id as usize] = Some(id);
                    }
                    match positions[target as usize] {
                        0 => calls.push((target, 0)),
                        position => roots.truncate(roots.partition_point(|root| *root <= position)),
                    }
                } else if roots.pop_if(|root| *root == positions[id as usize]).is_some() {
                    let members = stack.drain(positions[id as usize] as usize - 1..);
                    let is_cycle = members.len() > 1;
                    for member in members {
                        positions[member as usize] = DONE;
                        components[member as usize] = is_cycle.then_some(id).or(components[member as usize]);
                    }
                }
            }
        }
        components
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// A state's pending properties, its deadlines, and its targets with the deadlines that they change.
    type State<'a> = (Properties, DeadlineSet, &'a [(StateId, DeadlineSet)]);

    fn graph(states: &[State]) -> Graph {
        let mut graph = Graph::default();
        for (fingerprint, &(pending, deadlines, _)) in (0..).zip(states) {
            let visit = Visit { fingerprint, zone: 0, faults_left: 0, deadlines, pending, may_be_covered: true };
            graph.visit(visit, (0, 0), &Zones::new());
        }
        for (id, (.., targets)) in (0..).zip(states) {
            let edges =
                targets.iter().map(|&(target, changed)| Edge { target, takes_time: true, changed, ..Edge::default() });
            graph.set_targets(id, &Vec::from_iter(edges));
        }
        graph
    }

    #[test]
    fn only_pending_states_that_are_on_a_cycle_are_reported() {
        // 1 and 2 form a cycle, 3 is between it and the self-loop of 4, and 5 is a dead end.
        let graph = graph(&[
            (1, 0, &[(1, 0)]),
            (0, 0, &[(2, 0)]),
            (1, 0, &[(1, 0), (3, 0)]),
            (1, 0, &[(4, 0), (5, 0)]),
            (2, 0, &[(4, 0)]),
            (1, 0, &[]),
        ]);
        assert_eq!(graph.pending_on_cycles(), [(2, 1), (4, 2)]);
        assert!(!graph.has_timeless_cycle());
    }

    #[test]
    fn a_poller_is_no_cycle_while_another_deadline_counts_down() {
        let poll = 1;
        let sleep = 2;
        let ends = graph(&[(1, poll | sleep, &[(0, poll), (1, sleep)]), (0, poll, &[(1, poll)])]);
        assert_eq!(ends.pending_on_cycles(), []);
        let goes_on = graph(&[(1, poll | sleep, &[(0, poll), (1, sleep)]), (0, poll | sleep, &[(0, sleep)])]);
        assert_eq!(goes_on.pending_on_cycles(), [(0, 1)]);
    }
}
