//! How strings compare. Latin letters, digits and ASCII punctuation follow the servers; the rest goes by code point.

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
    /// PostgreSQL's `en_US`: dictionary order, but only identical strings are equal.
    English,
    /// `utf8mb4_0900_ai_ci`
    Insensitive,
    /// `utf8mb4_unicode_ci`, which ignores trailing spaces.
    InsensitivePadded,
    /// `utf8mb4_general_ci`, which also does, and sorts by the code of the capital letter.
    General,
    /// `utf8mb4_0900_as_ci`, and `citext`.
    AccentSensitive,
    /// `utf8mb4_0900_as_cs`
    Sensitive,
    /// `utf8mb4_bin`
    BinaryPadded,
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
        Some(match (&*name, name.split_once('_').map_or("", |(_, rules)| rules)) {
            ("c" | "posix" | "c.utf8" | "c.utf-8" | "ucs_basic" | "binary", _) | (_, "0900_bin") => Collation::Binary,
            ("default" | "en_us" | "en_us.utf8" | "en_us.utf-8", _) => Collation::English,
            (_, "0900_ai_ci") => Collation::Insensitive,
            (_, "unicode_ci" | "unicode_520_ci") => Collation::InsensitivePadded,
            ("latin1_swedish_ci", _) | (_, "general_ci" | "chinese_ci") => Collation::General,
            (_, "0900_as_ci") => Collation::AccentSensitive,
            (_, "0900_as_cs") => Collation::Sensitive,
            (_, "bin") => Collation::BinaryPadded,
            _ => return None,
        })
    }

    pub(crate) fn compare(self, one: &str, other: &str) -> Ordering {
        use Collation::*;
        let is_padded = matches!(self, InsensitivePadded | General | BinaryPadded);
        let [one, other] = [one, other].map(|text| if is_padded { text.trim_end_matches(' ') } else { text });
        if one == other {
            return Ordering::Equal;
        }

        let letters = || self.weights(one).cmp(self.weights(other));
        let accents = || one.chars().map(lowercase).cmp(other.chars().map(lowercase));
        match self {
            Binary | BinaryPadded => one.cmp(other),
            Insensitive | InsensitivePadded | General => letters(),
            AccentSensitive => letters().then_with(accents),
            // A small letter precedes its capital.
            English | Sensitive => letters().then_with(accents).then_with(|| other.cmp(one)),
        }
    }

    /// What decides the order before accents and case do.
    fn weights(self, text: &str) -> impl Iterator<Item = u32> {
        let expanded = move |letter| match (base_letter(letter), self == Collation::General) {
            ('ß', is_general) => [Some('s'), (!is_general).then_some('s')],
            ('æ', false) => [Some('a'), Some('e')],
            ('œ', false) => [Some('o'), Some('e')],
            (base, _) => [Some(base), None],
        };

        text.chars().flat_map(expanded).flatten().map(move |letter| match (self, PUNCTUATION.find(letter)) {
            (Collation::General, _) => letter.to_ascii_uppercase().into(),
            (Collation::English, Some(_)) => letter.into(),
            (_, Some(position)) => position as u32,
            (_, None) => 0x80 + u32::from(letter),
        })
    }
}
