//! Tests that run scripts and interactive sessions in a simulated world and check their output.

use super::{ShellOptions, shell_process};
use crate::SMALL_TOOLS;
use ottla_command::{catalogue::Catalogue, program::Environment};
use ottla_world::{
    CaptureId, HostId, Pid, Sink, Source, SpawnSpec, Stdio, TerminalId, Time, TraceEvent, World, WorldConfig,
};
use proptest::prelude::*;

struct Fixture {
    world: World,
    host: HostId,
}

impl Fixture {
    fn new() -> Fixture {
        let mut world = World::new(WorldConfig::default());
        let host = world.add_host("laptop");
        world.watch();
        Fixture { world, host }
    }

    fn spawn(&mut self, options: ShellOptions, stdio: Stdio) -> Pid {
        let env = Environment { catalogue: Catalogue(&[SMALL_TOOLS]), ..Environment::default() };
        let process = shell_process(ShellOptions { cwd: "home/you".into(), env, ..options });
        let command = "bash".to_owned();
        self.world.spawn(SpawnSpec { process, host: self.host, stdio, command, reads_stdin: true, delay_us: 0 })
    }

    /// Runs `bash -c` and returns its stdout, stderr and exit code.
    fn script(&mut self, script: &str, stdin: &str) -> (String, String, u8) {
        let [out, err] = [self.world.new_capture(), self.world.new_capture()];
        let stdin = Source::Bytes(stdin.as_bytes().to_vec().into());
        let stdio = Stdio { stdin, stdout: Sink::Capture(out), stderr: Sink::Capture(err) };
        let pid = self.spawn(ShellOptions { script: Some(script.into()), ..ShellOptions::default() }, stdio);
        self.world.take_trace();
        let end = self.world.now().plus_millis(3_600_000);
        self.world.run_until(end);
        let code = self.world.take_trace().into_iter().find_map(|event| match event {
            TraceEvent::Exited { pid: p, status: Some(status), .. } if p == pid => Some(status.shell_code()),
            _ => None,
        });
        (self.text(out), self.text(err), code.unwrap_or(255))
    }

    fn text(&mut self, capture: CaptureId) -> String {
        String::from_utf8_lossy(&self.world.take_capture(capture)).into_owned()
    }
}

