//! Narration of RedLock.

use super::recipe::{Majority, Message, Timer};
use crate::components::locking::message::Timer as TimerOf;
use crate::components::locking::recipe::Recipe;
use crate::components::locking::redis_key::LOCK;
use crate::components::locking::stage::Stage;
use crate::components::locking::{Hold, narration};
use faultline_components::redis::message::{Message as Redis, Timer as ServerTimer};
use faultline_components::redis::script::Script;
use faultline_components::redis::server::Server;
use faultline_components::redis::{Command, Reply};
use faultline_protocol::prelude::*;

type Event<'a> = narration::Event<'a, Majority>;

pub(super) fn narrate(context: &EventContext) -> Option<Text> {
    let event = &Event::of(context);
    match context.step().kind {
        StepKind::Deliver(_) => match event.told() {
            Some((from, Redis::Request { command, .. })) => on_command(event, from, command),
            Some((from, Redis::Response { reply, .. })) => on_response(event, from, reply),
            _ => event.common(),
        },
        StepKind::Fire(timer) => match event.timer() {
            Some(TimerOf::Own(timer)) => on_client_timer(event, timer),
            Some(TimerOf::Common(_)) => event.common(),
            None => on_server_timer(event, *context.trace.local(timer).payload.get()?),
        },
        StepKind::Durable(_) => event.common().or_else(|| event.logged()),
        StepKind::Inject(_) => event.operation().or_else(|| on_fault(event)),
        _ => None,
    }
}

/// The number of instances on which this hold has an unexpired key after the event, and the total.
fn count_grants(event: &Event, hold: Hold) -> (usize, usize) {
    let nodes = event.context.after;
    let all = (0..nodes.len() as u8).map(NodeId);
    let masters = all.clone().filter(|node| look::<Server<Message>>(&*nodes[node.index()]).is_some()).count();
    (all.filter(|node| event.unexpired_holder(nodes, *node) == Some(hold)).count(), masters)
}

// -- At an instance --------------------------------------------------------------------------------------------------

fn on_command(event: &Event, from: NodeId, command: &Command) -> Option<Text> {
    let client = event.context.display_name(from);
    let node = event.name();
    if Event::server(event.context.before, event.node).is_some_and(Server::stays_out) {
        return Some(say!(
            "{node} ignores the request during its restart delay",
            "{node:#}处于延迟重启期间，不处理请求"
        ));
    }
    let was = match command {
        // A grant names the expired lock that it replaces.
        Command::Set { .. } => Event::holder(event.context.before, event.node),
        _ => event.unexpired_holder(event.context.before, event.node),
    };
    let is = Event::holder(event.context.after, event.node);
    let other = was.filter(|hold| hold.client != from).map(|hold| event.client_name(hold));
    Some(match command {
        Command::Set { .. } => match (is.filter(|hold| hold.client == from && is != was), other) {
            (Some(hold), other) => {
                let (count, masters) = count_grants(event, hold);
                let majority = count > masters / 2;
                match other {
                    Some(other) => say!(
                        "{other}'s lock has expired on {node}, which grants it to {client} ({count} of {masters})",
                        "{other:#}的锁在{node:#}上已过期，{client:#}加锁成功（{count}/{masters}）"
                    ),
                    None if majority => say!(
                        "{node} grants the lock to {client}, which now has a majority ({count} of {masters})",
                        "{client:#}在{node:#}上加锁成功，已过半（{count}/{masters}）"
                    ),
                    None => say!(
                        "{node} grants the lock to {client} ({count} of {masters})",
                        "{client:#}在{node:#}上加锁成功（{count}/{masters}）"
                    ),
                }
            }
            (None, Some(other)) => say!(
                "{node} rejects {client}: {other} holds the lock there",
                "{node:#}上的锁已归{other:#}，{client:#}加锁失败"
            ),
            (None, None) => {
                say!("{node} still has {client}'s lock from an earlier request", "{node:#}上还留着{client:#}之前加的锁")
            }
        },
        Command::Get { .. } => {
            say!("{client} reads the lock's owner ID on {node}", "{client:#}查询{node:#}上的持有者标识")
        }
        Command::Del { .. } => match other {
            Some(other) => say!(
                "{client} deletes {other}'s lock on {node}: DEL does not check the owner",
                "DEL 不校验持有者：{client:#}误删了{other:#}在{node:#}上的锁"
            ),
            None if was.is_some() => {
                say!("{client} releases the lock on {node}", "{client:#}释放{node:#}上的锁")
            }
            None => say!("{node} has no lock to release", "{node:#}上没有锁，无需释放"),
        },
        Command::Eval(Script::DeleteIfMine { .. }) => match (was, is, other) {
            (_, _, Some(other)) => say!(
                "{other} holds the lock on {node}, so the Lua script does not delete it",
                "{node:#}上的锁归{other:#}，Lua 脚本不会删除它"
            ),
            (Some(_), None, None) => say!("{client} releases the lock on {node}", "{client:#}释放{node:#}上的锁"),
            _ => say!("{client} has no lock on {node} to release", "{client:#}在{node:#}上没有锁，无需释放"),
        },
        Command::Eval(Script::ExpireIfMine { .. }) => match (is, other) {
            (Some(_), None) => say!("{node} resets the TTL of {client}'s lock", "{node:#}为{client:#}的锁重置 TTL"),
            _ => say!("{client} has no lock on {node} to extend", "{client:#}在{node:#}上没有锁，无法续期"),
        },
        _ => return None,
    })
}

