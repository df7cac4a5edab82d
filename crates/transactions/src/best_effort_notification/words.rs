//! Summary, model scope and glossary.

use faultline_components::messaging::words;
use faultline_protocol::prelude::*;

pub const SUMMARY: Text = Text::new(
    "The sender commits first, then notifies the receiver and retries on a published backoff schedule (15 s, 15 s, \
     30 s and longer) until it is acknowledged or runs out of attempts. WeChat Pay's API v3 checks the HTTP status, \
     while Alipay checks the body. The receiver must verify the signature, be idempotent, and reconcile to recover \
     missed notifications.",
    "发送方先提交，再通知接收方：立即、15 秒后、再 15 秒后、再 30 秒后，间隔越来越长，按公布的时间表重试，直到接收方\
     确认，或者次数用完而放弃。怎样才算确认，各家不同：微信支付 API v3 看 HTTP 状态码，支付宝看响应内容。接收方要验签\
     、要幂等，还要主动查询，补上漏掉的通知。",
);

pub static MODELLED: &[Text] = &[
    Text::new(
        "The published retry schedules of WeChat Pay and Alipay, to the second, the response that each accepts, and \
         what happens after the last attempt.",
        "微信支付与支付宝公布的通知间隔（精确到秒）、各自认可的响应，以及最后一次通知之后的处理。",
    ),
    Text::new(
        "A notifier behind a broker, with a durable table or, as a deliberate mistake, an in-memory queue.",
        "消息队列后面的通知服务，待通知的记录存在磁盘上；作为故意的错误，也可以只放在内存里。",
    ),
    Text::new(
        "Wrong, late and lost responses; forged notifications and signatures; a query API and reconciliation.",
        "响应出错、迟到或丢失；伪造的通知与验签；查询接口与对账。",
    ),
];

pub static NOT_MODELLED: &[Text] = &[
    Text::new("Cryptography: a signature is simply valid or invalid.", "密码学细节：这里签名只分正确与不正确。"),
    Text::new(
        "Rate limits, multiple receivers, and late or incorrect statements.",
        "限流、多个接收方，以及迟到或有差错的对账单。",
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

/// Terms for the notifier's records and the `forge` intervention.
const OWN: &[Term] = &[
    term(
        "notice",
        Text::new("notice", "待通知（notice）"),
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
        Text::new("given up", "已放弃"),
        Text::new("The last attempt failed, and there are no more retries.", "最后一次通知也失败了，不再重试。"),
    ),
    term(
        "forge",
        Text::new("forge", "伪造"),
        Text::new("An attacker sends a notification in the sender's name.", "有人冒充发送方发来通知。"),
    ),
];
