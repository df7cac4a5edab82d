//! Paxos without proposers or learners of its own: any ballot may be prepared, and a value is decided when a quorum has
//! accepted it in one ballot. It is the classic half of a specification of Fast Paxos.
//!
//! tlaplus/Examples, SimplifiedFastPaxos/Paxos.tla, with the sizes of Paxos.cfg. Quorums are the smallest majorities.

use super::{Constant, ReferenceModel, searched, searched_by_symmetry};
use faultline_check::model::{Model, StateProperty};
use faultline_check::symmetry::Symmetric;
use faultline_sim::fingerprint::mix;

const REPLICAS_MAX: usize = 5;
const BALLOTS_MAX: usize = 4;

pub static MODEL: ReferenceModel = ReferenceModel {
    id: "simplified-paxos",
    names: &["SimplifiedFastPaxos/Paxos"],
    title: "The classic rounds of Fast Paxos",
    source: "tlaplus/Examples, SimplifiedFastPaxos/Paxos.tla",
    constants: &[
        Constant { key: "replicas", meaning: "replicas", default: 4, minimum: 1, maximum: REPLICAS_MAX as u32 },
        Constant { key: "values", meaning: "values", default: 3, minimum: 1, maximum: 3 },
        Constant { key: "ballots", meaning: "ballots, from 0", default: 3, minimum: 1, maximum: BALLOTS_MAX as u32 },
    ],
    search: |values, options, watch| Ok(searched(&SimplifiedPaxos::of(values), options, watch)),
    by_symmetry: Some(|values, options, watch| searched_by_symmetry(SimplifiedPaxos::of(values), options, watch)),
};

struct SimplifiedPaxos {
    replicas: usize,
    values: u8,
    ballots: usize,
    /// Sets of replicas, as bits.
    quorums: Vec<u32>,
}

/// The ballots that a replica promised and accepted, as bits. They determine its state and its reports, because it
/// accepts nothing below a promise and a ballot has one value.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
struct Replica {
    promised: u8,
    accepted: u8,
}

impl Replica {
    fn highest(self) -> usize {
        (self.promised | self.accepted).checked_ilog2().unwrap_or(0) as usize
    }

    /// The accepted ballot reported in its promise for `ballot`; 0 for none.
    fn reported(self, ballot: usize) -> usize {
        (self.accepted & ((1 << ballot) - 1)).checked_ilog2().unwrap_or(0) as usize
    }
}

/// Values count from 1; 0 is none. Ballot 0 is never prepared.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct State {
    replicas: [Replica; REPLICAS_MAX],
    /// Ballots, as bits.
    prepared: u8,
    proposed: [u8; BALLOTS_MAX],
    decision: u8,
}

#[derive(Clone, Copy, Debug)]
enum Action {
    Prepare {
        ballot: usize,
    },
    Promise {
        replica: usize,
        ballot: usize,
    },
    /// Once for each quorum that allows it.
    Accept {
        ballot: usize,
        value: u8,
    },
    Accepted {
        replica: usize,
        ballot: usize,
    },
    /// Once for each member of each quorum that has accepted.
    Decide {
        ballot: usize,
    },
}

impl SimplifiedPaxos {
    fn of(constants: &[u32]) -> SimplifiedPaxos {
        let replicas = constants[0];
        let majority = constants[0] / 2 + 1;
        let quorums = (0..1u32 << replicas).filter(|set| set.count_ones() == majority).collect();
        SimplifiedPaxos {
            replicas: replicas as usize,
            values: constants[1] as u8,
            ballots: constants[2] as usize,
            quorums,
        }
    }

    /// The members of each quorum.
    fn quorums(&self, state: &State) -> impl Iterator<Item = impl Iterator<Item = Replica> + Clone> {
        let members = |quorum: &u32| {
            let quorum = *quorum;
            let indexed = (0..).zip(state.replicas);
            indexed.filter(move |(index, _)| quorum >> index & 1 == 1).map(|(_, replica)| replica)
        };
        self.quorums.iter().map(members)
    }

