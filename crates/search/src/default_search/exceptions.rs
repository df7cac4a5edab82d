//! What a property's proof leaves out. Its row and the verdict's second sentence name all of it, and the
//! [guided runs](super::sampler::Guided) search it.

use super::execution::{Execution, Setup};
use super::search::Search;
use crate::checker::{self, Exclusion};
use faultline_program::System;
use faultline_program::preemption::is_database;
use faultline_sim::network::NodeSet;
use faultline_sim::trace::{NodeId, StepKind};
use faultline_text::{Text, counted, say};
use std::collections::BTreeSet;

/// The proof that a property's row states.
#[derive(Clone, Copy)]
pub(super) enum Stated<'a> {
    /// It may be for fewer faults than assumed.
    Timed(checker::Proof),
    Untimed(&'a faultline_abstraction::Proof),
}

/// What has cut off runs in one or several proofs.
#[derive(Default)]
pub(super) struct Exceptions {
    /// Phrases that follow "with".
    bounds: Vec<Text>,
    pub has_races: bool,
    exclusions: Vec<Exclusion>,
}

/// What the timed runs have shown about the design.
#[derive(Default)]
pub(super) struct Exposure {
    /// Whether a link has carried two messages. Otherwise a slow link is one delay.
    has_busy_link: bool,
    /// Whether a node has had a message or a timeout after a write. Otherwise a disk stall is a pause.
    has_busy_writer: bool,
    /// Whether any statement can take a lock. Plain reads have only one step.
    takes_locks: bool,
    /// The nodes that have sent statements to a database.
    database_clients: NodeSet,
}

impl Exceptions {
    pub fn is_empty(&self) -> bool {
        self.bounds.is_empty() && !self.has_races && self.exclusions.is_empty()
    }

    pub fn has_drift(&self) -> bool {
        self.exclusions.contains(&Exclusion::Drift)
    }

    /// As a clause that follows the proof's extent.
    pub fn clause(&self) -> Text {
        match (self.bounds(), self.gaps()) {
            (None, None) => Text::NONE,
            (None, Some(gaps)) => say!(", except for {gaps}", "，但不包括{gaps:#}"),
            (Some(bounds), None) => say!(", but only with {bounds}", "，前提是{bounds:#}"),
            (Some(bounds), Some(gaps)) => {
                say!(", but only with {bounds}, and it leaves out {gaps}", "，前提是{bounds:#}；不包括{gaps:#}")
            }
        }
    }

    /// In parentheses that follow the word "verified".
    pub fn parenthesis(&self) -> Text {
        match (self.bounds(), self.gaps()) {
            (None, None) => Text::NONE,
            (None, Some(gaps)) => say!(" (except for {gaps})", "（未覆盖的情况：{gaps:#}）"),
            (Some(bounds), None) => say!(" (with {bounds})", "（前提：{bounds:#}）"),
            (Some(bounds), Some(gaps)) => {
                say!(" (with {bounds}; except for {gaps})", "（前提：{bounds:#}；未覆盖的情况：{gaps:#}）")
            }
        }
    }

    fn bounds(&self) -> Option<Text> {
        let en = Text::list(self.bounds.iter().cloned());
        let zh = self.bounds.iter().map(|bound| &*bound.zh).collect::<Vec<_>>().join("，");
        (!self.bounds.is_empty()).then(|| say!("{en}", "{zh}"))
    }

    fn gaps(&self) -> Option<Text> {
        let races = self.has_races.then_some(Text::new("races inside SQL statements", "SQL 语句内部的竞争"));
        let gaps: Vec<Text> = races.into_iter().chain(self.exclusions.iter().map(|it| it.noun())).collect();
        (!gaps.is_empty()).then(|| Text::list(gaps))
    }
}

impl Exposure {
    pub fn of(setup: &Setup, base: &Execution) -> Exposure {
        let takes_locks = setup.has_database() && setup.system().is_some_and(System::may_take_database_locks);
        let mut exposure = Exposure { takes_locks, ..Exposure::default() };
        exposure.learn(setup, base);
        exposure
    }

    pub fn learn(&mut self, setup: &Setup, run: &Execution) {
        let trace = run.trace();
        let mut links = BTreeSet::new();
        for message in &trace.messages {
            self.has_busy_link |= !links.insert((message.name.from, message.name.to));
        }
        for (from, to) in links {
            if setup.has_database() && is_database(to, &setup.topology) {
                self.database_clients |= 1 << from.0;
            }
        }

        let mut writers: NodeSet = 0;
        for step in &trace.steps {
            match step.kind {
                StepKind::Write(_) => writers |= 1 << step.node.0,
                StepKind::Deliver(_) | StepKind::Fire(_) => self.has_busy_writer |= writers >> step.node.0 & 1 == 1,
                _ => {}
            }
        }
    }

