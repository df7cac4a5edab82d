//! Narration, derived from each event's effects.

use super::broker::Broker;
use super::buyers::Buyers;
use super::database::OrderDatabase;
use super::gate::Gate;
use super::message::{Decision, Message, Reply, RequestId, Timer};
use super::redis::Redis;
use super::settings::Update;
use super::tables::Transaction;
use faultline_protocol::prelude::*;

pub(super) fn narrate(context: &EventContext) -> Option<Text> {
    match context.step().kind {
        StepKind::Lose(..) | StepKind::Heal(_) | StepKind::Disconnected(_) => None,
        _ => at_buyers(context)
            .or_else(|| at_gateway(context))
            .or_else(|| at_redis(context))
            .or_else(|| at_broker(context))
            .or_else(|| at_database(context)),
    }
}

fn first_sent<'a>(context: &'a EventContext) -> Option<&'a Message> {
    context.sent().next().map(|(_, message)| message)
}

fn at_buyers(context: &EventContext) -> Option<Text> {
    let (before, _) = context.ran::<Buyers>()?;
    let (after, _) = context.runs::<Buyers>()?;
    if let StepKind::Inject(_) = context.step().kind {
        return buyers_arrive(context);
    }

    let requests = context.sent::<Message>().count();
    match context.fired() {
        Some(Timer::Arrival(buyer)) if requests > 1 => {
            return Some(say!(
                "Buyer {buyer} submits the same request {requests} times",
                "买家 {buyer} 重复提交 {requests} 次"
            ));
        }
        Some(Timer::Arrival(buyer)) => return Some(say!("Buyer {buyer} sends a request", "买家 {buyer} 发起抢购")),
        Some(Timer::Retry(buyer)) => {
            return Some(say!("Buyer {buyer} times out and retries", "买家 {buyer} 请求超时，发起重试"));
        }
        Some(Timer::GiveUp(buyer)) => {
            return Some(say!("Buyer {buyer} times out and gives up", "买家 {buyer} 请求超时，放弃抢购"));
        }
        _ => {}
    }
    let &Message::Response { request_id: RequestId { buyer, .. }, reply } = context.delivered()? else { return None };
    Some(match reply {
        Reply::Closed => say!("Buyer {buyer} is notified that the order is closed", "通知买家 {buyer}：订单已关闭"),
        _ if !before.waits(buyer) => {
            say!("Buyer {buyer} is no longer waiting for this response", "买家 {buyer} 已不再等待，响应被丢弃")
        }
        Reply::Accepted => {
            say!("Buyer {buyer} sees “accepted” and keeps waiting", "买家 {buyer} 看到“排队中”，继续等待")
        }
        Reply::Repeated => say!("Buyer {buyer} sees “duplicate request”", "买家 {buyer} 看到“请勿重复提交”"),
        _ if after.waits(buyer) => say!(
            "Buyer {buyer} ignores a late response to a timed-out attempt",
            "买家 {buyer} 的这次请求已超时，响应被丢弃"
        ),
        Reply::Bought => say!("Buyer {buyer} gets a confirmation", "买家 {buyer} 看到“抢购成功”"),
        Reply::SoldOut => say!("Buyer {buyer} sees “sold out”", "买家 {buyer} 看到“已售罄”"),
        Reply::Failed => {
            say!("Buyer {buyer} is notified that their queued order has failed", "买家 {buyer} 排队后看到“抢购失败”")
        }
        Reply::Busy => say!("Buyer {buyer} sees “busy” and leaves", "买家 {buyer} 看到“系统繁忙”后离开"),
    })
}

fn buyers_arrive(context: &EventContext) -> Option<Text> {
    let Subject(first) = first_sent(context)?.subject();
    let Subject(last) = context.sent::<Message>().last()?.1.subject();
    Some(if first == last {
        say!("Buyer {first} sends a request", "买家 {first} 发起抢购")
    } else {
        say!("Buyers {first} to {last} send their requests at once", "买家 {first} 到 {last} 同时发起抢购")
    })
}