    /// The values that a quorum has accepted in one ballot.
    fn chosen(&self, state: &State) -> impl Iterator<Item = u8> {
        let is_chosen =
            |ballot: &usize| self.quorums(state).any(|mut quorum| quorum.all(|one| one.accepted >> ballot & 1 == 1));
        (1..self.ballots).filter(is_chosen).map(|ballot| state.proposed[ballot])
    }
}

impl Model for SimplifiedPaxos {
    type State = State;
    type Action = Action;

    fn initial_states(&self) -> Vec<State> {
        vec![State::default()]
    }

    fn actions(&self, state: &State, actions: &mut Vec<Action>) {
        for ballot in 1..self.ballots {
            let is_prepared = state.prepared >> ballot & 1 == 1;
            let is_proposed = state.proposed[ballot] > 0;
            actions.push(Action::Prepare { ballot });
            for (replica, own) in state.replicas[..self.replicas].iter().enumerate() {
                actions.extend((is_prepared && own.highest() < ballot).then_some(Action::Promise { replica, ballot }));
                actions
                    .extend((is_proposed && own.highest() <= ballot).then_some(Action::Accepted { replica, ballot }));
            }
            for quorum in self.quorums(state) {
                if !is_proposed && quorum.clone().all(|one| one.promised >> ballot & 1 == 1) {
                    let forced = state.proposed[quorum.clone().map(|one| one.reported(ballot)).max().unwrap_or(0)];
                    let allowed = (1..=self.values).filter(|value| forced == 0 || forced == *value);
                    actions.extend(allowed.map(|value| Action::Accept { ballot, value }));
                }
                if quorum.clone().all(|one| one.accepted >> ballot & 1 == 1) {
                    actions.extend(quorum.map(|_| Action::Decide { ballot }));
                }
            }
        }
    }

    fn next_state(&self, state: &State, action: &Action) -> Option<State> {
        let mut next = *state;
        match *action {
            Action::Prepare { ballot } => next.prepared |= 1 << ballot,
            Action::Promise { replica, ballot } => next.replicas[replica].promised |= 1 << ballot,
            Action::Accept { ballot, value } => next.proposed[ballot] = value,
            Action::Accepted { replica, ballot } => next.replicas[replica].accepted |= 1 << ballot,
            Action::Decide { ballot } => next.decision = state.proposed[ballot],
        }
        Some(next)
    }

    fn properties(&self) -> Vec<StateProperty<SimplifiedPaxos>> {
        vec![
            StateProperty::always(
                "consistency",
                "No other value can be decided after one",
                |model: &Self, state: &State| {
                    state.decision == 0 || model.chosen(state).all(|value| value == state.decision)
                },
            ),
            StateProperty::sometimes("decided", "A value is decided", |_, state: &State| state.decision > 0),
        ]
    }

    fn fingerprint(&self, state: &State) -> u64 {
        let replicas = state.replicas.iter().flat_map(|replica| [replica.promised, replica.accepted]);
        let parts = replicas.chain(state.proposed).chain([state.prepared, state.decision]);
        // Sixteen 4-bit fields.
        mix(parts.fold(0, |packed, part| packed << 4 | u64::from(part)))
    }

    fn action_name(&self, _state: &State, action: &Action) -> String {
        match *action {
            Action::Prepare { ballot } => format!("PaxosPrepare({ballot})"),
            Action::Promise { replica, ballot } => format!("PaxosPromise(r{}, {ballot})", replica + 1),
            Action::Accept { ballot, value } => format!("PaxosAccept({ballot}, v{value})"),
            Action::Accepted { replica, ballot } => format!("PaxosAccepted(r{}, {ballot})", replica + 1),
            Action::Decide { ballot } => format!("PaxosDecide({ballot})"),
        }
    }
}

impl Symmetric for SimplifiedPaxos {
    /// Sorts the replicas, and renumbers values by first occurrence.
    fn representative(&self, state: &State) -> State {
        let mut next = *state;
        next.replicas[..self.replicas].sort_unstable();
        let mut numbers = [0; 4];
        let mut count = 0;
        for value in next.proposed.iter_mut().chain([&mut next.decision]).filter(|value| **value > 0) {
            if numbers[usize::from(*value)] == 0 {
                count += 1;
                numbers[usize::from(*value)] = count;
            }
            *value = numbers[usize::from(*value)];
        }
        next
    }
}
