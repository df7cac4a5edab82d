//! A parameter sweep: the default search at every point of a grid of one or two parameters.

mod axis;
mod defaults;
mod grid;

pub use axis::{Axis, Dimension, VALUES_MAX};
pub use defaults::{default_axes, default_values};
pub use grid::{Cell, Grid, Outcome};

use crate::Search as _;
use crate::Verdict;
use crate::default_search::{DefaultSearchReport, Options, Search};
use crate::searchable;
use crate::share::Share;
use crate::{Outage, OutageKind};
use axis::Point;
use defaults::outages;
use faultline_check::Property;
use faultline_link::parsing::{InputSlice, Read};
use faultline_scenario::About;
use faultline_scenario::Scenario;
use faultline_scenario::catalogue::Catalogue;
use faultline_scenario::link::Link;
use faultline_sim::fault::Fault;
use faultline_text::{Text, say};
use serde::{Deserialize, Serialize};

/// The default budget of each cell, in simulation steps.
pub const CELL_STEPS_DEFAULT: u64 = 400_000;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Request {
    pub link: String,
    /// The scenario's headline property if there is none.
    pub property: Option<String>,
    /// The columns, then the rows if there are several.
    pub axes: Vec<Axis>,
    pub steps_max: u64,
}

impl Request {
    /// The sweep over the timeouts that matter most to the scenario.
    pub fn of(link: &Link) -> Request {
        let axes = default_axes(&link.scenario);
        Request { link: link.to_string(), property: None, axes, steps_max: CELL_STEPS_DEFAULT }
    }
}

/// A sweep in progress. [`Sweep::advance`] advances it in slices.
pub struct Sweep {
    catalogue: Catalogue,
    grid: Grid,
    /// The searches that are left to this worker, each with its cell, the next one last.
    waiting: Vec<(usize, crate::Request)>,
    current: Option<(usize, Search)>,
}

impl Sweep {
    pub fn new(request: &Request, share: Share, catalogue: Catalogue) -> Read<Sweep> {
        let link = searchable(Link::read(&request.link, catalogue)?)?;
        let base = crate::Request {
            properties: request.property.iter().cloned().collect(),
            steps_max: request.steps_max,
            ..crate::Request::of(&link)
        };
        let property = base.checked(&link.scenario, catalogue)?[0];

        let (columns, rows) = match &request.axes[..] {
            [columns] => (columns.read(&link.scenario)?, None),
            [columns, rows] => (columns.read(&link.scenario)?, Some(rows.read(&link.scenario)?)),
            _ => {
                let what = Text::new("a sweep varies one or two parameters", "参数扫描只能改变一到两个参数");
                return Err(InputSlice::of(&request.link)
                    .bad(what, Text::new("Specify one or two parameters", "请指定一到两个参数")));
            }
        };
        if let Some((second, _)) = rows.as_ref().filter(|(second, _)| second.excludes(columns.0)) {
            let first = columns.0.key();
            let key = second.key();
            let what = say!("this cannot be varied together with {first}", "该参数不能与 {first} 同时扫描");
            return Err(InputSlice::of(key).bad(what, Text::new("Choose another parameter", "请换一个参数")));
        }

        let axes = [&columns].into_iter().chain(&rows);
        // Two outages could add up to more than the longest.
        let pairs = !axes.clone().any(|(dimension, _)| dimension.is_single_fault());
        let mut grid = Grid::new(property, axes);
        let own_kind = outages(&link.scenario).next().map(|own| own.kind);

        let mut waiting = Vec::new();
        let rows: Vec<Option<Point>> = rows.map_or(vec![None], |(_, points)| points.into_iter().map(Some).collect());
        for points in rows.iter().flat_map(|row| columns.1.iter().map(move |column| [Some(*column), *row])) {
            let (scenario, only) = at_point(&link.scenario, property, points.into_iter().flatten());
            let index = grid.cells.len();
            let conflict = scenario.protocol.conflict(&scenario.values);
            let link = Link::of(scenario).to_string();

            if conflict.is_none() && share.has(index as u64) {
                let properties = vec![property.id.to_owned()];
                let request = crate::Request { link: link.clone(), properties, only, pairs, ..base.clone() };
                // The scenario's own kind of fault comes first, so that the cells show where it is enough.
                if let Some((Outage { kind: OutageKind::Any, longest }, kind)) = only.zip(own_kind) {
                    let only = Some(Outage { kind, longest });
                    waiting.push((index, crate::Request { only, pairs: false, ..request.clone() }));
                }
                waiting.push((index, request));
            }

            grid.cells.push(Cell { link, outcome: conflict.map_or(Outcome::Pending, Outcome::Refused) });
        }

        waiting.reverse();
        Ok(Sweep { catalogue, grid, waiting, current: None })
    }

    /// Goes on for about this many steps. Says whether every cell of this share is done.
    pub fn advance(&mut self, steps: u32) -> bool {
        if let Some((index, search)) = &mut self.current {
            if search.advance(steps) {
                let index = *index;
                let report = search.report();
                self.current = None;
                // One violation decides the cell, so its broader search is skipped.
                if report.has_violation() {
                    self.waiting.retain(|(other, _)| *other != index);
                }
                if self.waiting.last().is_none_or(|(next, _)| *next != index) {
                    finish(&mut self.grid.cells[index], &report);
                }
            }
        } else if let Some((index, request)) = self.waiting.pop() {
            match Search::with(&request, Options { looks_beyond: false, ..Options::of(&request) }, self.catalogue) {
                Ok(search) => self.current = Some((index, search)),
                Err(bad) => self.grid.cells[index].outcome = Outcome::Refused(bad.sentence()),
            }
        }

        self.current.is_none() && self.waiting.is_empty()
    }

    pub fn grid(&self) -> &Grid {
        &self.grid
    }
}

/// The scenario at a point of the grid, and the only faults to inject there if an axis is a fault's duration.
fn at_point(base: &Scenario, property: &Property, points: impl Iterator<Item = Point>) -> (Scenario, Option<Outage>) {
    let mut scenario = Scenario { about: Some(About::only(property.id)), ..base.clone() };
    let mut only = None;
    for point in points {
        match point {
            Point::Parameter(key, value) => scenario.set(key, value),
            Point::Outage(outage) => {
                // The scenario's own would not respect the duration; the search injects them instead.
                let is_replaced =
                    |own: Outage| own.kind == outage.kind || (outage.kind == OutageKind::Any && own.ends());
                scenario.faults.retain(|fault| !Outage::of(fault).is_some_and(is_replaced));
                if outage.kind == OutageKind::Downtime {
                    scenario.faults.retain(|fault| !matches!(fault, Fault::Crash { .. } | Fault::Restart { .. }));
                }
                only = Some(outage);
            }
        }
    }
    (scenario, only)
}

fn finish(cell: &mut Cell, report: &DefaultSearchReport) {
    let row = &report.verdicts.rows[0];
    cell.outcome = match report.counterexamples().next() {
        Some(counterexample) => {
            cell.link.clone_from(&counterexample.run.link);
            Outcome::Violated(counterexample.clone())
        }
        None if report.brief.verdict == Verdict::NotChecked => match report.untriggered.clone() {
            Some(why) => Outcome::Untriggered(why),
            None => Outcome::NotChecked(report.brief.result.clone()),
        },
        None if row.verdict == Verdict::Verified => Outcome::verified(row),
        None if report.is_complete() => Outcome::Complete { runs: report.runs },
        None => Outcome::Incomplete { runs: report.runs },
    };
}
