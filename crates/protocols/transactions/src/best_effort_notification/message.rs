//! Messages and timers.

use crate::components::database::Transaction;
use crate::components::messaging::{Event, client};
use faultline_components::broker;
use faultline_components::carries;
use faultline_protocol::prelude::*;

/// Any message of this protocol.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Named)]
pub enum Message {
    #[inner]
    Client(client::Message),
    #[inner]
    Broker(broker::message::Message<Event>),
    #[inner]
    Notice(Notice),
}

/// Calls over the internet between the notifier, the receiver and the sender, modelled as datagrams.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Named)]
pub enum Notice {
    /// One notification attempt, signed by the sender.
    #[request("notify", "通知", "向接收方发送一次通知，带发送方的签名。")]
    Notify { event: Event, is_signed: bool },
    /// The response that counts as success: status 200 or 204 (WeChat Pay API v3), XML with SUCCESS (API v2), or the
    /// body “success” (Alipay).
    #[word("success" = "confirmed", "确认收到（success）", "表示接收成功的响应：微信支付 API v3 要求状态码为 200 或 204，API v2 要求返回含 SUCCESS 的 XML，支付宝要求响应体为 success。")]
    Success { transaction: Transaction },
    /// Any other response. The notification will be retried.
    #[word("failure" = "not confirmed", "未确认（failure）", "其他任何响应。发送方会再次通知。")]
    Failure { transaction: Transaction },
    /// The receiver queries the sender for committed orders.
    #[request("query", "查询", "接收方主动查询发送方已提交的订单。")]
    Query,
    /// All orders that the sender has committed.
    #[word("statement", "账单", "发送方已提交的全部订单。")]
    #[about]
    Statement { events: Vec<Event> },
}

carries! {
    Message {
        Client: client::Message;
        Broker: broker::message::Message<Event>;
        Notice: Notice;
    }
}

/// The broker has not acknowledged a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Named)]
#[word("republish", "重新发布", "消息队列还没有确认收到消息。")]
pub struct Republish(pub Transaction);

/// The notifier's timers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Named)]
pub enum NotifierTimer {
    /// An attempt timed out and counts as failed.
    #[word("no-answer" = "response timeout", "响应超时", "一次通知没有及时得到响应，按失败处理。")]
    NoAnswer(Transaction),
    /// The next attempt is due.
    #[word("attempt" = "next attempt", "下次通知", "到了下一次通知的时间。")]
    Attempt(Transaction),
}

/// The receiver's timers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Named)]
pub enum ReceiverTimer {
    /// The receiver finishes processing and responds.
    #[word("work" = "processing", "处理", "接收方处理完毕，返回响应。")]
    Work(Transaction),
    /// The receiver's periodic query for missed orders.
    #[word("reconcile", "对账", "接收方定时对账，查询遗漏的订单。")]
    Reconcile,
}
