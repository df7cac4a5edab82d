//! The style sheet that the page puts into an SVG before it paints a PNG or a GIF (`src/ui/sharing/raster.rs`). It has
//! subsets of the faces in `crates/raster`, as `data:` URLs, because an SVG image may load no file.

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
    let font = Font::opentype(bytes)?;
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
    let font = Font::opentype(dejavu::sans::regular())?;
    let text = font.naming().license.unwrap_or_default();
    Ok(format!("{STYLE_SHEET} has subsets of DejaVu Sans and DejaVu Sans Mono.\n\n{text}\n"))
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
