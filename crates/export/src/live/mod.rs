//! Exports of Live: which moment a still shows, and which part of the run an animation plays.

#[cfg(test)]
mod tests;

use super::too_long;
use crate::{Export, WIDTH_PX};
use faultline_figure::ShownRun;
use faultline_figure::live::{Guide, Pace, Played, Twin, horizon, violations};
use faultline_picture::live::figure::{Animation, FRAME_MS, Figure, Sheet};
use faultline_sim::sorted::sort_by;
use faultline_sim::time::Instant;
use faultline_sim::trace::{Ending, EventIndex};
use faultline_text::Text;

/// The playback time before the first input, and after the last new event.
const LEAD_MS: f64 = 1_500.0;
/// A system in which nothing new happens still plays this long.
const LENGTH_MS_MIN: f64 = 6_000.0;
/// A longer animation is sped up, by at most this factor.
const LENGTH_MS_MAX: f64 = 40_000.0;
const SPEED_MAX: f64 = 4.0;
const HOLD_MS: f64 = 3_000.0;
/// A GIF's frames without its first and its last. They last for 9 s.
const GIF_FRAMES_MAX: usize = 180;
const OPENING_FRAMES: usize = 20;
/// In a GIF, a time without events takes at most this long. A message's flight is shorter.
const IDLE_MS_MAX: f64 = 1_200.0;
const MEGABYTES_MAX: usize = 2;

/// The run of the first try, if the link opens in that with other settings than its own.
fn opening(export: &Export) -> Option<ShownRun> {
    let run = &*export.run;
    let first = Guide::opening(run).filter(|_| export.link.at.is_none() && export.link.play.is_none())?;
    let is_elsewhere = !first.leads(run) && first.is_at_start_of(run) && Played::of(run, true).is_none();
    is_elsewhere.then(|| ShownRun::of(first.scenario))
}

/// Positions are those of its pace.
pub(super) struct Live<'a> {
    export: &'a Export<'a>,
    /// As on the page, a sandbox keeps running beyond its link's horizon.
    continued: Option<ShownRun>,
    played: Option<Played>,
    twin: Option<Twin>,
    pace: Pace,
    title: String,
}

