//! Lazily loaded style sheets.

use super::environment;
use yew::prelude::*;

/// The link to `static/<name>.css`. The single-file build inlines the sheet instead, with the name as its ID.
pub fn style_sheet(name: &str) -> Html {
    html! { if environment::element(name).is_none() { <link rel="stylesheet" href={environment::file(&format!("{name}.css"))} /> } }
}
