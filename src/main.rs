//! The page: the Yew interface around the library.

mod ui;

#[cfg(target_family = "wasm")]
#[global_allocator]
static ALLOCATOR: talc::wasm::WasmDynamicTalc = talc::wasm::new_wasm_dynamic_allocator();

fn main() {
    wasm_bindgen_futures::spawn_local(async {
        // The user may go to another link meanwhile.
        loop {
            let fragment = ui::environment::fragment();
            if ui::chunks::load_for(&fragment).await && fragment == ui::environment::fragment() {
                break;
            }
        }
        yew::Renderer::<ui::app::App>::new().render();
    });
}
