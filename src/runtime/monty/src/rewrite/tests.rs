//! Seeded random tests of the rewriter.

use crate::Session;
use monty::MontyRepl;
use monty_types::{CompileOptions, PrintWriter, ResourceTracker};
use ottla_interpreter::{Launch, Stream};

/// In a template, `$` is an expression, and `@` a block on the following lines.
#[rustfmt::skip]
const EXPRESSIONS: &[&str] = &[
    "($ and $)", "($ or\n $)", "(not($))", "($ if($)else $)", "show($)", "show(  # note\n $)", "[$, $][x % 2]",
    "len([$ for i in (0, 1) if $])", "sum(1 for i in [$, $] if i)", "(lambda a=$: a)()", "(x ** 2 - x)", "len(f'{($)=}')",
    "{0: $}[x % 2]", "(1 // x)", "max($, $, key=abs)", "len('''\n''')",
];
#[rustfmt::skip]
const STATEMENTS: &[&str] = &[
    "if $:@elif $:@else:@", "for i in $, $:@else:@", "for i in [1, 2]:\n  if $: continue\n  if $: break\n  show(i)",
    "try:@except KeyError:@except ZeroDivisionError as e:@else:@", "try:@finally:@", "try:@except LookupError:\n  raise",
    "def f(a: int = $) -> int:@show(f())", "def g():\n  return $\nshow(g())", "match $:\n  case 0 if $: show(7)\n  case _: pass",
    "show($); y: int = \\\n $", "assert $, 'no'", "if $: raise KeyError('k')",
];

struct Random(u64);

impl Random {
    fn below(&mut self, limit: usize) -> usize {
        self.0 = self.0.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (self.0 >> 33) as usize % limit
    }

    fn expression(&mut self, depth: usize) -> String {
        let templates = if depth == 0 { &["0", "1", "2", "x"] } else { EXPRESSIONS };
        let template = templates[self.below(templates.len())];
        template.chars().map(|c| if c == '$' { self.expression(depth - 1) } else { c.to_string() }).collect()
    }

    fn statement(&mut self, depth: usize, indent: &str) -> String {
        let template = if depth == 0 { "show($)" } else { STATEMENTS[self.below(STATEMENTS.len())] };
        let pieces = template.chars().map(|c| match c {
            '$' => {
                let depth = self.below(3);
                self.expression(depth)
            }
            '@' => format!("\n{indent}    {}\n{indent}", self.statement(depth - 1, &format!("{indent}    "))),
            '\n' => format!("\n{indent}"),
            _ => c.to_string(),
        });
        pieces.collect()
    }

    fn program(&mut self) -> String {
        format!("x = {}\ndef show(v):\n\tprint(v)\n\treturn v or 0\n{}\n", self.below(3), self.statement(3, ""))
    }
}

fn assert_same_line_count(source: &str) {
    if let Ok(item) = super::file(source, None, &super::Shared::default()) {
        assert_eq!(item.code.matches('\n').count(), source.matches('\n').count(), "{source}");
    }
}

/// The generated programs stay within Monty's own subset, so plain Monty is the reference.
#[test]
fn rewriting_preserves_behavior_and_lines() {
    for seed in 0..150 {
        let source = Random(seed).program();
        assert_same_line_count(&source);
        let mut expected = String::new();
        let mut plain = MontyRepl::new("main.py", ResourceTracker::default(), CompileOptions::default());
        let result = plain.feed_run(&source, vec![], PrintWriter::collect_string(&mut expected));
        let (_, turn) = Session::start(Launch { source: source.clone(), ..Launch::default() });
        let text = |stream| turn.output.iter().filter(|part| part.0 == stream).map(|part| &*part.1).collect::<String>();
        let stderr = text(Stream::Stderr);
        assert_eq!(text(Stream::Stdout), expected, "{source}\n{stderr}");
        let class = stderr.lines().last().and_then(|line| line.split(':').next());
        assert_eq!(class, result.err().map(|error| error.exc_type().into()), "{source}\n{stderr}");
        assert_ne!(class, Some("SyntaxError"), "{source}\n{stderr}");
    }
}

#[test]
fn damaged_programs_are_rewritten_or_rejected() {
    let fragments =
        ["(", ")", "\n", " ", "\\\n", ":", "'", "é", "*", ",", "=", "#", "\0", "\x0c", "del ", "class A:", "@"];
    for seed in 0..1000 {
        let mut random = Random(seed);
        let mut source = random.program();
        for _ in 0..2 {
            let start = source.floor_char_boundary(random.below(source.len()));
            let end = source.floor_char_boundary(start + random.below(4));
            source.replace_range(start..end, fragments[random.below(fragments.len())]);
        }
        assert_same_line_count(&source);
    }
}
