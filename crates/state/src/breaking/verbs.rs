//! The fault menu: the faults that can be injected at a target.

use crate::selection::{Sweep, Target};
use crate::{PlayerState, ScenarioEdit};
use faultline_protocol::{ArgumentKind, disk};
use faultline_scenario::window::outlasting;
use faultline_scenario::words::span;
use faultline_sim::disk::{RESUME, STALL};
use faultline_sim::fault::{Fault, InjectionPoint};
use faultline_sim::payload::Subject;
use faultline_sim::recorder::Status;
use faultline_sim::time::{Instant, Span, TICK};
use faultline_sim::trace::{EventIndex, MessageIndex, NodeId, StepKind};
use faultline_text::Text;
use faultline_text::say;

/// A menu item and the edit that it applies.
#[derive(Clone)]
pub struct Verb {
    pub name: Text,
    pub change: ScenarioEdit,
}

impl Verb {
    /// Whether the menu lists it at once, and not under "More faults".
    pub fn is_common(&self) -> bool {
        let ScenarioEdit::Add(faults) = &self.change else { return true };
        match faults.first() {
            Some(Fault::Partition { one_way, .. }) => !one_way,
            Some(Fault::CustomFault { key, .. }) => *key != STALL,
            Some(
                Fault::PowerLoss { .. }
                | Fault::SlowLink { .. }
                | Fault::ClockJump { .. }
                | Fault::ClockRate { .. }
                | Fault::Reset { .. },
            ) => false,
            _ => true,
        }
    }
}

fn verb(name: Text, fault: Fault) -> Verb {
    Verb { name, change: ScenarioEdit::Add(vec![fault]) }
}

/// The fault durations on offer: multiples of the base latency, then one that exceeds every timeout.
pub fn durations(player: &PlayerState) -> [Span; DURATIONS] {
    let [first, second, third, fourth] = [5, 20, 100, 1_000].map(|times| player.run.topology.base_latency.times(times));
    [first, second, third, fourth, outlasting(&player.run.scenario).max(fourth.times(10))]
}

/// The number of [`durations`].
pub const DURATIONS: usize = 5;

const CLOCK_JUMP: Span = Span::seconds(30);
/// Clock drift, in parts per million.
const RATE_ERROR_PPM: i32 = 100_000;

/// The menu for a target. Node faults are injected at `place` and last for `lasting`, or forever.
pub fn verbs(player: &PlayerState, target: Target, point: InjectionPoint, lasting: Option<Span>) -> Vec<Verb> {
    match target {
        Target::Message(message) => of_message(player, message),
        Target::Node { node, event } => of_node(player, node, event, point, lasting),
    }
}

fn of_message(player: &PlayerState, message: MessageIndex) -> Vec<Verb> {
    let sent = player.run.trace.message(message);
    let base = player.run.topology.base_latency;
    let mut verbs: Vec<Verb> = removals(player, |fault| fault.message() == Some(sent.name));
    if !sent.connected {
        verbs.push(verb(Text::new("Drop", "丢弃"), Fault::Drop { message: sent.name }));
    }
    // A program's timeouts are usually seconds long.
    let long = player.run.scenario.own_source().map(|_| durations(player)[DURATIONS - 1]);
    for by in [base.times(4), base.times(40)].into_iter().chain(long) {
        let delay = span(by);
        verbs.push(verb(say!("Delay by {delay}", "延迟 {delay}"), Fault::Delay { message: sent.name, by }));
    }
    if !sent.connected {
        verbs.push(verb(
            Text::new("Duplicate", "重复投递"),
            Fault::Duplicate { message: sent.name, after: base.times(2) },
        ));
    }
    let from = sent.name.from;
    let to = sent.name.to;
    let at = player.run.trace.steps[sent.sent as usize].at;
    let from_name = player.run.topology.display_name(from);
    let to_name = player.run.topology.display_name(to);
    if sent.connected {
        // Timed faults precede the events of their instant, and the message must be on its way.
        verbs.push(verb(Text::new("Reset the connection", "重置连接"), Fault::reset(from, to, at + TICK)));
    }
    let by = base.times(4);
    verbs.push(verb(
        say!("Slow the link from {from_name} to {to_name}", "链路变慢：{from_name:#} → {to_name:#}"),
        Fault::SlowLink { from, to, at, lasting: None, by },
    ));
    verbs.push(verb(
        say!("One-way partition: {from_name} → {to_name}", "单向分区：{from_name:#} → {to_name:#}"),
        Fault::Partition { groups: vec![vec![from], vec![to]], one_way: true, at, lasting: None },
    ));
    verbs
}

