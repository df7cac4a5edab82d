//! The variants of a workload: other readings of its text, and other things that the server may do.
//!
//! A variant is a value of [`Choices`], which a link carries as options, and a sentence that says what it assumes. A
//! property passes only if it holds in every variant that applies. Those that assume least are searched first.

mod application;
mod indexes;
mod server;

pub(crate) use application::is_run_twice;
pub(crate) use indexes::{OpenSearch, decisive_searches};
pub(crate) use server::likely_scans;

use crate::answer::{Variant, Verdict};
use crate::choices::Choices;
use crate::error::Error;
use crate::log::Sought;
use crate::options::{Budget, Options};
use crate::run::{Design, Trace};
use crate::schedule::Schedule;
use crate::search::{Conclusion, Property, Results};
use crate::workload::Workload;
use faultline_check::search::Watch;
use faultline_text::{Text, say};

/// If more apply, the rest are not searched, and nothing is verified.
const VARIANTS_MAX: usize = 64;

/// Something that a text leaves open.
struct Kind {
    /// The variants that differ from a design in this respect, unless the given choices settle it.
    alternatives: fn(&Design, &Choices) -> Vec<Choices>,
    /// What searching them adds.
    coverage: Text,
}

/// Whether one applies may depend on those before it.
const KINDS: [Kind; 7] = [
    Kind {
        alternatives: application::autocommit,
        coverage: Text::new("autocommit on and off", "autocommit 开启和关闭"),
    },
    Kind {
        alternatives: application::copies,
        coverage: Text::new("two connections that run the same statements", "两个连接同时执行这些语句"),
    },
    Kind { alternatives: server::planners, coverage: Text::new("a table scan", "全表扫描") },
    Kind {
        alternatives: server::heaps, coverage: Text::new("the rows in another heap order", "另一种堆表存储顺序")
    },
    Kind {
        alternatives: server::clocks, coverage: Text::new("writes within one second", "同一秒内的多次写入")
    },
    Kind {
        alternatives: application::rollbacks,
        coverage: Text::new("one transaction that rolls back at its end", "某个事务在最后回滚"),
    },
    Kind {
        alternatives: indexes::combinations,
        coverage: Text::new("the other indexes that the server may choose", "数据库可能选择的其他索引"),
    },
];

#[derive(Clone)]
pub(crate) struct Variants<'w> {
    /// Never empty. The first is the reading that the text most likely means.
    pub designs: Vec<Design<'w>>,
    /// Whether none was left out.
    is_complete: bool,
    coverage: Vec<Text>,
}

/// The results of a search of all variants.
pub(crate) struct Searched {
    /// Each conclusion is the worst of all variants. The examples are runs of the first.
    pub results: Results,
    /// For each property, the position of the variant that violates it, or else 0.
    pub origins: Vec<usize>,
    pub has_serialization_failure: bool,
    /// The results before the first variant with another index, if one was reached. Those variants come last.
    pub with_assumed_indexes: Option<Results>,
}

/// The design for exactly these options. A choice that is absent leaves the text as it is written.
pub(crate) fn design<'w>(workload: &'w Workload, options: &Options) -> Result<Design<'w>, Error> {
    let in_same_second = server::in_same_second(workload, &options.choices);
    let mut design = Design::literal(in_same_second.unwrap_or(workload), options)?;
    if in_same_second.is_some() {
        server::share_second(&mut design);
    }

    application::assume_begin(&mut design);
    design.complete();
    server::reorder_heap(&mut design);
    application::copy(&mut design)?;
    indexes::use_indexes(&mut design)?;
    server::scan_tables(&mut design);
    application::roll_back(&mut design)?;
    Ok(design)
}

/// `None` if the design is the text as it is written, and no other reading is likelier.
pub(crate) fn of(design: &Design) -> Option<Variant> {
    let (first, others) = design.conditions.split_first()?;
    let all = others.iter().fold(first.clone(), |all, next| say!("{all}, and that {next}", "{all:#}，并且{next:#}"));
    Some(Variant {
        choices: design.choices.clone(),
        condition: say!("This run assumes that {all}.", "这次运行假定{all:#}。"),
    })
}

