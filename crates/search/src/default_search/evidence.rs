//! What a program's properties have seen: in words for a pass, and as a reason to withhold one.

use super::exceptions::Stated;
use super::search::Search;
use crate::verdicts::{Verdict, Verdicts};
use faultline_lang::ShortCounter;
use faultline_scenario::program::NO_ERRORS;
use faultline_text::{Text, say};

/// The most clauses in a sentence about one property, and in that about all.
const CLAUSES_MAX: usize = 4;
const BRIEF_CLAUSES_MAX: usize = 2;

impl Search {
    /// For each property that passes, its index and what it has seen.
    fn evidence(&self, verdicts: &Verdicts) -> Vec<(usize, Vec<Text>)> {
        let Some(system) = self.setup.system() else { return Vec::new() };
        let mut all = Vec::new();
        for (index, row) in verdicts.rows.iter().enumerate().take(self.setup.properties.len()) {
            let clauses = system.evidence(self.setup.position(index), &|node| self.setup.can_crash(node));
            if matches!(row.verdict, Verdict::Verified | Verdict::NoViolationFound) && !clauses.is_empty() {
                all.push((index, clauses));
            }
        }
        all
    }

    /// One sentence for each property.
    pub(super) fn evidence_notes(&self, verdicts: &Verdicts) -> Vec<Text> {
        let note = |(index, clauses): (usize, Vec<Text>)| {
            let title = &verdicts.rows[index].title;
            let clauses = joined(clauses, CLAUSES_MAX);
            say!("What “{title}” saw: {clauses}.", "“{title:#}”观察到：{}。", clauses.zh)
        };
        self.evidence(verdicts).into_iter().map(note).collect()
    }

    /// One sentence, in which every property has its turn before any has a second.
    pub(super) fn brief_evidence(&self, verdicts: &Verdicts) -> Option<Text> {
        let evidence = self.evidence(verdicts);
        let ranks = (0..BRIEF_CLAUSES_MAX).flat_map(|rank| evidence.iter().filter_map(move |(_, all)| all.get(rank)));
        let clauses = joined(ranks.cloned().collect(), BRIEF_CLAUSES_MAX);
        (!evidence.is_empty()).then(|| say!("As the properties saw it, {clauses}.", "性质观察到：{}。", clauses.zh))
    }

    /// A counter of an invariant or of a node that was still on its way to its limit when a bound stopped it.
    pub(super) fn short_counter(&self, index: usize) -> Option<ShortCounter> {
        let system = self.setup.system().filter(|_| self.setup.is_invariant(index))?;
        let position = self.setup.position(index);
        let seen = system.sightings(position);

        let stated = self.stated_proof(index);
        if matches!(stated, Some(Stated::Untimed(proof)) if !proof.is_bounded()) {
            return None;
        }

        // The timed runs have gone beyond the abstraction's bounds.
        let beyond_proof = match stated {
            Some(Stated::Untimed(proof)) => system.short_counter(proof.sightings.get(position)?, Some(&seen)),
            _ => None,
        };
        let under_load = || system.short_counter(&seen, Some(&self.load.system()?.sightings(position)));
        // The proof has not run the code beyond such a limit.
        let has_own_code = self.setup.properties[index].id != NO_ERRORS;
        let guard =
            || system.short_counter(&system.guards(), Some(&self.load.system().filter(|_| has_own_code)?.guards()));
        let is_cut_off = self.tally.truncated.as_ref().is_some_and(|runs| runs.is_bound) && !self.is_verified();
        under_load()
            .or(beyond_proof)
            .or_else(guard)
            .or_else(|| system.short_counter(&seen, None).filter(|_| is_cut_off))
    }

    /// What to change, if a property is not checked for such a counter.
    pub(super) fn short_counter_advice(&self) -> Option<Text> {
        let ShortCounter { name, reached, limit } = (0..self.findings.0.len()).find_map(|it| self.short_counter(it))?;
        Some(if reached < limit {
            say!(
                "Search with a limit that {name} can reach, such as 2 instead of {limit}.",
                "请把上限从 {limit} 改为 {name} 能达到的值（如 2）再搜索。"
            )
        } else {
            say!("Let {name} start closer to {limit}.", "请让 {name} 的初始值更接近 {limit}。")
        })
    }
}

/// Why its property is not checked.
pub(super) fn stopped_short(ShortCounter { name, reached, limit }: &ShortCounter) -> Text {
    say!(
        "{name} was at {reached}, and still moving towards {limit}, when a bound stopped it",
        "{name} 到 {reached} 时就被搜索的边界截断，还没有到 {limit}"
    )
}

/// The first few that differ.
fn joined(clauses: Vec<Text>, most: usize) -> Text {
    let mut distinct: Vec<Text> = Vec::new();
    for clause in clauses {
        if distinct.len() < most && !distinct.contains(&clause) {
            distinct.push(clause);
        }
    }
    distinct.into_iter().reduce(|all, next| say!("{all}; {next}", "{}；{}", all.zh, next.zh)).unwrap_or(Text::NONE)
}
