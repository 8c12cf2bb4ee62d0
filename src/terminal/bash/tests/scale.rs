//! Checks that the limits admit ordinary work on 100,000 lines and stop runaway work, and that shared values act as copies.

use crate::tools::run_in_ottla;

/// JSON records with the IDs from 0 to 99,999, in ten groups.
fn records() -> String {
    (0..100_000).map(|id| format!("{{\"id\":{id},\"k\":\"k{}\"}}\n", id % 10)).collect()
}

#[track_caller]
fn check(script: &str, stdin: &str, expected: &str) {
    assert_eq!(run_in_ottla(script, stdin), [&format!("| {expected}"), "? 0"], "{script}");
}

#[track_caller]
fn check_stopped(script: &str, reason: &str) {
    let result = run_in_ottla(script, "");
    assert!(result.iter().any(|line| line.starts_with("! ") && line.contains(reason)), "{script}: {result:?}");
}

#[test]
fn jq_groups_many_records() {
    check("jq -sc 'group_by(.id) | map({k: .[0].k, n: length}) | last'", &records(), r#"{"k":"k9","n":1}"#);
}

#[test]
fn jq_indexes_many_records() {
    check("jq -s 'INDEX(.id) | length'", &records(), "100000");
}

#[test]
fn jq_reduces_many_records() {
    check("jq -n 'reduce inputs as $r ({}; .[$r.k] += [$r.id]) | .k3 | length'", &records(), "10000");
}

#[test]
fn jq_changes_do_not_affect_copies() {
    check("jq -nc '{a: [1]} | . as $old | .a += [2] | .a[0] = 0 | [$old, .]'", "", r#"[{"a":[1]},{"a":[0,2]}]"#);
    check("jq -nc '[foreach (1, 2) as $x ([]; . + [$x])]'", "", "[[1],[1,2]]");
    check("jq -nc '[foreach (1, 2, 3) as $x (0; select($x != 2) | . + $x)]'", "", "[1,4]");
    check("jq -nc '[range(6)] | del(.[1, 3, 9], .[-1])'", "", "[0,2,4]");
}

#[test]
fn awk_loops_over_many_records() {
    check("awk -F, '{a[NR] = $1} END {for (i = 1; i <= NR; i++) n += length(a[i]); print n}'", &records(), "1088890");
}

#[test]
fn awk_joins_many_records() {
    check("awk 'BEGIN {while ((getline line) > 0) s = s line; print length(s)}'", &records(), "2088890");
}

#[test]
fn awk_reads_many_fields() {
    check("seq 100000 | paste -sd ' ' | awk '{print $NF}'", "", "100000");
}

#[test]
fn awk_appends_do_not_affect_copies() {
    let program = r#"BEGIN {s = sprintf("%300s", "") "a"; t = s "b"; u = s "c"; print substr(s, 301), substr(t, 301), substr(u, 301)}"#;
    check(&format!("awk '{program}'"), "", "a ab ac");
}

#[test]
fn awk_changes_arrays_once_although_a_record_waits() {
    let program = r#"{n[1]++; m[NR]; old = c[1]; split($0, c); delete m[NR - 1]; system("true")} END {print n[1], length(m), old}"#;
    check(&format!("awk '{program}'"), "a\nb\nc\n", "3 1 b");
}

#[test]
fn awk_reads_ahead_without_losing_records() {
    check(r#"seq 9 | awk 'NR == 1 {for (i = 0; i < 4; i++) getline} {printf "%s", $0} END {print ""}'"#, "", "56789");
}

#[test]
fn grep_finds_each_of_many_patterns() {
    let patterns = "seq 100 120 > p; printf '%s\\n' '^a.c$' 'xy*z' Ké >> p";
    let text = "1100\n99\nabc\nxz\nkÉ\na.c\n";
    check(&format!("{patterns}; grep -f p | xargs"), text, "1100 abc xz a.c");
    check(&format!("{patterns}; grep -iwf p | xargs"), text, "abc xz kÉ a.c");
    check(&format!("{patterns}; grep -oFf p | xargs"), text, "110");
}

#[test]
fn diff_finds_scattered_changes_in_many_records() {
    check("cat > f; sed '0~10000d' f > g; diff f g | grep -c '^[<>]'", &records(), "10");
}

#[test]
fn sed_holds_many_records() {
    check("sed -n 'H; ${x; p}' | wc -l", &records(), "100001");
}

#[test]
fn a_variable_holds_many_records() {
    check("all=$(cat); echo ${#all}", &records(), "2188889");
}

#[test]
fn appends_do_not_affect_other_shells() {
    check("s=a; a=(1); (s+=b; a+=(2)); s+=$(s+=c; echo d) a+=($(echo 3)); echo $s ${a[@]} ${#a[@]}", "", "ad 1 3 2");
}

#[test]
fn runaway_growth_is_stopped() {
    check_stopped("awk 'BEGIN {s = \"x\"; while (1) s = s s}'", "awk: ");
    check_stopped("s=x; while :; do s+=$s; done 2>&1 | head -1 >&2", "a word is too long");
    check_stopped("echo x | sed ':a; H; g; ba'", "sed: ");
}
