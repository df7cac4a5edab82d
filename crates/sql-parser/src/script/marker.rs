//! The documented ways to mark a section: the comments `-- session NAME` and `-- assert NAME`, and labels such as `T1`.

use faultline_sql::reading::Section;
use faultline_text::{Text, say};

use super::{begins, begins_any, is_in_word};

const NAME_LENGTH: usize = 64;
const NUMERALS: &str = "一二三四五六七八";

/// What reports call their sessions.
const LABELS: &str =
    "session|transaction|connection|terminal|client|thread|trx|txn|tx|会话|事务|连接|终端|窗口|客户端|线程";

/// A text that begins by naming a session.
pub(crate) struct Label {
    pub name: String,
    /// Whether it is only that, as opposed to a sentence such as "T2 waits".
    pub is_bare: bool,
}

/// Reads a line that is only a comment. The error is for one that may or may not be a marker.
pub(crate) fn read(line: &str) -> Result<Option<Section>, Text> {
    let Some(comment) = comment(line) else { return Ok(None) };

    if let Some(rest) = after_session(comment) {
        return name(rest, "session Alice").map(|name| Some(Section::Session(name)));
    }
    if let Some(keyword) = misspelt(comment) {
        return Err(say!(
            "Did you mean `-- {keyword} NAME`? If this is an ordinary comment, begin it with another word.",
            "是不是想写 `-- {keyword} 名称`？如果这只是普通注释，请换一个词开头。"
        ));
    }
    if let Some(rest) = after(comment, "assert").or_else(|| after(comment, "断言")) {
        return name(rest, "assert no-overdraft").map(|name| Some(Section::Assertion(name)));
    }
    Ok(None)
}

/// Reads `Session 1:`, `**事务A**`, `T2 (the transfer)`, `T1>`, `[A]`, or a comment with one of these.
pub(crate) fn label(remark: &str) -> Option<Label> {
    let comment = comment(remark);
    let text = comment.unwrap_or(remark).trim_matches(|letter| is_blank(letter) || "#*_`=[]【】:：>".contains(letter));
    if text.len() == 1 && text.starts_with(|letter: char| letter.is_ascii_uppercase()) {
        return Some(Label { name: text.to_owned(), is_bare: true });
    }

    let short = text.strip_prefix('S').filter(|rest| rest.parse::<u8>().is_ok());
    let numbered = numbered(text).or(short)?;
    let name = ordinal(numbered)?;
    let rest = numbered[name.len()..].trim_start();
    let is_aside = rest.starts_with(['(', '（']) || comment.is_some() && !rest.starts_with(is_in_word);
    Some(Label { name: name.to_owned(), is_bare: rest.is_empty() || is_aside })
}

/// The session that a sentence is about: the one with which it begins, or else the last, as in "While T1 waits, T2 runs:".
pub(crate) fn mentioned(sentence: &str) -> Option<String> {
    if let Some(label) = label(sentence) {
        return Some(label.name);
    }

    for (start, letter) in sentence.char_indices().rev() {
        if letter.is_ascii() && sentence[..start].ends_with(|earlier: char| earlier.is_ascii_alphanumeric()) {
            continue;
        }

        // In a sentence, a single letter in lower case is an article.
        let rest = &sentence[start..];
        let name =
            numbered(rest).and_then(ordinal).filter(|name| !name.starts_with(char::is_lowercase) && *name != "I");
        if let Some(name) = name.or_else(|| counted(rest)) {
            return Some(name.to_owned());
        }
    }
    None
}

/// The number of the session with which "second transaction" begins.
fn counted(text: &str) -> Option<&'static str> {
    for (word, number) in [("first ", "1"), ("second ", "2"), ("third ", "3")] {
        if begins(text, word) && (begins_any(&text[word.len()..], LABELS) || begins(&text[word.len()..], "one")) {
            return Some(number);
        }
    }
    None
}

/// A remark of up to three words, such as `shell 1>` or `/* t1:wait */`, as a session's name.
pub(crate) fn short_name(remark: &str) -> Option<String> {
    let text = comment(remark).unwrap_or(remark).split([',', ':', '：', '，']).next()?;
    let words = Vec::from_iter(text.split(|letter: char| !letter.is_alphanumeric()).filter(|word| !word.is_empty()));
    let name = words.join("-");
    ((1..=3).contains(&words.len()) && name.chars().count() <= NAME_LENGTH).then_some(name)
}

/// Each word of a remark that has a number or a capital letter after it, as in `con1`, `psql #2` or `job A`.
pub(crate) fn numbered_words(remark: &str) -> Vec<(String, &str)> {
    let mut found = Vec::new();
    let mut rest = remark;
    while let Some(start) = rest.find(char::is_alphabetic) {
        let is_ascii = rest[start..].starts_with(|letter: char| letter.is_ascii());
        let after =
            rest[start..].trim_start_matches(|letter: char| letter.is_alphabetic() && letter.is_ascii() == is_ascii);
        let word = &rest[start..rest.len() - after.len()];
        let number = ordinal(after.trim_start_matches([' ', '#', '_', '-']));
        found.extend(number.filter(|it| !it.starts_with(char::is_lowercase)).map(|it| (word.to_lowercase(), it)));
        rest = after;
    }
    found
}

