//! Narration of events, derived from what the node did in each.

use super::super::note_duplicate;
use super::instance::Instance;
use super::instance::workers::{Job, Phase};
use super::message::{BrokerMessage, ClientTimer, Message, Step, Timer};
use super::router::Router;
use super::settings::{CLIENT, FRONT};
use super::tables::{Row, Store, applied, is_early};
use faultline_components::broker::partitioned::group::Refusal;
use faultline_components::broker::partitioned::log::Record;
use faultline_components::broker::partitioned::message::Session;
use faultline_components::redis::{Reply, message::Message as Redis};
use faultline_components::store::{self, Response};
use faultline_protocol::prelude::*;
use std::ops::Range;

pub(super) fn narrate(context: &EventContext) -> Option<Text> {
    let sentence = match context.step().node {
        CLIENT => at_client(context),
        FRONT if context.runs::<Router>().is_some() => at_router(context),
        FRONT => at_broker(context),
        node => at_instance(context, &context.display_name(node)).or_else(|| at_store(context)),
    };
    sentence.map(|sentence| note_duplicate(context, sentence))
}

fn at_client(context: &EventContext) -> Option<Text> {
    if let Some(message) = context.delivered() {
        return client_receives(message);
    }
    let (_, Message::Do(step) | Message::Broker(BrokerMessage::Produce { body: step, .. })) = context.sent().next()?
    else {
        return None;
    };
    let step = step.name();
    Some(match context.fired()? {
        ClientTimer::Next(_) => say!("The client sends {step}", "客户端接着发出{step:#}"),
        ClientTimer::Resend { .. } => {
            say!("The client gets no acknowledgement and resends {step}", "客户端未收到确认，重发{step:#}")
        }
    })
}

fn client_receives(message: &Message) -> Option<Text> {
    Some(match message {
        Message::Broker(BrokerMessage::Metadata { partitions }) => {
            say!(
                "The client discovers that there are now {partitions} partitions",
                "客户端感知到分区数变为 {partitions}"
            )
        }
        Message::Broker(BrokerMessage::OutOfSequence { body }) => {
            let step = body.name();
            say!("The client receives an out-of-sequence error for {step}", "客户端收到错误响应：{step:#}的序号不连续")
        }
        _ => {
            let step = message.accepts()?.name();
            say!("The client receives an acknowledgement for {step}", "客户端收到确认：{step:#}已受理")
        }
    })
}

/// The display name of the delivered message's sender.
fn sender(context: &EventContext) -> Option<Text> {
    let StepKind::Deliver(message) = context.step().kind else { return None };
    Some(context.display_name(context.trace.message(message).name.from))
}

fn at_router(context: &EventContext) -> Option<Text> {
    if let StepKind::Disconnected(peer) = context.step().kind {
        let peer = context.display_name(peer);
        return Some(say!("The router stops routing to {peer}", "接入服务摘除{peer:#}"));
    }
    let from = sender(context)?;
    let to =
        context.sent().find_map(|(to, message)| matches!(message, Message::Do(_)).then(|| context.display_name(to)));
    Some(match (context.delivered()?, to) {
        (Message::Do(step), Some(to)) => {
            let step = step.name();
            say!("The router accepts {step} and forwards it to {to}", "接入服务受理{step:#}，转给{to:#}")
        }
        (Message::Do(step), None) => {
            let step = step.name();
            say!("The router accepts {step} and buffers it", "接入服务受理{step:#}，先暂存")
        }
        (Message::Register, _) => say!("{from} is registered with the router", "{from:#}已在接入服务注册"),
        (Message::Done(_), None) => {
            say!("The router records that {from} has finished a step", "接入服务记录：{from:#}已完成一个步骤")
        }
        (Message::Done(_), Some(to)) => {
            say!(
                "The old instance has finished all in-flight steps for this key, so the buffered steps are forwarded to {to}",
                "旧实例已处理完该键的积压请求，暂存的请求随即转发给{to:#}"
            )
        }
        _ => return None,
    })
}

