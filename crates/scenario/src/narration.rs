//! Narration: one sentence for each event, saying what happened and why it matters.
//!
//! A protocol narrates its own events. This module covers faults, lost messages and any event that the protocol skips.

use super::run::Run;
use super::words::{Words, clock_jump, span};
use faultline_protocol::{EventContext, Family};
use faultline_sim::fault::{Fault, InjectionPoint};
use faultline_sim::name::Anchor as NodeAction;
use faultline_sim::payload::{Outcome, Tone};
use faultline_sim::time::Span;
use faultline_sim::trace::{EventIndex, FaultIndex, Loss, Message, NodeId, Step, StepKind, StretchKind, Trace};
use faultline_text::Text;
use faultline_text::say;

/// The most effects, or receivers of one message, that a sentence lists.
const LISTED_MAX: usize = 3;

/// The sentence for an event of a run.
pub fn narrate(run: &Run, context: &EventContext) -> Text {
    let protocol = run.scenario.protocol;
    let words = Words::new(protocol, &run.topology);
    let is_program = protocol.source().is_some();
    let sentence = protocol.narrate(context).unwrap_or_else(|| {
        Narrator { faults: &run.scenario.faults, context, words, family: protocol.family(), is_program }.sentence()
    });

    // All sleeps of a program's task share one timer, so a period does not mean that the sentence repeats.
    if !is_program && let Some(period) = period(context).map(Span::short) {
        return say!("{sentence} (every {period})", "{sentence:#}（每 {period} 一次）");
    }
    sentence
}

/// The period of the timer that fires at this event. It has one if its previous and next firings are equally far away,
/// and all three send the same kind of message first.
fn period(context: &EventContext) -> Option<Span> {
    /// How far to scan in each direction.
    const EVENTS_MAX: usize = 500;
    let trace = context.trace;
    let now = context.step();
    let timer = |step: Step| match step.kind {
        StepKind::Fire(timer) => Some(trace.local(timer).name).map(|name| (name.node, name.kind, name.subject)),
        _ => None,
    };
    let fired = timer(now)?;
    let is_same_timer = |event: &EventIndex| timer(trace.event(*event)) == Some(fired);
    let previous = (0..context.event).rev().take(EVENTS_MAX).find(is_same_timer)?;
    let next = (context.event + 1..trace.events.len() as EventIndex).take(EVENTS_MAX).find(is_same_timer)?;

    let period = now.at.since(trace.event(previous).at);
    let sent = first_sent(trace, context.event);
    let sends_same = first_sent(trace, previous) == sent && first_sent(trace, next) == sent;
    (sends_same && period == trace.event(next).at.since(now.at) && period > Span::ZERO).then_some(period)
}

/// The kind of the first message that an event sends.
fn first_sent(trace: &Trace, event: EventIndex) -> Option<&'static str> {
    trace.steps_of(event).iter().find_map(|step| match step.kind {
        StepKind::Send(message) => Some(trace.message(message).name.kind),
        _ => None,
    })
}

struct Narrator<'a> {
    faults: &'a [Fault],
    context: &'a EventContext<'a>,
    words: Words<'a>,
    family: Family,
    is_program: bool,
}

