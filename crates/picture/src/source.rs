//! The footer of a saved image, which leads its reader back to the run: a line with its source, and a QR code.

use crate::flow::Area;
use crate::path::Path;
use crate::steps::Strip;
use crate::steps::strip::Block;
use crate::svg::{self, Style};
use faultline_link::pairs;
use faultline_link::parsing::InputSlice;
use faultline_text::{Language, Text, say};
use qrcodegen::{QrCode, QrCodeEcc};

/// What version 20 of a QR code holds. A denser one cannot be scanned from a phone's screen.
pub(crate) const QR_BYTES_MAX: usize = 858;
/// The blank border that scanners need, in modules.
const QUIET_ZONE: i32 = 4;
/// A code with more modules than this has smaller ones.
const LARGE_MODULES_MAX: i32 = 45;
const MARGIN_PX: f64 = 14.0;
const BOTTOM_PX: f64 = 8.0;
const LINE: Style = Style { class: "key small", size: 12.0 };

/// The keys of a link that leave its scenario as the catalogue has it.
const DISPLAY_KEYS: [&str; 7] = ["picture", "model", "digest", "lang", "theme", "t", "play"];

/// Where an image comes from.
#[derive(Clone, Debug, PartialEq)]
pub struct Source {
    /// A URL, or only a link if the site is unknown.
    address: String,
    has_qr_code: bool,
}

impl Source {
    /// It has no QR code if [`qr_refusal`] gives a reason.
    pub fn new(address: &str, wants_qr_code: bool) -> Source {
        Source { address: address.to_owned(), has_qr_code: wants_qr_code && qr_refusal(address).is_none() }
    }

    /// What a reader can type: the site, and the scenario if that is all that the link names.
    fn line(&self) -> Text {
        let address = self.address.split_once("://").map_or(self.address.as_str(), |(_, rest)| rest);
        let (path, query) = address.split_once('?').unwrap_or((address, ""));
        let is_plain = pairs(InputSlice::of(query)).all(|pair| DISPLAY_KEYS.contains(&pair.key.text()));

        let site = path.split_once('#').map_or("", |(site, _)| site.trim_end_matches('/'));
        match if is_plain { path.trim_end_matches(['#', '/']) } else { site } {
            "" => Text::new("Made with Faultline", "由 Faultline 生成"),
            place => say!("Made with Faultline · {place}", "由 Faultline 生成 · {place}"),
        }
    }
}

/// Why an address cannot have a QR code.
pub fn qr_refusal(address: &str) -> Option<Text> {
    if !address.starts_with("http://") && !address.starts_with("https://") {
        return Some(Text::new("A QR code needs the site's URL.", "生成二维码需要站点的网址。"));
    }

    let length = address.len();
    (length > QR_BYTES_MAX).then(|| {
        say!(
            "This link has {length} characters, and a QR code holds {QR_BYTES_MAX}.",
            "此链接有 {length} 个字符，而二维码最多容纳 {QR_BYTES_MAX} 个。"
        )
    })
}

/// It has its own background, and a height of whole pixels. Without a source it is empty.
pub fn footer(source: Option<&Source>, width: f64, language: Language) -> Strip {
    let Some(source) = source else { return Strip::default() };
    let code = if source.has_qr_code { QrCode::encode_text(&source.address, QrCodeEcc::Low).ok() } else { None };
    let (code, side) = code.as_ref().map(draw_code).unwrap_or_default();

    let room = width - 2.0 * MARGIN_PX - if side > 0.0 { side + MARGIN_PX } else { 0.0 };
    let line = Block::filled(source.line().in_language(language), LINE, room);
    let bottom = side.max(line.height()).ceil();

    let mut strip = Strip { height: bottom + BOTTOM_PX, ..Strip::default() };
    svg::rect(&mut strip.svg, "ground", Area { x: 0.0, y: 0.0, width, height: strip.height }, 0.0);
    strip.write(&line, "", MARGIN_PX, bottom - line.height());
    if side > 0.0 {
        strip.svg += &svg::moved(&code, (width - MARGIN_PX - side).floor(), 0.0);
    }
    strip
}

/// Its elements and the length of its side. It is black on white in both themes, because some scanners need that.
fn draw_code(code: &QrCode) -> (String, f64) {
    let module = if code.size() <= LARGE_MODULES_MAX { 3.0 } else { 2.0 };
    let position = |index: i32| f64::from(index + QUIET_ZONE) * module;

    let mut modules = Path::default();
    for row in 0..code.size() {
        let y = position(row) + module / 2.0;
        let mut start = None;
        // The column after the last is light, and ends a run.
        for column in 0..=code.size() {
            if code.get_module(column, row) {
                start = start.or(Some(column));
            } else if let Some(first) = start.take() {
                modules.stroke((position(first), y), (position(column), y));
            }
        }
    }

    let side = position(code.size() + QUIET_ZONE);
    let path = modules.text();
    let elements = format!(
        "<g data-qr=\"\"><rect fill=\"#FFF\" width=\"{side}\" height=\"{side}\"/>\
         <path fill=\"none\" stroke=\"#000\" stroke-width=\"{module}\" shape-rendering=\"crispEdges\" d=\"{path}\"/></g>"
    );
    (elements, side)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_line_names_a_scenario_only_if_the_image_shows_it_unchanged() {
        for (address, place) in [
            ("https://a.org/f/#1/2pc-all-yes?picture=steps&digest=01020304", " · a.org/f/#1/2pc-all-yes"),
            ("https://a.org/f/#1/2pc-all-yes?seed=3&picture=steps", " · a.org/f"),
            ("https://a.org/f/#1/2pc-all-yes?figure.edits=1.abc", " · a.org/f"),
            ("https://a.org/f/", " · a.org/f"),
            ("1/2pc-all-yes?lang=en", " · 1/2pc-all-yes"),
            ("1/program?code=abc", ""),
        ] {
            assert_eq!(Source::new(address, false).line().en, format!("Made with Faultline{place}"));
        }
    }

    #[test]
    fn a_qr_code_is_drawn_up_to_its_limit_and_refused_beyond_it() {
        let address = |length: usize| format!("https://a.org/#{}", "x".repeat(length - 15));
        let has_code =
            |address: &str| footer(Some(&Source::new(address, true)), 390.0, Language::English).svg.contains("data-qr");

        let longest = address(QR_BYTES_MAX);
        assert_eq!(QrCode::encode_text(&longest, QrCodeEcc::Low).unwrap().version().value(), 20);
        assert!(has_code(&longest) && !has_code(&address(QR_BYTES_MAX + 1)) && !has_code("1/2pc"));
        assert!(qr_refusal(&address(1_000)).unwrap().en.contains("1000 characters"));
    }
}
