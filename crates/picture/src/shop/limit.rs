//! The throughput limit, on the logarithmic scale of the load presets.

use super::Room;
use crate::marks::{Group, Marks};
use crate::text_metrics;
use faultline_shop::{Findings, Layout, Load, rounded_down};
use faultline_text::Language;
use faultline_text::say;

pub const HEIGHT: f64 = 38.0;
const LINE_Y: f64 = 6.0;
const WORDS_Y: f64 = 26.0;

/// The labels: the limit, once it is measured, and the machine count.
pub fn labels(findings: &Findings, language: Language) -> [Option<String>; 2] {
    let limit = findings.limit(&findings.design).map(|limit| {
        let rate = rounded_down(limit.rate);
        say!("Limit: {rate} requests/s", "吞吐上限 {rate} QPS")
    });
    let machines = Layout(&findings.design).all_machines();
    [limit, Some(say!("{machines} machines", "{machines} 台机器"))]
        .map(|text| Some(text?.in_language(language).to_owned()))
}

pub fn draw(findings: &Findings, room: Room) -> Group {
    let mut marks = Marks::default();
    // Each button is a power of ten, centred on its load. The last one is the sale.
    let button = room.width / Load::OFFERED.len() as f64;
    let end = room.width - button;
    let [limit, machines] = labels(findings, room.language).map(Option::unwrap_or_default);
    let reached = findings.limit(&findings.design).map(|limit| button * ((limit.rate.max(1) as f64).log10() - 0.5));
    let x = reached.unwrap_or(0.0).min(end).max(1.0);
    marks.path("beyond", |path| {
        path.stroke((x, LINE_Y), (end, LINE_Y));
    });
    if reached.is_some() {
        marks.path("reached", |path| {
            path.stroke((0.0, LINE_Y), (x, LINE_Y)).stroke((x, 1.0), (x, 11.0));
        });
    }
    let least = text_metrics::width(&limit);
    let most = room.width - text_metrics::width(&machines);
    marks.words("end", x.min(most - 12.0).max(least), WORDS_Y, &limit);
    marks.words("muted end", room.width, WORDS_Y, &machines);
    marks.group(0, "limit".to_owned())
}
