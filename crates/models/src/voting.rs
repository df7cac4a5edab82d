//! `Voting`: the abstraction of Paxos without messages. An acceptor votes for a value only if a quorum shows that it is
//! safe: no other value can be chosen in a lower ballot. A value is chosen when a quorum votes for it in one ballot.
//!
//! Lamport; tlaplus/Examples, Paxos/Voting.tla, with the sizes of MCVoting.cfg. Quorums are the smallest majorities.

use super::{Constant, ReferenceModel, searched, searched_by_symmetry};
use faultline_check::model::{Model, StateProperty};
use faultline_check::symmetry::Symmetric;
use faultline_sim::fingerprint::mix;

pub static MODEL: ReferenceModel = ReferenceModel {
    id: "voting",
    names: &["Voting", "MCVoting"],
    title: "Paxos without messages",
    source: "tlaplus/Examples, Paxos/Voting.tla",
    constants: &[
        Constant { key: "acceptors", meaning: "acceptors", default: 3, minimum: 1, maximum: 5 },
        Constant { key: "values", meaning: "values", default: 2, minimum: 1, maximum: 2 },
        Constant { key: "ballots", meaning: "ballots, from 0", default: 2, minimum: 1, maximum: 4 },
    ],
    search: |values, options, watch| Ok(searched(&Voting::of(values), options, watch)),
    by_symmetry: Some(|values, options, watch| searched_by_symmetry(Voting::of(values), options, watch)),
};

struct Voting {
    acceptors: usize,
    values: u32,
    ballots: u32,
    /// Sets of acceptors, as bits.
    quorums: Vec<u32>,
}

/// An acceptor's `votes` (the value in each ballot) and `maxBal`. Both are stored plus 1, with 0 for none.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
struct Acceptor {
    votes: [u8; 4],
    highest: u8,
}

type State = [Acceptor; 5];

#[derive(Clone, Copy, Debug)]
enum Action {
    IncreaseMaxBal {
        acceptor: usize,
        ballot: u32,
    },
    /// Generated once for each witness of `ShowsSafeAt`.
    VoteFor {
        acceptor: usize,
        ballot: u32,
        value: u32,
    },
}

impl Voting {
    fn of(constants: &[u32]) -> Voting {
        let acceptors = constants[0];
        let majority = constants[0] / 2 + 1;
        let quorums = (0..1u32 << acceptors).filter(|set| set.count_ones() == majority).collect();
        Voting { acceptors: acceptors as usize, values: constants[1], ballots: constants[2], quorums }
    }

    fn members<'a>(&self, state: &'a State, quorum: u32) -> impl Iterator<Item = &'a Acceptor> + Clone + use<'a> {
        state.iter().enumerate().filter(move |(index, _)| quorum >> index & 1 == 1).map(|(_, acceptor)| acceptor)
    }

    /// The number of witnesses of `ShowsSafeAt`: a quorum, and its highest vote in a lower ballot, if any.
    fn witnesses(&self, state: &State, ballot: u32, value: u32) -> usize {
        let shows = |quorum: u32| {
            let members = self.members(state, quorum);
            let have_promised = members.clone().all(|acceptor| u32::from(acceptor.highest) > ballot);
            let no_votes_since = |from: u32| {
                members.clone().all(|acceptor| (from..ballot).all(|other| acceptor.votes[other as usize] == 0))
            };
            let voters = |below: u32| {
                let voted = |acceptor: &&Acceptor| acceptor.votes[below as usize] == value as u8 + 1;
                if no_votes_since(below + 1) { members.clone().filter(voted).count() } else { 0 }
            };
            if have_promised { usize::from(no_votes_since(0)) + (0..ballot).map(voters).sum::<usize>() } else { 0 }
        };
        self.quorums.iter().map(|quorum| shows(*quorum)).sum()
    }

    fn is_chosen(&self, state: &State, value: u32) -> bool {
        (0..self.ballots as usize).any(|ballot| {
            let vote = value as u8 + 1;
            self.quorums
                .iter()
                .any(|quorum| self.members(state, *quorum).all(|acceptor| acceptor.votes[ballot] == vote))
        })
    }
}

impl Model for Voting {
    type State = State;
    type Action = Action;

    fn initial_states(&self) -> Vec<State> {
        vec![State::default()]
    }

    fn actions(&self, state: &State, actions: &mut Vec<Action>) {
        for acceptor in 0..self.acceptors {
            let own = &state[acceptor];
            for ballot in 0..self.ballots {
                if ballot + 1 > own.highest.into() {
                    actions.push(Action::IncreaseMaxBal { acceptor, ballot });
                }
                if u32::from(own.highest) > ballot + 1 || own.votes[ballot as usize] > 0 {
                    continue;
                }
                for value in 0..self.values {
                    let agrees = |other: &Acceptor| [0, value as u8 + 1].contains(&other.votes[ballot as usize]);
                    let witnesses = if state.iter().all(agrees) { self.witnesses(state, ballot, value) } else { 0 };
                    actions.extend(std::iter::repeat_n(Action::VoteFor { acceptor, ballot, value }, witnesses));
                }
            }
        }
    }

    fn next_state(&self, state: &State, action: &Action) -> Option<State> {
        let mut next = *state;
        let (Action::IncreaseMaxBal { acceptor, ballot } | Action::VoteFor { acceptor, ballot, .. }) = *action;
        next[acceptor].highest = ballot as u8 + 1;
        if let Action::VoteFor { value, .. } = *action {
            next[acceptor].votes[ballot as usize] = value as u8 + 1;
        }
        Some(next)
    }

    fn properties(&self) -> Vec<StateProperty<Voting>> {
        vec![
            StateProperty::always("agreement", "At most one value is chosen", |model: &Voting, state| {
                (0..model.values).filter(|value| model.is_chosen(state, *value)).count() <= 1
            }),
            StateProperty::sometimes("chosen", "A value is chosen", |model: &Voting, state| {
                (0..model.values).any(|value| model.is_chosen(state, value))
            }),
        ]
    }

    fn fingerprint(&self, state: &State) -> u64 {
        let packed = |acceptor: &Acceptor| {
            let votes = acceptor.votes.iter().fold(0u64, |votes, vote| votes << 2 | u64::from(*vote));
            votes << 3 | u64::from(acceptor.highest)
        };
        state.iter().fold(0, |hash, acceptor| mix(hash ^ packed(acceptor)))
    }

    fn action_name(&self, _state: &State, action: &Action) -> String {
        match *action {
            Action::IncreaseMaxBal { acceptor, ballot } => format!("IncreaseMaxBal(a{}, {ballot})", acceptor + 1),
            Action::VoteFor { acceptor, ballot, value } => {
                format!("VoteFor(a{}, {ballot}, v{})", acceptor + 1, value + 1)
            }
        }
    }
}

impl Symmetric for Voting {
    /// The minimum over all permutations of acceptors and values.
    fn representative(&self, state: &State) -> State {
        let swapped = state.map(|acceptor| {
            let votes = acceptor.votes.map(|vote| if vote == 0 { 0 } else { 3 - vote });
            Acceptor { votes, ..acceptor }
        });
        let sorted = |mut state: State| {
            state[..self.acceptors].sort_unstable();
            state
        };
        if self.values == 2 { sorted(*state).min(sorted(swapped)) } else { sorted(*state) }
    }
}
