//! The table: one row for each cause.

use crate::{
    Change, Client,
    Client::{Java, Librdkafka, Spring},
    Fix, Practice,
    Practice::{CommitAfterWork, Idempotent, MoreConsumers, RetryForever, ThreeReplicas},
    Scope,
    Scope::{Broker, Consumer, Producer, Topic},
    Value,
    Value::{Higher, Is, Lower, Unset},
    messages::msg,
};
use serde::{Deserialize, Serialize};

const fn change(scope: Scope, name: &'static str, value: Value) -> Change {
    Change { scope, name, value }
}

const ALL_ACKS: Change = change(Producer, "acks", Is("all"));
const TWO_IN_SYNC: Change = change(Topic, "min.insync.replicas", Is("2"));
const DEFAULT_RETRIES: Change = change(Producer, "retries", Unset);

const ACKS_ALL: &[Change] = &[ALL_ACKS];
const DURABLE: &[Change] = &[ALL_ACKS, TWO_IN_SYNC];
const CLEAN_ELECTION: &[Change] =
    &[ALL_ACKS, change(Topic, "unclean.leader.election.enable", Is("false")), TWO_IN_SYNC];
const IDEMPOTENCE: &[Change] = &[
    ALL_ACKS,
    change(Producer, "enable.idempotence", Is("true")),
    DEFAULT_RETRIES,
    change(Producer, "max.in.flight.requests.per.connection", Unset),
];
const PATIENT_PRODUCER: &[Change] = &[change(Producer, "delivery.timeout.ms", Higher), DEFAULT_RETRIES];
const LONGER_TRANSACTIONS: &[Change] = &[change(Producer, "transaction.timeout.ms", Higher)];
const LARGER_REQUESTS: &[Change] = &[change(Producer, "max.request.size", Higher)];
const LARGER_MESSAGES: &[Change] = &[change(Producer, "message.max.bytes", Higher)];
const LARGER_BUFFER: &[Change] = &[change(Producer, "buffer.memory", Higher)];
const LONGER_QUEUE: &[Change] = &[change(Producer, "queue.buffering.max.messages", Higher)];
const JAVA_PARTITIONER: &[Change] = &[change(Producer, "partitioner", Is("murmur2_random"))];
const EARLIEST: &[Change] = &[change(Consumer, "auto.offset.reset", Is("earliest"))];
const STORE_AFTER_WORK: &[Change] = &[change(Consumer, "enable.auto.offset.store", Is("false"))];
const SHORTER_POLLS: &[Change] = &[change(Consumer, "max.poll.records", Lower)];
const LONGER_POLL_INTERVAL: &[Change] = &[change(Consumer, "max.poll.interval.ms", Higher)];
const READ_COMMITTED: &[Change] = &[change(Consumer, "isolation.level", Is("read_committed"))];
const DEFAULT_SESSION: &[Change] = &[change(Consumer, "session.timeout.ms", Unset)];
const FRESHER_METADATA: &[Change] = &[change(Consumer, "metadata.max.age.ms", Lower)];
const FASTER_REFRESH: &[Change] = &[change(Consumer, "topic.metadata.refresh.interval.ms", Lower)];
const ROUND_ROBIN: &[Change] = &[change(Consumer, "partition.assignment.strategy", Is("roundrobin"))];
const ROUND_ROBIN_CLASS: &[Change] =
    &[change(Consumer, "partition.assignment.strategy", Is("org.apache.kafka.clients.consumer.RoundRobinAssignor"))];
const LONGER_RETENTION: &[Change] = &[change(Topic, "retention.ms", Higher)];
const LARGER_RETENTION: &[Change] = &[change(Topic, "retention.bytes", Higher)];
const APPEND_TIME: &[Change] = &[change(Topic, "message.timestamp.type", Is("LogAppendTime"))];
const NO_COMPACTION: &[Change] = &[change(Topic, "cleanup.policy", Is("delete"))];
const LARGER_BATCHES: &[Change] = &[change(Topic, "max.message.bytes", Higher)];
const LONGER_OFFSET_RETENTION: &[Change] = &[change(Broker, "offsets.retention.minutes", Higher)];

