//! Compiles the messages of this crate.

fn main() {
    #[cfg(feature = "simulation")]
    ottla_catalog::generate("http");
}
