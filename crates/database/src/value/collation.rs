//! How strings compare. [`Collation::is_exact`] says where that follows the servers; the rest goes by code point.

use std::cmp::Ordering;

/// The letter without its accent for each character from U+00C0 on, or `.` if there is none.
const BASE_LETTERS: &[u8] = b"\
    aaaaaa.ceeeeiiiidnooooo.ouuuuy..aaaaaa.ceeeeiiiidnooooo.ouuuuy.yaaaaaaccccccccddddeeeeeeeeeegggg\
    gggghhhhiiiiiiiii...jjkk.llllll..llnnnnnn...oooooo..rrrrrrsssssssstttt..uuuuuuuuuuuuwwyyyzzzzzz.\
    ................................oo.............uu............................aaiioouuuuuuuuuu";
/// In the order of the Unicode Collation Algorithm.
const PUNCTUATION: &str = "\t\n\r _-,;:!?.'\"()[]{}@*/\\&#%`^+<=>|~$";

/// Where two meet, the later applies, so a column's collation overrides the default one of a literal.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Collation {
    /// glibc's `en_US`, PostgreSQL's usual default: dictionary order, in which punctuation only breaks ties.
    English,
    /// `utf8mb4_0900_ai_ci`
    Insensitive,
    /// `utf8mb4_unicode_ci`, which ignores trailing spaces.
    InsensitivePadded,
    /// `utf8mb4_general_ci`, which also does, and sorts by the code of the capital letter.
    General,
    /// The same for ASCII in another character set, such as `gbk_chinese_ci` or `latin1_swedish_ci`.
    Legacy,
    /// `utf8mb4_0900_as_ci`, and `citext`.
    AccentSensitive,
    /// `utf8mb4_0900_as_cs`
    Sensitive,
    /// `utf8mb4_bin`
    BinaryPadded,
    /// The same for ASCII in another character set, such as `gbk_bin`.
    LegacyBinary,
    /// `utf8mb4_0900_bin`, and `C`.
    Binary,
}

encode_as_number!(Collation);

fn lowercase(letter: char) -> char {
    letter.to_lowercase().next().unwrap_or(letter)
}

fn base_letter(letter: char) -> char {
    match (letter as usize).checked_sub(0xc0).and_then(|offset| BASE_LETTERS.get(offset)) {
        None | Some(b'.') => lowercase(letter),
        Some(base) => char::from(*base),
    }
}

impl Collation {
    /// `None` if it is not modelled.
    pub fn named(name: &str) -> Option<Collation> {
        let name = name.to_ascii_lowercase();
        let is_unicode = name.starts_with("utf8");
        Some(match (&*name, name.split_once('_').map_or("", |(_, rules)| rules)) {
            ("c" | "posix" | "c.utf8" | "c.utf-8" | "ucs_basic" | "binary", _) | (_, "0900_bin") => Collation::Binary,
            ("default" | "en_us" | "en_us.utf8" | "en_us.utf-8", _) => Collation::English,
            (_, "0900_ai_ci") => Collation::Insensitive,
            (_, "unicode_ci" | "unicode_520_ci") => Collation::InsensitivePadded,
            (_, "general_ci") if is_unicode => Collation::General,
            ("latin1_swedish_ci", _) | (_, "general_ci" | "chinese_ci") => Collation::Legacy,
            (_, "0900_as_ci") => Collation::AccentSensitive,
            (_, "0900_as_cs") => Collation::Sensitive,
            (_, "bin") if is_unicode => Collation::BinaryPadded,
            (_, "bin") => Collation::LegacyBinary,
            _ => return None,
        })
    }

    /// Whether every server with this collation orders two strings as the model does.
    pub fn is_exact(self, one: &str, other: &str) -> bool {
        use Collation::*;
        let is_known = |letter: char| match self {
            Binary | BinaryPadded => true,
            Legacy | LegacyBinary => letter.is_ascii(),
            _ if matches!(letter, ' '..='~') || base_letter(letter).is_ascii_alphabetic() => true,
            // MySQL sorts the common Chinese characters by code point. PostgreSQL leaves that to its locale.
            _ => self != English && ('\u{4e00}'..='\u{9fff}').contains(&letter),
        };

        let [mut ones, mut others] = [one, other].map(str::chars);
        loop {
            let pair = [ones.next(), others.next()];
            if pair[0] != pair[1] && !pair.into_iter().flatten().all(is_known) {
                return false;
            }
            match pair {
                [Some(one), Some(other)] if one == other || Insensitive.weight(one).eq(Insensitive.weight(other)) => {}
                _ => break,
            }
        }

        // ICU, PostgreSQL's other provider, sorts punctuation before letters. The two also differ in their ties.
        let is_tie =
            || self.weights(one).eq(self.weights(other)) && Sensitive.weights(one).ne(Sensitive.weights(other));
        self != English || (self.compare(one, other) == Sensitive.compare(one, other) && !is_tie())
    }

    pub(crate) fn compare(self, one: &str, other: &str) -> Ordering {
        use Collation::*;
        let is_padded = matches!(self, InsensitivePadded | General | Legacy | BinaryPadded | LegacyBinary);
        let [one, other] = [one, other].map(|text| if is_padded { text.trim_end_matches(' ') } else { text });
        if one == other {
            return Ordering::Equal;
        }

        let letters = || self.weights(one).cmp(self.weights(other));
        let accents = || self.significant(one).map(lowercase).cmp(self.significant(other).map(lowercase));
        // A small letter precedes its capital.
        let case = || self.significant(other).cmp(self.significant(one));
        let placed = |letter: char| (!is_ignored(letter), letter);
        match self {
            Binary | BinaryPadded | LegacyBinary => one.cmp(other),
            Insensitive | InsensitivePadded | General | Legacy => letters(),
            AccentSensitive => letters().then_with(accents),
            Sensitive => letters().then_with(accents).then_with(case),
            English => letters()
                .then_with(accents)
                .then_with(case)
                .then_with(|| one.chars().map(placed).cmp(other.chars().map(placed))),
        }
    }

    fn significant(self, text: &str) -> impl Iterator<Item = char> {
        text.chars().filter(move |letter| self != Collation::English || !is_ignored(*letter))
    }

    /// What decides the order before accents and case do.
    fn weights(self, text: &str) -> impl Iterator<Item = u32> {
        self.significant(text).flat_map(move |letter| self.weight(letter))
    }

    fn weight(self, letter: char) -> impl Iterator<Item = u32> {
        let is_general = matches!(self, Collation::General | Collation::Legacy);
        let expanded = match (base_letter(letter), is_general) {
            ('ß', _) => [Some('s'), (!is_general).then_some('s')],
            ('æ', false) => [Some('a'), Some('e')],
            ('œ', false) => [Some('o'), Some('e')],
            (base, _) => [Some(base), None],
        };

        expanded.into_iter().flatten().map(move |letter| match PUNCTUATION.find(letter) {
            _ if is_general => letter.to_ascii_uppercase().into(),
            Some(position) => position as u32,
            None => 0x80 + u32::from(letter),
        })
    }
}

/// Whether glibc skips a character until it must break a tie.
fn is_ignored(letter: char) -> bool {
    letter != '$' && PUNCTUATION.contains(letter)
}
