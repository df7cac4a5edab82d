//! The faults that one of two compared runs went without. Its verdict says nothing about them, so a pair, the table of
//! measures and the command line all list them.

use crate::ShownRun;
use crate::difference::Edit;
use faultline_scenario::notation::Notation;
use faultline_scenario::side_by_side::translated;
use faultline_scenario::untriggered::{reason, untriggered};
use faultline_scenario::words::Words;
use faultline_sim::fault::Fault;
use faultline_text::{Text, say};
use std::mem::discriminant;

pub struct Omitted<'a> {
    /// The run in whose terms the fault is written.
    source: &'a ShownRun,
    fault: &'a Fault,
    /// A sentence.
    pub why: Text,
}

impl Omitted<'_> {
    /// The fault as a link has it.
    pub fn notation(&self) -> String {
        Notation::new(self.source.scenario.protocol, &self.source.topology).write(self.fault)
    }

    /// The fault and the reason.
    pub fn sentences(&self) -> Text {
        let fault = Words::new(self.source.scenario.protocol, &self.source.topology).fault(self.fault);
        let why = &self.why;
        say!("Fault not injected: {fault}. {why}", "未注入故障：{}。{}", fault.zh, why.zh)
    }
}

/// The faults that were not injected into `run`, although a reader who sees it beside `other` would assume so.
pub fn omitted<'a>(run: &'a ShownRun, other: &'a ShownRun) -> Vec<Omitted<'a>> {
    let of_other = |fault, why| Omitted { source: other, fault, why };

    // The titles of such runs name a fault that was removed, and a verdict names one that never triggered.
    if run.scenario.shares_names_with(&other.scenario) {
        let why = Text::new("This run does not have that node.", "本次运行中没有该节点。");
        return Edit::between(other, run).orphaned().map(|fault| of_other(fault, why.clone())).collect();
    }

    let carried = translated(other, run.scenario.protocol);
    if carried.scenario.faults == run.scenario.faults {
        let left = carried.left_behind_by(run).into_iter();
        return left.map(|left| of_other(&other.scenario.faults[usize::from(left.fault)], left.why)).collect();
    }

    let mut all = Vec::new();
    for fault in untriggered(run) {
        let reason = reason(run, fault);
        all.push(Omitted {
            source: run,
            fault,
            why: say!("It never triggered: {reason}.", "故障未触发：{reason:#}。"),
        });
    }
    // A link may give each run its own faults, which then correspond only by kind.
    for fault in &other.scenario.faults {
        if run.scenario.faults.iter().all(|own| discriminant(own) != discriminant(fault)) {
            all.push(of_other(fault, Text::new("Only the other run has it.", "只有另一次运行有该故障。")));
        }
    }
    all
}
