//! The site's files in `dist/`. During development, the service worker is replaced so that a reload shows the latest build.
use std::{fs, io, net::TcpStream, path::Path};

use ottla_http::{
    Request,
    socket::{Content, Files},
};

use super::{Audience, Site, reload};

/// Takes the place of the service worker while one works on the page: what an earlier one keeps goes, with itself.
const NO_WORKER: &str = "\
addEventListener('install', () => skipWaiting());
addEventListener('activate', (event) => event.waitUntil((async () => {
  const kept = (await caches.keys()).filter((name) => name.startsWith('ottla-'));
  await Promise.all(kept.map((name) => caches.delete(name)));
  await registration.unregister();
  // Pages that came out of it are of an old build.
  if (kept.length) for (const page of await clients.matchAll({ includeUncontrolled: true })) page.navigate(page.url);
})()));
";

impl Files for Site {
    fn intercept(&self, request: &Request, stream: &TcpStream) -> Option<io::Result<()>> {
        let Audience::Watcher(builds) = &self.audience else { return None };
        (request.file_path()? == reload::STREAM).then(|| builds.tell(stream.try_clone()?))
    }

    fn content(&self, name: &str, request: &Request) -> Option<Content> {
        let path = self.dir.join(name);
        let published = matches!(self.audience, Audience::Visitors);
        let watched = matches!(self.audience, Audience::Watcher(_));
        match name {
            "sw.js" if !published => Some((None, NO_WORKER.as_bytes().into())),
            reload::SCRIPT if watched => Some((None, reload::PROGRAM.as_bytes().into())),
            "index.html" if watched => {
                Some((None, reload::in_page(&fs::read_to_string(path).ok()?).into_bytes().into()))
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
    [("br", "br"), ("gzip", "gz")].into_iter().find_map(|(encoding, ending)| {
        let taken = request.accepts_encoding(encoding);
        let bytes = taken.then(|| fs::read(format!("{}.{ending}", path.display())).ok()).flatten()?;
        Some((encoding, bytes))
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn site(name: &str, audience: Audience) -> Site {
        let dir = std::env::temp_dir().join(format!("ottla-{name}-{}", std::process::id()));
        fs::create_dir_all(&dir).unwrap();
        for (name, text) in [
            ("index.html", "<head></head>"),
            ("a-0123456789abcdef.js", "plain"),
            ("a-0123456789abcdef.js.br", "brotli"),
            ("a-0123456789abcdef.js.gz", "gzip"),
            ("sw.js", "keeps"),
        ] {
            fs::write(dir.join(name), text).unwrap();
        }
        Site { dir, audience }
    }

    fn ask(site: &Site, target: &str, headers: &[&str]) -> (u16, String, String) {
        let text = format!("GET {target} HTTP/1.1\r\n{}\r\n\r\n", headers.join("\r\n"));
        let answer = site.respond(&Request::read_head(text.as_bytes()).unwrap());
        let headers: Vec<String> = answer.headers.iter().map(|(name, value)| format!("{name}: {value}")).collect();
        (answer.status, headers.join("\n"), String::from_utf8(answer.body.to_vec()).unwrap())
    }

    #[test]
    fn a_hashed_file_is_kept_for_ever_and_comes_as_small_as_it_is_taken() {
        let site = site("hashed", Audience::Visitors);
        for (taken, body, encoding) in [
            ("Accept-Encoding: gzip, deflate, br", "brotli", Some("br")),
            ("accept-encoding: gzip;q=1.0, br;q=0", "gzip", Some("gzip")),
            ("Accept: */*", "plain", None),
        ] {
            let (status, headers, content) = ask(&site, "/a-0123456789abcdef.js", &[taken]);
            assert_eq!((status, content.as_str()), (200, body), "{taken}");
            assert!(headers.contains("immutable") && headers.contains("text/javascript"), "{headers}");
            assert_eq!(
                headers.split_once("Content-Encoding: ").map(|(_, rest)| rest.lines().next().unwrap()),
                encoding
            );
        }
        fs::remove_dir_all(site.dir).unwrap();
    }

    #[test]
    fn the_page_is_asked_for_again_and_comes_only_if_it_changed() {
        let site = site("page", Audience::Visitors);
        let (_, headers, _) = ask(&site, "/", &[]);
        assert!(headers.contains("Cache-Control: no-cache"), "{headers}");
        let tag = headers.split_once("ETag: ").unwrap().1;
        let known = format!("If-None-Match: {tag}");
        assert_eq!(ask(&site, "/", &[&known]).0, 304);
        fs::write(site.dir.join("index.html"), "another").unwrap();
        assert_eq!(ask(&site, "/", &[&known]).2, "another");
        assert_eq!(ask(&site, "/nothing", &[]).0, 404);
        fs::remove_dir_all(site.dir).unwrap();
    }

    #[test]
    fn who_works_on_the_page_gets_each_build() {
        let site = site("work", Audience::Watcher(Default::default()));
        assert!(ask(&site, "/sw.js", &[]).2.contains("unregister"));
        assert!(ask(&site, "/", &[]).2.contains("<script"));
        assert!(ask(&site, "/reload.js", &[]).2.contains("EventSource"));
        let site = Site { audience: Audience::Visitors, ..site };
        assert_eq!(ask(&site, "/sw.js", &[]).2, "keeps");
        assert_eq!(ask(&site, "/reload.js", &[]).0, 404);
        fs::remove_dir_all(site.dir).unwrap();
    }
}
