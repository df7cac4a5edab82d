//! The user's drafts in local storage, each under its own key, so that writing one cannot lose another.

use crate::ui::environment;
use faultline::scenario::Scenario;
use faultline::scenario::link::Link;
use faultline::scenario::program::{CODE, PATH};
use faultline::state::address::CATALOGUE;
use js_sys::Date;
use std::cmp::Reverse;

const KEY_PREFIX: &str = "faultline.draft.";
const TITLE_CHARACTERS_MAX: usize = 40;

#[derive(Clone)]
pub struct Draft {
    /// The time of its creation in milliseconds, which identifies it.
    pub created: u64,
    /// Its last version that compiled, as a link carries it.
    pub encoded: String,
    pub text: String,
}

fn key(created: u64) -> String {
    format!("{KEY_PREFIX}{created}")
}

/// All drafts, the newest first.
pub fn all() -> Vec<Draft> {
    let Some(storage) = environment::storage() else { return Vec::new() };
    let keys = (0..storage.length().unwrap_or(0)).filter_map(|index| storage.key(index).ok()?);
    let mut drafts: Vec<_> = keys.filter_map(|key| Draft::read(key.strip_prefix(KEY_PREFIX)?.parse().ok()?)).collect();
    drafts.sort_unstable_by_key(|draft| Reverse(draft.created));
    drafts
}

pub fn encoded(scenario: &Scenario) -> &'static str {
    scenario.protocol.source().map_or("", |source| source.encoded())
}

/// The newest draft whose last good version is this scenario's program.
pub fn of(scenario: &Scenario) -> Option<Draft> {
    all().into_iter().find(|draft| draft.encoded == encoded(scenario))
}

impl Draft {
    pub fn read(created: u64) -> Option<Draft> {
        let value = environment::stored(&key(created))?;
        let (encoded, text) = value.split_once('\n')?;
        Some(Draft { created, encoded: encoded.to_owned(), text: text.to_owned() })
    }

    /// Stores the next version of `previous`, or a new draft. An empty text deletes it.
    pub fn write(previous: Option<&Draft>, encoded: &str, text: &str) -> Draft {
        // If another tab has edited the draft meanwhile, both versions are kept.
        let is_ours = |draft: &&Draft| Draft::read(draft.created).is_none_or(|stored| stored.text == draft.text);
        let created = previous.filter(is_ours).map_or_else(|| Date::now() as u64, |draft| draft.created);
        let value = (!text.trim().is_empty()).then(|| format!("{encoded}\n{text}"));
        environment::store(&key(created), value.as_deref());
        Draft { created, encoded: encoded.to_owned(), text: text.to_owned() }
    }

    /// Whether storage was full or blocked when this version was written.
    pub fn is_lost(&self) -> bool {
        !self.text.trim().is_empty() && Draft::read(self.created).is_none_or(|stored| stored.text != self.text)
    }

    /// The scenario of its last good version.
    pub fn last_good(&self) -> Option<Scenario> {
        Some(Link::read(&format!("{PATH}?{CODE}={}", self.encoded), CATALOGUE).ok()?.scenario)
    }

    /// Its creation time and first line, which is usually the docstring.
    pub fn label(&self) -> String {
        let mut lines = self.text.lines().map(|line| line.trim_matches(['"', '\'', '#', ' ']));
        let title: String =
            lines.find(|line| !line.is_empty()).unwrap_or("").chars().take(TITLE_CHARACTERS_MAX).collect();
        let date = Date::new(&(self.created as f64).into());
        let (year, month, day) = (date.get_full_year(), date.get_month() + 1, date.get_date());
        format!("{title} ({year}-{month:02}-{day:02} {:02}:{:02})", date.get_hours(), date.get_minutes())
    }
}
