//! The steps that one node can take.

use crate::bounds::{Resource, measure};
use crate::clocks;
use crate::design::{Design, Reduction};
use crate::local::{Input, Local, LocalId, with_outcomes};
use crate::message::{Calls, MessageId, Order};
use crate::obstacle::Obstacle;
use crate::site::{Contents, SiteId, Sites};
use faultline_lang::{Body, Call, Component, Task, Timer, TimerKind, Wait};
use faultline_program::transport::pooled_sessions;
use smallvec::{SmallVec, smallvec};
use std::sync::Arc;

/// A large group has too many subsets of responses. All nodes together must stay below the checker's limit on actions.
const MOVES_MAX: usize = 2_000;

pub type Inputs = SmallVec<[Input; 2]>;

pub struct Move {
    /// They happen in this order, with nothing in between.
    pub inputs: Inputs,
    pub site: SiteId,
    pub ended: Calls,
    pub sends: SmallVec<[MessageId; 4]>,
}

impl Move {
    pub fn is_crash(&self) -> bool {
        self.inputs[0] == Input::Crash
    }

    pub fn is_action(&self) -> bool {
        self.inputs.iter().any(|input| matches!(input, Input::Action(_)))
    }

    fn outcome(&self) -> (SiteId, Calls, &[MessageId], bool, bool) {
        (self.site, self.ended, &self.sends, self.is_crash(), self.is_action())
    }
}

impl Sites {
    /// Ordinary events come before timeouts and faults, so that a violation's path has few of those.
    pub fn moves(&mut self, id: SiteId) -> Arc<[Move]> {
        if let Some(known) = &self.table[id].moves {
            return known.clone();
        }

        let contents = self.table[id].contents.clone();
        let mut variants = Vec::new();
        for inputs in self.choices(&contents) {
            self.vary(contents.local, Inputs::new(), &inputs, &mut variants);
        }
        if variants.len() > 2 * MOVES_MAX {
            self.locals.obstacle.get_or_insert(Obstacle::Size);
            variants.clear();
        }

        let mut moves: Vec<Move> = Vec::new();
        for inputs in variants {
            if self.leaves_waiting(contents.local, &inputs) {
                continue;
            }

            let next = self.perform(id, inputs);
            let is_idle = next.site == id && next.ended.numbers == 0 && !next.is_crash() && self.is_eager(id, &next);
            if !is_idle && moves.iter().all(|known| known.outcome() != next.outcome()) {
                moves.push(next);
            }
        }
        self.table[id].moves.insert(moves.into()).clone()
    }

    /// Adds `taken`, followed by `rest` with each outcome of its guesses.
    fn vary(&mut self, local: LocalId, taken: Inputs, rest: &[Input], variants: &mut Vec<Inputs>) {
        let Some((input, rest)) = rest.split_first() else { return variants.push(taken) };
        for outcomes in self.locals.outcomes(local, *input) {
            let mut inputs = taken.clone();
            if outcomes != 0 {
                inputs.push(Input::Guess(outcomes));
            }
            inputs.push(*input);

            let next = self.locals.react_guessing(local, *input, outcomes).local;
            self.vary(next, inputs, rest, variants);
        }
    }

    /// Sending these at once loses no behaviour: the node stays as it is, and a datagram need not be delivered.
    pub fn answers(&mut self, id: SiteId) -> Arc<[(Input, MessageId)]> {
        if let Some(known) = &self.table[id].answers {
            return known.clone();
        }

        let Contents { local, datagrams, .. } = &self.table[id].contents;
        let locals = &mut self.locals;
        let requests = datagrams.iter().copied().filter(|it| !locals.messages[*it].is_response());
        let timers = locals.states[*local].process.tasks().iter().filter_map(Task::timer);
        let causes =
            requests.map(Input::Deliver).chain(timers.filter(|it| it.kind == TimerKind::Sleep).map(Input::Fire));
        let causes: Vec<Input> = causes.filter(|_| locals.design.uses(Reduction::Answers)).collect();

        let mut answers = Vec::new();
        for cause in causes {
            let reaction = locals.react(*local, cause);
            let sends = || reaction.sends.iter().copied().filter(|it| !locals.messages[*it].is_late_response());
            if reaction.local == *local && reaction.ended == 0 && sends().all(|it| !locals.messages[it].is_queued) {
                answers.extend(sends().map(|message| (cause, message)));
            }
        }
        self.table[id].answers.insert(answers.into()).clone()
    }

