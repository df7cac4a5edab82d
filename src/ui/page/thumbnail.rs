//! The thumbnail of a run, 144 × 32 pixels.

use faultline_picture::path::written;
use faultline_picture::thumbnail::{HEIGHT_PX, WIDTH_PX};
use yew::prelude::*;

/// Takes the class and the path of each colour. Decorative: the text next to it describes the run.
pub fn thumbnail<'a>(paths: impl Iterator<Item = (&'static str, &'a str)>) -> Html {
    html! {
        <svg class="thumbnail" width={written(WIDTH_PX)} height={written(HEIGHT_PX)} aria-hidden="true"
            viewBox={format!("0 0 {} {}", written(WIDTH_PX), written(HEIGHT_PX))} fill="none">
            { for paths.map(|(ink, path)| html! { <path class={ink} d={path.to_owned()} /> }) }
        </svg>
    }
}
