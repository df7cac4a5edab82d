//! One sentence for each event of a program: what arrived, and what the node did about it.

use crate::choices;
use crate::database;
use crate::node::ProgramNode;
use crate::payload::Item;
use crate::properties::stopped;
use crate::{locks, picture, redis, titles};
use faultline_lang::{Body, Component, TimerKind, Uncaught, Wait, excerpt};
use faultline_protocol::EventContext;
use faultline_sim::trace::{Message, NodeId, StepKind};
use faultline_text::{Text, say};

/// The most consequences that a sentence lists.
const LISTED_MAX: usize = 3;
/// The most characters of what `print` wrote.
const PRINTED_MAX: usize = 160;

fn nodes<'a>(context: &EventContext<'a>) -> Option<(&'a ProgramNode, &'a ProgramNode)> {
    let index = context.step().node.index();
    ProgramNode::of(&*context.before[index]).zip(ProgramNode::of(&*context.after[index]))
}

/// Whether the event reached the node's process.
pub fn has_run(context: &EventContext) -> bool {
    nodes(context).is_some_and(|(before, after)| after.report.is_some() && before.reports != after.reports)
}

/// None for a fault or a lost message, which every protocol narrates alike.
pub fn narrate(context: &EventContext) -> Option<Text> {
    let (before, node) = nodes(context)?;
    let system = node.system();
    let name = context.display_name(context.step().node);
    if let Some(error) = node.process.error().filter(|_| before.process.error().is_none()) {
        return Some(stopped(&name, error));
    }
    let is_ignored = node.report.as_ref().is_some_and(|report| report.is_ignored);
    let component = system.component(node.me);
    let consequences = consequences(context, before, node);
    let event = match context.step().kind {
        StepKind::Start => say!("starts", "启动"),
        // What the sync completes is the news.
        StepKind::Durable(_) if !consequences.is_empty() => Text::NONE,
        StepKind::Durable(_) => say!("has saved its changes", "已保存修改"),
        StepKind::Deliver(index) => {
            let message = context.trace.message(index);
            let sent = Item::message(&*message.payload)?;
            let from = context.display_name(message.name.from);
            let method = system.module.name(sent.method);
            let what = worded(node, message)?;
            match sent.body {
                _ if before.process.error().is_some() => {
                    say!("has stopped and ignores {from}", "已出错停止，忽略 {from:#} 的消息")
                }
                Body::Request { .. } if component == Some(Component::Queue) => {
                    let body = system.named_arguments(sent, node.me).into_iter().next().map_or(what, |(_, it)| it);
                    say!("receives {body} from {from}", "收到 {from:#} 的消息 {body}")
                }
                Body::Request { .. } if titles::label_of_method(&system.module, method).is_some() => {
                    say!("receives {what} from {from}", "收到 {from:#} 的{what}")
                }
                Body::Request { .. } => say!("runs {what} for {from}", "为 {from:#} 执行 {what}"),
                Body::SwitchMaster { .. } => say!("switches to the new primary, {from}", "切换到新主库 {from:#}"),
                _ if is_ignored => {
                    say!("ignores a late response from {from}", "忽略 {from:#} 迟到的响应")
                }
                _ => say!("gets {what} from {from}", "收到 {from:#} 的响应 {what}"),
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
                Wait::Condition if component == Some(Component::Redis) => return Some(expiry(context, before, node)),
                Wait::Response { .. } if component == Some(Component::Queue) => {
                    say!("gets no ack in time", "没有按时收到 ack")
                }
                Wait::Statement(_) if timer.kind == TimerKind::Sleep => {
                    say!("resumes the preempted statement", "继续执行被抢占的语句")
                }
                Wait::Statement(_) => say!("checks for a deadlock", "检测死锁"),
                Wait::Response { method, .. }
                    if titles::label_of_method(&system.module, system.module.name(*method)).is_some() =>
                {
                    say!("gets no response in time", "等待响应超时")
                }
                wait => {
                    let call = system.awaited(wait);
                    say!("times out in {call}", "等待 {call} 超时")
                }
            }
        }
        StepKind::Disconnected(peer) if has_run(context) && !is_ignored => {
            let peer = context.display_name(peer);
            say!("loses its connection to {peer}", "与 {peer:#} 的连接断开")
        }
        _ => return None,
    };
    let report = node.report.as_ref().filter(|report| has_run(context) && !report.printed.is_empty());
    let printed = report.map(|report| excerpt(&report.printed.join(" / "), PRINTED_MAX));
    let printed = printed.map(|text| say!("prints “{text}”", "输出“{text}”"));
    let event = Some(event).filter(|event| *event != Text::NONE);
    let actions: Vec<Text> =
        event.into_iter().chain(printed).chain(consequences.into_iter().take(LISTED_MAX)).collect();
    let zh = actions.iter().map(|action| &*action.zh).collect::<Vec<_>>().join("，");
    let en = Text::list(actions);
    Some(say!("{name} {en}", "{name:#} {zh}"))
}