const fn set(changes: &'static [Change], words: &'static str) -> Fix {
    Fix { changes, words, practice: None }
}

const fn words(words: &'static str) -> Fix {
    set(&[], words)
}

impl Fix {
    const fn with(self, practice: Practice) -> Fix {
        Fix { practice: Some(practice), ..self }
    }
}

/// A row has a name, a sentence, a lesson, and the fixes by client. A client without a fix cannot meet the cause, or needs none.
macro_rules! table {
    ($($name:ident, $sentence:ident, $lesson:literal $(, $clients:pat => $fix:expr)*;)*) => {
        /// A cause of a lost, repeated, refused or waiting record, or of a blocked client.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
        #[allow(missing_docs, reason = "each has its sentence")]
        pub enum Diagnosis { $($name),* }

        impl Diagnosis {
            /// All of them.
            pub const ALL: &[Diagnosis] = &[$(Diagnosis::$name),*];

            /// What happened, in words that hold for every run.
            pub fn sentence(self) -> &'static str {
                match self { $(Diagnosis::$name => msg!($sentence)),* }
            }

            /// The ID of the lesson about it.
            pub fn lesson(self) -> Option<&'static str> {
                Some(match self { $(Diagnosis::$name => $lesson),* }).filter(|id| !id.is_empty())
            }

            /// What helps against it with a client.
            pub fn fix(self, client: Client) -> Fix {
                match (self, client) {
                    $($((Diagnosis::$name, $clients) => $fix,)*)*
                    _ => Fix::default(),
                }
            }
        }
    };
}

impl Diagnosis {
    /// The fix for a client, as sentences. It is empty if there is none.
    pub fn advice(self, client: Client) -> String {
        self.fix(client).describe(client)
    }
}