fn at_broker(context: &EventContext) -> Option<Text> {
    if let Some(session) = context.fired::<Session>() {
        let consumer = context.display_name(session.1);
        return Some(say!(
            "{consumer} is removed from the consumer group after a session timeout",
            "{consumer:#}会话超时，被移出消费组"
        ));
    }
    if let Some(Record::<Step>::Generation(number)) = context.durable().filter(|_| context.sends("assigned")) {
        return Some(say!(
            "Generation {number} starts from the committed offsets",
            "消费组进入 generation {number}，从已提交的位移开始消费"
        ));
    }
    let Message::Broker(message) = context.delivered()? else { return None };
    let from = sender(context)?;
    let has_response = context.sent::<Message>().next().is_some();
    Some(match message {
        BrokerMessage::Join if context.writes("generation") => {
            say!("{from} joins the consumer group, and all members have now joined", "{from:#}加入，消费组成员已到齐")
        }
        BrokerMessage::Join if !has_response => {
            say!("{from} joins and waits for the other members", "{from:#}已加入，等待其他成员")
        }
        BrokerMessage::Heartbeat { .. } if !has_response => {
            say!("A heartbeat renews {from}'s session", "{from:#}通过心跳为会话续期")
        }
        BrokerMessage::Unlock { .. } => {
            say!("{from} releases the queue locks that it still holds", "{from:#}释放自己仍持有的队列锁")
        }
        BrokerMessage::Produce { body, partition, .. } => {
            let step = body.name();
            match (context.writes("append"), context.sends("out-of-sequence")) {
                (true, _) => {
                    say!("The broker appends {step} to partition {partition}", "{step:#}追加到分区 {partition}")
                }
                (_, true) => {
                    say!("The broker rejects {step} as out of sequence", "{step:#}的序号不连续，被拒绝")
                }
                _ => say!("The broker discards {step} as a duplicate", "{step:#}是重复消息，不再追加"),
            }
        }
        BrokerMessage::Commit { partition, offset, .. } if context.writes("offset") => say!(
            "The committed offset of partition {partition} advances to {offset}",
            "分区 {partition} 的消费位移推进到 {offset}"
        ),
        BrokerMessage::Commit { .. } if has_response => Text::new(
            "The broker rejects the offset commit, but can't fence database writes",
            "消息队列拒绝这次位移提交，但无法阻止数据库写入",
        ),
        BrokerMessage::Lock { acquire, .. } if !acquire.is_empty() => {
            let (_, Message::Broker(BrokerMessage::Locked { acquired, .. })) = context.sent().next()? else {
                return None;
            };
            if acquired == acquire {
                say!("{from} acquires its queue locks", "{from:#}拿到了队列锁")
            } else {
                say!(
                    "{from} waits for a queue that another consumer has locked",
                    "队列仍被其他消费者锁定，{from:#}只能等待"
                )
            }
        }
        _ => return None,
    })
}

