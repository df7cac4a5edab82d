//! The languages of the site, and where each one's pages are.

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
    name: &'static str,
}

pub(crate) const ENGLISH: Edition = Edition { language: Language::English, tag: "en", under: "", name: "English" };
const CHINESE: Edition =
    Edition { language: Language::SimplifiedChinese, tag: "zh-Hans", under: "zh/", name: "中文" };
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

    /// The other edition's language tag, relative path and name.
    pub fn other(self) -> (&'static str, &'static str, &'static str) {
        let (other, path) = if self.under.is_empty() { (CHINESE, CHINESE.under) } else { (ENGLISH, "../") };
        (other.tag, path, other.name)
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
