//! Loads the wasm chunks that `xtask/wasm` splits off, when they are needed. `static/boot.js` runs first, so it does the
//! loading and maps links to chunks.
//!
//! The front page and the scenario pages have their run's opening frame in the HTML (`crates/site`). After the first
//! paint, `boot.js` loads the main module and the chunks that the URL needs. The app renders the same frame, so nothing
//! shifts. Nothing else is loaded in the background.
//!
//! Each way into an absent chunk waits for it, without blocking:
//!
//! | Way | Waits in |
//! | --- | --- |
//! | A link | [`load_for`] |
//! | Input, and a host's command to an embed | `boot.js`, which holds the events and replays them in order |
//! | A control that runs another protocol | likewise; it names the protocol in `data-needs` |
//! | A view of other protocols | [`use_chunks`] |
//!
//! Pointing at a control or a link, or focusing it, starts its download. While something waits, `boot.js` says so, and
//! after a failure it offers to retry.
//!
//! Any other call into an absent chunk blocks until it arrives, so timing never affects correctness.
//!
//! Outside iframes, the service worker (`static/sw.js`) caches the files that were used. A blocking request bypasses it,
//! so the app loads all cached chunks when it starts.
//!
//! # Deployments
//!
//! When online, the newest index is always fetched. Other files have content hashes in their names, so a page never
//! mixes versions. An old version's files stay cached while a page that may need them is open.
//!
//! Without that cache, a deployment can delete a file that an open page needs. When a file fails to load, the page
//! checks whether the index still names it. If not, the result depends on the file:
//!
//! - For the worker of a chapter, puzzle or exercise, the page repeats its request with the new worker, without
//!   reloading.
//! - For the app's module, a chunk or a style sheet, it reloads. It only offers to if the user has typed, pasted or
//!   dropped anything, or if it was already reloaded.
//! - For the app's worker, it offers a reload, and meanwhile searches on the main thread.

use faultline_link::{Address, Route};
use faultline_protocol::Protocol;
use faultline_scenario::catalogue::scenarios_of;
use faultline_state::address::CATALOGUE;
use js_sys::Promise;
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::{JsFuture, spawn_local};
use yew::prelude::*;

/// The name for every protocol.
pub const WHOLE_CATALOGUE: &str = "*";

// A `need` is a URL fragment with its `#`, or the names of chunks, protocols and scenarios, separated by spaces. Names
// always include the code that handles input.
#[wasm_bindgen]
extern "C" {
    /// Resolves to true once the chunks have loaded, or to false if the user has given up.
    #[wasm_bindgen(js_namespace = faultlineParts)]
    fn load(need: &str, exports: &JsValue) -> Promise;
    #[wasm_bindgen(js_namespace = faultlineParts)]
    fn has(need: &str) -> bool;
    /// Resolves once the chunks have loaded, without requesting them.
    #[wasm_bindgen(js_namespace = faultlineParts, js_name = whenLoaded)]
    fn when_loaded(need: &str) -> Promise;
    /// The number of scenarios in a protocol's chunk, if the protocol has one.
    #[wasm_bindgen(js_namespace = faultlineParts, js_name = scenarioCount)]
    fn listed_scenario_count(protocol: &str) -> Option<usize>;
    /// Loads a chunk synchronously, or throws an error that `static/boot.js` displays.
    #[wasm_bindgen(js_namespace = faultlineParts, js_name = loadNow)]
    fn load_now(number: usize, exports: &JsValue);
    /// Offers a reload if the site has been redeployed without this file.
    #[wasm_bindgen(js_namespace = faultlineParts, js_name = reportFailure)]
    pub fn report_failure(file: &str);
}

async fn request(need: &str) -> bool {
    JsFuture::from(load(need, &wasm_bindgen::exports())).await.is_ok_and(|is_loaded| is_loaded.is_truthy())
}

/// Loads the chunks that a URL fragment needs. False if the user has given up.
pub async fn load_for(fragment: &str) -> bool {
    // The error page suggests the nearest of all scenarios.
    request(&format!("#{fragment}")).await && (!is_misspelt(fragment) || request(WHOLE_CATALOGUE).await)
}

/// Whether a link's ID begins like a protocol's scenarios, but is none of them. `boot.js` knows only the protocols.
fn is_misspelt(fragment: &str) -> bool {
    let address = Address::of(fragment);
    let Ok(Route::Run(id)) = address.route() else { return false };
    let id = id.text();
    let mut is_named = false;
    for protocol in CATALOGUE.protocols().filter(|protocol| id.starts_with(protocol.id())) {
        if protocol.id() == id
            || protocol.sandboxes().iter().any(|sandbox| sandbox.spec.id == id)
            || scenarios_of(protocol).any(|listed| listed.scenario_spec.id == id)
        {
            return false;
        }
        is_named = true;
    }
    is_named
}

/// Loads the searches for the main thread, which runs them only if there is no worker. False if the user has given up.
pub async fn load_searches() -> bool {
    request("searches").await
}

/// Loads the code that handles input. False if the user has given up.
pub async fn load_input_handlers() -> bool {
    request("").await
}

/// Waits until the user's input has loaded the code that handles it.
pub async fn input_handlers_loaded() {
    drop(JsFuture::from(when_loaded("")).await);
}

/// Loads the chunks, protocols and scenarios with these names, which are separated by spaces. True once they may be called.
#[hook]
pub fn use_chunks(names: Option<String>) -> bool {
    let rerender = use_force_update();
    let is_loaded = names.as_deref().is_some_and(has);
    use_effect_with(names.filter(|_| !is_loaded), move |missing| {
        if let Some(names) = missing.clone() {
            spawn_local(async move {
                if request(&names).await {
                    rerender.force_update();
                }
            });
        }
    });
    is_loaded
}

/// The number of a protocol's scenarios, without loading them.
pub fn scenario_count(protocol: &dyn Protocol) -> usize {
    listed_scenario_count(protocol.id()).unwrap_or_else(|| protocol.scenarios().len())
}

/// The fallback that a stub calls when its chunk has not been loaded. `xtask/wasm` finds this export by name.
#[wasm_bindgen]
pub fn load_chunk(number: usize) {
    load_now(number, &wasm_bindgen::exports());
}
