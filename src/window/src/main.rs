//! The window's wasm module: its `init()` runs `main`.

fn main() {
    #[cfg(target_arch = "wasm32")]
    {
        console_error_panic_hook::set_once();
        ottla_window::page::start();
    }
}