/// Scripts with their expected stdout and exit code.
const SCRIPTS: &[(&str, &str, u8)] = &[
    ("cat <<< a > f | wc -l; cat f", "0\na\n", 0),
    ("cat < nofile | wc -l", "0\n", 0),
    ("while echo a; do sleep 1; done | cat ${x:?no}; echo ${PIPESTATUS[@]}", "141 127\n", 0),
    ("while echo a; do sleep 1; done | cat $((1/0)); echo ${PIPESTATUS[@]}", "141 1\n", 0),
    ("cat ${x:?no} | wc -l; echo ${PIPESTATUS[@]}", "0\n127 0\n", 0),
    ("timeout 2 bash -c 'while (true); do x=$(echo a); false | true; done'; echo $?", "124\n", 0),
    ("echo hello", "hello\n", 0),
    ("echo a b | cat", "a b\n", 0),
    ("printf 'b\\na\\n' | sort | head -n 1", "a\n", 0),
    ("for i in 1 2 3; do echo n$i; done | grep -v 2 | wc -l", "2\n", 0),
    ("x=5; while [ $x -gt 3 ]; do echo $x; x=$((x-1)); done", "5\n4\n", 0),
    ("false || echo no; true && echo yes", "no\nyes\n", 0),
    ("nothing_here 2>/dev/null", "", 127),
    ("echo $(echo one; echo two) \"$(printf 'a\\nb')\"", "one two a\nb\n", 0),
    ("echo x > f; echo y >> f; cat f f | uniq -c; cat < f", "      1 x\n      1 y\n      1 x\n      1 y\nx\ny\n", 0),
    ("cat nofile 2>&1 >/dev/null | sed 's/^cat: //'", "nofile: No such file or directory\n", 0),
    ("set -o pipefail; cat nofile 2>/dev/null | cat", "", 1),
    ("echo \"exit $?\"; false; echo \"exit $?\"", "exit 0\nexit 1\n", 0),
    ("cat <<END\na $((1+1))\nEND", "a 2\n", 0),
    ("sleep 1 & sleep 2; wait; echo done", "done\n", 0),
    ("sleep 100 & kill -9 $!; wait $!; echo $?", "137\n", 0),
    (
        "seq 3 > a; seq 2 4 > b; diff a b; diff -q a a; seq 2 4 | diff -u a - | tail -n +3",
        "1d0\n< 1\n3a3\n> 4\n@@ -1,3 +1,3 @@\n-1\n 2\n 3\n+4\n",
        0,
    ),
    ("seq 12000 > a; seq 2 9 | diff -q a - ; diff a", "Files a and - differ\n", 2),
    ("printf a:b | base64; echo YTpi | base64 -d; echo . | base64 -d", "YTpi\na:b", 1),
    ("sleep 9 & pgrep sleep | wc -l; pgrep -af 'p 9' | cut -d' ' -f2-; pkill -9 sleep; pgrep sleep", "1\nsleep 9\n", 1),
    ("seq 3 | paste - -; seq 2 | cat - -", "1\t2\n3\t\n1\n2\n", 0),
    ("seq 3 | while read n; do echo \"<$n>\"; done", "<1>\n<2>\n<3>\n", 0),
    ("while read a b; do echo $b $a; done <<< 'x y z'", "y z x\n", 0),
    (
        "echo a > t1.txt; echo b > t2.txt; ls t*.txt; echo *.txt 'no*'; rm t?.txt; ls",
        "t1.txt\nt2.txt\nt1.txt t2.txt no*\n",
        0,
    ),
    ("if grep -q b <<< abc; then echo in; else echo out; fi", "in\n", 0),
    ("for i in {1..3}; do [ $i = 2 ] && continue; echo $i; done", "1\n3\n", 0),
    ("seq 10 | head -n 2; echo ${PIPE:-unset}", "1\n2\nunset\n", 0),
    ("timeout 1 sleep 10; echo $?; timeout -s KILL 1 sleep 5; echo $?", "124\n137\n", 0),
    ("echo 'a,b;c' | tr ',;' '\\n\\n' | sed -n '2p'", "b\n", 0),
    ("printf 'x 1\\ny 22\\n' | awk '{print $2}' | xargs echo got", "got 1 22\n", 0),
    ("cat <(echo one) <(seq 2)", "one\n1\n2\n", 0),
    ("exec seq 2", "1\n2\n", 0),
    ("(exit 3); echo $?; exit 4", "3\n", 4),
    ("! true; echo $?", "1\n", 0),
    ("cd /; pwd; cd - > /dev/null; pwd", "/\n/home/you\n", 0),
    ("echo abc | sed 2q; echo 'a.b' | grep -o '[a-z]' | tail -n +2", "abc\nb\n", 0),
    ("{ echo out; echo err >&2; } 2>/dev/null | cat", "out\n", 0),
    ("gzip 2>&1 | head -1", "bash: line 1: gzip: command not found\n", 0),
    ("grep.sh x 2>&1", "bash: line 1: grep.sh: command not found\n", 127),
    ("f() { local q=1; echo $q $1 $#; return 3; }; f x y; echo $? [$q]", "1 x 2\n3 []\n", 0),
    ("case abc.txt in *.txt) echo text;; *) echo other;; esac", "text\n", 0),
    ("for ((i=0; i<3; i++)); do ((i == 1)) && continue; echo $i; done", "0\n2\n", 0),
    ("[[ abc =~ ^a(.)c$ ]] && echo ${BASH_REMATCH[1]}; [[ a* == \"a*\" && ! 2 -gt 10 ]] && echo yes", "b\nyes\n", 0),
    (
        "z=a.tar.gz; echo ${z%.*} ${z%%.*} ${z#*.} ${z##*.} ${z/a/A} ${z//a/A} ${z:2:3} ${z: -2} ${z^^}",
        "a.tar a tar.gz gz A.tar.gz A.tAr.gz tar gz A.TAR.GZ\n",
        0,
    ),
    ("echo ${x:-d} ${x:=e} $x ${x:+f} \"${y-a b}\"", "d e e f a b\n", 0),
    ("set -- a 'b c'; for i in \"$@\"; do echo \"<$i>\"; done; shift; echo $# $1", "<a>\n<b c>\n1 b c\n", 0),
    ("printf 'a,b c\\n' | while IFS=, read -r x y; do echo \"$y/$x\"; done", "b c/a\n", 0),
    ("eval 'echo a; echo b'; echo 'x=7; return 2' > s; . ./s; echo $? $x", "a\nb\n2 7\n", 0),
    ("sh -c 'echo $0 $1' n a; echo 'echo $1' > s; bash s q; echo 'echo in' | bash", "n a\nq\nin\n", 0),
    ("seq 2 | xargs -I% sh -c 'echo n%'; env A=1 sh -c 'echo $A'", "n1\nn2\n1\n", 0),
    ("time sleep 1.5 2>/dev/null; let a=2+3; echo $a; command -v ls cd", "5\n/usr/bin/ls\ncd\n", 0),
    ("x=a; for i in {1..40}; do x=$x$x; done 2>/dev/null; echo ${#x}", "4194304\n", 0),
    ("f() { f; }; f 2>&1 | tail -c 50", " f: maximum function nesting level exceeded (100)\n", 0),
    (
        "for i in 1; do { echo a; break; } > f; done; f() { echo b; return; }; f > g; eval 'echo c' > h; cat h g f",
        "c\nb\na\n",
        0,
    ),
    ("nohup echo hi 2>&1", "hi\n", 0),
    (
        "mkdir -p d/e; echo x > d/e/f; cp -r d g; find g -type f; grep -r x g; du -b g; rmdir g",
        "g/e/f\ng/e/f:x\n2\tg/e\n2\tg\n",
        1,
    ),
    ("echo a > t; sed -i s/a/b/ t; cat t - <<< c; tail -n +2 t t | wc -l", "b\nc\n3\n", 0),
    ("x=1 y=$x; x+=2; echo $x $y; echo $? $(false) $?; x=$(exit 3); echo $?", "12 1\n0 1\n3\n", 0),
    (
        "a=(x 'b c' $(seq 2)); a+=(d); echo ${#a[@]} ${a[-1]} ${a[1]}; for i in \"${a[@]}\"; do echo \"<$i>\"; done | head -2",
        "5 d b c\n<x>\n<b c>\n",
        0,
    ),
    (
        "a=(1 2 3); a[5]=x; unset 'a[0]'; echo ${a[@]} ${!a[@]} ${a[@]:1:2}; echo \"${a[*]/2/T}\"",
        "2 3 x 1 2 5 2 3\nT 3 x\n",
        0,
    ),
    (
        "declare -A m=([k]=1); m[b]=2; ((m[k]++)); for k in \"${!m[@]}\"; do echo $k=${m[$k]}; done | sort",
        "b=2\nk=2\n",
        0,
    ),
    ("set -e; false || true; if false; then :; fi; ! true; echo a; (exit 3); echo b", "a\n", 3),
    ("set -eo pipefail; false | true; echo b", "", 1),
    ("set -u; echo ${x:-d}; echo $x; echo b", "d\n", 127),
    ("echo $((1/0)); echo b\necho c", "c\n", 0),
    ("echo a\necho (b)\necho c", "a\n", 2),
    ("alias ll='ls -1'\nshopt -s expand_aliases\ntouch f\nll", "f\n", 0),
    ("trap 'echo bye' EXIT; trap 'echo caught' TERM; kill $$; echo after; exit 4", "caught\nafter\nbye\n", 4),
    (
        "echo $(( $(echo 2) * ${x:-3} )) ${x:-$(echo in)} $((16#ff)); x='1+2'; echo $((x*2)) $(($x*2))",
        "6 in 255\n6 5\n",
        0,
    ),
    ("echo a | grep b | cat; echo ${PIPESTATUS[@]}; readonly r=1; r=2; echo no", "0 1 0\n", 1),
    (
        "mapfile -t l <<< $'a\\nb'; echo ${l[1]} ${#l[@]}; f() { local v=1 w; echo $v${w-u}; }; v=5; f; echo $v",
        "b 2\n1u\n5\n",
        0,
    ),
    (
        "IFS=, read -ra p <<< a,b; echo ${p[1]} ${#p[@]}; echo 1 2 | (read a b; echo $b); f() { return; }; false; f; echo $?",
        "b 2\n2\n1\n",
        0,
    ),
    ("for ((i=0; i<2; i++)); do x=$i; done; echo $x; f() { for i; do echo $i; done; }; f a 'b c'", "1\na\nb c\n", 0),
    ("watch -n 1 -g date +%s > w; tail -c 11 w | wc -c", "11\n", 0),
];

