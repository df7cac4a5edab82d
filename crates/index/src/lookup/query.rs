//! Turns what a user typed into terms, each with the spellings under which the index has it.

use super::index::{Index, Token};
use super::tokens::{joined, stem, tokenize};
use super::vocabulary::PARTICLES;
use faultline_text::HAN;
use std::ops::Range;

/// A longer query is truncated: pasted text can be of any length.
const CHARACTERS_MAX: usize = 200;
/// Shorter words have too many neighbours to correct their spelling.
const MISSPELT_MIN: usize = 5;
/// The most words that a name written without separators is split into.
const PARTS_MAX: usize = 4;
/// The longest Chinese word that is looked for. Longer ones are found as neighbouring terms.
const HAN_WORD_MAX: usize = 3;

/// A set of a query's terms, one bit each.
pub type Terms = u32;

/// The sum of some terms' values, which are listed by term.
pub fn sum_over(terms: Terms, values: &[u32]) -> u32 {
    values.iter().enumerate().filter(|(index, _)| terms & (1 << index) != 0).map(|(_, value)| value).sum()
}

pub struct Query {
    pub typed: String,
    /// The keys of all its tokens, including stop words.
    pub keys: Vec<String>,
    pub terms: Vec<Term>,
    pub is_only_stop_words: bool,
}

pub struct Term {
    pub typed: String,
    /// The token sequences that spell it.
    pub forms: Vec<Vec<Token>>,
    pub synonyms: Vec<Vec<Token>>,
    /// False for a part of a compound such as `lockWatchdogTimeout`, which only affects the ranking.
    pub is_required: bool,
    /// Whether the forms are completions or corrections of what was typed.
    pub is_corrected: bool,
    pub is_compound: bool,
}

impl Term {
    /// Whether no passage has it.
    pub fn is_missing(&self) -> bool {
        self.forms.is_empty() && self.synonyms.is_empty()
    }
}

impl Query {
    pub fn parse(typed: &str, index: &Index) -> Query {
        let typed: String = without_numbering(typed.trim()).chars().take(CHARACTERS_MAX).collect();
        let mut ranges = Vec::new();
        let mut keys = Vec::new();
        tokenize(&typed, |range, key| {
            ranges.push(range);
            keys.push(key.to_owned());
        });
        let parser = Parser { index, typed: &typed, ranges: &ranges, keys: &keys };
        let mut words = parser.words();
        let is_only_stop_words = words.iter().all(|word| parser.is_stop_word(word));
        if !is_only_stop_words {
            words.retain(|word| !parser.is_stop_word(word));
        }
        let mut terms: Vec<Term> = words.iter().map(|word| parser.term(word, true)).collect();
        let compounds = words.iter().filter(|word| parser.is_compound(word));
        let parts = compounds.flat_map(Range::clone).map(|part| part..part + 1);
        terms.extend(parts.filter(|part| !parser.is_stop_word(part)).map(|part| parser.term(&part, false)));
        terms.truncate(Terms::BITS as usize);
        Query { typed, keys, terms, is_only_stop_words }
    }

    /// The terms for which `test` is true.
    pub fn select(&self, test: impl Fn(&Term) -> bool) -> Terms {
        self.terms.iter().enumerate().filter(|(_, term)| test(term)).map(|(position, _)| 1 << position).sum()
    }

    pub fn asks_to_compare(&self) -> bool {
        let typed = self.typed.to_lowercase();
        ["compar", " vs", "对比", "比较"].iter().any(|word| typed.contains(word))
    }

    /// The terms that make up its weight. An unknown compound is represented by its parts.
    pub(crate) fn countable(&self) -> Terms {
        self.select(|term| !(term.is_compound && term.is_missing()))
    }

    /// For each token of a sequence, the terms that it is part of.
    pub fn locate(&self, sequence: &[Token]) -> Vec<Terms> {
        let mut located = vec![0; sequence.len()];
        for (position, term) in self.terms.iter().enumerate() {
            for form in term.forms.iter().chain(&term.synonyms) {
                for (start, token) in sequence.iter().enumerate() {
                    if *token == form[0] && sequence[start..].starts_with(form) {
                        located[start..start + form.len()].iter_mut().for_each(|terms| *terms |= 1 << position);
                    }
                }
            }
        }
        located
    }

