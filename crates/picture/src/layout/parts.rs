//! The parts of a layout: its text, and the strips of a run or of a pair.

use super::{Contents, EDITED, Frame, Part, Role, Target};
use crate::flow::Area;
use crate::panel::{Subject, Topic};
use crate::source::{self, Source};
use crate::steps::pair::{self, PairPicture};
use crate::steps::stage::subject_strip;
use crate::steps::{Steps, Strip, lifelines, spoken, strip, verdict};
use crate::svg::{self, Style, moved};
use crate::text_metrics::BOLD;
use faultline_figure::ShownRun;
use faultline_figure::outline::{Column, RowKind};
use faultline_figure::pair::Pair;
use faultline_sim::trace::EventIndex;
use faultline_text::{Language, say};

const MARGIN_PX: f64 = 14.0;
/// Each with its line height.
const TITLE: (Style, f64) = (Style { class: "caption", size: 16.0 * BOLD }, 23.0);
const CAPTION: (Style, f64) = (Style { class: "key", size: 13.0 }, 19.0);

/// The title and the caption.
pub(super) fn heading_text(contents: &Contents, frame: &Frame) -> Part {
    let mut strip = Strip::default();
    for (words, style) in [(&contents.title, TITLE), (&contents.caption, CAPTION)] {
        if !words.is_empty() {
            strip.height += 5.0;
            write_paragraph(&mut strip, words, style, frame.width);
        }
    }
    if strip.height > 0.0 {
        strip.height += 10.0;
    }
    Part::of(Role::Text, strip)
}

/// The notice of an edited figure, and the lower margin.
pub(super) fn closing_text(contents: &Contents, frame: &Frame) -> Part {
    let mut strip = Strip::default();
    if contents.run.figure_edits().is_some() {
        write_paragraph(&mut strip, EDITED.in_language(frame.language), CAPTION, frame.width);
        strip.height += 4.0;
    }
    strip.height += MARGIN_PX / 2.0;
    Part::of(Role::Text, strip)
}

/// For Live and the timeline, which lay out their own titles: what their author has added, above the source.
/// Like [`source::footer`], it has its own background and a height of whole pixels.
pub fn footer(run: &ShownRun, source: Option<&Source>, width: f64, language: Language) -> Strip {
    let mut words = Strip::default();
    if run.figure_edits().is_some() {
        for text in run.edited_caption().into_iter().chain([&EDITED]) {
            write_paragraph(&mut words, text.in_language(language), CAPTION, width);
        }
        words.height += MARGIN_PX / 2.0;
    }

    let mut strip = Strip::default();
    if words.height > 0.0 {
        svg::rect(&mut strip.svg, "ground", Area { x: 0.0, y: 0.0, width, height: words.height }, 0.0);
    }
    for part in [words, source::footer(source, width, language)].iter().filter(|part| part.height > 0.0) {
        strip.add(part, (0.0, strip.height));
    }
    strip
}

fn write_paragraph(strip: &mut Strip, words: &str, (style, leading): (Style, f64), width: f64) {
    for line in strip::lines(words, style, width - 2.0 * MARGIN_PX) {
        strip.height += leading;
        svg::words(&mut strip.svg, style.class, MARGIN_PX, strip.height, &line);
    }
}

pub(super) fn body(contents: &Contents, frame: &Frame) -> Vec<Part> {
    match &contents.pair {
        Some(pair) => of_pair(pair, frame),
        None if contents.has_steps => of_steps(contents.run, frame),
        None => of_subject(contents.run, frame),
    }
}

pub(super) fn subject_event(run: &ShownRun, frame: &Frame) -> EventIndex {
    run.outline().subject_event(run).clamp(*frame.events.start(), *frame.events.end())
}

fn of_steps(run: &ShownRun, frame: &Frame) -> Vec<Part> {
    let outline = run.outline();
    let Steps { header, rows, edges, .. } = Steps::of(outline, frame.width, frame.language);
    let mut heading = Part::of(Role::Heading, header);
    add_columns(&mut heading, 0, &outline.columns, &edges, frame.language);

    let mut parts = vec![heading];
    for (index, (row, strip)) in outline.rows.iter().zip(rows).enumerate() {
        if frame.events.contains(&row.event) {
            let mut part = Part::of(Role::Rows([Some(index), None]), strip);
            part.spoken = spoken(row, frame.language);
            lifelines::idle(&mut part.blank, &edges, part.strip.height);
            add_row(&mut part, 0, index, (0.0, frame.width));
            parts.push(part);
        }
    }

    if !frame.is_bare && Topic::of(run).adds_to(run) {
        let subject = Subject::of(run, frame.width);
        let event = subject_event(run, frame);
        let mut strip = moment(run, subject.topic, event, frame.language);
        strip.add(&subject_strip(&subject, (run, event), frame.width, frame.language), (0.0, strip.height));
        parts.push(Part::of(Role::Subject, strip));
    }
    parts
}

