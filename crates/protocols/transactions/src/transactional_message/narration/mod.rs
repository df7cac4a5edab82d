//! Narration: one sentence per event.

mod database;

use super::message::{Message, ProducerTimer, Work};
use super::producer::Producer;
use super::store::Store;
use super::{Broker, Payments};
use crate::components::business::Business;
use crate::components::database::Transaction;
use crate::components::messaging::client::{self};
use crate::components::messaging::{CLIENT, Event, narration as shared};
use faultline_components::broker::message::{Message as Brokered, Timer as BrokerTimer};
use faultline_components::broker::{self, End, Offset};
use faultline_protocol::prelude::*;

pub(super) fn narrate(context: &EventContext) -> Option<Text> {
    let event = Narrator { context, here: &context.display_name(context.step().node) };
    match context.step().kind {
        StepKind::Start => event.start(),
        StepKind::Deliver(message) => {
            event.deliver(&context.display_name(context.trace.message(message).name.from), context.delivered()?)
        }
        StepKind::Inject(_) => shared::fault_at_receiver::<Message>(context).or_else(|| event.fault()),
        _ => {
            if let Some(record) = context.durable() {
                Some(event.durable_at_store(record))
            } else if let Some(record) = context.durable() {
                event.durable_at_broker(record)
            } else if let Some(timer) = context.fired() {
                Some(event.producer_timer(*timer))
            } else if let Some(Work(transaction)) = context.fired() {
                Some(event.work_finished(*transaction))
            } else if let Some(timer) = context.fired() {
                event.broker_timer(*timer)
            } else {
                shared::narrate::<Message>(context)
            }
        }
    }
}

/// The event being narrated, and the display name of its node.
struct Narrator<'a> {
    context: &'a EventContext<'a>,
    here: &'a Text,
}

