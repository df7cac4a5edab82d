//! An animation as SVG with CSS keyframes, which play inside an `<img>`. The elements' own attributes describe one
//! frame, which is shown with reduced motion and by programs that do not animate.

use super::animation::{Animation, FRAME_MS, Placement};
use super::arcs::DASH;
use crate::live::Key;
use crate::path::written;
use faultline_sim::sorted::sort_by_key;

/// How far an interpolated position may be from the real one.
const TOLERANCE_PX: f64 = 1.5;

/// A frame's index, and a placement in it.
type Sample = (usize, Placement);

/// One element. Sprites that look the same take turns in it, such as the heartbeats to one follower.
struct Track {
    /// Never empty, and in ascending order.
    samples: Vec<Sample>,
}

/// Converts frames to keyframe selectors.
struct Clock {
    frames: usize,
    length_ms: f64,
}

impl Animation<'_> {
    /// A file that holds its last frame for a while, and then repeats.
    pub fn write(&self, still_frame: usize, hold_ms: f64) -> String {
        let frames = self.frames.len();
        let clock = Clock { frames, length_ms: frames as f64 * FRAME_MS + hold_ms };
        let mut style = format!(
            "g[style]{{animation-duration:{}ms;animation-timing-function:step-end,linear;animation-iteration-count:infinite}}\n\
             @media (prefers-reduced-motion:reduce){{g[style]{{animation:none!important}}}}\n",
            clock.length_ms
        );

        let mut elements = String::new();
        for (index, track) in self.tracks().iter().enumerate() {
            let mut names = format!("v{index}");
            style += &format!("@keyframes v{index}{{{}}}\n", track.visibility(&clock));
            if track.moves() {
                names += &format!(",m{index}");
                style += &format!("@keyframes m{index}{{{}}}\n", track.motion(&clock));
            }

            let svg = &self.drawings[track.first().drawing].svg;
            elements += &format!("\n<g style=\"animation-name:{names}\"{}>{svg}</g>", track.attributes(still_frame));
        }
        self.figure.write(self.height, &elements, &style)
    }

    /// From back to front.
    fn tracks(&self) -> Vec<Track> {
        let mut by_drawing: Vec<Vec<Track>> = self.drawings.iter().map(|_| Vec::new()).collect();
        for (frame, placements) in self.frames.iter().enumerate() {
            for placement in placements {
                let sample = (frame, *placement);
                let tracks = &mut by_drawing[placement.drawing];
                let candidates = tracks.iter_mut().filter(|track| track.accepts(sample));
                match candidates.max_by_key(|track| track.last().0) {
                    Some(track) => track.samples.push(sample),
                    None => tracks.push(Track { samples: vec![sample] }),
                }
            }
        }

        let mut tracks: Vec<Track> = by_drawing.into_iter().flatten().collect();
        sort_by_key(&mut tracks, |track| layer(track.first().key));
        tracks
    }
}

fn layer(key: Option<Key>) -> u8 {
    match key {
        None | Some(Key::Subject | Key::Zones) => 0,
        Some(Key::Item(_)) => 1,
        Some(Key::Message(_)) => 3,
        Some(Key::Node(_)) => 4,
        Some(Key::Arcs | Key::TimeLeft(_) | Key::Queue(_)) => 5,
        Some(Key::Queued(..)) => 6,
        Some(Key::Routes) => 1,
        Some(_) => 2,
    }
}

impl Track {
    fn first(&self) -> Placement {
        self.samples[0].1
    }

    fn last(&self) -> Sample {
        self.samples[self.samples.len() - 1]
    }

    fn is_arc(&self) -> bool {
        self.first().key == Some(Key::Arcs)
    }

    /// Another sprite must wait for one hidden frame, in which the element moves to its position.
    fn accepts(&self, (frame, placement): Sample) -> bool {
        let (last_frame, last) = self.last();
        let is_free = last_frame + usize::from((last.key, last.is_own) != (placement.key, placement.is_own)) < frame;
        is_free && (!self.is_arc() || last.at == placement.at)
    }

    fn moves(&self) -> bool {
        self.is_arc() || self.samples.iter().any(|(_, placement)| placement.at != self.first().at)
    }

    /// The runs of consecutive frames in which it is visible.
    fn appearances(&self) -> impl Iterator<Item = &[Sample]> {
        self.samples.chunk_by(|one, next| one.0 + 1 == next.0)
    }

    fn attributes(&self, frame: usize) -> String {
        let shown = self.samples.iter().find(|sample| sample.0 == frame);
        let Placement { at, share, .. } = shown.map_or(self.first(), |sample| sample.1);

        let mut text = format!(" transform=\"translate({} {})\"", written(at.x), written(at.y));
        if self.is_arc() {
            text += &format!(" stroke-dasharray=\"{DASH}\" stroke-dashoffset=\"{}\"", dash_offset(share));
        }
        if shown.is_none() {
            text += " opacity=\"0\"";
        }
        text
    }

    fn visibility(&self, clock: &Clock) -> String {
        let mut shown = Vec::new();
        // Of two keyframes at the start, the later one applies.
        let mut hidden = vec![clock.percent(0)];
        for samples in self.appearances() {
            shown.push(clock.percent(samples[0].0));
            hidden.push(clock.percent(samples[0].0 + samples.len()));
        }
        format!("{}{{opacity:0}}{}{{opacity:1}}", hidden.join(","), shown.join(","))
    }

    fn motion(&self, clock: &Clock) -> String {
        // Messages travel the same routes again and again, so equal keyframes share a rule.
        let mut rules: Vec<(String, String)> = Vec::new();
        for (frame, Placement { at, share, .. }) in self.appearances().flat_map(keyframes) {
            let declaration = if self.is_arc() {
                format!("stroke-dashoffset:{}px", dash_offset(share))
            } else {
                format!("transform:translate({}px,{}px)", written(at.x.round()), written(at.y.round()))
            };
            match rules.iter_mut().find(|(_, known)| *known == declaration) {
                Some((selectors, _)) => *selectors += &format!(",{}", clock.percent(frame)),
                None => rules.push((clock.percent(frame), declaration)),
            }
        }
        rules.into_iter().map(|(selectors, declaration)| selectors + "{" + &declaration + "}").collect()
    }
}

fn dash_offset(share: f64) -> String {
    written((DASH * (1.0 - share)).round())
}

/// The samples from which the others can be interpolated. The last is repeated, so that it stays until it is hidden.
fn keyframes(samples: &[Sample]) -> Vec<Sample> {
    let mut kept = Vec::new();
    let mut rest = samples;
    while let [first, _, ..] = rest {
        kept.push(*first);
        let end = (2..rest.len()).take_while(|end| is_linear(&rest[..=*end])).last();
        rest = &rest[end.unwrap_or(1)..];
    }

    kept.extend(rest.iter().flat_map(|&(frame, last)| [(frame, last), (frame + 1, last)]));
    kept
}

fn is_linear(samples: &[Sample]) -> bool {
    let [(start, from), between @ .., (end, to)] = samples else { return true };
    between.iter().all(|(frame, real)| {
        let progress = (frame - start) as f64 / (end - start) as f64;
        let share = from.share + (to.share - from.share) * progress;
        (from.at.towards(to.at, progress) - real.at).length() + DASH * (share - real.share).abs() <= TOLERANCE_PX
    })
}

impl Clock {
    /// The start of a frame. The last frame lasts until the end.
    fn percent(&self, frame: usize) -> String {
        let share = if frame < self.frames { frame as f64 * FRAME_MS / self.length_ms } else { 1.0 };
        format!("{}%", (share * 10_000.0).round() / 100.0)
    }
}