/// Says at which step the subject is drawn, which need not be the last.
fn moment(run: &ShownRun, topic: Topic, event: EventIndex, language: Language) -> Strip {
    let outline = run.outline();
    let mut strip = Strip::default();
    if topic != Topic::Charts
        && let Some(number) = outline.rows[..outline.reached(event)].iter().rev().find_map(|row| row.number)
    {
        let words = say!("After step {number}:", "第 {number} 步之后：");
        strip.height = 20.0;
        svg::words(&mut strip.svg, "key", MARGIN_PX, strip.height, words.in_language(language));
    }
    strip
}

fn of_subject(run: &ShownRun, frame: &Frame) -> Vec<Part> {
    let mut parts = Vec::new();
    if !frame.is_bare {
        let subject = Subject::alone(run, frame.width);
        let strip = subject_strip(&subject, (run, subject_event(run, frame)), frame.width, frame.language);
        parts.push(Part::of(Role::Subject, strip));
    }

    for (index, row) in run.outline().rows.iter().enumerate() {
        if let RowKind::Verdict(ending) = row.kind
            && frame.events.contains(&row.event)
        {
            let mut part = Part::of(Role::Rows([Some(index), None]), Strip::default());
            verdict::draw(&mut part.strip, (MARGIN_PX, frame.width - MARGIN_PX), (row, ending), frame.language);
            part.spoken = spoken(row, frame.language);
            parts.push(part);
        }
    }
    parts
}

fn of_pair(pair: &Pair, frame: &Frame) -> Vec<Part> {
    let PairPicture { width, bands, edges, extents } = PairPicture::of(pair, frame.width, frame.language);
    let margin = ((frame.width - width) / 2.0).floor();
    let edges = edges.map(|edges| edges.iter().map(|edge| edge + margin).collect::<Vec<f64>>());

    let mut parts = Vec::new();
    // The sides that the latest heading has begun.
    let mut sides = Vec::new();
    for band in bands {
        let role = match band.contents {
            pair::Contents::Heading(_) => Role::Heading,
            pair::Contents::Rows(rows) => Role::Rows(rows),
            pair::Contents::Subjects(_) => Role::Subject,
        };
        let spoken = pair::spoken(pair, &band, frame.language);
        let strip = Strip { svg: moved(&band.strip.svg, margin, 0.0), ..band.strip };
        let mut part = Part { spoken, ..Part::of(role, strip) };

        if let pair::Contents::Heading(shown) = band.contents {
            sides = (0..2).filter(|side| shown[*side]).collect();
        }
        for &side in &sides {
            lifelines::idle(&mut part.blank, &edges[side], part.strip.height);
            match role {
                Role::Heading => add_columns(&mut part, side, &pair.sides[side].columns, &edges[side], frame.language),
                Role::Rows(rows) => {
                    let (left, width) = extents[side];
                    let is_shared = sides.len() == 1 && rows[1 - side].is_some();
                    let drawn = if is_shared { pair.representative(rows) } else { rows[side].map(|row| (side, row)) };
                    if let Some((side, row)) = drawn {
                        add_row(&mut part, side, row, (margin + left, width));
                    }
                }
                _ => {}
            }
        }
        parts.push(part);
    }
    parts
}

fn add_columns(part: &mut Part, side: usize, columns: &[Column], edges: &[f64], language: Language) {
    for (index, (column, edges)) in columns.iter().zip(edges.windows(2)).enumerate() {
        let area = Area { x: edges[0], y: 0.0, width: edges[1] - edges[0], height: part.strip.height };
        part.targets.push(Target { side, index, area });
        part.spoken += if part.spoken.is_empty() { "" } else { ", " };
        part.spoken += column.name.in_language(language);
    }
}

fn add_row(part: &mut Part, side: usize, index: usize, (x, width): (f64, f64)) {
    part.targets.push(Target { side, index, area: Area { x, y: 0.0, width, height: part.strip.height } });
}
