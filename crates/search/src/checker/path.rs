//! A path of the model checker in words, for a violation that has no timed run to show.

use super::replay::{Cue, Script};
use super::space::Space;
use faultline_check::Property;
use faultline_lang::{Body, limits};
use faultline_program::{Item, ProgramNode};
use faultline_scenario::words::Words;
use faultline_sim::fault::{Fault, InjectionPoint};
use faultline_sim::name::MessageName;
use faultline_sim::schedule::Scheduled;
use faultline_text::{Text, say};

/// Of a longer path, the middle is left out.
const STEPS_MAX: usize = 60;

/// Its numbered steps. A fault that interrupts a handler or affects a message has no step of its own, and comes first.
pub(super) fn described(script: &Script, space: &Space, property: &Property) -> Vec<Text> {
    let words = Words::new(space.scenario.protocol, &space.topology);
    let mut steps = Vec::new();
    for (index, fault) in script.faults.iter().enumerate() {
        if !script.cues.iter().any(|cue| matches!(cue, Cue::Begin(own, _) if *own == index)) {
            steps.push(beginning(fault, &words, space));
        }
    }
    for cue in &script.cues {
        match *cue {
            // A fault that interrupts a write names it.
            Cue::Event(Scheduled::Syncs(_)) if space.is_program() => {}
            Cue::Event(event @ Scheduled::Arrives(message)) => {
                let delivery = happening(event, &words, space);
                steps.push(match contents(script, message) {
                    Some(contents) => say!("{delivery}: {contents}", "{}：{}", delivery.zh, contents.zh),
                    None => delivery,
                });
            }
            Cue::Event(event) => steps.push(happening(event, &words, space)),
            Cue::Begin(index, _) => steps.push(beginning(&script.faults[index], &words, space)),
            Cue::End(index, _) => steps.extend(ending(&script.faults[index], space)),
            Cue::Start(_) | Cue::Blocked(_) | Cue::Instant => {}
        }
    }

    steps.extend(outcome(script, space, property));

    let omitted = STEPS_MAX / 2..steps.len().saturating_sub(STEPS_MAX / 2);
    let mut numbered = Vec::new();
    for (index, step) in steps.iter().enumerate() {
        let number = index + 1;
        if !omitted.contains(&index) {
            numbered.push(say!("({number}) {step}.", "（{number}）{}。", step.zh));
        } else if index == omitted.start {
            numbered.push(Text::new("…", "……"));
        }
    }
    numbered
}

/// The values in a program's message, and the line of a request.
fn contents(script: &Script, name: MessageName) -> Option<Text> {
    let (_, payload) = script.payloads.iter().find(|(own, _)| *own == name)?;
    let message = Item::message(&**payload)?;
    let system = ProgramNode::of(&**script.nodes.first()?)?.system();
    let values = system.content(message, name.to.0);
    match message.body {
        Body::Request { line: line @ 1.., .. } => {
            let method = system.module.name(message.method);
            Some(say!("{method}({values}) from line {line}", "第 {line} 行的 {method}({values})"))
        }
        _ => (!values.is_empty()).then(|| say!("{values}", "{values}")),
    }
}

/// Why a program's property is false where the path ends.
fn outcome(script: &Script, space: &Space, property: &Property) -> Option<Text> {
    let nodes: Vec<&ProgramNode> = script.nodes.iter().map(|node| ProgramNode::of(&**node)).collect::<Option<_>>()?;
    let system = nodes.first()?.system();
    let declared = &space.scenario.protocol.properties()[..system.module.properties.len()];
    let index = declared.iter().position(|it| it.id == property.id)?;

    let snapshot = |node| nodes[usize::from(node)].snapshot();
    let why = system.evaluate(index, &snapshot, &mut { limits::STEPS }).err()?.why;
    Some(say!("Now {why}", "此时{}", why.zh))
}

fn happening(event: Scheduled, words: &Words, space: &Space) -> Text {
    let name = |node| space.topology.display_name(node);
    match event {
        Scheduled::Arrives(message) => {
            let message = words.message(&message);
            say!("Delivery of {message}", "投递{message:#}")
        }
        Scheduled::Fires { node, kind, subject } => {
            let node = name(node);
            let timer = words.named(kind, subject);
            say!("Timer {timer} fires at {node}", "{node:#}的定时器{timer:#}触发")
        }
        Scheduled::Syncs(node) => {
            let node = name(node);
            say!("An fsync completes at {node}", "{node:#}完成刷盘")
        }
        Scheduled::Disconnects { node, peer } => {
            let [node, peer] = [node, peer].map(name);
            say!("{node} notices that {peer} is disconnected", "{node:#}发现{peer:#}已断开")
        }
        Scheduled::Breaks { one, other } => {
            let [one, other] = [one, other].map(name);
            say!("The connection between {one} and {other} times out", "{one:#}与{other:#}的连接超时")
        }
    }
}

/// A path gives its faults an order, but no times or lengths.
fn beginning(fault: &Fault, words: &Words, space: &Space) -> Text {
    let what = match fault {
        Fault::Choose { .. } if fault.lateness().is_some() => {
            return Text::new("A background task starts late", "后台任务延迟启动");
        }
        Fault::Choose { .. } => return words.fault(fault),
        Fault::CustomFault { key, arguments, .. } => words.custom_fault(key, arguments),
        _ => fault.kind().map_or(Text::NONE, |kind| kind.name(1)),
    };
    let target = match (fault, fault.message(), fault.node()) {
        (Fault::Partition { groups, .. }, ..) => {
            let sides = groups.iter().map(|side| Text::list(side.iter().map(|it| space.topology.display_name(*it))));
            sides.reduce(|all, next| say!("{all} | {next}", "{} | {}", all.zh, next.zh)).unwrap_or(Text::NONE)
        }
        (Fault::Reset { one, other, .. }, ..) => Text::list([one, other].map(|it| space.topology.display_name(*it))),
        (_, Some(message), _) => words.message(&message),
        (.., node) => node.map_or(Text::NONE, |node| space.topology.display_name(node)),
    };
    match fault.injection_point() {
        None | Some(InjectionPoint::At(_)) => say!("Injected: {what} ({target})", "注入：{what:#}（{}）", target.zh),
        Some(point) => {
            let when = words.when(&point);
            say!("Injected: {what} ({target}, {when})", "注入：{what:#}（{}，{}）", target.zh, when.zh)
        }
    }
}

/// `None` for a message's fault, which ends with its delivery.
fn ending(fault: &Fault, space: &Space) -> Option<Text> {
    let node = fault.node().map_or(Text::NONE, |node| space.topology.display_name(node));
    match fault {
        Fault::Crash { .. } | Fault::PowerLoss { .. } => Some(say!("{node} restarts", "{node:#}重启")),
        Fault::Pause { .. } => Some(say!("{node} resumes", "{node:#}恢复运行")),
        Fault::Partition { .. } => Some(Text::new("The partition heals", "网络分区恢复")),
        _ => None,
    }
}