impl Narrator<'_> {
    fn sentence(&self) -> Text {
        let Step { node, kind, .. } = self.context.step();
        let trace = self.context.trace;
        let name = self.name(node);
        match kind {
            StepKind::Start => self.with_effects(self.start(node), ", then"),
            StepKind::Deliver(message) => {
                let message = trace.message(message).name;
                let what = self.words.label(message.kind);
                let from = self.name(message.from);
                self.with_effects(
                    say!("{name} receives {what} from {from}", "{name:#}收到{from:#}的{what:#}"),
                    ", then",
                )
            }
            StepKind::Fire(timer) => {
                let what = self.words.label(trace.local(timer).name.kind);
                self.with_effects(say!("The {what} timer fires on {name}", "{name:#}的定时器{what:#}触发"), ", which")
            }
            StepKind::Durable(record) => {
                let what = self.words.label(trace.local(record).name.kind);
                match self.effects() {
                    Some(effects) => say!(
                        "{name} syncs {what} to disk, and only then {effects}",
                        "{name:#}等{what:#}落盘后，才{effects:#}"
                    ),
                    None => say!(
                        "{name} syncs {what} to disk, so the record is durable",
                        "{name:#}的{what:#}已落盘，断电也不会丢失"
                    ),
                }
            }
            StepKind::Disconnected(peer) => {
                let peer = self.name(peer);
                say!(
                    "{name} loses its connection to {peer}, and can't tell which of its last messages were processed",
                    "{name:#}与{peer:#}的连接断开，无法确定最后发出的消息是否已被处理"
                )
            }
            StepKind::Lose(message, loss) => self.loss(trace.message(message), loss),
            StepKind::Inject(fault) => self.fault_begins(fault),
            StepKind::Heal(fault) => self.fault_ends(fault),
            // These are effects, and a moment is always at an event.
            StepKind::Send(_) | StepKind::Write(_) | StepKind::Fsync | StepKind::Set(_) | StepKind::Cancel(_) => {
                say!("{name} continues", "{name:#}继续执行")
            }
        }
    }

    fn name(&self, node: NodeId) -> Text {
        self.context.display_name(node)
    }

    fn node_event(&self, node: NodeId, predicate: Text) -> Text {
        let name = self.name(node);
        say!("{name} {predicate}", "{name:#}{predicate:#}")
    }

    fn start(&self, node: NodeId) -> Text {
        let was_down = self.context.trace.stretches.iter().any(|stretch| {
            stretch.node == node && stretch.what == StretchKind::Down && stretch.from < self.context.event
        });
        let predicate = match (was_down, self.context.after[node.index()].has_disk()) {
            (true, _) if self.has_log(node) => Text::new("recovers from its log", "从日志恢复"),
            (true, _) => Text::new("is back up with empty memory", "恢复运行，内存为空"),
            (false, true) if self.family == Family::Transactions => {
                Text::new("starts with an empty transaction log", "启动，事务日志为空")
            }
            (false, true) => Text::new("starts with an empty disk", "启动，磁盘为空"),
            (false, false) => Text::new("starts", "启动"),
        };
        self.node_event(node, predicate)
    }

    /// Whether a node has written anything so far. A program has durable fields instead of a log.
    fn has_log(&self, node: NodeId) -> bool {
        let trace = self.context.trace;
        let so_far = &trace.steps[..trace.events[self.context.event as usize] as usize];
        !self.is_program && so_far.iter().any(|step| step.node == node && matches!(step.kind, StepKind::Write(_)))
    }

    fn with_effects(&self, event: Text, conjunction: &str) -> Text {
        match self.effects() {
            Some(effects) => say!("{event}{conjunction} {effects}", "{event:#}，随后{effects:#}"),
            None => event,
        }
    }

    /// The handler's sends and writes as a predicate: "writes “prepared” (unsynced) and sends “yes” to Coordinator".
    fn effects(&self) -> Option<Text> {
        let trace = self.context.trace;
        // Each kind with its receivers. A write has none.
        let mut effects: Vec<(&'static str, Vec<NodeId>)> = Vec::new();
        for effect in self.context.effects() {
            let (kind, to) = match effect.kind {
                StepKind::Send(message) => (trace.message(message).name.kind, Some(trace.message(message).name.to)),
                StepKind::Write(record) => (trace.local(record).name.kind, None),
                _ => continue,
            };
            match effects.iter_mut().find(|(known, receivers)| *known == kind && receivers.is_empty() == to.is_none()) {
                Some((_, receivers)) => receivers.extend(to.filter(|to| !receivers.contains(to))),
                None => effects.push((kind, to.into_iter().collect())),
            }
        }
        let listed = effects.iter().take(LISTED_MAX).map(|(kind, receivers)| {
            let what = self.words.label(kind);
            let to = match receivers.len() {
                0 => return say!("writes {what} (unsynced)", "写入{what:#}（尚未刷盘）"),
                1..=LISTED_MAX => self.words.names(receivers),
                count => say!("{count} nodes", "{count} 个节点"),
            };
            say!("sends {what} to {to}", "向{to:#}发送{what:#}")
        });
        let listed = listed.reduce(|all, next| say!("{all} and {next}", "{all:#}，{next:#}"))?;
        Some(if effects.len() > LISTED_MAX { say!("{listed}, among other things", "{listed:#}等") } else { listed })
    }

    fn loss(&self, message: &Message, loss: Loss) -> Text {
        let what = self.words.label(message.name.kind);
        let from = self.name(message.name.from);
        let to = self.name(message.name.to);
        let dropped =
            |cause: Text| say!("{cause} drops {what} from {from} to {to}", "{from:#}发给{to:#}的{what:#}{cause:#}丢失");
        let event = match loss {
            Loss::Dropped => dropped(Text::new("The network", "在途中")),
            Loss::Partitioned => dropped(Text::new("The partition", "因网络分区")),
            Loss::ConnectionBroken => dropped(Text::new("A broken connection", "因连接断开")),
            Loss::ReceiverDown => {
                say!("{from} sends {what}, but {to} is down", "{from:#}发出{what:#}，但{to:#}已宕机")
            }
        };
        match message.payload.tone() {
            Tone::Decision(outcome) => {
                let outcome = match outcome {
                    Outcome::Commit => Text::new("commit", "提交"),
                    Outcome::Abort => Text::new("abort", "回滚"),
                };
                say!("{event}: the decision to {outcome} is not delivered", "{event:#}：{outcome:#}决定未能送达")
            }
            // Explain only the first loss: heartbeats and retries are lost by the dozen.
            _ if message.name.ordinal > 1 => event,
            Tone::Request => say!(
                "{event}: the sender can't tell whether the request or the response was lost",
                "{event:#}：发送方分不清丢的是请求还是响应"
            ),
            Tone::Reply => say!("{event}: the response never arrives", "{event:#}：对方收不到这个响应"),
        }
    }

    fn fault_begins(&self, index: FaultIndex) -> Text {
        let Some(fault) = self.faults.get(usize::from(index)) else {
            return Text::new("A fault is injected", "注入故障");
        };
        match fault {
            Fault::Crash { node, injection_point } => {
                let predicate = if self.has_log(*node) {
                    Text::new("crashes, losing its memory but not its log", "宕机：内存数据丢失，日志还在")
                } else {
                    Text::new("crashes, losing its memory", "宕机：内存数据丢失")
                };
                self.goes_down(*node, predicate, injection_point)
            }
            Fault::PowerLoss { node, kept, injection_point } => {
                let predicate = match kept {
                    0 => Text::new(
                        "loses power: its unsynced writes are lost, even if other nodes have seen them",
                        "断电：未刷盘的写入全部丢失，即使其他节点已经看到",
                    ),
                    _ => say!(
                        "loses power: only the first {kept} unsynced writes survive, and the rest are lost even if other nodes have seen them",
                        "断电：未刷盘的写入只保留前 {kept} 条，其余全部丢失，即使已对其他节点可见"
                    ),
                };
                self.goes_down(*node, predicate, injection_point)
            }
            Fault::Restart { node, .. } => {
                let predicate = if self.has_log(*node) {
                    Text::new("restarts with only its log", "重启：内存已清空，只剩日志")
                } else {
                    Text::new("restarts with empty memory", "重启：内存已清空")
                };
                self.node_event(*node, predicate)
            }
            Fault::Pause { node, lasting, .. } => {
                let name = self.name(*node);
                let duration = span(*lasting);
                say!(
                    "{name} is paused for {duration} without realising it, while timeouts and leases keep running",
                    "{name:#}停顿 {duration}，且自身无法感知；其间超时和租约照常计时"
                )
            }
            Fault::Partition { groups, one_way: true, .. } => {
                let (from, to) = self.words.sides(groups);
                say!(
                    "A one-way partition drops messages from {from} to {to}, but not in the other direction",
                    "单向网络分区：{from:#}发往{to:#}的消息全部丢失，反方向正常"
                )
            }
            Fault::Partition { groups, .. } => {
                let (first, others) = self.words.sides(groups);
                say!(
                    "A partition separates {first} from {others}: to each side, it looks as if the other has crashed",
                    "{first:#}与{others:#}之间发生网络分区：双方都无法区分是分区还是对方宕机"
                )
            }
            Fault::Reset { one, other, session: Some(_), .. } => {
                let [one, other] = [one, other].map(|node| self.name(*node));
                say!(
                    "The connection of one transaction between {one} and {other} is reset: it rolls back before the client knows",
                    "{one:#}与{other:#}之间一个事务的连接被重置：事务已回滚，客户端尚不知情"
                )
            }
            Fault::Reset { one, other, .. } => {
                let [one, other] = [one, other].map(|node| self.name(*node));
                say!(
                    "The connection between {one} and {other} is reset: its session ends, and messages in flight are lost",
                    "{one:#}与{other:#}的连接被重置：会话结束，在途消息丢失"
                )
            }
            Fault::Drop { message } => {
                let message = self.words.message(message);
                say!("The network will silently drop {message}", "{message:#}会丢失，发送方不会得到通知")
            }
            Fault::Duplicate { message, .. } => {
                let message = self.words.message(message);
                say!(
                    "The network duplicates {message}: the receiver must be idempotent",
                    "{message:#}会重复投递：接收方必须保证幂等"
                )
            }
            Fault::Delay { message, by } => {
                let message = self.words.message(message);
                let by = span(*by);
                say!(
                    "The network delays {message} by {by}: a timeout may fire first",
                    "{message:#}延迟 {by}：等待方可能先超时"
                )
            }
            Fault::SlowLink { from, to, by, .. } => {
                let from = self.name(*from);
                let to = self.name(*to);
                let by = span(*by);
                say!(
                    "Latency from {from} to {to} rises by {by}: a slow link can look like a crash",
                    "{from:#}到{to:#}的延迟增加 {by}：链路过慢时，难以与宕机区分"
                )
            }
            Fault::ClockJump { node, by_micros, .. } => {
                let name = self.name(*node);
                let jump = clock_jump(*by_micros, span);
                say!(
                    "The wall clock of {name} jumps {jump}: its timestamps are skewed, but its timers are unaffected",
                    "{name:#}的系统时钟{jump:#}：时间戳出现偏差，定时器不受影响"
                )
            }
            Fault::ClockRate { node, error_ppm, .. } => {
                let name = self.name(*node);
                let error = if *error_ppm < 0 { Text::new("late", "推迟") } else { Text::new("early", "提前") };
                say!(
                    "{name}'s clocks start to drift, so its timers and leases expire {error}",
                    "{name:#}的时钟开始漂移：它的定时器和租约会{error:#}到期"
                )
            }
            Fault::CustomFault { node, key, arguments, .. } => {
                let node = self.name(*node);
                let name = self.words.custom_fault(key, arguments);
                say!("{node}: {name}", "{node:#}：{name:#}")
            }
            Fault::First { .. } | Fault::Choose { .. } => self.words.fault(fault),
        }
    }

    fn fault_ends(&self, index: FaultIndex) -> Text {
        match self.faults.get(usize::from(index)) {
            Some(Fault::Pause { node, lasting, .. }) => {
                let name = self.name(*node);
                let duration = span(*lasting);
                say!(
                    "{name} resumes, unaware that it was paused for {duration}: its state may be stale",
                    "{name:#}恢复运行，但不知道自己停顿了 {duration}，本地状态可能已过期"
                )
            }
            Some(Fault::Partition { groups, .. }) => {
                let (first, others) = self.words.sides(groups);
                say!(
                    "The partition that separated {first} from {others} heals: dropped messages must be resent",
                    "{first:#}与{others:#}之间的网络恢复：丢失的消息需要重发"
                )
            }
            Some(Fault::SlowLink { from, to, .. }) => {
                let from = self.name(*from);
                let to = self.name(*to);
                say!(
                    "Latency from {from} to {to} returns to normal: new messages may overtake those in flight",
                    "{from:#}到{to:#}的延迟恢复正常：后发的消息可能先到"
                )
            }
            _ => Text::new("The fault ends, but its effects remain", "故障已结束，但影响仍在"),
        }
    }

    /// A crash or a power loss, with its consequences.
    fn goes_down(&self, node: NodeId, predicate: Text, point: &InjectionPoint) -> Text {
        let event = self.node_event(node, predicate);
        let outlook = if stays_down(self.context.trace, node, self.context.event) {
            Text::new("; it stays down", "；此后不再恢复")
        } else {
            Text::NONE
        };
        let in_flight = self.last_message(point).unwrap_or(Text::NONE);
        say!("{event}{outlook}{in_flight}", "{event:#}{outlook:#}{in_flight:#}")
    }

    /// The fate of the message that the node sent just before it went down, which depends on the transport.
    fn last_message(&self, point: &InjectionPoint) -> Option<Text> {
        let InjectionPoint::After(NodeAction::Sends(name)) = point else { return None };
        let trace = self.context.trace;
        let message = trace.messages.iter().find(|message| message.name == *name)?;
        let what = self.words.label(name.kind);
        let to = self.name(name.to);
        match message.ends.first().map(|end| trace.steps[*end as usize].kind) {
            Some(StepKind::Lose(_, Loss::ConnectionBroken)) => Some(say!(
                ". Its connection to {to} breaks, so {what} is lost in flight",
                "。该节点与{to:#}的连接随之断开，在途的{what:#}丢失"
            )),
            Some(StepKind::Deliver(_)) => Some(say!(
                ". Its {what} to {to} is a datagram, so it still arrives",
                "。已发出的{what:#}是数据报，仍会送达{to:#}"
            )),
            _ => None,
        }
    }
}

fn stays_down(trace: &Trace, node: NodeId, since: EventIndex) -> bool {
    trace
        .stretches
        .iter()
        .any(|it| it.node == node && it.what == StretchKind::Down && it.from == since && it.to.is_none())
}

#[cfg(test)]
mod tests;
