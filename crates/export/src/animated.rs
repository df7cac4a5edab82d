//! The message flow as an animated SVG that plays once, without a script. A cover slides off the run and pauses at each
//! key step to show its cards, panel and narration. With reduced motion or no animation support, it shows the last
//! frame.

use super::picture::{Framing, with_panel};
use super::{Export, too_long};
use faultline_picture::flow::camera::NIB_PX;
use faultline_picture::pace::{PX_PER_SECOND, rest_ms};
use faultline_picture::path::written;
use faultline_picture::svg::{self, Extras, HEADS_RIGHT_PX, View};
use faultline_picture::text_metrics::wrapped;
use faultline_sim::trace::EventIndex;
use faultline_text::Text;
use std::fmt::Write;

/// The most key steps in an animation.
const STEPS_MAX: usize = 120;
/// An animation cannot be paused or skipped, so it is brisker than the page: the longest move between key steps, and the
/// longest pause at one, in milliseconds.
const TRAVEL_MS_MAX: f64 = 500.0;
const PAUSE_MS_MAX: f64 = 1_800.0;
/// The narration's font size, line height and margin, in pixels.
pub(super) const SENTENCE_PX: f64 = 15.0;
const LINE_PX: f64 = 24.0;
const MARGIN_PX: f64 = 12.0;

/// The playback timeline: playhead positions and narration. Times are in milliseconds from the start.
pub(super) struct Timeline {
    /// Keyframes of (time, pixels from the start of the window), interpolated linearly.
    pub playhead: Vec<(f64, f64)>,
    pub sentences: Vec<(f64, Vec<String>)>,
    /// The events whose state is shown: before the first sentence, and with each.
    pub events: Vec<EventIndex>,
    pub duration_ms: f64,
}

pub(super) fn write(export: &Export) -> Result<String, Text> {
    let framing = Framing::for_export(export)?;
    let flow = framing.flow(&export.run, export.language);
    let play = Timeline::of(export, &framing)?;
    let title = export.title();
    let view = framing.view(export.colour_scheme, &title, &export.address);
    let layout = with_panel(&flow, &view);
    let lanes = layout.lanes();
    let column = layout.column();
    let [left, top, wide, high] = [lanes.x, column.y, lanes.width, column.height].map(written);
    let mut over = format!(
        "<svg x=\"{left}\" y=\"{top}\" width=\"{wide}\" height=\"{high}\"><g class=\"cover\" transform=\"translate({wide} 0)\">\
         <rect class=\"ground\" width=\"{wide}\" height=\"{high}\"/><path class=\"edge\" d=\"M1 0V{high}\"/></g></svg>"
    );
    // The state of the last sentence is that of the picture itself.
    for (number, event) in play.events.iter().enumerate().take(play.sentences.len().max(1)) {
        let class = number.checked_sub(1).map_or("opening".to_owned(), |number| format!("said{number}"));
        let state = layout.state(&flow, view.window.0, &export.run.scene(*event));
        let state: String = state.into_iter().map(|(_, svg)| svg).collect();
        over += &format!("<g class=\"said {class}\" opacity=\"0\">{state}</g>");
    }
    let extras = Extras { style: play.style(lanes.width), over, beneath: (play.sentences(), play.sentence_px()) };
    Ok(svg::write_above(&layout, &flow, &View { extras, ..view }, &export.footer(layout.size().0)))
}

