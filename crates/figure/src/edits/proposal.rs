//! Proposes a user's names for nodes in an author's sentence, for [`ShownRun::renamed`].
//!
//! There a name is only a word, so this replaces words. It leaves alone what merely contains a name: `api-1`,
//! `db.commit`, or "Client 12" when Client 1 is renamed.

use crate::ShownRun;
use faultline_sim::sorted::sort_by_key;
use faultline_sim::trace::NodeId;
use faultline_text::{HAN, Text};
use std::borrow::Cow;

/// Each name in one language, with its replacement.
type Replacements = Vec<(String, String)>;

pub(super) fn propose(run: &ShownRun, text: &Text) -> Text {
    let mut text = text.clone();
    if run.topology.renamed.is_empty() {
        return text;
    }

    let [en, zh] = replacements(run);
    replace(&mut text.en, &en);
    replace(&mut text.zh, &zh);
    text
}

/// For English and for Chinese, the longest name first.
fn replacements(run: &ShownRun) -> [Replacements; 2] {
    let unedited = run.unedited();
    let renamed = &run.topology.renamed;

    let mut en = Replacements::new();
    let mut zh = Replacements::new();
    for node in (0..unedited.topology.nodes.len() as u8).map(NodeId) {
        let new = renamed.iter().rfind(|(own, _)| *own == node).map(|(_, name)| name);
        let variable = unedited.scenario.own_source().map(|_| Text::same(unedited.topology.name(node)));
        for old in variable.into_iter().chain([unedited.topology.display_name(node)]) {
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
    for (_, name) in renamed {
        en.push((name.en.to_string(), name.en.to_string()));
        zh.push((name.zh.to_string(), name.zh.to_string()));
    }

    for names in [&mut en, &mut zh] {
        names.retain(|(old, _)| !old.is_empty());
        sort_by_key(names, |(old, _)| usize::MAX - old.len());
    }
    [en, zh]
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
        if old == new {
            replaced.push_str(new);
            continue;
        }

        replaced.extend(space(replaced.chars().next_back(), new.chars().next()));
        replaced.push_str(new);
        replaced.extend(space(new.chars().next_back(), text[at..].chars().next()));
    }
    *text = replaced.into();
}

/// Whether `name` stands by itself at this position. Chinese has no spaces between words.
fn is_word(text: &str, at: usize, name: &str) -> bool {
    let Some(after) = text[at..].strip_prefix(name) else { return false };
    let is_begun = is_latin(name.chars().next()) && continues_word(&mut text[..at].chars().rev());
    let is_continued = is_latin(name.chars().next_back()) && continues_word(&mut after.chars());
    !is_begun && !is_continued && !after.starts_with(['(', '['])
}

fn is_latin(letter: Option<char>) -> bool {
    letter.is_some_and(|letter| letter.is_ascii_alphanumeric() || letter == '_')
}

/// Whether the letters next to a name make it part of a longer word, such as `api-1` or `db.commit`.
fn continues_word(letters: &mut dyn Iterator<Item = char>) -> bool {
    match letters.next() {
        Some('-' | '.' | '–') => is_latin(letters.next()),
        letter => is_latin(letter),
    }
}

/// One goes between Chinese and Latin letters.
fn space(before: Option<char>, after: Option<char>) -> Option<char> {
    let before = before?;
    let after = after?;
    let changes_script = (HAN.contains(&before) && after.is_ascii_alphanumeric())
        || (before.is_ascii_alphanumeric() && HAN.contains(&after));
    changes_script.then_some(' ')
}
