//! Makes usvg fall back to another face one character at a time.
//!
//! If a face lacks a character, usvg shapes the whole line again in the next. It takes all of that line if nothing is
//! missing there, which would put Latin text and SQL into the Chinese font. Otherwise it takes the missing glyphs, but
//! only if both lines have as many, which a ligature in either face prevents.

use resvg::usvg::roxmltree::{Document, Error, Node};

/// An invisible glyph that DejaVu has and Chinese fonts lack, so that none of them has a whole line.
const ONLY_IN_DEJAVU: char = '\u{FFFB}';
const NON_JOINER: char = '\u{200C}';
/// The characters that begin a ligature in DejaVu or in a Chinese font.
const JOINING: [char; 3] = ['f', '—', '―'];

/// The same picture, with invisible characters in the lines that may need a second face.
pub(crate) fn prepared(svg: &str) -> Result<String, Error> {
    let document = Document::parse(svg)?;
    let mut prepared = String::with_capacity(svg.len());
    let mut copied = 0;
    for node in document.descendants() {
        let Some(line) = line_of(node) else { continue };
        if line.is_ascii() {
            continue;
        }

        prepared.push_str(&svg[copied..node.range().start]);
        write_line(&mut prepared, line);
        copied = node.range().end;
    }
    prepared.push_str(&svg[copied..]);
    Ok(prepared)
}

fn line_of<'a>(node: Node<'a, '_>) -> Option<&'a str> {
    let parent = node.parent()?.tag_name().name();
    if node.is_text() && matches!(parent, "text" | "tspan") { node.text() } else { None }
}

fn write_line(svg: &mut String, line: &str) {
    for letter in faultline_text::markup::escaped(line).chars() {
        svg.push(letter);
        if JOINING.contains(&letter) {
            svg.push(NON_JOINER);
        }
    }
    svg.push(ONLY_IN_DEJAVU);
}
