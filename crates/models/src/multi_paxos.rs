//! `MultiPaxos`: a command log for a single key, whose leader prepares all slots at once. Messages are a grow-only set,
//! and a leader receives its own immediately. A commit notice carries no ballot, so a follower commits whatever it
//! holds in that slot; the published linearizability invariant does not detect this.
//!
//! Guanzhou Hu; tlaplus/Examples, MultiPaxos-SMR/MultiPaxos.tla, with the sizes of MultiPaxos_MC_small.cfg.

use super::{Constant, ReferenceModel, searched, searched_by_symmetry};
use faultline_check::model::{Model, StateProperty};
use faultline_check::symmetry::Symmetric;
use faultline_sim::fingerprint::{Hasher, hash_into};
use serde::Serialize;

const REPLICAS_MAX: usize = 3;
const COMMANDS_MAX: usize = 3;
const BALLOTS_MAX: usize = 3;

pub static MODEL: ReferenceModel = ReferenceModel {
    id: "multipaxos-smr",
    names: &["MultiPaxos", "MultiPaxos_MC_small"],
    title: "Multi-Paxos with one register",
    source: "tlaplus/Examples, MultiPaxos-SMR/MultiPaxos.tla",
    constants: &[
        Constant { key: "replicas", meaning: "replicas", default: 3, minimum: 1, maximum: REPLICAS_MAX as u32 },
        Constant { key: "writes", meaning: "write commands", default: 1, minimum: 1, maximum: 2 },
        Constant { key: "reads", meaning: "read commands", default: 1, minimum: 0, maximum: 1 },
        Constant { key: "ballots", meaning: "ballots, from 1", default: 2, minimum: 2, maximum: BALLOTS_MAX as u32 },
    ],
    search: |values, options, watch| Ok(searched(&MultiPaxos::of(values), options, watch)),
    by_symmetry: Some(|values, options, watch| searched_by_symmetry(MultiPaxos::of(values), options, watch)),
};

struct MultiPaxos {
    replicas: u8,
    writes: u8,
    commands: u8,
    ballots: u8,
}

/// 0 means no replica, ballot, command or value. Writes precede reads, and a write's ID is its value.
type Number = u8;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize)]
enum Status {
    #[default]
    Empty,
    Preparing,
    Accepting,
    Committed,
}

/// `voted`: the replica's last accepted ballot and command.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize)]
struct Vote {
    ballot: Number,
    command: Number,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize)]
struct Instance {
    status: Status,
    command: Number,
    voted: Vote,
}

type Slots<T> = [T; COMMANDS_MAX];

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize)]
struct Replica {
    leader: Number,
    /// `kvalue`, `commitUpTo`, `balPrepared`, `balMaxKnown`.
    value: Number,
    committed: Number,
    prepared: Number,
    known: Number,
    slots: Slots<Instance>,
    /// The votes that it reported in each ballot's prepare reply.
    replies: [Option<Slots<Vote>>; BALLOTS_MAX],
    /// For each slot, the bit set of ballots in which it accepted a command.
    accepted: Slots<u8>,
    is_done: bool,
}

/// A client-visible event: a request, or a response with the previous value.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize)]
enum Event {
    #[default]
    None,
    Request(Number),
    Answer(Number, Number),
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize)]
struct State {
    /// Each replica, with the messages that it has sent.
    replicas: [Replica; REPLICAS_MAX],
    /// Each ballot's leader, and its proposed command for each slot, plus 1.
    leaders: [Number; BALLOTS_MAX],
    proposed: [Slots<Number>; BALLOTS_MAX],
    /// The bit set of slots with a commit notice.
    notices: u8,
    observed: [Event; 2 * COMMANDS_MAX],
}

#[derive(Clone, Copy, Debug)]
enum Name {
    BecomeLeader(Number),
    HandlePrepare(Number),
    HandlePrepareReplies,
    TakeNewRequest,
    HandleAccept(Number, usize),
    HandleAcceptReplies,
    HandleCommitNotice,
    Finish,
    Terminating,
}

#[derive(Clone, Copy, Debug)]
struct Action {
    replica: usize,
    name: Name,
}

impl MultiPaxos {
    fn of(values: &[u32]) -> MultiPaxos {
        let [replicas, writes, reads, ballots] = [0, 1, 2, 3].map(|index| values[index] as u8);
        MultiPaxos { replicas, writes, commands: writes + reads, ballots }
    }

    fn majority(&self) -> usize {
        usize::from(self.replicas) / 2 + 1
    }

    fn slots(&self) -> std::ops::Range<usize> {
        0..self.commands.into()
    }

    fn is_terminated(&self, state: &State) -> bool {
        let responses = state.observed.iter().filter(|event| matches!(event, Event::Answer(..)));
        let mut completed: Vec<Number> = responses.filter_map(|event| event.response_to()).collect();
        completed.sort_unstable();
        completed.dedup();
        completed.len() == usize::from(self.commands)
    }