impl<'a> Live<'a> {
    pub fn of(export: &'a Export<'a>) -> Live<'a> {
        Live::with(export, false)
    }

    /// A run that is at the beginning of a try plays all of it.
    pub fn moving(export: &'a Export<'a>) -> Live<'a> {
        Live::with(export, true)
    }

    fn with(export: &'a Export<'a>, is_moving: bool) -> Live<'a> {
        let opening = opening(export);
        let run = opening.as_ref().unwrap_or(&export.run);
        let can_continue = run.scenario.values.is_sandbox() && run.ending == Ending::Horizon;
        let paused_at = export.link.at.map(|at| at.instant);
        let latest = paused_at.max(export.link.play.and_then(|range| range.to)).unwrap_or(Instant::START);
        let continued = can_continue.then(|| horizon::run_beyond(run.scenario.clone(), latest));
        let continued = continued.filter(|continued| continued.len() > run.len());

        let played = Played::of(run, is_moving && export.link.play.is_none());
        let shown = played.as_ref().map(|played| &played.run).or(continued.as_ref()).unwrap_or(run);
        // A still of the opening has the first try's second run too.
        let first = Guide::opening(shown).filter(|first| first.leads(shown));
        let twin = Twin::of(shown, played.as_ref().map(|played| &played.guide).or(first.as_ref()));
        let own = Pace::of(shown);
        let pace = twin.as_ref().map_or(own.clone(), |twin| own.beside(&Pace::of(&twin.run)));
        Live { export, continued: continued.or(opening), played, twin, pace, title: export.title() }
    }

    pub fn still(&self, width: f64) -> String {
        let position_ms = self.still_ms();
        let trace = &self.run().trace;
        let figure = self.figure(width);
        let at = self.export.link.at.unwrap_or_else(|| figure.instant_at(position_ms).into());
        figure.still(at.event(trace), position_ms)
    }

    pub(crate) fn animated(&self) -> Result<String, Text> {
        let positions_ms = self.positions_ms()?;
        let still_ms = self.still_ms();
        let still_frame = positions_ms.partition_point(|it| *it < still_ms).min(positions_ms.len() - 1);

        let svg = Animation::of(&self.figure(self.export.width(WIDTH_PX)), &positions_ms).write(still_frame, HOLD_MS);
        if svg.len() > MEGABYTES_MAX * 1_000_000 {
            return Err(too_long("an animation", "动画", MEGABYTES_MAX, "MB", "MB"));
        }
        Ok(svg)
    }

    /// The frames of a GIF, and the index of the one that makes sense alone.
    pub fn sheet(&self) -> Result<(Sheet, usize), Text> {
        let positions_ms = self.brief_positions_ms()?;
        let still_ms = self.still_ms();
        let still_frame = positions_ms.partition_point(|it| *it < still_ms).min(positions_ms.len() - 1);
        Ok((Animation::of(&self.figure(self.export.width(WIDTH_PX)), &positions_ms).into_sheet(), still_frame))
    }

    /// Hurries through the times in which nothing happens, and then plays the rest as fast as it must.
    fn brief_positions_ms(&self) -> Result<Vec<f64>, Text> {
        let (start_ms, end_ms) = self.range_ms()?;
        let runs = [Some(self.run()), self.twin.as_ref().map(|twin| &twin.run)];
        let events = runs.into_iter().flatten().flat_map(|run| (0..run.len()).map(|event| run.trace.event(event).at));
        let mut marks: Vec<f64> = events.map(|at| self.pace.position_of(at).clamp(start_ms, end_ms)).collect();
        marks.extend([start_ms, end_ms]);
        sort_by(&mut marks, f64::total_cmp);
        marks.dedup();

        let kept_ms = |gap: &[f64]| (gap[1] - gap[0]).min(IDLE_MS_MAX);
        let step_ms = (marks.windows(2).map(kept_ms).sum::<f64>() / GIF_FRAMES_MAX as f64).max(FRAME_MS);
        // A try may begin with an input, and what that changes must have been seen before.
        let mut positions_ms = vec![start_ms; if self.played.is_some() { OPENING_FRAMES } else { 0 }];
        let mut next_ms = 0.0;
        for gap in marks.windows(2) {
            while next_ms < kept_ms(gap) {
                positions_ms.push(gap[0] + (gap[1] - gap[0]) * next_ms / kept_ms(gap));
                next_ms += step_ms;
            }
            next_ms -= kept_ms(gap);
        }
        positions_ms.push(end_ms);
        Ok(positions_ms)
    }

    fn run(&self) -> &ShownRun {
        self.played.as_ref().map(|played| &played.run).or(self.continued.as_ref()).unwrap_or(&self.export.run)
    }

    fn figure(&self, width: f64) -> Figure<'_> {
        let mut figure = Figure::of(self.run(), &self.pace, self.export.language, width);
        figure.played = self.played.as_ref();
        figure.twin = self.twin.as_ref();
        figure.colour_scheme = self.export.colour_scheme;
        figure.title = &self.title;
        figure.address = &self.export.address;
        figure.footer = self.export.footer(width);
        figure
    }

    fn position_of(&self, event: EventIndex) -> f64 {
        self.pace.position_of(self.run().trace.event(event).at)
    }

    fn decisive(&self) -> EventIndex {
        if self.run().scenario.values.is_sandbox() {
            violations(self.run()).map(|(at, _)| at).min().unwrap_or(self.pace.last_novelty())
        } else {
            self.run().story().decisive
        }
    }

    fn still_ms(&self) -> f64 {
        let Some(at) = self.export.link.at else {
            if self.played.is_some() {
                return self.end_ms();
            }
            return self.pace.midpoint(self.position_of(self.decisive()).max(self.start_ms()).min(self.end_ms()));
        };

        // At the instant of an event, its messages still cover their sender. But no time passes before the instant's last event.
        let trace = &self.run().trace;
        let position_ms = self.pace.position_of(at.instant);
        let last = trace.event_at(at.instant);
        let ends_instant = at.event(trace) == last && trace.event(last).at == at.instant;
        if ends_instant { self.pace.midpoint(position_ms) } else { position_ms }
    }

    fn start_ms(&self) -> f64 {
        if let Some(from) = self.export.link.play.and_then(|range| range.from) {
            return self.pace.position_of(from);
        }
        if !self.run().scenario.values.is_sandbox() {
            return 0.0;
        }

        let trace = &self.run().trace;
        let warmed_up = self.run().warmed_up();
        let inputs = trace.injected.iter().flatten().map(|step| trace.steps[*step as usize].at);
        let first = inputs.filter(|at| *at >= warmed_up).min().filter(|_| self.export.link.play.is_none());
        first.map_or(0.0, |at| self.pace.position_of(at) - LEAD_MS).max(self.pace.position_of(warmed_up))
    }

    fn end_ms(&self) -> f64 {
        if let Some(to) = self.export.link.play.and_then(|range| range.to) {
            return self.pace.position_of(to);
        }

        if let Some(played) = &self.played {
            return self.pace.position_of(played.end());
        }

        let settled_ms = self.position_of(self.pace.last_novelty().max(self.decisive())) + LEAD_MS;
        self.pace.midpoint(settled_ms.max(self.start_ms() + LENGTH_MS_MIN))
    }

    fn range_ms(&self) -> Result<(f64, f64), Text> {
        let end_ms = self.end_ms();
        let start_ms = self.start_ms().min(end_ms);
        if end_ms - start_ms > SPEED_MAX * LENGTH_MS_MAX {
            let seconds = (SPEED_MAX * LENGTH_MS_MAX / 1_000.0) as usize;
            return Err(too_long("an animation", "动画", seconds, "seconds of playback", "秒的播放内容"));
        }
        Ok((start_ms, end_ms))
    }

    /// The position of each frame. There is at least one.
    fn positions_ms(&self) -> Result<Vec<f64>, Text> {
        let (start_ms, end_ms) = self.range_ms()?;
        let speed = ((end_ms - start_ms) / LENGTH_MS_MAX).max(1.0);
        let positions_ms = (0u32..).map(|frame| start_ms + f64::from(frame) * FRAME_MS * speed);
        Ok(positions_ms.take_while(|position_ms| *position_ms < end_ms).chain([end_ms]).collect())
    }
}
