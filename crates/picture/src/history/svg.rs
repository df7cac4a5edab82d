//! The history picture as a standalone SVG file, from the same marks as on the page.

use super::Picture;
use crate::marks::File;
use crate::svg::ColourScheme;

/// Writes a picture under its title.
pub fn write(picture: &Picture, title: &str, colour_scheme: ColourScheme) -> String {
    let style = include_str!("../../styles/history.css");
    let file = File { class: "client-history", width: picture.width, height: picture.height, title, style };
    file.write(&picture.marks(), colour_scheme)
}
