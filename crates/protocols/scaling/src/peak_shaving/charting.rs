//! A sale's statistics, accumulated step by step: the charts and figures of a load test, and the measures of a run.

use super::closed_forms;
use super::message::{Decision, Message, Reply, RequestId, Timer};
use super::settings::{GATE, Settings, Strategy};
use super::tables::Transaction;
use faultline_check::chart::{self, Chart, Charting, Figure, Line, Seen, Series, Shape};
use faultline_check::measure::{Finished, Measure, Total, Unit};
use faultline_components::load::{Rate, Traffic};
use faultline_protocol::Reading;
use faultline_protocol::prelude::*;
use std::collections::{BTreeMap, BTreeSet};

/// A chart period spans at least this many arrivals, and two service times.
const ARRIVALS_IN_PERIOD: u64 = 5;
const LONGEST_WAIT: &str = "longest-wait";

pub(super) fn charting(reading: &Reading) -> Box<dyn Charting> {
    let settings = Settings::of(reading.values);
    let period = Span::micros(ARRIVALS_IN_PERIOD * 1_000_000 / u64::from(settings.rate)).max(settings.service.times(2));
    let mut sale = Sale::new(settings.stock, settings.strategy != Strategy::Direct, period);
    if reading.faults.is_empty() && !settings.is_sandbox {
        sale.formulas = closed_forms::figures(&settings);
    }
    Box::new(sale)
}

pub(super) fn measures(run: &Finished) -> Vec<Measure> {
    let Finished { trace, topology, .. } = *run;
    let stock = trace.locals.iter().find_map(|local| match local.payload.get()? {
        Transaction::Stocked { units, .. } => Some(*units),
        _ => None,
    });
    let mut sale = Sale::new(stock.unwrap_or(0), topology.named("mq").is_some(), Span::seconds(1));
    chart::read(trace, &mut sale);

    let open_wait = sale.waiting_since().map(|since| run.duration(since, None)).unwrap_or_default();
    let measure = |(id, name, unit, value)| {
        let total = if id == LONGEST_WAIT { Total::longest([Total::of(value), open_wait]) } else { Total::of(value) };
        run.measure(id, name, unit, total)
    };
    sale.totals().into_iter().map(measure).collect()
}

/// A buyer who is still waiting, or still has an order in the backlog.
#[derive(Default)]
struct BuyerState {
    first_sent: Instant,
    /// `None` once the buyer has stopped waiting.
    attempt: Option<u8>,
    has_given_up: bool,
    is_confirmed: bool,
    is_decided: bool,
    has_order: bool,
}

struct Sale {
    stock: u64,
    has_queue: bool,
    formulas: Vec<Figure>,
    buyers: BTreeMap<u32, BuyerState>,
    /// The pending requests that have reached the queue or, without one, the database.
    open: BTreeSet<RequestId>,
    settled: u32,
    traffic: Traffic,
    transactions: Rate,
    /// Transactions for a buyer who had given up or already had a result.
    wasted: Rate,
    backlog: Line,
    sold: Line,
    answered: u64,
    refused: u64,
    gave_up: u64,
    sold_out_responses: u64,
    false_confirmations: u64,
    longest_wait: Span,
    now: Instant,
}

impl Sale {
    fn new(stock: u32, has_queue: bool, period: Span) -> Sale {
        Sale {
            stock: stock.into(),
            has_queue,
            formulas: Vec::new(),
            buyers: BTreeMap::new(),
            open: BTreeSet::new(),
            settled: 0,
            traffic: Traffic::new(period),
            transactions: Rate::new(period),
            wasted: Rate::new(period),
            backlog: Line::new(),
            sold: Line::new(),
            answered: 0,
            refused: 0,
            gave_up: 0,
            sold_out_responses: 0,
            false_confirmations: 0,
            longest_wait: Span::ZERO,
            now: Instant::START,
        }
    }

