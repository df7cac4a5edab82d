//! The run's link embedded in exported files, so that a file alone can reopen its run. This module writes it into PNGs
//! and reads it from every format.
//!
//! The link is in a PNG's `tEXt` chunk `Faultline`, a GIF's comment, an SVG's `metadata`, the first line of Mermaid and
//! ShiViz, and the last line of JSON and a table. It must be within the first or last 80 KB of the file.

use super::wire::BYTES_READ_MAX;
use crate::ImageFrame;
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use faultline_link::VERSION;
use faultline_link::packing::escaped;
use faultline_link::{Address, Route};
use faultline_picture::source::qr_refusal;
use faultline_scenario::catalogue::Catalogue;
use faultline_scenario::link::Link;
use faultline_text::Text;
use faultline_text::say;
use png::{BitDepth, ColorType, Decoder, Encoder, Limits};
use std::io::Cursor;

/// The keyword of the PNG text chunk that holds the link.
const KEYWORD: &str = "Faultline";

/// The maximum width and height, in pixels.
const SIDE_PX_MAX: u32 = 32_000;

/// The address that a file carries: `link` on `site`, which is empty if it is unknown.
///
/// A link is private if it has a user's program or SQL, and they have not asked to include that. The file then names only
/// the site, unless its QR code shows the link anyway.
pub fn address(site: &str, link: &str, is_private: bool, frame: ImageFrame) -> String {
    let url = if site.is_empty() { link.to_owned() } else { format!("{site}#{link}") };
    let shows_qr_code = frame.has_qr_code && qr_refusal(&url).is_none();
    if is_private && !shows_qr_code { site.to_owned() } else { url }
}

/// Encodes RGBA pixels as an opaque PNG with `address` embedded. `None` if the pixels don't match the size.
pub fn write(width: u32, height: u32, pixels: &[u8], address: &str) -> Option<Vec<u8>> {
    if !is_picture(width, height, pixels) {
        return None;
    }
    let opaque: Vec<u8> = pixels.as_chunks::<4>().0.iter().flat_map(|pixel| &pixel[..3]).copied().collect();
    let mut file = Vec::new();
    let mut encoder = Encoder::new(&mut file, width, height);
    encoder.set_color(ColorType::Rgb);
    encoder.set_depth(BitDepth::Eight);
    encoder.add_text_chunk(KEYWORD.to_owned(), address.to_owned()).ok()?;
    let mut writer = encoder.write_header().ok()?;
    writer.write_image_data(&opaque).ok()?;
    writer.finish().ok()?;
    Some(file)
}

/// Whether the size is within limits and matches the RGBA buffer.
pub(super) fn is_picture(width: u32, height: u32, pixels: &[u8]) -> bool {
    let within = |side| (1..=SIDE_PX_MAX).contains(&side);
    within(width) && within(height) && pixels.len() as u64 == 4 * u64::from(width) * u64::from(height)
}

/// Reads the link embedded in a file: a PNG text chunk, a GIF comment, or plain text. The file's head and tail are
/// enough. The file is untrusted, so the link is parsed and its embed options are removed, except `loop` and `only`.
pub fn read(file: &[u8], catalogue: Catalogue) -> Result<Link, Text> {
    first_link(&addresses(file), catalogue)
}

/// The same as text, which may also be a link to the SQL page.
pub fn read_any(file: &[u8], catalogue: Catalogue) -> Result<String, Text> {
    let addresses = addresses(file);
    match addresses.first().and_then(|address| sql_link(address)) {
        Some(link) => Ok(link),
        None => first_link(&addresses, catalogue).map(|link| link.to_string()),
    }
}

fn first_link(addresses: &[String], catalogue: Catalogue) -> Result<Link, Text> {
    let mut wrong = None;
    for address in addresses {
        match Link::read(address, catalogue) {
            Ok(link) => return Ok(Link { repeats: link.repeats, only: link.only, note: None, ..link.unframed() }),
            Err(bad) => wrong = wrong.or_else(|| Some(bad.sentence())),
        }
    }
    Err(wrong.unwrap_or_else(|| {
        say!(
            "This file contains no run. A file has its author's program or SQL only if they included it, and sites that recompress images strip the run. Ask for the link or the original file",
            "此文件不含运行信息：作者导出时可能没有附带程序或 SQL，某些网站重新压缩图片时也会删除该信息。请向作者索取链接或原文件"
        )
    }))
}

/// A link to the SQL page, without its embed option. That page checks the rest.
fn sql_link(address: &str) -> Option<String> {
    let address = Address::of(address);
    let Ok(Route::Sql) = address.route() else { return None };
    let options = address.pairs().filter(|pair| pair.key.text() != "embed");
    let options = Vec::from_iter(options.map(|pair| format!("{}={}", pair.key.text(), escaped(pair.value.text()))));
    Some(format!("{}?{}", Route::Sql, options.join("&")))
}

fn addresses(file: &[u8]) -> Vec<String> {
    let file = &file[..file.len().min(2 * BYTES_READ_MAX)];
    let text = match file {
        [0x89, b'P', b'N', b'G', ..] => text_of_png(file),
        [b'G', b'I', b'F', ..] => comment_of_gif(file),
        _ => Some(String::from_utf8_lossy(file).into_owned()),
    };

    let text = text.unwrap_or_default();
    text.split([' ', '\t', '\n', '\r', '<', '>', '"']).filter(|word| is_address(word)).map(str::to_owned).collect()
}

/// Whether a token looks like a link, with or without the page's URL.
pub(super) fn is_address(word: &str) -> bool {
    let link = word.split_once('#').map_or(word, |(_, link)| link);
    link.split_once('/').is_some_and(|(version, id)| version == VERSION && !id.is_empty())
}

