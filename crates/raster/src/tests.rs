use super::*;

const BOLD: &str = "font-weight=\"600\"";
const CODE: &str = "font-family=\"Menlo, Consolas, monospace\"";

fn picture(attributes: &str, line: &str) -> String {
    format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"300\" height=\"30\" font-family=\"Arial, sans-serif\">\
         <text y=\"20\" font-size=\"16\" {attributes}>{line}</text></svg>"
    )
}

fn without_system_fonts() -> Fonts {
    Fonts::with(&fontdb::Database::new())
}

/// The face in which a line draws a character.
fn face_of(font: &Font, attributes: &str, line: &str, letter: char) -> fontdb::FaceInfo {
    let tree = font.lay_out(&picture(attributes, line)).unwrap();
    let [Node::Text(text)] = tree.root().children() else { panic!("one line") };
    let mut glyphs = text.layouted().iter().flat_map(|span| &span.positioned_glyphs);
    let glyph = glyphs.find(|glyph| glyph.text.starts_with(letter)).unwrap();
    assert_ne!(glyph.id.0, NOT_DEFINED, "{letter} in {line}");
    tree.fontdb().face(glyph.font).unwrap().clone()
}

#[test]
fn latin_text_and_symbols_are_the_same_on_every_machine() {
    let bare = without_system_fonts();
    let own = Fonts::of_this_machine();
    let line = "first → ✓ ✗ ∞ × … ≤ &lt;a&gt; &amp; ]]&gt;";
    for (attributes, face) in [("", "DejaVuSans"), (BOLD, "DejaVuSans-Bold"), (CODE, "DejaVuSansMono")] {
        for letter in "f→✓✗∞×…&".chars() {
            assert_eq!(face_of(&own.latin, attributes, line, letter).post_script_name, face);
        }

        let [one, other] =
            [&bare, &own].map(|fonts| fonts.latin.render_checked(&picture(attributes, line), 1.0).unwrap());
        assert!(one.pixmap == other.pixmap && one.warning.is_none(), "{face}: {:?}", one.warning);
    }
}

#[test]
fn the_added_characters_are_invisible() {
    let font = without_system_fonts().latin;
    for attributes in ["text-anchor=\"middle\" x=\"150\"", BOLD, CODE] {
        let svg = picture(attributes, "of → it");
        let options =
            Options { fontdb: font.faces.database.clone(), font_resolver: font.faces.resolver(), ..Options::default() };
        let mut unprepared = Pixmap::new(300, 30).unwrap();
        resvg::render(&Tree::from_str(&svg, &options).unwrap(), Transform::identity(), &mut unprepared.as_mut());
        assert!(font.render(&svg, 1.0).unwrap() == unprepared, "{attributes}");
    }
}

#[test]
fn only_chinese_characters_are_in_the_chinese_font() {
    let fonts = Fonts::of_this_machine();
    // The regular face, and the bold one if the family has it.
    let faces = fonts.latin.faces.database.faces().filter(|face| !face.post_script_name.starts_with("DejaVu"));
    let chinese: Vec<fontdb::ID> = faces.map(|face| face.id).collect();
    if chinese.is_empty() {
        let warning = fonts.latin.render_checked(&picture("", "订单"), 1.0).unwrap().warning;
        return assert!(warning.unwrap().contains("Install"));
    }

    for line in ["订单 office", "office ✓ 订单——first"] {
        for (attributes, face) in [("", "DejaVuSans"), (BOLD, "DejaVuSans-Bold"), (CODE, "DejaVuSansMono")] {
            assert_eq!(face_of(&fonts.latin, attributes, line, 'o').post_script_name, face);

            let han = face_of(&fonts.latin, attributes, line, '订');
            let expected = if attributes == BOLD { chinese.last() } else { chinese.first() };
            assert_eq!(Some(&han.id), expected, "{attributes}: {}", han.post_script_name);
        }
    }
}

#[test]
fn a_missing_glyph_is_a_box_and_a_warning() {
    let fonts = without_system_fonts();
    assert!(fonts.of(Language::SimplifiedChinese).is_none());

    for (line, expected) in [("订", "订 (U+8BA2). Install Noto Sans CJK SC"), ("🦀", "🦀 (U+1F980). Replace them")]
    {
        for attributes in ["", BOLD, CODE] {
            let Rendered { pixmap, warning } = fonts.latin.render_checked(&picture(attributes, line), 1.0).unwrap();
            assert!(warning.as_ref().is_some_and(|warning| warning.contains(expected)), "{warning:?}");
            assert!(pixmap.pixels().iter().filter(|pixel| pixel.alpha() > 0).count() > 20, "{line} is blank");
        }
    }
}
