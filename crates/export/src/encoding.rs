//! Text decoding: UTF-8, byte-order marks and line endings.

use faultline_text::Text;
use faultline_text::say;

/// Decodes a file as UTF-8 or according to its byte-order mark, and normalizes line endings to `\n`. The error message
/// is meant to follow the file's name.
pub fn decoded(mut bytes: Vec<u8>) -> Result<String, Text> {
    let mislabelled = |name: &str| {
        say!(
            ": its byte-order mark says {name}, but the content is not valid {name}",
            "：BOM 声明为 {name}，但内容不是有效的 {name}"
        )
    };
    let mut text = match bytes.as_slice() {
        [0xEF, 0xBB, 0xBF, ..] => {
            bytes.drain(..3);
            String::from_utf8(bytes).map_err(|_| mislabelled("UTF-8"))?
        }
        [0xFF, 0xFE, rest @ ..] => utf16(rest, u16::from_le_bytes).ok_or_else(|| mislabelled("UTF-16LE"))?,
        [0xFE, 0xFF, rest @ ..] => utf16(rest, u16::from_be_bytes).ok_or_else(|| mislabelled("UTF-16BE"))?,
        // NUL bytes suggest UTF-16 without a byte-order mark.
        all if all.iter().take(100).any(|byte| *byte == 0) => {
            return Err(Text::new(
                ": this is not UTF-8 and has no byte-order mark; save the file as UTF-8",
                "：不是 UTF-8 文本，也没有 BOM，请另存为 UTF-8",
            ));
        }
        _ => String::from_utf8(bytes).map_err(|error| {
            let before = &error.as_bytes()[..error.utf8_error().valid_up_to()];
            let line = 1 + before.iter().filter(|byte| **byte == b'\n').count();
            say!(
                ", line {line}: this is not UTF-8; save the file as UTF-8",
                "第 {line} 行：不是 UTF-8 文本，请另存为 UTF-8"
            )
        })?,
    };
    // CRLF and bare CR line endings. The first is removed in place, because a history can take most of the memory.
    match (text.contains('\r'), text.contains('\n')) {
        (false, _) => {}
        (true, true) if text.split('\r').skip(1).all(|rest| rest.starts_with('\n')) => text.retain(|it| it != '\r'),
        (true, true) => text = text.replace("\r\n", "\n"),
        (true, false) => text = text.replace('\r', "\n"),
    }
    // Concatenated files have a byte-order mark at each join.
    Ok(if text.contains("\n\u{feff}") { text.replace("\n\u{feff}", "\n") } else { text })
}

/// As [`decoded`], but a `.log` file may have bytes that are not UTF-8, which become U+FFFD. MySQL writes a statement's
/// binary values to its error log as they are.
pub fn decoded_file(name: &str, bytes: Vec<u8>) -> Result<String, Text> {
    let is_utf16 = matches!(bytes[..], [0xFF, 0xFE, ..] | [0xFE, 0xFF, ..]);
    if is_utf16 || !name.to_ascii_lowercase().ends_with(".log") {
        return decoded(bytes);
    }
    decoded(String::from_utf8_lossy(&bytes).into_owned().into_bytes())
}

fn utf16(bytes: &[u8], unit: fn([u8; 2]) -> u16) -> Option<String> {
    let (pairs, []) = bytes.as_chunks() else { return None };
    char::decode_utf16(pairs.iter().copied().map(unit)).collect::<Result<_, _>>().ok()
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
            (b"\xff\xfea".to_vec(), "says UTF-16LE, but the content is not valid UTF-16LE"),
            (b"0\x00 \x00".to_vec(), "has no byte-order mark"),
        ] {
            let why = decoded(bytes).unwrap_err();
            assert!(why.en.contains(named), "{why}");
        }
    }
}
