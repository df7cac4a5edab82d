//! A user's text in HTML and SVG.

use pulldown_cmark_escape::{escape_html, escape_html_body_text};

/// For the content of an element.
pub fn escaped(text: &str) -> String {
    let mut markup = String::new();
    escape_html_body_text(&mut markup, text).expect("a string takes any text");
    markup
}

/// For the value of a quoted attribute.
pub fn escaped_attribute(text: &str) -> String {
    let mut markup = String::new();
    escape_html(&mut markup, text).expect("a string takes any text");
    markup
}
