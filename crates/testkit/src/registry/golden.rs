//! Golden traces: the recorded run of every scenario. They have no display text, so a change of wording leaves them as they are.

use crate::{is_blessing, runs};
use faultline_check::Verdict;
use faultline_figure::ShownRun;
use faultline_scenario::catalogue::Catalogue;
use faultline_scenario::notation::Notation;
use faultline_scenario::run::PropertyVerdict;
use faultline_scenario::transcript::{describe_event, write_ending};
use faultline_scenario::untriggered::untriggered;
use faultline_sim::trace::Step;
use std::fs;
use std::path::{Path, PathBuf};

/// Nobody reads the diff of a longer run, so only its verdicts and its digest are recorded.
const EVENTS_MAX: u32 = 150;

pub fn folder() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../../tests/golden")
}

fn golden_trace(run: &ShownRun) -> String {
    let event = |event| {
        let Step { at, node, .. } = run.trace.event(event);
        format!("{at} {} {}", run.topology.name(node), describe_event(run, event))
    };
    let verdict = |PropertyVerdict { property, verdict, .. }: &PropertyVerdict| match verdict {
        Verdict::Violated { at, .. } => format!("violated {} at event {at}", property.id),
        other => format!("{} {}", other.word(), property.id),
    };
    let notation = Notation::new(run.scenario.protocol, &run.topology);

    let mut lines = vec![format!("model {}", run.scenario.protocol.version())];
    if run.len() <= EVENTS_MAX {
        lines.extend((0..run.len()).map(event));
    }
    lines.extend(run.verdicts.iter().map(verdict));
    lines.extend(untriggered(run).map(|fault| format!("untriggered {}", notation.write(fault))));

    let mut text = lines.join("\n") + "\n";
    write_ending(run, &mut text).unwrap();
    text
}

/// `FAULTLINE_BLESS=1` rewrites the golden traces. Read the diff before committing it.
pub fn golden_traces_match(catalogue: Catalogue) {
    let mut differing = Vec::new();
    for (listed, run) in runs(catalogue) {
        let name = format!("{}.txt", listed.scenario_spec.id);
        let path = folder().join(&name);
        let recorded = fs::read_to_string(&path).unwrap_or_default();
        let now = golden_trace(run);
        if recorded == now {
            continue;
        }
        if is_blessing() {
            fs::write(&path, now).unwrap();
        } else {
            let same = recorded.lines().zip(now.lines()).take_while(|(recorded, now)| recorded == now).count();
            differing.push(format!("{name}, line {}: {}", same + 1, now.lines().nth(same).unwrap_or("(ends)")));
        }
    }
    assert!(differing.is_empty(), "FAULTLINE_BLESS=1 rewrites these:\n{}", differing.join("\n"));
}
