//! Citations, with their references as links.

use faultline_index::references::{Reference, spans};
use faultline_protocol::Protocol;
use yew::prelude::*;

/// A citation with each reference linked.
pub fn source(text: &str) -> Html {
    spans(text)
        .into_iter()
        .map(|span| match span.reference {
            Some(reference) => link(reference, span.text),
            None => html! { { span.text } },
        })
        .collect()
}

/// The references that the protocol's defaults and properties cite, deduplicated and sorted by title.
pub fn references(protocol: &dyn Protocol) -> Html {
    let defaults = protocol.parameters().iter().map(|parameter| &*parameter.source.en);
    let texts = defaults.chain(protocol.properties().iter().map(|property| property.source));
    let mut cited: Vec<&Reference> = texts.flat_map(spans).filter_map(|span| span.reference).collect();
    cited.sort_unstable_by_key(|reference| reference.title);
    cited.dedup();
    html! { <ul class="references">{ for cited.into_iter().map(|cited| html! { <li>{ link(cited, cited.title) }</li> }) }</ul> }
}

fn link(reference: &Reference, text: &str) -> Html {
    html! { <a href={reference.address} title={reference.title} target="_blank" rel="noopener">{ text }</a> }
}
