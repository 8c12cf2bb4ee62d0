//! The commands behind the sandbox's buttons: adding and removing brokers, rolling restarts and lagging followers.

mod common;

use common::{ALL_SERVERS, SERVER, Shell, Wait, ready_lab, spawn};
use ottla_lab::{Lab, LabConfig, NodeKind};
use ottla_view::{CountKind, LabInput};

const SHELL: Shell = Shell::new(Wait::PollMs(100), 200_000);

fn brokers(lab: &Lab) -> Vec<i32> {
    lab.cluster().ids(NodeKind::Broker).filter(|id| lab.node_is_alive(*id)).collect()
}

#[test]
fn added_and_removed_brokers_outlast_a_recovery() {
    let mut lab = ready_lab(LabConfig::default());
    assert!(SHELL.ok(&mut lab, "broker add; broker add; sleep 5").contains("Broker 5 is starting at localhost:9096"));
    SHELL.ok(&mut lab, &format!("kafka-topics.sh {SERVER} --create --topic t --replica-assignment 5"));
    SHELL.ok(&mut lab, "echo kept | kcat -b localhost:9096 -P -t t; broker remove 4");
    SHELL.expect(&mut lab, "broker remove 5", "broker 5 has replicas of t.");
    SHELL.expect(&mut lab, "broker remove 11", "no broker 11");
    assert_eq!(brokers(&lab), [1, 2, 3, 5]);

    lab.apply(&LabInput::Sync);
    let mut lab = Lab::reopen(lab.config().clone(), lab.disk_contents(), lab.now()).unwrap();
    lab.run_for_ms(20_000);
    assert_eq!(brokers(&lab), [1, 2, 3, 5]);
    assert_eq!(SHELL.ok_stdout(&mut lab, "kcat -b localhost:9092 -C -t t -e -q"), "kept\n");
    SHELL.expect(&mut lab, "for n in 6 7 8 9 10; do broker add; done", "at most 9 brokers");
}

#[test]
fn rolling_restarts_replace_every_process_and_harm_no_record() {
    let mut lab = ready_lab(LabConfig::default());
    SHELL.ok(
        &mut lab,
        &format!("kafka-topics.sh {SERVER} --create --topic orders --partitions 3 --replication-factor 3"),
    );
    spawn(&mut lab, &format!("order-producer {ALL_SERVERS} --rate 10 --count 400 --keys random:50 --quiet"));
    (0..2).for_each(|_| _ = spawn(&mut lab, &format!("order-processor {ALL_SERVERS} --work-ms 20 --quiet")));
    lab.run_for_ms(5_000);
    let pids = |lab: &Lab| {
        let view = lab.view();
        let consumers = view.clients.iter().filter(|client| client.group.is_some()).map(|client| client.pid);
        Vec::from_iter(view.brokers.iter().filter_map(|broker| broker.pid).chain(consumers))
    };
    let before = pids(&lab);
    assert_eq!(SHELL.ok(&mut lab, "fault restart brokers"), "restarted 3, one at a time\n");
    assert_eq!(SHELL.ok(&mut lab, "fault restart group billing"), "restarted 2, one at a time\n");
    SHELL.expect(&mut lab, "fault restart group nobody", "nothing of that kind is running");
    lab.run_for_ms(40_000);
    let after = pids(&lab);
    assert!(after.len() == 5 && after.iter().all(|pid| !before.contains(pid)), "{before:?} {after:?}");
    assert_eq!(CountKind::ALL.map(|kind| lab.counts()[0].counts[kind]), [400, 0, 0, 400, 0, 0, 0]);
    // Nobody started the ledger.
    SHELL.expect(&mut lab, "ledger", "400 entries for 400 orders, none booked twice");
}

#[test]
fn the_report_has_the_settings_faults_counts_and_causes() {
    let mut lab = ready_lab(LabConfig::default());
    lab.apply(&LabInput::OpenTerminal);
    SHELL.ok(&mut lab, &format!("kafka-topics.sh {SERVER} --create --topic orders --replica-assignment 1:2:3"));
    SHELL.ok(
        &mut lab,
        "fault lag 5s; order-producer --count 4 --rate 10 --property acks=1 --property ssl.key.password=hunter2",
    );
    SHELL.ok(&mut lab, "fault kill 1; fault lag 0; sleep 20");
    let report = lab.report();
    for part in [
        "`min.insync.replicas=1`",
        "`acks=1`",
        "+5000 ms, and the same on 2 other links\n- 0:03 broker 1: killed\n- 0:03 the added latency ended",
        "lost (3 of 3):** `order=2 ",
        "| `orders` | 4 | 0 | 0 | - | 0 | 3 | - |",
        "3 lost.** With acks=1",
    ] {
        assert!(report.contains(part), "{part}: {report}");
    }
    assert!(!report.contains("hunter2"));
}

