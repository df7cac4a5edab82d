//! The verdicts at one isolation level. Each stage allows more than the one before, so a counterexample needs an ignored error,
//! a choice of the server or a race only if no simpler one was found.
//!
//! The first stage interleaves whole statements. In a race, another session can run after a snapshot and before each
//! lock or index entry, waiters wake in any order, and any member of a PostgreSQL deadlock can be its victim. The
//! server's choices are InnoDB's purge at any step, and PostgreSQL's rows in index order and in heap order.
//!
//! A statement that no other session can affect runs in one order only (`independence.rs`), and so do
//! the steps of a long statement, where it makes no difference between which of them the others run (`leap.rs`).

mod independence;
mod leap;
mod model;
pub(crate) mod optimistic;
pub(crate) mod premise;
mod property;
mod sample;
pub(crate) mod serial;

pub(crate) use property::{Incident, Property, evaluate};
pub(crate) use sample::Sample;

use crate::answer::Verdict;
use crate::error::Error;
use crate::options::Budget;
use crate::run::{Design, PURGED_ROWS_MAX, Trace};
use crate::schedule::{Move, Schedule};
use faultline_check::search::{End, Options, Progress, Search, Watch};
use faultline_database::Engine;
use independence::Independence;
use model::Sessions;
use std::sync::Arc;

/// A state counts once more against the budget for each this many bytes in the encoding of the rows.
const BYTES_PER_STATE: usize = 2_000;
/// A search that is cut off may not have reached the end of any run, so it is followed by one random run for each this many states.
const STATES_PER_SAMPLE: u32 = 200;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Stage {
    Statements,
    /// Sessions may also go on after MySQL's duplicate-key error, which leaves a lock.
    IgnoredErrors,
    /// InnoDB may also purge between statements, and PostgreSQL read rows in heap order.
    ServerChoices,
    Races,
}

#[derive(Clone)]
pub(crate) enum Conclusion {
    Violated(Schedule),
    /// In every interleaving.
    Holds,
    /// It holds unless this write relies on this read.
    Unclear(Arc<serial::Unclear>),
    HoldsWithoutRaces,
    HoldsInGivenRun,
    Unknown,
}

#[derive(Clone, Default)]
pub(crate) struct Results {
    /// One for each property.
    pub conclusions: Vec<Conclusion>,
    /// A run with each of [`Incident::INSTRUCTIVE`], if one was found.
    pub examples: [Option<Schedule>; 3],
    pub states: u64,
    pub transitions: u64,
    pub depth: u32,
    /// Whether the caller has stopped the search.
    pub is_stopped: bool,
    pub is_out_of_memory: bool,
}

impl Stage {
    fn all(design: &Design) -> &'static [Stage] {
        match design.sessions.len() {
            1 => &[Stage::Statements],
            _ => &[Stage::Statements, Stage::IgnoredErrors, Stage::ServerChoices, Stage::Races],
        }
    }

    pub fn moves(self, design: &Design) -> Vec<Move> {
        let kinds: &[fn(usize) -> Move] = match self {
            Stage::Statements | Stage::ServerChoices => &[Move::Statement, Move::DeadlockTimeout, Move::Disconnect],
            Stage::IgnoredErrors => &[Move::Statement, Move::IgnoreError, Move::Disconnect],
            Stage::Races => &[Move::Step, Move::DeadlockTimeout, Move::IgnoreError, Move::Disconnect],
        };
        let sessions = 0..design.sessions.len();
        let mut moves: Vec<Move> = kinds.iter().flat_map(|kind| sessions.clone().map(kind)).collect();

        match (self, design.schema().engine) {
            (Stage::Statements | Stage::IgnoredErrors, _) => {}
            _ if !design.has_server_choices() => {}
            (_, Engine::Postgres) => {
                moves.extend(sessions.flat_map(|it| [Move::BitmapScan(it), Move::SequentialScan(it)]))
            }
            (Stage::ServerChoices, Engine::InnoDb) => moves.push(Move::Purge),
            (Stage::Races, Engine::InnoDb) => {
                moves.extend([Move::Purge].into_iter().chain((0..PURGED_ROWS_MAX).map(Move::PurgeRow)))
            }
        }
        moves
    }

    fn concerns(self, design: &Design, property: Property) -> bool {
        let inserts = design.commands().any(|it| it.inserted_table().is_some());
        match self {
            Stage::Statements | Stage::Races => true,
            Stage::IgnoredErrors => {
                matches!(property, Property::NoDeadlock) && design.schema().engine == Engine::InnoDb && inserts
            }
            Stage::ServerChoices => design.has_server_choices(),
        }
    }
}

impl Conclusion {
    pub fn verdict(&self) -> Verdict {
        match self {
            Conclusion::Violated(_) => Verdict::Violated,
            Conclusion::Holds => Verdict::Verified,
            Conclusion::Unclear(_) => Verdict::NotChecked,
            _ => Verdict::NoViolationFound,
        }
    }
}

