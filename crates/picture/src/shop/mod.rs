//! The shop's picture, styled by `static/shop.css`: the throughput limit, response times and tiers.

mod latency;
mod limit;
#[cfg(test)]
mod tests;
mod tiers;

use super::marks::Group;
use faultline_shop::Findings;
use faultline_text::Language;

/// The available width in pixels, and the language.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Room {
    pub width: f64,
    pub language: Language,
}

impl Room {
    fn is_wide(self) -> bool {
        self.width > 600.0
    }
}

/// Three stacked drawings. Their heights depend only on the width, so nothing moves when the design changes.
#[derive(Clone, Debug, PartialEq)]
pub struct Picture {
    pub height: f64,
    pub groups: Vec<Group>,
}

impl Picture {
    pub fn of(findings: &Findings, room: Room) -> Picture {
        let tiers_top = limit::HEIGHT + latency::height(room);
        let mut groups = vec![limit::draw(findings, room), latency::draw(findings, room, limit::HEIGHT)];
        groups.extend(tiers::draw(findings, room, tiers_top));
        Picture { height: tiers_top + tiers::height(room), groups }
    }
}

/// The picture's alternative text.
pub fn told(findings: &Findings, language: Language) -> String {
    let tiers = findings.outcome.iter().flat_map(|outcome| &outcome.tiers);
    let tiers = tiers.map(|usage| {
        let name = usage.tier.name();
        let warning = usage.saturation().warning();
        let text = format!("{} {}% {}", name.in_language(language), usage.percent(), warning.in_language(language));
        text.trim_end().to_owned()
    });
    let all: Vec<String> = limit::labels(findings, language).into_iter().flatten().chain(tiers).collect();
    all.join(if language == Language::English { ", " } else { "，" })
}
