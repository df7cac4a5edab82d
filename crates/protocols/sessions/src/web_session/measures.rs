//! Cost measures, computed from the trace and common to all strategies.

use super::message::{HttpRequest, HttpResponse, Message, Page, Peer};
use super::session::SessionId;
use super::settings::is_foreign;
use faultline_check::measure::{Finished, Interval, Measure, Total, Unit};
use faultline_protocol::prelude::*;
use faultline_sim::fault::Fault;
use faultline_sim::sorted::{SortedMap, SortedSet};
use faultline_sim::trace::Trace;

/// Counters accumulated over the trace.
#[derive(Default)]
struct Counts {
    logins_lost: u64,
    /// The number of user requests with a cookie, their total cookie bytes, and the largest cookie.
    with_cookie: u64,
    cookie_bytes: u64,
    cookie_bytes_max: u64,
    /// The browser and the send time of each request in flight, and the waits that have ended.
    sent: SortedMap<u32, (NodeId, Instant)>,
    waits: Vec<Interval>,
    /// The session replicas in server memory, and their peak count.
    replicas: SortedSet<(NodeId, SessionId)>,
    replicas_max: u64,
    between_servers: u64,
    to_store: u64,
}

pub(super) fn measures(run: &Finished) -> Vec<Measure> {
    let Finished { trace, topology, faults, .. } = *run;
    let counts = Counts::read(trace, topology, faults);
    let open = counts.sent.values().map(|(_, from)| run.duration(*from, None));
    let waits: Vec<Total> = counts.waits.iter().map(|wait| run.duration(wait.from, wait.to)).chain(open).collect();
    let requests = trace.messages.iter().filter(|message| is_from_user(topology, message.name.from)).count() as u64;
    let line = |id, en, zh, unit, value: Option<u64>| {
        run.measure(id, Text::new(en, zh), unit, Total { value, goes_on: false })
    };
    let mean = |sum: u64, count: u64| (sum + count / 2).checked_div(count);
    let per_request = |count: u64| (count * 10 + requests / 2).checked_div(requests);
    vec![
        line("logins-lost", "Forced re-logins", "用户被迫重新登录的次数", Unit::Count, Some(counts.logins_lost)),
        line(
            "cookie-bytes",
            "Mean cookie size (bytes)",
            "平均 Cookie 大小（字节）",
            Unit::Count,
            mean(counts.cookie_bytes, counts.with_cookie),
        ),
        line(
            "cookie-bytes-most",
            "Largest cookie (bytes)",
            "最大 Cookie 大小（字节）",
            Unit::Count,
            (counts.with_cookie > 0).then_some(counts.cookie_bytes_max),
        ),
        line(
            "sessions-in-memory",
            "Peak number of session replicas in server memory",
            "服务器内存中会话副本数的峰值",
            Unit::Count,
            Some(counts.replicas_max),
        ),
        run.measure("latency", Text::new("Mean response time", "平均响应时间"), Unit::Micros, Total::mean(&waits)),
        line(
            "between-servers",
            "Replication messages per request",
            "每个请求的服务器间消息数",
            Unit::Tenths,
            per_request(counts.between_servers),
        ),
        line(
            "store-commands",
            "Redis commands per request",
            "每个请求的 Redis 命令数",
            Unit::Tenths,
            per_request(counts.to_store),
        ),
    ]
}

fn is_server(topology: &Topology, node: NodeId) -> bool {
    topology.name(node).starts_with('s')
}

fn is_from_user(topology: &Topology, node: NodeId) -> bool {
    topology.name(node).starts_with('u')
}

impl Counts {
    fn read(trace: &Trace, topology: &Topology, faults: &[Fault]) -> Counts {
        let mut counts = Counts::default();
        for step in &trace.steps {
            match step.kind {
                StepKind::Send(index) => {
                    let message = trace.message(index);
                    if let Some(payload) = message.payload.get() {
                        counts.sent(topology, message.name.from, message.name.to, payload, step.at);
                    }
                }
                StepKind::Deliver(index) => {
                    if let Some(payload) = trace.message(index).payload.get() {
                        counts.delivered(topology, step.node, payload, step.at);
                    }
                }
                StepKind::Disconnected(_) => counts.end_waits(step.node, step.at),
                StepKind::Inject(fault) => {
                    let ends = matches!(
                        faults.get(usize::from(fault)),
                        Some(Fault::Crash { .. } | Fault::PowerLoss { .. } | Fault::Restart { .. })
                    );
                    if ends {
                        counts.replicas.retain(|(node, _)| *node != step.node);
                        counts.end_waits(step.node, step.at);
                    }
                }
                _ => {}
            }
        }
        counts
    }

    fn sent(&mut self, topology: &Topology, from: NodeId, to: NodeId, message: &Message, at: Instant) {
        match message {
            Message::Request(request) if is_from_user(topology, from) && !is_foreign(request.number) => {
                self.record_request(from, request, at)
            }
            Message::Response(HttpResponse { page, keeps, .. }) if is_server(topology, from) => match page {
                Page::Shows { id, .. } if *keeps => self.add_replica(from, *id),
                Page::Goodbye { id } => {
                    self.replicas.remove(&(from, *id));
                }
                _ => {}
            },
            Message::Peer(_) => self.between_servers += 1,
            Message::Store(_) if topology.nodes[to.index()].position == Position::Store => self.to_store += 1,
            _ => {}
        }
    }

    /// A browser that crashes or loses its connection stops waiting.
    fn end_waits(&mut self, browser: NodeId, at: Instant) {
        let own = self.sent.values().filter(|(node, _)| *node == browser);
        self.waits.extend(own.map(|(_, from)| Interval { from: *from, to: Some(at) }));
        self.sent.retain(|_, (node, _)| *node != browser);
    }

    fn record_request(&mut self, browser: NodeId, request: &HttpRequest, at: Instant) {
        self.sent.insert(request.number, (browser, at));
        if let Some(cookie) = &request.cookie {
            let bytes = u64::from(cookie.bytes());
            self.with_cookie += 1;
            self.cookie_bytes += bytes;
            self.cookie_bytes_max = self.cookie_bytes_max.max(bytes);
        }
    }

    fn delivered(&mut self, topology: &Topology, to: NodeId, message: &Message, at: Instant) {
        match message {
            Message::Response(response) if is_from_user(topology, to) => {
                // Responses to an attacker's requests are not counted.
                let Some((_, from)) = self.sent.remove(&response.number) else { return };
                self.waits.push(Interval { from, to: Some(at) });
                self.logins_lost += u64::from(response.page == Page::PleaseLogIn);
            }
            Message::Peer(Peer::Delta { id, .. } | Peer::Copy { id, .. }) => self.add_replica(to, *id),
            Message::Peer(Peer::Everything { sessions, .. }) => {
                for (id, _) in sessions.iter() {
                    self.add_replica(to, *id);
                }
            }
            Message::Peer(Peer::Whereabouts { id, .. } | Peer::Gone { id, .. }) => {
                self.replicas.remove(&(to, *id));
            }
            _ => {}
        }
    }

    fn add_replica(&mut self, server: NodeId, id: SessionId) {
        self.replicas.insert((server, id));
        self.replicas_max = self.replicas_max.max(self.replicas.len() as u64);
    }
}
