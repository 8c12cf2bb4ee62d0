//! Certificates for learning and testing, which `certificates/generate.sh` made. Their private keys are public.

/// The directory in which a lab has the files.
pub const DIRECTORY: &str = "/etc/kafka/tls";

macro_rules! files {
    ($($name:literal: $($part:literal)+;)+) => {
        &[$(($name, concat!($(include_str!(concat!("../certificates/", $part))),+))),+]
    };
}

/// The name and contents of each file. A `.pem` file is a key store: a key and its certificate.
pub const FILES: &[(&str, &str)] = files! {
    "README": "README";
    "broker.pem": "broker.key" "broker.crt";
    "ca.crt": "ca.crt";
    "expired.pem": "broker.key" "expired.crt";
    "mara.crt": "mara.crt";
    "mara.key": "mara.key";
    "mara.pem": "mara.key" "mara.crt";
    "misnamed.pem": "broker.key" "misnamed.crt";
    "other-ca.crt": "other-ca.crt";
    "stranger.pem": "stranger.key" "stranger.crt";
};

/// Returns a file by its path in a lab, such as `/etc/kafka/tls/ca.crt`.
pub fn file(path: &str) -> Option<&'static str> {
    let name = path.strip_prefix(DIRECTORY)?.strip_prefix('/')?;
    FILES.iter().find(|(known, _)| *known == name).map(|(_, text)| *text)
}
