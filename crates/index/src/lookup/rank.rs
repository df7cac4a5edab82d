//! Scores the scenarios for a query, and separates matches from related scenarios.
//!
//! Scenarios with all words come first. Rare words, words in the question and adjacent words count most. A query that
//! is a keyword lists its topic's scenarios first. Partial matches follow in the order of their chapters, until there
//! are five results. A sandbox is listed only if the query asks for one: `raft-sandbox`, `raft sandbox` or `Raft 沙盒`.
//!
//! If only a topic's `related` list or a protocol's "Not modelled" list has the query, it is
//! [uncovered](Coverage::Uncovered): nothing matches, and the closest scenarios follow if any is close.

use super::chapters::{self, Ranked};
use super::evidence::{Evidence, has_phrase};
use super::index::Index;
use super::passages::{Field, INHERITED};
use super::query::{Query, Terms, sum_over};
use super::tokens::{joined, keys};
use super::{Coverage, Hit, Results, questions, stops};
use faultline_protocol::scenario::SANDBOX_SUFFIX;
use faultline_sim::sorted::sort_by_key;

/// Partial matches fill the results up to this length.
const FILLED_TO: usize = 5;
/// A partial match needs this share of the query's weight, in percent.
const PARTIAL_MIN: u32 = 40;
/// The rarity of a word that at most one passage in 128 has.
const RARE: u32 = 8;
/// The most results for a setting that no scenario overrides.
const INHERITING_MAX: usize = 3;
/// The bonus for a topic's first scenario when a keyword is the whole query. A match in a question is worth 40.
const KEYWORD_BONUS: u32 = 300;

/// A passage that leads to a scenario.
#[derive(Clone, Copy)]
struct Link {
    passage: usize,
    weight: u32,
    /// The scenario's position among those of the passage.
    position: u32,
}

struct Candidate {
    scenario: usize,
    terms: Terms,
    is_phrase: bool,
    /// The terms that name its protocol or one of its keywords.
    named: Terms,
    score: u32,
    reasons: Vec<Link>,
}

struct Ranker<'a> {
    index: &'a Index,
    query: &'a Query,
    required: Terms,
    /// By passage.
    evidence: Vec<Evidence>,
    /// Whether some prose has all required terms.
    is_in_prose: bool,
    /// By term: the rarer, the higher.
    rarities: Vec<u32>,
}

pub fn rank(index: &Index, query: Query) -> Results<'_> {
    let ranker = Ranker::new(index, &query);
    let (mut chapters, mut closest) = chapters::rank(index, &query, &ranker.evidence);
    let (coverage, matches, related) = ranker.results(&chapters);

    // A chapter that merely shares words with an uncovered subject would seem to cover it.
    if matches!(coverage, Coverage::Uncovered(_)) {
        let subject = related.first().and_then(|hit| index.subject_of(hit));
        chapters.retain(|it| it.has_title || subject.is_some_and(|subject| std::ptr::eq(subject, it.subject)));
        closest.clear();
    }

    let best = chapters.first().map(|chapter| chapter.subject);
    let mut questions = questions::rank(index, &query, &ranker.evidence, &ranker.rarities, best);
    let comparing = stops::comparing(index, &query);
    let is_answered = !questions.is_empty()
        || comparing.is_some()
        || matches!(coverage, Coverage::Exact | Coverage::Corrected(_))
        || !matches!(coverage, Coverage::Uncovered(_)) && chapters.iter().any(|chapter| chapter.is_about_query);

    if !chapters.is_empty() || is_answered {
        closest.clear();
    }

    if let Some((stop, terms)) = comparing {
        // A question that has both names compares just those two.
        questions.retain(|it| ranker.evidence[*it].terms & terms == terms);
        stops::add(&mut questions, stop);
    } else {
        stops::add_topic(&mut questions, &chapters, index);
    }

    let chapters = chapters.iter().map(|chapter| chapter.subject).collect();
    let comparing = comparing.map(|(stop, _)| stop);
    Results { coverage, matches, related, chapters, closest, questions, comparing, is_answered, index, query }
}