#[test]
fn scripts_give_the_expected_results() {
    let mut failures = String::new();
    for (script, stdout, code) in SCRIPTS {
        let (out, err, status) = Fixture::new().script(script, "");
        if (out.as_str(), status) != (*stdout, *code) {
            failures += &format!("{script}\n  got  {status} {out:?}\n  want {code} {stdout:?}\n  stderr {err:?}\n");
        }
    }
    assert_eq!(failures, "");
}

#[test]
fn errors_go_to_standard_error() {
    let cases: &[(&str, &str, u8)] = &[
        ("nothing here", "bash: line 1: nothing: command not found\n", 127),
        (
            "echo a | | b",
            "bash: -c: line 1: syntax error near unexpected token `|'\nbash: -c: line 1: `echo a | | b'\n",
            2,
        ),
        ("cat < missing", "bash: line 1: missing: No such file or directory\n", 1),
        ("echo 'x", "bash: -c: line 1: unexpected EOF while looking for matching `''\n", 2),
        ("kill 99999", "bash: line 1: kill: (99999) - No such process\n", 1),
        (
            "grep -Q x",
            "grep: invalid option -- 'Q'\nUsage: grep [OPTION]... PATTERNS [FILE]...\nTry 'grep --help' for more information.\n",
            2,
        ),
        ("true\nnothing\n", "bash: line 2: nothing: command not found\n", 127),
        ("set -x; x='a b'; echo \"$x\" ''", "+ x='a b'\n+ echo 'a b' ''\n", 0),
        ("echo a > no/where", "bash: line 1: no/where: No such file or directory\n", 1),
        ("time true", "\nreal\t0m0.000s\nuser\t0m0.000s\nsys\t0m0.000s\n", 0),
    ];
    for (script, stderr, code) in cases {
        let (_, err, status) = Fixture::new().script(script, "");
        assert_eq!((err.as_str(), status), (*stderr, *code), "{script}");
    }
}

