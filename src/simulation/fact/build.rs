//! Compiles this crate's message catalogue.

fn main() {
    ottla_catalog::generate("fact");
}
