//! Requires a reason for every `skip` in the repository's transcripts. `ottla transcript check` accepts a bare `skip`, so that
//! it can still check transcripts from elsewhere.
use super::{Finding, Source};

const RULE: &str = "`skip` needs a reason: write `#~ skip # why the output cannot be compared`, or compare the output \
                    with `unordered`, `partial` or `mask=NAME`; see tests/transcripts/README.md";

/// Finds the `skip` options that have no reason.
pub(super) fn check(source: &Source) -> Vec<Finding> {
    if !source.path.ends_with(".transcript") {
        return Vec::new();
    }
    let lines = source.text.lines().enumerate();
    lines.filter(|(_, line)| is_bare_skip(line)).map(|(index, _)| source.finding(index + 1, RULE)).collect()
}

fn is_bare_skip(line: &str) -> bool {
    let Some(line) = line.strip_prefix("#~ ") else { return false };
    let (options, reason) = line.split_once('#').unwrap_or((line, ""));
    reason.trim().is_empty() && options.split_whitespace().any(|word| word.split('=').next() == Some("skip"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_skip_needs_a_reason() {
        let lines = |path: &str, options: &str| -> Vec<usize> {
            check(&Source::new(path, &format!("$ a\n{options}\n$ b\n"))).iter().map(|finding| finding.line).collect()
        };
        for options in ["#~ skip", "#~ quiet=5 skip", "#~ skip # ", "#~ skip it is random", "#~ skip=yes"] {
            assert_eq!(lines("a.transcript", options), [2], "{options}");
        }
        for options in ["#~ skip quiet=5 # it is random", "#~ partial", "# skip", "| #~ skip"] {
            assert!(lines("a.transcript", options).is_empty(), "{options}");
        }
        assert!(lines("README.md", "#~ skip").is_empty());
    }
}
