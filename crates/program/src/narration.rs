//! One sentence for each event of a program: what arrived, and what the node did about it.

use crate::choices;
use crate::database;
use crate::node::ProgramNode;
use crate::payload::Item;
use crate::picture;
use crate::properties::stopped;
use faultline_lang::{Body, TimerKind, Uncaught, Wait, excerpt};
use faultline_protocol::EventContext;
use faultline_protocol::card::literal;
use faultline_sim::trace::{NodeId, StepKind};
use faultline_text::{Text, say};

/// The most consequences that a sentence lists.
const LISTED_MAX: usize = 3;
/// The most characters of what `print` wrote.
const PRINTED_MAX: usize = 160;

fn nodes<'a>(context: &EventContext<'a>) -> Option<(&'a ProgramNode, &'a ProgramNode)> {
    let index = context.step().node.index();
    ProgramNode::of(&*context.before[index]).zip(ProgramNode::of(&*context.after[index]))
}

/// The name that a user has given to a node, or else its variable. Code, such as `bank.charge`, always has the variable.
fn name_of(context: &EventContext, node: NodeId) -> Text {
    context.view().name_or(node, literal(context.name(node)))
}

/// Whether the event reached the node's process.
pub fn has_run(context: &EventContext) -> bool {
    nodes(context).is_some_and(|(before, after)| after.report.is_some() && before.reports != after.reports)
}

/// None for a fault or a lost message, which every protocol narrates alike.
pub fn narrate(context: &EventContext) -> Option<Text> {
    let (before, node) = nodes(context)?;
    let system = node.system();
    let name = name_of(context, context.step().node);
    if let Some(error) = node.process.error().filter(|_| before.process.error().is_none()) {
        return Some(stopped(&name, error));
    }
    let is_ignored = node.report.as_ref().is_some_and(|report| report.is_ignored);
    let event = match context.step().kind {
        StepKind::Start => say!("starts", "启动"),
        StepKind::Durable(_) => say!("syncs to disk", "完成刷盘"),
        StepKind::Deliver(index) => {
            let message = context.trace.message(index);
            let sent = Item::message(&*message.payload)?;
            let from = name_of(context, message.name.from);
            let callee = context.name(message.name.from);
            let method = system.module.name(sent.method);
            let (what, _) = picture::message(system, message)?;
            match sent.body {
                _ if before.process.error().is_some() => {
                    say!("has stopped and ignores {from}", "已出错停止，忽略 {from:#} 的消息")
                }
                Body::Request { .. } => say!("runs {what} for {from}", "为 {from:#} 执行 {what}"),
                Body::SwitchMaster { .. } => say!("switches to the new primary, {from}", "切换到新主库 {from:#}"),
                _ if is_ignored => {
                    say!("ignores a late response from {callee}.{method}", "忽略 {callee}.{method} 迟到的响应")
                }
                _ => say!("gets {what} from {callee}.{method}", "收到 {callee}.{method} 的响应 {what}"),
            }
        }
        StepKind::Fire(index) => {
            let Item::Timer(timer) = Item::of(&*context.trace.local(index).payload)? else { return None };
            match &before.process.task_of(*timer)?.wait {
                Wait::Sleep => say!("wakes up", "结束休眠"),
                Wait::Start => {
                    let method = system.module.name(before.process.task_of(*timer)?.method);
                    say!("starts the background task {method}()", "启动后台任务 {method}()")
                }
                Wait::Condition if system.component(node.me) == Some(faultline_lang::Component::Redis) => {
                    say!("checks for expired keys", "检查过期的键")
                }
                Wait::Statement(_) if timer.kind == TimerKind::Sleep => {
                    say!("resumes the preempted statement", "继续执行被抢占的语句")
                }
                Wait::Statement(_) => say!("checks for a deadlock", "检测死锁"),
                wait => {
                    let call = system.awaited(wait);
                    say!("times out in {call}", "等待 {call} 超时")
                }
            }
        }
        StepKind::Disconnected(peer) if has_run(context) && !is_ignored => {
            let peer = name_of(context, peer);
            say!("loses its connection to {peer}", "与 {peer:#} 的连接断开")
        }
        _ => return None,
    };
    let report = node.report.as_ref().filter(|report| has_run(context) && !report.printed.is_empty());
    let printed = report.map(|report| excerpt(&report.printed.join(" / "), PRINTED_MAX));
    let printed = printed.map(|text| say!("prints “{text}”", "输出“{text}”"));
    let actions: Vec<Text> = [event]
        .into_iter()
        .chain(printed)
        .chain(consequences(context, before, node).into_iter().take(LISTED_MAX))
        .collect();
    let zh = actions.iter().map(|action| &*action.zh).collect::<Vec<_>>().join("，");
    let en = Text::list(actions);
    Some(say!("{name} {en}", "{name:#} {zh}"))
}

fn consequences(context: &EventContext, before: &ProgramNode, node: &ProgramNode) -> Vec<Text> {
    let system = node.system();
    let mut all = Vec::new();
    let report = node.report.as_ref().filter(|_| has_run(context));
    if let Some(Uncaught { method, exception, .. }) = report.and_then(|report| report.uncaught.as_ref()) {
        let method = system.module.name(*method);
        all.push(say!("ends {method}() with {exception}", "{method}() 因 {exception} 而结束"));
    }
    for point in report.iter().flat_map(|report| &report.choices).filter(|point| point.taken != 0) {
        all.push(choices::taken(point.kind, point.taken));
    }
    if report.is_some() && node.process.database().is_some() {
        all.extend(database::narration::locking(node, &|client| name_of(context, NodeId(client))));
    }
    let changed = node.shown().iter().zip(before.shown()).filter(|(new, old)| new != old);
    all.extend(
        changed.take(LISTED_MAX - 1).map(|((field, value), _)| say!("sets {field} to {value}", "{field} 变为 {value}")),
    );
    // Each distinct message with its receivers.
    let mut sends: Vec<(String, bool, Vec<NodeId>)> = Vec::new();
    for effect in context.effects() {
        match effect.kind {
            StepKind::Write(_) => {
                all.extend(sends.drain(..).map(|sent| sending(context, sent)));
                all.push(say!("writes its changes to disk", "把修改写入磁盘"));
            }
            StepKind::Send(index) if sends.len() <= LISTED_MAX => {
                let message = context.trace.message(index);
                let what = picture::message(system, message).unwrap_or_default().0;
                let to = message.name.to;
                if picture::is_statement(system, message) {
                    let to = name_of(context, to);
                    all.push(say!("sends {what} to {to}", "向 {to:#} 发送 {what}"));
                    continue;
                }
                match sends.last_mut().filter(|(last, _, receivers)| *last == what && !receivers.contains(&to)) {
                    Some((.., receivers)) => receivers.push(to),
                    None => {
                        sends.push((what, message.payload.tone() == faultline_sim::payload::Tone::Request, vec![to]))
                    }
                }
            }
            _ => {}
        }
    }
    all.extend(sends.into_iter().map(|sent| sending(context, sent)));
    all.dedup();
    all
}

fn sending(context: &EventContext, (what, is_request, receivers): (String, bool, Vec<NodeId>)) -> Text {
    match (is_request, &receivers[..], receivers.len()) {
        (true, [to], _) => {
            let callee = context.name(*to);
            say!("calls {callee}.{what}", "调用 {callee}.{what}")
        }
        (false, [to], _) => {
            let to = name_of(context, *to);
            say!("returns {what} to {to}", "向 {to:#} 返回 {what}")
        }
        (.., count) => say!("sends {what} to {count} nodes", "向 {count} 个节点发送 {what}"),
    }
}
