//! Charts of the hit ratio, and of the database's and cache servers' load against their capacity.

use super::closed_forms::{Formula, Quantity, expected};
use super::measures::{Tally, by_formula};
use super::message::Message;
use super::settings::Settings;
use faultline_check::chart::{Chart, Charting, Figure, Seen, Series, Shape};
use faultline_check::measure::Unit;
use faultline_components::load::{Rate, level};
use faultline_protocol::Reading;
use faultline_protocol::prelude::*;

struct Charts {
    settings: Settings,
    tally: Tally,
    /// Each cache server's lookups, with its display name.
    lookups: Vec<(NodeId, Text, Rate)>,
    /// None in a run with faults.
    formula: Option<Formula>,
}

pub(super) fn charting(reading: &Reading) -> Box<dyn Charting> {
    let settings = Settings::of(reading.values);
    // A whole number of reads, so that an even load is drawn as an even line.
    let period = settings.gap().times((settings.requests / 10).clamp(1, 10).into());
    Box::new(Charts {
        settings,
        tally: Tally::new(period),
        lookups: settings.caches().map(|node| (node, reading.topology.display_name(node), Rate::new(period))).collect(),
        formula: expected(&settings).filter(|_| reading.faults.is_empty()),
    })
}

fn chart(id: &str, title: Text, note: Text, unit: Unit, series: Vec<Series>) -> Chart {
    Chart { id: id.to_owned(), title, note, unit, shape: Shape::Slopes, series }
}

const CAPACITY: Text = Text::new("capacity", "容量");

impl Charts {
    fn database(&self) -> Chart {
        let loads = self.tally.loads.series(Text::new("queries", "回源"));
        let capacity = level(CAPACITY, self.settings.database_capacity().per_second(), &loads);
        let title = Text::new("Database queries per second", "数据库 QPS");
        let note = Text::new(
            "Each point is an average over an interval, so actual peaks may be higher than shown.",
            "每个点是一段时间内的平均值，瞬时峰值可能高于图中所示。",
        );
        chart("loads", title, note, Unit::Count, vec![loads, capacity])
    }

    fn hits(&self) -> Chart {
        let mut hits = self.tally.hits.series(Text::new("hit ratio", "命中率"));
        for (point, misses) in hits.points.iter_mut().zip(self.tally.misses.series(Text::NONE).points) {
            let counts = point.value.zip(misses.value);
            point.value = counts.and_then(|(hits, misses)| (100 * hits).checked_div(hits + misses));
        }
        let formula = self.formula.as_ref().filter(|formula| formula.quantity == Quantity::Hits);
        let formula = formula.map(|formula| level(Text::new("predicted", "理论值"), (formula.tenths + 5) / 10, &hits));
        let note = Text::new(
            "Counts only the first cache lookup of each read, and only if the cache responds.",
            "只统计每个请求的首次缓存查询；缓存未响应时不计入。",
        );
        chart(
            "hits",
            Text::new("Hit ratio", "命中率"),
            note,
            Unit::Percent,
            [hits].into_iter().chain(formula).collect(),
        )
    }

    fn servers(&self) -> Option<Chart> {
        let own = |(node, name, rate): &(NodeId, Text, Rate)| Series { node: Some(*node), ..rate.series(name.clone()) };
        let capacity = self.settings.cache_capacity()?.per_second();
        let mut series: Vec<Series> = self.lookups.iter().map(own).collect();
        series.push(level(CAPACITY, capacity, series.first()?));
        let title = Text::new("Lookups per second, by cache server", "各缓存节点的 QPS");
        let note = Text::new("Lookups beyond a server's capacity are queued.", "超出容量的查询在该服务器排队。");
        Some(chart("lookups", title, note, Unit::Count, series))
    }
}

impl Charting for Charts {
    fn see(&mut self, seen: &Seen) {
        self.tally.see(seen);
        if !seen.kind.is_event() {
            return;
        }
        let arrived = seen.message.filter(|_| matches!(seen.kind, StepKind::Deliver(_)));
        let is_lookup = matches!(arrived.and_then(|message| message.payload.get()), Some(Message::Get { .. }));
        for (server, _, rate) in &mut self.lookups {
            if is_lookup && *server == seen.node { rate.count(seen.at) } else { rate.pass(seen.at) }
        }
    }

    fn settled(&self) -> u32 {
        self.tally.settled()
    }

    fn charts(&self) -> Vec<Chart> {
        self.servers().into_iter().chain([self.database(), self.hits()]).chain(self.tally.charts()).collect()
    }

    fn figures(&self) -> Vec<Figure> {
        let mut figures = self.tally.figures();
        figures.retain(|figure| !self.settings.is_sandbox || figure.id != "loads-per-expiry");
        figures.extend(self.formula.clone().map(|formula| by_formula(formula).into()));
        figures
    }
}
