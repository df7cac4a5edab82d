//! Steps that a node takes before anything else happens, so that the state before them is never stored.
//!
//! One kind ends a [transaction](crate::transactions). The other is [`Reduction::Continuations`]: a task uses a component's
//! response at once, if both that step and the call's timeout commute with every other step. A timeout after the request has run
//! is then the same as one just before, because the request can still arrive. So is a resend.
//!
//! Each of them is an ordinary move too, for when it would need a guess.

use crate::design::Reduction;
use crate::local::{Input, LocalId, Locals};
use crate::moves::{Inputs, Move};
use crate::site::{Contents, SiteId, Sites};
use faultline_lang::{Call, Task, Wait};
use smallvec::smallvec;
use std::sync::Arc;

impl Sites {
    pub fn urgent(&mut self, id: SiteId) -> Option<Arc<Move>> {
        if let Some(known) = &self.table[id].urgent {
            return known.clone();
        }

        let contents = self.table[id].contents.clone();
        let urgent = self.urgent_inputs(&contents).map(|inputs| Arc::new(self.perform(id, inputs)));
        self.table[id].urgent.insert(urgent).clone()
    }

    fn urgent_inputs(&mut self, contents: &Contents) -> Option<Inputs> {
        let design = &self.locals.design;
        let local = &self.locals.states[contents.local];
        if local.is_up() && design.rolls_back_early(local.node) {
            return self.end_of_transaction(contents);
        }
        if !design.uses(Reduction::Continuations) || design.system.component(local.node).is_some() {
            return None;
        }

        let tasks = local.process.tasks().to_vec();
        tasks.iter().find_map(|task| self.continuation(contents, task))
    }

    fn continuation(&mut self, contents: &Contents, task: &Task) -> Option<Inputs> {
        let Locals { design, messages, states, .. } = &self.locals;
        let Wait::Response { number, quorum: None, .. } = task.wait else { return None };
        let call = Call { caller: states[contents.local].node, number };

        // A node of the program can respond to a duplicate too, and differently.
        let response = *contents.datagrams.iter().find(|it| messages[**it].message.responds_to() == Some(call))?;
        design.system.component(messages[response].from)?;

        let timer = task.timer()?;
        let arrival = Input::Deliver(response);
        let mut endings =
            [arrival, Input::Fire(timer)].into_iter().chain(task.can_resend().then_some(Input::Resend(timer)));
        endings.all(|input| self.commutes(contents.local, input)).then(|| smallvec![arrival])
    }

    /// Whether a task's step may as well happen earlier. What it sends can wait in its place, unless that uses up a bound.
    fn commutes(&mut self, local: LocalId, input: Input) -> bool {
        let reaction = self.locals.react(local, input);
        let Locals { design, messages, states, .. } = &self.locals;
        for sent in reaction.sends.iter().map(|id| &messages[*id]) {
            let is_rollback = design.rolls_back_early(sent.to) && design.system.is_rollback(&sent.message);
            if sent.is_backlog && !is_rollback {
                return false;
            }
        }

        // A client has no other task, so only the invariants and a crash can tell what it has changed.
        let before = &states[local];
        let after = &states[reaction.local];
        let is_unnoticed = design.role(before.node).is_client
            && before.view == after.view
            && before.disk == after.disk
            && before.process.unique_ids() == after.process.unique_ids();
        reaction.guesses == 0 && (reaction.is_private || is_unnoticed)
    }
}