impl<'w> Variants<'w> {
    /// All that apply and that the options leave open.
    pub fn of(workload: &'w Workload, options: &Options) -> Result<Variants<'w>, Error> {
        let with = |choices| design(workload, &Options { choices, ..options.clone() });
        let first = with(application::likeliest(workload, &options.choices))?;

        // Each with the number of choices in which it differs from the first.
        let mut all = vec![(0, first)];
        let mut is_complete = true;
        let mut coverage = Vec::new();
        for kind in KINDS {
            let count = all.len();
            for position in 0..count {
                let distance = all[position].0 + 1;
                for choices in (kind.alternatives)(&all[position].1, &options.choices) {
                    match (all.len() < VARIANTS_MAX).then(|| with(choices)) {
                        Some(Ok(design)) => all.push((distance, design)),
                        _ => is_complete = false,
                    }
                }
            }
            coverage.extend((all.len() > count).then_some(kind.coverage));
        }

        all.sort_by_key(|(distance, design)| (design.choices.other_indexes().len(), *distance));
        Ok(Variants { designs: all.into_iter().map(|(_, design)| design).collect(), is_complete, coverage })
    }

    /// The one in which to check a given run: that of the options, unless only another allows its moves.
    pub fn of_run(workload: &'w Workload, options: &Options, schedule: &Schedule) -> Result<Variants<'w>, Error> {
        let choices = if schedule.0.is_empty() {
            application::likeliest(workload, &options.choices)
        } else {
            options.choices.clone()
        };
        let mut own = design(workload, &Options { choices, ..options.clone() })?;

        let allows = |design: &Design| Trace::shown(design, schedule).is_ok();
        if !schedule.0.is_empty() && !allows(&own) {
            own = Variants::of(workload, options)?.designs.into_iter().find(allows).unwrap_or(own);
        }
        Ok(Variants { designs: vec![own], is_complete: true, coverage: Vec::new() })
    }

    /// With a log, only a deadlock like its own counts.
    pub fn seeking(mut self, logged: Option<Sought<'w>>) -> Variants<'w> {
        for design in &mut self.designs {
            design.logged = logged;
        }
        self
    }

    pub fn search(&self, properties: &[Property], budget: Budget, watch: &mut Watch) -> Result<Searched, Error> {
        let first = &self.designs[0];
        let mut searched = Searched::of(Results::of_search(first, &counterparts(first, properties), budget, watch)?);

        for (origin, design) in self.designs.iter().enumerate().skip(1) {
            if searched.results.is_stopped || searched.results.is_out_of_memory {
                searched.leave_undecided();
                break;
            }

            if design.choices.indexes != first.choices.indexes && searched.with_assumed_indexes.is_none() {
                searched.with_assumed_indexes = Some(searched.results.clone());
            }

            let is_open = |it: &usize| searched.results.conclusions[*it].verdict() != Verdict::Violated;
            let mut open = Vec::from_iter((0..properties.len()).filter(is_open));
            let own = counterparts(design, properties);
            open.retain(|it| application::is_meant_for(design, own[*it]));
            if open.is_empty() {
                continue;
            }

            // Once nothing can be verified, the others share one budget.
            let may_verify = open.iter().any(|it| matches!(searched.results.conclusions[*it], Conclusion::Holds));
            let states = if may_verify { budget.states } else { budget.states / self.designs.len() as u32 };
            let own = Vec::from_iter(open.iter().map(|it| own[*it]));
            // What cannot be modelled in a variant leaves its properties undecided.
            let results = Results::of_search(design, &own, Budget { states, ..budget }, watch).unwrap_or_else(|_| {
                Results { conclusions: vec![Conclusion::Unknown; open.len()], ..Results::default() }
            });
            searched.add(origin, &open, results);
        }

        if !self.is_complete {
            searched.leave_undecided();
        }
        Ok(searched)
    }

    /// What a search covers beyond the first variant, and what the options keep it from covering.
    pub fn scope(&self, options: &Options) -> Text {
        let mut scope = Text::NONE;
        if !self.coverage.is_empty() {
            let list = Text::list(self.coverage.iter().cloned());
            scope = say!(" The search also tries {list}.", "搜索还会尝试这些情况：{list:#}。");
        }
        if !self.is_complete {
            scope = say!(
                "{scope} Some of these variants were left out, because the limit is {VARIANTS_MAX}. Use fewer statements, or force the indexes that EXPLAIN shows.",
                "{scope:#}这些情况的组合最多搜索 {VARIANTS_MAX} 种，因此有一部分没有搜索。请减少语句，或指定 EXPLAIN 显示的索引。"
            );
        }
        let indexes = options.indexes.iter().map(|(line, name)| format!("index.{line}={name}"));
        let fixed = Vec::from_iter(indexes.chain(options.choices.pairs())).join(", ");
        if !fixed.is_empty() {
            scope = say!("{scope} The options limit it to {fixed}.", "{scope:#}选项把范围限定为 {fixed}。");
        }
        scope
    }
}

/// A variant with another clock has its own copy of each assertion.
pub(crate) fn counterparts<'w>(design: &Design<'w>, properties: &[Property<'w>]) -> Vec<Property<'w>> {
    let own = |name| design.workload.assertions.iter().find(|it| it.name == name).map(Property::Assertion);
    properties.iter().map(|property| own(property.name()).unwrap_or(*property)).collect()
}

impl Searched {
    /// Of the first variant alone.
    pub fn of(results: Results) -> Searched {
        let [serialization_failure, ..] = &results.examples;
        let has_serialization_failure = serialization_failure.is_some();
        Searched {
            origins: vec![0; results.conclusions.len()],
            has_serialization_failure,
            results,
            with_assumed_indexes: None,
        }
    }

    /// `properties` has the position of each property that the variant was searched for.
    fn add(&mut self, origin: usize, properties: &[usize], other: Results) {
        let other = Searched::of(other);
        self.has_serialization_failure |= other.has_serialization_failure;

        let all = &mut self.results;
        let other = other.results;
        all.states += other.states;
        all.transitions += other.transitions;
        all.depth = all.depth.max(other.depth);
        all.is_stopped |= other.is_stopped;
        all.is_out_of_memory |= other.is_out_of_memory;

        for (&property, conclusion) in properties.iter().zip(other.conclusions) {
            if conclusion.verdict() == Verdict::Violated {
                self.origins[property] = origin;
            }
            if severity(&conclusion) > severity(&all.conclusions[property]) {
                all.conclusions[property] = conclusion;
            }
        }
    }

    fn leave_undecided(&mut self) {
        for conclusion in self.results.conclusions.iter_mut().filter(|it| it.verdict() != Verdict::Violated) {
            *conclusion = Conclusion::Unknown;
        }
    }
}

fn severity(conclusion: &Conclusion) -> u8 {
    match conclusion {
        Conclusion::Holds => 0,
        Conclusion::HoldsWithoutRaces => 1,
        Conclusion::HoldsInGivenRun | Conclusion::Unknown => 2,
        Conclusion::Unclear(_) => 3,
        Conclusion::Violated(_) => 4,
    }
}
