//! Pages that reload when there is another build. Serves `cargo xtask serve --watch`; invariant: a page hears of each build once, also
//! when the server was started again in between.
use std::{
    fs,
    hash::{DefaultHasher, Hash as _, Hasher as _},
    io::{self, Write as _},
    net::TcpStream,
    path::{Path, PathBuf},
    sync::{Condvar, Mutex},
    thread,
    time::{Duration, SystemTime},
};

use crate::process::{Result, root};

/// The address of the stream of builds.
pub const STREAM: &str = "builds";
/// The address of what listens to it.
pub const SCRIPT: &str = "reload.js";
/// What listens to it.
pub const PROGRAM: &str = "\
let seen;
new EventSource('./builds').onmessage = ({ data }) => {
  if (seen && seen !== data) location.reload();
  seen = data;
};
";
/// What a build is made from.
const SOURCES: [&str; 9] =
    ["src", "www", "lessons", "exercises", "messages", "tools/src", "index.html", "Cargo.toml", "Cargo.lock"];
/// How often the sources are looked at.
const LOOK: Duration = Duration::from_millis(500);
/// How often a page hears that the server lives; only so is a page noticed that has gone.
const PING: Duration = Duration::from_secs(10);

/// The page, with what listens.
pub fn in_page(page: &str) -> String {
    page.replacen("</head>", &format!("<script defer src=\"./{SCRIPT}\"></script></head>"), 1)
}

/// The number of the latest build, for all who wait for another.
#[derive(Debug, Default)]
pub struct Builds {
    latest: Mutex<String>,
    changed: Condvar,
}

impl Builds {
    /// There is another build.
    pub fn publish(&self) {
        *self.latest.lock().expect("nobody panics with it") = format!("{:?}", SystemTime::now());
        self.changed.notify_all();
    }

    /// Tells a page the latest build and each that follows, until it has gone.
    pub fn tell(&self, mut stream: TcpStream) -> io::Result<()> {
        stream.write_all(b"HTTP/1.1 200 OK\r\nContent-Type: text/event-stream\r\nCache-Control: no-store\r\n\r\n")?;
        let mut latest = self.latest.lock().expect("nobody panics with it");
        loop {
            let told = latest.clone();
            drop(latest);
            stream.write_all(format!("data: {told}\n\n").as_bytes())?;
            latest = self.latest.lock().expect("nobody panics with it");
            let waited = self.changed.wait_timeout_while(latest, PING, |latest| *latest == told);
            latest = waited.expect("nobody panics with it").0;
        }
    }

    /// Builds again whenever the sources are not those that were `built`. A build that fails leaves the last one as it is.
    pub fn watch(&self, mut built: u64, build: impl Fn() -> Result<PathBuf>) {
        loop {
            thread::sleep(LOOK);
            let seen = sources();
            if seen == built {
                continue;
            }
            built = seen;
            match build() {
                Ok(_) => {
                    self.publish();
                    eprintln!("The page reloads.");
                }
                Err(error) => eprintln!("{error}\nThe page stays as it is."),
            }
        }
    }
}

/// One number for all sources as they are.
pub fn sources() -> u64 {
    times(&root())
}

/// One number for the times and sizes of all sources.
fn times(root: &Path) -> u64 {
    let mut hasher = DefaultHasher::new();
    let mut paths: Vec<_> = SOURCES.iter().map(|path| root.join(path)).collect();
    while let Some(path) = paths.pop() {
        // A file may go while one looks at it: that is a change, too.
        let Ok(meta) = fs::metadata(&path) else { continue };
        if meta.is_dir() {
            let mut inside: Vec<_> =
                fs::read_dir(&path).into_iter().flatten().flatten().map(|entry| entry.path()).collect();
            inside.sort();
            paths.extend(inside);
        } else {
            (path, meta.modified().ok(), meta.len()).hash(&mut hasher);
        }
    }
    hasher.finish()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_changed_source_changes_the_number() {
        let root = std::env::temp_dir().join(format!("ottla-times-{}", std::process::id()));
        fs::create_dir_all(root.join("src/deep")).unwrap();
        fs::write(root.join("src/deep/a.rs"), "one").unwrap();
        let before = times(&root);
        assert_eq!(before, times(&root));
        fs::write(root.join("src/deep/a.rs"), "three").unwrap();
        assert_ne!(before, times(&root));
        fs::remove_dir_all(root).unwrap();
    }
}