    pub fn perform(&mut self, id: SiteId, mut inputs: Inputs) -> Move {
        let mut contents = self.table[id].contents.clone();
        let mut ended = Calls { caller: self.locals.states[contents.local].node, numbers: 0 };
        let mut sends = SmallVec::new();

        if self.locals.design.role(ended.caller).is_client {
            let last = self.locals.after(contents.local, &inputs);
            inputs.extend(self.needless_sleep(last));
        }

        for (input, outcomes) in &with_outcomes(&inputs) {
            let reaction = self.locals.react_guessing(contents.local, *input, *outcomes);
            contents.local = reaction.local;
            if let (Input::Detach(statement), [bound]) = (input, &reaction.sends[..]) {
                contents.queued.iter_mut().filter(|it| *it == statement).take(1).for_each(|it| *it = *bound);
                continue;
            }
            ended.numbers |= reaction.ended;
            sends.extend(reaction.sends.into_iter().filter(|it| !self.locals.messages[*it].is_late_response()));

            match input {
                // A queued request may not have left its client yet, so it can outlast the crash.
                Input::Crash => {
                    contents.resets = 0;
                    contents.queued.retain(|it| self.locals.messages[*it].order != Order::Bound);
                }
                Input::Disconnect(client) => contents.resets &= !(1 << client),
                Input::Deliver(message) | Input::Lose(message) | Input::Abort(message) => {
                    if let Some(first) = contents.queued.iter().position(|queued| queued == message) {
                        contents.queued.remove(first);
                    }
                }
                _ => {}
            }
        }

        contents.datagrams.retain(|it| self.locals.messages.after(*it, ended).is_some());
        let site = if contents == self.table[id].contents { id } else { self.intern(contents) };
        Move { inputs, site, ended, sends }
    }

    /// Whether a node that is down may as well start at once. It can, if it then looks as it does now, or as it did `before`
    /// its crash: nothing forces it to act after its start, or before a later crash. Neither may use up a bound, though.
    pub fn starts_at_once(&mut self, down: LocalId, before: LocalId) -> bool {
        let start = self.locals.react(down, Input::Start);
        let [before, down, up] = [before, down, start.local].map(|local| &self.locals.states[local]);
        let design = &self.locals.design;
        let role = design.role(down.node);

        let requests =
            || start.sends.iter().map(|id| &self.locals.messages[*id]).filter(|it| it.is_backlog).map(|it| it.to);
        let is_backlog =
            |to| design.bounds.margin_for(Resource::Backlog(to), requests().filter(|it| *it == to).count() as u32) > 0;
        let is_free = self.has_usual_tasks(up)
            && !requests().any(is_backlog)
            && up.process.unique_ids() == down.process.unique_ids();

        let can_start_early = down.view == up.view && is_free;
        let can_crash_late =
            (before.is_up() || before.stopped.is_some()) && down.view == before.view && self.has_usual_tasks(before);
        design.uses(Reduction::Restarts)
            && (can_start_early || can_crash_late)
            && start.guesses == 0
            && !design.can_skip_ids(down.node)
            && !role.can_reroute
    }

    fn has_usual_tasks(&self, local: &Local) -> bool {
        let Design { system, bounds, .. } = &self.locals.design;
        let mut is_usual = true;
        measure(system, local.node, &local.process, &[], &mut |_, resource, amount| {
            is_usual &= bounds.margin_for(resource, amount) == 0 && !matches!(resource, Resource::Backlog(_));
        });
        is_usual
    }

