//! The live region of a picture, which tells a screen reader the results that are new in it.

use yew::prelude::*;

#[derive(Default)]
pub(super) struct Announcer {
    region: NodeRef,
    /// `None` before the first shot, whose results are no news: a post may have many figures.
    known: Option<Vec<String>>,
}

impl Announcer {
    pub fn view(&self) -> Html {
        html! { <div ref={&self.region} class="unseen" aria-live="polite" aria-atomic="true"></div> }
    }

    pub fn follow(&mut self, results: Vec<String>) {
        if let Some(known) = &self.known
            && *known != results
            && let Some(region) = self.region.get()
        {
            let news: Vec<&str> = results.iter().filter(|it| !known.contains(it)).map(String::as_str).collect();
            region.set_text_content(Some(&news.join(" ")));
        }
        self.known = Some(results);
    }
}
