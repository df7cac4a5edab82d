//! Charts and costs, folded from a run's steps in bounded memory.

use super::client::Client;
use super::message::{Message, Timer};
use super::settings::Settings;
use super::shards::{Spread, expected_fullest};
use faultline_check::chart::{self, Chart, Charting, Figure, Line, Point, Seen, Series, Shape};
use faultline_check::measure::{Extent, Measure, Total, Unit};
use faultline_components::load::Traffic;
use faultline_protocol::prelude::*;
use faultline_protocol::protocol::{Reading, running};
use faultline_sim::role::Now;
use faultline_sim::trace::{Ending, Trace};
use std::collections::BTreeMap;
use std::sync::Arc;

/// Measure IDs for the fullest shard's share: measured, and in closed form.
pub const FULLEST: &str = "fullest-shard";
pub const FULLEST_EXPECTED: &str = "fullest-shard-expected";

/// The number of chart periods in a short run; long runs have more.
const PERIODS: u32 = 10;
const REQUESTS_PER_PERIOD_MAX: u32 = 100;
const FULLEST_NAME: Text = Text::new("Largest shard's share", "最大分片的数据占比");

struct Fold {
    traffic: Traffic,
    /// The send time of each pending request.
    pending: BTreeMap<u32, Instant>,
    syncs: u64,
    spread: Spread,
    fullest: Line,
    expected: Option<u64>,
}

pub(super) fn charting(reading: &Reading) -> Box<dyn Charting> {
    Box::new(Fold::new(&Settings::of(reading.values)))
}

/// The same figures, computed from a trace.
pub(super) fn measures(trace: &Trace, topology: &Topology) -> Vec<Measure> {
    let Some(settings) = settings_of(topology) else { return Vec::new() };
    let mut fold = Fold::new(&settings);
    chart::read(trace, &mut fold);
    let measured = fold.figures().into_iter().filter(|figure| figure.id != FULLEST_EXPECTED);
    measured.map(|Figure { id, name, unit, value }| Measure { id, name, unit, value, extent: Extent::Over }).collect()
}

/// Recovers the settings by starting a clone of the client, since no message carries the shard count.
fn settings_of(topology: &Topology) -> Option<Settings> {
    let mut client = topology.nodes.first()?.node.cloned();
    let now = Now { me: NodeId(0), monotonic: LocalTime::default(), wall: WallTime::default(), seed: 0 };
    Arc::get_mut(&mut client)?.start(now, &mut Vec::new());
    Some(running::<Client>(&client)?.0.settings)
}

impl Fold {
    fn new(settings: &Settings) -> Fold {
        let requests_per_period = settings.requests.div_ceil(PERIODS).min(REQUESTS_PER_PERIOD_MAX);
        Fold {
            traffic: Traffic::new(settings.every.times(requests_per_period.into()).max(Span::millis(1))),
            pending: BTreeMap::new(),
            syncs: 0,
            spread: Spread::new(settings.shards),
            fullest: Line::new(),
            expected: expected_fullest(settings),
        }
    }

    fn fail(&mut self, request: u32, at: Instant) {
        if self.pending.remove(&request).is_some() {
            self.traffic.failed(at);
        }
    }

    fn shards(&self) -> Chart {
        let measured = self.fullest.points();
        let level = |name, value| Series {
            name,
            node: None,
            points: measured.iter().map(|point| Point { value: Some(value), ..*point }).collect(),
        };
        let shards = self.spread.counts.len() as u64;
        let mut series = vec![
            Series { name: Text::new("measured", "实测"), node: None, points: measured.clone() },
            level(Text::new("uniform", "均匀分布时"), (100 + shards / 2) / shards),
        ];
        series.extend(self.expected.map(|share| level(Text::new("expected", "理论值"), share)));
        Chart {
            id: FULLEST.to_owned(),
            title: FULLEST_NAME,
            note: say!(
                "All IDs so far, sharded by ID mod {shards}.",
                "统计目前已生成的全部 ID，分片规则为 ID 对 {shards} 取模。"
            ),
            unit: Unit::Percent,
            shape: Shape::Steps,
            series,
        }
    }
}

impl Charting for Fold {
    fn see(&mut self, seen: &Seen) {
        if seen.kind.is_event() {
            self.traffic.pass(seen.at);
        }
        let message = seen.message.and_then(|message| message.payload.as_any().downcast_ref());
        let timer = seen.timer.and_then(|timer| timer.as_any().downcast_ref());
        match (seen.kind, message, timer) {
            (StepKind::Send(_), Some(&Message::Next { request }), _) => {
                self.pending.insert(request, seen.at);
                self.traffic.asked(seen.at);
            }
            (StepKind::Send(_), Some(&Message::Issued { id, .. }), _) => {
                self.spread.add(id);
                self.fullest.set(seen.at, self.spread.fullest().unwrap_or(0));
            }
            (StepKind::Deliver(_), Some(&Message::Issued { request, .. }), _) => {
                if let Some(asked) = self.pending.remove(&request) {
                    self.traffic.answered(seen.at, seen.at.since(asked));
                }
            }
            (StepKind::Deliver(_), Some(&Message::Refused { request, .. }), _)
            | (StepKind::Fire(_), _, Some(&Timer::Timeout(request))) => self.fail(request, seen.at),
            (StepKind::Fsync, ..) => self.syncs += 1,
            _ => {}
        }
    }

    fn settled(&self) -> u32 {
        self.traffic.settled()
    }

    fn charts(&self) -> Vec<Chart> {
        [self.shards()].into_iter().chain(self.traffic.charts()).collect()
    }

    fn figures(&self) -> Vec<Figure> {
        let mut figures = vec![Figure {
            id: FULLEST.to_owned(),
            name: FULLEST_NAME,
            unit: Unit::Percent,
            value: self.spread.fullest(),
        }];
        figures.extend(self.expected.map(|share| Figure::from(closed_form(share))));
        figures.extend(self.traffic.figures());
        let name = Text::new("Forced writes (fsync)", "强制刷盘（fsync）次数");
        figures.push(Figure { id: "fsyncs".to_owned(), name, unit: Unit::Count, value: Some(self.syncs) });
        figures
    }
}

fn closed_form(share: u64) -> Measure {
    let name = Text::new("Largest shard's expected share", "最大分片的理论占比");
    Measure::of(FULLEST_EXPECTED, name, Unit::Percent, Total::of(share), Ending::Quiescent)
}

/// The closed form, where one applies.
pub(super) fn expected(settings: &Settings) -> Option<Measure> {
    expected_fullest(settings).map(closed_form)
}