#[test]
fn a_script_reports_killed_children() {
    let cases: &[(&str, &str)] = &[
        (
            "timeout  -s KILL 1 sleep \"5\" 2>f   >g; true",
            "bash: line 1: PID Killed                  timeout -s KILL 1 sleep \"5\" 2> f > g\n",
        ),
        (
            "echo a | timeout -s 9 1 sleep 5 2>&1 && true; true",
            "bash: line 1: PID Done                    echo a\n     \
             PID Killed                  | timeout -s 9 1 sleep 5 2>&1\n",
        ),
        ("timeout -s 9 1 sleep 5 | cat; true", ""),
        ("timeout -s 9 1 sleep 5", ""),
        ("timeout 1 sleep 5; true", ""),
        ("sleep 100 & kill -9 $!; wait; true", "bash: line 1: PID Killed                  sleep 100\n"),
        ("sleep 100 & kill $!; wait; true", ""),
    ];
    for (script, expected) in cases {
        let (_, err, _) = Fixture::new().script(script, "");
        let is_pid = |word: &str| word.len() > 2 && word.bytes().all(|c| c.is_ascii_digit());
        let words = err.split(' ').map(|word| if is_pid(word) { "PID" } else { word });
        assert_eq!(
            words.collect::<Vec<_>>().join(" ").replace("  PID", "PID").replace(":   PID", ": PID"),
            *expected,
            "{script}"
        );
    }
}

#[test]
fn stdin_goes_to_the_first_reader() {
    assert_eq!(Fixture::new().script("cat", "in\n").0, "in\n");
    assert_eq!(Fixture::new().script("ls; cat; cat", "in\n").0, "in\n");
    assert_eq!(Fixture::new().script("read a; echo \"[$a]\"; cat", "1\n2\n").0, "[1]\n2\n");
    assert_eq!(Fixture::new().script("true | cat; cat", "in\n").0, "in\n");
    assert_eq!(Fixture::new().script("(ls; cat)", "in\n").0, "in\n");
}

