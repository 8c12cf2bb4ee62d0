//! Table-driven tests of the shell language, and property tests that parsing does not panic.

use super::*;
use proptest::prelude::*;

fn names(text: &str) -> Vec<Vec<String>> {
    let simple = |command: &Command| match command {
        Command::Simple(simple) => simple.words.iter().map(|w| w.parts.iter().map(text_of).collect()).collect(),
        Command::Compound { .. } => vec!["compound".to_owned()],
        Command::Function { name, .. } => vec!["function".to_owned(), name.clone()],
    };
    let list = parse(text).unwrap();
    let pipelines = list.iter().flat_map(|item| {
        std::iter::once(item.and_or.first.clone()).chain(item.and_or.rest.iter().map(|(_, p)| p.clone()))
    });
    pipelines.flat_map(|p| p.commands.iter().map(|c| simple(c)).collect::<Vec<_>>()).collect()
}

fn text_of(part: &Part) -> String {
    match part {
        Part::Literal { text, .. } => text.clone(),
        Part::Variable { parameter, .. } => format!("${}", parameter.name),
        Part::Substitution { .. } | Part::FileOf { .. } | Part::FileFor { .. } => "$()".into(),
        Part::Arithmetic { text } => format!("$(({}))", text.parts.iter().map(text_of).collect::<String>()),
    }
}

