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
//! | Text that may name any protocol, such as a stored talk | [`load_for`] or [`load_named`] |
//!
//! Pointing at a control or a link, or focusing it, starts its download. While something waits, `boot.js` shows the
//! progress, and after a failure it offers to retry.
//!
//! Rust cannot be suspended, so any other call into an absent chunk is a mistake, which fails the browser tests. The page
//! then starts again from its address, with that chunk.
//!
//! Outside iframes, the service worker (`static/sw.js`) caches the files that were used.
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

use faultline_link::{Address, Route, packing};
use faultline_protocol::Protocol;
use faultline_protocol::scenario::SANDBOX_SUFFIX;
use faultline_scenario::catalogue::scenarios_of;
use faultline_scenario::link::Link;
use faultline_scenario::program::{CODE, ID as OWN, SOURCE_BYTES};
use faultline_state::address::CATALOGUE;
use js_sys::Promise;
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::{JsFuture, spawn_local};
use yew::prelude::*;

/// Every protocol, with the code that handles input.
const WHOLE_CATALOGUE: &str = "later *";
/// All that a program can use, whatever is typed into it.
pub const ANY_PROGRAM: &str = "later own";
/// The page of an invalid link, behind which the front page's sandbox runs.
const ERROR_PAGE: &str = "later front";

// A `need` is a URL fragment with its `#`, or the names of chunks, protocols and scenarios, separated by spaces.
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
    /// Throws, and starts the page again with this chunk.
    #[wasm_bindgen(js_namespace = faultlineParts)]
    fn miss(chunk: usize, slot: usize);
    /// Offers a reload if the site has been redeployed without this file.
    #[wasm_bindgen(js_namespace = faultlineParts, js_name = reportFailure)]
    pub fn report_failure(file: &str);
}

/// Loads the chunks, protocols and scenarios that a text names. False if the user has given up.
pub async fn load_named(need: &str) -> bool {
    JsFuture::from(load(need, &wasm_bindgen::exports())).await.is_ok_and(|is_loaded| is_loaded.is_truthy())
}

/// Loads the chunks that a link needs, which may be a whole URL. False if the user has given up.
pub async fn load_for(link: &str) -> bool {
    let address = Address::of(link);
    if !load_named(&format!("#{}", address.text())).await {
        return false;
    }

    // What follows cannot be told from the link's text alone.
    let mut ids = Vec::new();
    match address.route() {
        Ok(Route::Run(id)) => ids.push(id.text()),
        Ok(Route::Talk) => {}
        _ => return true,
    }
    for other in address.pairs().filter(|pair| ["scene", "beside"].contains(&pair.key.text())) {
        ids.extend(other.value.text().split(';').next());
    }
    // A link is first read as it is written.
    let is_mended = Address::read(link, |written| Ok::<_, ()>(written.path().text() != address.path().text()));
    if is_mended == Ok(true) || ids.iter().any(|id| is_unknown(id)) {
        // The error suggests the nearest of all scenarios.
        return load_named(WHOLE_CATALOGUE).await && load_named(ERROR_PAGE).await;
    }

    if ids.contains(&OWN)
        && let Some(need) = need_of_program(&address)
        && !load_named(&need).await
    {
        return false;
    }
    has(ERROR_PAGE) || Link::read(link, CATALOGUE).is_ok() || load_named(ERROR_PAGE).await
}

/// Whether an ID names no run. `boot.js` knows only the protocols, and has loaded those that it begins with.
fn is_unknown(id: &str) -> bool {
    let mut named = CATALOGUE.protocols().filter(|protocol| id.starts_with(protocol.id()));
    let has_id = |protocol: &'static dyn Protocol| {
        if id.ends_with(SANDBOX_SUFFIX) {
            return protocol.sandboxes().iter().any(|sandbox| sandbox.spec.id == id);
        }
        protocol.id() == id || scenarios_of(protocol).any(|listed| listed.scenario_spec.id == id)
    };
    id != OWN && !named.any(has_id)
}

/// What a link's program needs beside the language: the engines, and the catalogue program whose labels a copy keeps.
fn need_of_program(address: &Address) -> Option<String> {
    let source = packing::unpack(address.value(CODE)?.text(), SOURCE_BYTES)?;
    let labels = source
        .lines()
        .filter_map(|line| line.strip_prefix("# labels: "))
        .filter_map(|id| CATALOGUE.protocol(id.trim()));
    let names: Vec<&str> = labels.map(Protocol::id).chain(source.contains("Database").then_some("database")).collect();
    (!names.is_empty()).then(|| names.join(" "))
}

/// Waits until the user's input has loaded the code that handles it.
pub async fn input_handlers_loaded() {
    drop(JsFuture::from(when_loaded("later")).await);
}

/// Loads the chunks, protocols and scenarios with these names, which are separated by spaces. True once they may be called.
#[hook]
pub fn use_chunks(names: Option<String>) -> bool {
    let rerender = use_force_update();
    let is_loaded = names.as_deref().is_some_and(has);
    use_effect_with(names.filter(|_| !is_loaded), move |missing| {
        if let Some(names) = missing.clone() {
            spawn_local(async move {
                if load_named(&names).await {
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

/// A stub calls this when its chunk has not been loaded. `xtask/wasm` finds this export by name.
#[wasm_bindgen]
pub fn load_chunk(chunk: usize, slot: usize) -> usize {
    miss(chunk, slot);
    slot
}
