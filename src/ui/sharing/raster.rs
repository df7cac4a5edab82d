//! SVG rasterisation on a canvas, in the faces of the command line's images.

use super::export::{PNG_SCALE, fetched, object_url};
use super::exporter::{Reply, submit};
use crate::ui::environment;
use faultline_export::wire::Work;
use js_sys::Uint8Array;
use std::cell::OnceCell;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::JsFuture;
use web_sys::{CanvasRenderingContext2d, HtmlCanvasElement, HtmlImageElement, Url};
use yew::Callback;

/// The largest canvas that phones support. A larger bitmap is painted in bands.
const CANVAS_PIXELS_MAX: u32 = 16_000_000;
/// The largest bitmap, for the sake of a phone's memory.
const PIXELS_MAX: u64 = 48_000_000;

/// The faces, and the rules that apply them (xtask/src/fonts.rs).
const FONTS_FILE: &str = "image-fonts.css";

thread_local! {
    static FONTS: OnceCell<Rc<str>> = const { OnceCell::new() };
}

/// An RGBA bitmap, one byte per channel.
pub struct Bitmap {
    pub width: u32,
    pub height: u32,
    pub pixels: Uint8Array,
}

/// Rasterises at `scale`, or at a smaller scale if that would be too large. Returns `None` on failure.
pub async fn svg(text: &Uint8Array, scale: u32) -> Option<Bitmap> {
    let mut text = String::from_utf8(text.to_vec()).ok()?;
    let (width, height) = size(&text)?;
    let fits = |scale: u32| u64::from(width * scale) * u64::from(height * scale) <= PIXELS_MAX;
    let scale = (1..=scale).rev().find(|scale| fits(*scale))?;

    if let Some(fonts) = fonts().await {
        text.insert_str(text.rfind("</svg>")?, &format!("<style>{fonts}</style>"));
    }
    let address = object_url(&text.as_bytes().into(), "image/svg+xml")?;
    let painted = paint(&address, width * scale, height * scale).await;
    drop(Url::revoke_object_url(&address));
    painted
}

/// An SVG as a PNG file. No link is embedded: it would disclose more of the user's data than the image shows.
pub async fn png(text: &str) -> Option<Uint8Array> {
    let Bitmap { width, height, pixels } = svg(&text.as_bytes().into(), PNG_SCALE).await?;
    let work = Work::Picture { width, height, address: String::new() };
    let Reply::Made(file) = submit(work, Some(&pixels), Callback::noop()).await? else { return None };
    Some(file)
}

/// `None` leaves the text to the browser's fonts. The next image tries again.
async fn fonts() -> Option<Rc<str>> {
    if let Some(loaded) = FONTS.with(|fonts| fonts.get().cloned()) {
        return Some(loaded);
    }
    // The single-file build, which inlines this style sheet, may load nothing.
    if environment::element("sharing").is_some() {
        return None;
    }

    let sheet = fetched(FONTS_FILE).await?;
    // Some hosts serve a page in place of a missing file, and markup would break the SVG.
    if sheet.contains(['<', '&']) {
        return None;
    }
    Some(FONTS.with(|fonts| fonts.get_or_init(|| sheet.into()).clone()))
}

async fn paint(address: &str, width: u32, height: u32) -> Option<Bitmap> {
    let image = HtmlImageElement::new().ok()?;
    image.set_src(address);
    JsFuture::from(image.decode()).await.ok()?;
    let band = (CANVAS_PIXELS_MAX / width.max(1)).max(1);
    let wide = f64::from(width);

    let pixels = Uint8Array::new_with_length(4 * width * height);
    for top in (0..height).step_by(band as usize) {
        let canvas = gloo::utils::document().create_element("canvas").ok()?.dyn_into::<HtmlCanvasElement>().ok()?;
        canvas.set_width(width);
        canvas.set_height(band.min(height - top));
        let context = canvas.get_context("2d").ok()??.dyn_into::<CanvasRenderingContext2d>().ok()?;
        context
            .draw_image_with_html_image_element_and_dw_and_dh(&image, 0.0, -f64::from(top), wide, height.into())
            .ok()?;

        let data = context.get_image_data(0.0, 0.0, wide, canvas.height().into()).ok()?;
        // Through the module's memory, it would be copied twice, and that memory never shrinks.
        pixels.set(&js_sys::Reflect::get(&data, &"data".into()).ok()?, 4 * width * top);
    }
    Some(Bitmap { width, height, pixels })
}

/// The size of an SVG's root element, in whole pixels.
pub fn size(svg: &str) -> Option<(u32, u32)> {
    let head = svg.split('>').next()?;
    let side = |name: &str| -> Option<u32> {
        let value = head.split_once(&format!(" {name}=\""))?.1;
        // Round up so that a partial pixel is not cropped.
        let (whole, part) = value.split_once('"').map(|(value, _)| value.split_once('.').unwrap_or((value, "")))?;
        Some(whole.parse::<u32>().ok()? + u32::from(part.bytes().any(|digit| digit != b'0')))
    };
    Some((side("width")?, side("height")?))
}
