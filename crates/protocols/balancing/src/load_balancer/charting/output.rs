//! Charts and figures from the accumulated counters.

use super::super::measures::{Totals, lines};
use super::{Load, Provider};
use faultline_check::chart::{Chart, Figure, Line, Series, Shape, named};
use faultline_check::measure::{Total, Unit};
use faultline_components::balancing::algorithms::AlgorithmInput;
use faultline_protocol::prelude::*;
use faultline_sim::trace::Ending;

impl Load {
    pub(super) fn to_charts(&self) -> Vec<Chart> {
        let chart =
            |id: &str, title, note, unit, shape, series| Chart { id: id.to_owned(), title, note, unit, shape, series };
        let each = |line: fn(&Provider) -> &Line| -> Vec<Series> {
            let provider =
                |(index, provider)| named(self.settings.provider(index), &self.names, line(provider).points());
            (0..).zip(&self.providers).map(provider).collect()
        };
        let measured = |name: Text, line| Series { name, node: None, points: self.window.points(line) };
        let over = self.window.length().short();
        let mut charts = vec![
            chart(
                "requests",
                Text::new("Requests per provider", "各提供者的请求数"),
                Text::new("Cumulative, including retries.", "累计发往该提供者的请求，包括重试。"),
                Unit::Count,
                Shape::Steps,
                each(|provider| &provider.calls),
            ),
            chart(
                "in-flight",
                Text::new("Requests in flight", "在途请求数"),
                Text::new("Requests awaiting a response.", "已发出、负载均衡器仍在等待响应的请求。"),
                Unit::Count,
                Shape::Steps,
                each(|provider| &provider.in_flight),
            ),
            chart(
                "queue",
                Text::new("Queue length", "队列长度"),
                Text::new("Requests waiting for a worker.", "已到达提供者、正在排队等工作线程的请求。"),
                Unit::Count,
                Shape::Steps,
                each(|provider| &provider.waiting),
            ),
            chart(
                "latency",
                Text::new("Latency", "延迟"),
                say!(
                    "Response time percentiles over the last {over}, to three significant digits.",
                    "从发出请求到收到响应的时间：最近 {over} 内的百分位数，保留三位有效数字。"
                ),
                Unit::Micros,
                Shape::Slopes,
                vec![measured(Text::same("p99"), 2), measured(Text::same("p95"), 1), measured(Text::same("p50"), 0)],
            ),
            chart(
                "fairness",
                Text::new("Fairness", "公平性"),
                say!(
                    "Jain's index (Jain, Chiu and Hawe, 1984) of weighted request counts across available providers, over the last {over}: 1 if each provider gets its fair share, 1/n if one of n providers gets every request.",
                    "Jain 公平性指数（Jain、Chiu、Hawe，1984）：根据最近 {over} 内各可用提供者的请求数（按权重折算）计算。完全按权重分配时为 1；n 个提供者中只有一个收到请求时为 1/n。"
                ),
                Unit::Thousandths,
                Shape::Slopes,
                vec![measured(Text::new("index", "指数"), 3)],
            ),
        ];
        if self.settings.algorithm.input() == AlgorithmInput::AtKey {
            let line = |name, line: &Line| Series { name, node: None, points: line.points() };
            charts.push(chart(
                "keys-moved",
                Text::new("Remappings seen in requests", "请求中观测到的迁移次数"),
                Text::new(
                    "Cumulative, for keys requested both before and after they move. Ideally keys move only from a removed provider or to a new one.",
                    "累计值，只统计迁移前后都被请求过的键。理想情况下，键只会从下线的提供者迁出，或迁入新加入的提供者。",
                ),
                Unit::Count,
                Shape::Steps,
                vec![line(Text::new("moved", "实际"), &self.moves), line(Text::new("ideal", "理想"), &self.forced)],
            ));
        }
        charts
    }

    pub(super) fn to_figures(&self) -> Vec<Figure> {
        let percentile = |hundredths| Total { value: self.latencies.percentile(hundredths), goes_on: false };
        let totals = Totals {
            latencies: [50, 95, 99].map(percentile),
            requests: self.requests.into(),
            failed: self.failed.into(),
            calls: self.calls,
            busiest: self.providers.iter().map(|provider| provider.calls.value()).max().unwrap_or(0),
            providers: self.providers.len() as u64,
            at_once_max: self.at_once_max,
            keys_moved: self.moved.len() as u64,
        };
        let mut figures: Vec<Figure> = lines(&totals, Ending::Quiescent).into_iter().map(Figure::from).collect();
        let figure = |id: String, name, unit, value| Figure { id, name, unit, value };
        let longest = self.providers.iter().map(|provider| provider.waiting.greatest()).max();
        figures.push(figure(
            "queue".to_owned(),
            Text::new("Peak queue length per provider", "单个提供者的最大排队请求数"),
            Unit::Count,
            longest,
        ));
        let calls: Vec<u64> = self.providers.iter().map(|provider| provider.calls.value()).collect();
        let called = (0..).zip(&calls).filter(|(_, calls)| **calls > 0).fold(0, |set, (index, _)| set | 1 << index);
        figures.push(figure(
            "fairness".to_owned(),
            Text::new("Weighted fairness (Jain's index)", "公平性（按权重折算的 Jain 指数）"),
            Unit::Thousandths,
            self.fairness(&calls, called),
        ));
        for (index, calls) in (0..).zip(calls) {
            let id = self.settings.name(index);
            let name = self.names.display_name(self.settings.provider(index));
            figures.push(figure(
                format!("requests-{id}"),
                say!("Requests sent to {name}", "发往{name:#}的请求数"),
                Unit::Count,
                Some(calls),
            ));
        }
        figures
    }
}
