//! The log picture as a standalone SVG file, from the same marks as on the page.

use super::{Picture, Shown, told};
use crate::marks::File;
use crate::svg::ColourScheme;

/// Writes a picture, with its description as the title.
pub fn write(picture: &Picture, shown: &Shown, colour_scheme: ColourScheme) -> String {
    let title = told(shown);
    let style = include_str!("../../styles/logs.css");
    let title = title.in_language(shown.language);
    let file = File { class: "replicas", width: picture.width, height: picture.height, title, style };
    file.write(&picture.marks(), colour_scheme)
}