table! {
    Unknown, unknown, "";
    Normal, normal, "";

    // Records that no log has
    AcksOne, acks_one, "acks", _ => set(DURABLE, msg!(fix_durable)).with(ThreeReplicas);
    AcksZero, acks_zero, "acks", _ => set(ACKS_ALL, msg!(fix_acks_zero));
    SilentRejection, silent_rejection, "record-too-large", _ => set(ACKS_ALL, msg!(fix_silent_rejection));
    StaleLeader, stale_leader, "acks", _ => set(DURABLE, msg!(fix_durable)).with(ThreeReplicas);
    UncleanElection, unclean_election, "unclean",
        _ => set(CLEAN_ELECTION, msg!(fix_unclean_election)).with(ThreeReplicas);
    Unflushed, unflushed, "min-isr", _ => set(DURABLE, msg!(fix_unflushed)).with(ThreeReplicas);
    ProducerExited, producer_exited, "python-producer", _ => words(msg!(fix_producer_exited));

    // Records that a group skipped
    StartedAtEnd, started_at_end, "reset-policy", _ => set(EARLIEST, msg!(fix_started_at_end));
    NewPartition, new_partition, "more-partitions", _ => set(EARLIEST, msg!(fix_new_partition));
    NeverCommitted, never_committed, "reset-policy", _ => set(EARLIEST, msg!(fix_never_committed));
    NewGroupId, new_group_id, "committed", _ => words(msg!(fix_new_group_id));
    OffsetsExpired, offsets_expired, "offsets-topic", _ => set(LONGER_OFFSET_RETENTION, msg!(fix_offsets_expired));
    OutOfRange, out_of_range, "reset-policy", _ => set(EARLIEST, msg!(fix_out_of_range));
    OffsetsReset, offsets_reset, "replay", _ => words(msg!(fix_offsets_reset));
    Seek, seek, "offsets";
    CommittedEarly, committed_early, "at-most-once", _ => words(msg!(fix_committed_early)).with(CommitAfterWork);
    StoredEarly, stored_early, "python-offsets", Librdkafka => set(STORE_AFTER_WORK, msg!(fix_store_after_work));
    FailedAfterCommit, failed_after_commit, "python-offsets",
        Librdkafka => set(STORE_AFTER_WORK, msg!(fix_store_after_work)),
        _ => words(msg!(fix_committed_early));
    PassedOver, passed_over, "python-dead-letters", _ => words(msg!(fix_passed_over));
    RetentionTime, retention_time, "retention", _ => set(LONGER_RETENTION, msg!(fix_retention_time));
    RetentionSize, retention_size, "retention", _ => set(LARGER_RETENTION, msg!(fix_retention_size));
    DeletedOnRequest, deleted_on_request, "count-and-purge";
    TopicDeleted, topic_deleted, "count-and-purge", _ => words(msg!(fix_topic_deleted));
    TopicRecreated, topic_recreated, "count-and-purge", _ => words(msg!(fix_topic_recreated));
    OldTimestamps, old_timestamps, "timestamps", _ => set(APPEND_TIME, msg!(fix_old_timestamps));
    Compacted, compacted, "compaction", _ => set(NO_COMPACTION, msg!(fix_compacted));
    SkippedAsMalformed, skipped_as_malformed, "dead-letters", _ => words(msg!(fix_skipped_as_malformed));
    AttemptsExhausted, attempts_exhausted, "dead-letters", _ => words(msg!(fix_attempts_exhausted)).with(RetryForever);

    // Repeated and reordered records
    ProducerRetry, producer_retry, "idempotence", _ => set(IDEMPOTENCE, msg!(fix_producer_retry));
    ResentAfterLoss, resent_after_loss, "idempotent-consumer", _ => words(msg!(fix_resent_after_loss)).with(Idempotent);
    Reordered, reordered, "retries", _ => set(IDEMPOTENCE, msg!(fix_reordered));
    CrashBeforeCommit, crash_before_commit, "at-least-once", _ => words(msg!(fix_crash_before_commit)).with(Idempotent);
    NotCommitted, not_committed, "committed",
        Spring => set(SHORTER_POLLS, msg!(fix_not_committed_spring)),
        Librdkafka => words(msg!(fix_not_committed_librdkafka)),
        _ => words(msg!(fix_not_committed));
    CommitLost, commit_lost, "offsets-topic", _ => words(msg!(fix_commit_lost)).with(Idempotent);
    RevokedBeforeCommit, revoked_before_commit, "rebalance",
        _ => words(msg!(fix_revoked_before_commit)).with(Idempotent);
    PollTimeout, poll_timeout, "slow-poll",
        Librdkafka => set(LONGER_POLL_INTERVAL, msg!(fix_poll_timeout_librdkafka)),
        _ => set(SHORTER_POLLS, msg!(fix_poll_timeout));
    SessionTimeout, session_timeout, "heartbeats", _ => words(msg!(fix_session_timeout)).with(Idempotent);
    ResetToStart, reset_to_start, "reset-policy", _ => words(msg!(fix_reset_to_start)).with(Idempotent);
    CommittedOneShort, committed_one_short, "python-commit", _ => words(msg!(fix_committed_one_short));
    ManualAssignment, manual_assignment, "groups", _ => words(msg!(fix_manual_assignment));
    AbortedOffsets, aborted_offsets, "transactions", _ => words(msg!(fix_aborted_offsets));
    ServiceRetry, service_retry, "idempotent-consumer", _ => words(msg!(fix_service_retry)).with(Idempotent);
    SplitKey, split_key, "keys", Librdkafka => set(JAVA_PARTITIONER, msg!(fix_split_key));

    // Transactions
    TransactionAborted, transaction_aborted, "transactions";
    ReadAborted, read_aborted, "isolation", _ => set(READ_COMMITTED, "");
    Fenced, fenced, "fencing", _ => words(msg!(fix_fenced));
    TransactionTimeout, transaction_timeout, "transactions",
        _ => set(LONGER_TRANSACTIONS, msg!(fix_transaction_timeout));
    OpenTransaction, open_transaction, "isolation", _ => words(msg!(fix_open_transaction));
    UnstableOffsets, unstable_offsets, "transactions", _ => words(msg!(fix_open_transaction));
    TransactionMarker, transaction_marker, "transactions", _ => words(msg!(fix_transaction_marker));

    // Refused records
    RequestTooLarge, request_too_large, "record-too-large",
        Librdkafka => set(LARGER_MESSAGES, msg!(fix_request_too_large)),
        _ => set(LARGER_REQUESTS, msg!(fix_request_too_large));
    LargerThanBuffer, larger_than_buffer, "back-pressure", Java | Spring => set(LARGER_BUFFER, "");
    RecordTooLarge, record_too_large, "record-too-large", _ => set(LARGER_BATCHES, msg!(fix_record_too_large));
    KeyRequired, key_required, "compaction", _ => words(msg!(fix_key_required));
    UnknownTopic, unknown_topic, "unknown-topic", _ => words(msg!(fix_unknown_topic));
    UnknownPartition, unknown_partition, "partitions", _ => words(msg!(fix_unknown_partition));
    UnservedReports, unserved_reports, "python-delivery", _ => words(msg!(fix_unserved_reports));
    BufferFull, buffer_full, "back-pressure",
        Java | Spring => set(LARGER_BUFFER, msg!(fix_buffer_full)),
        Librdkafka => set(LONGER_QUEUE, msg!(fix_buffer_full));
    DeliveryTimeout, delivery_timeout, "retries", _ => set(PATIENT_PRODUCER, msg!(fix_delivery_timeout));
    Denied, denied, "security-acls", _ => words(msg!(fix_denied));
    Injected, injected, "";

    // Brokers
    MinIsr, min_isr, "min-isr", _ => words(msg!(fix_min_isr));
    Leaderless, leaderless, "unclean", _ => words(msg!(fix_leaderless));
    BrokerUnreachable, broker_unreachable, "broker-dies", _ => words(msg!(fix_broker_unreachable));
    WrongAddress, wrong_address, "bootstrap", _ => words(msg!(fix_wrong_address));
    FollowerDown, follower_down, "isr", _ => words(msg!(fix_follower_down));
    FollowerStalled, follower_stalled, "isr", _ => words(msg!(fix_follower_stalled));
    DiskFailed, disk_failed, "broker-dies", _ => words(msg!(fix_disk_failed));
    Throttled, throttled, "quotas", _ => words(msg!(fix_throttled));
    NoCoordinator, no_coordinator, "offsets-topic", _ => words(msg!(fix_no_coordinator));
    NoOffsetsTopic, no_offsets_topic, "offsets-topic", _ => words(msg!(fix_no_offsets_topic));

    // Consumers that get no records
    NoConsumer, no_consumer, "groups", _ => words(msg!(fix_no_consumer));
    PoisonPill, poison_pill, "dead-letters", _ => words(msg!(fix_poison_pill));
    AwaitsSession, awaits_session, "heartbeats", _ => words(msg!(fix_awaits_session));
    AwaitsStaticMember, awaits_static_member, "static-members", _ => words(msg!(fix_awaits_static_member));
    Suspended, suspended, "", _ => words(msg!(fix_suspended));
    Rebalancing, rebalancing, "rebalance";
    InconsistentProtocol, inconsistent_protocol, "assignors",
        Librdkafka => words(msg!(fix_inconsistent_protocol_librdkafka)),
        _ => words(msg!(fix_inconsistent_protocol));
    InvalidSessionTimeout, invalid_session_timeout, "heartbeats",
        _ => set(DEFAULT_SESSION, msg!(fix_invalid_session_timeout));
    GroupFull, group_full, "groups", _ => words(msg!(fix_group_full));
    InstanceIdTaken, instance_id_taken, "static-members", _ => words(msg!(fix_instance_id_taken));
    Unassigned, unassigned, "more-partitions",
        Librdkafka => set(FASTER_REFRESH, msg!(fix_unassigned)),
        _ => set(FRESHER_METADATA, msg!(fix_unassigned));
    EpochOfDeletedTopic, epoch_of_deleted_topic, "count-and-purge", _ => words(msg!(fix_topic_recreated));
    NotSubscribed, not_subscribed, "python-consumer", _ => words(msg!(fix_not_subscribed));
    Paused, paused, "poll", _ => words(msg!(fix_paused));
    NotPolling, not_polling, "slow-poll", _ => words(msg!(fix_not_polling));
    ServiceDown, service_down, "lag", _ => words(msg!(fix_service_down));
    SpareMember, spare_member, "groups", _ => words(msg!(fix_spare_member));
    RangeAssignor, range_assignor, "assignors",
        Librdkafka => set(ROUND_ROBIN, msg!(fix_range_assignor)),
        Java | Spring => set(ROUND_ROBIN_CLASS, msg!(fix_range_assignor_java)),
        _ => words(msg!(fix_range_assignor));
    ResumedAtCommit, resumed_at_commit, "committed", _ => words(msg!(fix_resumed_at_commit));
    OtherMember, other_member, "groups", _ => words(msg!(fix_other_member));
    EmptyTopic, empty_topic, "auto-create", _ => words(msg!(fix_empty_topic));

    // Backlogs that nothing blocks
    Working, working, "lag";
    CatchingUp, catching_up, "lag";
    AfterOutage, after_outage, "lag";
    TooSlow, too_slow, "lag", _ => words(msg!(fix_too_slow)).with(MoreConsumers);
    HotPartition, hot_partition, "keys", _ => words(msg!(fix_hot_partition));

    // Mistakes in code that only the fault tests see
    IgnoredWriteError, ignored_write_error, "at-least-once", _ => words(msg!(fix_ignored_write_error));
    CommittedAtExit, committed_at_exit, "commits", _ => words(msg!(fix_committed_at_exit));
    SkippedAfterError, skipped_after_error, "dead-letters", _ => words(msg!(fix_skipped_after_error));
    SeenTooEarly, seen_too_early, "idempotent-consumer", _ => words(msg!(fix_seen_too_early));
    NoCommits, no_commits, "reset-policy", _ => set(EARLIEST, msg!(fix_no_commits));
    ResumedElsewhere, resumed_elsewhere, "committed", _ => words(msg!(fix_resumed_elsewhere));
    NotRedelivered, not_redelivered, "commits", _ => words(msg!(fix_not_redelivered));
    CommittedAfterAbort, committed_after_abort, "transactions", _ => words(msg!(fix_committed_after_abort));
    OffsetsOutsideTransaction, offsets_outside_transaction, "transactions",
        _ => words(msg!(fix_offsets_outside_transaction));
    ZombieCommit, zombie_commit, "fencing", _ => words(msg!(fix_zombie_commit));
    ReadUnstableOffset, read_unstable_offset, "transactions", _ => words(msg!(fix_read_unstable_offset));
    SentAgain, sent_again, "idempotent-consumer", _ => words(msg!(fix_sent_again));
    AnsweredEarly, answered_early, "acks", _ => words(msg!(fix_answered_early));
    DualWrite, dual_write, "acks", _ => words(msg!(fix_dual_write));
    StateLost, state_lost, "at-least-once", _ => words(msg!(fix_state_lost));
    CountedAgain, counted_again, "transactions", _ => words(msg!(fix_counted_again));
}
