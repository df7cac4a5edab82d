//! One run of a design, on the protocols' simulator.

use super::layout::Request;
use super::outcome::{Limit, Outcome, Usage};
use super::roles::{Customers, HALVES, Machines, Plan, Tier};
use super::{Assumptions, Design, Layout, Load, Technique};
use faultline_protocol::prelude::*;
use faultline_sim::driver::{Driver, Limits};
use faultline_sim::random::{draw, one_of};
use faultline_sim::recorder::Silent;
use faultline_sim::time::TIME_MAX_MICROS;
use std::ops::Range;
use std::sync::Arc;

/// How long requests keep arriving.
pub const LASTS: Span = Span::seconds(10);
pub const SALE_BEGINS: Span = Span::seconds(2);
pub const SALE_LASTS: Span = Span::seconds(1);
pub const BUYERS: u32 = 10_000;
pub const STOCK: u32 = 100;

/// The load of a run that measures the work per request: 2,000 requests in all.
const PROBE: Load = Load::Steady(200);
const SEED: u64 = 1;

pub struct Simulation {
    plan: Arc<Plan>,
    driver: Driver,
    /// Each tier's capacity and offered load, in the order of the nodes.
    demand: Vec<Usage>,
    timeout: Span,
    is_over: bool,
}

impl Simulation {
    /// A design under its load, until the last request has a response or has timed out.
    pub fn new(design: &Design) -> Simulation {
        let counted = match design.load {
            Load::Steady(_) => 0..LASTS.as_micros(),
            Load::Sale => SALE_BEGINS.as_micros()..(SALE_BEGINS + SALE_LASTS).as_micros(),
        };
        Simulation::of(design, counted, LASTS + Span::seconds(design.assumptions.timeout.into()))
    }

    /// A run from which [`Simulation::limit`] can be read: a light load, run until all its work is done.
    pub fn probe(design: &Design) -> Simulation {
        Simulation::of(&design.under(PROBE), 0..TIME_MAX_MICROS, Span::micros(TIME_MAX_MICROS))
    }

    fn of(design: &Design, counted: Range<u64>, until: Span) -> Simulation {
        let layout = Layout(design);
        let machines = |kind| Machines {
            tier: kind,
            count: layout.machines(kind),
            capacity: layout.capacity(kind),
            replicas_per_primary: layout.replicas_per_primary(kind),
        };
        let plan = Arc::new(Plan {
            arrivals: arrivals(design),
            routes: Request::ALL.map(|request| layout.route(request)),
            tiers: layout.tiers().into_iter().map(machines).collect(),
            has_replicas: design.has(Technique::Copies),
            counted,
        });
        let at_once = Distribution::Fixed(Span::ZERO);
        let mut nodes = vec![node::<Customers>("c", Text::NONE, Position::Initiator, at_once, &plan)];
        let tier =
            |machines: &Machines| node::<Tier>("s", Text::NONE, Position::Store, at_once, &(plan.clone(), *machines));
        nodes.extend(plan.tiers.iter().map(tier));
        // The ranges of the assumptions bound a run.
        let limits = Limits { events_max: u32::MAX, ..Limits::default() };
        let driver = Driver::new(&Topology::of(nodes, at_once, Span::ZERO), SEED, &[], Instant::START + until, limits);
        let timeout = Span::seconds(design.assumptions.timeout.into());
        let demand = plan.tiers.iter().map(|machines| layout.demand(machines.tier)).collect();
        Simulation { plan, driver: driver.without_snapshots(), demand, timeout, is_over: false }
    }

    /// Advances by up to this many actions, and returns whether the run is over.
    pub fn advance(&mut self, actions: u32) -> bool {
        self.is_over = self.is_over || (0..actions).any(|_| self.driver.advance(&mut Silent).is_some());
        self.is_over
    }

