//! `pages ROOT OUT` generates the site's HTML pages and its search index from the course in `ROOT/lessons`.
//!
//! The templates are `ROOT/index.html` and the files in `ROOT/messages/en/pages`. If `OTTLA_SITE_URL` is set to the site's
//! public address, the pages also get canonical links and preview images, and `sitemap.xml` is written.
//!
//! It also compiles the messages of the console and the Code view.

mod course;
mod error;
mod error_index;
mod html;
mod render;
mod run_link;
mod search;

use error::Error;
use std::{env, fs, path::Path, process::ExitCode};

fn main() -> ExitCode {
    let args: Vec<_> = env::args_os().skip(1).collect();
    let [root, out] = args.as_slice() else {
        eprintln!("usage: pages ROOT OUT");
        return ExitCode::from(2);
    };
    match generate(Path::new(root), Path::new(out)) {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("{error}");
            ExitCode::FAILURE
        }
    }
}

fn generate(root: &Path, out: &Path) -> Result<(), Error> {
    let site_url = env::var("OTTLA_SITE_URL").ok().filter(|url| !url.is_empty());
    let course = course::Course::load(&root.join("lessons"))?;
    let mut files = render::pages(root, &course, site_url.as_deref())?;
    files.insert("search/index.json".to_owned(), search::index(&course).to_string());
    for view in ["console", "code"] {
        files.insert(format!("{view}/messages.js"), ottla_catalog::javascript_module(&root.join("messages"), view)?);
    }
    for (name, text) in files {
        let path = out.join(name);
        let written = fs::create_dir_all(path.parent().unwrap_or(out)).and_then(|()| fs::write(&path, text));
        written.map_err(|source| Error::Io { path, source })?;
    }
    Ok(())
}
