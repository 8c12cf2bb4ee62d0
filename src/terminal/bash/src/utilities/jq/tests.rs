//! Tests of jq's resource limits.

use super::*;

fn results(filter: &str) -> Result<Vec<String>, String> {
    let program = parse::program(filter, &[])?;
    let mut run = Interpreter::new(&program, Json::Null, 0);
    match run.eval_all(&program.main, &Scope::default(), &Json::Null) {
        Ok(values) => Ok(values.iter().map(Json::line).collect()),
        Err(Stop::Fatal(reason)) => Err(reason.to_owned()),
        Err(stop) => Err(format!("{stop:?}")),
    }
}

#[test]
fn work_is_bounded() {
    let step_limit = "the filter exceeded the step limit for one value and was stopped";
    let depth_limit = "the recursion limit was exceeded";
    let cases = [
        ("[range(1000000000)]", step_limit),
        ("[range(9999)] | map([range(9999)])", step_limit),
        ("repeat(1)", step_limit),
        ("reduce range(64) as $i (0; [., .])", step_limit),
        ("reduce range(64) as $i ({}; .a = . | .b = .a)", step_limit),
        ("\"x\" | until(false; . + .)", step_limit),
        ("[range(99999)] as $all | repeat($all + [1] | 1)", step_limit),
        ("(\"x\" * 1e6) as $text | repeat($text == $text)", step_limit),
        ("until(false; [.])", depth_limit),
        ("setpath([range(99999) | 0]; 1)", depth_limit),
        ("def f: f; f", depth_limit),
        ("def f: 1 + f; f", depth_limit),
        ("\"aaaaaaaaaa\" * 1e9", "the string is too long"),
    ];
    for (filter, reason) in cases {
        assert_eq!(results(filter), Err(reason.to_owned()), "{filter}");
    }
    assert!(results(&"[".repeat(10_000)).is_err() && Reader::parse_all(&"[".repeat(10_000)).is_err());
    assert_eq!(results("[limit(3; repeat(1))] | length"), Ok(vec!["3".to_owned()]));
}