impl Timeline {
    pub fn of(export: &Export, framing: &Framing) -> Result<Timeline, Text> {
        let run = &*export.run;
        let range = framing.range;
        let flow = framing.flow(run, export.language);
        let zoom = flow.geometry.zoom;
        let px = |event| (flow.axis.px(run.trace.event(event).at) - framing.window.0) * zoom;
        let width = HEADS_RIGHT_PX + (framing.window.1 - framing.window.0) * zoom;
        let travel_ms = |px: f64| (px / zoom / PX_PER_SECOND * 1_000.0).min(TRAVEL_MS_MAX);
        let mut at_ms = 0.0;
        let mut event = range.first;
        let mut play =
            Timeline { playhead: vec![(0.0, px(event))], sentences: Vec::new(), events: vec![event], duration_ms: 0.0 };
        while event < range.last {
            let rest = run.story().next_step(event).filter(|rest| *rest <= range.last);
            let reached = rest.unwrap_or(range.last);
            at_ms += travel_ms(px(reached) - px(event));
            play.playhead.push((at_ms, px(reached)));
            if rest.is_some() {
                let sentence = run.scene(reached).narration;
                let sentence = sentence.in_language(export.language);
                play.sentences.push((at_ms, wrapped(sentence, width - 2.0 * MARGIN_PX, SENTENCE_PX)));
                play.events.push(reached);
                at_ms += rest_ms(run, reached, sentence).min(PAUSE_MS_MAX);
                play.playhead.push((at_ms, px(reached)));
            }
            if play.sentences.len() > STEPS_MAX {
                return Err(too_long("an animation", "动画", STEPS_MAX, "key steps", "个关键步骤"));
            }
            event = reached;
        }
        // Reveal the rest of the canvas.
        let left = (framing.window.1 - framing.window.0) * zoom - px(event);
        play.duration_ms = at_ms + travel_ms(left);
        Ok(play)
    }

    /// The height of the narration area, in pixels.
    pub(crate) fn sentence_px(&self) -> f64 {
        let lines = self.sentences.iter().map(|(_, lines)| lines.len()).max().unwrap_or(0);
        2.0 * MARGIN_PX + lines as f64 * LINE_PX
    }

    fn style(&self, width: f64) -> String {
        let mut style = String::from("@keyframes said{from,to{opacity:1}}@keyframes unsaid{from,to{opacity:0}}\n");
        let seconds = |ms: f64| format!("{:.2}s", ms / 1_000.0);
        let percent = |ms: f64| format!("{:.3}%", 100.0 * ms / self.duration_ms.max(1.0));
        let slid = |px: f64| format!("transform:translateX({}px)", written((px + NIB_PX).min(width)));
        let mut rule = |arguments: std::fmt::Arguments| {
            style.write_fmt(arguments).expect("writing to a String cannot fail");
        };
        rule(format_args!(".cover{{animation:slides {} linear}}\n@keyframes slides{{", seconds(self.duration_ms)));
        for (at_ms, px) in &self.playhead {
            rule(format_args!("{}{{{}}}", percent(*at_ms), slid(*px)));
        }
        rule(format_args!("100%{{transform:translateX({}px)}}}}\n", written(width)));
        let first_ms = self.sentences.first().map_or(self.duration_ms, |(from, _)| *from);
        rule(format_args!(".opening{{animation:said {}}}\n", seconds(first_ms)));
        let ends = self.sentences.iter().skip(1).map(|(from, _)| Some(*from)).chain([None]);
        for (number, ((from, _), to)) in self.sentences.iter().zip(ends).enumerate() {
            match to {
                Some(to) => {
                    let lasting = seconds(to - from);
                    let from = seconds(*from);
                    rule(format_args!(".said{number}{{animation:said {lasting} {from}}}\n"));
                }
                None => rule(format_args!(".said{number}{{animation:unsaid {}}}\n", seconds(*from))),
            }
        }
        rule(format_args!("@media (prefers-reduced-motion:reduce){{.cover,.said{{animation:none}}}}\n"));
        style
    }

    fn sentences(&self) -> String {
        let mut text = String::new();
        for (number, (_, lines)) in self.sentences.iter().enumerate() {
            // Without animation, only the last sentence is visible.
            let seen = u8::from(number + 1 == self.sentences.len());
            text.push_str(&format!("<g class=\"said said{number}\" font-size=\"{SENTENCE_PX}\" opacity=\"{seen}\">"));
            write_sentence(&mut text, lines, 0.0);
            text.push_str("</g>\n");
        }
        text
    }
}

/// Writes a wrapped sentence into a narration area that starts at `top`.
pub(super) fn write_sentence(text: &mut String, lines: &[String], top: f64) {
    for (line, words) in lines.iter().enumerate() {
        let y = top + MARGIN_PX + SENTENCE_PX + line as f64 * LINE_PX;
        svg::words(text, "start", MARGIN_PX, y, words);
    }
}
