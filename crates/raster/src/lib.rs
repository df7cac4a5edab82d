//! Renders SVG to pixels, for preview cards and the command line's PNG and GIF exports. Text is in DejaVu on every
//! machine, and in the machine's Chinese font only where DejaVu has no glyph.

mod faces;
mod shaping;
#[cfg(test)]
mod tests;

use faces::Faces;
use faultline_text::Language;
use resvg::tiny_skia::Transform;
use resvg::usvg::{Group, Node, Options, Tree, fontdb};
use std::collections::BTreeSet;
use std::sync::Arc;

pub use resvg::tiny_skia::{IntSize, Pixmap};

/// The glyph that a face draws for a character that it lacks: a box.
const NOT_DEFINED: u32 = 0;
/// A warning names at most this many characters.
const NAMED_MAX: usize = 12;

/// The font for one language.
pub struct Font {
    faces: Arc<Faces>,
    /// The family that has the language's script.
    pub family: String,
}

#[non_exhaustive]
pub struct Rendered {
    pub pixmap: Pixmap,
    /// Names the characters that are drawn as boxes, and the remedy.
    pub warning: Option<String>,
}

impl Font {
    /// Renders a picture at a multiple of its size.
    pub fn render(&self, svg: &str, scale: f32) -> Result<Pixmap, String> {
        Ok(self.render_checked(svg, scale)?.pixmap)
    }

    /// The same, with a warning if no face has some of its characters.
    pub fn render_checked(&self, svg: &str, scale: f32) -> Result<Rendered, String> {
        let tree = self.lay_out(svg)?;
        let side = |px: f32| (px * scale).round() as u32;
        let pixmap = Pixmap::new(side(tree.size().width()), side(tree.size().height()));
        let mut pixmap = pixmap.ok_or("The picture is too large to render.")?;
        resvg::render(&tree, Transform::from_scale(scale, scale), &mut pixmap.as_mut());

        let mut missing = BTreeSet::new();
        collect_missing(tree.root(), &mut missing);
        Ok(Rendered { pixmap, warning: self.warning(&missing) })
    }

    fn lay_out(&self, svg: &str) -> Result<Tree, String> {
        let invalid = |error: &dyn std::error::Error| format!("The picture is not valid SVG: {error}.");
        let svg = shaping::prepared(svg).map_err(|error| invalid(&error))?;
        let fontdb = self.faces.database.clone();
        let options = Options { fontdb, font_resolver: self.faces.resolver(), ..Options::default() };
        Tree::from_str(&svg, &options).map_err(|error| invalid(&error))
    }

    fn warning(&self, missing: &BTreeSet<char>) -> Option<String> {
        if missing.is_empty() {
            return None;
        }

        let mut named = Vec::new();
        for letter in missing.iter().take(NAMED_MAX) {
            named.push(format!("{} (U+{:04X})", letter.escape_debug(), u32::from(*letter)));
        }
        if missing.len() > NAMED_MAX {
            named.push(format!("and {} more", missing.len() - NAMED_MAX));
        }

        let lacks_chinese = self.faces.chinese_family.is_none() && missing.iter().any(is_chinese);
        let remedy = if lacks_chinese { "Install Noto Sans CJK SC" } else { "Replace them" };
        Some(format!(
            "No font has these characters, so they are drawn as boxes: {}. {remedy}, or use SVG.",
            named.join(", ")
        ))
    }
}

pub struct Fonts {
    latin: Font,
    chinese: Option<Font>,
}

impl Fonts {
    /// Loads the bundled faces, and the system's Chinese font.
    pub fn of_this_machine() -> Fonts {
        let mut system = fontdb::Database::new();
        system.load_system_fonts();
        Fonts::with(&system)
    }

    fn with(system: &fontdb::Database) -> Fonts {
        let faces = Arc::new(Faces::with(system));
        let font = |family: &str| Font { faces: faces.clone(), family: family.to_owned() };
        Fonts { latin: font(faces::SANS), chinese: faces.chinese_family.map(font) }
    }

    /// None if this machine has no font for the language.
    pub fn of(&self, language: Language) -> Option<&Font> {
        match language {
            Language::English => Some(&self.latin),
            Language::SimplifiedChinese => self.chinese.as_ref(),
        }
    }
}

/// Han characters and full-width punctuation.
fn is_chinese(letter: &char) -> bool {
    matches!(letter, '\u{2E80}'..='\u{9FFF}' | '\u{FF00}'..='\u{FFEF}')
}

fn collect_missing(group: &Group, missing: &mut BTreeSet<char>) {
    for node in group.children() {
        match node {
            Node::Group(inner) => collect_missing(inner, missing),
            Node::Text(text) => {
                for glyph in text.layouted().iter().flat_map(|span| &span.positioned_glyphs) {
                    if glyph.id.0 == NOT_DEFINED {
                        missing.extend(glyph.text.chars());
                    }
                }
            }
            Node::Path(_) | Node::Image(_) => {}
        }
    }
}