#[test]
fn parses_words_and_quotes() {
    let cases: &[(&str, &[&[&str]])] = &[
        ("echo a  b # rest", &[&["echo", "a", "b"]]),
        (r#"echo 'a b' "c $X" d\ e"#, &[&["echo", "a b", "c $X", "d e"]]),
        ("a | b && c; d || e &", &[&["a"], &["b"], &["c"], &["d"], &["e"]]),
        ("x 2>&1 >/dev/null | sed 3q", &[&["x"], &["sed", "3q"]]),
        ("for i in 1 2; do echo $i; done | wc", &[&["compound"], &["wc"]]),
        ("kill -9 $(cat p.pid)", &[&["kill", "-9", "$()"]]),
        ("cat <<END\nline $x\nEND\necho after", &[&["cat"], &["echo", "after"]]),
        ("echo a#b", &[&["echo", "a#b"]]),
        ("echo \"\" ''", &[&["echo", "", ""]]),
        ("echo $((1+2)) ${X:-y}", &[&["echo", "$((1+2))", "$X"]]),
        ("(a; b) | c", &[&["compound"], &["c"]]),
        ("if a; then b; else c; fi", &[&["compound"]]),
        ("case $x in a|b) c;; (*) d; esac | e", &[&["compound"], &["e"]]),
        ("f() { a; }; function g { b; }; f x", &[&["function", "f"], &["function", "g"], &["f", "x"]]),
        ("((i++)); for ((i=0; i<3; i++)); do a; done", &[&["compound"], &["compound"]]),
        ("[[ $a =~ ^(x|y)$ && -f b ]] && c", &[&["compound"], &["c"]]),
        ("((a); b)", &[&["compound"]]),
        ("time a | b", &[&["a"], &["b"]]),
        ("echo ${x:-a b} ${y//a/b} ${z%%.*}", &[&["echo", "$x", "$y", "$z"]]),
        ("a=(1 'b c' [5]=x) b[i+1]+=2 echo ${a[@]} ${a:-$(b)}", &[&["echo", "$a", "$a"]]),
        ("declare -A m=([k]=v) n; export P=$x", &[&["declare", "-A", "m", "n"], &["export", "P=$x"]]),
    ];
    for (text, expected) in cases {
        assert_eq!(&names(text), expected, "{text}");
    }
}

#[test]
fn errors_match_bash() {
    let cases = [
        ("| a", "syntax error near unexpected token `|'"),
        ("a ||", "syntax error: unexpected end of file"),
        ("a && && b", "syntax error near unexpected token `&&'"),
        ("echo 'a", "unexpected EOF while looking for matching `''"),
        ("echo \"a", "unexpected EOF while looking for matching `\"'"),
        ("done", "syntax error near unexpected token `done'"),
        ("for i in 1; echo; done", "syntax error near unexpected token `echo'"),
        ("a >", "syntax error near unexpected token `newline'"),
        ("a > | b", "syntax error near unexpected token `|'"),
        ("echo $(", "unexpected EOF while looking for matching `)'"),
        (")", "syntax error near unexpected token `)'"),
        ("coproc a", "[ottla] coproc is not supported by this shell. See docs/compatibility.md."),
        ("a=(1 2", "syntax error: unexpected end of file"),
        ("a =(1 2)", "syntax error near unexpected token `('"),
        ("f() echo", "syntax error near unexpected token `echo'"),
        ("case x in a) b;; c", "syntax error: unexpected end of file"),
    ];
    for (text, expected) in cases {
        assert_eq!(parse(text).unwrap_err().to_string(), expected, "{text}");
    }
}

#[test]
fn evaluates_braces_globs_and_arithmetic() {
    let expand = |text: &str| {
        let words = expand_braces(&Word::literal(text, false));
        words.iter().map(|w| w.plain().unwrap().to_owned()).collect::<Vec<_>>().join(" ")
    };
    assert_eq!(expand("x{1..3}y"), "x1y x2y x3y");
    assert_eq!(expand("{a,b{c,d}}{1,2}"), "a1 a2 bc1 bc2 bd1 bd2");
    assert_eq!(expand("{}{a}{1..99999999999}"), "{}{a}{1..99999999999}");
    assert_eq!(expand("{01..3}{c..a..2}"), "01c 01a 02c 02a 03c 03a");
    let glob = |pattern: &str, text| matches_glob(&pattern.chars().map(|c| (c, false)).collect::<Vec<_>>(), text);
    assert!(glob("*.txt", "a.txt") && glob("a?c*", "abcd") && glob("[a-c]x", "bx") && glob("[!a]*b*", "xbb"));
    assert!(!glob("*.txt", "a.tx") && !glob("[!a]", "a") && glob("a[", "a["));
    let sum = |text| evaluate(text, &|name| if name == "i" { "4".into() } else { String::new() });
    let sums = [
        ("i + 2*3 - (1 < 2)", 9),
        ("-i % 3", -1),
        ("i++ + ++i", 10),
        ("j = 3, j * 2", 6),
        ("j += i ** 2", 16),
        ("i > 3 ? 7 : 1/0", 7),
        ("0 && 1/0", 0),
        ("2**3**2", 512),
        ("1 << 4 | 3 & 1", 17),
        ("0x1f + 010 + ~0", 38),
        ("$i", 4),
    ];
    for (text, value) in sums {
        assert_eq!(sum(text).map(|sum| sum.value), Ok(value), "{text}");
    }
    assert_eq!(sum("n = i--").unwrap().assigned, [("i".into(), 3), ("n".into(), 4)].into());
    assert!(sum("1/0").unwrap_err().contains("division by 0") && sum("1 +").is_err());
}

#[test]
fn aliases_and_lines() {
    let aliases =
        [("ll", "ls -l"), ("ls", "ls -a"), ("sudo", "sudo ")].map(|(a, b)| (a.to_owned(), b.to_owned())).into();
    let cases = [
        ("ll x | ll; echo ll", "ls -a -l x | ls -a -l; echo ll"),
        ("sudo ll", "sudo  ls -a -l"),
        ("'ll'", "'ll'"),
        ("if ll", "if ls -a -l"),
    ];
    for (text, expected) in cases {
        assert_eq!(with_aliases(text, &aliases), expected);
    }
    let list = parse_at("a\n\nb $(\nc)", 5).unwrap();
    assert_eq!(list.iter().map(|item| item.and_or.first.line).collect::<Vec<_>>(), [5, 7]);
}

proptest! {
    #[test]
    fn arbitrary_characters_do_not_panic(text in r#"[-a$(){}|&;<>!"'`\\ \n#=0-9*\[?é]{0,40}"#) {
        if let Ok(list) = parse(&text) {
            prop_assert!(list.len() <= text.len());
        }
        let _ = evaluate(&text, &|_| String::new());
        let _ = expand_braces(&Word::literal(text.clone(), false));
        let _ = matches_glob(&text.chars().map(|c| (c, false)).collect::<Vec<_>>(), &text);
    }

    #[test]
    fn arbitrary_tokens_do_not_panic(words in proptest::collection::vec(
        prop::sample::select(vec!["for", "do", "done", "if", "then", "fi", "while", "in", "x", "$(", ")", "(", ";", "|", "&",
            "&&", "<<E", "\nE\n", ">", "2>&1", "{", "}", "!", "${x", "}", "'", "\"", "`", "\n", "elif", "else"]), 0..25)) {
        let _ = parse(&words.join(" "));
    }
}