impl Results {
    pub fn of_search(
        design: &Design,
        properties: &[Property],
        budget: Budget,
        watch: &mut Watch,
    ) -> Result<Results, Error> {
        let weight = 1 + state_bytes(design) / BYTES_PER_STATE;
        let states_max = (budget.states / weight as u32).clamp(1, Options::STATES_MAX);
        let mut results = Results { conclusions: vec![Conclusion::Unknown; properties.len()], ..Results::default() };

        let independence = if budget.reduces { Independence::of(design) } else { Independence::trivial(design) };
        let limits = Options { states_max, memory_bytes_max: budget.memory_bytes, ..Options::default() };

        let mut is_cut_off = false;
        for &stage in Stage::all(design) {
            // A later stage has more states, so it would be cut off too.
            is_cut_off = is_cut_off || {
                let end = results.search(design, properties, stage, &independence, &limits, watch)?;
                results.is_out_of_memory = end == End::Memory;
                matches!(end, End::States | End::Memory)
            };
            if results.is_stopped {
                break;
            }
            if is_cut_off {
                // States that fill the memory are slow too.
                let reached = if results.is_out_of_memory { results.states as u32 } else { states_max };
                results.sample(design, properties, stage, reached.min(states_max), watch)?;
            }
        }
        Ok(results)
    }

    pub fn of_run(design: &Design, properties: &[Property], schedule: &Schedule) -> Result<Results, Error> {
        let trace = Trace::of(design, schedule)?;
        let mut conclusions = Vec::new();
        for property in properties {
            if property.is_violated_by(design, &trace)? {
                conclusions.push(Conclusion::Violated(trace.schedule.clone()));
            } else {
                conclusions.push(Conclusion::HoldsInGivenRun);
            }
        }
        Ok(Results { conclusions, ..Results::default() })
    }

    /// The positions of the properties that a stage still has to check.
    fn open(&self, design: &Design, properties: &[Property], stage: Stage) -> Vec<usize> {
        let is_open = |it: &usize| {
            self.conclusions[*it].verdict() != Verdict::Violated && stage.concerns(design, properties[*it])
        };
        (0..properties.len()).filter(is_open).collect()
    }

    fn search(
        &mut self,
        design: &Design,
        properties: &[Property],
        stage: Stage,
        independence: &Independence,
        limits: &Options,
        watch: &mut Watch,
    ) -> Result<End, Error> {
        let open = self.open(design, properties, stage);
        if open.is_empty() {
            return Ok(End::Decided);
        }

        let properties: Vec<Property> = open.iter().map(|it| properties[*it]).collect();
        let moves = stage.moves(design);
        let model = Sessions::new(design, &properties, &moves, independence, limits.states_max);
        let mut search = Search::new(&model, limits.clone());
        model.allow_bytes(limits.memory_bytes_max);
        while !self.is_stopped && !model.is_decided() && search.advance() && !model.is_out_of_memory() {
            let progress = search.progress();
            model.allow_bytes(limits.memory_bytes_max.saturating_sub(progress.memory_bytes));
            self.is_stopped = watch(Progress { distinct: self.states + progress.distinct, ..progress }).is_some();
        }
        if let Some(error) = model.refusal.get() {
            return Err(error.clone());
        }

        let report = search.report();
        let end = if model.is_out_of_memory() { End::Memory } else { report.end };
        self.states += report.distinct;
        self.transitions += report.generated;
        self.depth = self.depth.max(report.depth);

        let mut schedules = report.findings.iter().map(|finding| {
            finding.outcome.path().map(|path| Schedule(path.steps.iter().flat_map(|(_, node)| node.moves()).collect()))
        });
        for (position, property) in open.into_iter().enumerate() {
            let holds = end == End::Complete && model.has_held(position);
            let unclear = model.unclear.get().filter(|_| matches!(properties[position], Property::Serializable));
            self.conclusions[property] = match (schedules.next().flatten(), stage) {
                (Some(schedule), _) => Conclusion::Violated(schedule),
                (None, _) if holds && design.sessions.len() == 1 => Conclusion::Holds,
                (None, Stage::Races) if holds => {
                    unclear.map_or(Conclusion::Holds, |it| Conclusion::Unclear(it.clone()))
                }
                (None, Stage::Races) => continue,
                (None, _) if holds => Conclusion::HoldsWithoutRaces,
                (None, _) => Conclusion::Unknown,
            };
        }
        for (example, found) in self.examples.iter_mut().zip(schedules) {
            *example = example.take().or(found);
        }
        Ok(end)
    }

    fn sample(
        &mut self,
        design: &Design,
        properties: &[Property],
        stage: Stage,
        states_max: u32,
        watch: &mut Watch,
    ) -> Result<(), Error> {
        let moves = stage.moves(design);
        let mut states = 0;
        for seed in 0..states_max / STATES_PER_SAMPLE {
            if self.is_stopped || states >= states_max as usize || self.open(design, properties, stage).is_empty() {
                break;
            }

            let sample = Sample::new(design, &moves, seed.into())?;
            states += sample.schedule.0.len();
            self.check_sample(design, properties, &sample)?;

            let Results { states: distinct, transitions: generated, depth, .. } = *self;
            self.is_stopped = watch(Progress { distinct, generated, depth, frontier: 0, memory_bytes: 0 }).is_some();
        }
        Ok(())
    }

    fn check_sample(&mut self, design: &Design, properties: &[Property], sample: &Sample) -> Result<(), Error> {
        for (conclusion, property) in self.conclusions.iter_mut().zip(properties) {
            if conclusion.verdict() != Verdict::Violated
                && property.holds(design, &sample.last, sample.has_deadlocked)? == Some(false)
            {
                *conclusion = Conclusion::Violated(sample.schedule.clone());
            }
        }
        Ok(())
    }
}

/// Sessions may insert far more rows than the setup, so this also measures the end of a run.
fn state_bytes(design: &Design) -> usize {
    let initial = design.database.encoding().bytes.len();
    let sample = Sample::new(design, &Stage::Statements.moves(design), 0);
    sample.map_or(initial, |sample| sample.last.database.encoding().bytes.len().max(initial))
}
