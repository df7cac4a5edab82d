//! The style sheet that the page puts into an SVG before it paints a PNG or a GIF (`src/ui/sharing/raster.rs`). It has
//! subsets of the faces in `crates/raster`, as `data:` URLs, because an SVG image may load no file.
//!
//! Every build writes these Latin and symbol subsets into `image-fonts.css`, with their licence beside it. The page
//! downloads that file, 120 KB with gzip, when it first makes an image. It is not in the single-file page, which
//! uses the browser's fonts.

use crate::files;
use crate::process::Outcome;
use base64::Engine;
use base64::engine::general_purpose::STANDARD as BASE64;
use font_subset::{Font, ParseError};
use std::collections::BTreeSet;
use std::ops::RangeInclusive;
use std::path::Path;

const STYLE_SHEET: &str = "image-fonts.css";
const LICENSE: &str = "image-fonts.LICENSE.txt";

/// Names that no installed font has.
const SANS: &str = "Faultline Sans";
const MONOSPACE: &str = "Faultline Mono";
/// The browser's fonts, for the characters that the subsets lack.
const FALLBACK: &str = "'PingFang SC','Microsoft YaHei','Noto Sans CJK SC',sans-serif";

/// ASCII, Latin-1, Latin Extended-A, and the punctuation, superscripts and arrows that pictures use.
const RANGES: [RangeInclusive<char>; 5] = [' '..='~', '\u{a0}'..='ſ', '‐'..='…', '⁰'..='₎', '←'..='↕'];
const SYMBOLS: &str = "ΣΦαβδλμρσᴷ′‹›ₙⱼ€−√∞≈≠≤≥⌈⌉⌊⌋│○●✓✗";

pub fn write(site: &Path) -> Outcome {
    let unreadable = |error: ParseError| format!("A bundled font cannot be read: {error}.");
    files::write(&site.join(STYLE_SHEET), style_sheet().map_err(unreadable)?)?;
    files::write(&site.join(LICENSE), license().map_err(unreadable)?)
}

fn style_sheet() -> Result<String, ParseError> {
    let mut sheet = format!("/*! Subsets of the DejaVu fonts. Their licence is in {LICENSE}. */\n");
    sheet += &font_face(SANS, 400, dejavu::sans::regular())?;
    sheet += &font_face(SANS, 700, dejavu::sans::bold())?;
    sheet += &font_face(MONOSPACE, 400, dejavu::sans_mono::regular())?;
    sheet += &format!("svg{{font-family:'{SANS}',{FALLBACK}!important}}\n");
    sheet += &format!("[font-family*=monospace]{{font-family:'{MONOSPACE}','{SANS}',{FALLBACK}}}\n");
    Ok(sheet)
}

fn font_face(family: &str, weight: u16, bytes: &[u8]) -> Result<String, ParseError> {
    let bytes = upgraded(bytes);
    let font = Font::opentype(&bytes)?;
    let wanted = RANGES.into_iter().flatten().chain(SYMBOLS.chars());
    let letters: BTreeSet<char> = wanted.filter(|letter| font.contains_char(*letter)).collect();
    let data = BASE64.encode(font.subset(&letters)?.to_opentype());

    // Without `swap`, a browser that has not decoded a face yet paints no text at all.
    Ok(format!(
        "@font-face{{font-family:'{family}';font-weight:{weight};font-display:swap;src:url(data:font/ttf;base64,{data})}}\n"
    ))
}

/// The crate has the licence only inside the fonts. That of the sans-serif covers the monospace too.
fn license() -> Result<String, ParseError> {
    let bytes = upgraded(dejavu::sans::regular());
    let font = Font::opentype(&bytes)?;
    let text = font.naming().license.unwrap_or_default();
    Ok(format!("{STYLE_SHEET} has subsets of DejaVu Sans and DejaVu Sans Mono.\n\n{text}\n"))
}

/// DejaVu with two old tables as current OpenType has them, which `font-subset` insists on. No glyph or metric changes.
fn upgraded(font: &[u8]) -> Vec<u8> {
    let mut font = font.to_vec();
    rewrite_table(&mut font, b"OS/2", |table| {
        // Version 2 only appends five fields, which may be zero.
        table[..2].copy_from_slice(&2u16.to_be_bytes());
        table.resize(96, 0);
    });
    rewrite_table(&mut font, b"head", |table| {
        // The file's checksum, which the table's own leaves out, and the deprecated `fontDirectionHint`.
        table[8..12].fill(0);
        table[48..50].copy_from_slice(&2u16.to_be_bytes());
    });
    font
}

/// Appends an edited copy of a table, and points the directory at it. A record is a tag, a checksum, an offset and a length.
fn rewrite_table(font: &mut Vec<u8>, tag: &[u8; 4], edit: fn(&mut Vec<u8>)) {
    const DIRECTORY: usize = 12;
    const RECORD_BYTES: usize = 16;

    let mut records = (DIRECTORY..font.len()).step_by(RECORD_BYTES);
    let record = records.find(|at| font[*at..].starts_with(tag)).expect("every font has this table");
    let fields: Vec<u32> = words(&font[record..record + RECORD_BYTES]).collect();
    let mut table = font[fields[2] as usize..][..fields[3] as usize].to_vec();
    edit(&mut table);

    let length = table.len();
    table.resize(length.next_multiple_of(4), 0);
    font.resize(font.len().next_multiple_of(4), 0);
    let fields = [fields[0], words(&table).fold(0, u32::wrapping_add), font.len() as u32, length as u32];
    font[record..record + RECORD_BYTES].copy_from_slice(fields.map(u32::to_be_bytes).as_flattened());
    font.extend(table);
}

fn words(bytes: &[u8]) -> impl Iterator<Item = u32> {
    bytes.as_chunks().0.iter().copied().map(u32::from_be_bytes)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_face_has_the_symbols_and_the_sheet_is_small() {
        let sheet = style_sheet().unwrap();
        assert!(sheet.len() < 250_000, "{} bytes", sheet.len());
        assert!(!sheet.contains(['<', '&']), "it must be valid inside XML");

        let faces: Vec<&str> = sheet.split("base64,").skip(1).collect();
        assert_eq!(faces.len(), 3);
        for face in faces {
            let bytes = BASE64.decode(face.split_once(')').unwrap().0).unwrap();
            let font = Font::opentype(&bytes).unwrap();
            assert!("aZé→✓✗∞×…“≤".chars().all(|letter| font.contains_char(letter)));
        }
    }

    #[test]
    fn the_licence_has_its_notices() {
        let license = license().unwrap();
        assert!(
            ["Bitstream", "Tavmjong Bah", "Permission is hereby granted"].iter().all(|part| license.contains(part))
        );
    }
}
