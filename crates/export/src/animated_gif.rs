//! GIF export, with the same timeline as the animated SVG. One sprite sheet is rendered, and every frame is composed
//! from it. The sheet has the timeline above all its sentences and states, the steps one by one, or the sprites of Live.

mod live;
mod schedule;

use super::animated::{SENTENCE_PX, Timeline, write_sentence};
use super::carrier::is_picture;
use super::live::Live;
use super::palette::{Colour, Palette};
use super::picture::{Framing, with_panel};
use super::{Export, too_long};
use faultline_picture::flow::Area;
use faultline_picture::flow::camera::NIB_PX;
use faultline_picture::layout::Animation;
use faultline_picture::live::figure::{FRAME_MS, Sheet};
use faultline_picture::svg::{self, ColourScheme, Extras, TOKENS, View};
use faultline_scenario::link::Picture;
use faultline_text::Text;
use faultline_text::say;
use gif::{AnyExtension, DisposalMethod, Encoder, Frame, Repeat};
use schedule::Shown;

/// The frame duration while the playhead moves, in milliseconds.
const STEP_MS: f64 = 80.0;
/// Of a timeline at its own pace, about two minutes. A longer one would be a blur.
const FRAMES_MAX: usize = 1_500;
/// The maximum width of a GIF.
const WIDTH_PX_MAX: f64 = 2_400.0;
/// The maximum area of the sprite sheet, which is the canvas limit on phones.
const PIXELS_MAX: f64 = 16_000_000.0;
/// The extension that holds a GIF's comment.
const COMMENT: AnyExtension = AnyExtension(0xFE);

/// A GIF that is laid out but not yet encoded.
pub struct GifLayout {
    sprite_sheet: String,
    width: u32,
    height: u32,
    /// How many rows at the bottom of the sheet belong below every frame.
    footer: usize,
    background: Colour,
    content: Content,
    schedule: Vec<Shown>,
    /// The bitmap's pixels for each of the sheet's, in one direction.
    scale: usize,
}

enum Content {
    Timeline(TimelineFrames),
    Live(Sheet),
    Steps(Box<Animation>),
}

struct TimelineFrames {
    /// In pixels: where the ruler begins, where the lanes end, and the height of each sentence.
    ruler: usize,
    lanes: usize,
    sentence: usize,
    /// The cards and the panel: before the first sentence, and with each.
    states: Vec<Vec<Patch>>,
    frames: Vec<GifFrame>,
    foreground: Colour,
}

/// A rectangle that a frame copies from the sprite sheet, in pixels.
struct Patch {
    from: (usize, usize),
    to: (usize, usize),
    size: (usize, usize),
}

/// Packs patches into rows below the picture.
struct Atlas {
    width: f64,
    /// Where the next patch goes, and where the lowest one ends.
    next: (f64, f64),
    bottom: f64,
    svg: String,
}

impl Atlas {
    /// Adds an area of some SVG, and returns its corner.
    fn add(&mut self, Area { x, y, width, height }: Area, svg: &str) -> (f64, f64) {
        let (left, top) = if self.next.0 + width > self.width { (0.0, self.bottom) } else { self.next };
        self.svg += &format!(
            "<svg x=\"{left}\" y=\"{top}\" width=\"{width}\" height=\"{height}\" viewBox=\"{x} {y} {width} {height}\">{svg}</svg>"
        );
        self.next = (left + width, top);
        self.bottom = self.bottom.max(top + height);
        (left, top)
    }
}

/// The contents of one frame.
#[derive(Clone, Copy, Debug, PartialEq)]
struct GifFrame {
    at_ms: f64,
    /// The x at which the part that is still hidden begins. `None` when the whole run is visible.
    hidden_from: Option<usize>,
    /// The index of the sentence shown.
    caption: Option<usize>,
}

