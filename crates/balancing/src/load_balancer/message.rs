//! Messages and timers.

use super::seen::Seen;
use faultline_protocol::prelude::*;
use std::sync::Arc;

/// A message. Requests and calls go over connections, health checks as datagrams.
#[derive(Clone, Debug, Serialize, Named)]
pub enum Message {
    /// A client request.
    ///
    /// `key` identifies the client's address.
    #[request("request", "请求（request）", "客户端发出的请求。")]
    Request { number: u32, key: u32 },
    /// A balancer forwards a request to the chosen provider.
    #[request("call", "调用（call）", "负载均衡器把请求交给选中的提供者。")]
    Call { number: u32, attempt: u32, key: u32, seen: Arc<Seen> },
    /// The provider's response.
    #[word("reply", "回复（reply）", "提供者完成了请求。")]
    Reply { number: u32, attempt: u32 },
    /// The provider's queue is full.
    #[word("refusal", "拒绝（refusal）", "提供者的队列已满。")]
    Refusal { number: u32, attempt: u32 },
    /// The response returned to the client.
    #[word("response", "响应（response）", "返回给客户端的结果。")]
    Response { number: u32 },
    /// No provider served the request (HTTP 502).
    #[word("failure", "失败（failure）", "负载均衡器放弃了：没有提供者完成它，相当于 HTTP 502。")]
    Failure { number: u32 },
    /// An active health check.
    #[request("check", "检查（check）", "负载均衡器对提供者做健康检查。")]
    Check,
    /// The provider passes the health check and reports its uptime.
    #[word("healthy", "正常（healthy）", "提供者通过检查，并报告自己已运行多久。")]
    #[about]
    Healthy { up_for: Span },
    /// A provider registers to receive requests.
    #[request("join", "加入（join）", "提供者此后可以接收请求。")]
    Join,
    /// A provider deregisters and drains its requests.
    #[request("leave", "下线（leave）", "提供者处理完手头的请求，不再接收新的。")]
    Leave,
}

/// The next request arrives.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Named)]
#[word("arrival", "到达", "下一个请求到来。")]
pub struct Arrival(pub u32);

/// A worker finishes a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Named)]
#[word("finished", "处理完", "工作线程处理完一个请求。")]
pub struct Finished(pub u32);

/// A balancer's timers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Named)]
pub enum Timer {
    /// A call to a provider times out.
    #[word("unanswered" = "request timeout", "请求超时", "等待提供者回复超时。")]
    Unanswered(u32),
    /// The next round of health checks is due.
    #[word("next-check" = "next check", "下次检查", "该检查所有提供者了。")]
    NextCheck,
    /// A provider's fail timeout expires.
    #[word("try-again" = "try again", "摘除到期", "失败过的提供者停用时间已到。")]
    TryAgain(u32),
    /// Average response times are reset.
    #[word("new-window" = "new window", "新统计窗口", "平均响应时间重新开始统计。")]
    NewWindow,
}
