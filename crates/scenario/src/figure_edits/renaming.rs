//! Puts a user's names for nodes into texts.
//!
//! Protocols and authors write whole sentences, in which a name is only a word, so this replaces words. It leaves alone
//! what merely contains a name: `api-1`, `db.commit`, or "Client 12" when Client 1 is renamed.

use faultline_protocol::annotation::Annotation;
use faultline_sim::sorted::sort_by_key;
use faultline_sim::topology::Topology;
use faultline_sim::trace::NodeId;
use faultline_text::{HAN, Text};
use std::borrow::Cow;

/// For English and for Chinese, each name with its replacement, the longest first.
#[derive(Default)]
pub(crate) struct Renaming([Vec<(String, String)>; 2]);

/// The nodes that the edits rename, with their new names.
pub(super) fn names(topology: &Topology, edits: &[Annotation]) -> Vec<(NodeId, Text)> {
    let renamed = |edit: &Annotation| match edit {
        Annotation::Rename(node, name) => Some((topology.named(node)?, name.clone())),
        _ => None,
    };
    edits.iter().filter_map(renamed).collect()
}

impl Renaming {
    /// `alias` is what else the texts call a node.
    pub fn of(topology: &Topology, edits: &[Annotation], alias: &dyn Fn(NodeId) -> Option<Text>) -> Renaming {
        let renamed = names(topology, edits);
        if renamed.is_empty() {
            return Renaming::default();
        }

        let [mut en, mut zh] = [Vec::new(), Vec::new()];
        for node in (0..topology.nodes.len() as u8).map(NodeId) {
            let new = renamed.iter().rfind(|(own, _)| *own == node).map(|(_, name)| name);
            for old in [topology.display_name(node)].into_iter().chain(alias(node)) {
                // A name that stays protects itself from a shorter one that it contains.
                let replacement = new.unwrap_or(&old);
                en.push((old.en.to_string(), replacement.en.to_string()));
                zh.push((old.zh.to_string(), replacement.zh.to_string()));

                if new.is_some() {
                    let noun = old.en.to_lowercase();
                    en.extend(["the", "The"].map(|article| (format!("{article} {noun}"), replacement.en.to_string())));
                }
            }
        }

        // So does a new name, in a text that the user has written.
        en.extend(renamed.iter().map(|(_, name)| (name.en.to_string(), name.en.to_string())));
        zh.extend(renamed.iter().map(|(_, name)| (name.zh.to_string(), name.zh.to_string())));
        Renaming([en, zh].map(|mut names| {
            names.retain(|(old, _)| !old.is_empty());
            sort_by_key(&mut names, |(old, _)| usize::MAX - old.len());
            names
        }))
    }

    pub fn apply(&self, text: &mut Text) {
        replace(&mut text.en, &self.0[0]);
        replace(&mut text.zh, &self.0[1]);
    }
}

fn replace(text: &mut Cow<'static, str>, names: &[(String, String)]) {
    if !names.iter().any(|(old, new)| old != new && text.contains(old.as_str())) {
        return;
    }

    let mut replaced = String::new();
    let mut at = 0;
    while let Some(letter) = text[at..].chars().next() {
        let Some((old, new)) = names.iter().find(|(old, _)| is_word(text, at, old)) else {
            replaced.push(letter);
            at += letter.len_utf8();
            continue;
        };

        at += old.len();
        replaced.extend(space(replaced.chars().next_back(), new.chars().next()).filter(|_| old != new));
        replaced.push_str(new);
        replaced.extend(space(new.chars().next_back(), text[at..].chars().next()).filter(|_| old != new));
    }
    *text = replaced.into();
}

/// Whether `name` stands by itself at this position. Chinese has no spaces between words.
fn is_word(text: &str, at: usize, name: &str) -> bool {
    let Some(after) = text[at..].strip_prefix(name) else { return false };
    let is_latin = |letter: Option<char>| letter.is_some_and(|letter| letter.is_ascii_alphanumeric() || letter == '_');
    let continues = |letters: &mut dyn Iterator<Item = char>| match letters.next() {
        Some('-' | '.' | '–') => is_latin(letters.next()),
        letter => is_latin(letter),
    };

    let is_begun = is_latin(name.chars().next()) && continues(&mut text[..at].chars().rev());
    let is_continued = is_latin(name.chars().next_back()) && continues(&mut after.chars());
    !is_begun && !is_continued && !after.starts_with(['(', '['])
}

/// One goes between Chinese and Latin letters.
fn space(before: Option<char>, after: Option<char>) -> Option<char> {
    let (before, after) = before.zip(after)?;
    let needs_one = |one: char, other: char| HAN.contains(&one) && other.is_ascii_alphanumeric();
    (needs_one(before, after) || needs_one(after, before)).then_some(' ')
}
