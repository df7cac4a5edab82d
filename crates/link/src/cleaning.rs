//! Clean-up of links that chat apps, email or copy and paste have mangled: trailing punctuation, tracking parameters,
//! repeated escaping.
//!
//! Only text that cannot be part of a link is removed, and the user is told about it. Anything ambiguous stays and is
//! reported as a parse error.

use crate::parsing::{InputSlice, ParseError};
use crate::route::{Route, VERSION, is_version};
use faultline_text::{Text, say};
use percent_encoding::percent_decode_str;

/// How many layers of escaping are undone. The sending app, a redirect and the embedding page may each add one.
const ESCAPE_DEPTH_MAX: usize = 4;

/// Tracking parameters. A trailing `*` marks a prefix.
const TRACKING_KEYS: [&str; 28] = [
    "utm_*",
    "_ga",
    "_gl",
    "ref",
    "ref_src",
    "srsltid",
    "li_fat_id",
    "vd_source",
    "share_source",
    "fbclid",
    "gclid",
    "dclid",
    "gbraid",
    "wbraid",
    "msclkid",
    "yclid",
    "twclid",
    "ttclid",
    "igshid",
    "igsh",
    "mc_cid",
    "mc_eid",
    "_hsenc",
    "_hsmi",
    "mkt_tok",
    "spm",
    "isappinstalled",
    "nsukey",
];

/// WeChat's tracking parameters. `from` alone could be a typo, so the value must match too.
const WECHAT_TRACKING: [&str; 3] = ["from=singlemessage", "from=groupmessage", "from=timeline"];

const HTML_AMPERSANDS: [&str; 4] = ["&amp;", "&#38;", "&#038;", "&#x26;"];

/// The delimiter of a URL text fragment.
const TEXT_FRAGMENT: [char; 3] = [':', '~', ':'];

/// What WordPress appends to the address of every frame, before a random value. No reader has put it there, so no notice names it.
const WORDPRESS_FRAGMENT: &str = "#?secret=";

/// Punctuation that may surround a link, but never starts or ends one.
const OPENING: &str = "/([{<'\"`*_“‘«（【《「『";
const CLOSING: &str = ")]}>'\"`*_”’»）】》」』.,;:!?。，；：！？、";

/// Whitespace next to these comes from line wrapping.
const DELIMITERS: &str = "?&=,/:@";

/// People often type a space before a unit.
const UNITS: [&str; 6] = ["d", "h", "min", "s", "ms", "us"];

/// A decoded character and its byte range in the input.
#[derive(Clone, Copy)]
struct Char {
    value: char,
    from: usize,
    to: usize,
}

/// A cleaned link that remembers where each character was in the input.
pub(crate) struct Cleaned {
    chars: Vec<Char>,
    /// Descriptions of the removed text.
    removed: Vec<Text>,
    input_bytes: usize,
}

impl Cleaned {
    fn new(text: &str) -> Cleaned {
        let link = text.split_once(WORDPRESS_FRAGMENT).map_or(text, |(link, _)| link);
        let chars = link.char_indices().map(|(from, value)| Char { value, from, to: from + value.len_utf8() });
        Cleaned { chars: chars.collect(), removed: Vec::new(), input_bytes: text.len() }
    }

    /// Only without the page's URL and the escapes that a browser adds. Those of separators may be part of a name.
    pub fn as_written(text: &str) -> Cleaned {
        let mut link = Cleaned::new(text);
        if let Some(at) = link.position_of(&['#']) {
            link.chars.drain(..=at);
        }
        link.decode(|chars| percent_escape(chars).filter(|(value, _)| value.is_ascii() && !"&=%".contains(*value)));
        link
    }

    pub fn of(text: &str) -> Cleaned {
        let mut link = Cleaned::new(text);
        link.unescape();
        link.drop_invisible();
        link.drop_second_fragment();
        match link.position_of(&['#']) {
            Some(at) => drop(link.chars.drain(..=at)),
            None => link.strip_page_path(),
        }
        if let Some(at) =
            link.chars.windows(TEXT_FRAGMENT.len()).position(|run| run.iter().map(|ch| ch.value).eq(TEXT_FRAGMENT))
        {
            let fragment = link.chars.split_off(at);
            link.record_removed(&to_string(&fragment));
        }
        link.remove_whitespace();
        link.fix_separators();
        link.remove_tracking();
        if !link.is_truncated() {
            link.trim();
        }
        link.normalize_path();
        link
    }

