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
    #[request("request", "请求", "客户端发出的请求。")]
    Request { number: u32, key: u32 },
    /// A balancer forwards a request to the chosen provider.
    #[request("call", "调用", "负载均衡器把请求转发给选中的提供者。")]
    Call { number: u32, attempt: u32, key: u32, seen: Arc<Seen> },
    /// The provider's response.
    #[word("reply", "响应", "提供者处理完请求后返回的响应。")]
    Reply { number: u32, attempt: u32 },
    /// The provider's queue is full.
    #[word("refusal" = "rejected", "拒绝", "提供者的队列已满。")]
    Refusal { number: u32, attempt: u32 },
    /// The response returned to the client.
    #[word("response", "响应", "返回给客户端的结果。")]
    Response { number: u32 },
    /// No provider served the request (HTTP 502).
    #[word("failure", "失败", "没有提供者成功处理该请求，相当于 HTTP 502。")]
    Failure { number: u32 },
    /// An active health check.
    #[request("check", "检查", "负载均衡器对提供者做健康检查。")]
    Check,
    /// The provider passes the health check and reports its uptime.
    #[word("healthy", "正常", "提供者通过健康检查，并上报已运行时长。")]
    #[about]
    Healthy { up_for: Span },
    /// A provider registers to receive requests.
    #[request("join", "加入", "提供者注册上线，开始接收请求。")]
    Join,
    /// A provider deregisters and drains its requests.
    #[request("leave", "下线", "提供者下线：不再接收新请求，并处理完在途请求。")]
    Leave,
}

/// The next request arrives.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Named)]
#[word("arrival", "到达", "下一个请求到来。")]
pub struct Arrival(pub u32);

/// A worker finishes a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Named)]
#[word("finished", "处理完成", "工作线程处理完一个请求。")]
pub struct Finished(pub u32);

/// A balancer's timers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Named)]
pub enum Timer {
    /// A call to a provider times out.
    #[word("unanswered" = "request timeout", "请求超时", "等待提供者响应超时。")]
    Unanswered(u32),
    /// The next round of health checks is due.
    #[word("next-check" = "next check", "下次检查", "开始下一轮健康检查。")]
    NextCheck,
    /// A provider's fail timeout expires.
    #[word("try-again" = "fail timeout", "摘除到期", "提供者的摘除时长已到。")]
    TryAgain(u32),
    /// Average response times are reset.
    #[word("new-window" = "new window", "新统计窗口", "平均响应时间重新开始统计。")]
    NewWindow,
}
