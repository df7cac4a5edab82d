//! The protocol's summary, scope and glossary.

use faultline_protocol::prelude::*;

pub(super) const SUMMARY: Text = Text::new(
    "A load balancer routes each request to one of a service's instances (providers): at random, by round robin, by \
     load, or by a hash of the client. The trade-offs show when a provider crashes, slows down or joins.",
    "负载均衡器把每个请求转发给服务的某个实例（提供者）：随机、轮询、按负载，或按客户端哈希。各算法的取舍，在提供者宕机、变慢或新加入时最为明显。",
);

pub(super) static MODELLED: &[Text] = &[
    Text::new(
        "Twenty algorithms. Five reproduce the published reference values from nginx, libmemcached, Envoy and Guava; the nginx hash ring is verified against a real nginx 1.22.",
        "二十种算法。其中五种的结果与 nginx、libmemcached、Envoy、Guava 公布的参考值完全一致；nginx 的一致性哈希已用 nginx 1.22 实测验证。",
    ),
    Text::new(
        "Providers with workers, a bounded queue and service times; warm-up, slow providers, backups, joining and \
         leaving.",
        "提供者：工作线程、有界队列、处理耗时；预热、慢节点、备用节点、加入与下线。",
    ),
    Text::new(
        "Timeouts and retries on another provider; passive checks (nginx) or outlier detection (Envoy); active \
         health checks, whose messages can be dropped.",
        "超时与重试（每次换一个提供者）；nginx 式的被动检查或 Envoy 式的异常点检测；主动健康检查，其消息可能丢失。",
    ),
    Text::new("Several balancers, each counting only its own requests.", "多个负载均衡器，各自只统计自己发出的请求。"),
];

pub(super) static NOT_MODELLED: &[Text] = &[
    Text::new(
        "A service registry: providers register directly with the balancers.",
        "注册中心：这里由提供者直接通知各负载均衡器加入或下线。",
    ),
    Text::new(
        "Non-idempotent requests: nginx does not retry a POST that it has already sent.",
        "非幂等请求：POST 一旦发出，nginx 默认不再重试。",
    ),
    Text::new(
        "Dubbo's reselection after all providers have failed. Like nginx, this model fails the request instead.",
        "Dubbo 的重新选择：所有提供者都失败后，Dubbo 还会重选一个；这里与 nginx 一样直接放弃。",
    ),
    Text::new(
        "nginx's single probe request after fail_timeout. Here, the server gets full traffic again immediately.",
        "nginx 的探测请求：fail_timeout 到期后，nginx 先只放行一个请求；这里直接恢复全部流量。",
    ),
    Text::new(
        "Envoy's panic mode, in which it uses all hosts once fewer than half are healthy.",
        "Envoy 的恐慌模式：健康主机不足一半时，Envoy 会改为使用全部主机。",
    ),
    Text::new(
        "Client-side timeouts and retries, and cancellation: a provider finishes abandoned requests.",
        "客户端的超时、重试与请求取消：本模型中，即使请求已被放弃，提供者也会处理完。",
    ),
];

pub(super) static TERMS: &[Term] = terms![
    super::message::Message::TERMS,
    super::message::Arrival::TERMS,
    super::message::Finished::TERMS,
    super::message::Timer::TERMS
];
