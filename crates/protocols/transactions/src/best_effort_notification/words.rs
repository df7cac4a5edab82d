//! Summary, model scope and glossary.

use crate::components::messaging::words;
use faultline_protocol::prelude::*;

pub const SUMMARY: Text = Text::new(
    "The sender commits first, then notifies the receiver and retries on a published backoff schedule (15 s, 15 s, 30 s and longer) until it gets an acknowledgement or runs out of attempts. WeChat Pay's API v3 checks the HTTP status, while Alipay checks the body. The receiver must verify the signature, be idempotent, and reconcile to recover missed notifications.",
    "发送方先提交，再通知接收方，失败就按公布的递增间隔（15 秒、15 秒、30 秒……）重试，直到接收方确认或达到最大次数。确认方式因平台而异：微信支付 API v3 看 HTTP 状态码，支付宝看响应内容。接收方必须验签、保证幂等，并通过对账补上遗漏的通知。",
);

pub static MODELLED: &[Text] = &[
    Text::new(
        "The exact retry schedules published by WeChat Pay and Alipay, the response that each accepts, and what happens after the last attempt.",
        "微信支付与支付宝公布的通知间隔（精确到秒）、各自要求的响应格式，以及最后一次通知之后的处理方式。",
    ),
    Text::new(
        "A notifier that consumes from a broker and stores its tasks in a durable table or, as a deliberate mistake, an in-memory queue.",
        "通知服务：消费队列中的消息，把任务持久化到通知表；也可改用内存队列来演示错误做法。",
    ),
    Text::new(
        "Invalid, late and lost responses; forged notifications and signatures; a query API and reconciliation.",
        "响应出错、迟到或丢失；伪造的通知与验签；查询接口与对账。",
    ),
];

pub static NOT_MODELLED: &[Text] = &[
    Text::new("Cryptography: a signature is simply valid or invalid.", "密码学细节：这里的签名只区分有效和无效。"),
    Text::new(
        "Rate limits, multiple receivers, and late or incorrect statements.",
        "限流；多个接收方；对账单延迟或出错。",
    ),
];

pub static TERMS: &[Term] = terms![
    super::message::Notice::TERMS,
    super::sender::Row::TERMS,
    super::message::Republish::TERMS,
    super::message::NotifierTimer::TERMS,
    super::message::ReceiverTimer::TERMS,
    &words([
        "order",
        "result",
        "answer",
        "local-commit",
        "seen",
        "rejected",
        "publish",
        "published",
        "deliver",
        "consumed",
        "append",
        "progress",
        "redeliver",
        "retry-due",
        "clean"
    ]),
    OWN
];

/// Terms for the notifier's records and the `forge` custom fault.
const OWN: &[Term] = &[
    term(
        "notice",
        Text::new("notice", "待通知"),
        Text::new(
            "A row of the notification table: the next retry time for this order.",
            "通知表中的一行：这个订单下次何时通知。",
        ),
    ),
    term(
        "confirmed",
        Text::new("confirmed", "已确认"),
        Text::new("The receiver has acknowledged the notification.", "接收方已确认收到。"),
    ),
    term(
        "given-up",
        Text::new("abandoned", "已放弃"),
        Text::new("The last attempt failed, and there are no more retries.", "最后一次通知也失败了，不再重试。"),
    ),
    term(
        "forge",
        Text::new("forge", "伪造"),
        Text::new("An attacker impersonates the sender and sends a forged notification.", "攻击者冒充发送方发出通知。"),
    ),
];
