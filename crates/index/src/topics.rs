//! Search keywords and their scenarios: products, abbreviations, interview terms and common misspellings. The names of
//! protocols, parameters and scenarios are indexed without this list ([`crate::lookup`]).

/// A group of synonymous keywords.
pub struct Topic {
    /// Its names, in either language. The scenarios cover each of them.
    pub words: &'static [&'static str],
    /// Related terms that these scenarios come closest to but do not cover. A search for one says so.
    pub related: &'static [&'static str],
    /// Scenario IDs, most relevant first. Empty if none comes close to the `related` terms.
    pub scenarios: &'static [&'static str],
}

static TOPICS: &[Topic] = include!(concat!(env!("OUT_DIR"), "/topics.rs"));

/// Every topic.
pub fn topics() -> impl Iterator<Item = &'static Topic> {
    TOPICS.iter()
}
