//! Compiles the messages of this crate.

fn main() {
    ottla_catalog::generate("causes");
}
