//! A ledger's conserved sum, as one line.

use super::canvas::{Canvas, STRONG};
use crate::flow::Area;
use crate::svg::{self, Style};
use faultline_sim::show::ConservedSum;
use faultline_text::{Text, say};

pub(super) const HEIGHT_PX: f64 = 28.0;

pub(super) fn draw(canvas: &mut Canvas, area: Area, sum: &ConservedSum) {
    let ConservedSum { name: Text { en, zh }, expected, now, in_progress, parts } = sum;
    let (class, verdict) = match (now == expected, in_progress) {
        (true, _) => ("idle", Text::new("conserved", "守恒")),
        (false, true) => ("waiting", say!("in progress, expected {expected}", "进行中，应为 {expected}")),
        (false, false) => ("wrong", say!("expected {expected}", "应为 {expected}")),
    };
    let terms = |name: fn(&Text) -> &str| {
        let terms: Vec<String> = parts.iter().map(|part| format!("{} {}", name(&part.name), part.amount)).collect();
        if terms.is_empty() { String::new() } else { terms.join(" + ") + " = " }
    };
    let terms_zh = terms(|name| &name.zh);
    let terms = terms(|name| &name.en);
    let wordings = [say!("{en}: {terms}{now}", "{zh}：{terms_zh}{now}"), say!("{en}: {now}", "{zh}：{now}")];
    let pill_px = canvas.width(Style::PILL, &verdict) + 14.0;
    let room = area.width - pill_px - 32.0;
    let unnamed = say!("Total: {now}", "总和：{now}");
    let total = wordings.iter().find(|wording| canvas.width(STRONG, wording) <= room).unwrap_or(&unnamed);
    canvas.say(STRONG, (12.0, 18.0), total, room);
    let pill = Area { x: 20.0 + canvas.width(STRONG, total).min(room), y: 5.0, width: pill_px, height: 18.0 };
    svg::rect(&mut canvas.svg, &format!("pill {class}"), pill, 9.0);
    let style = Style { class: &format!("status middle {class}"), ..Style::PILL };
    canvas.say(style, (pill.x + pill_px / 2.0, 18.0), &verdict, pill_px);
}
