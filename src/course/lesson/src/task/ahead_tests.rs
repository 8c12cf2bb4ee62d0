//! Verdicts on work that was done before its step opened, and on two tasks with the same command.

use crate::{LessonDefinition, Step, check::open, check_code::Tester, walk::Walker};

const PRODUCE: &str = "kafka-console-producer.sh --bootstrap-server localhost:9092 --topic t";
const CONSUME: &str = "kafka-console-consumer.sh --bootstrap-server localhost:9092 --topic t";
const PIPE: &str = "| kcat -b localhost:9092 -P -t t";

const LESSON: &str = r#"+++
id = "ahead"
title = "Ahead"
minutes = 1
lab = { brokers = 1, controllers = 1, seed = 1 }

[[goal]]
id = "three"
text = "Produce three records"
when = "records t >= 3"
hints = ["a", "b", "c"]

[[goal]]
id = "four"
text = "Produce another record"
when = "records t >= 4"
hints = ["a", "b", "c"]
+++
:::step Create
:::

:::run 1
kafka-topics.sh --bootstrap-server localhost:9092 --create --topic t
:::
:::check
state = "partitions t = 1"
:::

:::step Produce
goals = ["three"]
:::

:::run 1
kafka-console-producer.sh --bootstrap-server localhost:9092 --topic t
:::
:::check
producer = ["topic = t"]
:::

:::type 1
a
b
c
:::

:::step Produce one more
goals = ["four"]
:::

:::type 1
d
:::

:::step Consume twice
:::

:::run 1
kafka-console-consumer.sh --bootstrap-server localhost:9092 --topic t --from-beginning
:::
:::check
consumer = ["topic = t"]
:::

:::run 2
kafka-console-consumer.sh --bootstrap-server localhost:9092 --topic t --from-beginning
:::
:::check
consumer = ["topic = t"]
:::

:::predict
question = "Why?"
answers = ["a", "b"]
correct = 0
because = "c"
:::

:::summary
- a
:::
"#;

/// A learner who has created the topic, and has not opened the second step yet.
fn before_next() -> Walker<'static> {
    let lesson = Box::leak(Box::new(LessonDefinition::parse(LESSON).unwrap()));
    let mut walker = Walker::quick(Box::leak(Box::new(Tester::new(lesson, None))), open(lesson).unwrap());
    let (_, task) = walker.next_task().unwrap().unwrap();
    walker.complete(&task).unwrap();
    walker
}

/// Types lines into the first terminal. `^C` presses that key.
fn enter(walker: &mut Walker<'_>, lines: &[&str]) {
    for line in lines {
        walker.take(&if *line == "^C" { Step::Interrupt(0) } else { Step::Type(0, (*line).to_owned()) });
        walker.pass(2000);
        walker.status();
    }
}

/// Opens a step, and returns how many tasks are done then.
fn done_in(walker: &mut Walker<'_>, step: u32) -> usize {
    walker.session.open_step(step, &walker.lab);
    walker.status().done.len()
}

#[test]
fn records_that_are_sent_ahead_count_for_the_step_that_starts_their_producer() {
    let (all, each) = (format!("seq 3 {PIPE}"), format!("echo x {PIPE}"));
    let cases: [(&[&str], usize); 6] = [
        (&[PRODUCE, "x", "y", "z"], 5),
        (&[PRODUCE, "x", "y", "z", "^C"], 5),
        (&[&all], 5),
        (&[&each, &each, &each], 5),
        (&[PRODUCE, "x", "y"], 4),
        (&[&each], 1),
    ];
    let start = before_next();
    for (lines, done) in cases {
        let mut walker = start.clone();
        enter(&mut walker, lines);
        assert_eq!(done_in(&mut walker, 1), done, "{lines:?}");
    }
}

#[test]
fn an_extra_record_does_not_complete_a_later_request_for_one_more() {
    let mut walker = before_next();
    enter(&mut walker, &[PRODUCE, "w", "x", "y", "z"]);
    assert_eq!(done_in(&mut walker, 1), 5);
    enter(&mut walker, &["extra"]);
    assert_eq!(done_in(&mut walker, 2), 5);
    enter(&mut walker, &["one more"]);
    assert_eq!(walker.status().done.len(), 6);
}

#[test]
fn a_task_shows_what_was_typed_for_it_and_not_for_an_earlier_task() {
    let mut walker = before_next();
    walker.session.open_step(3, &walker.lab);
    walker.run(0, &format!("{CONSUME} --from-beginning"), 5000);
    walker.status();
    walker.run(1, CONSUME, 5000);
    assert_eq!(walker.status().texts, [(7, CONSUME.to_owned())]);
}
