//! What *Share* says and asks about a user's own program, which its link has to contain and a file does not.

use super::settings::has_code;
use super::{SettingsHandle, options};
use crate::ui::context::AppContext;
use faultline_text::Text;
use yew::prelude::*;

/// Beside a button.
pub const CONTAINED: Text = Text::new("Contains your whole program", "包含完整的程序源码");

/// Beside the SQL script, which cannot be replayed without them.
pub const TABLES_CONTAINED: Text = Text::new("Contains all your tables and rows", "包含全部表结构和数据");

pub const IN_LINKS: Text = Text::new(
    "A link or an embed contains your whole program, with its comments.",
    "链接和嵌入代码中包含完整的程序源码（含注释）。",
);
const IN_FILES: Text = Text::new(
    "Include it in images and files too, so that they can be reopened here",
    "图片和文件中也附带源码，拖回本页即可重新打开",
);

/// Below the buttons that copy a link and save an image.
pub fn notice(app: &AppContext, handle: &SettingsHandle) -> Html {
    if !has_code(&app.state) {
        return Html::default();
    }

    let onchange = options::choose(handle, |settings, _: Event| settings.includes_code ^= true);
    html! {
        <div class="own-code small">
            <p class="has-code">{ app.text(&IN_LINKS) }</p>
            <label>
                <input type="checkbox" id="include-code" checked={handle.includes_code} {onchange} />
                <span>{ app.text(&IN_FILES) }</span>
            </label>
        </div>
    }
}
