//! Compiles the window's message catalogue.

fn main() {
    ottla_catalog::generate("window");
}