impl GifLayout {
    /// Fails if the range is too long for a GIF.
    pub fn of(export: &Export) -> Result<GifLayout, Text> {
        let mut export = export.clone();
        if export.colour_scheme != ColourScheme::Dark {
            export.colour_scheme = ColourScheme::Light;
        }
        match export.figure().picture() {
            Picture::Live => GifLayout::of_live(&export),
            Picture::Timeline => GifLayout::of_timeline(&export),
            _ => GifLayout::of_steps(&export),
        }
    }

    fn of_steps(export: &Export) -> Result<GifLayout, Text> {
        let animation = export.animation();
        let (sprite_sheet, height) = animation.sprite_sheet(export.colour_scheme);
        let starts_ms: Vec<f64> = [0.0].into_iter().chain(animation.patches.iter().map(|patch| patch.at_ms)).collect();
        let width = animation.size().0;
        if width as f64 * height as f64 > PIXELS_MAX || animation.size().1 > usize::from(u16::MAX) {
            return Err(too_long("a GIF", " GIF ", PIXELS_MAX as usize, "pixels of sprites", "像素的图形"));
        }

        Ok(GifLayout {
            sprite_sheet,
            width: width as u32,
            height: height as u32,
            footer: 0,
            background: colour("surface", export.colour_scheme),
            schedule: schedule::of(&starts_ms, animation.patches.len()),
            scale: 1,
            content: Content::Steps(Box::new(animation)),
        })
    }

    fn of_live(export: &Export) -> Result<GifLayout, Text> {
        let (mut sheet, poster) = Live::moving(export).sheet()?;
        let starts_ms: Vec<f64> = (0..sheet.frames.len()).map(|frame| frame as f64 * FRAME_MS).collect();
        let (width, height) = sheet.size;
        if width as f64 * height as f64 > PIXELS_MAX {
            return Err(too_long("a GIF", " GIF ", PIXELS_MAX as usize, "pixels of sprites", "像素的图形"));
        }

        Ok(GifLayout {
            sprite_sheet: std::mem::take(&mut sheet.svg),
            width: width as u32,
            height: height as u32,
            footer: export.footer(sheet.frame_size.0 as f64).height as usize,
            background: colour("surface", export.colour_scheme),
            schedule: schedule::of(&starts_ms, poster),
            scale: 1,
            content: Content::Live(sheet),
        })
    }

    fn of_timeline(export: &Export) -> Result<GifLayout, Text> {
        let colour_scheme = export.colour_scheme;
        let framing = Framing::for_export(export)?;
        let sheet = framing.flow(&export.run, export.language);
        let timeline = Timeline::of(export, &framing)?;
        let title = export.title();
        let view = framing.view(colour_scheme, &title, &export.address);
        let layout = with_panel(&sheet, &view);
        let width = layout.size().0.round();
        let flow_px = layout.size().1;
        let title_px = view.title_px(width);
        let sentences_px = timeline.sentences.len() as f64 * timeline.sentence_px();
        let mut atlas = Atlas { width, next: (0.0, sentences_px), bottom: sentences_px, svg: String::new() };
        let mut states: Vec<Vec<Patch>> = timeline.events.iter().map(|_| Vec::new()).collect();
        let mut areas = Vec::new();
        for (index, event) in timeline.events.iter().enumerate() {
            let state = layout.state(&sheet, view.window.0, &export.run.scene(*event));
            areas.extend(state.into_iter().map(|(area, svg)| (index, area, svg)));
        }
        // Areas of one size share rows. Alternating them with panels as wide as the picture would give each its own.
        areas.sort_by(|(_, one, _), (_, other, _)| one.width.total_cmp(&other.width));
        for (index, area, svg) in areas {
            let area = Area { width: area.width.min(width), ..area };
            let (x, y) = atlas.add(area, &svg);
            let pixel = |x: f64, y: f64| (x as usize, y as usize);
            let from = pixel(x, title_px + flow_px + y);
            let to = pixel(area.x, title_px + area.y);
            states[index].push(Patch { from, to, size: pixel(area.width, area.height) });
        }
        let footer = export.footer(width);
        let height = title_px + flow_px + atlas.bottom + footer.height;
        let gif_frames = frames(&timeline, layout.lanes().x, width);
        if width > WIDTH_PX_MAX || width * height > PIXELS_MAX || gif_frames.len() > FRAMES_MAX {
            return Err(too_long("a GIF", " GIF ", FRAMES_MAX, "frames", "帧"));
        }
        let mut beneath = format!("<g font-size=\"{SENTENCE_PX}\">");
        for (number, (_, lines)) in timeline.sentences.iter().enumerate() {
            write_sentence(&mut beneath, lines, number as f64 * timeline.sentence_px());
        }
        let beneath = (beneath + "</g>" + &atlas.svg, atlas.bottom);
        let view = View { extras: Extras { beneath, ..Extras::default() }, ..view };
        Ok(GifLayout {
            sprite_sheet: svg::write_above(&layout, &sheet, &view, &footer),
            width: width as u32,
            height: height as u32,
            footer: footer.height as usize,
            background: colour("surface", colour_scheme),
            schedule: schedule::of(&Vec::from_iter(gif_frames.iter().map(|frame| frame.at_ms)), gif_frames.len() - 1),
            scale: 1,
            content: Content::Timeline(TimelineFrames {
                ruler: (title_px + layout.column().y) as usize,
                lanes: (title_px + flow_px) as usize,
                states,
                sentence: timeline.sentence_px() as usize,
                frames: gif_frames,
                foreground: colour("ink", colour_scheme),
            }),
        })
    }

