//! Narration: one sentence per event.

mod attempts;

use super::message::{Message, Notice, ReceiverTimer, Republish};
use super::notifier::Notifier;
use super::receiver::Receiver;
use super::sender::{Row, Sender};
use super::settings::{RECEIVER_NODE, SENDER_NODE};
use crate::components::business::Business;
use crate::components::database::Transaction;
use crate::components::messaging::client::{self};
use crate::components::messaging::tables::Record;
use crate::components::messaging::{CLIENT, Event, narration as shared};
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
            } else if let Some(record) = context.durable() {
                event.durable_at_notifier(record)
            } else if let Some(timer) = context.fired() {
                Some(event.notifier_timer(*timer))
            } else if let Some(timer) = context.fired() {
                Some(event.receiver_timer(*timer))
            } else if let Some(Republish(transaction)) = context.fired() {
                Some(event.republish(*transaction))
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
    fn notifier(&self) -> Option<&Notifier> {
        Some(self.context.runs::<Notifier>()?.0)
    }

    fn start(&self) -> Option<Text> {
        let stock = self.context.display_name(SENDER_NODE);
        let payments = self.context.display_name(RECEIVER_NODE);
        let node = self.context.step().node;
        let here = self.here;
        if self.context.step().at == Instant::START {
            return (node == CLIENT).then(|| {
                say!(
                    "{payments} runs on another company's server, so {stock} commits first and notifies it afterwards, \
                     on a best-effort basis",
                    "{payments:#}部署在第三方，因此{stock:#}先提交事务，再以最大努力通知的方式告知{payments:#}",
                )
            });
        }
        if let Some((_, notices)) = self.context.runs::<Notifier>() {
            return Some(match notices.first_open() {
                Some(_) => say!(
                    "{here} restarts and reloads its pending notifications and their retry times",
                    "{here:#}重启，从通知表恢复待通知的订单及其重试时间",
                ),
                None => {
                    say!("{here} restarts with no pending notifications", "{here:#}重启，通知表里没有待通知的订单",)
                }
            });
        }
        if self.context.runs::<Sender>().is_some() {
            return Some(say!(
                "{here} restarts and republishes every message that the broker hasn't acknowledged",
                "{here:#}重启，重发消息队列尚未确认的消息",
            ));
        }
        if self.context.runs::<Receiver>().is_some() {
            return Some(say!(
                "{here} restarts; it can learn of missed orders only from a retried notification or by querying",
                "{here:#}重启；宕机期间漏掉的通知，只能靠对方重发或主动查询来补齐",
            ));
        }
        shared::narrate::<Message>(self.context)
    }

    fn deliver(&self, from: &Text, message: &Message) -> Option<Text> {
        match message {
            Message::Client(message) => self.client(*message),
            Message::Broker(Brokered::Deliver { body, .. }) => {
                let here = self.here;
                let transaction = body.transaction;
                Some(match (self.context.writes("notice"), self.context.sends("consumed")) {
                    (true, _) => say!(
                        "{here} writes order {transaction:#} to its notification table and acknowledges the message \
                         once it is on disk",
                        "{here:#}把订单 {transaction:#} 写入通知表，落盘之后才向消息队列确认",
                    ),
                    (false, true) if self.context.sends("notify") => say!(
                        "{here} acknowledges order {transaction:#} to the broker but keeps it only in memory, so a \
                         crash would lose it",
                        "{here:#}向消息队列确认了订单 {transaction:#}，却只把它保存在内存中，一旦宕机就会丢失",
                    ),
                    _ => say!(
                        "{here} already has order {transaction:#} and just acknowledges the duplicate",
                        "{here:#}已有订单 {transaction:#} 的记录，直接返回确认",
                    ),
                })
            }
            Message::Broker(Brokered::Published { subject }) => {
                let transaction = Transaction(subject.0);
                let here = self.here;
                Some(say!(
                    "The broker has stored order {transaction:#}, so the notifier takes over delivery from {here}",
                    "消息队列已保存订单 {transaction:#} 的消息，后续投递由通知服务负责，{here:#}无需再处理",
                ))
            }
            Message::Broker(message) => shared::at_broker::<Message>(self.context, from, message),
            Message::Notice(notice) => self.notice(from, notice),
        }
    }

    fn client(&self, message: client::Message) -> Option<Text> {
        let payments = self.context.display_name(RECEIVER_NODE);
        let here = self.here;
        match message {
            client::Message::Order { transaction, order } => {
                let description = Business::describe(order);
                let en = description.en;
                let zh = description.zh;
                Some(match (self.context.writes("local-commit"), self.context.writes("order-rejected")) {
                    (true, _) => say!(
                        "{here} deducts stock for order {transaction:#} ({en}) without consulting {payments}, which is notified afterwards",
                        "{here:#}直接为订单 {transaction:#} 扣库存（{zh}），事后再通知{payments:#}",
                    ),
                    (_, true) => say!(
                        "{here} rejects order {transaction:#} as out of stock, so no notification is sent",
                        "{here:#}因库存不足拒绝订单 {transaction:#}：事务未提交，不发送通知",
                    ),
                    _ => say!(
                        "{here} recognises order {transaction:#} by its ID and returns the stored result",
                        "{here:#}根据订单号识别出订单 {transaction:#} 是重复请求，直接返回已有的结果",
                    ),
                })
            }
            client::Message::Result { transaction, outcome } => Some(shared::result(transaction, outcome)),
        }
    }

    fn notice(&self, from: &Text, notice: &Notice) -> Option<Text> {
        let here = self.here;
        Some(match notice {
            Notice::Notify { event, .. } => self.notified(*event)?,
            Notice::Success { transaction } => self.response(from, *transaction, true)?,
            Notice::Failure { transaction } => self.response(from, *transaction, false)?,
            Notice::Query => say!(
                "{from} queries for committed orders, and {here} responds from its order table",
                "{from:#}主动查询已提交的订单，{here:#}查订单表后返回结果",
            ),
            Notice::Statement { events } => {
                let count = events.len();
                if self.context.writes("local-commit") {
                    say!(
                        "The reconciliation statement lists committed orders ({count} in total); {here} applies the ones that it missed",
                        "账单上有 {count} 笔已提交的订单；{here:#}发现遗漏并补单",
                    )
                } else {
                    say!(
                        "The reconciliation statement lists committed orders ({count} in total); {here} hasn't missed any",
                        "账单上有 {count} 笔已提交的订单；{here:#}没有遗漏",
                    )
                }
            }
        })
    }

    fn notified(&self, Event { transaction, order }: Event) -> Option<Text> {
        let stock = self.context.display_name(SENDER_NODE);
        let here = self.here;
        let description = Business::describe(order);
        let en = description.en;
        let zh = description.zh;
        let before = self.context.ran::<Receiver>().map(|(receiver, _)| receiver.volatile_state().tables());
        let was_done = before.is_some_and(|tables| tables.has(transaction));
        let is_known = was_done || before.is_some_and(|tables| tables.table.has_rejected(transaction));
        Some(match (was_done, self.context.writes("local-commit"), self.context.writes("rejected")) {
            (true, true, _) => say!(
                "{here} has already charged for order {transaction:#}, but doesn't deduplicate and charges again",
                "{here:#}已为订单 {transaction:#} 收过款，却没有识别出重复，再次收款",
            ),
            (false, true, _) => say!(
                "The notification is authentic and not a duplicate, so {here} charges for order {transaction:#} ({en})",
                "验签通过且不是重复通知，{here:#}将订单 {transaction:#} 的款项入账（{zh}）",
            ),
            (_, _, true) => say!(
                "{here} declines the payment because the account is over its limit, but {stock} has already committed order {transaction:#}",
                "账户超出限额，{here:#}拒绝收款，但发送方已提交订单 {transaction:#}",
            ),
            _ if self.context.sends("failure") && !is_known => say!(
                "{here} fails to process order {transaction:#}, changes nothing and returns an error",
                "{here:#}处理订单 {transaction:#} 失败：没有改动任何数据，返回错误",
            ),
            _ if is_known => say!(
                "{here} recognises order {transaction:#} as a duplicate and returns the same response",
                "{here:#}识别出订单 {transaction:#} 的通知是重复的，直接返回响应",
            ),
            // It crashed before doing anything.
            _ => return None,
        })
    }

    fn durable_at_sender(&self, record: &Record<Row>) -> Option<Text> {
        let payments = self.context.display_name(RECEIVER_NODE);
        let here = self.here;
        Some(match record {
            Record::Local { posting, .. } => {
                let transaction = posting.transaction;
                say!(
                    "Order {transaction:#} commits at {here}, whether or not {payments} is up",
                    "订单 {transaction:#} 已在{here:#}提交，不依赖{payments:#}是否在线",
                )
            }
            Record::Row(Row::Rejected { transaction }) => {
                say!("{here} records order {transaction:#} as rejected", "{here:#}把订单 {transaction:#} 记为已拒绝",)
            }
            Record::Row(Row::HandedOver { transaction }) => say!(
                "{here} records that the broker has stored order {transaction:#}",
                "{here:#}把订单 {transaction:#} 的消息标记为“已写入消息队列”"
            ),
            Record::Row(_) => return None,
        })
    }

    fn receiver_timer(&self, timer: ReceiverTimer) -> Text {
        let stock = self.context.display_name(SENDER_NODE);
        let here = self.here;
        match timer {
            ReceiverTimer::Work(transaction) => say!(
                "{here} finishes processing order {transaction:#} and responds, but the notifier may already have timed out",
                "{here:#}处理完订单 {transaction:#} 并返回响应，但通知服务可能已经超时",
            ),
            ReceiverTimer::Reconcile => say!(
                "{here} starts reconciliation by querying {stock} for all committed orders",
                "{here:#}开始对账：向发送方查询已提交的全部订单",
            ),
        }
    }

    fn republish(&self, transaction: Transaction) -> Text {
        let here = self.here;
        say!(
            "The broker hasn't acknowledged order {transaction:#}, so {here} resends it from its order table",
            "消息队列没有确认订单 {transaction:#} 的消息，{here:#}根据订单表重发",
        )
    }

    /// Narrates faults that have a protocol-specific effect.
    fn fault(&self) -> Option<Text> {
        let index = self.context.step().node.index();
        let before = &*self.context.before[index];
        let after = &*self.context.after[index];
        let here = self.here;
        if let Some((Some(notifier), _)) = look::<Notifier>(before) {
            let loses_queue =
                look::<Notifier>(after).is_some_and(|(state, disk)| state.is_none() && disk.first_open().is_none());
            return (loses_queue && notifier.table().first_open().is_some()).then(|| {
                say!(
                    "{here} crashes and loses its pending notifications, which were only in memory",
                    "{here:#}宕机，待通知的订单只在内存里，随之丢失",
                )
            });
        }
        let rows_before = look::<Receiver>(before)?.1.table.rows().count();
        let (receiver, disk) = look::<Receiver>(after)?;
        if rows_before > 0 && disk.table.rows().next().is_none() && receiver.is_some() {
            return Some(say!(
                "The dedup table at {here} is cleared, so duplicates will go undetected",
                "{here:#}的去重表被清空，之后无法识别重复的通知",
            ));
        }
        if self.context.sends("failure") && receiver?.checks_signatures() {
            return Some(say!(
                "{here} rejects a forged notification: the signature is invalid",
                "{here:#}收到伪造的通知，验签失败，拒绝处理",
            ));
        }
        self.context.writes("local-commit").then(|| {
            say!(
                "{here} doesn't verify the signature of a forged notification, and records a payment for a \
                 nonexistent order",
                "{here:#}收到伪造的通知却没有验签，为不存在的订单记了一笔收款",
            )
        })
    }
}