    fn on_timer(&mut self, timer: Timer, at: Instant) {
        match timer {
            Timer::Arrival(buyer) => {
                self.traffic.asked(at);
                self.buyers.insert(buyer, BuyerState { first_sent: at, attempt: Some(0), ..BuyerState::default() });
            }
            Timer::Retry(buyer) => {
                self.buyers.entry(buyer).and_modify(|state| state.attempt = state.attempt.map(|attempt| attempt + 1));
            }
            Timer::GiveUp(buyer) => {
                let Some(state) = self.buyers.get_mut(&buyer) else { return };
                state.attempt = None;
                state.has_given_up = true;
                self.longest_wait = self.longest_wait.max(at.since(state.first_sent));
                self.gave_up += 1;
                self.traffic.failed(at);
                self.settle(buyer);
            }
            _ => {}
        }
    }

    fn on_response(&mut self, request_id: RequestId, reply: Reply, at: Instant) {
        let Some(state) = self.buyers.get_mut(&request_id.buyer) else { return };
        if state.attempt.take_if(|attempt| reply.ends_wait(request_id, *attempt, self.has_queue)).is_none() {
            return;
        }
        let took = at.since(state.first_sent);
        state.is_confirmed = reply == Reply::Bought;
        self.longest_wait = self.longest_wait.max(took);
        self.sold_out_responses += u64::from(matches!(reply, Reply::SoldOut | Reply::Failed));
        if reply == Reply::Busy {
            self.refused += 1;
            self.traffic.failed(at);
        } else {
            self.answered += 1;
            self.traffic.answered(at, took);
        }
        self.settle(request_id.buyer);
    }

    fn on_decision(&mut self, request_id: RequestId, decision: Decision, at: Instant) {
        let mut is_useful = false;
        if let Some(state) = self.buyers.get_mut(&request_id.buyer) {
            state.has_order |= decision != Decision::NoStock;
            if !std::mem::replace(&mut state.is_decided, true) {
                is_useful = !state.has_given_up;
                self.longest_wait = self.longest_wait.max(at.since(state.first_sent));
            }
        }
        // Closing an expired order serves no request.
        if decision != Decision::Expired {
            self.transactions.count(at);
            if !is_useful {
                self.wasted.count(at);
            }
        }
        self.leaves_backlog(request_id, at);
    }

    fn enters_backlog(&mut self, request_id: RequestId, at: Instant) {
        self.open.insert(request_id);
        self.backlog.set(at, self.open.len() as u64);
    }

    fn leaves_backlog(&mut self, request_id: RequestId, at: Instant) {
        self.open.remove(&request_id);
        self.backlog.set(at, self.open.len() as u64);
        self.settle(request_id.buyer);
    }

    /// Retires a buyer who has stopped waiting and has nothing in the backlog, so a load test lasts until that drains.
    fn settle(&mut self, buyer: u32) {
        let next_open = self.open.range(RequestId { buyer, attempt: 0, click: 0 }..).next();
        let Some(state) = self.buyers.get(&buyer) else { return };
        if state.attempt.is_none() && next_open.is_none_or(|request_id| request_id.buyer != buyer) {
            self.false_confirmations += u64::from(state.is_confirmed && !state.has_order);
            self.buyers.remove(&buyer);
            self.settled += 1;
        }
    }

    /// When the first buyer arrived who still has no result.
    fn waiting_since(&self) -> Option<Instant> {
        let unresolved = self.buyers.values().filter(|buyer| buyer.attempt.is_some() || !buyer.is_decided);
        unresolved.map(|buyer| buyer.first_sent).min()
    }

