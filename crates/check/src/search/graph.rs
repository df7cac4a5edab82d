//! Liveness checking on the transition graph of a completed search. Once faults stop, a fair run ends in a bottom
//! strongly connected component (SCC), of which a deadlocked state is a special case. An `eventually` property is
//! violated if a run can reach one without reaching its goal. A goal that is not latched must hold from some point on, so
//! an SCC in which it comes and goes violates it too.
//!
//! This assumes strong fairness: a run eventually takes every non-fault transition out of a state that it keeps visiting. A
//! livelock that some interleaving can leave, such as duelling proposers, is therefore not reported.

use super::expand::Edge;
use super::shard::StateId;

/// The parent of an initial state.
const NO_PARENT: u32 = u32::MAX;
/// Set in an edge's target if the transition is a fault.
const FAULT: u32 = 1 << 31;
/// Actions are numbered in 16 bits, so offsets within a group of this many states fit in 32.
const GROUP_STATES: usize = 256;

/// The transition graph, in compressed sparse row form.
#[derive(Default)]
pub(super) struct Graph {
    /// The offset of each expanded state's edges, from that of its group's first state, which `group_starts` has.
    starts: Vec<u32>,
    group_starts: Vec<usize>,
    /// Edge targets: [`StateId`]s during the search, BFS positions after [`Graph::settle`].
    targets: Vec<u32>,
    settled: bool,
    actions: Vec<u16>,
    /// For each state, the bit set of properties that hold there.
    truths: Vec<u32>,
}

/// A liveness counterexample: a path to a bottom SCC that never reaches the goal.
pub(super) struct Trap {
    /// The states from an initial one to the nearest one in the SCC.
    pub states: Vec<u32>,
    /// The index of the action taken in each but the last.
    pub actions: Vec<u16>,
    /// The SCC's size; 1 means deadlock or stuttering.
    pub size: u32,
}

impl Graph {
    /// Adds states in BFS order, each as its set of true properties.
    pub fn states(&mut self, truths: &[u32]) {
        reserve(&mut self.truths, truths.len());
        self.truths.extend_from_slice(truths);
    }

    /// Adds an edge. Edges must be ordered by source.
    pub fn edge(&mut self, Edge { parent, target, action, fault }: Edge) {
        self.start(parent as usize + 1);
        reserve(&mut self.targets, 1);
        reserve(&mut self.actions, 1);
        self.targets.push(if fault { target.0 | FAULT } else { target.0 });
        self.actions.push(action);
    }

    /// Translates targets to BFS positions, given a table by shard and index.
    pub fn settle(&mut self, positions: impl FnOnce() -> Vec<Vec<u32>>) {
        if std::mem::replace(&mut self.settled, true) {
            return;
        }
        let positions = positions();
        for target in &mut self.targets {
            let state = StateId(*target & !FAULT);
            *target = positions[state.shard()][state.index() as usize] | *target & FAULT;
        }
    }

    /// Extends the offsets to cover this many states.
    fn start(&mut self, states: usize) {
        for state in self.starts.len()..states {
            if state.is_multiple_of(GROUP_STATES) {
                self.group_starts.push(self.targets.len());
            }
            reserve(&mut self.starts, 1);
            self.starts.push((self.targets.len() - self.group_starts[state / GROUP_STATES]) as u32);
        }
    }

    pub fn bytes(&self) -> u64 {
        let edges = self.targets.capacity() * size_of::<u32>() + self.actions.capacity() * size_of::<u16>();
        let states = (self.starts.capacity() + self.truths.capacity()) * size_of::<u32>();
        (states + edges + self.group_starts.capacity() * size_of::<usize>()) as u64
    }

    /// The nearest trap for the property with this bit; none if the property holds. The first `initial` states are the
    /// initial ones. If `latched`, reaching the goal once is enough. Requires a completed search.
    pub fn trap(&mut self, bit: u32, initial: u32, latched: bool) -> Option<Trap> {
        self.start(self.truths.len() + 1);
        let (order, parents) = self.reached(if latched { bit } else { 0 }, initial);
        let component = self.bottom_components(bit, latched, &order);
        let nearest =
            *order.iter().find(|state| component[**state as usize] != 0 && self.truths[**state as usize] & bit == 0)?;

        let mut states = vec![nearest];
        let mut actions = Vec::new();
        while let Some((parent, action)) =
            parents[states[states.len() - 1] as usize].filter(|(one, _)| *one != NO_PARENT)
        {
            states.push(parent);
            actions.push(action);
        }
        states.reverse();
        actions.reverse();

        Some(Trap { states, actions, size: component[nearest as usize] })
    }