    pub fn text(&self) -> String {
        to_string(&self.chars)
    }

    /// A notice that lists the removed text, if any.
    pub fn note(&self) -> Option<Text> {
        let listed = |words: fn(&Text) -> &str, comma| self.removed.iter().map(words).collect::<Vec<_>>().join(comma);
        let en = listed(|text| &text.en, ", ");
        let zh = listed(|text| &text.zh, "、");
        (!en.is_empty()).then(|| say!("Ignored extra text in the link: {en}", "已忽略链接中多出的内容：{zh}"))
    }

    /// Maps an error's range back to the input. If the link is truncated, reports that instead.
    pub fn locate(&self, mut error: Box<ParseError>) -> Box<ParseError> {
        let text = self.text();
        if self.is_truncated() {
            let start = text.trim_end_matches(['.', '…']).len();
            let dots = InputSlice::of(&text).after(start);
            error = Box::new(ParseError {
                nearest: error.nearest,
                ..*dots.bad(
                    Text::new("the link is truncated here", "链接在这里被截断了"),
                    Text::new("Copy the full link and try again", "请重新复制完整的链接"),
                )
            });
        }
        let sources = self.chars.iter().flat_map(|ch| std::iter::repeat_n(ch, ch.value.len_utf8()));
        let sources: Vec<&Char> = sources.collect();
        let start = sources.get(error.range.start).map_or(self.input_bytes, |ch| ch.from);
        let last = error.range.end.checked_sub(1).filter(|last| *last >= error.range.start);
        error.range = start..last.and_then(|last| sources.get(last)).map_or(start, |ch| ch.to.max(start));
        error
    }

    /// Whether the link ends in an ellipsis, so that an unknown part is missing.
    pub(crate) fn is_truncated(&self) -> bool {
        let text = self.text();
        text.ends_with('…') || text.ends_with("...")
    }

    fn position_of(&self, any: &[char]) -> Option<usize> {
        self.chars.iter().position(|ch| any.contains(&ch.value))
    }

    /// `escape` returns the character for which the start of a text stands, and the length of that start.
    fn decode(&mut self, escape: fn(&[Char]) -> Option<(char, usize)>) {
        let escaped = std::mem::take(&mut self.chars);
        let mut rest = &escaped[..];
        while let [first, ..] = rest {
            let (value, length) = escape(rest).unwrap_or((first.value, 1));
            self.chars.push(Char { value, from: first.from, to: rest[length - 1].to });
            rest = &rest[length..];
        }
    }

    /// Undoes nested percent, HTML and backslash escapes, and converts full-width characters to ASCII.
    fn unescape(&mut self) {
        for _ in 0..ESCAPE_DEPTH_MAX {
            let length = self.chars.len();
            self.decode(|chars| {
                let is_in_name = |(value, length): &(char, usize)| *value == '&' && !begins_pair(&chars[*length..]);
                markup_escape(chars).or_else(|| percent_escape(chars).filter(|escape| !is_in_name(escape)))
            });
            if self.chars.len() == length {
                break;
            }
        }
        for ch in &mut self.chars {
            ch.value = match ch.value {
                wide @ '\u{ff01}'..='\u{ff5e}' => char::from_u32(wide as u32 - 0xfee0).unwrap_or(wide),
                'µ' | 'μ' => 'u',
                value => value,
            };
        }
    }

    /// Reduces the URL of a scenario's static page, `…/s/<id>/`, to the ID.
    fn strip_page_path(&mut self) {
        let ends = self.position_of(&['?']).unwrap_or(self.chars.len());
        let path: Vec<&[Char]> = self.chars[..ends].split(|ch| ch.value == '/').collect();
        let Some(page) = path.windows(2).rfind(|pair| to_string(pair[0]) == "s" && !pair[1].is_empty()) else { return };
        let tail = &self.chars[ends..];
        self.chars = [page[1], tail].concat();
    }

