//! A source in a link: compressed with zlib, whose checksum detects truncation, and encoded as URL-safe Base64.

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD as BASE64;
use faultline_lang::limits::SOURCE_BYTES;
use miniz_oxide::deflate::compress_to_vec_zlib;
use miniz_oxide::inflate::decompress_to_vec_zlib_with_limit;

/// Chat apps cut a trailing `-` or `_` off a link.
const TERMINATOR: char = 'z';
const BEST_COMPRESSION: u8 = 9;

pub fn encode(source: &str) -> String {
    format!("{}{TERMINATOR}", BASE64.encode(compress_to_vec_zlib(source.as_bytes(), BEST_COMPRESSION)))
}

/// None if the text is damaged, or unpacks to more than a program may have.
pub fn decode(encoded: &str) -> Option<String> {
    decode_within(encoded, SOURCE_BYTES)
}

/// As [`decode`], for a text with another limit. It may be one byte longer, so that its reader can name the limit.
pub fn decode_within(encoded: &str, bytes_max: usize) -> Option<String> {
    let packed = BASE64.decode(encoded.strip_suffix(TERMINATOR)?).ok()?;
    String::from_utf8(decompress_to_vec_zlib_with_limit(&packed, bytes_max + 1).ok()?).ok()
}