impl<'a> Ranker<'a> {
    fn new(index: &'a Index, query: &'a Query) -> Ranker<'a> {
        let required = query.select(|term| term.is_required);
        let mut evidence = vec![Evidence::default(); index.passages.len()];
        let mut rarities = Vec::new();
        for (position, term) in query.terms.iter().enumerate() {
            let mut frequency = 0;
            for (forms, literal) in [(&term.forms, 1 << position), (&term.synonyms, 0)] {
                for passage in forms.iter().flat_map(|form| index.containing(form)) {
                    let evidence = &mut evidence[passage];
                    frequency += usize::from(evidence.terms & (1 << position) == 0);
                    evidence.terms |= 1 << position;
                    evidence.literal |= literal;
                }
            }
            rarities.push((2 * index.passages.len() / frequency.max(1)).max(2).ilog2());
        }
        let mut is_in_prose = false;
        for (passage, evidence) in evidence.iter_mut().enumerate().filter(|(_, it)| it.terms & required != 0) {
            let sequence = &index.sequences[passage];
            if evidence.terms & required == required {
                evidence.is_phrase = has_phrase(index, query, passage, required);
                is_in_prose |= index.passages[passage].field.is_prose();
            }
            if matches!(index.passages[passage].field, Field::Keyword | Field::Id) {
                let mut tokens = query.locate(sequence).into_iter().zip(sequence);
                evidence.is_named = tokens.all(|(terms, token)| terms & required != 0 || index.is_stop(*token));
            }
        }
        Ranker { index, query, required, evidence, is_in_prose, rarities }
    }

    /// The total rarity of some terms.
    fn weigh(&self, terms: Terms) -> u32 {
        sum_over(terms, &self.rarities)
    }

    fn field(&self, passage: usize) -> Field {
        self.index.passages[passage].field
    }

    fn hit(&self, scenario: usize, reasons: Vec<usize>) -> Hit {
        let entry = &self.index.scenarios[scenario];
        Hit { id: entry.id, question: entry.question.clone(), reasons }
    }

    fn explained(&self, candidate: &Candidate) -> Hit {
        self.hit(candidate.scenario, candidate.reasons.iter().map(|link| link.passage).collect())
    }

    fn results(&self, chapters: &[Ranked]) -> (Coverage, Vec<Hit>, Vec<Hit>) {
        let candidates = self.candidates(chapters);
        let (full, partial): (Vec<&Candidate>, Vec<&Candidate>) =
            candidates.iter().partition(|candidate| candidate.terms & self.required == self.required);
        let mut matches = self.named_by_keyword(&candidates);
        let is_keyword = !matches.is_empty();
        let is_exact = is_keyword || full.iter().any(|candidate| self.is_exact(candidate));
        let (mut uncovered, mut related) = self.related_topic();
        if is_keyword {
            uncovered = None;
        } else if uncovered.is_none() && !is_exact {
            let left_out = self.not_modelled();
            uncovered = (!left_out.is_empty()).then(|| self.query.typed.clone());
            extend(&mut related, left_out, FILLED_TO);
        }
        if let Some(name) = uncovered {
            // The other words of a longer query may still lead somewhere, unless nothing comes close to its subject.
            if joined(&name) != joined(&self.query.typed) && !related.is_empty() {
                extend(&mut related, full.iter().chain(&partial).map(|it| self.explained(it)), FILLED_TO);
            }
            return (Coverage::Uncovered(name), Vec::new(), related);
        }
        extend(&mut matches, full.iter().map(|it| self.explained(it)), usize::MAX);
        if !is_keyword {
            let room = FILLED_TO.saturating_sub(matches.len());
            extend(&mut related, partial.iter().map(|it| self.explained(it)), room);
        }
        related.retain(|hit| !has(&matches, hit));
        let terms = || self.query.terms.iter().filter(|term| term.is_required);
        let missing = terms().filter(|term| term.is_missing());
        let missing: Vec<String> = missing.map(|term| term.typed.clone()).collect();
        let coverage = match terms().find(|term| term.is_corrected) {
            _ if is_keyword => Coverage::Exact,
            _ if !missing.is_empty() => Coverage::Missing(missing),
            _ if matches.is_empty() => Coverage::Partial,
            Some(term) => Coverage::Corrected(term.typed.clone()),
            None if is_exact => Coverage::Exact,
            None => Coverage::Scattered,
        };
        (coverage, matches, related)
    }

    /// Whether a scenario has the query as a phrase. Names may stand apart: "seata global lock" asks for "global lock".
    fn is_exact(&self, candidate: &Candidate) -> bool {
        let rest = self.required & !candidate.named;
        let has_rest = |link: &Link| {
            self.evidence[link.passage].terms & rest == rest && has_phrase(self.index, self.query, link.passage, rest)
        };
        candidate.is_phrase || candidate.named != 0 && candidate.reasons.iter().any(has_rest)
    }

    /// The scenarios of the keyword that is the whole query, in their topic's order.
    fn named_by_keyword(&self, candidates: &[Candidate]) -> Vec<Hit> {
        let Some(keyword) = self.index.keyword(&self.query.typed) else { return Vec::new() };
        let hit = |(scenario, _): &(usize, u32)| {
            let candidate = candidates.iter().find(|it| it.scenario == *scenario && it.is_phrase);
            candidate.map_or_else(|| self.hit(*scenario, vec![keyword]), |candidate| self.explained(candidate))
        };
        self.index.passages[keyword].scenarios.iter().map(hit).collect()
    }

    /// The scenarios of the longest `related` word in the query; and that word as it was typed, unless a text has it.
    fn related_topic(&self) -> (Option<String>, Vec<Hit>) {
        let index = self.index;
        let Query { typed, keys, .. } = self.query;
        let is_typed = |word: &[String]| !word.is_empty() && keys.windows(word.len()).any(|window| window == word);
        let letters = joined(typed);
        let words = index.related.iter().filter(|(word, _)| is_typed(&word.keys) || joined(word.text) == letters);
        let Some((word, topic)) = words.max_by_key(|(word, _)| word.text.len()) else { return (None, Vec::new()) };
        let mut mentions = index.containing(&index.tokens(&word.keys)).into_iter();
        let is_mentioned = mentions.any(|passage| !matches!(self.field(passage), Field::NotModelled));
        let name = if word.keys == *keys || joined(word.text) == letters { typed.as_str() } else { word.text };
        let indices = topic.scenarios.iter().filter_map(|id| index.scenarios.iter().position(|it| it.id == *id));
        ((!is_mentioned).then(|| name.to_owned()), indices.map(|position| self.hit(position, Vec::new())).collect())
    }

    /// The first scenario of each protocol that says that it does not model the query.
    fn not_modelled(&self) -> Vec<Hit> {
        let is_literal = self.query.select(|term| term.is_corrected) == 0;
        let passages = self.index.passages.iter().enumerate().filter(|(index, passage)| {
            is_literal && self.evidence[*index].is_phrase && matches!(passage.field, Field::NotModelled)
        });
        passages.filter_map(|(index, passage)| Some(self.hit(passage.scenarios.first()?.0, vec![index]))).collect()
    }

    /// The scenarios that match enough of the query, best first.
    fn candidates(&self, chapters: &[Ranked]) -> Vec<Candidate> {
        let mut links = vec![Vec::new(); self.index.scenarios.len()];
        for (index, passage) in self.index.passages.iter().enumerate() {
            if self.evidence[index].terms != 0 && !matches!(passage.field, Field::NotModelled) {
                for ((scenario, weight), position) in passage.scenarios.iter().zip(0..) {
                    links[*scenario].push(Link { passage: index, weight: *weight, position });
                }
            }
        }
        let linked = links.iter().enumerate().filter(|(_, links)| !links.is_empty());
        let mut candidates: Vec<Candidate> = linked.map(|(index, links)| self.candidate(index, links)).collect();
        // A sandbox answers no question, so it is listed only on request.
        let suffix = self.index.tokens(&keys(SANDBOX_SUFFIX));
        let mut forms = self.query.terms.iter().flat_map(|term| term.forms.iter().chain(&term.synonyms));
        let wants_sandbox = forms.any(|form| form.ends_with(&suffix));
        let is_wanted = |it: &Candidate| wants_sandbox || !self.index.scenarios[it.scenario].is_sandbox();
        candidates.retain(|candidate| !candidate.reasons.is_empty() && is_wanted(candidate));
        let total = self.weigh(self.query.countable());
        let is_full = |it: &Candidate| it.terms & self.required == self.required;
        candidates.retain(|it| is_full(it) || 100 * self.weigh(it.terms) >= PARTIAL_MIN * total.max(1));
        // The chapters tell which words of a partial match matter.
        let chapter = |it: &Candidate| {
            chapters.iter().take_while(|chapter| !self.index.documents.belongs(it.scenario, chapter.subject)).count()
        };
        // The sort is stable, so ties are in the catalogue's order.
        sort_by_key(&mut candidates, |it| ((!is_full(it)).then(|| chapter(it)), u32::MAX - it.score));
        let mut inheriting = vec![0; self.index.passages.len()];
        candidates.retain(|candidate| {
            candidate.reasons.iter().filter(|link| link.weight == INHERITED).all(|link| {
                inheriting[link.passage] += 1;
                inheriting[link.passage] <= INHERITING_MAX
            })
        });
        candidates
    }

    fn candidate(&self, scenario: usize, links: &[Link]) -> Candidate {
        let evidence = |link: &Link| self.evidence[link.passage];
        // A word taken out of a keyword means little: "data skew" says nothing about clock skew.
        let links = links.iter().filter(|link| {
            !matches!(self.field(link.passage), Field::Keyword) || evidence(link).is_named || evidence(link).is_phrase
        });
        let (mut usable, mut others): (Vec<Link>, Vec<Link>) =
            links.partition(|link| self.field(link.passage).is_own());
        let own = usable.iter().fold(0, |terms, link| terms | evidence(link).terms);
        let name = usable.iter().find(|link| matches!(self.field(link.passage), Field::Protocol));
        let beyond_name = self.required & !name.map_or(0, |link| evidence(link).terms);
        // Almost any common word occurs in some setting, so a single one is not a match.
        others.retain(|link| {
            let terms = evidence(link).terms & self.required;
            !matches!(self.field(link.passage), Field::Setting | Field::Description)
                || terms & beyond_name == beyond_name
                || terms.count_ones() > 1
                || self.weigh(terms) >= RARE
        });
        usable.extend(others.into_iter().max_by_key(|link| {
            let added = evidence(link).terms & !own;
            (self.weigh(added & self.required), evidence(link).is_phrase, link.weight, self.weigh(added))
        }));
        let is_name = |link: &&Link| evidence(link).is_named || matches!(self.field(link.passage), Field::Protocol);
        // A setting's description lists many things. Words that are scattered over it explain nothing that prose has.
        let is_worth_quoting = |link: &Link| {
            !(self.is_in_prose && matches!(self.field(link.passage), Field::Setting)) || evidence(link).is_phrase
        };
        let quoted: Vec<Link> = usable.iter().copied().filter(is_worth_quoting).collect();
        Candidate {
            scenario,
            named: usable.iter().filter(is_name).fold(0, |terms, link| terms | evidence(link).terms),
            terms: usable.iter().fold(0, |terms, link| terms | evidence(link).terms),
            is_phrase: usable.iter().any(|link| evidence(link).is_phrase),
            score: self.score(&usable),
            reasons: self.reasons(&quoted),
        }
    }

    fn score(&self, links: &[Link]) -> u32 {
        let mut score = 0;
        let mut phrase = 0;
        let mut named = 0;
        for (index, rarity) in self.rarities.iter().enumerate() {
            let mut best = 0;
            let mut sum = 0;
            for Link { passage, weight, .. } in links {
                let Evidence { terms, literal, .. } = self.evidence[*passage];
                let value = weight * (3 * ((terms >> index) & 1) + ((literal >> index) & 1));
                best = best.max(value);
                sum += value;
            }
            // Further passages with the same term add only a little.
            score += rarity * (best + ((sum - best) / 4).min(12));
        }
        let total = self.weigh(self.required).max(1);
        for Link { passage, weight, position } in links {
            let Evidence { terms, is_phrase, is_named, .. } = self.evidence[*passage];
            if is_phrase {
                phrase = phrase.max(3 * weight * total);
            }
            if is_named {
                // A keyword that is a small part of the query says little, so its share counts twice.
                let part = self.weigh(terms & self.required);
                named = named.max(2 * KEYWORD_BONUS / (position + 2) * part * part / total * part / total);
            }
        }
        score + phrase + named
    }

    /// The fewest passages that show all required terms, or else the parts of them. A text explains more than a keyword.
    fn reasons(&self, links: &[Link]) -> Vec<Link> {
        let mut reasons = Vec::new();
        let mut unexplained = Terms::MAX;
        loop {
            let relevance = |link: &&Link| {
                let Evidence { terms, is_phrase, .. } = self.evidence[link.passage];
                let is_text = !matches!(self.field(link.passage), Field::Keyword | Field::Id);
                (self.weigh(terms & unexplained & self.required), is_phrase, is_text, link.weight)
            };
            let useful = links.iter().filter(|link| self.evidence[link.passage].terms & unexplained != 0);
            let Some(best) = useful.max_by_key(relevance) else { return reasons };
            reasons.push(*best);
            unexplained &= self.required & !self.evidence[best.passage].terms;
        }
    }
}

fn has(hits: &[Hit], hit: &Hit) -> bool {
    hits.iter().any(|other| other.id == hit.id)
}

/// Appends the hits that are new, up to a length.
fn extend(hits: &mut Vec<Hit>, more: impl IntoIterator<Item = Hit>, length_max: usize) {
    for hit in more {
        if hits.len() >= length_max {
            return;
        }
        if !has(hits, &hit) {
            hits.push(hit);
        }
    }
}