    /// The first request that has no response and is not in this replica's log.
    fn unseen(&self, state: &State, replica: &Replica) -> Option<Number> {
        let is_complete = |command| state.observed.iter().any(|event| event.response_to() == Some(command));
        let is_seen = |command| replica.slots.iter().any(|slot| slot.command == command);
        (1..=self.commands).find(|command| !is_complete(*command) && !is_seen(*command))
    }

    /// `PeakVotedCmd`: the highest-ballot vote among this ballot's prepare replies.
    fn peak(&self, state: &State, ballot: Number, slot: usize) -> Number {
        let replies = state.replicas.iter().filter_map(|replica| replica.replies[usize::from(ballot) - 1]);
        replies.map(|votes| votes[slot]).max_by_key(|vote| vote.ballot).map_or(0, |vote| vote.command)
    }

    fn next(&self, before: &State, Action { replica, name }: Action) -> State {
        let mut state = *before;
        let own = &mut state.replicas[replica];
        let me = replica as Number + 1;
        match name {
            Name::BecomeLeader(ballot) => {
                own.follow(me, ballot);
                own.prepared = 0;
                state.leaders[usize::from(ballot) - 1] = me;
            }
            Name::HandlePrepare(ballot) => own.follow(before.leaders[usize::from(ballot) - 1], ballot),
            Name::HandlePrepareReplies => {
                own.prepared = own.known;
                for slot in self.slots() {
                    let peak = self.peak(before, own.known, slot);
                    let instance = &mut own.slots[slot];
                    let is_open =
                        instance.status == Status::Preparing || (instance.status == Status::Empty && peak > 0);
                    if is_open {
                        instance.status = Status::Accepting;
                    }
                    instance.command = peak;
                    if instance.status == Status::Accepting {
                        state.proposed[usize::from(own.known) - 1][slot] = peak + 1;
                    }
                }
            }
            Name::TakeNewRequest => {
                let command = self.unseen(before, own).unwrap_or(0);
                let slot = own.slots.iter().position(|slot| slot.status == Status::Empty).unwrap_or(0);
                own.accept(own.known, slot, command);
                state.proposed[usize::from(own.known) - 1][slot] = command + 1;
                state.observe(Event::Request(command));
            }
            Name::HandleAccept(ballot, slot) => {
                own.leader = before.leaders[usize::from(ballot) - 1];
                own.known = ballot;
                own.accept(ballot, slot, before.proposed[usize::from(ballot) - 1][slot] - 1);
            }
            Name::HandleAcceptReplies => {
                let (command, value, slot) = own.commit(self.writes);
                state.notices |= 1 << slot;
                state.observe(Event::Answer(command, value));
            }
            Name::HandleCommitNotice => _ = own.commit(self.writes),
            Name::Finish => own.is_done = true,
            Name::Terminating => {}
        }
        state
    }
}

impl Event {
    /// The command that it responds to.
    fn response_to(&self) -> Option<Number> {
        if let Event::Answer(command, _) = self { Some(*command) } else { None }
    }
}

impl Replica {
    /// Handles a prepare, including its own.
    fn follow(&mut self, leader: Number, ballot: Number) {
        self.leader = leader;
        self.known = ballot;
        for slot in self.slots.iter_mut().filter(|slot| slot.status == Status::Accepting) {
            slot.status = Status::Preparing;
        }
        self.replies[usize::from(ballot) - 1] = Some(self.slots.map(|slot| slot.voted));
    }

    fn accept(&mut self, ballot: Number, slot: usize, command: Number) {
        self.slots[slot] = Instance { status: Status::Accepting, command, voted: Vote { ballot, command } };
        self.accepted[slot] |= 1 << ballot;
    }

    /// Applies the next command, and returns it with the previous value and its slot.
    fn commit(&mut self, writes: Number) -> (Number, Number, usize) {
        let slot = usize::from(self.committed);
        let command = self.slots[slot].command;
        let value = self.value;
        self.slots[slot].status = Status::Committed;
        self.committed += 1;
        if command <= writes {
            self.value = command;
        }
        (command, value, slot)
    }
}

impl State {
    fn observe(&mut self, event: Event) {
        if !self.observed.contains(&event)
            && let Some(free) = self.observed.iter_mut().find(|other| **other == Event::None)
        {
            *free = event;
        }
    }

    /// Whether the history is linearizable. `value` is the value after the commands in the bit set `placed`.
    fn is_linearizable(&self, model: &MultiPaxos, placed: u32, value: Number) -> bool {
        let at = |event: Event| self.observed.iter().position(|other| *other == event);
        let responded_at = |command| self.observed.iter().position(|event| event.response_to() == Some(command));
        let open = |command: &Number| placed >> command & 1 == 0;
        let mut commands = (1..=model.commands).filter(open);
        commands.clone().next().is_none()
            || commands.any(|command| {
                let requested_at = at(Event::Request(command));
                let is_first = (1..=model.commands).filter(open).all(|other| responded_at(other) >= requested_at);
                let after = if command <= model.writes { command } else { value };
                is_first
                    && at(Event::Answer(command, value)).is_some()
                    && self.is_linearizable(model, placed | 1 << command, after)
            })
    }
}

