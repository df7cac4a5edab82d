//! Which of a proof's exceptions can affect this design. The short verdict names those; the details list them all.

use super::execution::{Execution, Setup};
use super::search::Search;
use crate::checker::Exclusion;
use faultline_program::ProgramNode;
use faultline_program::preemption::is_database;
use faultline_sim::network::NodeSet;
use faultline_sim::trace::{NodeId, StepKind};
use faultline_text::{Text, say};
use std::collections::BTreeSet;

/// A second exception is named only if both together have at most this many words.
const WORDS_MAX: usize = 14;
const RACES: Text = Text::new("races inside SQL statements", "SQL 语句内部的竞争");

/// What the timed runs have shown about the design.
#[derive(Default)]
pub(super) struct Exposure {
    /// Whether a link has carried two messages. Otherwise a slow link is one delay.
    has_busy_link: bool,
    /// Whether a node has had a message or a timeout after a write. Otherwise a disk stall is a pause.
    has_busy_writer: bool,
    /// The nodes that have sent statements to a database.
    database_clients: NodeSet,
}

impl Exposure {
    pub fn of(setup: &Setup, base: &Execution) -> Exposure {
        let mut exposure = Exposure::default();
        exposure.learn(setup, base, true);
        exposure
    }

    /// A run with a known behaviour shows nothing new.
    pub fn learn(&mut self, setup: &Setup, run: &Execution, is_new: bool) {
        if !is_new {
            return;
        }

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

    /// Whether two statements can run at once: they come from two nodes, or from one with several tasks.
    fn has_concurrent_statements(&self, setup: &Setup) -> bool {
        let Some(node) = setup.topology.nodes.first().and_then(|spec| ProgramNode::of(&*spec.node)) else {
            return false;
        };
        let mut clients = setup.injector.nodes().filter(|node| self.database_clients >> node.0 & 1 == 1);
        self.database_clients.count_ones() > 1 || clients.any(|NodeId(client)| !node.system().has_only_main(client))
    }

    fn is_affected_by(&self, exclusion: Exclusion) -> bool {
        match exclusion {
            Exclusion::SlowLinks => self.has_busy_link,
            Exclusion::DiskStalls => self.has_busy_writer,
            // The model checker names these only if it has seen them.
            Exclusion::Resets | Exclusion::Drift | Exclusion::Retries(_) | Exclusion::StalledTasks => true,
        }
    }
}

/// What a proof leaves out, as a phrase.
enum Exception {
    /// It follows "with".
    Bound(Text),
    /// It follows "except for".
    Gap(Text),
}

impl Exception {
    fn words(&self) -> usize {
        let (Exception::Bound(phrase) | Exception::Gap(phrase)) = self;
        phrase.en.split(' ').count()
    }
}

impl Search {
    /// The one or two exceptions to a property's proof that matter most, as a clause that follows the proof's extent. It is
    /// empty if none can affect the design.
    pub(super) fn main_exceptions(&self, index: usize) -> Text {
        let all = self.exceptions(index);
        let (clause, named) = match &all[..] {
            [] => return Text::NONE,
            [first, second, ..] if first.words() + second.words() <= WORDS_MAX => (clause_of_both(first, second), 2),
            [first, ..] => (clause_of(first), 1),
        };
        match all.len() - named {
            0 => clause,
            more => say!("{clause} ({more} more in the details)", "{}（另有 {more} 项见详情）", clause.zh),
        }
    }

    /// Those that need no fault come first, and the rarest faults last.
    fn exceptions(&self, index: usize) -> Vec<Exception> {
        let mut without_faults = Vec::new();
        let mut with_faults = Vec::new();
        if self.exposure.has_concurrent_statements(&self.setup) {
            without_faults.push(Exception::Gap(RACES));
        }

        if let Some(proof) = self.whole_timed_proof(index) {
            let mut exclusions = proof.excluded();
            exclusions.retain(|it| self.exposure.is_affected_by(*it));
            for exclusion in exclusions {
                let gap = Exception::Gap(exclusion.noun());
                match exclusion {
                    Exclusion::Drift => without_faults.insert(0, gap),
                    Exclusion::Retries(_) => with_faults.insert(0, gap),
                    Exclusion::SlowLinks | Exclusion::DiskStalls | Exclusion::Resets | Exclusion::StalledTasks => {
                        with_faults.push(gap)
                    }
                }
            }
        } else if let Some(proof) = self.any_faults_proof(index) {
            with_faults.extend(proof.conditions.iter().cloned().map(Exception::Bound));
        }

        without_faults.append(&mut with_faults);
        without_faults
    }
}

fn clause_of(exception: &Exception) -> Text {
    match exception {
        Exception::Bound(bound) => say!(", with {bound}", "，前提是{bound:#}"),
        Exception::Gap(gap) => say!(", except for {gap}", "，但不包括{gap:#}"),
    }
}

fn clause_of_both(first: &Exception, second: &Exception) -> Text {
    let start = clause_of(first);
    let rest = match (first, second) {
        (Exception::Bound(_), Exception::Bound(bound)) => say!(" and {bound}", "，且{bound:#}"),
        (Exception::Gap(_), Exception::Gap(gap)) => say!(" and {gap}", "和{gap:#}"),
        (_, Exception::Bound(bound)) => say!(", and with {bound}", "，且前提是{bound:#}"),
        (_, Exception::Gap(_)) => clause_of(second),
    };
    say!("{start}{rest}", "{}{}", start.zh, rest.zh)
}
