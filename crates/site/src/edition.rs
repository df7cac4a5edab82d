//! The languages of the site, and where each one's pages are.

use faultline_header::Header;
use faultline_text::{Language, Text};
use maud::{Markup, html};

/// The site in one language.
#[derive(Clone, Copy)]
pub(crate) struct Edition {
    pub language: Language,
    /// The BCP 47 tag.
    pub tag: &'static str,
    /// Its subfolder in the folder of a scenario or a chapter.
    pub under: &'static str,
}

pub(crate) const ENGLISH: Edition = Edition { language: Language::English, tag: "en", under: "" };
const CHINESE: Edition = Edition { language: Language::SimplifiedChinese, tag: "zh-Hans", under: "zh/" };
pub(crate) const EDITIONS: [Edition; 2] = [ENGLISH, CHINESE];

impl Edition {
    pub fn words(self, text: &Text) -> String {
        text.in_language(self.language).to_owned()
    }

    pub fn say(self, en: &'static str, zh: &'static str) -> String {
        self.words(&Text::new(en, zh))
    }

    /// The value of `lang=` in a link.
    pub fn code(self) -> &'static str {
        &self.tag[..2]
    }

    /// The path from a scenario's or chapter's page to the root of the site.
    pub fn up(self) -> &'static str {
        if self.under.is_empty() { "../../" } else { "../../../" }
    }

    /// For a page in `folder`, from which `root` leads to the site's root.
    pub fn header<'a>(self, root: &'a str, folder: &'a str) -> Header<'a> {
        let translation = Some(if self.under.is_empty() { CHINESE.under } else { "../" });
        Header { language: self.language, root, folder, translation }
    }
}

/// Links to every edition of the page whose English URL is `url`.
pub(crate) fn alternates(url: &str) -> Markup {
    html! {
        @for edition in EDITIONS {
            link rel="alternate" hreflang=(edition.tag) href={ (url) (edition.under) };
        }
    }
}
