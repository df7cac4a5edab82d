//! Latency and availability measures around a run's first partition. Every store and consensus protocol reports the
//! same ones, so that they can be compared.
//!
//! - *Served on a side* counts the requests that begin and end within the partition. One that has waited 100 ms when
//!   the partition heals counts as failed.
//! - *Read and write latency* count the requests that succeed before the partition, at the slower client.
//! - *Lost writes* are acknowledged writes that no replica has at the end, unless a write that had seen them replaced
//!   them.

use faultline_check::measure::{Finished, Measure, Total, Unit, nearest_rank};
use faultline_protocol::prelude::*;
use faultline_sim::fault::Fault;
use faultline_sim::sorted::SortedMap;
use faultline_sim::trace::Trace;

pub use faultline_protocol::comparison::MAJORITY_SERVED;

/// A request still pending when the partition heals counts as failed if it has waited this long, and is ignored
/// otherwise.
const PENDING_TIMEOUT: Span = Span::millis(100);

/// The timeline of the requests around the first partition, if the faults include one.
pub fn timeline(requests: Vec<TimedRequest>, trace: &Trace, faults: &[Fault]) -> Option<Timeline> {
    let (groups, cut, lasting) = faults.iter().find_map(|fault| match fault {
        Fault::Partition { groups, at, lasting, .. } => Some((groups, *at, *lasting)),
        _ => None,
    })?;
    let minority = groups.iter().min_by_key(|group| group.len())?.clone();
    Some(Timeline { cut, healed: lasting.map_or(trace.end().max(cut), |lasting| cut + lasting), minority, requests })
}

/// Read and write latency, failed requests and lost writes. With a partition, also the availability of each side.
pub fn measures(requests: &[TimedRequest], timeline: Option<&Timeline>, run: &Finished) -> Vec<Measure> {
    let measure = |id, en, zh, unit, value| run.measure(id, Text::new(en, zh), unit, Total { value, goes_on: false });
    // One client may be next to the data and the other far from it, so a pooled percentile would describe neither.
    let slowest = |writes: bool, percentile: usize| {
        let mut times: SortedMap<NodeId, Vec<u64>> = SortedMap::new();
        let before_partition =
            requests.iter().filter(|request| timeline.is_none_or(|timeline| request.ended <= timeline.cut));
        for request in before_partition.filter(|request| request.writes == writes && request.service != Service::Failed)
        {
            times.entry(request.client).or_default().push(request.ended.since(request.called).as_micros());
        }
        let ranked = times.into_iter().filter_map(|(_, mut times)| {
            times.sort_unstable();
            nearest_rank(&times, percentile)
        });
        ranked.max()
    };
    let count = |service| Some(requests.iter().filter(|request| request.service == service).count() as u64);
    let mut measures = vec![
        measure(
            "read-time",
            "Latency of successful reads, no partition (slower client)",
            "成功读请求的延迟（无分区，取较慢的客户端）",
            Unit::Micros,
            slowest(false, 50),
        ),
        measure(
            "write-time",
            "Latency of successful writes, no partition (slower client)",
            "成功写请求的延迟（无分区，取较慢的客户端）",
            Unit::Micros,
            slowest(true, 50),
        ),
        measure(
            "read-time-p99",
            "Latency of successful reads, p99",
            "成功读请求的延迟 p99",
            Unit::Micros,
            slowest(false, 99),
        ),
        measure(
            "write-time-p99",
            "Latency of successful writes, p99",
            "成功写请求的延迟 p99",
            Unit::Micros,
            slowest(true, 99),
        ),
        measure(
            "failed",
            "Requests that failed or have no response",
            "失败或未收到响应的请求数",
            Unit::Count,
            count(Service::Failed),
        ),
        measure("lost", "Acknowledged writes lost", "丢失的已确认写入", Unit::Count, count(Service::Lost)),
    ];
    if let Some(timeline) = timeline {
        let share =
            |id, en, zh, filter: fn(bool, bool) -> bool| measure(id, en, zh, Unit::Percent, served(timeline, filter));
        measures.extend([
            share(
                "minority-reads",
                "Minority side: reads served",
                "少数派一侧：读成功率",
                |minority, writes| minority && !writes,
            ),
            share(
                "minority-writes",
                "Minority side: writes served",
                "少数派一侧：写成功率",
                |minority, writes| minority && writes,
            ),
            share(MAJORITY_SERVED, "Majority side: requests served", "多数派一侧：请求成功率", |minority, _| !minority),
        ]);
    }
    measures
}

/// The percentage of requests served during the partition, among those that `filter(is_minority, is_write)` selects. It
/// is 0 only if none was served, and 100 only if all were.
fn served(timeline: &Timeline, filter: fn(bool, bool) -> bool) -> Option<u64> {
    let mut all = 0u64;
    let mut served = 0u64;
    for request in &timeline.requests {
        let is_within = timeline.cut <= request.called && request.ended <= timeline.healed;
        let outlasts = request.ended >= timeline.healed
            && timeline.healed.since(request.called.max(timeline.cut)) >= PENDING_TIMEOUT;
        if (is_within || outlasts) && filter(timeline.minority.contains(&request.client), request.writes) {
            all += 1;
            served += u64::from(is_within && request.service != Service::Failed);
        }
    }
    (100 * served).checked_div(all).map(|percent| percent.max(served.min(1)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn availability_counts_only_requests_affected_by_the_partition() {
        let at = |millis: u64| Instant::from_micros(millis * 1_000);
        let request = |called, ended, service| TimedRequest {
            client: NodeId(0),
            writes: true,
            called: at(called),
            ended: at(ended),
            service,
        };
        let share = |requests| {
            served(&Timeline { cut: at(100), healed: at(400), minority: vec![NodeId(0)], requests }, |minority, _| {
                minority
            })
        };
        // Sent before the partition, or just before it healed.
        assert_eq!(share(vec![request(90, 105, Service::Served), request(390, 490, Service::Failed)]), None);
        // Served only after the partition healed.
        assert_eq!(share(vec![request(90, 450, Service::Served)]), Some(0));
        assert_eq!(share(vec![request(110, 120, Service::Lost), request(130, 230, Service::Failed)]), Some(50));
    }
}
