//! A scenario's page. It describes itself to link previews and shows the run before any script has loaded; then the app
//! takes over.

mod body;
mod metadata;
mod page;

pub use metadata::without_previews;

use crate::edition::EDITIONS;
use crate::failure::Failure;
use crate::files::SCENARIOS;
use crate::shell::Shell;
use crate::svg;
use faultline_figure::ShownRun;
use faultline_figure::subject::suited_to;
use faultline_scenario::catalogue::Listed;
use faultline_scenario::link::Link;
use faultline_scenario::link::Picture;
use page::Page;
use std::path::Path;

/// The scenario's files in both languages: each one's path in the site, and its text.
pub(crate) fn files(
    listed: Listed,
    run: &ShownRun,
    shell: &Shell,
    folder: &Path,
    base: Option<&str>,
) -> Result<Vec<(String, String)>, Failure> {
    let id = listed.scenario_spec.id;
    let mut files = Vec::new();
    for edition in EDITIONS {
        let own = format!("{SCENARIOS}/{id}/{}", edition.under);
        // A machine without a Chinese font renders only the English card.
        let cards = [format!("{own}card.png"), format!("{SCENARIOS}/{id}/card.png")];
        let card = cards.into_iter().find(|card| folder.join(card).is_file());
        let page = Page::new(listed, edition, base, card);
        let html = shell.scenario_page(edition, &metadata::head(&page), &body::frame(&page, run))?;
        files.push((format!("{own}index.html"), html));

        // Published posts link to `run.svg`, so it stays the timeline.
        for (name, picture) in [("run.svg", Some(Picture::Timeline)), ("figure.svg", Some(suited_to(run)))] {
            let link = Link { language: Some(edition.language), picture, ..Link::of_scenario(listed) };
            let image = svg::picture(run, &link).map_err(|reason| Failure::Input(format!("{id}: {}", reason.en)))?;
            files.push((format!("{own}{name}"), image));
        }
        if let Some(base) = base {
            files.push((format!("{own}oembed.json"), format!("{}\n", metadata::oembed(&page, base))));
        }
    }
    Ok(files)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::edition::ENGLISH;
    use faultline_catalogue::CATALOGUE;
    use faultline_scenario::catalogue::Catalogue;

    const MARKUP: &str = r#""></script><b>&amp;"#;
    const ESCAPED: &str = "&quot;&gt;&lt;/script&gt;&lt;b&gt;&amp;amp;";

    fn page(base: Option<&str>, card: Option<&str>) -> Page {
        let listed = Catalogue(CATALOGUE).find("2pc-all-yes").unwrap();
        let page = Page::new(listed, ENGLISH, base, card.map(str::to_owned));
        Page { question: MARKUP.to_owned(), answer: MARKUP.to_owned(), ..page }
    }

    #[test]
    fn text_with_markup_stays_text() {
        let page = page(Some(MARKUP), Some("card.png"));
        let head = metadata::head(&page).into_string();
        let body = body::frame(&page, &ShownRun::of(page.listed.scenario())).into_string();
        let oembed = metadata::oembed(&page, MARKUP);
        for html in [&head, &body, oembed["html"].as_str().unwrap()] {
            assert!(html.contains(ESCAPED) && !html.contains("<b>&amp;"), "{html}");
        }
        assert!(head.contains(&format!("<meta property=\"og:title\" content=\"{ESCAPED}\" />\n")), "{head}");
        assert!(body.contains(&format!("<h1 class=\"question\">{ESCAPED}</h1>")), "{body}");
        let (_, data) = head.split_once("application/ld+json\">").unwrap();
        let (data, _) = data.split_once("</script>").unwrap();
        assert_eq!(serde_json::from_str::<serde_json::Value>(data).unwrap()["name"], MARKUP);
    }

    #[test]
    fn a_page_without_previews_equals_one_built_without_a_card_or_a_base() {
        let head = |base, card| format!("{}\n", metadata::head(&page(base, card)).0);
        let plain = head(None, None);
        let (before_json_ld, _) = plain.split_once("<script").unwrap();
        for base in [None, Some("https://example.org/f/")] {
            assert_eq!(without_previews(&head(base, Some("s/2pc-all-yes/card.png"))), before_json_ld);
        }
    }
}
