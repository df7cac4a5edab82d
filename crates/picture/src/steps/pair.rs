//! Two runs in one picture: side by side with level rows, or in a narrow column one ending below the other.

use super::grid::Grid;
use super::row::{self, Drawn};
use super::stage::subject_strip;
use super::strip::{Block, PADDING_PX, SMALL_STRONG, STRONG};
use super::{Strip, WIDTH_PX_MIN, difference, header, verdict};
use crate::panel::{Subject, Topic};
use faultline_figure::outline::{Ending, Row, RowKind};
use faultline_figure::pair::{Pair, Side};
use faultline_figure::subject::suited_to;
use faultline_scenario::link::Picture;
use faultline_text::Language;

/// The least width of a side, and of each of its columns.
const SIDE_PX_MIN: f64 = 320.0;
const PITCH_PX_MIN: f64 = 72.0;
const GUTTER_PX: f64 = 38.0;
/// A wider side would put its labels too far from their ends.
const PITCH_PX_MAX: f64 = 200.0;
const SIDE_PX_USUAL: f64 = 600.0;
const MARGIN_PX: f64 = 12.0;

/// A pair at one width, in one language.
#[non_exhaustive]
pub struct PairPicture {
    pub width: f64,
    /// From top to bottom.
    pub bands: Vec<Band>,
    /// For each side, the left edge of each column and the right edge of the last. Charts and rings have none.
    pub(crate) edges: [Vec<f64>; 2],
    /// The left edge and the width of each side.
    pub(crate) extents: [(f64, f64); 2],
}

/// A strip across the whole picture.
#[non_exhaustive]
pub struct Band {
    pub strip: Strip,
    pub contents: Contents,
}

#[derive(Clone, Copy, Debug, PartialEq)]
#[non_exhaustive]
pub enum Contents {
    /// The titles and the columns' names of the sides that are `true`.
    Heading([bool; 2]),
    /// The index of each side's row.
    Rows([Option<usize>; 2]),
    /// The charts or rings of the sides that are `true`.
    Subjects([bool; 2]),
}

impl PairPicture {
    pub fn of(pair: &Pair, width: f64, language: Language) -> PairPicture {
        let width = width.floor().max(WIDTH_PX_MIN);
        let [left, right] = pair.sides.each_ref().map(|side| side.run);
        let has_subjects =
            suited_to(pair.sides[pair.own].run) == Picture::Subject && Topic::of(left) == Topic::of(right);
        let most_columns = pair.sides[0].columns.len().max(pair.sides[1].columns.len());
        let columns = if has_subjects { 0.0 } else { most_columns as f64 };
        let useful = (GUTTER_PX + columns * PITCH_PX_MAX).max(SIDE_PX_USUAL);

        let half = (width / 2.0).floor();
        let names_fit = |side: &Side| header::fits(&Grid::of(&side.columns, half.min(useful), language), &side.columns);
        let has_room = half >= SIDE_PX_MIN.max(GUTTER_PX + columns * PITCH_PX_MIN);
        let is_beside = has_room && (has_subjects || pair.sides.iter().all(names_fit));
        let side_width = if is_beside { half } else { width }.min(useful);
        let painter = Painter { pair, side_width, is_beside, language };
        let (bands, edges) = if has_subjects { (painter.subjects(), Default::default()) } else { painter.steps() };
        let extents = [0, 1].map(|side| (painter.left(side), side_width));
        PairPicture { width: if is_beside { 2.0 * side_width } else { side_width }, bands, edges, extents }
    }

    pub fn height(&self) -> f64 {
        self.bands.iter().map(|band| band.strip.height).sum()
    }
}

/// Each side's row in a band.
pub fn rows_of<'a>(pair: &'a Pair, band: &Band) -> [Option<&'a Row>; 2] {
    let Contents::Rows(rows) = band.contents else { return [None, None] };
    [0, 1].map(|side| pair.sides[side].rows.get(rows[side]?))
}

/// A band for a screen reader. A row that both runs have is read once.
pub fn spoken(pair: &Pair, band: &Band, language: Language) -> String {
    let mut sentences = Vec::new();
    let rows = rows_of(pair, band);
    let has_notes = rows.map(|row| row.is_some_and(|row| row.note.is_some()));
    for (index, (side, row)) in pair.sides.iter().zip(rows).enumerate() {
        let title = side.title.in_language(language);
        match (band.contents, row) {
            (Contents::Heading(sides), _) if sides[index] => {
                sentences.push(title.to_owned());
                sentences.extend(side.omitted.iter().map(|note| note.in_language(language).to_owned()));
            }
            (_, Some(row)) if row.is_quiet && has_notes[1 - index] && !has_notes[index] => {}
            (_, Some(row)) if row.is_quiet => return super::spoken(row, language),
            (_, Some(row)) => sentences.push(format!("{title}: {}", super::spoken(row, language))),
            _ => {}
        }
    }
    sentences.join(" ")
}