fn at_gateway(context: &EventContext) -> Option<Text> {
    context.runs::<Gate>()?;
    let message = context.delivered::<Message>()?;
    let Subject(buyer) = message.subject();
    let Some(sent) = first_sent(context) else {
        return match message {
            Message::NewMaster => Some(Text::new("The gateway switches to the new primary", "网关切换到新主库")),
            Message::Taken(_) => Some(say!(
                "The gateway has a reservation for buyer {buyer}, but hasn't published the order yet",
                "网关为买家 {buyer} 预扣成功，订单还没入队"
            )),
            _ => None,
        };
    };
    Some(match (message, sent) {
        (_, Message::Order { .. }) => {
            say!(
                "The gateway sends buyer {buyer}'s order directly to the database",
                "网关把买家 {buyer} 的请求直接交给数据库"
            )
        }
        (_, Message::Take(_)) => {
            say!("The gateway asks Redis to reserve a unit for buyer {buyer}", "网关请求 Redis 为买家 {buyer} 预扣库存")
        }
        (_, Message::Get(_)) => {
            say!("The gateway first checks the stock level for buyer {buyer}", "网关先为买家 {buyer} 查询库存")
        }
        (_, Message::Decrement(_)) => say!(
            "GET shows that stock is available, so the gateway sends DECR for buyer {buyer}",
            "GET 查到有库存，网关为买家 {buyer} 发送 DECR"
        ),
        (_, Message::Publish(_)) => {
            say!("The gateway publishes buyer {buyer}'s order to the queue", "网关把买家 {buyer} 的订单发往队列")
        }
        (_, Message::PutBack(_)) => say!(
            "The queue rejected buyer {buyer}'s order, so the gateway releases the reservation",
            "买家 {buyer} 的订单被队列拒绝，网关回补预扣的库存"
        ),
        (Message::Rejected(_), _) => {
            say!("The gateway returns “busy” to buyer {buyer}", "网关向买家 {buyer} 返回“系统繁忙”")
        }
        (Message::Marked(_), _) => {
            say!("The gateway rejects buyer {buyer}'s duplicate request", "网关拦截买家 {buyer} 的重复请求")
        }
        (Message::NoneLeft(_), _) => {
            say!(
                "The gateway rejects buyer {buyer} without querying the database",
                "网关直接拒绝买家 {buyer}，不访问数据库"
            )
        }
        (Message::Queued(_), Message::Response { reply: Reply::Bought, .. }) => say!(
            "The gateway reports success to buyer {buyer}, although the order is only queued",
            "订单刚入队，网关就向买家 {buyer} 返回“抢购成功”"
        ),
        (Message::Queued(_), _) => {
            say!(
                "The gateway returns “accepted” to buyer {buyer}, but the purchase is not confirmed yet",
                "网关向买家 {buyer} 返回“排队中”，此时还不保证抢购成功"
            )
        }
        (Message::Decided { .. }, _) => {
            say!("The gateway returns the result to buyer {buyer}", "网关把结果返回给买家 {buyer}")
        }
        _ => return None,
    })
}

fn at_redis(context: &EventContext) -> Option<Text> {
    let (redis, _) = context.runs::<Redis>()?;
    let here = context.display_name(context.step().node);
    let left = redis.left;
    if context.step().kind == StepKind::Start {
        return Some(say!("{here} starts with a stock of {left}", "{here:#}启动，库存是 {left}"));
    }
    let (before, _) = context.ran::<Redis>()?;
    let message = context.delivered::<Message>()?;
    let Subject(buyer) = message.subject();
    Some(match (message, first_sent(context)) {
        (Message::Replicate(_), _) if !redis.is_master => {
            say!("The replica applies the write: {left} left", "从库完成同步，剩余库存 {left} 件")
        }
        _ if !redis.is_master => return None,
        (Message::Take(_), Some(Message::Taken(_))) => say!(
            "The Lua script atomically reserves a unit for buyer {buyer}: {left} left",
            "Lua 脚本为买家 {buyer} 原子地校验并扣减库存，剩余 {left} 件"
        ),
        (Message::Decrement(_), _) => {
            say!(
                "Redis runs DECR for buyer {buyer} without checking stock, leaving {left}",
                "买家 {buyer} 的 DECR 未校验库存就直接扣减，剩余 {left} 件"
            )
        }
        (_, Some(Message::SomeLeft(_))) => say!(
            "GET for buyer {buyer} reads a stock of {left}, but reserves nothing",
            "买家 {buyer} 的 GET 读到库存为 {left}，但没有预扣"
        ),
        (_, Some(Message::NoneLeft(_))) => {
            say!("{here} has no stock left for buyer {buyer}", "{here:#}已无库存，买家 {buyer} 预扣失败")
        }
        (_, Some(Message::Marked(_))) => {
            say!(
                "Buyer {buyer} already has a deduplication marker, so nothing is reserved",
                "买家 {buyer} 已有去重标记，这次请求不扣库存"
            )
        }
        (Message::PutBack(_), _) if left == before.left => {
            say!(
                "Buyer {buyer}'s request has no deduplication marker, so nothing is released",
                "买家 {buyer} 的这次请求没有去重标记，因此不回补库存"
            )
        }
        (Message::PutBack(_), _) => {
            say!(
                "{here} releases buyer {buyer}'s reservation: {left} left",
                "{here:#}回补买家 {buyer} 预扣的库存，剩余 {left} 件"
            )
        }
        (Message::Reset { .. }, _) => {
            say!("{here} is reconciled with the database: {left} left", "{here:#}按数据库校准库存，剩余 {left} 件")
        }
        _ => return None,
    })
}

