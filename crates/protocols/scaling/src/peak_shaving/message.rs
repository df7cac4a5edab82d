//! Messages and timers. The subject of a request's messages is its buyer's number.

use faultline_components::load::Worker;
use faultline_protocol::prelude::*;

/// The ID of one request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct RequestId {
    pub buyer: u32,
    /// From 0.
    pub attempt: u8,
    /// Distinguishes simultaneous duplicate submissions.
    pub click: u8,
}

impl About for RequestId {
    fn subject(&self) -> Subject {
        Subject(self.buyer)
    }
}

/// An order's position in the broker's log.
pub type Offset = u32;

#[derive(Clone, Debug, Serialize, Named)]
pub enum Message {
    /// A buyer's request for one unit.
    #[request("buy", "抢购", "买家的抢购请求。")]
    Buy(RequestId),
    /// The response.
    #[named_by(reply)]
    Response {
        /// The request ID.
        request_id: RequestId,
        reply: Reply,
    },

    /// An atomic Lua script: if stock remains and the buyer has no dedup marker, it decrements the stock and sets the
    /// marker.
    #[request("take" = "reserve", "预扣", "原子执行的 Lua 脚本：有库存且买家没有去重标记，就扣减并写入标记。")]
    Take(RequestId),
    /// Reads the stock without reserving any.
    #[request("get" = "GET", "GET", "只查询库存，不预扣。")]
    Get(RequestId),
    /// Decrements the stock unconditionally and sets the buyer's marker.
    #[request("decr" = "DECR", "DECR", "无条件扣减一件，并写入去重标记。")]
    Decrement(RequestId),
    /// Redis currently shows the item as in stock.
    #[word("some-left" = "in stock", "有库存", "此刻 Redis 里还有库存。")]
    SomeLeft(RequestId),
    /// Redis has no stock left.
    #[word("none-left" = "out of stock", "无库存", "Redis 里没有库存了。")]
    NoneLeft(RequestId),
    /// A unit is reserved for this request.
    #[word("taken" = "reserved", "预扣成功", "已为这个请求预扣一件。")]
    Taken(RequestId),
    /// The buyer already has a reservation.
    #[word("marked" = "already reserved", "已预扣过", "这个买家已经预扣过一件。")]
    Marked(RequestId),
    /// Releases this request's reservation.
    #[request("put-back" = "release", "回补", "回补这个请求预扣的库存。")]
    PutBack(RequestId),
    /// Overwrites Redis with the database's stock and active orders.
    #[request("reset", "校准", "用数据库的库存和有效订单覆盖 Redis。")]
    #[about]
    Reset { left: i64, orders: Vec<RequestId> },
    /// The primary sends a write command to the replica.
    #[word("replicate", "复制", "主库把写命令发给从库。")]
    #[about]
    Replicate(Box<Message>),
    /// The replica has been promoted to primary.
    #[word("new-master" = "new primary", "新主库", "从库已升为主库。")]
    NewMaster,

    /// Publishes the order to the queue.
    #[request("publish", "投递", "把订单发送到消息队列。")]
    Publish(RequestId),
    /// The broker has persisted the order.
    #[word("queued", "已入队", "订单已在消息队列落盘。")]
    Queued(RequestId),
    /// The broker rejects the order, or drops it unprocessed.
    #[abort("rejected", "入队被拒绝", "消息队列拒收该订单，或未经处理直接丢弃。")]
    Rejected(RequestId),
    /// Creates the order for this request.
    ///
    /// It has an offset if it comes from the broker.
    #[request("order", "下单", "为这个请求创建订单。")]
    Order {
        /// The request ID.
        request_id: RequestId,
        offset: Option<Offset>,
    },
    /// The broker may delete this order and deliver the next.
    #[word("ack", "ack", "消费确认：消息队列可以删除该订单，并投递下一条。")]
    Ack {
        /// The request ID.
        request_id: RequestId,
        offset: Offset,
    },
    /// After a restart, the database requests redelivery of its unacknowledged orders.
    #[request("subscribe", "重新订阅", "数据库已重启，请求重新投递未确认的订单。")]
    Subscribe,
    /// `sold` is the number of active orders after this transaction.
    #[named_by(decision)]
    Decided {
        /// The request ID.
        request_id: RequestId,
        decision: Decision,
        sold: u32,
    },
}

/// The outcome of an order's transaction.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Named)]
pub enum Decision {
    /// The order is committed.
    #[commit("ordered" = "committed", "下单成功", "订单已提交。")]
    Ordered,
    /// The buyer already has an order.
    #[word("duplicate", "订单已存在", "这个买家已经有订单了。")]
    Duplicate,
    /// The order is rejected for lack of stock.
    #[abort("no-stock" = "out of stock", "库存不足", "库存不足，订单被拒绝。")]
    NoStock,
    /// The order has expired, and its stock is restored.
    #[abort("expired", "订单过期", "订单已过期，库存已回补。")]
    Expired,
}

/// The response to a buyer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Named)]
pub enum Reply {
    /// The order is in the queue; the result will follow.
    #[word("accepted", "排队中", "订单已入队，结果稍后通知。")]
    Accepted,
    /// An earlier request has already reserved a unit; the result will follow.
    #[word("repeated" = "duplicate request", "重复请求", "之前的请求已经预扣，请等待结果。")]
    Repeated,
    /// The purchase has succeeded.
    #[commit("bought", "抢购成功", "买家抢到了一件。")]
    Bought,
    /// There is no stock left.
    #[abort("sold-out" = "sold out", "已售罄", "没有库存了。")]
    SoldOut,
    /// The order was queued, but the item was out of stock in the database.
    #[abort("failed", "抢购失败", "订单已入队，但数据库库存不足。")]
    Failed,
    /// The request was shed because the queue is overloaded.
    #[abort("busy", "系统繁忙", "队列过载，请求被拒绝。")]
    Busy,
    /// The order is closed.
    #[abort("closed", "订单已关闭", "订单已被关闭。")]
    Closed,
}

impl Reply {
    /// Whether it is final for a buyer at that attempt. The result of a queued order is pushed, so it counts for any
    /// attempt. Without a queue it is the response to one request, and is ignored once that request has timed out.
    pub fn ends_wait(self, request_id: RequestId, attempt: u8, has_queue: bool) -> bool {
        !matches!(self, Reply::Accepted | Reply::Repeated) && (has_queue || request_id.attempt == attempt)
    }
}

/// A timer's subject is its first field: a buyer, a delivery slot (from 1) or a transaction number.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Named)]
pub enum Timer {
    /// The next buyer arrives.
    #[word("arrival", "到达", "下一个买家到达。")]
    Arrival(u32),
    /// A request times out, and the buyer retries.
    #[word("retry", "超时重试", "请求超时，买家重试。")]
    Retry(u32),
    /// The last attempt times out, and the buyer gives up.
    #[word("give-up" = "give up", "超时放弃", "最后一次请求也超时，买家放弃。")]
    GiveUp(u32),
    /// The broker's ack timeout expires.
    #[word("redeliver", "重新投递", "队列等待 ack 超时。")]
    Redeliver(u32),
    /// A transaction reaches its stock update.
    #[word("update", "扣库存", "事务执行到更新库存这一步。")]
    Update(u32, Worker),
    /// A transaction commits and releases its row lock.
    #[word("unlock", "释放行锁", "事务提交，释放库存行的锁。")]
    Unlock(u32, Worker),
    /// The expiry job closes the unpaid orders that it found earlier.
    #[word("close", "关单", "关单任务把此前查到的未支付订单关闭。")]
    Close,
}
