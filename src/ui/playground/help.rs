//! The panel with the tutorial, the reference and the backup. `static/editor/help.js` fills it.

use super::editor;
use super::workspace::{Message, Workspace};
use crate::ui::context::AppContext;
use crate::ui::environment;
use faultline_text::Text;
use yew::html::Scope;
use yew::prelude::*;

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum HelpPage {
    Tutorial,
    Reference,
    Backup,
}

impl HelpPage {
    fn key(self) -> &'static str {
        match self {
            HelpPage::Tutorial => "tutorial",
            HelpPage::Reference => "reference",
            HelpPage::Backup => "backup",
        }
    }

    fn title(self) -> Text {
        match self {
            HelpPage::Tutorial => Text::new("Tutorial", "教程"),
            HelpPage::Reference => Text::new("Reference", "语言参考"),
            HelpPage::Backup => Text::new("Backup", "备份"),
        }
    }
}

pub fn buttons(shown: Option<HelpPage>, app: &AppContext, link: &Scope<Workspace>) -> Html {
    let button = |page: HelpPage| {
        let is_shown = shown == Some(page);
        let onclick = link.callback(move |_| Message::ShowHelp((!is_shown).then_some(page)));
        html! {
            <button class="button" id={format!("show-{}", page.key())} aria-expanded={is_shown.to_string()} {onclick}>
                { app.text(&page.title()) }
            </button>
        }
    };
    html! {
        if editor::can_load() {
            { button(HelpPage::Tutorial) }
            { button(HelpPage::Reference) }
            if environment::storage().is_some() { { button(HelpPage::Backup) } }
        }
    }
}

pub fn panel(page: HelpPage, app: &AppContext, link: &Scope<Workspace>) -> Html {
    html! {
        <aside class="program-help" aria-label={app.text(&page.title())}>
            <div class="program-tools">
                <h2>{ app.text(&page.title()) }</h2>
                <button class="button" id="close-help" onclick={link.callback(|_| Message::ShowHelp(None))}>
                    { app.text(&Text::new("Close", "关闭")) }
                </button>
            </div>
            <faultline-help data-page={page.key()} tabindex="0" onchange={link.callback(|_| Message::Restored)} />
        </aside>
    }
}
