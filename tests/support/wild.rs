//! Random scenarios for any protocol: parameters, seeds and faults. Faults are derived from an actual run, so most of
//! them trigger.

use faultline_protocol::{ParameterKind, Protocol, Value};
use faultline_scenario::Scenario;
use faultline_scenario::run::Run;
use faultline_sim::driver::Limits;
use faultline_sim::fault::{Fault, InjectionPoint};
use faultline_sim::name::Anchor;
use faultline_sim::time::{Instant, Span};
use faultline_sim::trace::{NodeId, Trace};
use proptest::prelude::*;

/// Limits that keep a run to a few milliseconds.
pub const LIMITS: Limits = Limits { events_max: 2_000, events_per_instant_max: 500 };

/// The random inputs of one fault. Each is taken modulo the number of options.
pub type Picks = [u32; 6];

/// Each parameter is randomised with probability 1/3. Numbers stay within ten of their minimum.
pub fn any_scenario(protocol: &'static dyn Protocol, seed: u64, picks: &[u32]) -> Scenario {
    let mut scenario = Scenario { seed, ..Scenario::of(protocol) };
    for (parameter, pick) in protocol.parameters().iter().zip(picks) {
        let changed = pick % 3 == 0;
        let pick = u64::from(pick / 3);
        let value = match &parameter.kind {
            ParameterKind::Number { minimum, maximum, .. } => {
                Value::Number(minimum + (pick % (u64::from(maximum - minimum).min(10) + 1)) as u32)
            }
            ParameterKind::Time { minimum, maximum, default } => {
                // From a quarter of the default to four times the default: longer durations only add idle time.
                let micros = default.as_micros() / 4 + pick % (default.as_micros() * 4 + 1);
                Value::Time(Span::micros(micros.clamp(minimum.as_micros(), maximum.as_micros())))
            }
            ParameterKind::Choice(choices) => Value::Choice(choices[pick as usize % choices.len()].key),
        };
        if changed {
            let before = scenario.values.clone();
            scenario.values.set(parameter.key, value);
            if protocol.conflict(&scenario.values).is_some() {
                scenario.values = before;
            }
        }
    }
    scenario
}

/// A random fault that is likely to trigger in this run.
pub fn any_fault(run: &Run, picks: Picks) -> Option<Fault> {
    let [kind, who, when, how, long, key] = picks;
    let trace = &run.trace;
    let topology = &run.topology;
    let node = NodeId((who as usize % topology.nodes.len()) as u8);
    let end = trace.end().as_micros().max(1_000);
    let at = Instant::from_micros(u64::from(when) * 1_000 % end);
    // Half last about one message latency, the others up to the whole run.
    let scale = if long % 2 == 0 { topology.base_latency.as_micros() * 4 } else { end };
    let lasting = Span::micros(u64::from(long) * 997 % scale.max(1));
    let (node, injection_point) = match anchor(trace, when) {
        Some(context) if how % 3 == 0 => (context.node(), InjectionPoint::Before(context)),
        Some(context) if how % 3 == 1 => (context.node(), InjectionPoint::After(context)),
        _ => (node, InjectionPoint::At(at)),
    };
    let sent = trace.messages.get(when as usize % trace.messages.len().max(1));
    let message = sent.map(|message| message.name);
    let other = NodeId(((u32::from(node.0) + 1 + key) as usize % topology.nodes.len()) as u8);
    let ever = (how % 5 > 0).then_some(lasting);
    Some(match kind % 13 {
        0 | 1 => Fault::Crash { node, injection_point },
        2 | 3 => Fault::Restart { node, injection_point: InjectionPoint::At(at) },
        4 => Fault::PowerLoss { node, injection_point, kept: long % 3 },
        5 => Fault::Pause { node, injection_point, lasting },
        6 => {
            let mut groups = vec![Vec::new(); 2 + (key % 2) as usize];
            for index in 0..topology.nodes.len() {
                // Some nodes are in no group.
                let side = (who.rotate_right(2 * index as u32) & 3) as usize;
                if let Some(group) = groups.get_mut(side) {
                    group.push(NodeId(index as u8));
                }
            }
            groups.retain(|group| !group.is_empty());
            if groups.len() < 2 {
                return None;
            }
            Fault::Partition { groups, one_way: how % 2 == 0, at, lasting: ever }
        }
        // A connection does not drop a single message.
        7 if sent?.connected && message?.from != message?.to => Fault::reset(message?.from, message?.to, sent?.due),
        7 => Fault::Drop { message: message? },
        8 => Fault::Duplicate { message: message?, after: lasting },
        9 => Fault::Delay { message: message?, by: lasting },
        10 => Fault::SlowLink { from: node, to: other, at, lasting: ever, by: Span::micros(lasting.as_micros() / 4) },
        11 if key % 2 == 0 => {
            let by_micros = lasting.as_micros() as i64;
            Fault::ClockJump { node, injection_point, by_micros: if how % 2 == 0 { by_micros } else { -by_micros } }
        }
        11 => Fault::ClockRate { node, injection_point, error_ppm: (long % 1_000_001) as i32 - 500_000 },
        _ => {
            let declared = run.scenario.protocol.custom_faults();
            let custom_fault = declared.get(key as usize % declared.len().max(1))?;
            let node =
                (0..topology.nodes.len() as u8).map(NodeId).find(|node| (custom_fault.applies)(*node, topology))?;
            let number = |minimum: u32, maximum: u32| minimum + long % (maximum - minimum).clamp(1, 8);
            let arguments =
                custom_fault.arguments.iter().map(|argument| number(argument.minimum, argument.maximum)).collect();
            let injection_point =
                if is_at_instant(node, &injection_point) { injection_point } else { InjectionPoint::At(at) };
            Fault::CustomFault { node, injection_point, key: custom_fault.key, arguments }
        }
    })
}

fn is_at_instant(node: NodeId, place: &InjectionPoint) -> bool {
    match place {
        InjectionPoint::At(_) => true,
        InjectionPoint::Before(context) | InjectionPoint::After(context) => context.node() == node,
    }
}

/// The first step at or after `from` that a fault can be anchored to.
fn anchor(trace: &Trace, from: u32) -> Option<Anchor> {
    let from = from as usize % trace.steps.len().max(1);
    trace.steps[from..].iter().find_map(|step| trace.anchor(step.kind))
}

/// Adds one fault per set of picks, each derived from the run under the previous faults.
pub fn with_faults(mut scenario: Scenario, picks: &[Picks]) -> Scenario {
    for picks in picks {
        let run = Run::within(scenario.clone(), LIMITS);
        scenario.faults.extend(any_fault(&run, *picks));
    }
    scenario
}

pub fn any_picks() -> impl Strategy<Value = Picks> {
    any::<Picks>()
}

/// The configuration of all property tests. Failures are printed, not persisted.
pub fn cases(cases: u32) -> ProptestConfig {
    ProptestConfig { cases, failure_persistence: None, max_shrink_iters: 200, ..ProptestConfig::default() }
}