fn at_instance(context: &EventContext, here: &Text) -> Option<Text> {
    let before = context.ran::<Instance>()?.0.jobs();
    let after = context.runs::<Instance>()?.0.jobs();
    let job = |jobs: &[Job], number: u32| jobs.iter().copied().find(|job| job.number == number);
    if let Some(Timer::Work { job: number, step }) = context.fired() {
        return Some(work_finished(step.name(), job(after, *number).map(|job| job.phase), here));
    }
    if let Some(Timer::Retry { job: number }) = context.fired() {
        let step = job(after, *number)?.step.name();
        return Some(say!("{here} retries {step}", "{here:#}重试{step:#}"));
    }
    match context.delivered()? {
        Message::Broker(BrokerMessage::Assigned { partitions, .. }) => Some(assigned(partitions, here)),
        Message::Broker(BrokerMessage::Locked { acquired, renewed }) if acquired.len() + renewed.len() > 0 => {
            Some(say!("{here} gets confirmation that it holds its queue locks", "{here:#}收到队列加锁成功的响应"))
        }
        Message::Do(_) | Message::Broker(BrokerMessage::Deliver { .. }) => {
            let new = after.last().filter(|new| job(before, new.number).is_none())?;
            let step = new.step.name();
            Some(match new.phase {
                Phase::Queued => say!("{here} queues {step} in memory", "{here:#}把{step:#}放进内存队列"),
                Phase::Locking => say!("{here} requests the lock for {step}", "{here:#}先为{step:#}申请锁"),
                _ => say!("A thread on {here} starts processing {step}", "{here:#}的一个线程开始处理{step:#}"),
            })
        }
        Message::Redis(Redis::Response { number, reply }) => {
            let step = job(before, *number).filter(|job| job.phase == Phase::Locking)?.step.name();
            match reply {
                Reply::Ok => {
                    Some(say!("{here} acquires the lock and starts {step}", "{here:#}拿到锁，开始处理{step:#}"))
                }
                Reply::Nil => Some(say!("The lock is held, so {step} is retried later", "锁被占用，{step:#}稍后重试")),
                _ => None,
            }
        }
        Message::Store(store::Message::Response { call, response: Response::RolledBack(found) }) => {
            let step = call.step.name();
            Some(match found {
                _ if is_early(call.step, *found) => {
                    say!(
                        "The previous step has not been applied yet, so {step} must wait",
                        "前一步尚未执行，{step:#}需要等待"
                    )
                }
                Some(Row::Fence { .. }) => say!(
                    "A consumer from a newer generation has already written to this order, so {here} drops {step}",
                    "该订单已被更高 generation 的消费者写入，{here:#}丢弃{step:#}"
                ),
                _ => say!(
                    "The stored version is the same or newer, so {here} drops {step}",
                    "订单的当前版本号不低于消息中的版本号，{here:#}丢弃{step:#}"
                ),
            })
        }
        Message::Broker(BrokerMessage::Refused(Refusal::Rebalancing)) => Some(say!(
            "{here} is notified of the rebalance and starts no new steps",
            "{here:#}收到重平衡通知，不再处理新的步骤"
        )),
        Message::Broker(BrokerMessage::Refused(_)) => Some(say!(
            "{here} is notified that it was removed from the consumer group",
            "{here:#}发现自己已被移出消费组"
        )),
        Message::Store(_) => {
            let was_queued = |new: &&Job| job(before, new.number).is_some_and(|old| old.phase == Phase::Queued);
            let step = after.iter().filter(was_queued).find(|job| job.has_thread())?.step.name();
            Some(say!("The write completes, and {here} dequeues {step}", "写入完成，{here:#}从队列取出{step:#}"))
        }
        _ => None,
    }
}

fn assigned(partitions: &Range<u32>, here: &Text) -> Text {
    let first = partitions.start;
    let last = partitions.end.saturating_sub(1);
    match partitions.len() {
        0 => say!("{here} is assigned no partitions", "{here:#}没有分到分区"),
        1 => say!("Partition {first} is assigned to {here}", "{here:#}分到分区 {first}"),
        _ => say!("Partitions {first} to {last} are assigned to {here}", "{here:#}分到分区 {first} 到 {last}"),
    }
}

fn work_finished(step: Text, phase: Option<Phase>, here: &Text) -> Text {
    match phase {
        Some(Phase::Writing) => say!("{here} sends {step} to the database", "{here:#}处理完{step:#}，开始写库"),
        Some(Phase::Suspended) => {
            say!("{here} fails to process {step} and will retry it in place", "{here:#}处理{step:#}失败，稍后原地重试")
        }
        Some(_) => say!("{here} fails to process {step} and requeues it", "{here:#}处理{step:#}失败，重新入队"),
        None => say!("{here} fails to process {step} and skips it", "{here:#}处理{step:#}失败，不再重试"),
    }
}

fn at_store(context: &EventContext) -> Option<Text> {
    let before = context.ran::<Store>()?.1;
    let after = context.runs::<Store>()?.1;
    if let Some(Message::Store(store::Message::Request { call, .. })) = context.delivered() {
        let step = call.step.name();
        return Some(if context.writes("transaction") {
            say!("The database applies {step}", "数据库执行{step:#}")
        } else {
            say!("The database rejects {step}: the write condition fails", "条件不满足，数据库拒绝{step:#}")
        });
    }
    let Step { order, action, .. } = applied(after, &mut (before.0.len() as u32)).next()?;
    let state = action.state();
    Some(match applied(before, &mut 0).filter(|step| step.order == order).last() {
        Some(later) if later.action > action => {
            let later = later.action.state();
            say!("Order {order} reverts from “{later}” to “{state}”", "订单 {order} 从“{later:#}”退回“{state:#}”")
        }
        _ => say!("Order {order} is now “{state}”", "订单 {order} 现在是“{state:#}”"),
    })
}
