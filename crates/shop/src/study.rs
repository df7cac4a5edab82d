//! The runs behind one design's page: the design itself, then the variants that measure each technique's gain.

use super::simulation::STOCK;
use super::{BUYERS, Design, Limit, Load, Outcome, Saturation, Simulation, Technique, Usage};
use serde::{Deserialize, Serialize};

/// A set of techniques, one bit each: the order in which they were switched on changes no run.
type Set = u8;

fn set(design: &Design) -> Set {
    design.techniques.iter().fold(0, |set, technique| set | 1 << *technique as u8)
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Purpose {
    Shown,
    Limit,
    Sale,
}

/// A study in progress: [`Study::advance`] advances it one slice at a time.
pub struct Study {
    /// A stack: the next run is last.
    waiting: Vec<(Purpose, Design)>,
    running: Option<(Purpose, Set, Simulation)>,
    findings: Findings,
}

/// A design's results so far.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Findings {
    pub design: Design,
    /// Its run under its load; `None` until that starts.
    pub outcome: Option<Outcome>,
    limits: Vec<(Set, Limit)>,
    /// How many buyers get a response in a sale.
    sales: Vec<(Set, u32)>,
}

impl Study {
    pub fn new(design: &Design) -> Study {
        let neighbours = Technique::ALL.map(|technique| design.toggled(technique));
        let added = neighbours.iter().filter(|other| other.techniques.len() > design.techniques.len());
        let mut wanted = vec![(Purpose::Limit, design.clone()), (Purpose::Shown, design.clone())];
        wanted.extend(added.clone().map(|other| (Purpose::Limit, other.clone())));
        wanted.extend((0..design.techniques.len()).map(|count| (Purpose::Limit, design.beginning(count))));
        if design.has(Technique::Cache) {
            wanted.push((Purpose::Limit, design.toggled(Technique::Cache)));
        }
        if design.load == Load::Sale {
            wanted.extend(added.map(|other| (Purpose::Sale, other.clone())));
        }
        if design.has(Technique::Queue) {
            wanted.extend([design.toggled(Technique::Queue), design.clone()].map(|other| (Purpose::Sale, other)));
        }
        wanted.reverse();
        Study { waiting: wanted, running: None, findings: Findings::of(design) }
    }

    /// Advances by up to this many actions, and returns whether all runs are done.
    pub fn advance(&mut self, actions: u32) -> bool {
        let Some((purpose, set, mut simulation)) = self.running.take().or_else(|| self.begin_next()) else {
            return true;
        };
        if simulation.advance(actions) {
            self.findings.add(purpose, set, &simulation);
        } else {
            self.running = Some((purpose, set, simulation));
        }
        false
    }

    pub fn findings(&self) -> Findings {
        let mut findings = self.findings.clone();
        if let Some((Purpose::Shown, _, simulation)) = &self.running {
            findings.outcome = Some(simulation.outcome());
        }
        findings
    }

    /// Runs to completion.
    pub fn finish(mut self) -> Findings {
        while !self.advance(u32::MAX) {}
        self.findings
    }

    fn begin_next(&mut self) -> Option<(Purpose, Set, Simulation)> {
        loop {
            let (purpose, design) = self.waiting.pop()?;
            let simulation = match purpose {
                Purpose::Shown => Simulation::new(&design),
                Purpose::Limit if self.findings.limit(&design).is_none() => Simulation::probe(&design),
                Purpose::Sale if self.findings.buyers_answered(&design).is_none() => {
                    Simulation::new(&design.under(Load::Sale))
                }
                Purpose::Limit | Purpose::Sale => continue,
            };
            return Some((purpose, set(&design), simulation));
        }
    }
}

impl Findings {
    /// Empty findings, before the first run.
    pub fn of(design: &Design) -> Findings {
        Findings { design: design.clone(), outcome: None, limits: Vec::new(), sales: Vec::new() }
    }

    fn add(&mut self, purpose: Purpose, set: Set, simulation: &Simulation) {
        if purpose == Purpose::Limit {
            return self.limits.extend(simulation.limit().map(|limit| (set, limit)));
        }
        let outcome = simulation.outcome();
        if purpose == Purpose::Sale || self.design.load == Load::Sale {
            self.sales.push((set, BUYERS - outcome.buyers_gave_up));
        }
        if purpose == Purpose::Shown {
            self.outcome = Some(outcome);
        }
    }

    /// The limit of this design or of a variant with other techniques, once it is measured.
    pub fn limit(&self, design: &Design) -> Option<Limit> {
        self.limits.iter().find(|(known, _)| *known == set(design)).map(|(_, limit)| *limit)
    }

    /// Likewise, how many buyers get a response in a sale.
    pub fn buyers_answered(&self, design: &Design) -> Option<u32> {
        self.sales.iter().find(|(known, _)| *known == set(design)).map(|(_, answered)| *answered)
    }

    /// The run, once it is over.
    pub fn ended(&self) -> Option<&Outcome> {
        self.outcome.as_ref().filter(|outcome| outcome.in_progress.is_none())
    }

    /// Whether the shop keeps up with its load; `None` until the run is over. A sale may overload a tier briefly, but the steady
    /// load may not.
    pub fn holds(&self) -> Option<bool> {
        let outcome = self.ended()?;
        let keeps_up = match self.design.load {
            Load::Steady(_) => outcome.fullest().is_none(),
            Load::Sale => self.exceeded().is_none(),
        };
        Some(outcome.gave_up == 0 && keeps_up)
    }

    /// The design's limit, if its steady load exceeds it.
    pub(super) fn exceeded(&self) -> Option<Limit> {
        self.limit(&self.design).filter(|limit| limit.rate < self.design.load.rate().into())
    }

    /// Whether more of a sale's buyers time out than there are units. If so, techniques are compared by the buyers who get a
    /// response, and otherwise by throughput.
    pub fn fails_buyers(&self) -> bool {
        self.ended().is_some_and(|outcome| outcome.buyers_gave_up > STOCK)
    }

    /// The most overloaded tier, once the run is over.
    pub fn bottleneck(&self) -> Option<&Usage> {
        self.ended()?.fullest()
    }

    /// The tier with the highest utilisation, if that is above the target.
    pub(super) fn strained_tier(&self) -> Option<&Usage> {
        self.ended()?.most_utilised().filter(|usage| usage.saturation() != Saturation::Headroom)
    }

    /// Whether the design fails its load, or handles a steady load with too little headroom; `None` until the run is over.
    pub fn needs_scaling(&self) -> Option<bool> {
        Some(!self.holds()? || (self.design.load != Load::Sale && self.strained_tier().is_some()))
    }
}
