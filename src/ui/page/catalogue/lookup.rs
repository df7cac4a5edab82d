//! The search's index in the page. It is built for the first query, and again if a later one needs the other language too.

use super::{computed, published};
use crate::ui::chunks;
use faultline_index::lookup::{Corpus, Indexer, Lookup};
use faultline_text::Language;
use gloo::timers::callback::Interval;
use std::cell::RefCell;
use std::ops::ControlFlow;
use std::rc::Rc;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

const BOTH: [Language; 2] = [Language::English, Language::SimplifiedChinese];

thread_local! {
    /// With its languages. It is kept when the field is cleared.
    static BUILT: RefCell<Option<(Vec<Language>, Rc<Lookup>)>> = const { RefCell::new(None) };
}

/// An index that has these languages, once it is built.
#[hook]
pub fn use_lookup(languages: Vec<Language>) -> Option<Rc<Lookup>> {
    let built = BUILT.with_borrow(Clone::clone);
    let is_first = built.is_none();
    let lookup = built.filter(|(has, _)| languages.iter().all(|it| has.contains(it))).map(|(_, lookup)| lookup);
    let missing = lookup.is_none().then(|| if is_first { languages } else { BOTH.to_vec() });

    let rerender = use_force_update();
    use_effect_with(missing, move |missing| {
        // Only the effect keeps the steps alive, so a corpus that arrives after its end is dropped.
        let steps = Rc::new(RefCell::new(None));
        if let Some(languages) = missing.clone() {
            let steps = Rc::downgrade(&steps);
            let arrived = Callback::from(move |(languages, corpus)| {
                if let Some(steps) = steps.upgrade() {
                    steps.replace(Some(build(languages, corpus, rerender.clone())));
                }
            });
            spawn_local(load(languages, arrived));
        }
        move || drop(steps)
    });
    lookup
}

async fn load(languages: Vec<Language>, arrived: Callback<(Vec<Language>, Corpus)>) {
    if let Some(corpus) = published::corpus(&languages).await {
        arrived.emit((languages, corpus));
    } else if chunks::load_named("computed *").await {
        computed::corpus(arrived.reform(|corpus| (BOTH.to_vec(), corpus)));
    }
}

/// Builds the index in steps, between which the field takes input.
fn build(languages: Vec<Language>, corpus: Corpus, rerender: UseForceUpdateHandle) -> Interval {
    let mut indexer = Some(Indexer::new(corpus));
    Interval::new(1, move || match indexer.take().map(Indexer::step) {
        Some(ControlFlow::Continue(next)) => indexer = Some(next),
        Some(ControlFlow::Break(lookup)) => {
            BUILT.set(Some((languages.clone(), Rc::new(lookup))));
            rerender.force_update();
        }
        None => {}
    })
}