/// The process ID of the client with this ID.
fn pid_of(lab: &Lab, id: &str) -> u32 {
    let setting = format!("client.id={id}");
    lab.view().clients.iter().find(|client| client.words.contains(&setting)).unwrap().pid
}

#[test]
fn the_report_has_the_system_and_the_faults_of_the_menus() {
    let mut lab = ready_lab(LabConfig::default());
    lab.apply(&LabInput::OpenTerminal);
    let enter = |lab: &mut Lab, text: String, ms| {
        lab.apply(&LabInput::Type { terminal: 0, text });
        lab.run_for_ms(ms);
    };
    let producer = format!("order-producer {SERVER} --quiet --rate 2 --property client.id=shop");
    let consumer =
        |number| format!("order-processor {SERVER} --quiet --group 'a|b' --property 'client.id=c {number}' &");
    enter(&mut lab, format!("kafka-topics.sh {SERVER} --create --topic orders --partitions 3"), 2_000);
    enter(&mut lab, format!("{producer} & {} {} {}", consumer(1), consumer(2), consumer(3)), 5_000);
    let [first, second, shop] = ["c 1", "c 2", "shop"].map(|id| pid_of(&lab, id));
    enter(&mut lab, format!("kill -STOP {first}; sleep 1; kill -CONT {first}; kill -9 {second}"), 9_000);
    enter(&mut lab, "fault restart group 'a|b'".to_owned(), 25_000);
    enter(&mut lab, format!("kill {shop}; {producer} --property acks=1 &"), 2_000);
    enter(&mut lab, "fault request Nonsense; fault rebalance 'a|b'; broker add".to_owned(), 1_000);

    let report = lab.report();
    for part in ["producers: 1, consumers: 3\n", ": 3 × `order-processor` on `orders`", r"| `orders` to `a\|b` |"] {
        assert!(report.contains(part), "{part}: {report}");
    }
    let producers = Vec::from_iter(report.lines().filter(|line| line.contains("1 × `order-producer`")));
    assert!(matches!(producers[..], [old, new] if old.contains(" to 0:4") && new.contains("`acks=1`")), "{report}");
    let section = report.split("## ").find_map(|section| section.strip_prefix("Faults\n\n")).unwrap();
    let faults = Vec::from_iter(section.lines().filter_map(|line| line.splitn(3, ' ').nth(2)));
    let expected = [
        "`c 1` was paused",
        "`c 1` was resumed",
        "`c 2` was killed",
        r"a rolling restart of the consumers of a\|b began",
        "`c 1` was stopped",
        "`c 1` was restarted",
        "`c 3` was stopped",
        "`c 3` was restarted",
        "`shop` was stopped",
        "`shop` was restarted",
    ];
    assert_eq!(faults[..expected.len()], expected, "{report}");
    assert!(
        matches!(faults[expected.len()..], [rebalance, "broker 4: added", "broker 4: starting"] if rebalance.contains("rebalance")),
        "{report}"
    );
}

#[test]
fn names_and_records_stay_text_in_the_report() {
    let mut lab = ready_lab(LabConfig::default());
    let topic = "--create --topic small --config max.message.bytes=70";
    SHELL.ok(&mut lab, &format!("kafka-topics.sh {SERVER} {topic}"));
    SHELL.run(&mut lab, r"printf 'a\r\r# Heading <b>x</b>\n' | kcat -b localhost:9092 -P -t small");
    SHELL.run(&mut lab, &format!("echo x | kafka-console-producer.sh {SERVER} --topic '<b>bad</b>**x**'"));
    let report = lab.report();
    assert!(report.contains("`a  # Heading <b>x</b>`"), "{report}");
    assert!(report.contains("- **`<b>bad</b>**x**`: 1 refused.**"), "{report}");
    assert!(report.contains(r"\<b>bad\</b>\*\*x\*\*"), "{report}");
}
