//! User-supplied histories, from a file or a link: parsed, checked for linearizability key by key, and prepared for
//! drawing.

mod lanes;
mod link;
#[cfg(test)]
mod tests;

use super::encoding::decoded;
use faultline_check::jepsen::{self, BadLine, Line, Nil, Reading, Recorded, Specification};
use faultline_check::linearizable::{
    Clients, Effort, History, Keys, Linearizability, SequentialSpecification, shown, verdict,
};
use faultline_sim::show::{self, Explained};
use faultline_sim::trace::NodeId;
use faultline_text::Text;
use faultline_text::say;
use lanes::Lanes;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// The page's limits on file size and number of operations.
pub const MEGABYTES_MAX: u32 = 64;
const OPERATIONS_MAX: usize = 100_000;
/// The search budget. Each configuration takes a few hundred bytes, and they must fit in a phone's memory.
pub const CONFIGURATIONS_MAX: u32 = 2_000_000;
/// Source lines are truncated to this many characters.
const LINE_MAX: usize = 200;

/// The hint that ends an error about a limit.
pub const COMMAND_LINE: Text = Text::new(
    "For larger histories, run “faultline linearizable”.",
    "如需检查更大的历史记录，请使用 faultline linearizable 命令。",
);

/// Where a history comes from.
pub enum Source {
    File(Vec<u8>),
    /// The part of a link after `history/`.
    Link(String),
}

/// A checked history.
#[derive(Debug, Serialize, Deserialize)]
pub struct Opened {
    pub reading: Reading,
    /// Never empty. Non-linearizable keys come first, ordered by their first violation, then undecided ones, then the
    /// rest.
    pub keys: Vec<Key>,
    /// Other parsing options under which it would be linearizable.
    pub otherwise: Option<Reading>,
    /// The part of its link after `history/`, if it fits in a link.
    pub link: Option<String>,
}

/// The operations of one key.
#[derive(Debug, Serialize, Deserialize)]
pub struct Key {
    pub name: String,
    pub history: show::History,
    /// The names of the history's clients.
    pub clients: Vec<String>,
    /// The source line of each operation's response, or of its invocation if it has none.
    pub lines: Vec<Line>,
}

impl Opened {
    /// The verdict on all keys.
    pub fn verdict(&self) -> Text {
        let count = |is: fn(&Explained) -> bool| self.keys.iter().filter(|key| is(&key.history.explained)).count();
        let (broken, keys) = (count(|explained| matches!(explained, Explained::Not(_))), self.keys.len());
        match (broken, count(|explained| *explained == Explained::Undecided)) {
            (0, 0) => Text::new("Linearizable.", "满足线性一致性。"),
            (0, _) => say!("Inconclusive. {COMMAND_LINE}", "尚无结论。{}", COMMAND_LINE.zh),
            (_, 0) if keys > 1 => {
                say!(
                    "Not linearizable for {broken} of {keys} keys.",
                    "不满足线性一致性：{keys} 个 key 中有 {broken} 个不满足。"
                )
            }
            _ => Text::new("Not linearizable.", "不满足线性一致性。"),
        }
    }
}

/// Whether the bytes look like a history, in any encoding.
pub fn is_likely(bytes: &[u8]) -> bool {
    let text: String = bytes.iter().filter(|byte| **byte != 0).map(|byte| char::from(*byte)).collect();
    [":invoke", "\"invoke\"", "jepsen."].iter().any(|word| text.contains(word))
}

/// Parses and checks a history. Without a `reading`, the parsing options are inferred. `progress` receives the number
/// of configurations explored.
pub fn open(source: Source, reading: Option<Reading>, progress: &dyn Fn(u64)) -> Result<Opened, Text> {
    let (text, carried) = match source {
        Source::File(bytes) => (decoded(bytes).map_err(|why| say!("The file{why}.", "文件{}。", why.zh))?, None),
        Source::Link(packed) => link::read(&packed).map(|(text, reading)| (text, Some(reading)))?,
    };
    let fitting = || Reading { specification: Specification::fitting(&text), initial: None, nil: Nil::Nothing };
    let reading = reading.or(carried).unwrap_or_else(fitting);
    let recorded = read(&text, &reading)?;
    let effort = &mut Effort { limit: CONFIGURATIONS_MAX.into(), spent: 0, progress };
    // Verdicts come first; explanations get the remaining budget.
    let checked = check_keys(&reading.keys(), &recorded, effort);
    let wrong = checked.first().and_then(CheckedKey::wrong);
    let otherwise = wrong.and_then(|wrong| reading.otherwise(&text, &recorded, wrong, effort));
    let keys =
        checked.into_iter().map(|key| key.drawn(&reading.keys(), &recorded, effort)).collect::<Result<_, _>>()?;
    Ok(Opened { link: link::write(&recorded.history, &reading), reading, keys, otherwise })
}

