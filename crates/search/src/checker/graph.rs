//! The visited states, the tree that leads to them, and the cycles among them.

use super::zone::Zone;
use faultline_sim::fingerprint::Hasher;
use std::collections::HashMap;

pub(super) type StateId = u32;

/// A state is compared with at most this many zones that may include its own.
const ZONES_COMPARED_MAX: usize = 48;
/// The estimated size of a state's entries in the tables, without its zone.
const STATE_BYTES: u64 = 80;

struct Vertex {
    /// The state before, and the index of the transition there. `None` for the initial state.
    parent: Option<(StateId, u32)>,
    faults_left: u8,
    /// The liveness properties that are pending although all faults have ended.
    pending: u32,
    /// Where its ordinary transitions end in `targets`. They start where those of the state before end.
    targets_end: u32,
}

#[derive(Clone, Copy)]
pub(super) struct Edge {
    pub target: StateId,
    pub takes_time: bool,
}

#[derive(Default)]
pub(super) struct Graph {
    vertices: Vec<Vertex>,
    /// The ordinary transitions.
    targets: Vec<Edge>,
    /// By fingerprint and zone.
    exact: HashMap<u64, StateId>,
    /// By fingerprint, the zones that are more than a point.
    wide: HashMap<u64, Vec<(Zone, StateId)>>,
    zone_bytes: u64,
}

pub(super) struct Visit<'a> {
    pub fingerprint: u64,
    pub zone: &'a Zone,
    pub faults_left: u8,
    pub pending: u32,
    pub parent: Option<(StateId, u32)>,
}

impl Graph {
    pub fn len(&self) -> u64 {
        self.vertices.len() as u64
    }

    pub fn bytes(&self) -> u64 {
        self.len() * STATE_BYTES + self.zone_bytes + 2 * size_of_val(&self.targets[..]) as u64
    }

    /// The state's ID, and whether it is new. A state is not new if another one has its timings and as many faults left.
    pub fn visit(&mut self, Visit { fingerprint, zone, faults_left, pending, parent }: Visit) -> (StateId, bool) {
        let mut hasher = Hasher::fast();
        zone.bounds().iter().fold(hasher.number(fingerprint), |hasher, bound| hasher.number(*bound as u64));
        let key = hasher.finish();
        let has_faults = |id: &StateId| self.vertices[*id as usize].faults_left >= faults_left;
        // A countdown would look like a cycle if its later zones counted as its first.
        let wider =
            self.wide.get(&fingerprint).filter(|_| pending == 0).into_iter().flatten().rev().take(ZONES_COMPARED_MAX);
        let including = wider.filter(|(other, _)| other.includes(zone)).map(|(_, id)| *id);
        if let Some(id) = self.exact.get(&key).copied().into_iter().chain(including).find(has_faults) {
            return (id, false);
        }
        let id = self.vertices.len() as StateId;
        self.vertices.push(Vertex { parent, faults_left, pending, targets_end: 0 });
        self.exact.insert(key, id);
        if !zone.is_point() && pending == 0 {
            self.zone_bytes += STATE_BYTES + size_of_val(zone.bounds()) as u64;
            self.wide.entry(fingerprint).or_default().push((zone.clone(), id));
        }
        (id, true)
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
        let parent = |id: StateId| self.vertices[id as usize].parent;
        let mut path: Vec<u32> =
            std::iter::successors(parent(id), |(id, _)| parent(*id)).map(|(_, index)| index).collect();
        path.reverse();
        path
    }

    /// The states on a cycle in which a liveness property is pending, nearest first, each with those properties.
    pub fn pending_on_cycles(&self) -> Vec<(StateId, u32)> {
        let is_on_cycle = self.cyclic_states(|vertex| vertex.pending != 0, |_| true);
        let cyclic = (0..).zip(&self.vertices).filter(|(id, vertex)| vertex.pending != 0 && is_on_cycle[*id as usize]);
        cyclic.map(|(id, vertex)| (id, vertex.pending)).collect()
    }

    /// Whether the nodes can keep each other busy forever without time passing.
    pub fn has_timeless_cycle(&self) -> bool {
        self.cyclic_states(|_| true, |edge| !edge.takes_time).contains(&true)
    }

    /// Gabow's path-based algorithm for strongly connected components, from some states and along some edges.
    fn cyclic_states(&self, is_root: fn(&Vertex) -> bool, is_followed: fn(&Edge) -> bool) -> Vec<bool> {
        const DONE: u32 = u32::MAX;
        let count = self.vertices.len();
        // A state's position on `stack`, from 1.
        let (mut positions, mut is_on_cycle) = (vec![0; count], vec![false; count]);
        let (mut stack, mut roots, mut calls) = (Vec::new(), Vec::new(), Vec::new());
        for first in (0..count as StateId).filter(|id| is_root(&self.vertices[*id as usize])) {
            calls.extend((positions[first as usize] == 0).then_some((first, 0)));
            while let Some((id, next)) = calls.pop() {
                if next == 0 {
                    stack.push(id);
                    positions[id as usize] = stack.len() as u32;
                    roots.push(stack.len() as u32);
                }
                if let Some((index, &Edge { target, .. })) =
                    self.targets(id).iter().enumerate().skip(next).find(|(_, edge)| is_followed(edge))
                {
                    calls.push((id, index + 1));
                    is_on_cycle[id as usize] |= target == id;
                    match positions[target as usize] {
                        0 => calls.push((target, 0)),
                        position => roots.truncate(roots.partition_point(|root| *root <= position)),
                    }
                } else if roots.pop_if(|root| *root == positions[id as usize]).is_some() {
                    let members = stack.split_off(positions[id as usize] as usize - 1);
                    for member in &members {
                        positions[*member as usize] = DONE;
                        is_on_cycle[*member as usize] |= members.len() > 1;
                    }
                }
            }
        }
        is_on_cycle
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_pending_states_that_are_on_a_cycle_are_reported() {
        // 1 and 2 form a cycle, 3 is between it and the self-loop of 4, and 5 is a dead end.
        let states: [(u32, &[StateId]); 6] = [(1, &[1]), (0, &[2]), (1, &[1, 3]), (1, &[4, 5]), (2, &[4]), (1, &[])];
        let edges =
            |targets: &[StateId]| Vec::from_iter(targets.iter().map(|&target| Edge { target, takes_time: true }));
        let mut graph = Graph::default();
        for (fingerprint, (pending, _)) in (0..).zip(states) {
            graph.visit(Visit { fingerprint, zone: &Zone::new(), faults_left: 0, pending, parent: None });
        }
        (0..).zip(states).for_each(|(id, (_, targets))| graph.set_targets(id, &edges(targets)));
        assert_eq!(graph.pending_on_cycles(), [(2, 1), (4, 2)]);
        assert!(!graph.has_timeless_cycle());
    }
}