    fn edges(&self, state: u32) -> std::ops::Range<usize> {
        let start = |state: usize| self.group_starts[state / GROUP_STATES] + self.starts[state] as usize;
        start(state as usize)..start(state as usize + 1)
    }

    /// The states reachable, faults included, without passing a goal state (all of them if `bit` is 0), in BFS order,
    /// and their parents.
    fn reached(&self, bit: u32, initial: u32) -> (Vec<u32>, Vec<Option<(u32, u16)>>) {
        let mut parents = vec![None; self.truths.len()];
        let mut order = Vec::new();
        for state in (0..initial).filter(|state| self.truths[*state as usize] & bit == 0) {
            parents[state as usize] = Some((NO_PARENT, 0));
            order.push(state);
        }

        let mut next = 0;
        while let Some(state) = order.get(next).copied() {
            next += 1;
            for edge in self.edges(state) {
                let target = self.targets[edge] & !FAULT;
                if self.truths[target as usize] & bit == 0 && parents[target as usize].is_none() {
                    parents[target as usize] = Some((state, self.actions[edge]));
                    order.push(target);
                }
            }
        }

        (order, parents)
    }

    /// For each state, the size of its bottom SCC under non-fault transitions if that has no goal state, else 0.
    /// Iterative Tarjan.
    fn bottom_components(&self, bit: u32, latched: bool, order: &[u32]) -> Vec<u32> {
        let mut tarjan = Tarjan {
            index: vec![0; self.truths.len()],
            low: vec![0; self.truths.len()],
            on_stack: vec![false; self.truths.len()],
            leaves: vec![false; self.truths.len()],
            size: vec![0; self.truths.len()],
            stack: Vec::new(),
            visits: 0,
        };

        let mut calls: Vec<(u32, usize)> = Vec::new();
        for root in order {
            if tarjan.index[*root as usize] != 0 || self.truths[*root as usize] & bit != 0 {
                continue;
            }

            tarjan.enter(*root);
            calls.push((*root, self.edges(*root).start));
            while let Some((state, edge)) = calls.last_mut() {
                if *edge == self.edges(*state).end {
                    let state = *state;
                    calls.pop();
                    tarjan.close(state);
                    if let Some((caller, _)) = calls.last() {
                        tarjan.back(*caller, state);
                    }
                    continue;
                }

                let target = self.targets[*edge];
                *edge += 1;
                // Faults eventually stop, so a run cannot rely on one to leave an SCC.
                if target & FAULT != 0 {
                    continue;
                }
                if latched && self.truths[target as usize] & bit != 0 {
                    tarjan.leaves[*state as usize] = true;
                } else if tarjan.index[target as usize] == 0 {
                    tarjan.enter(target);
                    calls.push((target, self.edges(target).start));
                } else {
                    tarjan.back(*state, target);
                }
            }
        }

        tarjan.size
    }
}

/// Grows a vector by a quarter. Doubling would make spare capacity a large part of a search's memory.
fn reserve<T>(items: &mut Vec<T>, more: usize) {
    if items.capacity() - items.len() < more {
        items.reserve_exact(more.max(items.len() / 4));
    }
}

/// The state of Tarjan's algorithm.
struct Tarjan {
    /// Discovery time, from 1; 0 if unvisited.
    index: Vec<u32>,
    low: Vec<u32>,
    on_stack: Vec<bool>,
    /// Whether the state has an edge out of its SCC.
    leaves: Vec<bool>,
    size: Vec<u32>,
    stack: Vec<u32>,
    visits: u32,
}

impl Tarjan {
    fn enter(&mut self, state: u32) {
        self.visits += 1;
        self.index[state as usize] = self.visits;
        self.low[state as usize] = self.visits;
        self.on_stack[state as usize] = true;
        self.stack.push(state);
    }