fn at_broker(context: &EventContext) -> Option<Text> {
    let (broker, _) = context.runs::<Broker>()?;
    let backlog = broker.backlog();
    if let (Some(Timer::Redeliver(_)), Some(order)) = (context.fired(), first_sent(context)) {
        let Subject(buyer) = order.subject();
        return Some(say!(
            "The ack for buyer {buyer}'s order times out, so the queue redelivers it",
            "买家 {buyer} 的订单超时未收到 ack，队列重新投递"
        ));
    }
    if matches!(context.step().kind, StepKind::Durable(_)) {
        let Subject(buyer) = first_sent(context)?.subject();
        return Some(if context.sends("rejected") {
            say!("The queue drops buyer {buyer}'s order unprocessed", "队列丢弃买家 {buyer} 尚未处理的订单")
        } else {
            say!("The queue persists buyer {buyer}'s order", "队列将买家 {buyer} 的订单落盘")
        });
    }
    Some(match (context.delivered()?, first_sent(context)) {
        (Message::Publish(RequestId { buyer, .. }), Some(Message::Rejected(_))) => {
            say!(
                "The queue is full, so it rejects buyer {buyer}'s order immediately",
                "队列已满，立即拒绝买家 {buyer} 的订单"
            )
        }
        (Message::Publish(RequestId { buyer, .. }), Some(_)) => {
            say!(
                "A worker is idle, so the queue delivers buyer {buyer}'s order immediately",
                "有空闲线程，队列立即投递买家 {buyer} 的订单"
            )
        }
        (Message::Publish(RequestId { buyer, .. }), None) => {
            say!(
                "Buyer {buyer}'s order waits in the queue (backlog: {backlog})",
                "买家 {buyer} 的订单开始排队，当前积压 {backlog} 单"
            )
        }
        (Message::Subscribe, None) if backlog == 0 => Text::new(
            "The database resubscribes, but the queue has nothing to redeliver",
            "数据库重新订阅，但队列里没有需要重新投递的订单",
        ),
        (Message::Ack { .. }, Some(Message::Order { request_id: RequestId { buyer, .. }, .. })) => {
            say!(
                "The queue delivers buyer {buyer}'s order next (backlog: {backlog})",
                "队列投递买家 {buyer} 的订单，积压 {backlog} 单"
            )
        }
        (Message::Ack { request_id: RequestId { buyer, .. }, .. }, _) if context.writes("removed") => {
            say!(
                "The queue receives the ack and deletes buyer {buyer}'s order",
                "队列收到 ack，删除买家 {buyer} 的订单"
            )
        }
        _ => return None,
    })
}

