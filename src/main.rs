//! The page: the Yew interface around the library.

mod ui;

fn main() {
    wasm_bindgen_futures::spawn_local(async {
        ui::chunks::load_for(&ui::environment::fragment()).await;
        yew::Renderer::<ui::app::App>::new().render();
    });
}
