//! The export pipeline: renders a run in the worker, rasterises it if necessary, and keeps the result.

use super::exporter::{Progress, Reply, submit};
use super::format::Format;
use super::raster::{self, Bitmap};
use super::settings::ExportRequest;
use super::snippet;
use crate::ui::environment;
use faultline_export::carrier::data_url;
use faultline_export::wire::Work;
use faultline_state::shared::Shared;
use faultline_text::{Language, Text};
use gloo::timers::callback::Timeout;
use js_sys::{Array, Uint8Array};
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::JsFuture;
use web_sys::{Blob, BlobPropertyBag, HtmlElement, Url};
use yew::{AttrValue, Callback};

/// The PNG's pixel ratio, which is sharp on most screens.
pub const PNG_SCALE: u32 = 2;
/// Longer text can be downloaded but not copied.
const COPIED_BYTES_MAX: u32 = 8 * 1024 * 1024;
/// How long the browser gets to start a download.
const OBJECT_URL_LIFETIME_MS: u32 = 60_000;

#[derive(Clone, PartialEq)]
pub enum ExportStatus {
    /// For a GIF, with the number of encoded and total frames.
    Running(Option<Progress>),
    Made(Shared<Export>),
    /// The request is invalid.
    Refused(Text),
    /// The export failed and can be retried.
    Failed(Text),
}

/// A finished export.
pub struct Export {
    pub format: Format,
    /// The text to copy.
    pub text: Option<String>,
    pub file: Option<File>,
    /// An image's width and height in pixels.
    pub size: Option<(u32, u32)>,
    /// Further instructions, or the reason why there is no image.
    pub note: Option<Text>,
}

/// A file to download.
pub struct File {
    pub name: String,
    pub contents: Uint8Array,
    /// The object URL, revoked on drop.
    pub address: String,
    /// The URL that shows it. A long press saves an image in an in-app browser only if that is a `data:` URL.
    pub preview: AttrValue,
}

impl Drop for File {
    fn drop(&mut self) {
        drop(Url::revoke_object_url(&self.address));
    }
}

fn text_export(format: Format, text: String) -> ExportStatus {
    ExportStatus::Made(Shared::new(Export { format, text: Some(text), file: None, size: None, note: None }))
}

/// Returns `None` if the request was superseded.
pub async fn run_export(
    request: &ExportRequest,
    language: Language,
    on_progress: Callback<Progress>,
) -> Option<ExportStatus> {
    Some(match render(request, language, on_progress).await? {
        // A link is still usable without its image.
        ExportStatus::Refused(why) | ExportStatus::Failed(why) if request.format() == Format::Link => {
            let text = Some(request.share_url());
            ExportStatus::Made(Shared::new(Export {
                format: Format::Link,
                text,
                file: None,
                size: None,
                note: Some(why),
            }))
        }
        status => status,
    })
}

async fn render(request: &ExportRequest, language: Language, on_progress: Callback<Progress>) -> Option<ExportStatus> {
    let format = request.format();
    match format {
        Format::Frame => return Some(text_export(format, snippet::frame(request, language))),
        Format::Markdown if request.hosted_image.is_some() => {
            return Some(text_export(format, snippet::markdown(request, language)));
        }
        Format::Page => return Some(single_file(request, language).await),
        _ => {}
    }
    let link = request.drawn.to_string();
    let address = request.file_address();
    let frame = request.settings.image;
    let work = match format.worker_format() {
        Some(word) => Work::Write { link: link.clone(), form: word.to_owned(), address: address.clone(), frame },
        None => Work::SpriteSheet { link: link.clone(), address: address.clone(), frame },
    };
    let written = match submit(work, None, on_progress.clone()).await? {
        Reply::Made(written) => written,
        Reply::Refused(message) => return Some(ExportStatus::Refused(message)),
        Reply::Failed(message) => return Some(ExportStatus::Failed(message)),
        Reply::Carried(_) | Reply::History => return None,
    };
    let scale = match format {
        Format::Link | Format::Png | Format::Gif => PNG_SCALE,
        _ => return Some(export(request, language, &written, None)),
    };
    let Some(Bitmap { width, height, pixels }) = raster::svg(&written, scale).await else {
        return Some(ExportStatus::Failed(RENDER_FAILED));
    };
    let work = match format {
        Format::Gif => Work::Gif { link, width, height, address, repeats: request.settings.repeats, frame },
        _ => Work::Picture { width, height, address },
    };
    match submit(work, Some(&pixels), on_progress).await? {
        Reply::Made(file) if format == Format::Gif => Some(export(request, language, &file, gif_size(&file))),
        Reply::Made(file) => Some(export(request, language, &file, Some((width, height)))),
        Reply::Refused(message) => Some(ExportStatus::Refused(message)),
        Reply::Failed(message) => Some(ExportStatus::Failed(message)),
        Reply::Carried(_) | Reply::History => None,
    }
}