/// Items that remove the faults already injected at the target.
fn removals(player: &PlayerState, affects: impl Fn(&Fault) -> bool) -> Vec<Verb> {
    let faults = player.run.scenario.faults.iter().enumerate().filter(|(_, fault)| affects(fault));
    let words = faultline_scenario::words::Words::new(player.run.scenario.protocol, &player.run.topology);
    faults
        .map(|(index, fault)| {
            let fault = words.fault(fault);
            Verb { name: say!("Remove: {fault}", "删除：{fault:#}"), change: ScenarioEdit::Remove(index) }
        })
        .collect()
}

/// The time of a place in the current run.
fn instant(player: &PlayerState, event: EventIndex, point: InjectionPoint) -> Instant {
    match point {
        InjectionPoint::At(at) => at,
        InjectionPoint::Before(_) | InjectionPoint::After(_) => player.run.trace.event(event).at,
    }
}

fn of_node(
    player: &PlayerState,
    node: NodeId,
    event: EventIndex,
    point: InjectionPoint,
    lasting: Option<Span>,
) -> Vec<Verb> {
    let at = instant(player, event, point);
    let is_down = player.run.sketch(event).nodes[node.index()].status == Status::Down;
    let others: Vec<NodeId> =
        (0..player.run.topology.nodes.len() as u8).map(NodeId).filter(|other| *other != node).collect();
    let mut verbs = removals(player, |fault| fault.node() == Some(node));
    // An outage with a duration ends in a restart.
    let down = |outage: Fault, lasting: Option<Span>| {
        let restart = lasting.map(|lasting| Fault::Restart { node, injection_point: InjectionPoint::At(at + lasting) });
        ScenarioEdit::Add([outage].into_iter().chain(restart).collect())
    };
    if is_down {
        verbs.insert(
            0,
            verb(Text::new("Restart", "重启"), Fault::Restart { node, injection_point: InjectionPoint::At(at) }),
        );
    } else {
        let crash = |name, lasting| Verb { name, change: down(Fault::Crash { node, injection_point: point }, lasting) };
        verbs.push(crash(Text::new("Crash", "宕机"), lasting));
        if lasting.is_none() {
            let outage = durations(player)[DURATIONS - 2];
            let duration = span(outage);
            verbs.push(crash(say!("Crash, restart after {duration}", "宕机，{duration} 后重启"), Some(outage)));
        }
        let power_loss = Fault::PowerLoss { node, injection_point: point, kept: 0 };
        verbs.push(Verb { name: Text::new("Power loss", "断电"), change: down(power_loss, lasting) });
        // An endless pause would be a crash, so use the longest duration instead.
        let paused = lasting.unwrap_or(durations(player)[DURATIONS - 1]);
        let duration = span(paused);
        verbs.push(verb(
            say!("Pause for {duration}", "停顿 {duration}（如 GC）"),
            Fault::Pause { node, injection_point: point, lasting: paused },
        ));
    }
    let groups = vec![vec![node], others.clone()];
    verbs.push(verb(
        Text::new("Isolate (partition)", "隔离（网络分区）"),
        Fault::Partition { groups: groups.clone(), one_way: false, at, lasting },
    ));
    verbs.push(verb(
        Text::new("Block outbound messages", "单向分区（只收不发）"),
        Fault::Partition { groups, one_way: true, at, lasting },
    ));
    let by = player.run.topology.base_latency.times(4);
    let slow = |(from, to)| Fault::SlowLink { from, to, at, lasting, by };
    let links = others.iter().flat_map(|other| [(node, *other), (*other, node)]).map(slow).collect();
    verbs.push(Verb { name: Text::new("Slow network", "网络变慢"), change: ScenarioEdit::Add(links) });
    if !is_down {
        verbs.extend(resets(player, node, at));
    }
    verbs.extend(custom_faults(player, node, event, point));
    if !is_down {
        verbs.extend(disk_verbs(player, node, point, lasting.map(|lasting| at + lasting)));
        verbs.extend(clocks(node, point));
    }
    verbs
}

/// A reset of each connection that the node has used before this instant.
fn resets(player: &PlayerState, node: NodeId, at: Instant) -> Vec<Verb> {
    let trace = &player.run.trace;
    let mut peers = Vec::new();
    for message in trace.messages.iter().take_while(|it| trace.steps[it.sent as usize].at < at) {
        let name = message.name;
        let peer = if name.from == node { name.to } else { name.from };
        if message.connected && [name.from, name.to].contains(&node) && peer != node && !peers.contains(&peer) {
            peers.push(peer);
        }
    }

    let mut verbs = Vec::new();
    for peer in peers {
        let name = player.run.topology.display_name(peer);
        verbs.push(verb(say!("Reset the connection to {name}", "重置与{name:#}的连接"), Fault::reset(node, peer, at)));
    }
    verbs
}

