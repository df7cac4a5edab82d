//! Parameters shared by the consensus protocols, so that they are compared on the same network and disks.

use faultline_protocol::prelude::*;

/// The one-way network latency.
pub const LATENCY: Setting<Span> = time("latency", Span::micros(10)..=DURATION_MAX, Span::millis(10))
    .named("Network latency", "网络延迟")
    .help("The one-way network latency.", "消息的单程网络延迟。")
    .source("between data centres in nearby cities", "相邻城市机房之间的典型延迟");

/// The fsync latency.
pub const FSYNC: Setting<Span> = time("fsync", Span::micros(1)..=DURATION_MAX, Span::millis(1))
    .named("fsync latency", "刷盘耗时")
    .help("How long it takes to make a record durable.", "把一条记录落盘所需的时间。")
    .source("typical flush time of a data-centre SSD: 0.5 to 2 ms", "数据中心 SSD 单次刷盘的耗时：0.5 到 2 ms");

/// A client's think time.
pub const INTERVAL: Setting<Span> =
    time("interval", Span::micros(1)..=DURATION_MAX, Span::millis(100)).named("Request interval", "请求间隔").help(
        "How long a client waits after a response before it sends its next request.",
        "客户端收到响应后，隔多久发送下一个请求。",
    );

/// A client's request timeout.
pub const TIMEOUT: Setting<Span> = time("client-timeout", Span::millis(1)..=DURATION_MAX, Span::millis(500))
    .named("Client timeout", "客户端超时")
    .help(
        "How long a client waits for a response before it retries on another server.",
        "客户端等待响应的时长，超时后换一台服务器重试。",
    );

/// The size of the initial configuration.
pub const fn members(servers_max: u8) -> Setting<u8> {
    number("members", 0..=servers_max as u32, 0).named("Initial members", "初始成员数").help(
        "The number of servers in the initial configuration, starting from Server 1; 0 means all. The rest can be added later.",
        "初始配置包含几台服务器，从服务器 1 算起；0 表示全部。其余的可以之后加入。",
    )
}

/// The server with a slow disk.
pub const fn slow_disk(servers_max: u8) -> Setting<u8> {
    number("slow-disk", 0..=servers_max as u32, 0).named("Server with a slow disk", "慢盘").help(
        "The server whose disk is 30 times slower; 0 means none.",
        "指定哪台服务器的磁盘慢 30 倍；0 表示没有慢盘。",
    )
}

const SLOW_DISK_FACTOR: u64 = 30;

/// A server's fsync latency.
pub fn disk(fsync: Span, is_slow: bool) -> Distribution {
    Distribution::Fixed(if is_slow { fsync.times(SLOW_DISK_FACTOR) } else { fsync })
}