/// Whether two names are one session's, such as `2` and `T2`.
pub(crate) fn is_same(name: &str, other: &str) -> bool {
    numbered(name).unwrap_or(name).eq_ignore_ascii_case(numbered(other).unwrap_or(other))
}

/// A text from the number or letter of its label on.
fn numbered(comment: &str) -> Option<&str> {
    for word in LABELS.split('|') {
        let Some((start, rest)) = comment.split_at_checked(word.len()) else { continue };
        // `clients` is not client s, nor `txn` tx n.
        if !start.eq_ignore_ascii_case(word) || rest.starts_with(['s', 'S', 'n', 'N']) {
            continue;
        }

        let rest = rest.trim_start_matches([' ', '#', '_', '-']);
        if ordinal(rest).is_some() {
            return Some(rest);
        }
    }

    // In lower case, it is usually a table.
    comment.strip_prefix('T').filter(|rest| rest.starts_with(char::is_numeric) && ordinal(rest).is_some())
}

/// The number or single letter with which a text begins. Chinese words may follow without a space.
fn ordinal(text: &str) -> Option<&str> {
    if let Some(rest) = text.strip_prefix(|letter| NUMERALS.contains(letter)) {
        // 一 also begins words, as in 会话一致性.
        if text.starts_with('一') && rest.starts_with(|letter| "致直般定样起旦个次些共".contains(letter)) {
            return None;
        }
        return Some(&text[..text.len() - rest.len()]);
    }

    let word = text.split(|letter: char| !letter.is_ascii_alphanumeric()).next()?;
    (word.len() == 1 || word.parse::<u64>().is_ok()).then_some(word)
}

/// The text of a comment, without decoration such as `==== … ====`.
fn comment(line: &str) -> Option<&str> {
    let line = line.trim_matches(is_blank);
    let text = match ["--", "－－", "#", "//"].iter().find_map(|opener| line.strip_prefix(opener)) {
        Some(text) => text,
        None => line.strip_prefix("/*")?.strip_suffix("*/").filter(|inside| !inside.contains("*/"))?,
    };
    Some(text.trim_matches(|letter| is_blank(letter) || "-=*#[]【】".contains(letter)))
}

fn is_blank(letter: char) -> bool {
    letter.is_whitespace() || matches!(letter, '\u{FEFF}' | '\u{200B}')
}

fn after_session(comment: &str) -> Option<&str> {
    after(comment, "session").or_else(|| after(comment, "会话"))
}

/// What follows the keyword. `session1`, `sessionA` and `会话一` have a name, but `sessions` and `会话表` are other words.
fn after<'a>(comment: &'a str, keyword: &str) -> Option<&'a str> {
    let (start, rest) = comment.split_at_checked(keyword.len())?;
    if !start.eq_ignore_ascii_case(keyword) {
        return None;
    }

    let joined = rest.trim_start_matches(['_', '-']);
    let suffix = joined.split(|letter| !is_in_word(letter)).next().unwrap_or_default();
    let is_number = suffix.chars().all(|letter| letter.is_numeric() || NUMERALS.contains(letter));
    let is_letter = suffix.len() == 1 && !suffix.eq_ignore_ascii_case("s");
    if !is_number && !is_letter {
        return None;
    }
    Some(joined.trim_start_matches(|letter: char| letter.is_whitespace() || ":：#".contains(letter)))
}

/// The keyword that a comment such as `sesion B` is one typo away from.
fn misspelt(comment: &str) -> Option<&'static str> {
    let (word, rest) = comment.split_at(comment.find(|letter: char| !letter.is_ascii_alphabetic())?);
    let word = word.to_ascii_lowercase();
    if ["sessions", "asserts", "asset"].contains(&&*word) || name(rest.trim_start(), "").is_err() {
        return None;
    }
    ["session", "assert"].into_iter().find(|keyword| strsim::osa_distance(&word, keyword) == 1)
}

fn name(text: &str, example: &str) -> Result<String, Text> {
    let end = text.find(|letter| !is_in_word(letter) && letter != '-').unwrap_or(text.len());
    let (name, remark) = text.split_at(end);
    if (1..=NAME_LENGTH).contains(&name.chars().count()) && !remark.trim_start().starts_with(is_in_word) {
        return Ok(name.to_owned());
    }
    Err(unclear_name(example))
}

fn unclear_name(example: &str) -> Text {
    say!(
        "The name must be one word of up to {NAME_LENGTH} characters, as in `-- {example}`; a remark may follow a colon. If this is an ordinary comment, begin it with another word.",
        "名称必须是一个词，最多 {NAME_LENGTH} 个字符，例如 `-- {example}`；说明可以写在冒号之后。如果这只是普通注释，请换一个词开头。"
    )
}
