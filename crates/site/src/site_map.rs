//! `sitemap.xml`.

use crate::edition::EDITIONS;
use crate::files::{CHAPTERS_FOLDER, SCENARIOS};
use crate::{course, interview};
use faultline_chapters::CHAPTERS;
use faultline_scenario::catalogue::Catalogue;
use maud::{PreEscaped, html};

/// Lists every page in both languages.
pub(crate) fn site_map(catalogue: Catalogue, base: &str) -> String {
    let chapters = CHAPTERS.iter().map(|chapter| format!("{CHAPTERS_FOLDER}/{}", chapter.id));
    let map = html! {
        (PreEscaped("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n"))
        urlset xmlns="http://www.sitemaps.org/schemas/sitemap/0.9" xmlns:xhtml="http://www.w3.org/1999/xhtml" {
            "\n" url { loc { (base) } } "\n"
            @for listed in catalogue.scenarios() {
                @let url = format!("{base}{SCENARIOS}/{}/", listed.scenario_spec.id);
                @for edition in EDITIONS {
                    url {
                        loc { (url) (edition.under) }
                        @for other in EDITIONS {
                            xhtml:link rel="alternate" hreflang=(other.tag) href={ (url) (other.under) } {}
                        }
                    }
                    "\n"
                }
            }
            @for folder in chapters.chain(course::folders()).chain(interview::folders()) {
                @for edition in EDITIONS { url { loc { (base) (folder) "/" (edition.under) } } "\n" }
            }
        }
        "\n"
    };
    map.into_string()
}
