//! English and Chinese text in one value, so that a missing translation does not compile.

pub mod direction;
pub mod id;
pub mod markup;

use serde::{Deserialize, Serialize};
use std::borrow::Cow;
use std::fmt;
use std::ops::RangeInclusive;

/// The Han characters of everyday Chinese: Unicode's CJK Unified Ideographs block.
pub const HAN: RangeInclusive<char> = '\u{4E00}'..='\u{9FFF}';

/// A UI language.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum Language {
    #[default]
    English,
    SimplifiedChinese,
}

/// A string in English and in Simplified Chinese.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Text {
    pub en: Cow<'static, str>,
    pub zh: Cow<'static, str>,
}

/// Strips a trailing gloss from a Chinese term: 协调者（coordinator） becomes 协调者.
pub fn without_gloss(words: &str) -> &str {
    words.split_once('（').map_or(words, |(words, _)| words)
}

/// A number with thousands separators: 48,210.
pub fn grouped(number: u64) -> String {
    let digits = number.to_string();
    let mut text = String::with_capacity(digits.len() + digits.len() / 3);
    for (index, digit) in digits.chars().enumerate() {
        if index > 0 && (digits.len() - index).is_multiple_of(3) {
            text.push(',');
        }
        text.push(digit);
    }
    text
}

/// A count with its English noun: "1 run", "48,210 runs".
pub fn counted(number: u64, one: &str) -> String {
    let several = if number == 1 { "" } else { "s" };
    format!("{} {one}{several}", grouped(number))
}

impl Text {
    /// Static text.
    pub const fn new(en: &'static str, zh: &'static str) -> Text {
        Text { en: Cow::Borrowed(en), zh: Cow::Borrowed(zh) }
    }

    /// The empty text.
    pub const NONE: Text = Text { en: Cow::Borrowed(""), zh: Cow::Borrowed("") };

    /// Text that is the same in both languages, such as a message or product name.
    pub const fn same(word: &'static str) -> Text {
        Text::new(word, word)
    }

    /// "A, B and C".
    pub fn list(items: impl IntoIterator<Item = Text>) -> Text {
        let mut items = items.into_iter().peekable();
        let mut en = String::new();
        let mut zh = String::new();
        while let Some(item) = items.next() {
            if !en.is_empty() {
                en += if items.peek().is_some() { ", " } else { " and " };
                zh += "、";
            }
            en += &item.en;
            zh += &item.zh;
        }
        Text { en: en.into(), zh: zh.into() }
    }

    /// A sentence as a clause of a longer one.
    #[must_use]
    pub fn without_full_stop(&self) -> Text {
        let en = self.en.trim_end_matches('.').to_owned();
        let zh = self.zh.trim_end_matches('。').to_owned();
        Text { en: en.into(), zh: zh.into() }
    }

    /// Whether it is the same in both languages, as an identifier or a user's text is.
    pub fn is_untranslated(&self) -> bool {
        self.en == self.zh
    }

    /// The text in one language.
    pub fn in_language(&self, language: Language) -> &str {
        match language {
            Language::English => &self.en,
            Language::SimplifiedChinese => &self.zh,
        }
    }
}

/// Surrounds a Chinese argument until [`spaced`] has seen its neighbours. It is Unicode's invisible separator.
const SEAM: char = '\u{2063}';

impl fmt::Display for Text {
    /// `{text}` is the English. `{text:#}` is the Chinese, for use in [`say!`] only.
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        if formatter.alternate() { write!(formatter, "{SEAM}{}{SEAM}", self.zh) } else { formatter.write_str(&self.en) }
    }
}

/// A function whose error is only a message returns it as a `Text`.
impl std::error::Error for Text {}

/// Sets the spaces around the arguments of a Chinese sentence: one between Chinese and Latin letters or digits, and none
/// between Chinese characters or next to Chinese punctuation.
pub fn spaced(sentence: String) -> Cow<'static, str> {
    if !sentence.contains(SEAM) {
        return sentence.into();
    }
    let is_han = |letter: char| HAN.contains(&letter);
    let is_punctuation = |letter: char| matches!(letter, '\u{3000}'..='\u{303F}' | '\u{FF00}'..='\u{FFEF}' | '“' | '”');
    let mut text = String::with_capacity(sentence.len());
    let mut had_space = false;
    for piece in sentence.split(SEAM) {
        had_space |= piece.starts_with(' ');
        let words = piece.trim_matches(' ');
        let Some(next) = words.chars().next() else { continue };
        let has_space = text.chars().next_back().is_some_and(|last| match (is_han(last), is_han(next)) {
            _ if is_punctuation(last) || is_punctuation(next) => false,
            (true, true) => false,
            (true, false) => had_space || next.is_ascii_alphanumeric(),
            (false, true) => had_space || last.is_ascii_alphanumeric(),
            (false, false) => had_space,
        });
        text.push_str(if has_space { " " } else { "" });
        text.push_str(words);
        had_space = piece.ends_with(' ');
    }
    text.into()
}

/// A sentence in both languages, with the variables in scope: `say!("{node} is down", "{node:#}已宕机")`.
///
/// `{node:#}` is the Chinese of a [`Text`], with spaces around it where they belong. Positional arguments go to the Chinese
/// sentence only.
#[macro_export]
macro_rules! say {
    ($en:literal, $zh:literal $(, $argument:expr)* $(,)?) => {
        $crate::Text { en: format!($en).into(), zh: $crate::spaced(format!($zh $(, $argument)*)) }
    };
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn chinese_arguments_are_spaced_by_their_neighbours() {
        let client = Text::new("Client 1", "客户端 1");
        let redis = Text::same("Redis");
        let coordinator = Text::new("Coordinator", "协调者");
        assert_eq!(say!("{client} asks {redis}", "{client:#}请求{redis:#}。").zh, "客户端 1 请求 Redis。");
        assert_eq!(say!("{coordinator} asks {client}", "{coordinator:#} 询问 {client:#}").zh, "协调者询问客户端 1");
        assert_eq!(say!("{redis} → {coordinator}", "{redis:#} → {coordinator:#}").zh, "Redis → 协调者");
        assert_eq!(say!("{client} {redis}", "（{client:#} {redis:#}）").zh, "（客户端 1 Redis）");
    }

    #[test]
    fn a_boxed_error_is_in_english() {
        let error: Box<dyn std::error::Error + Send + Sync> = Text::new("no events", "没有事件").into();
        assert_eq!(error.to_string(), "no events");
    }

    #[test]
    fn a_list_has_the_punctuation_of_each_language() {
        let list = |names: &[&'static str]| Text::list(names.iter().copied().map(Text::same));
        assert_eq!(list(&["A"]), Text::same("A"));
        assert_eq!(list(&["A", "B", "C"]), Text::new("A, B and C", "A、B、C"));
    }
}
