//! The payment providers' published retry schedules and success responses.

use faultline_protocol::prelude::*;

/// A provider's retry schedule.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Schedule {
    /// WeChat Pay (API v3)
    ///
    /// WeChat Pay's result notification: 15 retries in 24 h 4 min.
    #[word("wechat", "微信支付（API v3）")]
    WeChatPay,
    /// WeChat Pay (API v2, legacy schedule)
    ///
    /// The same in API v2: 9 retries in 3 h 4 min.
    #[word("wechat-v2", "微信支付（API v2 旧版间隔）")]
    WeChatPayV2,
    /// Alipay
    ///
    /// Alipay's asynchronous notification: 7 retries in 24 h 24 min.
    #[word("alipay", "支付宝")]
    Alipay,
}

const fn minutes(minutes: u64) -> Span {
    Span::seconds(60 * minutes)
}

const fn hours(hours: u64) -> Span {
    Span::seconds(3_600 * hours)
}

static WECHAT_PAY: [Span; 15] = [
    Span::seconds(15),
    Span::seconds(15),
    Span::seconds(30),
    minutes(3),
    minutes(10),
    minutes(20),
    minutes(30),
    minutes(30),
    minutes(30),
    minutes(60),
    hours(3),
    hours(3),
    hours(3),
    hours(6),
    hours(6),
];

static WECHAT_PAY_V2: [Span; 9] = [
    Span::seconds(15),
    Span::seconds(15),
    Span::seconds(30),
    Span::seconds(180),
    Span::seconds(1_800),
    Span::seconds(1_800),
    Span::seconds(1_800),
    Span::seconds(1_800),
    Span::seconds(3_600),
];

static ALIPAY: [Span; 7] = [minutes(4), minutes(10), minutes(10), hours(1), hours(2), hours(6), hours(15)];

impl Schedule {
    /// The response that counts as success.
    pub fn confirmation(self) -> Text {
        match self {
            Schedule::WeChatPay => Text::new("status 200 or 204", "状态码 200 或 204"),
            Schedule::WeChatPayV2 => Text::new("XML with return_code SUCCESS", "return_code 为 SUCCESS 的 XML"),
            Schedule::Alipay => Text::new("the body “success”", "内容为 success 的响应"),
        }
    }

    /// Whether status 200 counts as success regardless of the body.
    pub(crate) fn looks_at_the_status_only(self) -> bool {
        self == Schedule::WeChatPay
    }

    /// The intervals between attempts.
    pub fn gaps(self) -> &'static [Span] {
        match self {
            Schedule::WeChatPay => &WECHAT_PAY,
            Schedule::WeChatPayV2 => &WECHAT_PAY_V2,
            Schedule::Alipay => &ALIPAY,
        }
    }
}