#[test]
fn infinite_loop_does_not_stall_the_simulation() {
    let mut fixture = Fixture::new();
    let stdio = Stdio::null();
    fixture.spawn(ShellOptions { script: Some("while true; do :; done".into()), ..ShellOptions::default() }, stdio);
    fixture.world.run_until(Time::from_millis(50));
    assert!(fixture.world.now() >= Time::from_millis(50));
}

struct Terminal {
    fixture: Fixture,
    id: TerminalId,
    out: CaptureId,
}

fn terminal() -> Terminal {
    let mut fixture = Fixture::new();
    let id = fixture.world.add_terminal();
    let out = fixture.world.new_capture();
    let stdio = Stdio { stdin: Source::Terminal(id), stdout: Sink::Capture(out), stderr: Sink::Capture(out) };
    fixture.spawn(ShellOptions { terminal: Some(id), ..ShellOptions::default() }, stdio);
    Terminal { fixture, id, out }
}

impl Terminal {
    fn run_for(&mut self, ms: u64) -> String {
        let end = self.fixture.world.now().plus_millis(ms);
        self.fixture.world.run_until(end);
        self.fixture.text(self.out)
    }

    fn type_lines(&mut self, lines: &[&str]) -> String {
        lines.iter().for_each(|line| self.fixture.world.type_line(self.id, line));
        self.run_for(100)
    }
}

#[test]
fn terminal_input_reaches_the_shell_and_its_children() {
    let mut terminal = terminal();
    assert_eq!(terminal.run_for(10), "$ ");
    assert_eq!(terminal.type_lines(&["echo 'a", "b'"]), "> a\nb\n$ ");
    assert_eq!(terminal.type_lines(&["cat", "for the cat", "more"]), "for the cat\nmore\n");
    terminal.fixture.world.type_end_of_input(terminal.id);
    assert_eq!(terminal.run_for(10), "$ ");
    assert_eq!(terminal.type_lines(&["sleep 50", "echo typed ahead"]), "");
    terminal.fixture.world.type_interrupt(terminal.id);
    assert_eq!(terminal.run_for(10), "$ ");
    assert_eq!(terminal.type_lines(&["sleep 50 &"]), "[1] 104\n$ ");
    assert_eq!(terminal.type_lines(&["kill %1"]), "$ ");
    assert_eq!(terminal.type_lines(&["echo $?"]), "0\n[1]+  Exit 143                sleep 50\n$ ");
    assert_eq!(terminal.type_lines(&[")"]), "bash: syntax error near unexpected token `)'\n$ ");
    terminal.fixture.world.type_interrupt(terminal.id);
    assert_eq!(terminal.run_for(10), "\n$ ");
    terminal.fixture.world.type_end_of_input(terminal.id);
    assert_eq!(terminal.run_for(10), "\nUse \"exit\" to leave the shell.\n$ ");
    assert_eq!(terminal.type_lines(&["while true; do true; done"]), "");
    terminal.fixture.world.type_interrupt(terminal.id);
    assert_eq!(terminal.run_for(10), "\n$ ");
    assert_eq!(terminal.type_lines(&["read x", "hello", "echo $x"]), "$ hello\n$ ");
}

/// A shell that blocks without a child reclaims the terminal.
#[test]
fn terminal_input_reaches_the_reader() {
    let mut terminal = terminal();
    terminal.run_for(10);
    let steps: [(&[&str], &str); 7] = [
        (&["sleep 0.01; read x; echo got $x", "a"], "got a\n$ "),
        // `read` also gets its input in a subshell and in a script file.
        (&["(sleep 0.01; read x; sleep 0.01; read y; echo $x$y)", "a", "b"], "ab\n$ "),
        (&["printf 'mkdir d; read x\\nmkdir e; read y; echo $x$y' > s; bash s", "a", "b"], "ab\n$ "),
        (&["(read x; env mkdir f; cat)", "a", "b"], "b\n"),
        (&["^D"], "$ "),
        (&["sleep 0.01; while true; do true; done"], ""),
        (&["^C", "echo here"], "\n$ here\n$ "),
    ];
    for (lines, output) in steps {
        for line in lines {
            match *line {
                "^C" => terminal.fixture.world.type_interrupt(terminal.id),
                "^D" => terminal.fixture.world.type_end_of_input(terminal.id),
                line => terminal.fixture.world.type_line(terminal.id, line),
            }
        }
        assert_eq!(terminal.run_for(100), output, "{lines:?}");
    }
}

