//! What is typed ahead, as when somebody pastes a long text, is done line by line.

use ottla_lab::{Lab, LabConfig, protocol::LabInput};

/// Lines that take no time are done at one moment: none may need the stack of those before.
#[test]
fn thousands_of_lines_are_typed_ahead() {
    let mut lab = Lab::new(LabConfig { brokers: 1, controllers: 1, ..LabConfig::default() }).unwrap();
    lab.settle();
    lab.apply(&LabInput::OpenTerminal);
    lab.run_for_ms(1_000);
    let terminal = 0;
    let mut type_line = |text: &str| {
        lab.apply(&LabInput::Type { terminal, text: text.to_owned() });
    };
    type_line("n=0; sleep 1");
    for _ in 0..5_000 {
        type_line("((++n))");
    }
    // The shell of a terminal begins anew when it has ended, a line that is not finished waits for the next, and a wrong one is refused.
    for line in ["exit", "echo \\", "# nothing", ")"] {
        (0..2_000).for_each(|_| type_line(line));
    }
    type_line("echo still here");
    drop(lab.take_chunks());
    lab.run_for_ms(60_000);
    let said: String = lab.take_chunks().into_iter().map(|chunk| chunk.text).collect();
    assert!(said.contains("still here\n"), "{}", &said[said.len().saturating_sub(300)..]);
}

/// A column is as wide as what was typed, and `format!` knows no width beyond 65,535.
#[test]
fn tools_print_very_wide_columns() {
    let mut lab = Lab::new(LabConfig { brokers: 1, controllers: 1, ..LabConfig::default() }).unwrap();
    lab.settle();
    lab.apply(&LabInput::OpenTerminal);
    let mut said = |text: &str| {
        lab.apply(&LabInput::Type { terminal: 0, text: text.to_owned() });
        lab.run_for_ms(15_000);
        lab.take_chunks().into_iter().map(|chunk| chunk.text).collect::<String>()
    };
    said(
        "b='--bootstrap-server localhost:9092'; w=$(printf %70000s | tr ' ' y); echo a | kafka-console-producer.sh $b --topic t",
    );
    for line in [
        "kafka-consumer-groups.sh $b --group $w --reset-offsets --to-earliest --topic t --dry-run",
        "kafka-consumer-groups.sh $b --group g --delete-offsets --topic $w",
        "kafka-consumer-perf-test.sh $b --topic t --num-records 1 --date-format $w",
    ] {
        let said = said(&format!("{line} | wc -c"));
        assert!(said.lines().any(|count| count.parse().is_ok_and(|bytes: u32| bytes > 70_000)), "{said}");
    }
}