fn text_of_png(file: &[u8]) -> Option<String> {
    let limits = Limits { bytes: 4 * BYTES_READ_MAX };
    let reader = Decoder::new_with_limits(Cursor::new(file), limits).read_info().ok()?;
    let texts = &reader.info().uncompressed_latin1_text;
    texts.iter().find(|text| text.keyword == KEYWORD).map(|text| text.text.clone())
}

/// The first comment extension before a GIF's first image. It consists of length-prefixed sub-blocks.
fn comment_of_gif(file: &[u8]) -> Option<String> {
    const HEAD_BYTES: usize = 13;
    const EXTENSION: u8 = 0x21;
    const COMMENT: u8 = 0xFE;
    let flags = *file.get(10)?;
    let palette_bytes = if flags & 0x80 == 0 { 0 } else { 3 << ((flags & 7) + 1) };
    let mut rest = file.get(HEAD_BYTES + palette_bytes..)?;
    while let [EXTENSION, label, paths @ ..] = rest {
        let mut said = Vec::new();
        rest = paths;
        while let Some((length, path)) = rest.split_first().filter(|(length, _)| **length > 0) {
            let (path, after) = path.split_at_checked(usize::from(*length))?;
            said.extend(path);
            rest = after;
        }
        rest = rest.get(1..)?;
        if *label == COMMENT {
            return String::from_utf8(said).ok();
        }
    }
    None
}

/// A file as a `data:` URL.
pub fn data_url(media_type: &str, file: &[u8]) -> String {
    format!("data:{media_type};base64,{}", STANDARD.encode(file))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::wire::looked_at;
    use faultline_catalogue::CATALOGUE;

    const LINK: &str = "1/2pc?crash=c@after:commit.1:p1&model=1&digest=0123abcd";

    fn picture(address: &str) -> Vec<u8> {
        write(2, 3, &[9; 24], address).expect("a picture")
    }

    fn read(file: &[u8]) -> Result<String, Text> {
        read_any(file, Catalogue(CATALOGUE))
    }

    #[test]
    fn a_png_embeds_its_link_under_any_base_url() {
        let link = read(&picture(&format!("https://example.org/lab/#{LINK}&embed=1&readonly=1"))).unwrap();
        assert_eq!(link, LINK);
        // A truncated file is enough.
        let file = picture(&format!("https://example.org/#{LINK}"));
        assert!(file.len() > 120);
        assert!(read(&file[..file.len() - 20]).is_ok());
    }

    #[test]
    fn invalid_files_are_rejected_without_a_panic() {
        let said = |file: &[u8]| read(file).expect_err("no run").en.to_string();
        assert!(said(b"").contains("no run"));
        assert!(said(b"\x89PNG\r\n\x1a\n garbage").contains("no run"));
        assert!(said(b"GIF89a and then nothing").contains("no run"));
        assert!(said("half of a run is 1/2 of it, and 中".as_bytes()).contains("“2”"));
        assert!(said(&picture("https://example.org/")).contains("no run"));
        assert!(said(&picture("https://example.org/#1/nobodys")).contains("nobodys"));
        assert!(!said(&picture("https://example.org/#<script>")).is_empty());
        // No truncation or single corrupt byte causes a panic.
        let file = picture(&format!("https://example.org/#{LINK}"));
        for length in 0..file.len() {
            let _ = read(&file[..length]);
        }
        for index in 0..file.len() {
            let mut wrong = file.clone();
            wrong[index] ^= 0x40;
            let _ = read(&wrong);
        }
        // A text chunk beyond the read limit.
        assert!(read(&picture(&"x".repeat(2 * BYTES_READ_MAX))).is_err());
    }

    #[test]
    fn text_exports_embed_their_link() {
        let escaped = LINK.replace('&', "&amp;");
        for text in [
            format!("<svg xmlns=\"http://www.w3.org/2000/svg\"><metadata>https://example.org/#{escaped}</metadata>"),
            format!("%% {LINK}\nsequenceDiagram\n"),
            format!("#\tTime\n1\t0 ms\nhttps://example.org/lab/#{LINK}\t\t\n"),
        ] {
            assert_eq!(read(text.as_bytes()).unwrap(), LINK, "{text}");
        }
    }

    #[test]
    fn a_figure_of_sql_has_its_link() {
        let svg = b"<metadata>https://example.org/#1/sql?embed=1&amp;engine=mysql&amp;code=eJz</metadata>";
        assert_eq!(read(svg).unwrap(), "1/sql?engine=mysql&code=eJz");
        assert_eq!(read(&picture("1/sql?code=eJz")).unwrap(), "1/sql?code=eJz");
        assert_eq!(read(&picture(LINK)).unwrap(), LINK);
    }

    /// TSV and JSON exports have their link in the last line.
    #[test]
    fn the_link_is_found_at_the_end_of_a_long_file() {
        for rows in [10, 5_000, 9_000, 100_000] {
            let text = format!("{}https://example.org/#{LINK}\t\t\n", "1\t0 ms\tnothing\n".repeat(rows));
            let parts = looked_at(text.len() as u64).map(|(from, to)| &text.as_bytes()[from as usize..to as usize]);
            let seen = parts.concat();
            assert!(seen.len() == text.len().min(2 * BYTES_READ_MAX), "{rows} rows");
            assert_eq!(read(&seen).unwrap(), LINK, "{rows} rows");
        }
    }

    #[test]
    fn a_buffer_of_the_wrong_size_is_rejected() {
        assert_eq!(write(2, 3, &[0; 23], ""), None);
        assert_eq!(write(0, 0, &[], ""), None);
        assert_eq!(write(u32::MAX, u32::MAX, &[0; 4], ""), None);
    }
}
