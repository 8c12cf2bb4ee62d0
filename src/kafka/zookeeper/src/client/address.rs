//! Connect strings and chroot handling (`zookeeper.connect`, `ConnectStringParser`).

use crate::ZkError;
use crate::message::{Answer, Request};
use crate::path::{PathError, check_path};

/// The default client port.
const DEFAULT_PORT: u16 = 2181;

/// A parsed `host:port,host:port/chroot`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ConnectString {
    /// The host and port of each server.
    pub servers: Vec<(String, u16)>,
    /// The chroot path, if any.
    pub chroot: Option<String>,
}

impl ConnectString {
    /// Parses a connect string.
    ///
    /// # Errors
    /// Fails if the chroot is not a valid path.
    pub fn parse(text: &str) -> Result<ConnectString, PathError> {
        let (servers, chroot) = match text.find('/') {
            Some(slash) => (&text[..slash], Some(&text[slash..]).filter(|path| *path != "/")),
            None => (text, None),
        };
        chroot.map_or(Ok(()), check_path)?;
        let server = |text: &str| match text.rsplit_once(':') {
            Some((host, port)) => (host.to_owned(), port.parse().unwrap_or(DEFAULT_PORT)),
            None => (text.to_owned(), DEFAULT_PORT),
        };
        let servers = servers.split(',').map(str::trim).filter(|text| !text.is_empty()).map(server).collect();
        Ok(ConnectString { servers, chroot: chroot.map(str::to_owned) })
    }
}

/// Translates between client paths and server paths.
#[derive(Clone, Debug, Default)]
pub(super) struct Chroot(Option<String>);

impl Chroot {
    pub(super) fn new(path: Option<String>) -> Chroot {
        Chroot(path)
    }

    /// Prepends the chroot to the paths in a request.
    pub(super) fn prepend(&self, request: &mut Request) {
        let Some(root) = &self.0 else { return };
        if let Request::Multi(parts) | Request::MultiRead(parts) = request {
            return parts.iter_mut().for_each(|part| self.prepend(part));
        }
        if let Some(path) = path_of(request) {
            *path = if path == "/" { root.clone() } else { format!("{root}{path}") };
        }
    }

    /// Strips the chroot from a server path.
    pub(super) fn strip(&self, path: &mut String) {
        if let Some(rest) = self.0.as_ref().and_then(|root| path.strip_prefix(root.as_str())) {
            *path = if rest.is_empty() { "/".to_owned() } else { rest.to_owned() };
        }
    }

    /// Strips the chroot from the paths in a response.
    pub(super) fn strip_response(&self, response: &mut Result<Answer, ZkError>) {
        match response {
            Ok(Answer::Created { path, .. } | Answer::Synced { path }) => self.strip(path),
            Ok(Answer::Multi(parts)) => parts.iter_mut().for_each(|part| self.strip_response(part)),
            Ok(Answer::Ephemerals(paths)) => paths.iter_mut().for_each(|path| self.strip(path)),
            _ => {}
        }
    }
}

fn path_of(request: &mut Request) -> Option<&mut String> {
    match request {
        Request::Create { path, .. }
        | Request::CreateTtl { path, .. }
        | Request::Delete { path, .. }
        | Request::DeleteContainer { path }
        | Request::Exists { path, .. }
        | Request::GetData { path, .. }
        | Request::SetData { path, .. }
        | Request::GetAcl { path }
        | Request::SetAcl { path, .. }
        | Request::GetChildren { path, .. }
        | Request::Sync { path }
        | Request::Check { path, .. }
        | Request::CheckWatches { path, .. }
        | Request::RemoveWatches { path, .. }
        | Request::AddWatch { path, .. }
        | Request::GetEphemerals { prefix: path }
        | Request::CountDescendants { path } => Some(path),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parses_servers_and_chroot() {
        let read = |text| ConnectString::parse(text).unwrap();
        let servers = vec![("a".to_owned(), 2181), ("b".to_owned(), 2182)];
        assert_eq!(read("a,b:2182/kafka"), ConnectString { servers: servers.clone(), chroot: Some("/kafka".into()) });
        assert_eq!(read("a:2181,b:2182/"), ConnectString { servers, chroot: None });
        assert_eq!(ConnectString::parse("a/x/"), Err(PathError::EndsWithSlash));
    }

    #[test]
    fn chroot_is_prepended_and_stripped() {
        let chroot = Chroot::new(Some("/kafka".into()));
        let mut request = Request::Multi(vec![Request::exists("/", false), Request::delete("/a", 1)]);
        chroot.prepend(&mut request);
        assert_eq!(request, Request::Multi(vec![Request::exists("/kafka", false), Request::delete("/kafka/a", 1)]));
        let mut path = "/kafka".to_owned();
        chroot.strip(&mut path);
        assert_eq!(path, "/");
    }
}