    /// The terms that a sequence has, and the share of it that they spell, in percent.
    pub fn spelling(&self, sequence: &[Token], index: &Index) -> (Terms, u32) {
        let located = self.locate(sequence);
        let spelt = located.iter().filter(|terms| **terms != 0).count();
        let rest =
            located.iter().zip(sequence).filter(|(terms, token)| **terms == 0 && !index.is_stop(**token)).count();
        (located.iter().fold(0, |all, terms| all | terms), (100 * spelt / (spelt + rest).max(1)) as u32)
    }
}

/// A pasted heading without its number: "2) Caching" and "2.Redis", but not "2.5" or "2PC".
fn without_numbering(typed: &str) -> &str {
    let rest = typed.trim_start_matches(|character: char| character.is_ascii_digit());
    let heading = rest.strip_prefix(['.', ')', '）', '、']).map(str::trim_start);
    heading.filter(|heading| heading.starts_with(char::is_alphabetic)).filter(|_| rest != typed).unwrap_or(typed)
}

/// The indices of a word's tokens in the query.
type Word = Range<usize>;

struct Parser<'a> {
    index: &'a Index,
    typed: &'a str,
    ranges: &'a [Range<usize>],
    keys: &'a [String],
}

impl Parser<'_> {
    fn text(&self, word: &Word) -> &str {
        &self.typed[self.ranges[word.start].start..self.ranges[word.end - 1].end]
    }

    fn is_han(&self, token: usize) -> bool {
        self.keys[token].starts_with(|character| HAN.contains(&character))
    }

    fn is_compound(&self, word: &Word) -> bool {
        word.len() > 1 && !self.is_han(word.start)
    }

    fn is_stop_word(&self, word: &Word) -> bool {
        self.index.stop_words.iter().any(|stop| stop.keys == self.keys[word.clone()])
    }

    fn words(&self) -> Vec<Word> {
        let mut runs: Vec<Word> = Vec::new();
        for token in 0..self.keys.len() {
            match runs.last_mut() {
                Some(run) if self.continues(run, token) => run.end += 1,
                _ => runs.push(token..token + 1),
            }
        }
        runs.into_iter().flat_map(|run| if self.is_han(run.start) { self.segment(run) } else { vec![run] }).collect()
    }

    /// Whether a token belongs to the run before it: to Chinese text, to a compound, or to a word that the catalogue
    /// spells without the space, such as "fail over".
    fn continues(&self, run: &Word, token: usize) -> bool {
        let gap = &self.typed[self.ranges[token - 1].end..self.ranges[token].start];
        match (self.is_han(token - 1), self.is_han(token), gap) {
            (true, true, "") | (false, false, "" | "-" | "_" | ".") => true,
            (false, false, " ") if !self.is_stop_word(run) && !self.is_stop_word(&(token..token + 1)) => {
                self.known(&joined(self.text(&(run.start..token + 1)))).is_some()
            }
            _ => false,
        }
    }

    /// Splits Chinese text into words without a dictionary: it prefers the pieces that are frequent in the catalogue.
    fn segment(&self, run: Word) -> Vec<Word> {
        // For each length of the run's prefix: the best score, and where its last word starts.
        let mut best = vec![(0, run.start)];
        for end in run.start + 1..=run.end {
            let starts = end.saturating_sub(HAN_WORD_MAX).max(run.start)..end;
            let splits = starts.filter_map(|start| Some((best[start - run.start].0 + self.score(start..end)?, start)));
            best.push(splits.max().unwrap_or((0, end - 1)));
        }
        let mut words = Vec::<Word>::new();
        let mut end = run.end;
        let mut follows_single = false;
        while end > run.start {
            let word = best[end - run.start].1..end;
            end = word.start;
            // Neighbouring characters that belong to no known word are one unknown word.
            let is_single = word.len() == 1 && self.score(word.clone()) == Some(0);
            match words.last_mut() {
                Some(next) if is_single && follows_single => next.start = word.start,
                _ => words.push(word),
            }
            follows_single = is_single;
        }
        words.reverse();
        words
    }

    /// How likely some Chinese characters are a word; `None` if they are not.
    fn score(&self, word: Word) -> Option<u32> {
        let length = word.len() as u32;
        if self.is_stop_word(&word) {
            return Some(if length == 1 { 5 } else { 12 * length });
        }
        if !self.synonyms(&word).is_empty() {
            return Some(if length == 1 { 3 } else { 10 * length });
        }
        if length == 1 {
            return Some(0);
        }
        // 在内存 should also find 内存.
        let has_prefix = length > 2 && self.is_stop_word(&(word.start..word.start + 1));
        if has_prefix || self.text(&word).contains(PARTICLES) {
            return None;
        }
        let passages = self.index.containing(&self.index.tokens(&self.keys[word]));
        let frequency = passages.iter().filter(|passage| !self.index.passages[**passage].repeats_chapter()).count();
        (!passages.is_empty()).then(|| length * (3 + frequency.max(1).ilog2()))
    }

    fn term(&self, word: &Word, is_required: bool) -> Term {
        let typed = self.text(word).to_owned();
        let letters = joined(self.text(word));
        let mut forms = vec![self.index.tokens(&self.keys[word.clone()])];
        if letters.is_ascii() {
            forms.extend(self.spellings(&letters, PARTS_MAX));
        }
        let mut synonyms = self.synonyms(word);
        for list in [&mut forms, &mut synonyms] {
            list.retain(|form| !self.index.containing(form).is_empty());
        }
        let mut is_corrected = false;
        if forms.is_empty() && synonyms.is_empty() && is_required && letters.is_ascii() {
            forms = self.corrections(&letters, word.end == self.keys.len());
            if forms.is_empty() && self.is_compound(word) && word.end == self.keys.len() {
                forms = self.compound_completions(word);
            }
            is_corrected = !forms.is_empty();
        }
        Term { typed, forms, synonyms, is_required, is_corrected, is_compound: self.is_compound(word) }
    }

    fn synonyms(&self, word: &Word) -> Vec<Vec<Token>> {
        let keys = &self.keys[word.clone()];
        let groups = self.index.synonyms.iter().filter(|group| group.iter().any(|member| member.keys == keys));
        let mut forms = Vec::new();
        for member in groups.flatten().filter(|member| member.keys != keys) {
            forms.push(self.index.tokens(&member.keys));
            // "ZooKeeper" is indexed as two words.
            if let [word] = &member.keys[..]
                && word.is_ascii()
            {
                forms.extend(self.spellings(word, 2));
            }
        }
        forms
    }

    /// The token of a lower-case word, if the catalogue has it.
    fn known(&self, letters: &str) -> Option<Token> {
        let mut key = letters.to_owned();
        stem(&mut key);
        self.index.words.get(&key).copied()
    }

    /// The ways to read ASCII letters as known words: "failover" is also "fail over".
    fn spellings(&self, letters: &str, parts_max: usize) -> Vec<Vec<Token>> {
        let mut spellings: Vec<Vec<Token>> = self.known(letters).map(|token| vec![token]).into_iter().collect();
        if parts_max > 1 {
            for split in 2..letters.len().saturating_sub(1) {
                let Some(first) = self.known(&letters[..split]) else { continue };
                let rests = self.spellings(&letters[split..], parts_max - 1);
                spellings.extend(rests.into_iter().map(|rest| [vec![first], rest].concat()));
            }
        }
        spellings
    }

    /// The completions of an ID or a setting's name whose last part is still being typed.
    fn compound_completions(&self, word: &Word) -> Vec<Vec<Token>> {
        let last = word.end - 1;
        let head = self.index.tokens(&self.keys[word.start..last]);
        let endings = self.index.words.iter().filter(|(known, _)| known.starts_with(&self.keys[last]));
        let forms = endings.map(|(_, token)| [&head[..], &[*token]].concat());
        forms.filter(|form| !self.index.containing(form).is_empty()).collect()
    }

    /// The completions of a word that is still being typed, or else the known word with the nearest spelling.
    fn corrections(&self, letters: &str, is_last: bool) -> Vec<Vec<Token>> {
        let words = &self.index.words;
        let completions = words.iter().filter(|(word, _)| is_last && letters.len() > 1 && word.starts_with(letters));
        let completions: Vec<Vec<Token>> = completions.map(|(_, token)| vec![*token]).collect();
        if !completions.is_empty() || letters.len() < MISSPELT_MIN {
            return completions;
        }
        let mut key = letters.to_owned();
        stem(&mut key);
        let edits_max = (letters.len() / MISSPELT_MIN).min(2);
        // People rarely mistype the first letter, and an unknown name often differs from a known word only there.
        let candidates =
            words.iter().filter(|(word, _)| word.starts_with(&key[..1]) && word.len().abs_diff(key.len()) <= edits_max);
        let distances = candidates.map(|(word, token)| (strsim::osa_distance(word, &key), word, *token));
        let nearest = distances
            .filter(|(edits, word, _)| *edits <= edits_max && word.len() >= MISSPELT_MIN)
            .min_by_key(|(edits, _, token)| (*edits, usize::MAX - self.index.frequency(*token)));
        nearest.map_or_else(Vec::new, |(_, word, token)| [vec![vec![token]], self.spellings(word, 2)].concat())
    }
}