#[test]
fn a_trap_at_the_prompt_begins_a_new_line() {
    let mut terminal = terminal();
    terminal.run_for(10);
    assert_eq!(terminal.type_lines(&["trap 'echo trapped' INT", "cat <<E"]), "$ > ");
    terminal.fixture.world.type_interrupt(terminal.id);
    assert_eq!(terminal.run_for(10), "trapped\n\n$ ");
    assert_eq!(terminal.type_lines(&["trap '' INT", "echo a"]), "$ a\n$ ");
    terminal.fixture.world.type_interrupt(terminal.id);
    assert_eq!(terminal.run_for(10), "");
}

#[test]
fn jobs_stop_and_resume() {
    let mut terminal = terminal();
    let steps = [
        ("+10", "$ "),
        ("sleep 100; echo hi", ""),
        ("^Z", "[1]+  Stopped                 sleep 100\nhi\n$ "),
        // The shell itself ignores Ctrl-Z.
        ("^Z", ""),
        ("sleep 3 &", "[2] 103\n$ "),
        ("jobs", "[1]+  Stopped                 sleep 100\n[2]-  Running                 sleep 3 &\n$ "),
        ("bg", "[1]+ sleep 100 &\n$ "),
        ("fg %1", "sleep 100\n"),
        ("^C", "$ "),
        ("wait", ""),
        ("+3000", "[2]+  Done                    sleep 3\n$ "),
        ("for i in 1 2; do (sleep 5; echo $i) | cat; done; echo after", ""),
        ("^Z", "[1]+  Stopped                 (sleep 5; echo $i) | cat\nafter\n$ "),
        ("fg", "(sleep 5; echo $i) | cat\n"),
        ("+10000", "1\n$ "),
        ("cat", ""),
        ("a", "a\n"),
        ("^Z", "[1]+  Stopped                 cat\n$ "),
        ("kill %1", "$ "),
        ("", "[1]+  Exit 143                cat\n$ "),
        // Ctrl-C works even after part of the pipeline has exited.
        ("(sleep 100; true) | (sleep 0.05; true)", ""),
        ("^C", "$ "),
        ("echo $(sleep 1; echo ok)", ""),
        ("^Z", ""),
        ("+2000", "ok\n$ "),
        ("exit", "exit\n$ "),
        ("echo $0", "bash\n$ "),
    ];
    let mut actual = Vec::new();
    for (step, _) in steps {
        let output = match (step, step.strip_prefix('+')) {
            (_, Some(ms)) => terminal.run_for(ms.parse().unwrap()),
            ("^Z", _) => {
                terminal.fixture.world.type_suspend(terminal.id);
                terminal.run_for(10)
            }
            ("^C", _) => {
                terminal.fixture.world.type_interrupt(terminal.id);
                terminal.run_for(10)
            }
            (line, None) => terminal.type_lines(&[line]),
        };
        actual.push((step, output));
    }
    let actual: Vec<(&str, &str)> = actual.iter().map(|(step, output)| (*step, output.as_str())).collect();
    assert_eq!(actual, steps);
}

/// Ctrl-C returns to the prompt after various delays, whichever process has the terminal.
#[test]
fn ctrl_c_returns_to_the_prompt() {
    let lines = ["\"$()\"", "echo $(sleep 9)", "true | true; echo $(cat)", "true | (sleep 9) | cat", "timeout 9 cat"];
    for line in lines {
        for ms in [0, 1, 20, 2000] {
            let mut terminal = terminal();
            terminal.run_for(10);
            terminal.fixture.world.type_line(terminal.id, line);
            terminal.run_for(ms);
            terminal.fixture.world.type_interrupt(terminal.id);
            terminal.run_for(10);
            assert_eq!(terminal.type_lines(&["echo here"]), "here\n$ ", "{line} interrupted after {ms} ms");
        }
    }
    let mut terminal = terminal();
    terminal.type_lines(&["true | (sleep 9)"]);
    terminal.fixture.world.type_suspend(terminal.id);
    terminal.type_lines(&["fg"]);
    terminal.fixture.world.type_interrupt(terminal.id);
    terminal.run_for(10);
    assert_eq!(terminal.type_lines(&["echo here"]), "here\n$ ");
}