impl Narrator<'_> {
    /// Whether the producer crashes before sending commit for a half message.
    fn crashes_before_commit(&self, transaction: Transaction) -> bool {
        let had_half = self.context.ran::<Producer>().is_some_and(|(producer, _)| producer.will_commit(transaction));
        had_half && !self.context.sends("end-commit")
    }

    fn start(&self) -> Option<Text> {
        let node = self.context.step().node;
        let here = self.here;
        if self.context.step().at == Instant::START {
            if self.context.runs::<Producer>().is_some() {
                return Some(say!("{here} starts and registers with the broker", "{here:#}启动，向消息队列注册",));
            }
            return (node == CLIENT).then(|| {
                Text::new(
                    "An order deducts stock in one database and records a payment in another. The broker stores the message before the deduction commits, but delivers it only after the commit",
                    "一笔订单要在两个数据库分别扣库存和记录收款。消息队列先存储消息，等扣库存的事务提交后再投递",
                )
            });
        }
        if self.context.runs::<Producer>().is_some() {
            return Some(say!(
                "{here} restarts and registers. Its in-memory state is lost, but it can still receive check-backs",
                "{here:#}重启并重新注册。内存中的事务状态已丢失，但仍可能收到回查",
            ));
        }
        if self.context.runs::<Store>().is_some() {
            return Some(say!(
                "{here} restarts: committed data survives, and open transactions are rolled back",
                "{here:#}重启：已提交的数据都在，未提交的事务全部回滚",
            ));
        }
        if self.context.runs::<Payments>().is_some() {
            return Some(shared::receiver_is_back(here));
        }
        shared::narrate::<Message>(self.context)
    }

    fn deliver(&self, from: &Text, message: &Message) -> Option<Text> {
        match message {
            Message::Client(message) => self.client(*message),
            Message::Broker(Brokered::Deliver { body, .. }) => shared::arrives::<Message>(self.context, *body),
            Message::Broker(Brokered::Half { body, .. }) => Some(self.half(*body)),
            Message::Broker(Brokered::HalfStored { subject, .. }) => Some(self.half_stored(Transaction(subject.0))),
            Message::Broker(Brokered::End { subject, half, outcome }) => {
                self.end(from, Transaction(subject.0), *half, *outcome)
            }
            Message::Broker(Brokered::CheckBack { body, .. }) => Some(self.check_back(body.transaction)),
            Message::Broker(Brokered::Register) => {
                let here = self.here;
                Some(say!(
                    "{here} registers {from} and can send it check-backs for any transaction of the group",
                    "{from:#}已注册到{here:#}，此后可接收同一生产者组内任意事务的回查请求",
                ))
            }
            Message::Broker(message) => shared::at_broker::<Message>(self.context, from, message),
            Message::Database(message) => self.database(from, *message),
            Message::Receiver(_) => None,
        }
    }

    fn client(&self, message: client::Message) -> Option<Text> {
        let here = self.here;
        match message {
            client::Message::Order { transaction, order } => {
                let description = Business::describe(order);
                let en = description.en;
                let zh = description.zh;
                Some(if self.context.sends("half") {
                    say!(
                        "{here} sends a half message for order {transaction:#} ({en}) before deducting any stock",
                        "{here:#}先发送订单 {transaction:#}（{zh}）的半消息，暂不扣库存",
                    )
                } else {
                    say!(
                        "{here} is already processing order {transaction:#} and ignores the retry",
                        "{here:#}正在处理订单 {transaction:#}：订单号相同，不会重复执行",
                    )
                })
            }
            client::Message::Result { transaction, outcome } => Some(shared::result(transaction, outcome)),
        }
    }

    fn half(&self, event: Event) -> Text {
        let here = self.here;
        let transaction = event.transaction;
        if self.context.sends("deliver") {
            say!(
                "{here} delivers the half message for order {transaction:#} immediately, before anything has \
             committed",
                "{here:#}收到订单 {transaction:#} 的半消息就立即投递，此时事务尚未提交",
            )
        } else {
            say!(
                "{here} stores order {transaction:#} in the half topic, hidden from consumers",
                "{here:#}把订单 {transaction:#} 存入半消息主题，消费者看不到",
            )
        }
    }

    fn half_stored(&self, transaction: Transaction) -> Text {
        let here = self.here;
        if self.context.sends("end-commit") {
            say!(
                "{here} commits the message for order {transaction:#} before running the local transaction, which \
                 can still fail",
                "{here:#}先提交订单 {transaction:#} 的消息，再执行本地事务，而本地事务还可能失败",
            )
        } else if self.context.sends("execute") {
            say!(
                "The half message for order {transaction:#} is stored, so {here} runs the local transaction",
                "订单 {transaction:#} 的半消息已写入成功，{here:#}开始执行本地事务",
            )
        } else {
            say!(
                "The broker acknowledges a duplicate half message for order {transaction:#}; {here} runs the local \
                 transaction only once",
                "消息队列再次确认了订单 {transaction:#} 的半消息；{here:#}只执行一次本地事务",
            )
        }
    }

    fn end(&self, from: &Text, transaction: Transaction, half: Offset, outcome: Option<Outcome>) -> Option<Text> {
        let here = self.here;
        let log = self.context.ran::<Broker>()?.0.log();
        let before = log.resolved_at(half);
        let wrote_nothing = self.context.written().next().is_none();
        // Memory changes without a write only if a crash cuts the event short.
        let is_interrupted = wrote_nothing && self.context.runs::<Broker>()?.0.log() != log;
        let is_rejected = wrote_nothing && log.half(half).is_some();
        let resolves_copy = self.context.runs::<Broker>()?.0.log().halves().count() < log.halves().count();
        Some(match (outcome, before) {
            (Some(_), _) if is_interrupted => say!(
                "{here} receives the outcome of order {transaction:#} from {from}, but has not written it to disk yet",
                "{here:#}收到{from:#}对订单 {transaction:#} 的二次确认，但尚未落盘",
            ),
            (Some(_), _) if is_rejected => say!(
                "The immunity time for order {transaction:#} has expired, so {here} rejects the outcome from {from} \
                 and waits for a check-back",
                "订单 {transaction:#} 的消息已过回查免疫时间：{here:#}拒绝{from:#}的二次确认，等待回查",
            ),
            (None, _) => say!(
                "{from} reports UNKNOWN for order {transaction:#}, so the half message stays pending",
                "{from:#}对订单 {transaction:#} 返回 UNKNOWN，半消息保持不变",
            ),
            (Some(Outcome::Commit), before) if before.is_none() || resolves_copy => say!(
                "{here} copies order {transaction:#} to the real topic for consumers; recording the commit in the op topic is a second write",
                "{here:#}把订单 {transaction:#} 的消息复制到目标主题，使其对消费者可见；在 Op 主题中记录已提交是另一次写入",
            ),
            (Some(Outcome::Commit), Some(End::Resolved(Outcome::Abort))) => say!(
                "Order {transaction:#} was already rolled back, but {from} now sends a commit. {here} doesn't check for an earlier outcome, so it delivers the message",
                "订单 {transaction:#} 的消息已回滚，{from:#}却又发来 commit：{here:#}不检查已有记录，仍然投递",
            ),
            (Some(Outcome::Commit), Some(End::Reappended)) => say!(
                "{from} commits an older copy of the half message for order {transaction:#}. The message is delivered, but {here} will still send a check-back for the re-appended copy",
                "{from:#}提交的是订单 {transaction:#} 半消息的旧副本：{here:#}照常投递，之后仍会回查重新写入的半消息",
            ),
            (Some(Outcome::Commit), _) => say!(
                "This half message for order {transaction:#} is already resolved, but {here} doesn't check its status and delivers it again",
                "订单 {transaction:#} 的这条半消息已处理过，但{here:#}没有检查状态，又投递了一次",
            ),
            (Some(Outcome::Abort), _) => say!(
                "Order {transaction:#} is rolled back: the half message stays in the log, and the op topic marks it \
                 as resolved",
                "订单 {transaction:#} 已回滚：半消息仍保留在日志中，仅在 Op 主题中标记为已处理",
            ),
        })
    }

    fn check_back(&self, transaction: Transaction) -> Text {
        let here = self.here;
        if self.context.sends("query") {
            say!(
                "{here} receives a check-back for order {transaction:#} and queries the group's shared database",
                "{here:#}收到订单 {transaction:#} 的回查请求，随即查询生产者组共用的数据库",
            )
        } else if self.context.sends("end-rollback") {
            say!(
                "{here} has no record of order {transaction:#} in memory, so it returns “rollback” without querying the database",
                "{here:#}的内存里没有订单 {transaction:#}，未查数据库就返回 rollback",
            )
        } else {
            say!(
                "{here} answers the check-back for order {transaction:#} from memory, without querying the database",
                "{here:#}仅根据内存响应订单 {transaction:#} 的回查，未查询数据库",
            )
        }
    }

    fn durable_at_broker(&self, record: &broker::Record<Event>) -> Option<Text> {
        let here = self.here;
        Some(match record {
            broker::Record::AppendHalf { half, replaces: None, .. } => {
                let transaction = half.body.transaction;
                say!(
                    "{here} persists the half message for order {transaction:#} and will check back until it is \
                     resolved",
                    "{here:#}已将订单 {transaction:#} 的半消息落盘，将持续回查，直到事务状态确定",
                )
            }
            broker::Record::AppendHalf { half, .. } => {
                let transaction = half.body.transaction;
                let checks = half.checks;
                say!(
                    "The half message for order {transaction:#} is re-appended to the log with a check count of \
                     {checks}",
                    "订单 {transaction:#} 的半消息重新追加到日志，回查次数记为 {checks}",
                )
            }
            broker::Record::Park { subject, .. } => {
                let transaction = Transaction(subject.0);
                say!(
                    "Order {transaction:#} is parked: {here} stops checking back and won't deliver it without manual intervention",
                    "订单 {transaction:#} 转人工处理：{here:#}不再回查，也不再投递该消息",
                )
            }
            _ => return shared::narrate::<Message>(self.context),
        })
    }

    fn work_finished(&self, transaction: Transaction) -> Text {
        let here = self.here;
        say!(
            "The local transaction for order {transaction:#} finishes at {here}; until now, its writes were invisible to other connections",
            "订单 {transaction:#} 的本地事务在{here:#}执行完毕；此前该事务的修改对其他连接不可见",
        )
    }

    fn producer_timer(&self, timer: ProducerTimer) -> Text {
        let here = self.here;
        match timer {
            ProducerTimer::SendTimeout(transaction) if self.context.sends("half") => say!(
                "{here} gets no acknowledgement for the half message of order {transaction:#} and resends it",
                "订单 {transaction:#} 的半消息没有得到确认，{here:#}无法确定是否写入成功，于是重发",
            ),
            ProducerTimer::SendTimeout(transaction) if self.context.sends("execute") => say!(
                "{here} never received an ack for order {transaction:#}'s half message, but runs the local transaction anyway",
                "订单 {transaction:#} 的半消息始终没有得到确认，{here:#}却照样执行本地事务",
            ),
            ProducerTimer::SendTimeout(transaction) => say!(
                "The half message for order {transaction:#} was never acknowledged, so {here} gives up without \
                 changing anything",
                "{here:#}始终未收到订单 {transaction:#} 半消息的确认，放弃该订单，未修改任何数据",
            ),
            ProducerTimer::Heartbeat => say!(
                "{here} re-registers with the broker; no check-backs could be delivered while the connection was down",
                "{here:#}重新注册；断开期间，消息队列无法向它回查",
            ),
        }
    }

    fn broker_timer(&self, timer: BrokerTimer) -> Option<Text> {
        let here = self.here;
        match timer {
            BrokerTimer::CheckHalves => {
                let parks = self.context.writes("park");
                // With synchronous flushing, any check-back is sent by a later event.
                let syncs = self.context.effects().iter().any(|effect| effect.kind == StepKind::Fsync);
                if self.context.ran::<Broker>()?.0.log().halves().next().is_none() {
                    return Some(say!(
                        "{here} scans its half messages and finds none unresolved",
                        "{here:#}扫描半消息，未发现未决消息",
                    ));
                }
                Some(match (parks, self.context.sends("check-back"), self.context.writes("append-half")) {
                    (true, ..) => say!(
                        "{here} reaches the check-back limit for an unresolved half message and parks the message",
                        "一条半消息达到回查次数上限后仍无结果，{here:#}停止回查，不再投递",
                    ),
                    (_, true, _) => say!(
                        "{here} finds an unresolved half message and checks back with a producer in the group",
                        "{here:#}扫描到未决的半消息，向生产者组的一个实例回查",
                    ),
                    (_, false, true) if syncs => say!(
                        "{here} finds an unresolved half message and flushes its new check count before any check-back",
                        "{here:#}扫描到未决的半消息，先把回查次数加一并刷盘",
                    ),
                    (_, false, true) if self.context.ran::<Broker>()?.0.has_message_immunity() => say!(
                        "{here} sends no check-back in this scan, but the scan still counts towards the message's check-back limit",
                        "{here:#}本轮扫描没有向生产者发起回查，但这条消息的回查次数仍然加一",
                    ),
                    (_, false, true) => say!(
                        "{here} finds no live producer for the check-back, but the attempt still counts towards the limit",
                        "{here:#}发起回查时，生产者组没有在线实例，但仍计入回查次数",
                    ),
                    _ => say!(
                        "{here} scans its half messages: none is old enough for a check-back yet",
                        "{here:#}扫描半消息：均未到首次回查时间",
                    ),
                })
            }
            BrokerTimer::Flush => Some(say!(
                "{here} flushes its log; a power failure before this point would have lost everything acknowledged since the previous flush",
                "{here:#}刷盘；若在此之前断电，上次刷盘后确认的消息都会丢失",
            )),
            _ => shared::narrate::<Message>(self.context),
        }
    }

    /// Narrates faults that have a protocol-specific effect.
    fn fault(&self) -> Option<Text> {
        let index = self.context.step().node.index();
        let before = &*self.context.before[index];
        let after = &*self.context.after[index];
        let here = self.here;
        let state_before = look::<Producer>(before)?.0?;
        (look::<Producer>(after)?.0.is_none() && state_before.is_busy()).then(|| {
            say!(
                "{here} crashes with an order in progress; only the database knows whether it committed",
                "{here:#}处理订单时宕机；本地事务是否提交，以数据库为准",
            )
        })
    }
}
