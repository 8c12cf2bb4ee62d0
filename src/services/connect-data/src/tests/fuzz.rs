//! Seeded fuzzing: the recorded cases, with random changes to their input or settings, never cause a panic.

use super::oracle::{cases, run};
use ottla_world::Rng;

/// Text that means something to one of the parsers.
const TOKENS: &str = r#"{ } [ ] " : , \ . - ` ' $ ${ ( ) * ? + e E 0 = é 😀 null true \Q \E \u yyyy XXX zzz ww SSS DDD 2147483647
    -2147483648 9223372036854775807 -9223372036854775808 1e999999999 1e-999999999 "default":1, "optional":true, "type":"map","#;

pub(crate) fn pick<'a, T>(rng: &mut Rng, items: &'a [T]) -> &'a T {
    &items[rng.below(items.len() as u64) as usize]
}

/// Inserts a token, removes some characters, or replaces a number with a token.
pub(crate) fn mutate(rng: &mut Rng, text: &str) -> String {
    let tokens: Vec<&str> = TOKENS.split_whitespace().collect();
    let chars: Vec<char> = text.chars().collect();
    let (before, after) = chars.split_at(rng.below(chars.len() as u64 + 1) as usize);
    let (before, after) = (String::from_iter(before), String::from_iter(after));
    match (rng.below(3), after.find(|c: char| c.is_ascii_digit())) {
        (0, _) => before.chars().chain(after.chars().skip(rng.between(1, 4) as usize)).collect(),
        (1, Some(start)) => {
            let numbers: Vec<&str> = tokens.into_iter().filter(|token| token.parse::<f64>().is_ok()).collect();
            let is_digit = |c: char| c.is_ascii_digit();
            let head = before + &after[..start];
            [head.trim_end_matches(is_digit), pick(rng, &numbers), after[start..].trim_start_matches(is_digit)].concat()
        }
        _ => [&before, *pick(rng, &tokens), &after].concat(),
    }
}

#[test]
fn mutated_cases_give_a_result_or_an_exception() {
    let cases = cases();
    let (runs, mut accepted) = (3000, 0);
    for seed in 0..runs {
        let rng = &mut Rng::new(seed);
        let (action, class, mut props, mut input, _) = pick(rng, &cases).clone();
        for _ in 0..rng.between(1, 3) {
            let index = rng.below(2 * props.len() as u64 + 1) as usize;
            if let Some(text) = props.values_mut().nth(index).or(input.as_mut()) {
                *text = mutate(rng, text);
            }
        }
        let result = std::panic::catch_unwind(|| run(&action, &class, &props, input.as_deref()));
        accepted += u64::from(result.unwrap_or_else(|_| panic!("seed {seed}: {class} {props:?} {input:?}")).is_ok());
    }
    assert!(accepted > runs / 10, "only {accepted} changed cases are still valid");
}

#[test]
fn a_header_of_random_tokens_always_has_a_value() {
    let tokens = [
        "[",
        "]",
        "{",
        "}",
        ":",
        ",",
        "\"",
        "\\",
        " ",
        "1",
        "-1.5",
        "1e400",
        "null",
        "true",
        "é",
        "2023-11-14",
        "01:02:03.004Z",
    ];
    for seed in 0..3000 {
        let rng = &mut Rng::new(seed);
        let text: String = (0..rng.below(10)).map(|_| *pick(rng, &tokens)).collect();
        let data = crate::converters::parse_string(&text);
        assert!(data.value.as_str().is_none_or(|string| string == text), "{text}");
        assert!(data.schema.is_some() || text.trim() == "null", "{text}");
    }
}