    /// The end of a client's sleep, if that does nothing but send datagrams. Those can wait in its place.
    fn needless_sleep(&mut self, local: LocalId) -> Option<Input> {
        let input = self.locals.timer_of_client(local).filter(|it| it.kind == TimerKind::Sleep).map(Input::Fire)?;
        let reaction = self.locals.react(local, input);
        let [before, after] = [local, reaction.local].map(|it| &self.locals.states[it]);

        let is_invisible = before.view == after.view && before.disk == after.disk;
        let takes_id = before.process.unique_ids() != after.process.unique_ids();
        let has_queued = reaction.sends.iter().any(|it| self.locals.messages[*it].is_queued);
        (is_invisible && !takes_id && !has_queued && reaction.guesses == 0).then_some(input)
    }

    /// Whether all that a move sends is among the site's answers, and so has been sent already.
    fn is_eager(&mut self, id: SiteId, next: &Move) -> bool {
        let answers = self.answers(id);
        next.sends.iter().all(|sent| answers.iter().any(|(_, answer)| answer == sent))
    }

    fn choices(&mut self, contents: &Contents) -> Vec<Inputs> {
        let local = &self.locals.states[contents.local];
        let node = local.node;
        let role = self.locals.design.role(node);
        if local.stopped.is_some() {
            return Vec::from_iter(self.crash(contents.local));
        }
        if !local.is_up() {
            let inputs =
                [Input::Start].into_iter().chain(self.locals.design.can_skip_ids(node).then_some(Input::SkipId));
            let losses = contents.queued.iter().copied().map(Input::Lose);
            let is_failover =
                |it: &MessageId| matches!(self.locals.messages[*it].message.body, Body::SwitchMaster { .. });
            let failovers = contents.datagrams.iter().copied().filter(|it| role.can_reroute && is_failover(it));
            return inputs.chain(losses).chain(failovers.map(Input::Reroute)).map(|input| smallvec![input]).collect();
        }

        let requests = contents.datagrams.iter().copied().filter(|it| !self.locals.messages[*it].is_response());
        let actions = role.actions.iter().map(|action| Input::Action(action.0));
        let mut choices: Vec<Inputs> = requests.map(Input::Deliver).chain(actions).map(|it| smallvec![it]).collect();

        if self.locals.design.rolls_back_early(node) {
            // Its only timers end deadlocks, whose victims may as well have failed at once.
            self.serve_transactions(contents, &mut choices);
        } else {
            for task in local.process.tasks().to_vec() {
                self.wake(contents, &task, &mut choices);
            }
            if self.locals.design.role(node).is_server || !self.locals.design.has_duplicates {
                self.locals.design.nodes().for_each(|client| self.serve(contents, client, &mut choices));
            }
        }
        choices.extend(self.crash(contents.local));
        choices
    }

    /// `None` for a reliable node.
    fn crash(&mut self, local: LocalId) -> Option<Inputs> {
        self.locals.design.role(self.locals.states[local].node).can_crash.then_some(())?;
        let down = self.locals.react(local, Input::Crash).local;
        let start = self.starts_at_once(down, local).then_some(Input::Start);
        Some([Input::Crash].into_iter().chain(start).collect())
    }

