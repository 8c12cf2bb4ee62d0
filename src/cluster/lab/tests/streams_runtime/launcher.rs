//! Starting and stopping applications with `kafka-run-class.sh`.

use super::Fixture;

#[test]
fn mistakes_are_explained() {
    let mut lab = Fixture::new("orders", 1);
    for (arguments, expected) in [
        ("samples.Wordcount", "ClassNotFoundException: samples.Wordcount"),
        ("samples.WordCount absent", "Cannot read absent."),
        ("samples.WordCount", "MissingSourceTopicException"),
        ("samples.WordCount session.timeout.ms=soon", "Invalid value soon for configuration session.timeout.ms"),
        ("samples.WordCount state.dir=file", "[file/wordcount] doesn't exist and couldn't be created"),
        ("samples.OrderEnrichment table.type=global", "no partitions available for topic customers"),
    ] {
        let output = lab.run(&format!("touch file; kafka-run-class.sh {arguments} 2>&1; echo $?"));
        assert!(output.contains(expected) && output.ends_with("\n1\n"), "{arguments}: {output}");
    }
}

#[test]
fn a_properties_file_from_windows_applies_and_later_arguments_win() {
    let mut lab = Fixture::new("lines", 1);
    lab.run(r"printf '\xef\xbb\xbfapplication.id = mine \r\nstate.dir=unused\r\n' > app.properties");
    let pid = lab.start("one", "WordCount app.properties");
    assert_eq!(lab.run("ls one"), "mine\n");
    assert_eq!(lab.run("jps -lm | grep Word"), format!("{} samples.WordCount app.properties state.dir=one\n", pid.0));
    lab.stop("TERM", pid);
    assert_eq!(lab.run("sed -n 's/^State: //p' one.log"), "REBALANCING\nRUNNING\nPENDING_SHUTDOWN\nNOT_RUNNING\n");
}

#[test]
fn an_instance_stops_even_if_it_cannot_commit() {
    let mut lab = Fixture::new("payments balances", 1);
    lab.produce("payments", "a:1");
    let pid = lab.start("one", "Balances commit.interval.ms=600000");
    lab.run("sleep 1; kill -9 $(jps | awk '/Kafka/ { print $1 }')");
    lab.stop("TERM", pid);
    assert!(lab.run("cat one.log").contains("could not close cleanly"));
}
