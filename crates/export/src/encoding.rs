//! A file's bytes as text with `\n` for line endings. An error's message is meant to follow the file's name.

use encoding_rs::UTF_8;
use faultline_text::{Text, say};
use std::borrow::Cow;

/// Decodes UTF-8, or what a byte-order mark says.
pub fn decoded(bytes: Vec<u8>) -> Result<String, Text> {
    decoded_file("", bytes)
}

/// As [`decoded`], by the rules of [`checked`].
pub fn decoded_file(name: &str, bytes: Vec<u8>) -> Result<String, Text> {
    let (text, _, has_errors) = UTF_8.decode(&bytes);
    let text = match text {
        Cow::Owned(text) => text,
        // A history can take most of the memory, so it is not copied.
        Cow::Borrowed(_) => String::from_utf8(bytes).unwrap_or_default(),
    };
    checked(name, text, has_errors)
}

/// Takes what a decoder has made of a file, with U+FFFD for each error. A `.log` file may have some, because MySQL
/// writes binary values to its error log as they are.
pub fn checked(name: &str, mut text: String, has_errors: bool) -> Result<String, Text> {
    let is_log = name.to_ascii_lowercase().ends_with(".log");
    let error = text.find(char::REPLACEMENT_CHARACTER).filter(|_| has_errors && !is_log);
    // Without its byte-order mark, UTF-16 passes for UTF-8 with NULs.
    if let Some(at) = error.or_else(|| text.lines().next()?.find('\0')) {
        let line = 1 + text[..at].matches('\n').count();
        return Err(say!(
            ", line {line}: this is not UTF-8; save the file as UTF-8",
            "第 {line} 行：不是 UTF-8 文本，请另存为 UTF-8"
        ));
    }

    // Concatenated files have a byte-order mark at each join.
    if text.contains('\u{feff}') {
        let mut previous = '\n';
        text.retain(|letter| std::mem::replace(&mut previous, letter) != '\n' || letter != '\u{feff}');
    }
    match (text.contains('\r'), text.contains('\n')) {
        (false, _) => {}
        (true, true) if text.split('\r').skip(1).all(|rest| rest.starts_with('\n')) => text.retain(|it| it != '\r'),
        (true, true) => text = text.replace("\r\n", "\n"),
        (true, false) => text = text.replace('\r', "\n"),
    }
    Ok(text)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn text_is_read_as_its_byte_order_mark_says() {
        let wide = |order: fn(u16) -> [u8; 2]| "\u{feff}é 1\r\nb".encode_utf16().flat_map(order).collect::<Vec<u8>>();
        for bytes in [
            "é 1\nb".as_bytes().to_vec(),
            "\u{feff}é 1\r\nb".as_bytes().to_vec(),
            "\u{feff}é 1\r\n\u{feff}b".as_bytes().to_vec(),
            "é 1\rb".as_bytes().to_vec(),
            wide(u16::to_le_bytes),
            wide(u16::to_be_bytes),
        ] {
            assert_eq!(decoded(bytes).unwrap(), "é 1\nb");
        }
    }

    #[test]
    fn only_a_log_may_have_binary_values() {
        assert_eq!(decoded_file("error.LOG", b"id = '\xee'\r\n".to_vec()).unwrap(), "id = '\u{fffd}'\n");
        assert_eq!(decoded_file("error.log", b"\xff\xfea\x00".to_vec()).unwrap(), "a");
        assert!(decoded_file("orders.sql", b"id = '\xee'".to_vec()).is_err());
    }

    #[test]
    fn invalid_encodings_are_rejected() {
        for (bytes, named) in [
            (b"a\nb\xe9\n".to_vec(), "line 2: this is not UTF-8"),
            (b"\xff\xfea".to_vec(), "line 1: this is not UTF-8"),
            (b"0\x00 \x00".to_vec(), "line 1: this is not UTF-8"),
        ] {
            let why = decoded(bytes).unwrap_err();
            assert!(why.en.contains(named), "{why}");
        }
    }
}