struct Painter<'a> {
    pair: &'a Pair<'a>,
    side_width: f64,
    is_beside: bool,
    language: Language,
}

/// One side's steps.
struct Column {
    grid: Grid,
    header: Strip,
    start: Drawn,
    rows: Vec<Drawn>,
}

impl Column {
    /// What goes on below a row, or else below the header.
    fn above(&self, row: Option<usize>) -> &Drawn {
        row.map_or(&self.start, |row| &self.rows[row])
    }
}

impl Painter<'_> {
    /// The line that lies on the band.
    fn marked(&self) -> Option<usize> {
        if self.pair.has_band { self.pair.first_difference } else { None }
    }

    fn steps(&self) -> (Vec<Band>, [Vec<f64>; 2]) {
        let pair = self.pair;
        let columns = [0, 1].map(|index| {
            let side = &pair.sides[index];
            let grid = Grid::of(&side.columns, self.side_width, self.language);
            let header = header::draw(&grid, &side.columns);
            let rows = row::draw_all(&grid, &side.rows);
            Column { start: Drawn::start(side.columns.len()), header, rows, grid }
        });

        let bands = match (self.is_beside, pair.lines.is_empty()) {
            (true, false) => self.level(&columns),
            (true, true) => self.independent(&columns),
            (false, _) => self.stacked(&columns),
        };
        (bands, [0, 1].map(|side| columns[side].grid.edges.iter().map(|edge| edge + self.left(side)).collect()))
    }

    /// Equal rows are level.
    fn level(&self, columns: &[Column; 2]) -> Vec<Band> {
        let mut bands = vec![self.heading(columns, [true, true], true)];
        let mut previous = [None, None];
        for (index, line) in self.pair.lines.iter().enumerate() {
            let mut strip = self.line(columns, line.rows, previous);
            if self.marked() == Some(index) {
                let above = self.line_of(difference::LABEL_PX, columns, [None, None], previous);
                difference::mark(&mut strip, &above.svg, (0.0, 2.0 * self.side_width), self.language);
            }

            bands.push(Band { strip, contents: Contents::Rows(line.rows) });
            previous = [0, 1].map(|side| line.rows[side].or(previous[side]));
        }
        bands
    }

    /// Runs of different protocols have only their beginning and their end in common.
    fn independent(&self, columns: &[Column; 2]) -> Vec<Band> {
        let steps = [0, 1].map(|side| columns[side].rows.len().saturating_sub(1));
        let lines = (0..steps[0].max(steps[1])).map(|row| steps.map(|count| (row < count).then_some(row)));
        let last = columns.each_ref().map(|column| column.rows.len().checked_sub(1));

        let mut bands = vec![self.heading(columns, [true, true], true)];
        let mut previous = [None, None];
        for rows in lines.chain([last]) {
            bands.push(Band { strip: self.line(columns, rows, previous), contents: Contents::Rows(rows) });
            previous = [0, 1].map(|side| rows[side].or(previous[side]));
        }
        bands
    }

    /// The common beginning once, and then each ending.
    fn stacked(&self, columns: &[Column; 2]) -> Vec<Band> {
        let own = &self.pair.own;
        let common = self.pair.beginning();

        let mut bands = Vec::new();
        for line in common {
            let Some((side, row)) = self.pair.representative(line.rows) else { continue };
            if bands.is_empty() {
                bands.push(self.heading(columns, [*own == 0, *own == 1], false));
            }
            bands.push(Band { strip: columns[side].rows[row].strip.clone(), contents: Contents::Rows(line.rows) });
        }

        for (side, column) in columns.iter().enumerate() {
            bands.push(self.heading(columns, [side == 0, side == 1], true));
            let first = common.iter().filter(|line| line.rows[side].is_some()).count();
            for (row, drawn) in column.rows.iter().enumerate().skip(first) {
                let mut strip = drawn.strip.clone();
                if self.pair.sides[side].rows[row].is_first_difference {
                    let above = column.above(row.checked_sub(1)).continued(&column.grid, (0.0, difference::LABEL_PX));
                    difference::mark(&mut strip, &above, (0.0, self.side_width), self.language);
                }

                let mut rows = [None, None];
                rows[side] = Some(row);
                bands.push(Band { strip, contents: Contents::Rows(rows) });
            }
        }
        bands
    }

    fn line(&self, columns: &[Column; 2], rows: [Option<usize>; 2], previous: [Option<usize>; 2]) -> Strip {
        let heights = (0..2).filter_map(|side| Some(columns[side].rows[rows[side]?].strip.height));
        self.line_of(heights.fold(0.0, f64::max), columns, rows, previous)
    }

    /// Below a shorter row, and in place of a missing one, the lifelines go on.
    fn line_of(
        &self,
        height: f64,
        columns: &[Column; 2],
        rows: [Option<usize>; 2],
        previous: [Option<usize>; 2],
    ) -> Strip {
        let mut line = Strip { height, ..Strip::default() };
        for (side, column) in columns.iter().enumerate() {
            let mut strip = rows[side].map_or_else(Strip::default, |row| column.rows[row].strip.clone());
            if strip.height < height {
                strip.svg +=
                    &column.above(rows[side].or(previous[side])).continued(&column.grid, (strip.height, height));
            }
            line.add(&strip, (self.left(side), 0.0));
        }
        line
    }

    fn heading(&self, columns: &[Column; 2], sides: [bool; 2], has_titles: bool) -> Band {
        let mut strip = if has_titles { self.titles(sides) } else { Strip::default() };
        let shown = || (0..2).filter(|side| sides[*side]);
        let bottom = strip.height + shown().map(|side| columns[side].header.height).fold(0.0, f64::max);
        for side in shown() {
            let header = &columns[side].header;
            strip.add(header, (self.left(side), bottom - header.height));
        }
        Band { strip, contents: Contents::Heading(sides) }
    }

    fn titles(&self, sides: [bool; 2]) -> Strip {
        let mut strip = Strip::default();
        for (index, side) in self.pair.sides.iter().enumerate().filter(|(index, _)| sides[*index]) {
            let (_, tone) = verdict_of(side).map_or(("", ""), |(_, row, ending)| verdict::classes(row, ending));
            let room = self.side_width - 2.0 * MARGIN_PX;
            let centre = self.left(index) + self.side_width / 2.0;
            let title = Block::of(side.title.in_language(self.language), STRONG, room);
            strip.write(&title, tone, centre, 2.0 * PADDING_PX);

            let mut bottom = 2.0 * PADDING_PX + title.height();
            for note in &side.omitted {
                let note = Block::of(note.in_language(self.language), SMALL_STRONG, room);
                strip.write(&note, "", centre, bottom);
                bottom += note.height();
            }
            strip.height = strip.height.max(bottom);
        }
        strip
    }

    /// Charts on the same axes, or rings, each above its verdict.
    fn subjects(&self) -> Vec<Band> {
        let sides = &self.pair.sides;
        let renamed = [0, 1].map(|side| self.pair.renamed(side));
        let runs = [0, 1].map(|side| renamed[side].as_ref().unwrap_or(sides[side].run));
        let [mut left, mut right] = runs.map(|run| Subject::alone(run, self.side_width));
        left.match_with(&mut right);
        let subjects = [left, right];

        let groups = if self.is_beside { vec![[true, true]] } else { vec![[true, false], [false, true]] };
        let mut bands = Vec::new();
        for group in groups {
            let mut pictures = Strip::default();
            let mut verdicts = Strip::default();
            let mut rows = [None, None];
            for (index, side) in sides.iter().enumerate().filter(|(index, _)| group[*index]) {
                let left = self.left(index);
                let event = side.run.outline().subject_event(side.run);
                pictures.add(
                    &subject_strip(&subjects[index], (runs[index], event), self.side_width, self.language),
                    (left, 0.0),
                );

                let Some((position, row, ending)) = verdict_of(side) else { continue };
                let mut own = Strip::default();
                verdict::draw(&mut own, (MARGIN_PX, self.side_width - MARGIN_PX), (row, ending), self.language);
                own.height += PADDING_PX;
                verdicts.add(&own, (left, 0.0));
                rows[index] = Some(position);
            }

            bands.push(Band { strip: self.titles(group), contents: Contents::Heading(group) });
            bands.push(Band { strip: pictures, contents: Contents::Subjects(group) });
            bands.push(Band { strip: verdicts, contents: Contents::Rows(rows) });
        }
        bands
    }

    fn left(&self, side: usize) -> f64 {
        if self.is_beside { side as f64 * self.side_width } else { 0.0 }
    }
}

fn verdict_of<'a>(side: &'a Side) -> Option<(usize, &'a Row, Ending)> {
    for (index, row) in side.rows.iter().enumerate() {
        if let RowKind::Verdict(ending) = row.kind {
            return Some((index, row, ending));
        }
    }
    None
}
