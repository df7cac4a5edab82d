//! A scenario page's metadata: Open Graph tags, JSON-LD and oEmbed.

use super::page::Page;
use crate::edition::alternates;
use crate::files::{FIRST_SHEET, SCENARIOS};
use faultline_export::card;
use maud::{Markup, PreEscaped, html};
use serde_json::{Value, json};

/// The size of the iframe that oEmbed offers, in pixels. It suits the timeline, whatever the length of the run.
const FRAME: (u32, u32) = (720, 480);

pub(super) fn head(page: &Page) -> Markup {
    let Page { listed, edition, question, answer, base, card } = page;
    let id = listed.scenario_spec.id;
    let up = edition.up();
    let english = base.as_ref().map(|base| format!("{base}{SCENARIOS}/{id}/"));
    let own = english.as_ref().map(|english| format!("{english}{}", edition.under));
    let description = html! {
        meta name="description" content=(answer);
        meta name="faultline-scenario" content={ "1/" (id) "?lang=" (edition.code()) };
        meta property="og:title" content=(question);
        meta property="og:description" content=(answer);
        meta property="og:type" content="website";
        meta property="og:site_name" content="Faultline";
        link rel="stylesheet" href={ (up) (FIRST_SHEET) };
    };
    let previews = html! {
        @if let Some(card) = card {
            // Few sites resolve a relative URL, but without a base there is no other.
            meta property="og:image" content={ (base.as_deref().unwrap_or(up)) (card) };
            meta property="og:image:width" content=(card::WIDTH_PX);
            meta property="og:image:height" content=(card::HEIGHT_PX);
            meta property="og:image:alt" content=(answer);
        }
        meta name="twitter:card" content=(if card.is_some() { "summary_large_image" } else { "summary" });
        @if let (Some(english), Some(own)) = (&english, &own) {
            (alternates(english))
            link rel="canonical" href=(own);
            meta property="og:url" content=(own);
            link rel="alternate" type="application/json+oembed" href={ (own) "oembed.json" } title=(question);
        }
    };
    let mut data = json!({
        "@context": "https://schema.org",
        "@type": "LearningResource",
        "name": question,
        "description": answer,
        "inLanguage": edition.tag,
        "about": edition.words(&listed.protocol.name()),
        "learningResourceType": "simulation",
        "isAccessibleForFree": true,
    });
    if let Some(own) = own {
        data["url"] = Value::from(own);
    }
    html! {
        title { (question) " · Faultline" } "\n"
        (one_per_line(&description))
        noscript { link rel="stylesheet" href={ (up) "scriptless.css" }; } "\n"
        (one_per_line(&previews))
        (json_ld(&data))
    }
}

/// Formats void elements like those of the shell around them, so that scripts can match all of them alike. In escaped
/// markup `>` only ends tags.
fn one_per_line(void_elements: &Markup) -> Markup {
    PreEscaped(void_elements.0.replace('>', " />\n"))
}

fn json_ld(data: &Value) -> Markup {
    // HTML entities are not decoded in a script, so JSON's own escape keeps `</script>` out of it.
    html! { script type="application/ld+json" { (PreEscaped(data.to_string().replace('<', "\\u003c"))) } }
}

/// The oEmbed response for the page.
pub(super) fn oembed(page: &Page, base: &str) -> Value {
    let (width, height) = FRAME;
    let link = format!(
        "{base}#1/{}?t=0us&lang={}&picture=timeline&embed=1",
        page.listed.scenario_spec.id,
        page.edition.code()
    );
    let frame = html! { iframe title=(page.question) width=(width) height=(height) src=(link) {} };
    json!({
        "version": "1.0",
        "type": "rich",
        "title": page.question,
        "provider_name": "Faultline",
        "provider_url": base,
        "width": width,
        "height": height,
        "html": frame.into_string(),
    })
}

/// A scenario's or chapter's page without references to its preview card, its oEmbed file and the site's URL: for a copy
/// that is hosted elsewhere without them. Its JSON-LD goes too, to save space.
pub fn without_previews(page: &str) -> String {
    const DROPPED: [&str; 4] = [
        "<meta property=\"og:image",
        "<meta property=\"og:url\"",
        "<link rel=\"canonical\"",
        "<link rel=\"alternate\"",
    ];
    let mut page = page.replace("content=\"summary_large_image\"", "content=\"summary\"");
    for tag in DROPPED {
        while let Some((before, rest)) = page.split_once(tag) {
            let after = rest.split_once('>').map_or("", |(_, after)| after);
            page = [before, after.trim_start_matches('\n')].concat();
        }
    }
    page.split_inclusive('\n').filter(|line| !line.starts_with("<script type=\"application/ld+json\">")).collect()
}
