//! On-demand loading of the wasm chunks that `xtask/wasm` splits off. A development build is not split and never calls this.

use wasm_bindgen::prelude::*;

#[wasm_bindgen]
extern "C" {
    /// Defined in `chunks.js`. Throws if the chunk cannot be loaded.
    #[wasm_bindgen(js_name = faultlineLoadChunk)]
    fn load(number: usize, exports: &JsValue);
}

/// Called by a stub whose chunk has not been loaded, which then calls through the slot. `xtask/wasm` finds this export by name.
#[wasm_bindgen]
pub fn load_chunk(number: usize, slot: usize) -> usize {
    load(number, &wasm_bindgen::exports());
    slot
}
