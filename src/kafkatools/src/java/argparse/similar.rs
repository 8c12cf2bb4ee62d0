//! What was probably meant by a word that nobody knows. Serves complaints; invariant: the weights are those of git's help, as argparse4j
//! has them.

/// Farther than this, a word is no suggestion.
const THRESHOLD: usize = 7;
const CHANGE: usize = 2;
const PUT_IN: usize = 1;
const TAKE_OUT: usize = 4;

/// The suggestions for a word as they stand below the complaint; empty if none is near. `names` are what is shown and what is compared.
pub fn suggestions(word: &str, names: &[(String, &str)]) -> String {
    let mut near: Vec<(usize, &str)> = names
        .iter()
        .map(|(shown, body)| (if body.starts_with(word) { 0 } else { distance(word, body) }, shown.as_str()))
        .collect();
    near.sort_unstable();
    let Some((min, _)) = near.first().copied().filter(|(min, _)| *min < THRESHOLD) else { return String::new() };
    let lines = near.iter().take_while(|(distance, _)| *distance == min).map(|(_, shown)| format!("\t{shown}\n"));
    format!("\nDid you mean:\n{}", lines.collect::<String>())
}

/// What it costs to make one word of the other; two neighbours that changed places cost nothing.
fn distance(from: &str, to: &str) -> usize {
    let (from, to): (Vec<char>, Vec<char>) = (from.chars().collect(), to.chars().collect());
    let mut before_last = vec![0; to.len() + 1];
    let mut last: Vec<usize> = (0..=to.len()).collect();
    for i in 1..=from.len() {
        let mut row = vec![i; to.len() + 1];
        for j in 1..=to.len() {
            let same = from[i - 1] == to[j - 1];
            let mut cost = last[j - 1] + if same { 0 } else { CHANGE };
            if i > 1 && j > 1 && !same && from[i - 2] == to[j - 1] && from[i - 1] == to[j - 2] {
                cost = cost.min(before_last[j - 2]);
            }
            row[j] = cost.min(last[j] + TAKE_OUT).min(row[j - 1] + PUT_IN);
        }
        before_last = std::mem::replace(&mut last, row);
    }
    last[to.len()]
}
