//! A run under a user's names for its nodes.
//!
//! Its texts are generated again, from a topology that has those names. Whatever is not a text comes from the unedited
//! run, so a name never changes what a picture shows.

use crate::ShownRun;
use crate::story::Story;
use faultline_check::Verdict;
use faultline_protocol::annotation::Annotation;
use faultline_scenario::monitors;
use faultline_sim::driver::Limits;
use faultline_sim::sorted::sort_by_key;
use faultline_sim::topology::Topology;
use faultline_sim::trace::NodeId;
use faultline_text::Text;
use std::sync::{Arc, OnceLock, PoisonError};

/// As [`Topology::renamed`].
pub(crate) type Names = Vec<(NodeId, Text)>;

/// It takes replays, so the unedited run keeps its latest one.
pub(crate) struct Naming {
    /// With the names in its topology and its verdicts. Its story is filled in by [`Naming::run`].
    run: ShownRun,
    beginning: OnceLock<Story>,
}

/// The nodes that the edits rename, with their new names.
fn names(topology: &Topology, edits: &[Annotation]) -> Names {
    let mut names = Names::new();
    for edit in edits {
        if let Annotation::Rename(id, name) = edit
            && let Some(node) = topology.named(id)
        {
            names.retain(|(other, _)| *other != node);
            names.push((node, name.clone()));
        }
    }
    sort_by_key(&mut names, |(node, _)| *node);
    names
}

impl Naming {
    /// `None` if the edits rename none of the run's nodes.
    pub fn of(unedited: &ShownRun, edits: &[Annotation]) -> Option<Arc<Naming>> {
        let names = names(&unedited.topology, edits);
        if names.is_empty() {
            return None;
        }

        let mut latest = unedited.naming.lock().unwrap_or_else(PoisonError::into_inner);
        if latest.as_ref().is_none_or(|naming| naming.run.topology.renamed != names) {
            let mut naming = Naming::new(unedited, names);
            naming.run.run.verdicts = monitors::reworded(&naming.run);
            *latest = Some(Arc::new(naming));
        }
        latest.clone()
    }

    /// Gives a run from the worker the verdicts that it has there under these names.
    pub(crate) fn preset(unedited: &ShownRun, names: Names, verdicts: Vec<Verdict>) {
        let mut naming = Naming::new(unedited, names);
        for (result, verdict) in naming.run.run.verdicts.iter_mut().zip(verdicts) {
            result.verdict = verdict;
        }
        *unedited.naming.lock().unwrap_or_else(PoisonError::into_inner) = Some(Arc::new(naming));
    }

    fn new(unedited: &ShownRun, names: Names) -> Naming {
        let mut run = unedited.bare_copy();
        run.run.topology.renamed = names;
        run.run.scenario.figure_edits = None;
        Naming { run, beginning: OnceLock::new() }
    }

    /// The run without its story, which takes another replay.
    pub fn bare(&self) -> &ShownRun {
        &self.run
    }

    /// The run with the unedited one's story in its own words.
    pub fn run(&self, unedited: &ShownRun) -> &ShownRun {
        self.run.story.get_or_init(|| unedited.story().reworded(&self.run));
        &self.run
    }

    /// The same for the story of a long run's beginning, which ends at these limits.
    pub fn beginning(&self, unedited: &Story, limits: Limits) -> &Story {
        self.beginning.get_or_init(|| {
            let mut start = ShownRun::within(self.run.scenario.clone(), limits);
            start.run.topology.renamed = self.run.topology.renamed.clone();
            unedited.reworded(&start)
        })
    }
}
