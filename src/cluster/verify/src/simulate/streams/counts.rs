//! Compares the counts that WordCount emitted with the words in its input.

use crate::simulate::violation::Violation;
use std::collections::BTreeMap;

/// For each word, its occurrences in the input and its counts in the output, in order.
#[derive(Debug)]
pub(super) struct Counts(BTreeMap<String, (u64, Vec<u64>)>);

impl Counts {
    /// Reads the input text, and the output as lines of a word and a count.
    pub(super) fn parse(input: &str, output: &str) -> Result<Counts, Violation> {
        let mut words: BTreeMap<String, (u64, Vec<u64>)> = BTreeMap::new();
        for word in input.split_whitespace() {
            words.entry(word.to_owned()).or_default().0 += 1;
        }
        for line in output.lines() {
            let update =
                line.split_once(' ').and_then(|(word, count)| Some((words.get_mut(word)?, count.parse().ok()?)));
            let ((_, updates), count) = update.ok_or_else(|| Violation::PhantomRecord(line.to_owned()))?;
            updates.push(count);
        }
        Ok(Counts(words))
    }

    /// The number of words in the input.
    pub(super) fn words(&self) -> u64 {
        self.0.values().map(|(occurrences, _)| occurrences).sum()
    }

    /// Whether the last count of any word is too high.
    pub(super) fn has_duplicates(&self) -> bool {
        self.0.values().any(|(occurrences, updates)| updates.last() > Some(occurrences))
    }

    /// Fails if the last count of any word is too low.
    pub(super) fn check_complete(&self) -> Result<(), Violation> {
        self.check(|occurrences, updates| updates.last() >= Some(&occurrences)).map_err(Violation::Skipped)
    }

    /// Fails unless each word's counts strictly increase and end at its number of occurrences in the input. Intermediate
    /// counts may be missing only if the state store has a cache.
    pub(super) fn check_exact(&self, has_cache: bool) -> Result<(), Violation> {
        let is_exact = |occurrences, updates: &[u64]| {
            updates.is_sorted_by(|a, b| a < b)
                && updates.last() == Some(&occurrences)
                && (has_cache || updates.len() as u64 == occurrences)
        };
        self.check(is_exact).map_err(Violation::ExactlyOnce)
    }

    fn check(&self, is_valid: impl Fn(u64, &[u64]) -> bool) -> Result<(), String> {
        match self.0.iter().find(|(_, (occurrences, updates))| !is_valid(*occurrences, updates)) {
            Some((word, (occurrences, updates))) => {
                Err(format!("{word} occurs {occurrences} times, and has the counts {updates:?}"))
            }
            None => Ok(()),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn wrong_counts_are_detected() {
        // Each row has an output, and whether it is complete, has duplicates, is exact with a cache and is exact without one.
        let table = [
            ("a 1\na 2", [true, false, true, true]),
            ("a 2", [true, false, true, false]),
            ("a 1\na 1\na 2", [true, false, false, false]),
            ("a 2\na 3", [true, true, false, false]),
            ("a 2\na 1", [false; 4]),
            ("", [false; 4]),
        ];
        for (output, expected) in table {
            let counts = Counts::parse("a a", output).unwrap();
            let [cached, uncached] = [true, false].map(|has_cache| counts.check_exact(has_cache).is_ok());
            assert_eq!(
                [counts.check_complete().is_ok(), counts.has_duplicates(), cached, uncached],
                expected,
                "{output}"
            );
        }
        assert!(Counts::parse("a", "b 1").is_err());
    }
}