    /// The sprite sheet to render, as SVG.
    pub fn sprite_sheet(&self) -> &str {
        &self.sprite_sheet
    }

    /// The number of frames.
    pub fn frames(&self) -> u32 {
        self.schedule.len() as u32
    }

    fn frame_size(&self) -> (usize, usize) {
        let (width, height) = match &self.content {
            Content::Timeline(timeline) => (self.width as usize, timeline.lanes + timeline.sentence),
            Content::Live(sheet) => sheet.frame_size,
            Content::Steps(animation) => animation.size(),
        };
        (width * self.scale, (height + self.footer) * self.scale)
    }

    /// Starts encoding from the sprite sheet's RGBA pixels, with straight alpha. They may have a multiple of its size,
    /// which the GIF then has too.
    pub fn cut(
        mut self,
        width: u32,
        height: u32,
        pixels: &[u8],
        address: &str,
        repeats: bool,
    ) -> Result<GifEncoder, Text> {
        let scale = width / self.width.max(1);
        self.scale = scale as usize;
        let fits = scale > 0
            && (width, height) == (self.width * scale, self.height * scale)
            && is_picture(width, height, pixels);
        if !fits {
            return Err(render_error());
        }
        let palette = match &self.content {
            Content::Timeline(timeline) => Palette::of(pixels, &[self.background, timeline.foreground]),
            Content::Live(_) => live::palette(pixels, self.background),
            Content::Steps(_) => Palette::of(pixels, &[self.background]),
        };
        let picture = match &self.content {
            Content::Timeline(_) | Content::Steps(_) => palette.indices(pixels),
            Content::Live(_) => pixels.to_vec(),
        };

        let mut footer = Vec::new();
        for row in pixels.chunks_exact(4 * width as usize).skip(height as usize - self.footer * self.scale) {
            footer.extend(palette.indices(&row[..4 * self.frame_size().0]));
        }

        let size = self.frame_size();
        let begin = || {
            let mut encoder = Encoder::new(Vec::new(), size.0 as u16, size.1 as u16, &palette.bytes())?;
            if repeats {
                encoder.set_repeat(Repeat::Infinite)?;
            }
            encoder.write_raw_extension(COMMENT, &[address.as_bytes()])?;
            Ok::<_, gif::EncodingError>(encoder)
        };
        let encoder = begin().map_err(|_| render_error())?;
        Ok(GifEncoder { gif_layout: self, picture, footer, palette, encoder, previous: Vec::new(), done: 0 })
    }
}

