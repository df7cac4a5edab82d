//! A run's statistics: request outcomes, calls per layer, database backlog and wasted work. They are accumulated step
//! by step, keeping only pending calls.

use super::is_database;
use super::measures::closed_form;
use super::message::{Message, Origin, Response, Timer};
use super::settings::{Settings, USERS};
use faultline_check::chart::{Chart, Charting, Figure, Line, Seen, Series, Shape, killing, named};
use faultline_check::measure::Unit;
use faultline_components::load::{Rate, Traffic, level};
use faultline_protocol::Reading;
use faultline_protocol::prelude::*;
use faultline_sim::fault::Fault;
use std::collections::BTreeMap;

pub(super) const OUTAGE: &str = "outage";

pub(super) fn charting(reading: &Reading) -> Box<dyn Charting> {
    let settings = Settings::of(reading.values);
    let period = if settings.rate < 100 { Span::seconds(1) } else { Span::millis(100) };
    let closed_form = closed_form(&settings).filter(|_| reading.faults.is_empty()).map(Figure::from);
    Box::new(Tally {
        closed_form,
        capacity: Some(settings.capacity),
        ..Tally::new(reading.topology, reading.faults, period)
    })
}

#[derive(Clone, Copy)]
struct PendingCall {
    since: Instant,
    parent: Option<Origin>,
    is_database_call: bool,
}

/// The counters behind a run's charts and measures.
pub(super) struct Tally {
    topology: Topology,
    killing: Vec<bool>,
    closed_form: Option<Figure>,
    /// Of each database, in calls per second.
    capacity: Option<u32>,
    pending: BTreeMap<Origin, PendingCall>,
    /// Pending database calls: now, and at the peak.
    in_flight: u64,
    pub in_flight_max: u64,
    traffic: Traffic,
    /// For each node: the calls sent to it, and a database's backlog.
    calls: Vec<Rate>,
    backlogs: Vec<Line>,
    useful: Rate,
    pub wasted: Rate,
    requests: u64,
    answered: u64,
    total_latency: Span,
    /// The start times of the first and last failed requests.
    failing: Option<(Instant, Instant)>,
}

impl Charting for Tally {
    fn see(&mut self, seen: &Seen) {
        let Seen { at, node, .. } = *seen;
        if seen.kind.is_event() {
            self.traffic.pass(at);
            self.calls.iter_mut().chain([&mut self.useful, &mut self.wasted]).for_each(|rate| rate.pass(at));
        }
        let message = seen.message.and_then(|message| Some((message.to, message.payload.get::<Message>()?)));
        match (seen.kind, message, seen.timer.and_then(|timer| timer.get::<Timer>())) {
            (StepKind::Send(_), Some((to, Message::Call(call))), _) => {
                self.calls[to.index()].count(at);
                let pending =
                    PendingCall { since: at, parent: call.parent, is_database_call: is_database(to, &self.topology) };
                self.in_flight += u64::from(pending.is_database_call);
                self.in_flight_max = self.in_flight_max.max(self.in_flight);
                self.pending.insert(Origin { caller: node, request_id: call.request_id }, pending);
                if node == USERS {
                    self.requests += 1;
                    self.traffic.asked(at);
                }
            }
            (StepKind::Send(_), ..) => self.change_backlog(node, at, |calls| calls.saturating_sub(1)),
            (StepKind::Deliver(_), Some((_, message)), _) => match message.response() {
                Some((request_id, response)) => {
                    self.complete(Origin { caller: node, request_id }, response == Response::Reply, at)
                }
                None => self.change_backlog(node, at, |calls| calls + 1),
            },
            (StepKind::Fire(_), _, Some(&Timer::TimeOut(request_id))) => {
                self.complete(Origin { caller: node, request_id }, false, at);
            }
            (StepKind::Fire(_), _, Some(&Timer::Done(origin))) if self.is_useful(origin) => self.useful.count(at),
            (StepKind::Fire(_), _, Some(Timer::Done(_))) => self.wasted.count(at),
            (StepKind::Inject(fault), ..) if self.killing.get(usize::from(fault)) == Some(&true) => {
                self.pending.retain(|origin, _| origin.caller != node);
                self.in_flight = self.pending.values().filter(|call| call.is_database_call).count() as u64;
                self.change_backlog(node, at, |_| 0);
            }
            _ => {}
        }
    }

    fn settled(&self) -> u32 {
        self.traffic.settled()
    }

