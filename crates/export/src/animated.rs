//! The message flow as an SVG that plays once, without a script: a cover slides off the run and stops at each key step, whose
//! cards, panel and sentence are shown meanwhile. With reduced motion, or without support for animation, the last frame is shown.

use super::picture::{Laid, with_panel};
use super::{Export, too_long};
use faultline_picture::flow::camera::NIB_PX;
use faultline_picture::letters::wrapped;
use faultline_picture::pace::{PX_PER_SECOND, rest_ms};
use faultline_picture::path::written;
use faultline_picture::svg::{self, Extras, HEADS_RIGHT_PX, View};
use faultline_sim::trace::EventIndex;
use faultline_text::Text;
use std::fmt::Write;

/// More rests than this and nobody watches to the end.
const RESTS_MAX: usize = 120;
/// Sentences: their size, how far their lines stand apart, and their margin, in pixels.
pub(super) const SENTENCE_PX: f64 = 15.0;
const LINE_PX: f64 = 24.0;
const MARGIN_PX: f64 = 12.0;

/// What plays: where the pen is when, and what is said from when on. Times in milliseconds from the start.
pub(super) struct Play {
    /// In pixels from the start of the window, between which it moves evenly.
    pub pen: Vec<(f64, f64)>,
    pub sentences: Vec<(f64, Vec<String>)>,
    /// The events whose state is shown: before the first sentence, and with each.
    pub events: Vec<EventIndex>,
    pub lasting_ms: f64,
}

pub(super) fn write(export: &Export) -> Result<String, Text> {
    let laid = Laid::out(export)?;
    let (sheet, play, title) = (laid.sheet(export.run, export.language), Play::of(export, &laid)?, export.title());
    let view = laid.view(export.inks, &title, &export.address);
    let layout = with_panel(&sheet, &view);
    let (lanes, column) = (layout.lanes(), layout.column());
    let [left, top, wide, high] = [lanes.x, column.y, lanes.width, column.height].map(written);
    let mut over = format!(
        "<svg x=\"{left}\" y=\"{top}\" width=\"{wide}\" height=\"{high}\"><g class=\"cover\" transform=\"translate({wide} 0)\">\
         <rect class=\"ground\" width=\"{wide}\" height=\"{high}\"/><path class=\"edge\" d=\"M1 0V{high}\"/></g></svg>"
    );
    // The state of the last sentence is that of the picture itself.
    for (number, event) in play.events.iter().enumerate().take(play.sentences.len().max(1)) {
        let class = number.checked_sub(1).map_or("opening".to_owned(), |number| format!("said{number}"));
        let state = layout.state(&sheet, view.window.0, &export.run.scene(*event));
        let state: String = state.into_iter().map(|(_, svg)| svg).collect();
        over += &format!("<g class=\"said {class}\" opacity=\"0\">{state}</g>");
    }
    let extras = Extras { style: play.style(lanes.width), over, beneath: (play.sentences(), play.sentence_px()) };
    Ok(svg::write_in(&layout, &sheet, &View { extras, ..view }))
}

impl Play {
    pub fn of(export: &Export, laid: &Laid) -> Result<Play, Text> {
        let (run, part) = (export.run, laid.part);
        let sheet = laid.sheet(run, export.language);
        let zoom = sheet.geometry.zoom;
        let px = |event| (sheet.axis.px(run.trace.event(event).at) - laid.window.0) * zoom;
        let width = HEADS_RIGHT_PX + (laid.window.1 - laid.window.0) * zoom;
        let (mut at_ms, mut event) = (0.0, part.first);
        let mut play =
            Play { pen: vec![(0.0, px(event))], sentences: Vec::new(), events: vec![event], lasting_ms: 0.0 };
        while event < part.last {
            let rest = run.story().next_step(event).filter(|rest| *rest <= part.last);
            let reached = rest.unwrap_or(part.last);
            // The page's pen crosses the axis at this pace, however large the axis is drawn.
            at_ms += (px(reached) - px(event)) / zoom / PX_PER_SECOND * 1_000.0;
            play.pen.push((at_ms, px(reached)));
            if rest.is_some() {
                let sentence = run.scene(reached).narration;
                let sentence = sentence.in_language(export.language);
                play.sentences.push((at_ms, wrapped(sentence, width - 2.0 * MARGIN_PX, SENTENCE_PX)));
                play.events.push(reached);
                at_ms += rest_ms(run, reached, sentence);
                play.pen.push((at_ms, px(reached)));
            }
            if play.sentences.len() > RESTS_MAX {
                return Err(too_long("an animation", "动画", RESTS_MAX, "key steps", "个关键步骤"));
            }
            event = reached;
        }
        // The paper that is left slides off.
        let left = (laid.window.1 - laid.window.0) * zoom - px(event);
        play.lasting_ms = at_ms + left / zoom / PX_PER_SECOND * 1_000.0;
        Ok(play)
    }

    /// How high the place of the sentences is, in pixels.
    pub fn sentence_px(&self) -> f64 {
        let lines = self.sentences.iter().map(|(_, lines)| lines.len()).max().unwrap_or(0);
        2.0 * MARGIN_PX + lines as f64 * LINE_PX
    }

    fn style(&self, width: f64) -> String {
        let mut style = String::from("@keyframes said{from,to{opacity:1}}@keyframes unsaid{from,to{opacity:0}}\n");
        let seconds = |ms: f64| format!("{:.2}s", ms / 1_000.0);
        let percent = |ms: f64| format!("{:.3}%", 100.0 * ms / self.lasting_ms.max(1.0));
        let slid = |px: f64| format!("transform:translateX({}px)", written((px + NIB_PX).min(width)));
        let mut rule = |arguments: std::fmt::Arguments| {
            style.write_fmt(arguments).expect("a string takes whatever is written");
        };
        rule(format_args!(".cover{{animation:slides {} linear}}\n@keyframes slides{{", seconds(self.lasting_ms)));
        for (at_ms, px) in &self.pen {
            rule(format_args!("{}{{{}}}", percent(*at_ms), slid(*px)));
        }
        rule(format_args!("100%{{transform:translateX({}px)}}}}\n", written(width)));
        let first_ms = self.sentences.first().map_or(self.lasting_ms, |(from, _)| *from);
        rule(format_args!(".opening{{animation:said {}}}\n", seconds(first_ms)));
        let ends = self.sentences.iter().skip(1).map(|(from, _)| Some(*from)).chain([None]);
        for (number, ((from, _), to)) in self.sentences.iter().zip(ends).enumerate() {
            match to {
                Some(to) => {
                    let (lasting, from) = (seconds(to - from), seconds(*from));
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
            // Who sees no animation reads the last one.
            let seen = u8::from(number + 1 == self.sentences.len());
            text.push_str(&format!("<g class=\"said said{number}\" font-size=\"{SENTENCE_PX}\" opacity=\"{seen}\">"));
            write_sentence(&mut text, lines, 0.0);
            text.push_str("</g>\n");
        }
        text
    }
}

/// Writes the lines of a sentence into a place for sentences that begins so far down.
pub(super) fn write_sentence(text: &mut String, lines: &[String], top: f64) {
    for (line, words) in lines.iter().enumerate() {
        let y = top + MARGIN_PX + SENTENCE_PX + line as f64 * LINE_PX;
        svg::words(text, "start", MARGIN_PX, y, words);
    }
}