impl TimelineFrames {
    /// A frame as palette indices: 0 is the background, 1 the foreground.
    fn compose(&self, picture: &[u8], (width, scale): (usize, usize), frame: GifFrame) -> Vec<u8> {
        const BACKGROUND: u8 = 0;
        const FOREGROUND: u8 = 1;
        let mut current = picture[..width * self.lanes * scale].to_vec();
        if let Some(hidden_from) = frame.hidden_from.map(|x| x * scale).filter(|x| x + scale <= width) {
            for patch in &self.states[frame.caption.map_or(0, |caption| caption + 1)] {
                let [from, to, size] = [patch.from, patch.to, patch.size].map(|(x, y)| (x * scale, y * scale));
                for row in 0..size.1 {
                    let source = &picture[(from.1 + row) * width + from.0..][..size.0];
                    current[(to.1 + row) * width + to.0..][..size.0].copy_from_slice(source);
                }
            }
            for row in current.chunks_exact_mut(width).skip(self.ruler * scale) {
                row[hidden_from..][..scale].fill(FOREGROUND);
                row[hidden_from + scale..].fill(BACKGROUND);
            }
        }
        let place = width * self.sentence * scale;
        match frame.caption {
            Some(number) => current.extend(&picture[current.len() + number * place..][..place]),
            None => current.resize(current.len() + place, BACKGROUND),
        }
        current
    }
}

/// The first frame of a sheet, with so many of the patches below it.
fn compose_steps(animation: &Animation, sheet: &[u8], scale: usize, patches: usize) -> Vec<u8> {
    let (width, height) = animation.size();
    // The pixels of one row of the sheet.
    let width = width * scale * scale;
    let (first, mut rest) = sheet.split_at(width * height);
    let mut current = first.to_vec();
    for patch in &animation.patches[..patches] {
        let (pixels, below) = rest.split_at(width * patch.height);
        current[width * patch.top..][..pixels.len()].copy_from_slice(pixels);
        rest = below;
    }
    current
}

/// An incremental GIF encoder.
pub struct GifEncoder {
    gif_layout: GifLayout,
    /// The sprite sheet: RGBA for Live, and otherwise palette indices.
    picture: Vec<u8>,
    /// As palette indices.
    footer: Vec<u8>,
    palette: Palette,
    encoder: Encoder<Vec<u8>>,
    /// The previous frame.
    previous: Vec<u8>,
    done: usize,
}

impl GifEncoder {
    /// Encodes the next frame, and returns whether it was the last.
    pub fn advance(&mut self) -> Result<bool, Text> {
        let layout = &self.gif_layout;
        let Some(&Shown { frame, hundredths: delay }) = layout.schedule.get(self.done) else { return Ok(true) };

        let width = layout.frame_size().0;
        let mut current = match &layout.content {
            Content::Timeline(timeline) => {
                timeline.compose(&self.picture, (width, layout.scale), timeline.frames[frame])
            }
            Content::Live(sheet) => {
                self.palette.indices(&live::compose(sheet, (&self.picture, layout.scale), frame, layout.background))
            }
            Content::Steps(animation) => compose_steps(animation, &self.picture, layout.scale, frame),
        };
        current.extend(&self.footer);
        let mut frame = changed(&self.previous, &current, width);
        if let Content::Live(_) = layout.content {
            live::clear_unchanged(&mut frame, &self.previous, width);
        }

        let frame = Frame { delay, dispose: DisposalMethod::Keep, ..frame };
        self.encoder.write_frame(&frame).map_err(|_| render_error())?;
        self.previous = current;
        self.done += 1;
        Ok(self.done() == self.frames())
    }

    /// The number of frames encoded so far.
    pub fn done(&self) -> u32 {
        self.done as u32
    }

