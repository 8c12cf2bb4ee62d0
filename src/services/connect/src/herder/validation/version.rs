//! Checks `connector.plugin.version`, which is a version or a Maven range such as `[4.0,5.0)`.

use crate::connectors::ConnectorPlugin;
use crate::errors::bad_request;
use ottla_client::JavaError;

/// Returns Kafka's message if the installed connector does not have the required version.
pub(super) fn mismatch(plugin: &ConnectorPlugin, required: Option<&String>) -> Result<Option<String>, JavaError> {
    let Some(required) = required.map(|text| text.trim()).filter(|text| *text != "latest") else { return Ok(None) };
    let range = match required.trim_matches(['[', ']']) {
        _ if required.starts_with(['[', '(']) && !required.ends_with([']', ')']) => {
            return Err(bad_request(format!("Unbounded range: {required}")));
        }
        version if !version.contains(',') => format!("[{version},{version}]"),
        _ => required.to_owned(),
    };
    let (class, installed) = (plugin.class, plugin.version());
    Ok((!contains(&range, installed)).then(|| {
        format!("Plugin {class} not found that matches the version range {range}, available versions: [{installed}]")
    }))
}

fn contains(range: &str, version: &str) -> bool {
    let numbers = |text: &str| -> [u64; 4] {
        let mut parts = text.trim().split('.');
        std::array::from_fn(|_| parts.next().map_or(0, |part| part.parse().unwrap_or(u64::MAX)))
    };
    let Some((low, high)) = range.trim_matches(['[', '(', ']', ')']).split_once(',') else { return false };
    let is_before =
        |a: &str, b: &str, is_inclusive: bool| numbers(a) < numbers(b) || is_inclusive && numbers(a) == numbers(b);
    (low.is_empty() || is_before(low, version, range.starts_with('[')))
        && (high.is_empty() || is_before(version, high, range.ends_with(']')))
}

#[cfg(test)]
mod tests {
    use super::contains;

    #[test]
    fn ranges_respect_their_bounds() {
        assert!(["[4.3.1,4.3.1]", "[4.0,5)", "(4.3,)", "(,4.10]"].iter().all(|range| contains(range, "4.3.1")));
        assert!(!["[1.0,1.0]", "(4.3.1,5)", "[4,4.3.1)", "[x,x]", "["].iter().any(|range| contains(range, "4.3.1")));
    }
}
