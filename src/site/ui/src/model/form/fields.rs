//! The fields of each form.

use crate::messages::msg;

/// What a form's command does.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum FormKind {
    Topic,
    Partitions,
    TopicSettings,
    Deletion,
    Producer,
    Consumer,
    ConsoleConsumer,
    Offsets,
    Lag,
    /// Any command, as text.
    Text,
}

/// How a field's value appears in the command.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Slot {
    /// After this option.
    Option(&'static str),
    /// As the value of this Kafka setting.
    Setting(&'static str),
    /// By itself.
    Word,
}

/// How a value is entered.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Control {
    /// A name that is required.
    Name,
    Text,
    /// One of the cluster's topics.
    Topic,
    /// A whole number from this one up.
    Number(u32),
    /// One of these values, each with its label.
    Choice(&'static [(&'static str, &'static str)]),
}

/// An input of a form.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Field {
    pub label: &'static str,
    pub slot: Slot,
    pub control: Control,
}

const fn option(label: &'static str, name: &'static str, control: Control) -> Field {
    Field { label, slot: Slot::Option(name), control }
}

const fn setting(label: &'static str, name: &'static str, control: Control) -> Field {
    Field { label, slot: Slot::Setting(name), control }
}

const fn word(label: &'static str, choices: &'static [(&'static str, &'static str)]) -> Field {
    Field { label, slot: Slot::Word, control: Control::Choice(choices) }
}

const DEFAULT: (&str, &str) = ("", msg!(form_default));
const SWITCH: Control = Control::Choice(&[DEFAULT, ("true", "true"), ("false", "false")]);
const TOPIC: Field = option(msg!(form_topic), "--topic", Control::Topic);
const GROUP: Field = option(msg!(form_group), "--group", Control::Name);
const PARTITIONS: Field = option(msg!(form_partitions), "--partitions", Control::Number(1));
const NAME: Field = setting(msg!(form_name), "client.id", Control::Text);
const MIN_ISR: Field = setting(msg!(form_min_isr), "min.insync.replicas", Control::Number(1));
const RETENTION: Field = setting(msg!(form_retention), "retention.ms", Control::Text);
const UNCLEAN: Field = setting(msg!(form_unclean), "unclean.leader.election.enable", SWITCH);
const RESET: Field = setting(
    msg!(form_reset),
    "auto.offset.reset",
    Control::Choice(&[DEFAULT, ("earliest", "earliest"), ("latest", "latest")]),
);
const ACKS: Control =
    Control::Choice(&[DEFAULT, ("all", msg!(form_acks_all)), ("1", msg!(form_acks_one)), ("0", msg!(form_acks_zero))]);
const KEYS: Control = Control::Choice(&[
    ("cycle:100", msg!(form_keys_even)),
    ("skewed:100", msg!(form_keys_skewed)),
    ("none", msg!(form_keys_none)),
]);
const COMMIT: Control = Control::Choice(&[
    ("auto", msg!(form_commit_auto)),
    ("before", msg!(form_commit_before)),
    ("after", msg!(form_commit_after)),
    ("each", msg!(form_commit_each)),
    ("never", msg!(form_commit_never)),
]);
const ISOLATION: Control =
    Control::Choice(&[DEFAULT, ("read_committed", "read_committed"), ("read_uncommitted", "read_uncommitted")]);

const NEW_TOPIC: &[Field] = &[
    option(msg!(form_name), "--topic", Control::Name),
    PARTITIONS,
    option(msg!(form_replicas), "--replication-factor", Control::Number(1)),
    MIN_ISR,
];
const PRODUCER: &[Field] = &[
    TOPIC,
    option(msg!(form_rate), "--rate", Control::Number(0)),
    option(msg!(form_count), "--count", Control::Number(1)),
    option(msg!(form_keys), "--keys", KEYS),
    setting(msg!(form_acks), "acks", ACKS),
    NAME,
];
const CONSUMER: &[Field] = &[
    TOPIC,
    GROUP,
    option(msg!(form_work), "--work-ms", Control::Number(0)),
    option(msg!(form_commit), "--commit", COMMIT),
    word(msg!(form_repeats), &[("", msg!(form_repeats_processed)), ("--idempotent", msg!(form_repeats_ignored))]),
    RESET,
    NAME,
];
const CONSOLE_CONSUMER: &[Field] = &[
    TOPIC,
    option(msg!(form_group), "--group", Control::Text),
    setting(msg!(form_auto_commit), "enable.auto.commit", SWITCH),
    option(msg!(form_isolation), "--isolation-level", ISOLATION),
];
const OFFSETS: &[Field] = &[
    TOPIC,
    word(msg!(form_move), &[("--to-earliest", msg!(form_to_earliest)), ("--to-latest", msg!(form_to_latest))]),
];
const LAG: &[Field] = &[word(
    msg!(form_lag),
    &[
        ("100ms", "100 ms"),
        ("500ms", "500 ms"),
        ("1s", "1 s"),
        ("2s", "2 s"),
        ("10s", "10 s"),
        ("0", msg!(form_lag_none)),
    ],
)];
const TEXT: &[Field] = &[Field { label: msg!(form_command), slot: Slot::Word, control: Control::Text }];

impl FormKind {
    pub(super) fn of(words: &[String]) -> Option<FormKind> {
        let has = |option: &str| words.iter().any(|word| word.split('=').next() == Some(option));
        match ottla_lesson_format::tool(words.first()?) {
            "kafka-topics" if has("--create") => Some(FormKind::Topic),
            "kafka-topics" if has("--alter") => Some(FormKind::Partitions),
            "kafka-configs" if has("--alter") && has("--topic") && !has("--add-config") && !has("--delete-config") => {
                Some(FormKind::TopicSettings)
            }
            "kafka-consumer-groups" if has("--to-earliest") || has("--to-latest") => Some(FormKind::Offsets),
            "kafka-console-consumer" if has("--topic") => Some(FormKind::ConsoleConsumer),
            "order-producer" => Some(FormKind::Producer),
            "order-processor" => Some(FormKind::Consumer),
            _ => None,
        }
    }

    pub(crate) fn fields(self) -> &'static [Field] {
        match self {
            FormKind::Topic => NEW_TOPIC,
            FormKind::Partitions => &[PARTITIONS],
            FormKind::TopicSettings => &[MIN_ISR, RETENTION, UNCLEAN],
            FormKind::Deletion => &[],
            FormKind::Producer => PRODUCER,
            FormKind::Consumer => CONSUMER,
            FormKind::ConsoleConsumer => CONSOLE_CONSUMER,
            FormKind::Offsets => OFFSETS,
            FormKind::Lag => LAG,
            FormKind::Text => TEXT,
        }
    }

    /// The options that take a Kafka setting. A command gets the first, unless it already has another.
    pub(super) fn setting_options(self) -> &'static [&'static str] {
        match self {
            FormKind::Topic => &["--config"],
            FormKind::TopicSettings => &["--add-config"],
            FormKind::Producer | FormKind::Consumer => &["--property"],
            // Every version has the first.
            FormKind::ConsoleConsumer => &["--consumer-property", "--command-property"],
            _ => &[],
        }
    }
}
