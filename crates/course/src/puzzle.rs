//! The puzzle that opens a track: a plausible design, whose property the reader violates with as few faults as possible.
//!
//! Each is a file in `crates/course/puzzles/`. A test checks its solution, and has the model checker verify that fewer
//! faults cannot solve it.

use crate::texts::{ChineseTitles, in_sentence, text};
use faultline_check::Verdict;
use faultline_link::parsing::Read;
use faultline_program::TITLE;
use faultline_scenario::assumed::in_force;
use faultline_scenario::assumptions::breach;
use faultline_scenario::catalogue::Catalogue;
use faultline_scenario::link::Link;
use faultline_scenario::program::{CODE, PATH};
use faultline_scenario::run::Run;
use faultline_scenario::untriggered::{untriggered, warning};
use faultline_scenario::window::long_enough;
use faultline_scenario::words::Words;
use faultline_sim::recorder::Status;
use faultline_sim::trace::NodeId;
use faultline_text::{Language, Text, counted, say};
use serde::{Deserialize, Serialize};

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Puzzle {
    #[serde(deserialize_with = "text")]
    pub title: Text,
    #[serde(deserialize_with = "text")]
    pub brief: Text,
    #[serde(deserialize_with = "text")]
    pub hint: Text,
    #[serde(deserialize_with = "text")]
    pub explanation: Text,
    /// The fewest faults that solve it. Restarts do not count.
    pub fewest: usize,
    /// Such faults, as in a link.
    solution: String,
    /// It has one property.
    program: String,
    chinese: ChineseTitles,
}

/// What the faults in a run achieve.
#[derive(Debug, Serialize)]
pub struct Attempt {
    /// With how many faults the puzzle is solved, if it is.
    pub(crate) solved: Option<usize>,
    pub(crate) headline: Text,
    pub(crate) detail: Text,
}

impl Puzzle {
    pub(crate) fn code(&self, language: Language) -> String {
        self.chinese.translate(&self.program, language)
    }

    /// The run without faults.
    pub fn link(&self, language: Language) -> String {
        let source = format!("{}{TITLE}{}\n", self.code(language), self.title.in_language(language));
        format!("{PATH}?{CODE}={}", faultline_link::packing::pack(&source))
    }

    pub fn solved_link(&self, language: Language) -> Read<Link> {
        let link = Link::read(&format!("{}&{}", self.link(language), self.solution), Catalogue(&[]))?;
        Ok(Link::of(long_enough(link.scenario)))
    }
}

/// The fault menu's default is a crash without an end, after which nothing more can go wrong at that node.
fn restart_advice(run: &Run) -> Option<Text> {
    let nodes = run.scene(run.len().checked_sub(1)?).nodes;
    let node = run.topology.display_name(NodeId(nodes.iter().position(|node| node.status == Status::Down)? as u8));
    Some(say!(
        "{node} stays down. To bring it back, undo the crash and choose the one with a restart.",
        "{node:#}一直没有重启。要让它重启，请撤销这次宕机，改选带重启的那一项。"
    ))
}

impl Attempt {
    /// A fault counts only if the program's assumptions allow it.
    pub(crate) fn of(link: &str, fewest: usize) -> Read<Attempt> {
        let run = Run::of(Link::read(link, Catalogue(&[]))?.scenario);
        let scenario = &run.scenario;
        let words = Words::new(run.scenario.protocol, &run.topology);
        let faults: Vec<_> = scenario.faults.iter().filter(|fault| !fault.is_recovery()).collect();
        let unsolved = |headline, detail| Ok(Attempt { solved: None, headline, detail });
        let assumptions = in_force(scenario, &run.topology);
        if let Some(fault) = faults.iter().find(|fault| breach(&assumptions, fault).is_some()) {
            let fault = words.fault(fault);
            return unsolved(
                Text::new("This puzzle does not allow that fault", "本题不允许注入这个故障"),
                say!("Undo “{fault}”, or start again.", "请撤销“{fault:#}”，或者重新开始。"),
            );
        }
        let count = faults.len();
        let number = counted(count as u64, "fault");
        let number = say!("{number}", "{count} 个故障");
        let listed = in_sentence(scenario.faults.iter().map(|fault| words.fault(fault)));
        let is_violated = run.asked().is_some_and(|result| matches!(result.verdict, Verdict::Violated { .. }));
        match (is_violated, untriggered(&run).next()) {
            (false, _) if count == 0 => {
                unsolved(Text::new("Without faults, the property holds", "没有故障时，性质成立"), Text::NONE)
            }
            (false, missed) => unsolved(
                say!("With {number}, the property still holds", "注入 {number:#}后，性质仍然成立"),
                missed.map(|fault| warning(&run, fault)).or_else(|| restart_advice(&run)).unwrap_or(listed),
            ),
            (true, _) => {
                let headline = if count <= fewest {
                    say!("Solved with {number}, the fewest possible", "挑战成功：用了 {number:#}，已是最少")
                } else {
                    say!(
                        "Solved with {number}. It can be done with {fewest}",
                        "挑战成功：用了 {number:#}，最少只需 {fewest} 个"
                    )
                };
                Ok(Attempt { solved: Some(count), headline, detail: listed })
            }
        }
    }
}
