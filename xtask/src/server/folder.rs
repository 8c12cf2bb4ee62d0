//! The site's files in `dist/`. During development, the service worker is replaced so that a reload shows the latest build.
use std::{fs, io, net::TcpStream, path::Path};

use ottla_http::{
    Request,
    socket::{Content, Files},
};

use super::{Mode, Site, reload};

/// The service worker during development. It deletes the caches of an earlier service worker, and unregisters itself.
const CLEANUP_WORKER: &str = "\
addEventListener('install', () => skipWaiting());
addEventListener('activate', (event) => event.waitUntil((async () => {
  const stale = (await caches.keys()).filter((name) => name.startsWith('ottla-'));
  await Promise.all(stale.map((name) => caches.delete(name)));
  await registration.unregister();
  // Pages loaded from those caches show an old build.
  if (stale.length) for (const page of await clients.matchAll({ includeUncontrolled: true })) page.navigate(page.url);
})()));
";

impl Files for Site {
    fn intercept(&self, request: &Request, stream: &TcpStream) -> Option<io::Result<()>> {
        let Mode::Watch(builds) = &self.mode else { return None };
        (request.file_path()? == reload::EVENTS_PATH).then(|| builds.stream_events(stream.try_clone()?))
    }

    fn content(&self, name: &str, request: &Request) -> Option<Content> {
        let path = self.dir.join(name);
        let published = matches!(self.mode, Mode::Release);
        let watched = matches!(self.mode, Mode::Watch(_));
        match name {
            "sw.js" if !published => Some((None, CLEANUP_WORKER.as_bytes().into())),
            reload::SCRIPT_PATH if watched => Some((None, reload::SCRIPT.as_bytes().into())),
            "index.html" if watched => {
                Some((None, reload::inject_script(&fs::read_to_string(path).ok()?).into_bytes().into()))
            }
            _ => match compressed(&path, request) {
                Some((encoding, bytes)) => Some((Some(encoding), bytes.into())),
                None => Some((None, fs::read(path).ok()?.into())),
            },
        }
    }
}

/// Reads the best precompressed form of a file that the request accepts.
fn compressed(path: &Path, request: &Request) -> Option<(&'static str, Vec<u8>)> {
    [("br", "br"), ("gzip", "gz")].into_iter().find_map(|(encoding, extension)| {
        let accepted = request.accepts_encoding(encoding);
        let bytes = accepted.then(|| fs::read(format!("{}.{extension}", path.display())).ok()).flatten()?;
        Some((encoding, bytes))
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn site(name: &str, mode: Mode) -> Site {
        let dir = std::env::temp_dir().join(format!("ottla-{name}-{}", std::process::id()));
        fs::create_dir_all(&dir).unwrap();
        for (name, text) in [
            ("index.html", "<head></head>"),
            ("a-0123456789abcdef.js", "plain"),
            ("a-0123456789abcdef.js.br", "brotli"),
            ("a-0123456789abcdef.js.gz", "gzip"),
            ("sw.js", "release worker"),
        ] {
            fs::write(dir.join(name), text).unwrap();
        }
        Site { dir, mode }
    }

    fn get(site: &Site, target: &str, headers: &[&str]) -> (u16, String, String) {
        let text = format!("GET {target} HTTP/1.1\r\n{}\r\n\r\n", headers.join("\r\n"));
        let response = site.respond(&Request::read_head(text.as_bytes()).unwrap());
        let headers: Vec<String> = response.headers.iter().map(|(name, value)| format!("{name}: {value}")).collect();
        (response.status, headers.join("\n"), String::from_utf8(response.body.to_vec()).unwrap())
    }

    #[test]
    fn a_hashed_file_is_immutable_and_uses_the_best_accepted_encoding() {
        let site = site("hashed", Mode::Release);
        for (accepted, body, encoding) in [
            ("Accept-Encoding: gzip, deflate, br", "brotli", Some("br")),
            ("accept-encoding: gzip;q=1.0, br;q=0", "gzip", Some("gzip")),
            ("Accept: */*", "plain", None),
        ] {
            let (status, headers, content) = get(&site, "/a-0123456789abcdef.js", &[accepted]);
            assert_eq!((status, content.as_str()), (200, body), "{accepted}");
            assert!(headers.contains("immutable") && headers.contains("text/javascript"), "{headers}");
            assert_eq!(
                headers.split_once("Content-Encoding: ").map(|(_, rest)| rest.lines().next().unwrap()),
                encoding
            );
        }
        fs::remove_dir_all(site.dir).unwrap();
    }

    #[test]
    fn the_index_is_revalidated_with_its_etag() {
        let site = site("page", Mode::Release);
        let (_, headers, _) = get(&site, "/", &[]);
        assert!(headers.contains("Cache-Control: no-cache"), "{headers}");
        let tag = headers.split_once("ETag: ").unwrap().1;
        let condition = format!("If-None-Match: {tag}");
        assert_eq!(get(&site, "/", &[&condition]).0, 304);
        fs::write(site.dir.join("index.html"), "another").unwrap();
        assert_eq!(get(&site, "/", &[&condition]).2, "another");
        assert_eq!(get(&site, "/nothing", &[]).0, 404);
        fs::remove_dir_all(site.dir).unwrap();
    }

    #[test]
    fn watch_mode_adds_live_reload_and_disables_the_service_worker() {
        let site = site("work", Mode::Watch(Default::default()));
        assert!(get(&site, "/sw.js", &[]).2.contains("unregister"));
        assert!(get(&site, "/", &[]).2.contains("<script"));
        assert!(get(&site, "/reload.js", &[]).2.contains("EventSource"));
        let site = Site { mode: Mode::Release, ..site };
        assert_eq!(get(&site, "/sw.js", &[]).2, "release worker");
        assert_eq!(get(&site, "/reload.js", &[]).0, 404);
        fs::remove_dir_all(site.dir).unwrap();
    }
}
