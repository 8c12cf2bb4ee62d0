//! Compares two short files line by line.

use serde::Serialize;

/// What a solution does with a line.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Change {
    Same,
    Removed,
    Added,
}

/// The lines of both files, aligned on their longest common subsequence.
pub fn lines<'a>(old: &[&'a str], new: &[&'a str]) -> Vec<(Change, &'a str)> {
    // `common[i][j]` is the length of that subsequence for `old[i..]` and `new[j..]`.
    let mut common = vec![vec![0; new.len() + 1]; old.len() + 1];
    for i in (0..old.len()).rev() {
        for j in (0..new.len()).rev() {
            common[i][j] =
                if old[i] == new[j] { common[i + 1][j + 1] + 1 } else { common[i + 1][j].max(common[i][j + 1]) };
        }
    }
    let (mut i, mut j, mut lines) = (0, 0, Vec::new());
    loop {
        let (change, line) = match (old.get(i), new.get(j)) {
            (Some(line), Some(other)) if line == other => (Change::Same, line),
            (Some(line), Some(_)) if common[i + 1][j] >= common[i][j + 1] => (Change::Removed, line),
            (Some(line), None) => (Change::Removed, line),
            (_, Some(line)) => (Change::Added, line),
            (None, None) => return lines,
        };
        lines.push((change, *line));
        i += usize::from(change != Change::Added);
        j += usize::from(change != Change::Removed);
    }
}

#[cfg(test)]
mod tests {
    use super::{Change::*, lines};

    #[test]
    fn a_replaced_line_is_removed_first() {
        let expected = [(Same, "a"), (Removed, "b"), (Added, "x"), (Same, "c"), (Added, "d")];
        assert_eq!(lines(&["a", "b", "c"], &["a", "x", "c", "d"]), expected);
        assert_eq!(lines(&["a"], &[]), [(Removed, "a")]);
    }
}
