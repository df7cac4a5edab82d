//! A comparison's model-checked table: for each strategy and situation, whether any interleaving violates a property.

use crate::model_check::{ModelCheckReport, OrderSearch};
use crate::verdicts::Row;
use crate::{Request, Verdict};
use faultline_check::measure::{Extent, Measure};
use faultline_check::state_space::TimerRule;
use faultline_link::parsing::Read;
use faultline_protocol::comparison::{ComparedStrategy, Comparison, Searched, Situation};
use faultline_scenario::catalogue::Catalogue;
use faultline_scenario::link::Link;
use faultline_scenario::run::Run;
use faultline_sim::time::Span;
use faultline_text::Text;
use faultline_text::say;
use faultline_text::{counted, grouped};

/// Every cell, grouped by strategy.
pub fn cells(comparison: &'static Comparison) -> impl Iterator<Item = (&'static ComparedStrategy, &'static Situation)> {
    let situations = comparison.searched.map_or(&[][..], |searched| searched.situations);
    comparison.strategies.iter().flat_map(move |strategy| situations.iter().map(move |situation| (strategy, situation)))
}

/// What a cell asks. Any timer may fire at any moment, so no wait is long enough to be relied on. Clocks are frozen on
/// purpose: the table asks what is still stale before the TTL expires.
pub fn request(searched: &Searched, strategy: &ComparedStrategy, situation: &Situation) -> Request {
    let properties = vec![searched.property.to_owned()];
    let request = Request::of_text(strategy.under(&situation.load)).with_faults(situation.faults);
    Request { properties, timers: TimerRule::Any, ..request }
}

/// The result for one cell.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Cell {
    /// Whether there is a counterexample; none if the search ended before it could tell.
    pub counterexamples: Option<bool>,
    pub states: u64,
    /// The result in one sentence.
    pub sentence: Text,
    /// The counterexample.
    pub link: Option<String>,
    /// For how long the property is violated in that run.
    pub lasting: Option<Measure>,
}

impl Cell {
    /// Of a search that has ended.
    pub fn of(searched: &Searched, report: &ModelCheckReport, catalogue: Catalogue) -> Cell {
        let counterexamples = match report.verdicts.rows.first() {
            Some(Row { verdict: Verdict::Violated, .. }) => Some(true),
            Some(Row { verdict: Verdict::NoViolationFound, is_complete: true, .. }) => Some(false),
            _ => None,
        };

        let link = report.broken().and_then(|row| Some(row.counterexample.as_ref()?.link.clone()));
        let run = link.as_ref().and_then(|link| Link::read(link, catalogue).ok()).map(|link| Run::of(link.scenario));
        let lasting = run.and_then(|run| run.measures().into_iter().find(|measure| measure.id == searched.lasting));
        Cell { counterexamples, states: report.states, sentence: report.sentence.clone(), link, lasting }
    }

    /// The whole search, in one go.
    ///
    /// # Errors
    /// If the cell's link or faults cannot be read; comparisons are no input, and a test reads every one.
    pub fn search(
        searched: &Searched,
        strategy: &ComparedStrategy,
        situation: &Situation,
        catalogue: Catalogue,
    ) -> Read<Cell> {
        let mut search = OrderSearch::new(request(searched, strategy, situation).model(catalogue)?);
        while !search.run_batch() {}
        Ok(Cell::of(searched, &ModelCheckReport::of(&search), catalogue))
    }

    /// In a few words.
    pub fn words(&self) -> Text {
        match (self.counterexamples, self.lasting.as_ref().map(|measure| (measure.extent, measure.value))) {
            (None, _) => Text::new("undecided", "未判定"),
            (Some(false), _) => {
                let states = counted(self.states, "state");
                let number = grouped(self.states);
                say!("no: {states}", "不会：已搜索 {number} 个状态")
            }
            (Some(true), Some((Extent::ForEver, _))) => Text::new("yes, forever", "会，一直持续"),
            (Some(true), Some((Extent::GoesOn, Some(micros)))) => {
                let lasting = Span::micros(micros).short();
                say!("yes, for at least {lasting}", "会，至少持续 {lasting}")
            }
            (Some(true), Some((_, Some(micros)))) => {
                let lasting = Span::micros(micros).short();
                say!("yes, for {lasting}", "会，持续 {lasting}")
            }
            (Some(true), _) => Text::new("yes", "会"),
        }
    }
}