    /// Updates a state's low-link from a successor.
    fn back(&mut self, state: u32, target: u32) {
        let state = state as usize;
        let target = target as usize;
        if self.on_stack[target] {
            self.low[state] = self.low[state].min(self.low[target]);
        } else {
            // The target's SCC is complete, so this edge leaves the current one.
            self.leaves[state] = true;
        }
    }

    /// Finishes a state, and pops its SCC if it is the root.
    fn close(&mut self, state: u32) {
        if self.low[state as usize] != self.index[state as usize] {
            return;
        }
        let first = self.stack.iter().rposition(|other| *other == state).unwrap_or(0);
        let members = self.stack.split_off(first);
        let leaves = members.iter().any(|member| self.leaves[*member as usize]);
        for member in &members {
            self.on_stack[*member as usize] = false;
            self.size[*member as usize] = if leaves { 0 } else { members.len() as u32 };
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// `truths` marks goal states and an edge's flag marks faults. State 0 is initial.
    fn trap(truths: &[bool], edges: &[(u32, u32, bool)]) -> Option<(Vec<u32>, u32)> {
        trap_if(true, truths, edges)
    }

    fn trap_if(latched: bool, truths: &[bool], edges: &[(u32, u32, bool)]) -> Option<(Vec<u32>, u32)> {
        let mut graph = Graph::default();
        let truths: Vec<u32> = truths.iter().map(|is_goal| u32::from(*is_goal)).collect();
        graph.states(&truths);
        let mut edges = edges.to_vec();
        edges.sort();
        for (position, (source, target, fault)) in edges.iter().enumerate() {
            let target = StateId(*target);
            let action = position as u16;
            graph.edge(Edge { parent: *source, target, action, fault: *fault });
        }
        graph.trap(1, 1, latched).map(|trap| (trap.states, trap.size))
    }

    #[test]
    fn a_deadlock_is_a_trap() {
        assert_eq!(trap(&[false, true], &[(0, 1, false)]), None);
        assert_eq!(trap(&[false, true, false], &[(0, 1, false), (0, 2, false)]), Some((vec![0, 2], 1)));
        assert_eq!(trap(&[false], &[]), Some((vec![0], 1)));
        assert_eq!(trap(&[false], &[(0, 0, false)]), Some((vec![0], 1)));
    }

    #[test]
    fn a_cycle_with_a_non_fault_exit_is_not_a_trap() {
        let round = [(0, 1, false), (1, 0, false)];
        assert_eq!(trap(&[false, false, true], &[round[0], round[1], (1, 2, false)]), None);
        assert_eq!(trap(&[false, false, true], &[round[0], round[1], (1, 2, true)]), Some((vec![0], 2)));
        assert_eq!(trap(&[false, false], &round), Some((vec![0], 2)));
        let inner = [(0, 1, false), (1, 2, false), (2, 1, false), (2, 3, false), (3, 2, false)];
        assert_eq!(trap(&[false; 4], &inner), Some((vec![0, 1], 3)));
    }

    #[test]
    fn goals_latch_and_faults_can_bypass_them() {
        // Every path to 2 passes the goal state 1.
        assert_eq!(trap(&[false, true, false], &[(0, 1, false), (1, 2, false)]), None);
        // A fault bypasses the goal.
        let edges = [(0, 1, false), (1, 2, false), (0, 2, true)];
        assert_eq!(trap(&[false, true, false], &edges), Some((vec![0, 2], 1)));
    }

    #[test]
    fn an_unlatched_goal_must_hold_from_some_point_on() {
        let edges = [(0, 1, false), (1, 2, false)];
        assert_eq!(trap_if(false, &[false, true, false], &edges), Some((vec![0, 1, 2], 1)));
        let round = [(0, 1, false), (1, 2, false), (2, 1, false)];
        assert_eq!(trap_if(false, &[false, true, true], &round), None);
        assert_eq!(trap_if(false, &[true, true, false], &round), Some((vec![0, 1, 2], 2)));
        assert_eq!(trap_if(false, &[true, false, false], &round), Some((vec![0, 1], 2)));
    }
}
