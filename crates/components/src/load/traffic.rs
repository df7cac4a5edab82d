//! Client-side request metrics: throughput, failures and latency.

use super::periods::{Merge, Periods, Rate};
use faultline_check::chart::{Chart, Figure, Histogram, Shape};
use faultline_check::measure::Unit;
use faultline_protocol::prelude::*;

/// The ID of the figure that counts the requests that have neither succeeded nor failed.
pub const WAITING: &str = "waiting";

impl Merge for Histogram {
    fn merge(&mut self, later: &Histogram) {
        Histogram::merge(self, later);
    }
}

/// Client-side metrics for a protocol's charts. The protocol reports each request and its outcome.
pub struct Traffic {
    asked: Rate,
    answered: Rate,
    failed: Rate,
    latencies: Periods<Histogram>,
    all_latencies: Histogram,
}

impl Traffic {
    /// See [`Rate::new`].
    pub fn new(period: Span) -> Traffic {
        let asked = Rate::new(period);
        let answered = Rate::new(period);
        let failed = Rate::new(period);
        Traffic { asked, answered, failed, latencies: Periods::new(period), all_latencies: Histogram::default() }
    }

    /// Call this for every event, so that idle periods are charted too.
    pub fn pass(&mut self, now: Instant) {
        for rate in [&mut self.asked, &mut self.answered, &mut self.failed] {
            rate.pass(now);
        }
        self.latencies.at(now);
    }

    pub fn asked(&mut self, at: Instant) {
        self.asked.count(at);
    }

    /// Records a response that arrived before the client timed out.
    pub fn answered(&mut self, at: Instant, latency: Span) {
        self.answered.count(at);
        self.latencies.at(at).add(latency.as_micros());
        self.all_latencies.add(latency.as_micros());
    }

    /// Records a rejected or timed-out request.
    pub fn failed(&mut self, at: Instant) {
        self.failed.count(at);
    }

    pub fn settled(&self) -> u32 {
        (self.answered.total() + self.failed.total()) as u32
    }

    pub fn charts(&self) -> [Chart; 2] {
        let requests = Chart {
            id: "requests".to_owned(),
            title: Text::new("Requests per second", "每秒请求数"),
            note: Text::new("A request fails when it is rejected or times out.", "请求被拒绝或超时，都算失败。"),
            unit: Unit::Count,
            shape: Shape::Slopes,
            series: vec![
                self.asked.series(Text::new("sent", "发出")),
                self.answered.series(Text::new("succeeded", "成功")),
                self.failed.series(Text::new("failed", "失败")),
            ],
        };
        let percentile = |name, hundredths| self.latencies.series(Text::same(name), |all| all.percentile(hundredths));
        let latency = Chart {
            id: "latency".to_owned(),
            title: Text::new("Latency", "响应时间"),
            note: Text::new("Successful requests only.", "只统计成功的请求。"),
            unit: Unit::Micros,
            shape: Shape::Slopes,
            series: vec![percentile("p50", 50), percentile("p99", 99)],
        };
        [requests, latency]
    }

    pub fn figures(&self) -> [Figure; 5] {
        let figure = |id: &str, en, zh, unit, value| Figure { id: id.to_owned(), name: Text::new(en, zh), unit, value };
        let percentile = |hundredths| self.all_latencies.percentile(hundredths);
        let waiting = self.asked.total().saturating_sub(self.settled().into());
        [
            figure("answered", "Succeeded", "成功", Unit::Count, Some(self.answered.total())),
            figure("failed", "Failed", "失败", Unit::Count, Some(self.failed.total())),
            figure(WAITING, "Without a response at the end", "结束时仍未收到响应", Unit::Count, Some(waiting)),
            figure(
                "latency-p50",
                "Latency of successful requests, median",
                "成功请求的响应时间中位数",
                Unit::Micros,
                percentile(50),
            ),
            figure(
                "latency-p99",
                "Latency of successful requests, p99",
                "成功请求的响应时间 p99",
                Unit::Micros,
                percentile(99),
            ),
        ]
    }
}
