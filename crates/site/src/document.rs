//! What the pages outside the app share: chapters, the course and the interview path.

use crate::edition::{Edition, alternates};
use crate::failure::Failure;
use crate::files::FIRST_SHEET;
use crate::shell::Shell;
use faultline_text::Text;
use maud::{DOCTYPE, Markup, html};

const POLICY: &str = "default-src 'self'; img-src 'self' data:; object-src 'none'; base-uri 'none'; form-action 'none'";

/// Where a page is.
pub(crate) struct Document<'a> {
    /// The English page's folder in the site, such as `learn/2pc`.
    pub folder: String,
    pub edition: Edition,
    pub shell: &'a Shell,
    /// The site's URL.
    pub base: Option<&'a str>,
}

/// What search engines and link previews show.
pub(crate) struct Metadata<'a> {
    pub title: &'a Text,
    pub description: &'a Text,
    pub preview_title: &'a Text,
    pub preview: &'a Text,
}

impl Document<'_> {
    /// The path of a file beside the page.
    pub fn file(&self, name: &str) -> String {
        format!("{}/{}{name}", self.folder, self.edition.under)
    }

    /// The path to the root of the site.
    pub fn up(&self) -> String {
        "../".repeat(self.file("").matches('/').count())
    }

    /// The URL of the page in another folder, in this language.
    pub fn href(&self, folder: &str) -> String {
        format!("{}{folder}/{}", self.up(), self.edition.under)
    }

    /// The URL that opens a link in the app, in this language.
    pub fn address(&self, link: &str) -> String {
        let mark = if link.contains('?') { '&' } else { '?' };
        format!("{}#{link}{mark}lang={}", self.up(), self.edition.code())
    }

    /// `more` adds the page's own styles and scripts.
    pub fn head(&self, metadata: &Metadata, more: &Markup) -> Result<Markup, Failure> {
        let edition = self.edition;
        let up = self.up();
        Ok(html! {
            head {
                meta charset="utf-8";
                (self.shell.restore_address())
                meta http-equiv="Content-Security-Policy" content=(POLICY);
                meta name="viewport" content="width=device-width, initial-scale=1";
                meta name="color-scheme" content="light dark";
                title { (edition.words(metadata.title)) " · Faultline" }
                meta name="description" content=(edition.words(metadata.description));
                meta property="og:title" content=(edition.words(metadata.preview_title));
                meta property="og:description" content=(edition.words(metadata.preview));
                meta property="og:type" content="article";
                (self.shell.preview_image(edition, self.base.unwrap_or(&up)))
                @if let Some(base) = self.base {
                    @let english = format!("{base}{}/", self.folder);
                    link rel="canonical" href={ (english) (edition.under) };
                    (alternates(&english))
                }
                (self.shell.shared_head(&up)?)
                link rel="stylesheet" href={ (up) (FIRST_SHEET) };
                link rel="stylesheet" href={ (up) "chapter/chapter.css" };
                script src={ (up) "chapter/first.js" } {}
                script src={ (up) "fault-line.js" } defer {}
                (more)
            }
        })
    }

    /// The top bar, with the page's own `actions`.
    pub fn bar(&self, actions: &Markup) -> Markup {
        self.edition.header(&self.up(), &self.folder).html(actions)
    }

    /// A page that `static/study/<script>.js` runs, and its path.
    pub(crate) fn study_page(
        &self,
        [title, description]: [&Text; 2],
        script: &str,
        main: &Markup,
    ) -> Result<(String, String), Failure> {
        let assets = html! {
            link rel="stylesheet" href={ (self.up()) "study/study.css" };
            script src={ (self.up()) "study/" (script) ".js" } type="module" {}
        };
        let head = self.head(&Metadata { title, description, preview_title: title, preview: description }, &assets)?;
        let page = html! {
            (DOCTYPE)
            html lang=(self.edition.tag) {
                (head)
                body { (self.bar(&html! {})) main.page.chapter.study.(script) { (main) } }
            }
        };
        Ok((self.file("index.html"), page.into_string()))
    }
}
