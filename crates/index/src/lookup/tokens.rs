//! Splits text into tokens. Queries and indexed text go through the same steps, so case, character width, punctuation and
//! inflection make no difference.

use faultline_text::HAN;
use std::ops::Range;

/// Calls `visit` with the byte range and the key of each token: a Chinese character, or a stemmed word. `camelCase` is
/// two words.
pub fn tokenize(text: &str, mut visit: impl FnMut(Range<usize>, &str)) {
    let mut word = String::new();
    let mut start = 0;
    let mut previous = ' ';
    // The trailing space ends the last word.
    for (at, character) in text.char_indices().chain([(text.len(), ' ')]) {
        let end = at + character.len_utf8();
        let character = half_width(character);
        let is_han = HAN.contains(&character);
        let is_letter = !is_han && character.is_alphanumeric();
        if !word.is_empty() && (!is_letter || character.is_uppercase() && starts_word(previous, &text[end..])) {
            stem(&mut word);
            visit(start..at, &word);
            word.clear();
        }
        if is_han {
            visit(at..end, &text[at..end]);
        } else if is_letter {
            if word.is_empty() {
                start = at;
            }
            word.push(character.to_ascii_lowercase());
        }
        previous = character;
    }
}

/// The keys of a text's tokens.
pub fn keys(text: &str) -> Vec<String> {
    let mut keys = Vec::new();
    tokenize(text, |_, key| keys.push(key.to_owned()));
    keys
}

/// Only the letters and digits, in lower case: "Red-Lock" becomes "redlock".
pub fn joined(text: &str) -> String {
    text.chars().map(half_width).filter(|it| it.is_alphanumeric()).map(|it| it.to_ascii_lowercase()).collect()
}

/// Whether a capital letter starts a word, as in `preVote` and `HTTPServer`, but not in `IDs`.
fn starts_word(previous: char, rest: &str) -> bool {
    let lower_case = rest.bytes().take_while(u8::is_ascii_lowercase).count();
    previous.is_lowercase() || previous.is_uppercase() && lower_case > 1
}

fn half_width(character: char) -> char {
    match character {
        // The full-width forms are in ASCII order.
        '\u{ff01}'..='\u{ff5e}' => char::from_u32(character as u32 - 0xfee0).unwrap_or(character),
        other => other,
    }
}

/// Removes the common English suffixes from a lower-case word. The result need not be a word: "fence" and "fencing" both
/// become "fenc".
pub fn stem(word: &mut String) {
    if word.len() < 3 || !word.is_ascii() {
        return;
    }
    if !replace(word, "ies", "y", 2) && !replace(word, "ied", "y", 2) && !ends_with_any(word, &["ss", "us", "is"]) {
        replace(word, "s", "", 2);
    }
    if (replace(word, "ing", "", 3) || replace(word, "ed", "", 3))
        && let [_, _, .., before, last] = word.as_bytes()
        && before == last
        && !b"lsfz".contains(last)
    {
        word.pop();
    }
    for (suffix, replacement) in [("ability", "abl"), ("ency", "ent"), ("ence", "ent"), ("tion", "t")] {
        replace(word, suffix, replacement, 4);
    }
    replace(word, "e", "", 3);
}

fn ends_with_any(word: &str, suffixes: &[&str]) -> bool {
    suffixes.iter().any(|suffix| word.ends_with(suffix))
}

/// Replaces a suffix if at least `stem_min` letters precede it.
fn replace(word: &mut String, suffix: &str, replacement: &str, stem_min: usize) -> bool {
    let applies = word.len() >= suffix.len() + stem_min && word.ends_with(suffix);
    if applies {
        word.truncate(word.len() - suffix.len());
        word.push_str(replacement);
    }
    applies
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn setting_names_are_split_into_words() {
        assert_eq!(keys("lockWatchdogTimeout"), ["lock", "watchdog", "timeout"]);
        assert_eq!(keys("max.poll_records"), ["max", "poll", "record"]);
        assert_eq!(keys("useTCCFence, IDs, 2PC"), ["use", "tcc", "fenc", "id", "2pc"]);
        assert_eq!(keys("Ｒｅｄｉｓ锁过期"), ["redis", "锁", "过", "期"]);
    }

    #[test]
    fn inflections_have_the_same_stem() {
        for forms in [
            "retry retries retried retrying",
            "commit commits committed committing",
            "crash crashes crashed",
            "pause pauses paused",
            "elect elected election elections",
            "replicate replicated replication",
            "partition partitions partitioned",
            "idempotent idempotence idempotency",
            "linearizable linearizability",
        ] {
            let stems = keys(forms);
            assert!(stems.iter().all(|stem| *stem == stems[0]), "{stems:?}");
        }
    }
}