    /// Whether two statements can race with this many faults. After a fault, even one task's next statement can meet its
    /// late one. Without any, they must come from two nodes, or from one with several tasks.
    fn has_races(&self, setup: &Setup, faults: u8) -> bool {
        let Some(system) = setup.system().filter(|_| self.takes_locks) else { return false };
        let mut clients = setup.injector.nodes().filter(|node| self.database_clients >> node.0 & 1 == 1);
        faults > 0
            || self.database_clients.count_ones() > 1
            || clients.any(|NodeId(client)| !system.has_only_main(client))
    }
}

impl Search {
    /// Of the two proofs, the one that says more. The model checker's does if it is for all assumed faults, and either
    /// leaves out nothing more, or the other's bounds count faults too.
    pub(super) fn stated_proof(&self, index: usize) -> Option<Stated<'_>> {
        let timed = self.proof(index);
        let Some(untimed) = self.provisional_proof(index) else { return timed.map(Stated::Timed) };

        let whole = timed.filter(|timed| timed.faults == self.setup.space.budget.in_all() && untimed.is_bounded());
        let better = whole.filter(|timed| untimed.counts_faults || self.exclusions(*timed).is_empty());
        Some(better.map_or(Stated::Untimed(untimed), Stated::Timed))
    }

    /// Whether a proof is for any number of faults: nothing has cut off a run, however many it has.
    pub(super) fn is_unlimited(&self, proof: Stated) -> bool {
        matches!(proof, Stated::Untimed(proof) if !proof.is_bounded()) && !self.exposure.takes_locks
    }

    /// Those of all these proofs, each once.
    pub(super) fn exceptions(&self, proofs: &[Stated]) -> Exceptions {
        let mut all = Exceptions::default();
        for proof in proofs {
            let faults = match *proof {
                Stated::Timed(proof) => {
                    let mut exclusions = self.exclusions(proof);
                    exclusions.retain(|exclusion| !all.exclusions.contains(exclusion));
                    all.exclusions.append(&mut exclusions);
                    proof.faults
                }
                Stated::Untimed(proof) => {
                    let mut bounds = proof.conditions.clone();
                    bounds.retain(|bound| !all.bounds.contains(bound));
                    all.bounds.append(&mut bounds);
                    self.setup.space.budget.in_all()
                }
            };
            all.has_races |= self.exposure.has_races(&self.setup, faults);
        }
        all
    }

    /// The same for the verdict's sentence. It names late tasks even where the assumptions rule them out as pauses,
    /// because an author who assumes no pauses has not chosen that bound. Nor has one who states no number of actions.
    pub(super) fn stated_exceptions(&self, proofs: &[Stated]) -> Exceptions {
        let mut all = self.exceptions(proofs);
        let has_tasks = proofs.iter().any(|proof| matches!(proof, Stated::Timed(proof) if proof.has_tasks));
        if has_tasks && !all.exclusions.contains(&Exclusion::StalledTasks) {
            all.exclusions.push(Exclusion::StalledTasks);
        }

        let space = &self.setup.space;
        let is_timed = proofs.iter().any(|proof| matches!(proof, Stated::Timed(_)));
        let has_own_bound = proofs.iter().any(|proof| matches!(proof, Stated::Untimed(proof) if proof.counts_faults));
        if is_timed && !has_own_bound && self.setup.defaults.has_actions() && space.free_actions > 0 {
            let count = space.free_actions;
            let actions = counted(count.into(), "action");
            all.bounds.push(say!("at most {actions}", "最多有 {count} 个动作"));
        }
        all
    }

    /// Those that can affect the design. Only all single faults can show that one cannot.
    fn exclusions(&self, proof: checker::Proof) -> Vec<Exclusion> {
        let mut exclusions = proof.excluded();
        if self.planner.singles.is_complete() {
            exclusions.retain(|exclusion| match exclusion {
                Exclusion::SlowLinks => self.exposure.has_busy_link,
                Exclusion::DiskStalls => self.exposure.has_busy_writer,
                // The model checker names these only if it has seen them.
                Exclusion::Resets | Exclusion::StalledTasks | Exclusion::Drift | Exclusion::Retries(_) => true,
            });
        }
        exclusions
    }
}