fn at_database(context: &EventContext) -> Option<Text> {
    let (database, disk) = context.runs::<OrderDatabase>()?;
    let left = database.tables.left();
    match (context.step().kind, first_sent(context)) {
        (StepKind::Start, _) => Some(say!("The database starts with a stock of {left}", "数据库启动，库存是 {left}")),
        (StepKind::Durable(_), Some(&Message::Decided { request_id: RequestId { buyer, .. }, decision, .. })) => {
            let left = disk.left();
            Some(match decision {
                Decision::Ordered => {
                    say!(
                        "Buyer {buyer}'s order is committed: the stock is {left}",
                        "买家 {buyer} 的订单已提交，剩余库存 {left}"
                    )
                }
                Decision::Duplicate => {
                    say!("The database returns buyer {buyer}'s earlier result", "数据库返回买家 {buyer} 已有的处理结果")
                }
                Decision::NoStock => {
                    say!("The database returns “no stock” for buyer {buyer}", "数据库返回买家 {buyer} 的结果：库存不足")
                }
                Decision::Expired => {
                    say!(
                        "Buyer {buyer}'s order is closed: the stock is {left}",
                        "买家 {buyer} 的订单已关闭，库存是 {left}"
                    )
                }
            })
        }
        (StepKind::Durable(_), _) => match context.durable()? {
            Transaction::Stocked { .. } => Some(Text::new("The initial stock is persisted", "初始库存已落盘")),
            Transaction::Payment { buyer, .. } => {
                Some(say!("Buyer {buyer}'s order is paid", "买家 {buyer} 的订单已支付"))
            }
            _ => None,
        },
        (StepKind::Fire(_), _) => fired_at_database(context, database),
        _ if matches!(context.delivered(), Some(Message::NewMaster)) => Some(Text::new(
            "The database's workers switch to the new Redis primary",
            "数据库的工作线程切换到新的 Redis 主库",
        )),
        _ => order_arrives(context, database),
    }
}

fn order_arrives(context: &EventContext, database: &OrderDatabase) -> Option<Text> {
    let &Message::Order { request_id, .. } = context.delivered()? else { return None };
    let buyer = request_id.buyer;
    let waiting = database.pool.waiting.len();
    let row = database.jobs().find(|job| job.request_id == request_id)?.row;
    let left = database.tables.rows.get(row as usize)?;
    Some(if waiting > 0 {
        say!(
            "All workers are busy, so buyer {buyer}'s order waits at position {waiting}",
            "没有空闲线程，买家 {buyer} 的订单排在队列第 {waiting} 位"
        )
    } else if context.sends("ack") {
        say!(
            "A worker acks buyer {buyer}'s order before starting the transaction",
            "线程先 ack 买家 {buyer} 的消息，再开始事务"
        )
    } else if database.settings.update == Update::ReadThenWrite {
        say!("Buyer {buyer}'s transaction reads a stock of {left}", "买家 {buyer} 的事务查到库存是 {left}")
    } else {
        say!("A worker starts buyer {buyer}'s transaction", "工作线程开始执行买家 {buyer} 的事务")
    })
}

fn fired_at_database(context: &EventContext, database: &OrderDatabase) -> Option<Text> {
    let (before, _) = context.ran::<OrderDatabase>()?;
    let worker = match *context.fired()? {
        Timer::Update(_, worker) | Timer::Unlock(_, worker) => worker,
        _ if context.writes("closure") => {
            return Some(Text::new(
                "The expiry job closes the orders that its earlier query found unpaid",
                "关单任务关闭刚才查到的未支付订单",
            ));
        }
        _ => return Some(Text::new("The expiry job finds nothing to close", "关单任务没有可关闭的订单")),
    };
    let job = before.job(worker)?;
    let buyer = job.request_id.buyer;
    let lock = database.locks.get(job.row as usize)?;
    let left = database.tables.rows.get(job.row as usize)?;
    Some(if lock.waiting.contains(&worker) {
        say!("Buyer {buyer}'s transaction waits for the row lock", "买家 {buyer} 的事务等待行锁")
    } else if lock.serving().any(|(_, holder)| *holder == worker) {
        say!("Buyer {buyer}'s transaction acquires the row lock", "买家 {buyer} 的事务拿到行锁")
    } else if context.writes("sale") && before.tables.has_order(buyer) {
        say!("Without a unique key, buyer {buyer} gets a duplicate order", "由于没有唯一键，买家 {buyer} 重复下单")
    } else if context.writes("sale") {
        say!(
            "Buyer {buyer}'s transaction decrements the stock row to {left}",
            "买家 {buyer} 的事务把该行的库存扣减到 {left}"
        )
    } else if context.writes("refusal") && database.tables.rows.len() > 1 {
        say!("Buyer {buyer}'s bucket is empty, so the order is rejected", "该分桶库存不足，买家 {buyer} 的订单被拒绝")
    } else if context.writes("refusal") {
        say!(
            "The item is out of stock, so buyer {buyer}'s order is rejected",
            "该行的库存不足，买家 {buyer} 的订单被拒绝"
        )
    } else {
        say!("Buyer {buyer} already has a result, so nothing is written", "买家 {buyer} 已有处理结果，不再写入")
    })
}