    /// Removes a fragment that a site has appended to the link. One with further keys may be a part of a value, so it stays.
    fn drop_second_fragment(&mut self) {
        let Some(at) = self.chars.iter().rposition(|ch| ch.value == '#') else { return };
        let before = to_string(&self.chars[..at]);
        let fragment = to_string(&self.chars[at..]);

        let start = format!("#{VERSION}/");
        let follows_link = format!("#{before}").contains(&start);
        if follows_link && !fragment.starts_with(&start) && !fragment.contains('&') {
            self.chars.truncate(at);
            self.record_removed(&fragment);
        }
    }

    fn drop_invisible(&mut self) {
        let before = self.chars.len();
        self.chars.retain(|ch| !is_invisible(ch.value));
        if self.chars.len() < before {
            self.removed.push(Text::new("invisible characters", "不可见字符"));
        }
    }

    /// Removes whitespace next to a delimiter or before a time unit. Whitespace inside a word is ambiguous, so it
    /// stays.
    fn remove_whitespace(&mut self) {
        let chars = std::mem::take(&mut self.chars);
        let is_delimiter = |ch: Option<&Char>| ch.is_none_or(|ch| DELIMITERS.contains(ch.value));
        // Whether the next non-whitespace character is a delimiter.
        let mut next = vec![true; chars.len() + 1];
        for (index, ch) in chars.iter().enumerate().rev() {
            next[index] = if ch.value.is_whitespace() { next[index + 1] } else { is_delimiter(Some(ch)) };
        }
        for (index, ch) in chars.iter().enumerate() {
            let last = self.chars.last();
            let precedes_unit =
                || last.is_some_and(|ch| ch.value.is_ascii_digit()) && begins_with_unit(&chars[index..]);
            if !ch.value.is_whitespace() || !(next[index] || is_delimiter(last) || precedes_unit()) {
                self.chars.push(*ch);
            }
        }
    }

    /// Makes the first separator `?` and the rest `&`.
    fn fix_separators(&mut self) {
        let marks = self.chars.iter_mut().filter(|ch| matches!(ch.value, '?' | '&'));
        for (number, mark) in marks.enumerate() {
            mark.value = if number == 0 { '?' } else { '&' };
        }
    }

    fn remove_tracking(&mut self) {
        let Some(path) = self.position_of(&['?']) else { return };
        let parts = self.chars.split_off(path);
        // Each part starts with its separator.
        for part in parts.chunk_by(|_, next| next.value != '&') {
            let text = to_string(&part[1..]);
            // The last part may still have the punctuation or the prose that follows the link.
            let pair =
                text.split(|value: char| !value.is_ascii() || CLOSING.contains(value)).next().unwrap_or_default();
            if is_tracking(text.split('=').next().unwrap_or_default()) || WECHAT_TRACKING.contains(&pair) {
                self.record_removed(&text);
            } else if part.len() > 1 {
                let mark = if self.chars.len() == path { '?' } else { '&' };
                self.chars.push(Char { value: mark, ..part[0] });
                self.chars.extend(&part[1..]);
            }
        }
    }

    /// Strips the surrounding quotes, brackets and punctuation.
    fn trim(&mut self) {
        let begins = self.chars.iter().take_while(|ch| OPENING.contains(ch.value)).count();
        self.chars.drain(..begins);
        // A trailing bracket may have opened text that is already removed.
        let opens = |value| value != '/' && OPENING.contains(value);
        let closes = |ch: &&Char| CLOSING.contains(ch.value) || opens(ch.value) || ch.value.is_whitespace();
        let link = &self.chars[..self.prose_start()];
        let ends = link.len() - link.iter().rev().take_while(closes).count();
        let tail = self.chars.split_off(ends.max(self.end_of_history()));
        self.record_removed(to_string(&tail).trim());
    }

    /// A packed history may end in `_`, which is otherwise Markdown's.
    fn end_of_history(&self) -> usize {
        let path = Route::History("").to_string();
        let Some(packed) = self.text().strip_prefix(&path).map(str::to_owned) else { return 0 };
        path.len() + packed.bytes().take_while(|byte| byte.is_ascii_alphanumeric() || b"-_".contains(byte)).count()
    }