/// A message as a sentence has it: a Redis's command, a quoted label, or else the call.
fn worded(node: &ProgramNode, message: &Message) -> Option<String> {
    let system = node.system();
    let sent = Item::message(&*message.payload)?;
    let method = system.module.name(sent.method);
    let (what, _) = picture::message(system, message)?;
    Some(match (&sent.body, system.component(message.name.to.0)) {
        (Body::Request { .. }, Some(Component::Redis)) => {
            redis::command(method, &system.named_arguments(sent, message.name.to.0)).unwrap_or(what)
        }
        (Body::Request { .. } | Body::Response { .. }, _)
            if titles::label_of_method(&system.module, method).is_some() =>
        {
            format!("“{}”", excerpt(&what, PRINTED_MAX))
        }
        _ => what,
    })
}

/// A timer of a Redis.
fn expiry(context: &EventContext, before: &ProgramNode, node: &ProgramNode) -> Text {
    let name = context.display_name(context.step().node);
    let [old, new] = [before, node].map(|it| it.system().expiries(it.me, it.latest()));
    let Some((key, _)) = old.iter().find(|(key, _)| new.iter().all(|(own, _)| own != key)) else {
        return say!("{name} checks for expired keys", "{name:#} 检查过期的 key");
    };

    match locks::held(before).iter().find(|(lock, _)| lock.key == *key) {
        Some((lock, _)) => {
            let owner = context.display_name(lock.owner);
            say!(
                "“{key}” expires in {name}, so {owner} no longer holds it",
                "{name:#} 中的 {key} 过期，{owner:#} 不再持有它"
            )
        }
        None => say!("“{key}” expires in {name}", "{name:#} 中的 {key} 过期"),
    }
}

fn consequences(context: &EventContext, before: &ProgramNode, node: &ProgramNode) -> Vec<Text> {
    let system = node.system();
    let mut all = Vec::new();
    let report = node.report.as_ref().filter(|_| has_run(context));
    if let Some(Uncaught { method, exception, .. }) = report.and_then(|report| report.uncaught.as_ref())
        && titles::label_of_method(&system.module, system.module.name(*method)).is_none()
    {
        let method = system.module.name(*method);
        all.push(say!("ends {method}() with {exception}", "{method}() 因 {exception} 而结束"));
    }
    for point in report.iter().flat_map(|report| &report.choices).filter(|point| point.taken != 0) {
        all.push(choices::taken(point.kind, point.taken));
    }
    if report.is_some() && node.process.database().is_some() {
        all.extend(database::narration::locking(node, &|client| context.display_name(NodeId(client))));
    }
    // A component's command says what it changes, and its card shows that. A Redis's role has no command.
    let is_told = |field: &str| system.component(node.me).is_none() || field == "role";
    let changed = node.shown().iter().zip(before.shown()).filter(|(new, old)| new != old && is_told(&new.0));
    all.extend(
        changed.take(LISTED_MAX - 1).map(|((field, value), _)| say!("sets {field} to {value}", "{field} 变为 {value}")),
    );
    // Each distinct message with its receivers.
    let mut sends: Vec<(String, bool, Vec<NodeId>)> = Vec::new();
    for effect in context.effects() {
        match effect.kind {
            StepKind::Send(index) if sends.len() <= LISTED_MAX => {
                let message = context.trace.message(index);
                let what = worded(node, message).unwrap_or_default();
                let to = message.name.to;
                let sent = Item::message(&*message.payload).filter(|it| system.module.name(it.method) == "consume");
                if system.component(node.me) == Some(Component::Queue)
                    && let Some((_, body)) = sent.and_then(|sent| system.named_arguments(sent, to.0).into_iter().next())
                {
                    let to = context.display_name(to);
                    all.push(say!("delivers {body} to {to}", "向 {to:#} 投递 {body}"));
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
            let to = context.display_name(*to);
            say!("sends {what} to {to}", "向 {to:#} 发送 {what}")
        }
        (false, [to], _) => {
            let to = context.display_name(*to);
            say!("returns {what} to {to}", "向 {to:#} 返回 {what}")
        }
        (.., count) => say!("sends {what} to {count} nodes", "向 {count} 个节点发送 {what}"),
    }
}
