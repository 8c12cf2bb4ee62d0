//! Tests of jq's resource limits.

use super::*;

fn results(filter: &str) -> Result<Vec<String>, String> {
    let program = parse::program(filter, &[])?;
    let mut run = Run::new(&program, Json::Null, 0);
    match run.all(&program.main, &Scope::default(), &Json::Null) {
        Ok(values) => Ok(values.iter().map(Json::line).collect()),
        Err(Stop::Fatal(why)) => Err(why.to_owned()),
        Err(stop) => Err(format!("{stop:?}")),
    }
}

#[test]
fn work_is_bounded() {
    let much = "the filter exceeded the step limit for one value and was stopped";
    let deep = "the recursion limit was exceeded";
    let cases = [
        ("[range(1000000000)]", much),
        ("[range(9999)] | map([range(9999)])", much),
        ("repeat(1)", much),
        ("def f: f; f", deep),
        ("def f: 1 + f; f", deep),
        ("\"aaaaaaaaaa\" * 1e9", "the string is too long"),
    ];
    for (filter, why) in cases {
        assert_eq!(results(filter), Err(why.to_owned()), "{filter}");
    }
    assert!(results(&"[".repeat(10_000)).is_err() && Reader::all(&"[".repeat(10_000)).is_err());
    assert_eq!(results("[limit(3; repeat(1))] | length"), Ok(vec!["3".to_owned()]));
}
