//! Tests of the `[ottla]` hints, which explain misleading errors and say what to use in place of a missing program.

mod common;

use common::{SERVER, single_broker_lab};
use ottla_view::{LabInput, TerminalStream};

/// Types each line in one terminal, and checks a part of what it prints.
fn assert_prints(cases: &[(&str, &str)]) {
    let mut lab = single_broker_lab();
    lab.apply(&LabInput::OpenTerminal);
    for (script, expected) in cases {
        lab.apply(&LabInput::Type { terminal: 0, text: script.replace("SERVER", SERVER) });
        let end = lab.now().plus_millis(120_000);
        while lab.running()[0].is_some() && lab.now() < end {
            lab.run_for_ms(200);
        }
        let chunks = lab.take_chunks().into_iter().filter(|chunk| chunk.stream != TerminalStream::Typed);
        let shown: String = chunks.map(|chunk| chunk.text).collect();
        assert!(shown.contains(expected), "{script}\n{shown}");
    }
}

#[test]
fn missing_programs_and_services_say_what_to_use() {
    assert_prints(&[
        ("uv run hello.py", "[ottla] uv is not installed in the lab. Run your program with python3 FILE."),
        ("java -version", "[ottla] java is not installed in the lab. Write your client in Python"),
        ("bin/kafka-metadata-shell.sh --snapshot x", "use kafka-dump-log.sh --cluster-metadata-decoder"),
        ("kafka-replica-verification.sh", "[ottla] kafka-replica-verification.sh is not installed"),
        ("netstat -tln", "[ottla] netstat is not installed"),
        ("awk 'BEGIN { print gensub(/a/, 1, 1) }'", "never defined\n[ottla] gensub exists only in GNU awk"),
        ("awk '{ a[1][2] = 3 }'", "[ottla] ARRAY[I][J] exists only in GNU awk"),
        ("awk '{ match($0, /a/, parts) }'", "[ottla] match(TEXT, REGEX, ARRAY) exists only in GNU awk"),
        (r#"awk 'BEGIN { printf "%\047d", 5 }'"#, "it has no effect in the C locale.\n"),
        ("echo a | more -5", "[ottla] -5 is not supported by this more"),
        ("curl -F a=b localhost:8081", "[ottla] The option may be valid"),
        ("gawk 1", "Use awk instead"),
        ("mvn package", "[ottla] mvn is not installed"),
        ("node app.js", "[ottla] node is not installed"),
        ("keytool -genkeypair -alias node", "Use the PEM certificates"),
        ("openssl req -new", "Use the PEM certificates"),
        ("ksql http://localhost:8088", "Use stream-processor"),
        ("curl localhost:8081/subjects", "[ottla] No Schema Registry is running"),
        ("curl localhost:8083/connectors", "[ottla] No Connect worker is running"),
        ("curl localhost:8085/; echo end", "Couldn't connect to server\nend"),
        (
            r#"echo 1 | kafka-avro-console-producer SERVER --topic t --property value.schema='"int"'"#,
            "[ottla] No Schema Registry is running",
        ),
    ]);
}

#[test]
fn a_properties_file_in_another_encoding_gets_a_hint() {
    let list = "kafka-topics.sh SERVER --list --command-config c.properties";
    assert_prints(&[
        (&format!(r"printf '\xff\xfea\0=\0b\0' > c.properties; {list}"), "c.properties is encoded as UTF-16"),
        (&format!(r"printf '\xef\xbb\xbfclient.id=a' > c.properties; {list}"), "starts with a byte order mark"),
        (&format!(r"printf '# é\nclient.id=é' > c.properties; {list}"), "line 2: Java reads a properties file as ISO"),
        (&format!(r"printf 'client.id=a\r\n' > c.properties; echo [; {list}; echo ]"), "[\n\n]"),
    ]);
}

#[test]
fn topic_patterns_support_lookaround_and_limit_backtracking() {
    let slow = "'(?=a)(a*)*\\1b'";
    assert_prints(&[
        ("for t in orders orders-dlq; do echo $t | kafka-console-producer.sh SERVER --topic $t; done; echo ok", "ok"),
        ("echo [$(kafka-topics.sh SERVER --list --topic '(?!.*-dlq).*')]", "[orders]"),
        ("echo [$(kafka-get-offsets.sh SERVER --topic '.*(?<=-dlq)')]", "[orders-dlq:0:1]"),
        (
            "echo [$(kafka-console-consumer.sh SERVER --include '(?!.*-dlq)o.*' --from-beginning --timeout-ms 8000)]",
            "[orders]",
        ),
        (&format!("kafka-topics.sh SERVER --create --topic {}", "a".repeat(60)), "Created"),
        (&format!("kafka-topics.sh SERVER --list --topic {slow}"), "[ottla]"),
    ]);
}
