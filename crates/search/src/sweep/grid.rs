//! The result of a sweep.

use super::axis::{Dimension, Point};
use crate::default_search::ExplainedCounterexample;
use crate::verdicts::Row;
use faultline_check::Property;
use faultline_sim::fault_kind::FaultKind;
use faultline_text::{Text, say};
use faultline_text::{counted, grouped};
use serde::{Deserialize, Serialize};

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Grid {
    /// The ID of the property that is searched.
    pub property: String,
    pub title: Text,
    /// The name and the values of the columns, then of the rows if there are several.
    pub axes: Vec<(Text, Vec<String>)>,
    /// The faults that are injected, in a sentence.
    pub faults: Text,
    /// Row by row.
    pub cells: Vec<Cell>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Cell {
    /// The counterexample, or else the scenario with this cell's values.
    pub link: String,
    pub outcome: Outcome,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Outcome {
    Pending,
    Violated(ExplainedCounterexample),
    /// No violation in any planned run.
    Complete {
        runs: u64,
    },
    /// No violation before the budget ran out.
    Incomplete {
        runs: u64,
    },
    /// No violation, but one of the scenario's own faults never triggers with these values. The text says why.
    Untriggered(Text),
    /// The search says nothing about the property. The text says why.
    NotChecked(Text),
    /// The protocol does not accept these values, or does not promise the property with them.
    Refused(Text),
    /// For every run inside the assumptions. The text names any exceptions, and says how many states that took.
    Verified {
        detail: Text,
        /// `None` for any number of faults.
        faults: Option<u8>,
        has_exceptions: bool,
    },
}

impl Outcome {
    pub fn verified(row: &Row) -> Outcome {
        let faults = if row.any_faults { None } else { row.verified_faults };
        Outcome::Verified { detail: row.detail.clone(), faults, has_exceptions: row.exceptions != Text::NONE }
    }

    /// For a cell.
    pub fn label(&self) -> Text {
        match self {
            Outcome::Pending => Text::same("…"),
            Outcome::Violated(_) => Text::new("violated", "被违反"),
            Outcome::Complete { .. } => Text::new("none found", "未发现"),
            Outcome::Incomplete { .. } => Text::new("incomplete", "未完成"),
            Outcome::Untriggered(_) => Text::new("not triggered", "故障未触发"),
            Outcome::NotChecked(_) => Text::new("not checked", "未检查"),
            Outcome::Refused(_) => Text::new("n/a", "不适用"),
            Outcome::Verified { .. } => Text::new("verified", "已验证"),
        }
    }

    /// The kinds of the faults that violate the property: "pause".
    pub fn cause(&self) -> Option<Text> {
        let Outcome::Violated(counterexample) = self else { return None };
        let kind = |fault: &String| {
            let key = fault.split('=').next()?;
            let sampled = FaultKind::NOT_SEARCHED.into_iter().find(|(other, _)| *other == key).map(|(_, name)| name);
            FaultKind::of_key(key).filter(|kind| *kind != FaultKind::Restart).map(|kind| kind.name(1)).or(sampled)
        };
        let mut kinds: Vec<Text> = counterexample.run.added.iter().filter_map(kind).collect();
        kinds.dedup();
        (!kinds.is_empty()).then(|| Text::list(kinds))
    }

    pub fn sentence(&self) -> Text {
        match self {
            Outcome::Pending => Text::new("Not searched yet", "尚未搜索"),
            Outcome::Violated(counterexample) => counterexample.run.why.clone(),
            Outcome::Complete { runs } => {
                let en = counted(*runs, "run");
                let zh = grouped(*runs);
                say!("No violation in {en}", "运行 {zh} 次，未发现反例")
            }
            Outcome::Incomplete { runs } => {
                let en = counted(*runs, "run");
                let zh = grouped(*runs);
                say!("Incomplete: no violation in {en}", "搜索未完成：运行 {zh} 次，未发现反例")
            }
            Outcome::Untriggered(why)
            | Outcome::NotChecked(why)
            | Outcome::Refused(why)
            | Outcome::Verified { detail: why, .. } => why.clone(),
        }
    }
}

impl Grid {
    pub(super) fn new<'a>(
        property: &Property,
        axes: impl Iterator<Item = &'a (Dimension, Vec<Point>)> + Clone,
    ) -> Grid {
        let only = axes.clone().map(|(dimension, _)| *dimension).find(|dimension| dimension.is_single_fault());
        let faults = match only.map(Dimension::name) {
            Some(name) => say!(
                "Each run injects a single fault of the type set by “{name}”. Not checked: all other faults.",
                "每次运行只注入一个故障，类型与“{}”对应。未检查：其他所有故障。",
                name.zh
            ),
            None => Text::new(
                "Each cell is a search of every kind of fault inside the assumptions.",
                "每一格都会搜索假设范围内的所有故障类型。",
            ),
        };

        let labelled = |(dimension, points): &(Dimension, Vec<Point>)| {
            (dimension.name(), points.iter().map(|point| point.label()).collect())
        };
        let axes = axes.map(labelled).collect();
        Grid { property: property.id.to_owned(), title: property.title.clone(), axes, faults, cells: Vec::new() }
    }

    /// The cells of each row, with the row's value if there are several rows.
    pub fn rows(&self) -> impl Iterator<Item = (Option<&String>, &[Cell])> {
        let width = self.axes.first().map_or(1, |(_, values)| values.len().max(1));
        let value = |index| self.axes.get(1).and_then(|(_, values): &(Text, Vec<String>)| values.get(index));
        self.cells.chunks(width).enumerate().map(move |(index, cells): (usize, _)| (value(index), cells))
    }

    pub fn count(&self, is_counted: fn(&Outcome) -> bool) -> usize {
        self.cells.iter().filter(|cell| is_counted(&cell.outcome)).count()
    }

    /// Takes over the cells that another worker has done.
    pub fn merge(&mut self, other: &Grid) {
        for (cell, other) in self.cells.iter_mut().zip(&other.cells).filter(|(_, it)| it.outcome != Outcome::Pending) {
            cell.clone_from(other);
        }
    }

    /// The result so far, in one line.
    pub fn summary(&self) -> Text {
        let title = &self.title;
        let all = self.count(|outcome| !matches!(outcome, Outcome::Refused(_)));
        let line = match self.count(|outcome| matches!(outcome, Outcome::Violated(_))) {
            0 => say!(
                "No violation of “{title}” was found in any of the {all} configurations.",
                "{all} 组配置均未发现违反“{}”。",
                title.zh
            ),
            some => say!(
                "“{title}” is violated in {some} of {all} configurations.",
                "{all} 组配置中有 {some} 组违反“{}”。",
                title.zh
            ),
        };

        // A cell has room for one word, so this is where the proof with the fewest faults and any exceptions names them.
        let proofs = self.cells.iter().filter_map(|cell| match &cell.outcome {
            Outcome::Verified { detail, faults, has_exceptions } => Some((detail, *faults, *has_exceptions)),
            _ => None,
        });
        let weakest = proofs.min_by_key(|(_, faults, has_exceptions)| (faults.unwrap_or(u8::MAX), !has_exceptions));
        let line = match weakest.map(|(detail, ..)| detail) {
            Some(detail) => say!("{line} The weakest proof: {detail}.", "{}其中最弱的证明：{}。", line.zh, detail.zh),
            None => line,
        };

        let line = match self.count(|outcome| matches!(outcome, Outcome::Untriggered(_))) {
            0 => line,
            some => say!(
                "{line} In {some}, a fault of the scenario never triggered.",
                "{}有 {some} 组配置没有触发场景自带的故障。",
                line.zh
            ),
        };

        let line = match self.count(|outcome| matches!(outcome, Outcome::NotChecked(_))) {
            0 => line,
            some => {
                say!("{line} In {some}, the property was not checked.", "{}有 {some} 组配置未能检查该性质。", line.zh)
            }
        };

        match self.count(|outcome| matches!(outcome, Outcome::Pending | Outcome::Incomplete { .. })) {
            0 => line,
            open => {
                say!("{line} The search is incomplete for {open} of them.", "{}其中 {open} 组的搜索未完成。", line.zh)
            }
        }
    }
}
