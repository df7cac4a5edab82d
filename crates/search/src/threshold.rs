//! Shortens a counterexample's faults, and says how long each must last.

use crate::counterexample::{Found, Trial};
use faultline_scenario::words::span;
use faultline_sim::fault::Fault;
use faultline_sim::time::{Span, TICK};
use faultline_text::{Text, say};

/// The durations that are tried first, in milliseconds: up to 30 days.
const LADDER_MILLIS: [u64; 22] = [
    1,
    10,
    50,
    100,
    200,
    500,
    1_000,
    2_000,
    5_000,
    10_000,
    30_000,
    60_000,
    120_000,
    300_000,
    600_000,
    1_800_000,
    3_600_000,
    7_200_000,
    21_600_000,
    86_400_000,
    604_800_000,
    2_592_000_000,
];
/// How many longer durations confirm that a threshold is one.
const SAMPLES_MAX: usize = 4;

/// A fault's duration, if it has one, and the noun for it.
pub(crate) fn duration(fault: &Fault) -> Option<(Span, Text)> {
    Some(match *fault {
        Fault::Pause { lasting, .. } => (lasting, Text::new("pause", "停顿")),
        Fault::Partition { lasting: Some(lasting), .. } => (lasting, Text::new("partition", "网络分区")),
        Fault::Delay { by, .. } | Fault::SlowLink { by, .. } => (by, Text::new("delay", "延迟")),
        Fault::Duplicate { after, .. } => (after, Text::new("delay of the duplicate", "重复消息的延迟")),
        Fault::ClockJump { by_micros, .. } => {
            (Span::micros(by_micros.unsigned_abs()), Text::new("clock jump", "时钟跳变"))
        }
        _ => (fault.lateness()?, Text::new("delay before the task starts", "任务启动延迟")),
    })
}

pub(crate) fn with_duration(faults: &[Fault], index: usize, duration: Span) -> Vec<Fault> {
    let mut faults = faults.to_vec();
    match &mut faults[index] {
        Fault::Pause { lasting: span, .. }
        | Fault::Delay { by: span, .. }
        | Fault::SlowLink { by: span, .. }
        | Fault::Duplicate { after: span, .. } => *span = duration,
        Fault::Partition { lasting, .. } => *lasting = Some(duration),
        Fault::Choose { pick, .. } => pick.option = duration.as_micros(),
        Fault::ClockJump { by_micros, .. } => *by_micros = by_micros.signum() * duration.as_micros() as i64,
        _ => {}
    }
    faults
}

/// The shortest round duration up to `most` that violates, and the round one below it, which does not.
fn bisect(most: Span, violates: &dyn Fn(Span) -> bool) -> Option<(Span, Span)> {
    let ladder = LADDER_MILLIS.into_iter().take_while(|millis| Span::millis(*millis) < most);
    let rungs: Vec<u64> = ladder.chain([most.as_micros().div_ceil(1_000)]).collect();
    let rung = rungs.iter().position(|millis| violates(Span::millis(*millis)))?;
    let below = rung.checked_sub(1).map_or(0, |rung| rungs[rung]);

    let unit = [3_600_000, 60_000, 1_000, 100, 10].into_iter().find(|unit| unit * 10 <= below).unwrap_or(1);
    let mut low = below / unit;
    let mut high = rungs[rung].div_ceil(unit);
    while high - low > 1 {
        let middle = low.midpoint(high);
        if violates(Span::millis(middle * unit)) { high = middle } else { low = middle }
    }
    Some((Span::millis(rungs[rung].min(high * unit)), Span::millis(low * unit)))
}

/// The counterexample with its faults as short as they can be, and the sentence about their thresholds. `longest` is the
/// duration that outlasts every timeout. `is_fixed` tells the faults that only shape the workload.
pub(crate) fn shortened(
    trial: &Trial,
    found: Found,
    longest: Span,
    is_fixed: &dyn Fn(&Fault) -> bool,
) -> (Found, Option<Text>) {
    let property = found.property;
    let mut faults = found.added.clone();
    let mut bounds = Vec::new();
    for index in (0..faults.len()).filter(|index| !is_fixed(&found.added[*index])) {
        let is_permanent = matches!(faults[index], Fault::Partition { lasting: None, .. });
        let start = if is_permanent { with_duration(&faults, index, longest) } else { faults.clone() };
        let Some((most, noun)) = duration(&start[index]) else { continue };

        let violates = |duration| trial.violates(&with_duration(&faults, index, duration), property);
        let Some((enough, below)) = bisect(most, &violates) else { continue };
        let is_sharp = below > Span::ZERO && violates(below + TICK);
        faults = with_duration(&faults, index, enough.min(most));
        bounds.push((index, noun, enough.min(most), is_sharp.then_some(below)));
    }

    let shorter = if faults == found.added { Some(found.clone()) } else { trial.shown(faults.clone(), property) };
    let Some(shorter) = shorter else { return (found, None) };

    // Bisection assumes that a longer fault violates the property too. A few samples test that, but do not prove it.
    let clause = |(index, noun, enough, above): (usize, Text, Span, Option<Span>)| {
        let longer = LADDER_MILLIS.into_iter().map(Span::millis).filter(|longer| enough < *longer && *longer < longest);
        let mut samples = longer.take(SAMPLES_MAX - 1).chain([longest.max(enough + enough)]);
        let is_monotonic = samples.all(|it| trial.prolonged(it).violates(&with_duration(&faults, index, it), property));
        match (is_monotonic, above.map(span), span(enough)) {
            (true, Some(bound), _) => say!("any {noun} over {bound}", "任何超过 {bound} 的{noun:#}"),
            (true, None, bound) => say!("any {noun} of {bound} or more", "任何不短于 {bound} 的{noun:#}"),
            (false, _, bound) => {
                say!("a {noun} of {bound} (not every longer one)", "{bound} 的{noun:#}（更长的不一定）")
            }
        }
    };
    let clauses = (!bounds.is_empty()).then(|| Text::list(bounds.into_iter().map(clause)));
    (shorter, clauses.map(|clauses| say!("Threshold: {clauses}.", "触发阈值：{clauses:#}。")))
}