    fn charts(&self) -> Vec<Chart> {
        let chart = |id: &str, title, note, shape, series| Chart {
            id: id.to_owned(),
            title,
            note,
            unit: Unit::Count,
            shape,
            series,
        };
        let line = |node, points| named(node, &self.topology, points);
        let calls_at = |node: NodeId| line(node, self.calls[node.index()].series(Text::NONE).points);
        let mut calls: Vec<Series> = self.nodes().skip(1).map(calls_at).collect();
        let capacity = self.capacity.zip(calls.last());
        calls.extend(
            capacity.map(|(most, last)| level(Text::new("database capacity", "数据库容量"), most.into(), last)),
        );

        let backlogs: Vec<Series> =
            self.databases().map(|node| line(node, self.backlogs[node.index()].points())).collect();
        let [requests, latency] = self.traffic.charts();
        vec![
            requests,
            chart(
                "calls",
                Text::new("Calls per second, by layer", "各层每秒收到的调用"),
                Text::new("Calls sent to each node, including retries.", "发往各节点的调用，包含重试。"),
                Shape::Slopes,
                calls,
            ),
            chart(
                "work",
                Text::new("Database calls executed per second", "数据库每秒处理的调用"),
                Text::new(
                    "A call counts as goodput only if all upstream callers, including the user, are still waiting when it finishes.",
                    "只有调用完成时上游各层（包括用户）仍在等待结果，这次调用才计入有效吞吐量。",
                ),
                Shape::Slopes,
                vec![
                    self.useful.series(Text::new("goodput", "有效吞吐")),
                    self.wasted.series(Text::new("wasted", "无效调用")),
                ],
            ),
            chart(
                "backlog",
                Text::new("Database backlog", "数据库积压的调用"),
                Text::new("Calls received but not yet answered.", "已经到达、尚未响应的调用。"),
                Shape::Steps,
                backlogs,
            ),
            latency,
        ]
    }

    fn figures(&self) -> Vec<Figure> {
        let per_request = (self.database_calls() * 1_000).checked_div(self.requests);
        let wasted = (self.wasted.total() * 100).checked_div(self.wasted.total() + self.useful.total());
        let mut figures = self.outcomes();
        figures.extend([
            figure(
                "calls-per-click",
                "Database calls per request",
                "每个请求的数据库调用数",
                Unit::Thousandths,
                per_request,
            ),
            figure("wasted-share", "Share of database work wasted", "数据库无效调用占比", Unit::Percent, wasted),
        ]);
        figures.extend(self.closed_form.clone());
        figures
    }
}

pub(super) fn figure(id: &str, en: &'static str, zh: &'static str, unit: Unit, value: Option<u64>) -> Figure {
    Figure { id: id.to_owned(), name: Text::new(en, zh), unit, value }
}

impl Tally {
    pub fn new(topology: &Topology, faults: &[Fault], period: Span) -> Tally {
        Tally {
            topology: topology.clone(),
            killing: killing(faults),
            closed_form: None,
            capacity: None,
            pending: BTreeMap::new(),
            in_flight: 0,
            in_flight_max: 0,
            traffic: Traffic::new(period),
            calls: vec![Rate::new(period); topology.nodes.len()],
            backlogs: vec![Line::new(); topology.nodes.len()],
            useful: Rate::new(period),
            wasted: Rate::new(period),
            requests: 0,
            answered: 0,
            total_latency: Span::ZERO,
            failing: None,
        }
    }

    pub fn outcomes(&self) -> Vec<Figure> {
        let mean = self.total_latency.as_micros().checked_div(self.answered);
        let share = (self.answered * 1_000).checked_div(self.traffic.settled().into());
        let outage = self.failing.map(|(first, last)| last.since(first).as_micros());
        let mut figures = Vec::from(self.traffic.figures());
        figures.extend([
            figure("latency-mean", "Mean latency of successful requests", "成功请求的平均响应时间", Unit::Micros, mean),
            figure("availability", "Availability", "可用性（请求成功率）", Unit::Thousandths, share),
            figure(
                OUTAGE,
                "Outage (first to last failed request)",
                "故障时长（从首次失败到最后一次失败）",
                Unit::Micros,
                outage,
            ),
        ]);
        figures
    }

    /// When the first request that failed was sent.
    pub fn first_failure(&self) -> Option<Instant> {
        self.failing.map(|(first, _)| first)
    }

    pub fn database_calls(&self) -> u64 {
        self.databases().map(|node| self.calls[node.index()].total()).sum()
    }

    fn nodes(&self) -> impl Iterator<Item = NodeId> {
        (0..self.topology.nodes.len() as u8).map(NodeId)
    }

    fn databases(&self) -> impl Iterator<Item = NodeId> {
        self.nodes().filter(|node| is_database(*node, &self.topology))
    }

    fn change_backlog(&mut self, node: NodeId, at: Instant, change: fn(u64) -> u64) {
        if is_database(node, &self.topology) {
            let backlog = &mut self.backlogs[node.index()];
            backlog.set(at, change(backlog.value()));
        }
    }

    fn complete(&mut self, origin: Origin, is_answered: bool, at: Instant) {
        let Some(PendingCall { since, parent, is_database_call }) = self.pending.remove(&origin) else { return };
        self.in_flight -= u64::from(is_database_call);
        if parent.is_some() {
            return;
        }
        if is_answered {
            self.answered += 1;
            self.total_latency += at.since(since);
            self.traffic.answered(at, at.since(since));
        } else {
            let (first, last) = self.failing.unwrap_or((since, since));
            self.failing = Some((first.min(since), last.max(since)));
            self.traffic.failed(at);
        }
    }

    /// Whether every caller up to the user is still waiting for this call.
    fn is_useful(&self, origin: Origin) -> bool {
        self.pending.get(&origin).is_some_and(|call| call.parent.is_none_or(|parent| self.is_useful(parent)))
    }
}