    /// Where prose follows the link without a space, as in Chinese. Links are ASCII, but non-ASCII text is kept if an
    /// `=` follows it or it is in the position of a name or a value.
    fn prose_start(&self) -> usize {
        let all = self.chars.len();
        let last_value = self.chars.iter().rposition(|ch| matches!(ch.value, '=' | '…')).map_or(0, |mark| mark + 1);
        let Some(at) = (last_value..all).find(|at| !self.chars[*at].value.is_ascii()) else { return all };

        let is_part = at == last_value || self.chars[at - 1].value == '/';
        if is_part { all } else { at }
    }

    /// Adds the version to a bare ID, and removes a trailing slash.
    fn normalize_path(&mut self) {
        let ends = self.position_of(&['?']).unwrap_or(self.chars.len());
        let path = to_string(&self.chars[..ends]);
        if !path.is_empty() && !path.contains('/') && !is_version(&path) {
            let from = self.chars.first().map_or(0, |ch| ch.from);
            let version = VERSION.chars().chain(['/']).map(|value| Char { value, from, to: from });
            self.chars.splice(..0, version);
        } else if path.ends_with('/') && path.matches('/').count() > 1 {
            self.chars.remove(ends - 1);
        }
    }

    fn record_removed(&mut self, text: &str) {
        const SHOWN_MAX: usize = 40;
        let ellipsis = if text.chars().count() > SHOWN_MAX { "…" } else { "" };
        let shown: String = text.chars().take(SHOWN_MAX).collect();
        if !text.is_empty() {
            self.removed.push(say!("“{shown}{ellipsis}”", "“{shown}{ellipsis}”"));
        }
    }
}

fn to_string(chars: &[Char]) -> String {
    chars.iter().map(|ch| ch.value).collect()
}

/// Whether the first word is a time unit.
fn begins_with_unit(chars: &[Char]) -> bool {
    let word = chars.iter().skip_while(|ch| ch.value.is_whitespace());
    let word: String = word.map(|ch| ch.value).take_while(|value| value.is_alphanumeric()).take(4).collect();
    UNITS.contains(&word.as_str())
}

/// Whether a key is a tracking parameter.
fn is_tracking(key: &str) -> bool {
    TRACKING_KEYS.iter().any(|known| match known.strip_suffix('*') {
        Some(prefix) => key.starts_with(prefix),
        None => *known == key,
    })
}

/// Whether a character is a control, zero-width, soft-hyphen or bidirectional formatting character.
pub fn is_invisible(value: char) -> bool {
    let is_control = value.is_control() && !value.is_whitespace();
    is_control
        || matches!(value, '\u{ad}' | '\u{200b}'..='\u{200f}' | '\u{202a}'..='\u{202e}' | '\u{2060}'..='\u{206f}' | '\u{feff}')
}

/// Whether a key with its value or a flag follows, so that an escaped `&` before it is a separator.
fn begins_pair(chars: &[Char]) -> bool {
    const KEY_MAX: usize = 64;
    let start = to_string(&chars[..chars.len().min(KEY_MAX)]);
    let rest = start.trim_start_matches(|value: char| value.is_ascii_alphanumeric() || "-_.;".contains(value));
    let has_value = ["=", "%3D", "%3d", "%25"].iter().any(|mark| rest.starts_with(mark));
    has_value || ["embed", "readonly", "loop", "amp", "#", "%23"].iter().any(|word| start.starts_with(word))
}

/// An escape of HTML, or the backslash with which shells and Markdown escape punctuation.
fn markup_escape(chars: &[Char]) -> Option<(char, usize)> {
    let starts_with =
        |mark: &&&str| chars.len() >= mark.len() && mark.chars().zip(chars).all(|(value, ch)| value == ch.value);
    if let Some(mark) = HTML_AMPERSANDS.iter().find(starts_with) {
        return Some(('&', mark.len()));
    }
    match chars {
        [ch, next, ..] if ch.value == '\\' && next.value.is_ascii_punctuation() => Some((next.value, 2)),
        _ => None,
    }
}

/// A character has one escape for each of its bytes in UTF-8.
fn percent_escape(chars: &[Char]) -> Option<(char, usize)> {
    if chars.first()?.value != '%' {
        return None;
    }
    for bytes in 1..=4 {
        let escapes = to_string(chars.get(..3 * bytes)?);
        if let Ok(decoded) = percent_decode_str(&escapes).decode_utf8()
            && decoded.len() == bytes
        {
            return Some((decoded.chars().next()?, 3 * bytes));
        }
    }
    None
}