/// The sentence that the page shows for `operation`, the first one that cannot be linearized. `None` if the history has
/// too many concurrent clients to name.
pub fn explanation(reading: &Reading, recorded: &Recorded, operation: usize, effort: &mut Effort) -> Option<Text> {
    let (keys, calls) = (reading.keys(), recorded.history.calls());
    let name = keys.key(&calls.get(operation)?.call);
    let places: Vec<usize> = (0..calls.len()).filter(|place| keys.key(&calls[*place].call) == name).collect();
    let verdict = Linearizability::Not { operation: places.binary_search(&operation).ok()? };
    let history = History::of(places.iter().map(|place| calls[*place].clone()).collect());
    match (CheckedKey { name, places, history, verdict }).drawn(&keys, recorded, effort).ok()?.history.explained {
        Explained::Not(contradiction) => Some(contradiction.says),
        Explained::InOrder(_) | Explained::Undecided => None,
    }
}

/// Parses a history, and rejects one that has nothing to check.
fn read(text: &str, reading: &Reading) -> Result<Recorded, Text> {
    let recorded = jepsen::read(text, reading.specification, reading.nil)
        .map_err(|BadLine { number, why }| say!("Line {number}: {why}.", "第 {number} 行：{}。", why.zh))?;
    if recorded.events == 0 {
        return Err(Text::new(
            "The file contains no operations. Example: 0 :invoke :read nil",
            "文件里没有操作。操作形如：0 :invoke :read nil",
        ));
    }
    if recorded.telling == 0 {
        return Err(Text::new(
            "There is nothing to check: a history needs at least one completed read or CAS.",
            "没有可检查的内容：至少需要一次已返回的读或 CAS 操作。",
        ));
    }
    if recorded.places.len() > OPERATIONS_MAX {
        return Err(say!(
            "The page supports up to {OPERATIONS_MAX} operations. {COMMAND_LINE}",
            "本页最多支持 {OPERATIONS_MAX} 次操作。{}",
            COMMAND_LINE.zh
        ));
    }
    Ok(recorded)
}

struct CheckedKey {
    name: String,
    /// The indices of its operations in the whole history.
    places: Vec<usize>,
    history: History<Keys>,
    verdict: Linearizability,
}

/// A verdict for each key, in the order of [`Opened::keys`].
fn check_keys(keys: &Keys, recorded: &Recorded, effort: &mut Effort) -> Vec<CheckedKey> {
    let calls = recorded.history.calls();
    let mut by_key: BTreeMap<String, Vec<usize>> = BTreeMap::new();
    for (place, call) in calls.iter().enumerate() {
        by_key.entry(keys.key(&call.call)).or_default().push(place);
    }
    let checked = by_key.into_iter().map(|(name, places)| {
        let history = History::of(places.iter().map(|place| calls[*place].clone()).collect());
        CheckedKey { verdict: verdict(keys, &history, effort), name, places, history }
    });
    let mut checked: Vec<CheckedKey> = checked.collect();
    checked.sort_by_key(|key| {
        let broken_at = key.wrong().map_or(u64::MAX, |wrong| calls[wrong].returned);
        (broken_at, key.verdict != Linearizability::Undecided, key.places.first().copied())
    });
    checked
}

impl CheckedKey {
    /// The index in the whole history of the first operation that can't be linearized.
    fn wrong(&self) -> Option<usize> {
        match self.verdict {
            Linearizability::Not { operation } => Some(self.places[operation]),
            _ => None,
        }
    }

    fn drawn(self, keys: &Keys, recorded: &Recorded, effort: &mut Effort) -> Result<Key, Text> {
        let lanes = Lanes::of(&self.history)?;
        let clients = Clients {
            all: (0..=u8::MAX).take(lanes.names.len()).map(NodeId).collect(),
            of_process: &|process| lanes.of_process[&process],
            name: &|lane| &lanes.names[lane.index()],
        };
        let history = shown(keys, &self.history, &self.verdict, clients, effort);
        let lines = self.places.iter().map(|place| {
            let places = &recorded.places[*place];
            let Line { number, text } = places.answered.as_ref().unwrap_or(&places.called);
            Line { number: *number, text: text.chars().take(LINE_MAX).collect() }
        });
        Ok(Key { lines: lines.collect(), name: self.name, history, clients: lanes.names })
    }
}