/// A disk stall that lasts until `ends`, or forever; and the end of a stall, if the scenario has one at this node.
fn disk_verbs(
    player: &PlayerState,
    node: NodeId,
    point: InjectionPoint,
    ends: Option<Instant>,
) -> impl Iterator<Item = Verb> {
    let fault = move |key, point| Fault::CustomFault { node, injection_point: point, key, arguments: Vec::new() };
    let is_stall = |known: &Fault| known.at_point(point) == Some(fault(STALL, point));
    let has_stall = player.run.scenario.faults.iter().any(is_stall);
    let here = disk::CUSTOM_FAULTS.iter().filter(move |known| (known.applies)(node, &player.run.topology));
    here.filter(move |known| known.key == STALL || has_stall).map(move |known| {
        let resume = ends.filter(|_| known.key == STALL).map(|ends| fault(RESUME, InjectionPoint::At(ends)));
        let faults = [fault(known.key, point)].into_iter().chain(resume).collect();
        Verb { name: known.name.clone(), change: ScenarioEdit::Add(faults) }
    })
}

fn clocks(node: NodeId, point: InjectionPoint) -> Vec<Verb> {
    let by = CLOCK_JUMP.as_micros() as i64;
    vec![
        verb(
            Text::new("Clock jump: +30 s", "时钟向前跳变 30 s"),
            Fault::ClockJump { node, injection_point: point, by_micros: by },
        ),
        verb(
            Text::new("Clock jump: −30 s", "时钟回拨 30 s"),
            Fault::ClockJump { node, injection_point: point, by_micros: -by },
        ),
        verb(
            Text::new("Clock drift: 10% fast", "时钟漂移：快 10%"),
            Fault::ClockRate { node, injection_point: point, error_ppm: RATE_ERROR_PPM },
        ),
        verb(
            Text::new("Clock drift: 10% slow", "时钟漂移：慢 10%"),
            Fault::ClockRate { node, injection_point: point, error_ppm: -RATE_ERROR_PPM },
        ),
    ]
}

/// The protocol's own custom faults for the node, with arguments taken from the event.
fn custom_faults(player: &PlayerState, node: NodeId, event: EventIndex, point: InjectionPoint) -> Vec<Verb> {
    let subject = subject_at(player, event).0.max(1);
    let declared = player.run.scenario.protocol.custom_faults().iter();
    let here = declared.filter(|custom_fault| (custom_fault.applies)(node, &player.run.topology));
    here.map(|custom_fault| {
        let argument = |argument: &faultline_protocol::Argument| match argument.kind {
            ArgumentKind::Subject => subject.clamp(argument.minimum, argument.maximum),
            ArgumentKind::Number => argument.minimum,
        };
        let arguments = custom_fault.arguments.iter().map(argument).collect();
        verb(
            custom_fault.name.clone(),
            Fault::CustomFault { node, injection_point: point, key: custom_fault.key, arguments },
        )
    })
    .collect()
}

/// The transaction, key or slot that an event is about.
fn subject_at(player: &PlayerState, event: EventIndex) -> Subject {
    let trace = &player.run.trace;
    let of = |kind| match kind {
        StepKind::Deliver(message) | StepKind::Send(message) => trace.message(message).name.subject,
        StepKind::Fire(local) | StepKind::Durable(local) | StepKind::Write(local) => trace.local(local).name.subject,
        _ => Subject::NONE,
    };
    trace.steps_of(event).iter().map(|step| of(step.kind)).find(|subject| *subject != Subject::NONE).unwrap_or_default()
}

/// The menu for a time span selected by dragging.
pub fn of_sweep(player: &PlayerState, sweep: &Sweep) -> Vec<Verb> {
    let name = |node: &NodeId| player.run.topology.display_name(*node);
    match sweep {
        Sweep::Along { node, from, to } => {
            let node = *node;
            let point = InjectionPoint::At(*from);
            let lasting = to.since(*from);
            let duration = span(lasting);
            let down = vec![
                Fault::Crash { node, injection_point: point },
                Fault::Restart { node, injection_point: InjectionPoint::At(*to) },
            ];
            vec![
                verb(
                    say!("Pause for {duration}", "停顿 {duration}"),
                    Fault::Pause { node, injection_point: point, lasting },
                ),
                Verb { name: say!("Crash for {duration}", "宕机 {duration}"), change: ScenarioEdit::Add(down) },
            ]
        }
        Sweep::Across { sides: [one, other], from, to } => {
            let lasting = Some(to.since(*from));
            let partition = |groups: [&Vec<NodeId>; 2], one_way| Fault::Partition {
                groups: groups.map(Clone::clone).to_vec(),
                one_way,
                at: *from,
                lasting,
            };
            let list = |side: &Vec<NodeId>| Text::list(side.iter().map(name));
            let a = list(one);
            let b = list(other);
            vec![
                verb(say!("Partition: {a} | {b}", "网络分区：{a:#} | {b:#}"), partition([one, other], false)),
                verb(say!("One-way partition: {a} → {b}", "单向分区：{a:#} → {b:#}"), partition([one, other], true)),
                verb(say!("One-way partition: {b} → {a}", "单向分区：{b:#} → {a:#}"), partition([other, one], true)),
            ]
        }
    }
}
