//! Export of a history: the displayed diagram as PNG, or a short history as a link.

use crate::ui::context::AppContext;
use crate::ui::environment;
use crate::ui::sharing::clipboard::copy;
use crate::ui::sharing::export::{RENDER_FAILED, save};
use crate::ui::sharing::raster;
use faultline_export::history::Opened;
use faultline_picture::history::{Picture, write};
use faultline_picture::svg::ColourScheme;
use faultline_state::Action;
use faultline_state::address::HISTORY;
use faultline_text::Text;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

const COPIED: Text = Text::new("Link copied.", "链接已复制。");
const CONTENTS: Text = Text::new("The link contains all keys and values.", "链接中包含所有 key 和值。");
const IN_ADDRESS: Text = Text::new("Copy the link from the address bar.", "链接已更新到地址栏，请手动复制。");
const TOO_LONG: Text = Text::new(
    "Too long for a link: share the image or the file instead.",
    "历史记录太长，放不进链接：请发送图片或原文件。",
);

pub fn buttons(app: &AppContext, opened: &Opened, picture: Picture, title: String) -> Html {
    let dispatcher = app.dispatcher.clone();
    let save = move |_: MouseEvent| {
        let dispatcher = dispatcher.clone();
        let svg = write(&picture, &title, ColourScheme::Light);
        spawn_local(async move {
            if download(&svg).await.is_none() {
                dispatcher.emit(Action::Say(RENDER_FAILED));
            }
        });
    };
    let link = opened.link.as_ref().map(|packed| {
        let dispatcher = app.dispatcher.clone();
        let fragment = format!("#{HISTORY}{packed}");
        let address = environment::site_url() + &fragment;
        let then = Callback::from(move |is_copied: bool| {
            if !is_copied {
                drop(environment::window().location().set_hash(&fragment));
            }
            dispatcher.emit(Action::Say(if is_copied { COPIED } else { IN_ADDRESS }));
        });
        move |_: MouseEvent| copy(address.clone(), then.clone())
    });
    html! {
        <div class="controls">
            <button class="button" onclick={save}>{ app.text(&Text::new("Save image", "保存图片")) }</button>
            if let Some(onclick) = link {
                <button class="button" {onclick}>{ app.text(&Text::new("Copy link", "复制链接")) }</button>
                <span class="small muted">{ app.text(&CONTENTS) }</span>
            } else {
                <span class="small muted">{ app.text(&TOO_LONG) }</span>
            }
        </div>
    }
}

/// Downloads an SVG as PNG. Returns `None` on failure.
async fn download(svg: &str) -> Option<()> {
    save(&raster::png(svg).await?, "image/png", "history.png")
}