    /// The results so far.
    pub fn outcome(&self) -> Outcome {
        let now = self.driver.world().now();
        let counted = &self.plan.counted;
        let until = if self.is_over { counted.end } else { counted.end.min(now.as_micros()) };
        let halves_per_second = |halves: u64| (halves * 1_000_000).checked_div(until.saturating_sub(counted.start));
        let usage = |((_, work), demand): ((Machines, [u64; 4]), &Usage)| Usage {
            asked: work.map(|halves| halves_per_second(halves).unwrap_or(0) / HALVES),
            ..*demand
        };
        let waits = self.roles::<Customers>().next().map_or(&[][..], |customers| &customers.waits);
        let tiers = self.admitted_work().zip(&self.demand).map(usage).collect();
        Outcome::of(tiers, &self.plan.arrivals, waits, self.timeout, (!self.is_over).then_some(now))
    }

    /// For a finished probe: the request rate at which the first tier saturates. That is its capacity divided by its mean work
    /// per request (the bottleneck law).
    pub fn limit(&self) -> Option<Limit> {
        let requests = self.plan.arrivals.len() as u64;
        let limit = |(machines, work): (Machines, [u64; 4])| {
            let capacity = HALVES * u64::from(machines.count) * u64::from(machines.capacity);
            Some(Limit { tier: machines.tier, rate: (capacity * requests).checked_div(work.iter().sum())? })
        };
        self.admitted_work().filter_map(limit).min_by_key(|limit| limit.rate)
    }

    fn admitted_work(&self) -> impl Iterator<Item = (Machines, [u64; 4])> {
        self.roles::<Tier>().zip(&self.plan.tiers).map(|(tier, machines)| (*machines, tier.admitted))
    }

    fn roles<R: Role>(&self) -> impl Iterator<Item = &R> {
        self.driver.nodes().iter().filter_map(|node| look::<R>(&**node)?.0)
    }
}

/// The arrival times and request types. Conditioned on their count, Poisson arrivals are independent and uniform, so a run has
/// exactly its nominal rate.
fn arrivals(design: &Design) -> Vec<(Instant, Request)> {
    let instants = |purpose, count: u64, from: Span, within: Span| {
        let at =
            |number| Instant::START + from + Span::micros(one_of(draw(SEED, purpose, &[number]), within.as_micros()));
        let mut all: Vec<Instant> = (0..count).map(at).collect();
        all.sort_unstable();
        all
    };
    let count = u64::from(design.load.rate()) * LASTS.as_micros() / 1_000_000;
    let mut all: Vec<_> =
        instants("arrival", count, Span::ZERO, LASTS).into_iter().zip(requests(design.assumptions)).collect();
    if design.load == Load::Sale {
        let buyers = (0..).map(|index| if index < STOCK { Request::Purchase } else { Request::LatePurchase });
        all.extend(instants("buyer", BUYERS.into(), SALE_BEGINS, SALE_LASTS).into_iter().zip(buyers));
        all.sort_by_key(|(at, _)| *at);
    }
    all
}

/// An endless request stream. Each hundred has exactly the assumed shares, in a random order, and misses are spread evenly.
fn requests(assumptions: Assumptions) -> impl Iterator<Item = Request> {
    let shares = [
        (Request::PopularPage, assumptions.pages().unwrap_or(0)),
        (Request::Search, assumptions.searches),
        (Request::OwnOrders, assumptions.own_orders),
        (Request::Order, assumptions.orders),
    ];
    let shuffled = move |round: u64| {
        let mut hundred: Vec<_> =
            shares.into_iter().flat_map(|(request, share)| std::iter::repeat_n(request, share as usize)).collect();
        for index in 1..hundred.len() as u64 {
            hundred.swap(index as usize, one_of(draw(SEED, "kind", &[round, index]), index + 1) as usize);
        }
        hundred
    };
    let mut miss_credit = 0;
    (0..).flat_map(shuffled).map(move |request| {
        miss_credit += if request == Request::PopularPage { 100 - assumptions.hits } else { 0 };
        let is_missed = miss_credit >= 100;
        miss_credit %= 100;
        if is_missed { Request::RarePage } else { request }
    })
}
