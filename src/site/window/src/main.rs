//! The entry point of the window's wasm module. The module's `init()` calls `main`.

fn main() {
    #[cfg(target_arch = "wasm32")]
    {
        console_error_panic_hook::set_once();
        ottla_window::page::start();
    }
}