    fn totals(&self) -> [(&'static str, Text, Unit, u64); 12] {
        let count = |id, en, zh, value| (id, Text::new(en, zh), Unit::Count, value);
        let sold = self.sold.value();
        let unsold = self.stock.saturating_sub(sold);
        let wait = Text::new("Maximum latency", "最大延迟");
        [
            count("answered", "Buyers who got a result", "收到结果的买家数", self.answered),
            count("refused", "Rejected as busy", "因繁忙被拒绝", self.refused),
            count("gave-up", "Timed out and gave up", "超时放弃", self.gave_up),
            (LONGEST_WAIT, wait, Unit::Micros, self.longest_wait.as_micros()),
            count("backlog", "Peak backlog", "最大积压", self.backlog.greatest()),
            count("transactions", "Transactions", "事务数", self.transactions.total()),
            count("wasted", "Wasted transactions", "无效事务", self.wasted.total()),
            count("sold", "Units sold", "卖出件数", sold),
            count("unsold", "Units unsold", "未售出件数", unsold),
            count("oversold", "Oversold", "超卖", sold.saturating_sub(self.stock)),
            count("undersold", "Undersold", "少卖", unsold.min(self.sold_out_responses)),
            count("bought-in-vain", "False confirmations", "误报抢购成功", self.false_confirmations),
        ]
    }
}

impl Charting for Sale {
    fn see(&mut self, seen: &Seen) {
        let at = seen.at;
        self.now = at;
        if seen.kind.is_event() {
            self.traffic.pass(at);
            self.transactions.pass(at);
            self.wasted.pass(at);
        }
        if let (StepKind::Fire(_), Some(timer)) = (seen.kind, seen.timer.and_then(|timer| timer.get())) {
            return self.on_timer(*timer, at);
        }
        let Some((from, message)) = seen.message.and_then(|it| Some((it.from, it.payload.get()?))) else { return };
        match (seen.kind, message) {
            (StepKind::Deliver(_), &Message::Response { request_id, reply }) => self.on_response(request_id, reply, at),
            (StepKind::Deliver(_), &(Message::Publish(request_id) | Message::Order { request_id, .. }))
                if from == GATE =>
            {
                self.enters_backlog(request_id, at);
            }
            // A sandbox's buyers arrive without a timer.
            (StepKind::Send(_), &Message::Buy(RequestId { buyer, attempt: 0, click: 0 }))
                if !self.buyers.contains_key(&buyer) =>
            {
                self.on_timer(Timer::Arrival(buyer), at);
            }
            (StepKind::Send(_), &Message::Rejected(request_id)) => self.leaves_backlog(request_id, at),
            (StepKind::Send(_), &Message::Decided { request_id, decision, sold }) => {
                self.sold.set(at, sold.into());
                self.on_decision(request_id, decision, at);
            }
            _ => {}
        }
    }

    fn settled(&self) -> u32 {
        self.settled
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
        let line = |name, line: &Line| vec![Series { name, node: None, points: line.points() }];
        let [requests, latency] = self.traffic.charts();
        let backlog = chart(
            "backlog",
            Text::new("Backlog", "积压"),
            Text::new("Orders that are queued or in progress.", "排队中和处理中的订单。"),
            Shape::Steps,
            line(Text::new("orders", "订单"), &self.backlog),
        );
        let work = chart(
            "transactions",
            Text::new("Transactions per second", "每秒事务数（TPS）"),
            Text::new(
                "A transaction counts as wasted if the buyer has already given up or received a result.",
                "如果买家已放弃或已拿到结果，对应的事务就算作无效事务。",
            ),
            Shape::Slopes,
            vec![self.transactions.series(Text::new("all", "全部")), self.wasted.series(Text::new("wasted", "无效"))],
        );
        let sold = chart(
            "sold",
            Text::new("Units sold", "卖出件数"),
            Text::new("Active orders in the database.", "数据库里的有效订单。"),
            Shape::Steps,
            line(Text::new("sold", "卖出"), &self.sold),
        );
        vec![requests, backlog, latency, work, sold]
    }

    fn figures(&self) -> Vec<Figure> {
        let figure = |(id, name, unit, value): (&str, Text, _, u64)| {
            let (name, value) = match self.waiting_since().filter(|_| id == LONGEST_WAIT) {
                Some(since) => {
                    (say!("{name} (ongoing)", "{name:#}（仍在持续）"), value.max(self.now.since(since).as_micros()))
                }
                None => (name, value),
            };
            Figure { id: id.to_owned(), name, unit, value: Some(value) }
        };
        let [.., median, tail] = self.traffic.figures();
        self.totals().into_iter().map(figure).chain([median, tail]).chain(self.formulas.iter().cloned()).collect()
    }
}