    /// The ways in which a task's wait can end.
    fn wake(&mut self, contents: &Contents, task: &Task, choices: &mut Vec<Inputs>) {
        let Some(timer) = task.timer() else { return };
        let local = &self.locals.states[contents.local];
        let design = &self.locals.design;

        if design.is(local.node, Component::Redis) {
            let deadlines = (0..).zip(local.process.stored_times()).filter(|(_, time)| clocks::is_deadline(**time));
            return choices.extend(deadlines.map(|(index, _)| smallvec![Input::Expire(index, timer)]));
        }
        let Wait::Response { number, from, .. } = task.wait else { return choices.push(smallvec![Input::Fire(timer)]) };

        let call = Call { caller: local.node, number };
        let is_response = |id: &MessageId| self.locals.messages[*id].message.responds_to() == Some(call);
        let responses: Vec<MessageId> = contents.datagrams.iter().copied().filter(is_response).collect();

        // The node's own response can complete a quorum in the middle of another event.
        if design.uses(Reduction::Quorums) && from >> local.node & 1 == 0 {
            self.gather(contents.local, timer, &responses, Inputs::new(), choices);
        } else {
            choices
                .extend(responses.into_iter().map(Input::Deliver).chain([Input::Fire(timer)]).map(|it| smallvec![it]));
        }
        if task.can_resend() {
            choices.push(smallvec![Input::Resend(timer)]);
        }
    }

    /// Every set of responses that completes a call, and every smaller one with the timeout. The program learns neither their
    /// order nor when they arrived.
    fn gather(
        &mut self,
        local: LocalId,
        timer: Timer,
        responses: &[MessageId],
        taken: Inputs,
        choices: &mut Vec<Inputs>,
    ) {
        if choices.len() > MOVES_MAX {
            let line = self.locals.states[local].process.task_of(timer).map_or(0, |task| task.line);
            self.locals.obstacle.get_or_insert(Obstacle::Responses(line));
            return;
        }

        let followed_by = |input| taken.iter().copied().chain([input]).collect::<Inputs>();
        for (index, input) in responses.iter().copied().map(Input::Deliver).enumerate() {
            let reaction = self.locals.react(local, input);
            if reaction.ended != 0 {
                choices.push(followed_by(input));
            } else if reaction.local != local {
                self.gather(reaction.local, timer, &responses[index + 1..], followed_by(input), choices);
            }
        }
        choices.push(followed_by(Input::Fire(timer)));
    }

    /// A node executes one of a client's next requests, or their connection breaks. Repeated breaks lose any prefix.
    fn serve(&self, contents: &Contents, client: u8, choices: &mut Vec<Inputs>) {
        let messages = &self.locals.messages;
        let is_reset = contents.resets >> client & 1 == 1;

        for request in contents.queued.iter().copied().filter(|it| messages[*it].from == client) {
            let envelope = &messages[request];
            if envelope.is_independent() || !is_reset {
                choices.push(smallvec![Input::Deliver(request)]);
            }
            match envelope.order {
                Order::Bound => {}
                // Its loss is the same as its staying where it is.
                Order::Free if !envelope.is_backlog => {}
                Order::Free => choices.push(smallvec![Input::Lose(request)]),
                Order::Kept | Order::Statement => {
                    choices.push(smallvec![Input::Lose(request), Input::Disconnect(client)])
                }
            }

            // An ordered connection can close while the server still has its oldest request.
            if envelope.order == Order::Kept && envelope.transport.may_survive_close() {
                choices.push(smallvec![Input::Detach(request), Input::Disconnect(client)]);
            }

            if envelope.blocks() {
                choices.extend((envelope.order == Order::Statement).then(|| smallvec![Input::Detach(request)]));
                break;
            }
        }

        self.disconnect(contents, client, choices);
    }

    /// A component notices that a client has crashed, or the connection of an open transaction breaks.
    pub fn disconnect(&self, contents: &Contents, client: u8, choices: &mut Vec<Inputs>) {
        let Local { node, process, .. } = &self.locals.states[contents.local];
        let database = process.database();
        let is_reset = contents.resets >> client & 1 == 1;
        if is_reset || database.is_some_and(|it| it.transactions().any(|it| faultline_lang::client(it) == client)) {
            choices.push(smallvec![Input::Disconnect(client)]);
        }

        let sessions = pooled_sessions(&self.locals.design.system, client, *node, process);
        if sessions > 1 && !is_reset {
            choices.extend((0..sessions).map(|index| smallvec![Input::ResetSession { client, index }]));
        }
    }
}