    /// The total number of frames.
    pub fn frames(&self) -> u32 {
        self.gif_layout.frames()
    }

    /// The GIF file.
    pub fn finish(self) -> Result<Vec<u8>, Text> {
        self.encoder.into_inner().map_err(|_| render_error())
    }
}

fn render_error() -> Text {
    say!("The browser could not render the image for the GIF", "浏览器未能绘制用于生成 GIF 的图片")
}

/// The value of a colour token.
fn colour(name: &str, colour_scheme: ColourScheme) -> Colour {
    let token = TOKENS.iter().find(|(own, ..)| *own == name);
    let hexadecimal =
        token.map_or("#000000", |(_, light, dark)| if colour_scheme == ColourScheme::Dark { dark } else { light });
    let value = u32::from_str_radix(&hexadecimal[1..], 16).unwrap_or_default();
    [(value >> 16) as u8, (value >> 8) as u8, value as u8]
}

/// The frames of a timeline whose lanes span `left` to `right`: one per playhead step, one per pause, and the last.
fn frames(timeline: &Timeline, left: f64, right: f64) -> Vec<GifFrame> {
    let along = right - left;
    let mut frames: Vec<GifFrame> = Vec::new();
    let caption = |at_ms: f64| timeline.sentences.partition_point(|(from, _)| *from <= at_ms).checked_sub(1);
    let mut add = |at_ms: f64, px: f64| {
        let hidden_from = left + (px + NIB_PX).min(along - 1.0).max(0.0);
        frames.push(GifFrame { at_ms, hidden_from: Some(hidden_from.round() as usize), caption: caption(at_ms) });
    };
    let end = (timeline.duration_ms, along);
    let stops: Vec<(f64, f64)> = timeline.playhead.iter().copied().chain([end]).collect();
    for pair in stops.windows(2) {
        let (from_ms, from) = pair[0];
        let (to_ms, to) = pair[1];
        let steps = if to > from { ((to_ms - from_ms) / STEP_MS).ceil().max(1.0) } else { 1.0 };
        for step in 0..steps as u32 {
            let share = f64::from(step) / steps;
            // A pause is a single frame. Two keyframes at the same instant add none.
            if to_ms > from_ms {
                add(from_ms + share * (to_ms - from_ms), from + share * (to - from));
            }
        }
    }
    frames.push(GifFrame {
        at_ms: timeline.duration_ms,
        hidden_from: None,
        caption: timeline.sentences.len().checked_sub(1),
    });
    frames
}

/// The smallest rectangle that turns the previous frame into the current one.
fn changed(previous: &[u8], current: &[u8], width: usize) -> Frame<'static> {
    let rows = current.len() / width;
    let mut left = 0;
    let mut right = width;
    let mut top = 0;
    let mut bottom = rows;
    if previous.len() == current.len() {
        left = width;
        right = 0;
        top = rows;
        bottom = 0;
        for (row, (before, now)) in previous.chunks_exact(width).zip(current.chunks_exact(width)).enumerate() {
            let differs = |(a, b): (&u8, &u8)| a != b;
            let Some(first) = before.iter().zip(now).position(differs) else { continue };
            let last = before.iter().zip(now).rposition(differs).unwrap_or(first);
            left = left.min(first);
            right = right.max(last + 1);
            top = top.min(row);
            bottom = row + 1;
        }
        if right == 0 {
            // A frame can't be empty, so repeat one pixel.
            left = 0;
            right = 1;
            top = 0;
            bottom = 1;
        }
    }
    let rows = current.chunks_exact(width).take(bottom).skip(top);
    let buffer: Vec<u8> = rows.flat_map(|row| &row[left..right]).copied().collect();
    Frame {
        left: left as u16,
        top: top as u16,
        width: (right - left) as u16,
        height: (bottom - top) as u16,
        buffer: buffer.into(),
        ..Frame::default()
    }
}

#[cfg(test)]
mod tests;
