//! A text inside a link: compressed with zlib, whose checksum detects truncation, and encoded as URL-safe Base64.

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD as BASE64;
use miniz_oxide::deflate::compress_to_vec_zlib;
use miniz_oxide::inflate::decompress_to_vec_zlib_with_limit;
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, percent_decode_str, utf8_percent_encode};

/// Chat apps cut a trailing `-` or `_` off a link.
pub(crate) const TERMINATOR: char = 'z';
const BEST_COMPRESSION: u8 = 9;
const ESCAPED_IN_NAMES: &AsciiSet = &NON_ALPHANUMERIC.remove(b'-').remove(b'_').remove(b'.').remove(b',');

pub fn pack(text: &str) -> String {
    format!("{}{TERMINATOR}", BASE64.encode(compress_to_vec_zlib(text.as_bytes(), BEST_COMPRESSION)))
}

/// `None` if it is damaged or too long. It may be one byte over the limit, so that its reader can name that.
pub fn unpack(packed: &str, bytes_max: usize) -> Option<String> {
    let compressed = BASE64.decode(packed.strip_suffix(TERMINATOR)?).ok()?;
    String::from_utf8(decompress_to_vec_zlib_with_limit(&compressed, bytes_max + 1).ok()?).ok()
}

/// Percent-encodes a user's name for something.
pub fn escaped(name: &str) -> String {
    utf8_percent_encode(name, ESCAPED_IN_NAMES).collect()
}

pub fn unescaped(value: &str) -> String {
    percent_decode_str(value).decode_utf8_lossy().into_owned()
}
