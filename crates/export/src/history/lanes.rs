//! Lane assignment. Jepsen replaces a process that timed out with a new one, so a long history has hundreds of
//! processes but few at a time. A new process then reuses the lane of a finished one.

use super::COMMAND_LINE;
use faultline_check::linearizable::{History, Keys};
use faultline_sim::trace::NodeId;
use faultline_text::Text;
use faultline_text::say;
use std::collections::BTreeMap;

/// Up to this many processes, each has its own lane, labelled with its number.
const OWN_LANES_MAX: usize = 8;

pub struct Lanes {
    pub names: Vec<String>,
    pub of_process: BTreeMap<u64, NodeId>,
}

impl Lanes {
    /// Fails if there are more concurrent processes than a picture has lanes.
    pub fn of(history: &History<Keys>) -> Result<Lanes, Text> {
        let mut last_step = BTreeMap::new();
        for call in history.calls() {
            last_step.insert(call.process, if call.answer.is_some() { call.returned } else { call.called });
        }
        if last_step.len() <= OWN_LANES_MAX {
            return Ok(Lanes {
                names: last_step.keys().map(|process| format!("p{process}")).collect(),
                of_process: last_step.into_keys().zip((0..).map(NodeId)).collect(),
            });
        }
        let mut taken_until: Vec<u64> = Vec::new();
        let mut of_process = BTreeMap::new();
        for call in history.calls() {
            let Some(until) = last_step.remove(&call.process) else { continue };
            let lane = taken_until.iter().position(|until| *until < call.called).unwrap_or(taken_until.len());
            taken_until.resize(taken_until.len().max(lane + 1), 0);
            taken_until[lane] = until;
            let node = u8::try_from(lane).map_err(|_| {
                say!(
                    "The page shows at most {lane} concurrent clients. {COMMAND_LINE}",
                    "本页最多显示 {lane} 个并发客户端。{}",
                    COMMAND_LINE.zh
                )
            })?;
            of_process.insert(call.process, NodeId(node));
        }
        Ok(Lanes { names: (1..=taken_until.len()).map(|lane| format!("c{lane}")).collect(), of_process })
    }
}
