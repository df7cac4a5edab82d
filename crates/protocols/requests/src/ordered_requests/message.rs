//! Messages and timers. A step keeps its name on every hop, and its subject is its order.

use super::tables::Row;
use faultline_components::broker::{Body, partitioned};
use faultline_components::{carries, redis, store};
use faultline_protocol::prelude::*;

pub type BrokerMessage = partitioned::message::Message<Step>;

#[derive(Clone, Debug, Serialize, Named)]
pub enum Message {
    #[inner]
    Do(Step),
    /// The router has accepted the step for asynchronous processing.
    #[word("accepted", "已受理", "接入服务已受理请求，稍后异步处理。")]
    Accepted(Step),
    /// The instance has finished this step.
    #[word("done", "处理完毕", "实例已处理完这一步。")]
    Done(Step),
    /// The instance registers with the router.
    #[request("register", "注册", "实例向接入服务注册。")]
    Register,
    #[inner]
    Broker(BrokerMessage),
    #[inner]
    Store(store::Message<Row>),
    #[inner]
    Redis(redis::message::Message),
}

carries!(Message {
    Broker: BrokerMessage;
    Store: store::Message<Row>;
    Redis: redis::message::Message;
});

impl Message {
    /// The step that this message acknowledges to the client.
    pub fn accepts(&self) -> Option<Step> {
        match self {
            Message::Accepted(step) | Message::Broker(BrokerMessage::Stored { body: step }) => Some(*step),
            _ => None,
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Named)]
#[named_by(action)]
pub struct Step {
    pub order: u32,
    pub action: Action,
    /// The routing key.
    pub key: u32,
}

impl Step {
    /// The routing key as it is hashed.
    pub fn key_text(self) -> String {
        format!("order-{}", self.key)
    }

    /// A noun phrase for use in sentences: “the update of order 2”.
    pub fn name(self) -> Text {
        let action = self.action.name();
        let order = self.order;
        say!("the {action} of order {order}", "订单 {order} 的{action:#}")
    }
}

impl About for Step {
    fn subject(&self) -> Subject {
        Subject(self.order)
    }
}

impl Body for Step {
    fn key(&self) -> u32 {
        self.key
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Named)]
pub enum Action {
    /// Step 1 of an order: sets its state to “inserted”.
    #[request("insert", "插入", "订单的第 1 步：状态设为“已插入”。")]
    Insert = 1,
    /// Step 2: sets it to “updated”.
    #[request("update", "修改", "第 2 步：状态设为“已修改”。")]
    Update,
    /// Step 3: sets the status to “deleted”; the row remains as a tombstone.
    #[request("delete", "删除", "第 3 步：状态设为“已删除”（逻辑删除）。")]
    Delete,
}

impl Action {
    pub fn number(self) -> u32 {
        self as u32
    }

    pub fn next(self) -> Option<Action> {
        match self {
            Action::Insert => Some(Action::Update),
            Action::Update => Some(Action::Delete),
            Action::Delete => None,
        }
    }

    pub fn name(self) -> Text {
        Action::TERMS[self as usize - 1].label.clone()
    }

    /// The state in which it leaves its order.
    pub fn state(self) -> Text {
        match self {
            Action::Insert => Text::new("inserted", "已插入"),
            Action::Update => Text::new("updated", "已修改"),
            Action::Delete => Text::new("deleted", "已删除"),
        }
    }
}

/// A database call, with the number of the job that awaits the response.
#[derive(Clone, Copy, Debug, Serialize, Named)]
#[named_by(step)]
pub struct Call {
    pub step: Step,
    pub job: u32,
}

impl About for Call {
    fn subject(&self) -> Subject {
        Subject(self.step.order)
    }
}

#[derive(Clone, Copy, Debug, Serialize, Named)]
pub enum ClientTimer {
    /// The client issues the order's next step.
    #[word("next-step" = "next step", "下一步", "客户端发起订单的下一步。")]
    Next(Step),
    /// A request was not acknowledged.
    #[word("resend", "重发", "请求没有得到确认。")]
    Resend { request: u32 },
}

#[derive(Clone, Copy, Debug, Serialize, Named)]
pub enum Timer {
    /// A thread finishes the business logic that precedes the write.
    #[word("work", "业务处理", "线程已执行完业务逻辑，即将写库。")]
    Work { job: u32, step: Step },
    /// A blocked or failed step is retried.
    #[word("retry", "重试", "重试被阻塞或失败的步骤。")]
    Retry { job: u32 },
    /// The instance re-registers, sends a heartbeat or renews its queue locks.
    #[word("report", "定时上报", "实例重新注册、发送心跳或为队列锁续期。")]
    Report,
}