#[test]
fn long_here_document_and_nested_shell() {
    let mut terminal = terminal();
    terminal.run_for(10);
    let lines: Vec<String> = (0..5000).map(|n| format!("line {n}")).collect();
    let typed: Vec<&str> =
        ["cat <<END | tail -n 1"].into_iter().chain(lines.iter().map(String::as_str)).chain(["END"]).collect();
    assert!(terminal.type_lines(&typed).ends_with("> line 4999\n$ "));
    assert_eq!(terminal.type_lines(&["echo 'never closed"]), "> ");
    terminal.fixture.world.type_interrupt(terminal.id);
    assert_eq!(terminal.run_for(10), "\n$ ");
    let pairs = "printf 'a 1\\nb 2\\n' | while read x y; do echo \"$y$x\"; done";
    assert_eq!(terminal.type_lines(&[pairs]), "1a\n2b\n$ ");
    assert_eq!(terminal.type_lines(&["bash", "echo $((1+1))"]), "$ 2\n$ ");
    terminal.fixture.world.type_end_of_input(terminal.id);
    assert_eq!(terminal.run_for(10), "exit\n$ ");
}

/// The hint appears once, after the error. It does not appear after a successful command or with `OTTLA_HINTS=off`.
#[test]
fn typographic_hints_follow_the_error() {
    let dash = "[ottla] This line contains a typographic dash (\u{2013}). Replace it with - or --.\n";
    let quotes = "[ottla] This line contains curly quotes (\u{201c}). Replace them with \".\n";
    let open = "[ottla] The quote \" is still open, because the curly quote \u{201d} does not close it. Press Ctrl-C and retype the line.\n";
    let steps: [(&str, String); 9] = [
        ("grep \u{2013}x nofile", format!("grep: nofile: No such file or directory\n{dash}$ ")),
        ("", "$ ".to_owned()),
        ("\u{201c}ls\u{201d}", format!("bash: \u{201c}ls\u{201d}: command not found\n{quotes}$ ")),
        ("cd \u{2013}x", format!("bash: cd: \u{2013}x: No such file or directory\n{dash}$ ")),
        ("echo \u{201c}a", "\u{201c}a\n$ ".to_owned()),
        ("echo \u{2013}x )", format!("bash: syntax error near unexpected token `)'\n{dash}$ ")),
        ("echo \"a\u{201d}", format!("{open}> ")),
        ("\"", "a\u{201d}\n\n$ ".to_owned()),
        ("OTTLA_HINTS=off; cd \u{2013}x", "bash: cd: \u{2013}x: No such file or directory\n$ ".to_owned()),
    ];
    let mut terminal = terminal();
    terminal.run_for(10);
    for (line, output) in steps {
        assert_eq!(terminal.type_lines(&[line]), output, "{line}");
    }
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(200))]
    #[test]
    fn random_scripts_without_while_terminate(words in proptest::collection::vec(
        prop::sample::select(vec!["for", "x", "in", "do", "done", "if", "then", "fi", "echo", "cat", "grep a", "head -1", ";", "|",
            "&", "&&", "||", ">", "f", "<", "<<< a", "2>&1", "(", ")", "{", "}", "!", "$(", "\"", "'", "sed s/a/b/", "awk '{print $1}'",
            "seq 3", "sleep 1", "true", "false", "while", "break", "exit 3", "kill %1", "wait", "read x", "*", "$x", "${x:-y}", "\n"]),
        0..12)) {
        let mut fixture = Fixture::new();
        let (_, _, code) = fixture.script(&words.join(" "), "a\nb\n");
        // Only a loop may fail to terminate.
        prop_assert!(code != 255 || words.contains(&"while"), "{}", words.join(" "));
    }
}
