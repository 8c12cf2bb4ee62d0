//! Compiles this crate's message catalogue.

fn main() {
    ottla_catalog::generate_for_module("view", "catalog");
}
