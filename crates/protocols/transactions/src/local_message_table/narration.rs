//! Narration: one sentence per event.

use super::Payments;
use super::message::{Message, RelayTimer, SenderTimer, Table};
use super::outbox::OutboxUpdate;
use super::relay::Relay;
use super::sender::Sender;
use crate::components::business::Business;
use crate::components::database::Transaction;
use crate::components::messaging::client::{self};
use crate::components::messaging::consumer::{self};
use crate::components::messaging::tables::Record;
use crate::components::messaging::{CLIENT, narration as shared};
use faultline_components::broker::message::Message as Brokered;
use faultline_protocol::prelude::*;

pub(super) fn narrate(context: &EventContext) -> Option<Text> {
    let event = Narrator { context, here: &context.display_name(context.step().node) };
    match context.step().kind {
        StepKind::Start => event.start(),
        StepKind::Deliver(message) => {
            event.deliver(&context.display_name(context.trace.message(message).name.from), context.delivered()?)
        }
        StepKind::Inject(_) => event.fault(),
        _ => {
            if let Some(record) = context.durable() {
                event.durable_at_sender(record)
            } else if let Some(timer) = context.fired() {
                Some(event.sender_timer(*timer))
            } else if let Some(timer) = context.fired() {
                Some(event.relay_timer(*timer))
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
    /// It is the last node.
    fn payments(&self) -> Text {
        self.context.display_name(NodeId(self.context.after.len() as u8 - 1))
    }

    fn sender_before(&self) -> Option<&Sender> {
        Some(self.context.ran::<Sender>()?.0)
    }

    fn start(&self) -> Option<Text> {
        let node = self.context.step().node;
        let here = self.here;
        if self.context.step().at == Instant::START {
            if self.context.runs::<Relay>().is_some() {
                return Some(say!(
                    "{here} starts and reads pending messages from the outbox",
                    "{here:#}启动，从消息表读取待发送的消息",
                ));
            }
            return (node == CLIENT).then(|| {
                Text::new(
                    "An order deducts stock in one database and records a charge in another. No transaction spans both databases, so the first write triggers the second through a message, which must take effect exactly once",
                    "一个订单要在一个数据库里扣库存，在另一个数据库里收款。由于没有跨库事务，前者提交后要靠消息通知后者，而且消息必须恰好生效一次",
                )
            });
        }
        if let Some((_, disk)) = self.context.runs::<Sender>() {
            let rows = disk.table.rows().count();
            return Some(match rows {
                0 => {
                    say!("{here} restarts with an empty outbox", "{here:#}重启，消息表里没有未完成的消息",)
                }
                _ => say!(
                    "{here} restarts with pending messages in its outbox ({rows} in total)",
                    "{here:#}重启，消息表里还有 {rows} 条未完成的消息",
                ),
            });
        }
        if self.context.runs::<Relay>().is_some() {
            return Some(say!(
                "{here} restarts and resumes from the outbox: rows not marked as sent are still pending",
                "{here:#}重启，从消息表恢复：未标记为已发送的消息仍需发送",
            ));
        }
        if self.context.runs::<Payments>().is_some() {
            return Some(shared::receiver_is_back(here));
        }
        shared::narrate::<Message>(self.context)
    }

    fn deliver(&self, from: &Text, message: &Message) -> Option<Text> {
        let here = self.here;
        match message {
            Message::Client(message) => self.client(*message),
            Message::Broker(Brokered::Deliver { body, .. }) => shared::arrives::<Message>(self.context, *body),
            Message::Broker(Brokered::Published { subject }) => {
                let transaction = Transaction(subject.0);
                let is_in_flight = self.context.ran::<Relay>().is_some_and(|(relay, _)| relay.has(transaction));
                Some(if is_in_flight {
                    say!(
                        "The broker has persisted order {transaction:#}, so {here} now marks the row as sent",
                        "订单 {transaction:#} 的消息已在消息队列落盘，{here:#}这时才把该行标记为已发送",
                    )
                } else {
                    say!(
                        "The broker has stored order {transaction:#}; {here} has no outbox row to mark as sent",
                        "消息队列已保存订单 {transaction:#}，{here:#}没有需要标记的消息记录",
                    )
                })
            }
            Message::Broker(message) => shared::at_broker::<Message>(self.context, from, message),
            Message::Receiver(message) => self.direct_message(*message),
            Message::Table(message) => self.table(from, message),
        }
    }

    fn client(&self, message: client::Message) -> Option<Text> {
        let payments = self.payments();
        let here = self.here;
        match message {
            client::Message::Order { transaction, order } => {
                let description = Business::describe(order);
                let en = description.en;
                let zh = description.zh;
                let known = self.sender_before().is_some_and(|sender| {
                    sender.volatile_state().tables().has(transaction)
                        || sender.volatile_state().table().is_rejected(transaction)
                });
                Some(match (known, self.context.sends("result")) {
                    _ if self.sender_before().is_some_and(|sender| sender.is_at_work_on(transaction)) => say!(
                        "{here} is already processing order {transaction:#} and ignores the retry",
                        "{here:#}正在处理订单 {transaction:#}，忽略重复请求"
                    ),
                    (true, true) => say!(
                        "{here} recognises order {transaction:#} by its ID and returns the same response without \
                         committing again",
                        "{here:#}识别出订单 {transaction:#} 是重复请求，返回相同的响应，不重复提交",
                    ),
                    (true, false) => say!(
                        "{here} has already committed order {transaction:#}, but doesn't deduplicate and runs it \
                         again",
                        "{here:#}之前已提交过订单 {transaction:#}，却没有按订单号去重，又执行了一次",
                    ),
                    (false, _) if self.context.effects().is_empty() => say!(
                        "Order {transaction:#} waits at {here} behind an earlier order for the same product",
                        "订单 {transaction:#} 在{here:#}排队，等同一商品的上一个订单结束"
                    ),
                    (false, _) if self.context.sends("publish") => say!(
                        "{here} publishes order {transaction:#} ({en}) before committing, but the local transaction \
                         can still fail",
                        "{here:#}还没提交就发出了订单 {transaction:#}（{zh}）的消息：本地事务还可能失败",
                    ),
                    (false, _) => say!(
                        "{here} begins the local transaction for order {transaction:#} ({en}) without consulting \
                         {payments}",
                        "{here:#}开始执行订单 {transaction:#} 的本地事务（{zh}），不调用{payments:#}",
                    ),
                })
            }
            client::Message::Result { transaction, outcome } => Some(shared::result(transaction, outcome)),
        }
    }

    fn direct_message(&self, message: consumer::Message) -> Option<Text> {
        let payments = self.payments();
        let here = self.here;
        match message {
            consumer::Message::Notify { event } => shared::arrives::<Message>(self.context, event),
            consumer::Message::Done { transaction } => {
                let row = self.sender_before()?.volatile_state().table().row_of(transaction);
                Some(match row {
                    Some(_) => say!(
                        "{payments} has processed order {transaction:#}, so {here} marks the outbox row as done",
                        "{payments:#}已处理订单 {transaction:#}，{here:#}把该行标记为完成",
                    ),
                    None => say!(
                        "{here} receives a callback for order {transaction:#}, which has no pending outbox row",
                        "{here:#}收到订单 {transaction:#} 的回执，但消息表里已没有对应的待处理记录",
                    ),
                })
            }
            consumer::Message::Refused { transaction } => Some(say!(
                "{payments} rejects order {transaction:#}. {here} has already committed and can't roll back, so it flags the order for manual handling",
                "{payments:#}拒绝了订单 {transaction:#}。{here:#}已提交，无法回滚，只能记录下来待人工处理",
            )),
        }
    }

    fn table(&self, from: &Text, message: &Table) -> Option<Text> {
        let here = self.here;
        Some(match message {
            Table::Poll => match self.rows_sent()? {
                0 => say!("{from} polls the outbox and finds nothing to send", "{from:#}轮询消息表，没有待发送的行",),
                new => {
                    say!(
                        "{from} polls the outbox and finds pending messages ({new} in total)",
                        "{from:#}轮询消息表，有 {new} 行待发送",
                    )
                }
            },
            Table::Capture => say!(
                "{from} tails the binlog of {here} (CDC) and will see every row in commit order",
                "{from:#}订阅{here:#}的 binlog（CDC），按提交顺序收到每一行",
            ),
            Table::Rows { rows } if rows.is_empty() => {
                say!("{here} has nothing to send and will poll again later", "{here:#}没有要发送的消息，稍后再次轮询")
            }
            Table::Rows { rows } => {
                let count = rows.len();
                match self.context.sent().next() {
                    Some((_, Message::Table(Table::MarkSent { .. }))) => say!(
                        "{here} marks the fetched rows ({count} in total) as sent before publishing them: a crash in between loses the messages",
                        "{here:#}先把 {count} 行标记为已发送，再发送：两步之间宕机就会丢消息",
                    ),
                    _ => say!(
                        "{here} fetches the pending rows ({count} in total) and marks each as sent only after publishing it, which gives at-least-once delivery",
                        "{here:#}有 {count} 条消息要发送，发送成功后才标记：至少投递一次，可能重复",
                    ),
                }
            }
            Table::MarkSent { transaction, .. } => {
                say!(
                    "{from} marks the outbox row of order {transaction:#} as sent",
                    "{from:#}把订单 {transaction:#} 的消息标记为已发送",
                )
            }
            Table::Marked { transaction, .. } => {
                if self.context.sends("publish") {
                    say!(
                        "{here} publishes order {transaction:#} after its row has already been marked as sent",
                        "{here:#}先在消息表中标记了“已发送”，现在才发送订单 {transaction:#} 的消息",
                    )
                } else {
                    say!(
                        "Order {transaction:#} is marked as sent in the outbox, so {here} is done with it",
                        "订单 {transaction:#} 在消息表里已标记为已发送，{here:#}处理完毕",
                    )
                }
            }
        })
    }

    /// The number of rows returned to a relay in this event, if there is a response.
    fn rows_sent(&self) -> Option<usize> {
        self.context.sent().find_map(|(_, message)| match message {
            Message::Table(Table::Rows { rows }) => Some(rows.len()),
            _ => None,
        })
    }

    fn durable_at_sender(&self, record: &Record<OutboxUpdate>) -> Option<Text> {
        let payments = self.payments();
        let here = self.here;
        Some(match record {
            Record::Local { posting, row: Some(_) } => {
                let transaction = posting.transaction;
                say!(
                    "Order {transaction:#} and its outbox row commit in one transaction, so the message survives a \
                     crash of {here}",
                    "订单 {transaction:#} 与消息表记录在同一个事务里提交，{here:#}宕机也不会丢消息",
                )
            }
            Record::Local { posting, row: None } => {
                let transaction = posting.transaction;
                say!(
                    "Order {transaction:#} commits at {here}, but its message is not in the database",
                    "订单 {transaction:#} 已在{here:#}提交，但对应的消息没有写入数据库",
                )
            }
            Record::Row(OutboxUpdate::Sent { transaction, kept: true, .. }) => say!(
                "Order {transaction:#} is marked as sent; {here} keeps the row until the callback arrives",
                "订单 {transaction:#} 已标记为已发送；收到回执之前，{here:#}保留该行",
            ),
            Record::Row(OutboxUpdate::Sent { transaction, .. }) => say!(
                "Order {transaction:#} is marked as sent and {here} deletes the row: the broker is now responsible for delivery",
                "订单 {transaction:#} 已标记为已发送，{here:#}删除该行，之后由消息队列负责投递",
            ),
            Record::Row(OutboxUpdate::Rejected { transaction }) => say!(
                "{here} rejects order {transaction:#} as out of stock and commits nothing",
                "{here:#}库存不足，拒绝订单 {transaction:#}：没有提交任何数据",
            ),
            Record::Row(OutboxUpdate::Refused { transaction, .. }) => say!(
                "Order {transaction:#} is recorded as rejected by {payments}: stock was deducted but nothing was charged, so manual intervention is needed",
                "订单 {transaction:#} 已标记为“{payments:#}拒绝”：库存已扣减，但没有收款，需要人工处理",
            ),
            Record::Row(OutboxUpdate::Done { transaction, .. }) => say!(
                "{here} durably marks order {transaction:#} as done and won't resend its message",
                "订单 {transaction:#} 已完成，{here:#}的消息表已记下，不会再发送"
            ),
            Record::Row(OutboxUpdate::Again { transaction, .. }) => say!(
                "The outbox row of order {transaction:#} is reset to pending, so a relay will pick it up again",
                "订单 {transaction:#} 的消息重新标记为待发送，等待投递任务发送"
            ),
            Record::Row(_) => return None,
        })
    }

    fn sender_timer(&self, timer: SenderTimer) -> Text {
        let here = self.here;
        match timer {
            SenderTimer::Work(transaction) => say!(
                "{here} commits the local transaction for order {transaction:#}; its row ID was assigned when the \
                 transaction began",
                "{here:#}提交订单 {transaction:#} 的本地事务；消息的自增 ID 在事务开始时就已分配",
            ),
            SenderTimer::Rescan(transaction) => say!(
                "The callback for order {transaction:#} times out: either the message or the callback may have been lost, so {here} resends the message",
                "订单 {transaction:#} 的回执超时：消息或回执可能丢了，{here:#}重发",
            ),
            SenderTimer::Republish(transaction) => say!(
                "The broker hasn't acknowledged order {transaction:#}, so {here} resends it from memory",
                "消息队列没有确认订单 {transaction:#} 的消息，{here:#}从内存中取出该消息并重发",
            ),
        }
    }

    fn relay_timer(&self, timer: RelayTimer) -> Text {
        let here = self.here;
        match timer {
            RelayTimer::Interval => {
                say!("{here} polls the outbox again", "{here:#}再次轮询消息表",)
            }
            RelayTimer::Republish(transaction) => say!(
                "The broker hasn't acknowledged order {transaction:#}, so {here} resends it, which may create a \
                 duplicate",
                "消息队列未确认订单 {transaction:#} 的消息，因此{here:#}重新发送，这可能导致消息重复",
            ),
        }
    }

    /// Narrates faults that have a protocol-specific effect.
    fn fault(&self) -> Option<Text> {
        let index = self.context.step().node.index();
        let before = &*self.context.before[index];
        let after = &*self.context.after[index];
        let here = self.here;
        if let (Some((Some(_), _)), Some((None, disk))) = (look::<Sender>(before), look::<Sender>(after)) {
            let rows = disk.table.rows().count();
            return (rows > 0).then(|| {
                say!(
                    "{here} crashes; the pending messages in its outbox ({rows} in total) are safe on disk",
                    "{here:#}宕机；磁盘上的消息表还在，有 {rows} 条未完成的消息",
                )
            });
        }
        if let (Some((Some(state_before), _)), Some((None, _))) = (look::<Relay>(before), look::<Relay>(after)) {
            return Some(if state_before.is_idle() {
                say!(
                    "{here} crashes with nothing in flight; pending messages are in the outbox",
                    "{here:#}宕机，此时没有在途消息；待发送的消息仍保存在消息表中",
                )
            } else {
                say!(
                    "{here} crashes with unacknowledged messages in flight; the outbox records which are still \
                 pending",
                    "{here:#}宕机，有消息还没得到确认；哪些仍待发送，以消息表为准",
                )
            });
        }
        shared::fault_at_receiver::<Message>(self.context)
    }
}
