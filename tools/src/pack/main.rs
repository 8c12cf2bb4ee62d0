//! `pack DIR [CACHE]`: makes a finished site fit to be published. Serves `cargo xtask build`.
//!
//! Its stylesheets become one. A file that another one names gets its content's hash into its name: it may be cached for ever, and a
//! page can only load files of its own build. `index.html`, the icon, the service worker, the web manifest and what nobody names keep
//! theirs. `files.json` lists all of them. With CACHE, a folder for what is compressed already, a `.br` and a `.gz` stand beside each
//! text and program.
#[cfg(feature = "compress")]
mod compress;
mod names;
mod site;
mod styles;

use std::path::PathBuf;

fn main() -> anyhow::Result<()> {
    let args: Vec<PathBuf> = std::env::args_os().skip(1).map(PathBuf::from).collect();
    let (dir, cache) = match args.as_slice() {
        [dir] => (dir, None),
        [dir, cache] => (dir, Some(cache)),
        _ => anyhow::bail!("pack DIR [CACHE]"),
    };
    #[cfg(not(feature = "compress"))]
    anyhow::ensure!(cache.is_none(), "this program was built without the feature `compress`");
    let sources = site::read(dir)?;
    let before: Vec<String> = sources.keys().cloned().collect();
    let files = names::hashed(styles::joined(sources))?;
    site::write(dir, &before, &files)?;
    #[cfg(feature = "compress")]
    if let Some(cache) = cache {
        compress::beside(dir, &files, cache)?;
    }
    Ok(())
}
