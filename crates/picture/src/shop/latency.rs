//! The response-time strip: one bar per sampled request over ten seconds, with a violation marker at the first timeout.

use super::Room;
use crate::marks::{Group, Marks};
use crate::text_metrics;
use faultline_shop::{BUYERS, Findings, LASTS, Load, Outcome, SALE_BEGINS, SALE_LASTS, SLOTS, Wait};
use faultline_sim::time::Span;
use faultline_text::Text;
use faultline_text::grouped;
use faultline_text::say;

const CAPTION: f64 = 20.0;
/// How far the baseline drops after the marker.
const DROP: f64 = 6.0;

fn tallest(room: Room) -> f64 {
    if room.is_wide() { 112.0 } else { 60.0 }
}

pub fn height(room: Room) -> f64 {
    CAPTION + tallest(room) + 2.0 * DROP
}

struct Strip {
    room: Room,
    base: f64,
    marks: Marks,
}

impl Strip {
    fn x(&self, micros: u64) -> f64 {
        self.room.width * (micros as f64 / LASTS.as_micros() as f64).min(1.0)
    }

    fn label(&mut self, class: &'static str, x: f64, y: f64, text: &Text) {
        self.marks.words(class, x, y, text.in_language(self.room.language));
    }

    fn bars(&mut self, outcome: &Outcome, timeout: Span, marker_x: f64) {
        let width = self.room.width;
        let base = self.base;
        let tallest = tallest(self.room);
        for (class, timed_out) in [("waited", false), ("left", true)] {
            self.marks.path(class, |path| {
                for (slot, wait) in outcome.sample.iter().enumerate() {
                    let share = match wait {
                        Some(Wait::Answered(wait)) if !timed_out => {
                            wait.as_micros() as f64 / timeout.as_micros() as f64
                        }
                        Some(Wait::GaveUp) if timed_out => 1.0,
                        _ => continue,
                    };
                    let x = ((slot as f64 + 0.5) * width / SLOTS as f64).floor() + 0.5;
                    let foot = if x > marker_x { base + DROP } else { base };
                    path.stroke((x, foot), (x, foot - (share * tallest).max(1.5)));
                }
            });
        }
    }

    fn vertical_line(&mut self, class: &'static str, x: f64) {
        let top = self.base - tallest(self.room);
        let foot = self.base + 2.0 * DROP;
        self.marks.path(class, |path| {
            path.stroke((x, top), (x, foot));
        });
    }

    /// Labels the marker on the side that has room.
    fn label_marker(&mut self, x: f64, micros: u64) {
        let seconds = micros / 1_000_000;
        let tenth = micros / 100_000 % 10;
        let text = say!("first request timeout: {seconds}.{tenth} s", "首次请求超时：第 {seconds}.{tenth} 秒");
        let wide = text_metrics::width(text.in_language(self.room.language)) * 1.1;
        let from =
            if x > self.room.width / 2.0 { (x - 6.0 - wide).max(0.0) } else { (x + 8.0).min(self.room.width - wide) };
        self.label("cased bad", from, self.base - tallest(self.room) / 2.0, &text);
    }
}

pub fn draw(findings: &Findings, room: Room, top: f64) -> Group {
    let width = room.width;
    let base = top + CAPTION + tallest(room);
    let mut strip = Strip { room, base, marks: Marks::default() };
    let seconds = findings.design.assumptions.timeout;
    let caption = if room.is_wide() {
        Text::new(
            "Response times in a 10 s window: one bar per sampled request",
            "10 秒内的响应时间，每根竖线是一个抽样请求",
        )
    } else {
        Text::new("Response times over 10 s", "10 秒内各请求的响应时间")
    };
    strip.label("muted", 0.0, top + 13.0, &caption);
    strip.label("muted end", width, top + 13.0, &say!("max: {seconds} s (timeout)", "上限：{seconds} 秒（超时）"));
    let first_timeout = findings.outcome.as_ref().and_then(|outcome| outcome.first_gave_up);
    let marker_x = first_timeout.map_or(width, |at| strip.x(at.as_micros()));
    strip.marks.path("ground", |path| {
        path.stroke((0.0, base + 0.5), (marker_x, base + 0.5))
            .stroke((marker_x, base + DROP + 0.5), (width, base + DROP + 0.5));
    });
    if let Some(outcome) = &findings.outcome {
        strip.bars(outcome, Span::seconds(seconds.into()), marker_x);
        if let Some(now) = outcome.in_progress {
            strip.vertical_line("writing", strip.x(now.as_micros()));
        }
    }
    if findings.design.load == Load::Sale {
        let from = strip.x(SALE_BEGINS.as_micros());
        let to = strip.x((SALE_BEGINS + SALE_LASTS).as_micros());
        strip.marks.path("sale", |path| {
            path.stroke((from, base + DROP + 3.5), (to, base + DROP + 3.5));
        });
        let buyers = grouped(BUYERS.into());
        strip.label("cased end", from - 6.0, base - 8.0, &say!("{buyers}", "万人抢购"));
    }
    if let Some(at) = first_timeout {
        strip.vertical_line("torn", marker_x);
        strip.label_marker(marker_x, at.as_micros());
    } else if let Some(usage) = findings.bottleneck().filter(|_| findings.design.load != Load::Sale) {
        // The backlog grows by the offered load beyond the capacity.
        let after = u64::from(seconds) * usage.capacity / (usage.offered_total() - usage.capacity);
        let after = after.max(LASTS.as_micros() / 1_000_000);
        let text = say!("requests will start timing out after about {after} s", "约 {after} 秒后请求开始超时");
        strip.label("cased waits end", width, base - tallest(room) + 13.0, &text);
    }
    strip.marks.group(1, "customers".to_owned())
}
