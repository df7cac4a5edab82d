//! Text metrics without a browser: per-character width estimates that no common font exceeds.

use crate::chinese_words::are_joined;
use faultline_text::Text;
use faultline_text::direction::{ISOLATES, JOINERS};

/// The font size in pixels that the estimates are for.
pub const LABEL_PX: f64 = 13.0;
/// How much wider bold text is.
pub const BOLD: f64 = 1.1;
/// The line height of a label, without and with Han characters, whose fonts are taller.
pub(crate) const LATIN_HEIGHT_PX: f64 = 17.0;
pub(crate) const HAN_HEIGHT_PX: f64 = 20.0;

/// A sentence wider than this many Latin characters gets a smaller font on a phone.
const LONG: usize = 112;

/// Whether a sentence needs the smaller font. A Han character counts as two.
pub fn is_long(sentence: &str) -> bool {
    sentence.chars().map(|letter| if is_han(letter) { 2 } else { 1 }).sum::<usize>() > LONG
}

/// The width of a text at the size of labels, in pixels.
pub fn width(text: &str) -> f64 {
    text.chars().map(width_em).sum::<f64>() * LABEL_PX
}

/// The height of its box, in pixels.
pub fn height(text: &str) -> f64 {
    if text.chars().any(is_han) { HAN_HEIGHT_PX } else { LATIN_HEIGHT_PX }
}

/// Whether a character is Han or full-width punctuation, and so one em wide.
pub(crate) fn is_han(letter: char) -> bool {
    matches!(letter, '\u{2E80}'..='\u{9FFF}' | '\u{F900}'..='\u{FAFF}' | '\u{FE30}'..='\u{FE4F}' | '\u{FF00}'..='\u{FFEF}')
}

fn width_em(letter: char) -> f64 {
    match letter {
        _ if is_han(letter) => 1.0,
        _ if ISOLATES.contains(&letter) || JOINERS.contains(&letter) => 0.0,
        'i' | 'j' | 'l' | 'I' | '.' | ',' | ':' | ';' | '\'' | '|' | '!' => 0.32,
        ' ' | '\u{a0}' => 0.32,
        'f' | 't' | 'r' | '(' | ')' | '-' | '/' => 0.42,
        'm' | 'w' | 'M' | 'W' | '@' | '%' => 0.98,
        's' | 'c' | 'z' => 0.55,
        'A'..='Z' => 0.79,
        '×' | '+' | '=' | '<' | '>' | '→' | '–' | '—' | '…' => 0.84,
        _ => 0.64,
    }
}

/// Wraps a sentence to `room` pixels at a font size, breaking at spaces and between Han characters.
pub fn wrapped(sentence: &str, room: f64, letter_px: f64) -> Vec<String> {
    let px = |text: &str| width(text) * letter_px / LABEL_PX;
    let mut lines = vec![String::new()];
    for word in words(sentence) {
        match lines.last_mut().filter(|line| line.is_empty() || px(line) + px(word.trim_end()) <= room) {
            Some(line) => line.push_str(word),
            None => lines.push(word.to_owned()),
        }
    }
    lines.iter().map(|line| line.trim_end().to_owned()).collect()
}

/// Splits a sentence into unbreakable units: words, each with its trailing space or punctuation.
fn words(sentence: &str) -> Vec<&str> {
    const CLOSING: &str = "，。；：、！？）”";
    const OPENING: &str = "（“";
    // Pairs can chain beyond any word, and a narrow label must still wrap.
    const CHINESE_WORD_BYTES_MAX: usize = 4 * 3;
    let mut words = Vec::new();
    let mut start = 0;
    let mut before = ' ';
    for (index, letter) in sentence.char_indices() {
        let new = (before == ' ' || is_han(before) || is_han(letter))
            && !CLOSING.contains(letter)
            && !OPENING.contains(before)
            && letter != ' '
            && (index - start >= CHINESE_WORD_BYTES_MAX || !are_joined(before, letter));
        if new && index > start {
            words.push(&sentence[start..index]);
            start = index;
        }
        before = letter;
    }
    words.push(&sentence[start..]);
    words
}

/// A numbered display name for a tight space, in any language: "Server 2" is "S2". `None` for other names.
pub(crate) fn abbreviated(name: &Text) -> Option<String> {
    let (title, number) = name.en.rsplit_once(' ').filter(|(_, number)| number.len() <= 2)?;
    Some(format!("{}{number}", title.chars().next()?))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_numbered_names_are_abbreviated() {
        assert_eq!(abbreviated(&Text::new("Server 12", "服务器 12")).as_deref(), Some("S12"));
        assert_eq!(abbreviated(&Text::same("Load balancer")), None);
    }

    #[test]
    fn lines_break_between_words() {
        assert_eq!(words("p1 may go on"), ["p1 ", "may ", "go ", "on"]);
        assert_eq!(words("协调者（c）宕机。"), ["协调者", "（c）", "宕机。"]);
        assert_eq!(words("生产者的消息是原子操作"), ["生产者", "的", "消息", "是", "原子", "操作"]);
        let lines = wrapped("the coordinator dies with every promise in hand", 136.0, 15.0);
        assert!(lines.len() > 2, "{lines:?}");
        assert_eq!(lines.join(" "), "the coordinator dies with every promise in hand");
    }

    #[test]
    fn han_characters_are_one_em_and_latin_letters_about_half_of_that() {
        assert_eq!(width("准备（"), 3.0 * LABEL_PX);
        let latin = width("prepare the vote of each participant") / LABEL_PX / 36.0;
        assert!((0.5..0.64).contains(&latin), "{latin} em a letter");
        assert!(height("准备") > height("prepare"));
    }
}
