//! `nc` and `iptables`.

use super::{SHELL, expect, three_broker_lab};

#[test]
fn nc_uses_the_links_of_its_node() {
    let lab = &mut three_broker_lab();
    expect(lab, "ssh 2 nc -zv broker-3 9094", &["Connection to broker-3 (10.20.0.3) 9094 port [tcp/*] succeeded!"]);
    expect(lab, "ssh 2 nc -zv broker-3 9092", &["Connection refused"]);
    SHELL.run(lab, "fault link 2 3 cut; fault kill 1");
    expect(lab, "ssh 2 nc -zv localhost 9094 -w 3; echo $? $SECONDS", &["1 3\n", "timed out"]);
    expect(lab, "ssh 2 nc -zv 10.20.0.3 9094; echo $? $SECONDS", &["1 127\n", "Connection timed out"]);
    expect(lab, "ssh 2 nc -zv localhost 9092; nc -z localhost 9094; echo $?", &["0\n", "Connection refused"]);
}

#[test]
fn a_rule_is_shown_only_where_it_was_added() {
    let lab = &mut three_broker_lab();
    let rules = "for n in 2 3; do ssh $n iptables -S | grep -e -A; done";
    SHELL.run(
        lab,
        "ssh 2 \"iptables -A INPUT -s broker-3 -j DROP -m comment --comment 'a test'; iptables -I OUTPUT -d clients -j DROP\"",
    );
    let expected =
        "-A INPUT -s 10.20.0.3/32 -m comment --comment \"a test\" -j DROP\n-A OUTPUT -d 10.20.0.100/32 -j DROP\n";
    assert_eq!(SHELL.run(lab, rules), expected);
    assert!(lab.has_link_fault(3, 2) && lab.has_link_fault(2, 0) && !lab.has_link_fault(2, 3));
    expect(
        lab,
        "ssh 2 iptables -L INPUT --line-numbers",
        &["num  target", "1    DROP", "broker-3", "anywhere", "/* a test */"],
    );
    expect(lab, "ssh 3 nc -z -w 1 broker-2 9093; echo $?", &["1"]);
    expect(lab, "ssh 2 iptables -D INPUT 2", &["Index of deletion too big"]);
    expect(lab, "ssh 2 iptables -D INPUT -s broker-3 -j DROP", &["Bad rule"]);
    expect(lab, "ssh 2 iptables -A INPUT -p tcp --dport 9093 -j DROP", &["[ottla] Only rules"]);
    assert_eq!(SHELL.run(lab, "ssh 2 'iptables -D INPUT 1; iptables -D OUTPUT -d 10.20.0.100/32 -j DROP'"), "");
    assert!(!lab.has_faults());
}

#[test]
fn link_faults_and_iptables_rules_share_their_state() {
    let lab = &mut three_broker_lab();
    let rules = "for n in 2 3; do ssh $n iptables -S | grep -e -A; done";
    SHELL.run(lab, "fault link 2 3 cut; fault link 2 3 slow 5ms");
    assert_eq!(SHELL.run(lab, rules), "-A INPUT -s 10.20.0.3/32 -j DROP\n-A INPUT -s 10.20.0.2/32 -j DROP\n");
    // A second rule for the same traffic keeps the link cut.
    SHELL.run(lab, "ssh 2 iptables -A OUTPUT -d 3 -j DROP; ssh 3 iptables -F");
    assert_eq!(SHELL.run(lab, "fault list | grep -c cut"), "2\n");
    assert_eq!(SHELL.run(lab, "ssh 2 iptables -F; fault list | grep -c cut; fault list | grep -c 5"), "0\n2\n");
    SHELL.run(lab, "ssh 2 iptables -A OUTPUT -d 3 -j DROP; fault link 2 3 heal; fault link 2 3 one-way");
    assert_eq!(SHELL.run(lab, rules), "-A INPUT -s 10.20.0.2/32 -j DROP\n");
}