/// Reads the size from a GIF's header. The sprite sheet it was cut from is taller.
fn gif_size(gif: &Uint8Array) -> Option<(u32, u32)> {
    let head = gif.slice(0, 10).to_vec();
    let side = |at: usize| Some(u32::from(*head.get(at)?) + 256 * u32::from(*head.get(at + 1)?));
    side(6).zip(side(8))
}

/// The single-file app, with the link written into it.
async fn single_file(request: &ExportRequest, language: Language) -> ExportStatus {
    let Some(html) = fetched(PAGE_FILE).await.filter(|html| html.contains(PAGE_LINK)) else {
        return ExportStatus::Failed(NO_PAGE);
    };
    let link = faultline_text::markup::escaped_attribute(request.link.fragment().trim_start_matches('#'));
    let html = html.replacen(PAGE_LINK, &PAGE_LINK.replace("\"\"", &format!("\"{link}\"")), 1);
    export(request, language, &Uint8Array::from(html.as_bytes()), None)
}

/// Fetches an asset as text.
pub(super) async fn fetched(name: &str) -> Option<String> {
    JsFuture::from(environment::fetch(name).await?.text().ok()?).await.ok()?.as_string()
}

/// The single-file build, and its placeholder for the link (xtask/publish/src/single.rs).
const PAGE_FILE: &str = "faultline.html";
const PAGE_LINK: &str = "<meta name=\"faultline-scenario\" content=\"\" />";
const NO_PAGE: Text = Text::new(
    "Could not load the offline app: the network is down, or you are already using it",
    "无法加载离线版：网络连接失败，或者当前页面已是离线版",
);
const NOT_HOSTED: Text = Text::new(
    "This image is not hosted. Save it next to your document.",
    "这张图没有在线地址。请保存图片，并与文档放在同一目录下。",
);
const BESIDE_POST: Text =
    Text::new("Save the image too, and host it with your post.", "请一并保存图片，并与文档放在同一目录下。");
pub const RENDER_FAILED: Text = Text::new("The browser could not render the image", "浏览器未能绘制图片");

fn export(request: &ExportRequest, language: Language, made: &Uint8Array, size: Option<(u32, u32)>) -> ExportStatus {
    let format = request.format();
    let bytes = made.length();
    let text = (format.is_text() && bytes <= COPIED_BYTES_MAX)
        .then(|| made.to_vec())
        .and_then(|text| String::from_utf8(text).ok());
    let size = size.or_else(|| text.as_deref().and_then(raster::size));
    let text = match format {
        Format::Link => Some(request.share_url()),
        Format::Markdown => Some(snippet::markdown(request, language)),
        Format::Embed => Some(snippet::element(request, language, size)),
        _ => text,
    };
    let file = format.file().and_then(|(ending, media_type)| {
        let name = request.name.clone() + ending;
        let address = object_url(made, media_type)?;
        let is_inline = matches!(format, Format::Link | Format::Png | Format::Gif) && bytes <= COPIED_BYTES_MAX;
        let preview = if is_inline { data_url(media_type, &made.to_vec()) } else { address.clone() };
        Some(File { name, contents: made.clone(), address, preview: preview.into() })
    });
    let note = match format {
        Format::Markdown => Some(NOT_HOSTED),
        Format::Embed if !request.reveals() => Some(BESIDE_POST),
        _ => None,
    };
    ExportStatus::Made(Shared::new(Export { format, text, file, size, note }))
}

/// Downloads what a URL holds, under this name.
pub fn download(address: &str, name: &str) -> Option<()> {
    let link: HtmlElement = gloo::utils::document().create_element("a").ok()?.unchecked_into();
    link.set_attribute("href", address).ok()?;
    link.set_attribute("download", name).ok()?;
    link.click();
    Some(())
}

/// Downloads a file that the page does not keep.
pub fn save(file: &Uint8Array, media_type: &str, name: &str) -> Option<()> {
    let address = object_url(file, media_type)?;
    download(&address, name)?;
    Timeout::new(OBJECT_URL_LIFETIME_MS, move || drop(Url::revoke_object_url(&address))).forget();
    Some(())
}

pub fn object_url(file: &Uint8Array, media_type: &str) -> Option<String> {
    Url::create_object_url_with_blob(&blob(file, media_type)?).ok()
}

pub fn blob(file: &Uint8Array, media_type: &str) -> Option<Blob> {
    let options = BlobPropertyBag::new();
    options.set_type(media_type);
    Blob::new_with_u8_array_sequence_and_options(&Array::of1(file), &options).ok()
}