fn on_server_timer(event: &Event, timer: ServerTimer) -> Option<Text> {
    let node = event.name();
    Some(match timer {
        ServerTimer::Fsync => event.fsynced(),
        ServerTimer::ComeBack => say!(
            "{node} resumes serving requests: every lock from before its restart has expired",
            "重启前的锁都已过期，{node:#}恢复服务"
        ),
        ServerTimer::Reconnect | ServerTimer::Waited { .. } | ServerTimer::Report => return None,
    })
}

// -- At a client -----------------------------------------------------------------------------------------------------

fn on_response(event: &Event, from: NodeId, reply: &Reply) -> Option<Text> {
    let node = event.name();
    let server = event.context.display_name(from);
    let before = event.before()?;
    let after = event.after()?;
    let quorum = after.recipe().quorum();
    let agreed = after.recipe().agreed();
    // The grant that completes the majority is narrated differently from later ones.
    let is_new = before.stage() == Stage::Asking;
    Some(match (before.stage(), after.stage()) {
        (Stage::Asking, Stage::Asking) if *reply == Reply::Ok => say!(
            "{node} gets a grant from {server} and now has {agreed} of the {quorum} grants it needs",
            "{node:#}收到{server:#}的成功响应：已有 {agreed} 个节点成功，需要 {quorum} 个"
        ),
        (Stage::Asking, Stage::Asking) => say!(
            "{node} is rejected by {server} and has {agreed} of the {quorum} required grants",
            "{node:#}在{server:#}上加锁失败：目前有 {agreed} 个节点成功，需要 {quorum} 个"
        ),
        (Stage::Asking, Stage::Holding(_)) => say!(
            "{server}'s grant gives {node} a majority, so it considers the lock acquired",
            "{server:#}返回成功，成功节点数已过半，{node:#}认为加锁成功"
        ),
        (Stage::Asking, Stage::Waiting) if *reply == Reply::Ok => say!(
            "{node} has a majority, but the validity time has run out, so it releases the lock",
            "{node:#}已在过半节点上加锁成功，但锁的有效期已过，于是释放锁"
        ),
        (Stage::Asking, Stage::Waiting) => say!(
            "{node} can no longer reach a majority, so it abandons this attempt and will retry",
            "{node:#}已无法在过半节点上加锁，放弃本次尝试，稍后重试"
        ),
        (Stage::LookingAgain(_), Stage::LookingAgain(_)) if *reply != Reply::Ok => say!(
            "{node} rechecks the lock on {server} and now has {agreed} of the {quorum} required confirmations",
            "{node:#}复查{server:#}上的锁：已有 {agreed} 个节点确认，需要 {quorum} 个"
        ),
        (Stage::Releasing, Stage::Releasing) => {
            say!("{server} acknowledges {node}'s release", "{server:#}响应了{node:#}的解锁请求")
        }
        (Stage::Releasing, _) => {
            say!("All instances have responded, so {node}'s release is complete", "各节点都已响应，{node:#}解锁完成")
        }
        (Stage::Holding(_), Stage::Holding(_)) if after.recipe().renewals() > before.recipe().renewals() => {
            say!(
                "{server} confirms the extension, so {node}'s lock is extended on a majority",
                "{server:#}确认后，{node:#}已在过半节点续期成功"
            )
        }
        (_, Stage::Drawing(_) | Stage::LookingAgain(_) | Stage::Holding(_)) if *reply == Reply::Ok && !is_new => say!(
            "{node} already has a majority and gets an extra grant from {server}",
            "{node:#}已在过半节点上加锁，又收到{server:#}的成功响应"
        ),
        _ => {
            return event.progressed().or_else(|| {
                Some(say!("{node} no longer needs {server}'s response", "{node:#}已不需要{server:#}的响应"))
            });
        }
    })
}

fn on_client_timer(event: &Event, timer: Timer) -> Option<Text> {
    let node = event.name();
    let before = event.before()?;
    let after = event.after()?;
    Some(match (timer, before.stage(), after.stage()) {
        (Timer::Extend(_), ..) => say!(
            "A third of the TTL has passed, so {node} extends the lock on all instances",
            "租期过了 1/3，{node:#}向所有节点发送续期请求"
        ),
        (Timer::Reply(_), Stage::Releasing, _) => say!(
            "{node}'s unlock request times out; any instance that didn't receive it keeps the lock until the TTL expires",
            "{node:#}解锁超时；未收到解锁请求的节点会一直保留锁，直到过期"
        ),
        (Timer::Reply(_), ..) => say!(
            "{node} times out without a majority, so it abandons this attempt and will retry",
            "{node:#}等待超时，未能在多数节点上加锁，于是放弃本次尝试，稍后重试"
        ),
    })
}

// -- Faults ----------------------------------------------------------------------------------------------------------

fn on_fault(event: &Event) -> Option<Text> {
    let node = event.name();
    if event.holder_dies() {
        return Some(say!(
            "{node} crashes while holding the lock, which remains on each instance until it expires",
            "{node:#}持锁时宕机，只能等各节点上的锁过期"
        ));
    }
    let holder = event.client_name(event.unexpired_holder(event.context.before, event.node)?);
    let (server, disk) = look::<Server<Message>>(&**event.context.after.get(event.node.index())?)?;
    match (server, disk.keys().kept(LOCK)) {
        (Some(_), _) => None,
        (None, Some(_)) => {
            Some(say!("{node} crashes, but {holder}'s lock is in its AOF", "{node:#}宕机，但{holder:#}的锁已写入 AOF"))
        }
        (None, None) => Some(say!(
            "{node} crashes and loses {holder}'s lock, which was not on disk",
            "{node:#}宕机，{holder:#}的锁未落盘，随之丢失"
        )),
    }
}