impl Model for MultiPaxos {
    type State = State;
    type Action = Action;

    fn initial_states(&self) -> Vec<State> {
        vec![State::default()]
    }

    fn actions(&self, state: &State, actions: &mut Vec<Action>) {
        if self.is_terminated(state) {
            let running = (0..usize::from(self.replicas)).filter(|replica| !state.replicas[*replica].is_done);
            match running.clone().next() {
                None => actions.push(Action { replica: 0, name: Name::Terminating }),
                Some(_) => actions.extend(running.map(|replica| Action { replica, name: Name::Finish })),
            }
            return;
        }
        for replica in 0..usize::from(self.replicas) {
            let own = &state.replicas[replica];
            let me = replica as Number + 1;
            let mut enable = |name| actions.push(Action { replica, name });
            let leads = own.leader == me;
            let is_prepared = own.prepared == own.known;
            for ballot in own.known + 1..=self.ballots {
                match state.leaders[usize::from(ballot) - 1] {
                    0 if !leads => enable(Name::BecomeLeader(ballot)),
                    0 => {}
                    _ => enable(Name::HandlePrepare(ballot)),
                }
            }
            let replies = |ballot: Number| {
                let has_replied = |replica: &&Replica| replica.replies[usize::from(ballot) - 1].is_some();
                state.replicas.iter().filter(has_replied).count()
            };
            if leads && own.prepared == 0 && replies(own.known) >= self.majority() {
                enable(Name::HandlePrepareReplies);
            }
            if leads && is_prepared && self.unseen(state, own).is_some() {
                // The specification quantifies over empty slots, so each is a witness.
                let empty = own.slots[self.slots()].iter().filter(|slot| slot.status == Status::Empty);
                empty.for_each(|_| enable(Name::TakeNewRequest));
            }
            for ballot in own.known.max(1)..=self.ballots {
                for slot in self.slots() {
                    let is_proposed = state.proposed[usize::from(ballot) - 1][slot] > 0;
                    if is_proposed && ballot > own.slots[slot].voted.ballot {
                        enable(Name::HandleAccept(ballot, slot));
                    }
                }
            }
            let slot = usize::from(own.committed);
            if own.committed == self.commands || own.slots[slot].status != Status::Accepting {
                continue;
            }
            let has_accepted = |replica: &&Replica| replica.accepted[slot] >> own.prepared & 1 == 1;
            if leads && is_prepared && state.replicas.iter().filter(has_accepted).count() >= self.majority() {
                enable(Name::HandleAcceptReplies);
            }
            if !leads && state.notices >> slot & 1 == 1 {
                enable(Name::HandleCommitNotice);
            }
        }
    }

    fn next_state(&self, state: &State, action: &Action) -> Option<State> {
        Some(self.next(state, *action))
    }

    fn properties(&self) -> Vec<StateProperty<MultiPaxos>> {
        vec![
            StateProperty::always(
                "linearizability",
                "The client history is linearizable",
                |model: &MultiPaxos, state: &State| !model.is_terminated(state) || state.is_linearizable(model, 0, 0),
            ),
            StateProperty::always(
                "same-commands",
                "No two replicas commit different commands in a slot",
                |model: &MultiPaxos, state: &State| {
                    model.slots().all(|slot| {
                        let committed =
                            state.replicas.iter().filter(|replica| replica.slots[slot].status == Status::Committed);
                        let mut commands = committed.map(|replica| replica.slots[slot].command);
                        commands.next().is_none_or(|first| commands.all(|other| other == first))
                    })
                },
            ),
        ]
    }

    fn fingerprint(&self, state: &State) -> u64 {
        let mut hasher = Hasher::keyed(0);
        hash_into(state, &mut hasher);
        hasher.finish()
    }

    fn action_name(&self, _state: &State, action: &Action) -> String {
        let name = format!("{:?}", action.name);
        let (name, rest) = name.split_once('(').unwrap_or((&name, ")"));
        let rest = if rest == ")" { rest.to_owned() } else { format!(", {rest}") };
        format!("{name}(s{}{rest}", action.replica + 1)
    }
}

impl Symmetric for MultiPaxos {
    /// The minimum over all permutations of replicas.
    fn representative(&self, state: &State) -> State {
        const ORDERS: [[usize; 3]; 6] = [[0, 1, 2], [0, 2, 1], [1, 0, 2], [1, 2, 0], [2, 0, 1], [2, 1, 0]];
        let all = |order: &&[usize; 3]| (usize::from(self.replicas)..3).all(|index| order[index] == index);
        let states = ORDERS.iter().filter(all).map(|order| {
            let renamed = |leader: Number| if leader == 0 { 0 } else { order[usize::from(leader) - 1] as Number + 1 };
            let mut other = State { leaders: state.leaders.map(renamed), ..*state };
            for (replica, index) in state.replicas.iter().zip(order) {
                other.replicas[*index] = Replica { leader: renamed(replica.leader), ..*replica };
            }
            other
        });
        states.min().unwrap_or(*state)
    }
}
