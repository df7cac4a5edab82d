//! A run's measures, and their closed-form predictions.

use super::charting::{OUTAGE, Tally, figure};
use super::properties::property::RECOVERS;
use super::settings::{ROUND_TRIP, SecondPath, Settings};
use super::worker_limit::{queued_calls, work_of};
use faultline_check::chart::{self, Figure};
use faultline_check::measure::{Extent, Finished, Measure, Unit};
use faultline_components::load::WAITING;
use faultline_protocol::prelude::*;
use faultline_sim::trace::Ending;

fn measure(Figure { id, name, unit, value }: Figure, extent: Extent) -> Measure {
    Measure { id, name, unit, value, extent }
}

pub(super) fn measures(run: &Finished) -> Vec<Measure> {
    let Finished { trace, topology, faults, ending, .. } = *run;
    let mut tally = Tally::new(topology, faults, Span::seconds(1));
    chart::read(trace, &mut tally);
    let calls = Some(tally.database_calls());
    let wasted = Some(tally.wasted.total());
    let costs = [
        figure("store-calls", "Database calls", "数据库调用次数", Unit::Count, calls),
        figure("wasted-calls", "Wasted database calls", "无效的数据库调用", Unit::Count, wasted),
    ];
    let worker_limit = [
        figure(
            "queued-calls",
            "Calls queued by the worker pool's concurrency limit",
            "因线程池已满而排队的调用",
            Unit::Count,
            Some(queued_calls(trace, topology)),
        ),
        figure(
            "work-in-flight",
            "Peak in-flight database work (a retry storm persists only if this work takes longer than the timeout)",
            "数据库积压工作量峰值（处理耗时超过超时时间，重试风暴才会持续）",
            Unit::Micros,
            work_of(tally.in_flight_max, trace).map(Span::as_micros),
        ),
    ];
    let unrecovered = run.unmet_since(RECOVERS.id).map(|since| tally.first_failure().unwrap_or(since));
    let ended = |figure: Figure| {
        if let Some(since) = unrecovered.filter(|_| figure.id == OUTAGE) {
            return run.measure(OUTAGE, figure.name, figure.unit, run.duration(since, None));
        }
        let may_grow = figure.unit == Unit::Count && figure.id != WAITING && ending != Ending::Quiescent;
        measure(figure, if may_grow { Extent::GoesOn } else { Extent::Over })
    };
    costs.into_iter().chain(tally.outcomes()).chain(worker_limit).map(ended).collect()
}

/// For a single path below capacity: the availability aⁿ of services that fail independently and never retry, or the
/// mean M/M/1 response time S/(1 − ρ) plus network latency. Both ignore timeouts and full queues.
pub(super) fn closed_form(settings: &Settings) -> Option<Measure> {
    if settings.is_sandbox || settings.second_path != SecondPath::None || settings.rate >= settings.capacity {
        return None;
    }
    let layers = u32::from(settings.depth);
    let expected = if settings.errors > 0 && settings.tries == 1 {
        let whole = 1_000_u64.pow(layers - 1);
        let share = (u64::from(1_000 - settings.errors).pow(layers) + whole / 2) / whole;
        figure(
            "availability-expected",
            "Availability (predicted: aⁿ)",
            "可用性（理论值：aⁿ）",
            Unit::Thousandths,
            Some(share),
        )
    } else if settings.errors == 0 && settings.is_random {
        let network = ROUND_TRIP.times(u64::from(layers) + 1).as_micros();
        let mean = 1_000_000 / u64::from(settings.capacity - settings.rate) + network;
        figure(
            "latency-expected",
            "Mean latency (predicted: M/M/1)",
            "平均响应时间（理论值：M/M/1）",
            Unit::Micros,
            Some(mean),
        )
    } else {
        return None;
    };
    Some(measure(expected, Extent::Over))
}
