//! What the reference says of each tool beyond its options: a sentence or two, examples, kin. Serves the reference; invariant: each example
//! runs on a cluster with a topic `orders` and a group `billing`.

use crate::messages::msg;

/// A command line and what it does.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Example {
    /// What it does.
    pub does: &'static str,
    /// The command line.
    pub line: &'static str,
}

/// What there is to say of a tool.
#[derive(Clone, Copy, Debug)]
pub struct Text {
    /// The tool, without `.sh`.
    pub name: &'static str,
    /// A sentence or two.
    pub about: &'static str,
    /// Examples.
    pub examples: &'static [Example],
    /// Tools that belong near it.
    pub see: &'static [&'static str],
}

const fn run(line: &'static str, does: &'static str) -> Example {
    Example { does, line }
}

/// Of each tool, by name.
pub const TEXTS: &[Text] = &[
    Text {
        name: "kafka-acls",
        about: msg!(manual_kafka_acls_about),
        examples: &[run("kafka-acls.sh --help", msg!(manual_kafka_acls_example))],
        see: &["kafka-configs"],
    },
    Text {
        name: "kafka-broker-api-versions",
        about: msg!(manual_kafka_broker_api_versions_about),
        examples: &[run(
            "kafka-broker-api-versions.sh --bootstrap-server localhost:9092 | grep Produce",
            msg!(manual_kafka_broker_api_versions_example),
        )],
        see: &["kafka-features"],
    },
    Text {
        name: "kafka-client-metrics",
        about: msg!(manual_kafka_client_metrics_about),
        examples: &[
            run(
                "kafka-client-metrics.sh --bootstrap-server localhost:9092 --alter --name all --metrics org.apache.kafka.producer. --interval 30000",
                msg!(manual_kafka_client_metrics_example),
            ),
            run(
                "kafka-client-metrics.sh --bootstrap-server localhost:9092 --describe",
                msg!(manual_kafka_client_metrics_example_2),
            ),
        ],
        see: &["kafka-configs"],
    },
    Text {
        name: "kafka-cluster",
        about: msg!(manual_kafka_cluster_about),
        examples: &[
            run("kafka-cluster.sh cluster-id --bootstrap-server localhost:9092", msg!(manual_kafka_cluster_example)),
            run(
                "kafka-cluster.sh list-endpoints --bootstrap-server localhost:9092 --include-fenced-brokers",
                msg!(manual_kafka_cluster_example_2),
            ),
        ],
        see: &["kafka-metadata-quorum", "kafka-broker-api-versions"],
    },
    Text {
        name: "kafka-configs",
        about: msg!(manual_kafka_configs_about),
        examples: &[
            run(
                "kafka-configs.sh --bootstrap-server localhost:9092 --alter --topic orders --add-config retention.ms=3600000",
                msg!(manual_kafka_configs_example),
            ),
            run(
                "kafka-configs.sh --bootstrap-server localhost:9092 --describe --topic orders",
                msg!(manual_kafka_configs_example_2),
            ),
            run(
                "kafka-configs.sh --bootstrap-server localhost:9092 --describe --broker 1 --all",
                msg!(manual_kafka_configs_example_3),
            ),
            run(
                "kafka-configs.sh --bootstrap-server localhost:9092 --alter --client-defaults --add-config producer_byte_rate=100000",
                msg!(manual_kafka_configs_example_4),
            ),
        ],
        see: &["kafka-topics", "kafka-features"],
    },
    Text {
        name: "kafka-console-consumer",
        about: msg!(manual_kafka_console_consumer_about),
        examples: &[
            run(
                "kafka-console-consumer.sh --bootstrap-server localhost:9092 --topic orders --from-beginning --max-messages 5",
                msg!(manual_kafka_console_consumer_example),
            ),
            run(
                "kafka-console-consumer.sh --bootstrap-server localhost:9092 --topic orders --partition 0 --offset 2 --max-messages 1 --formatter-property print.offset=true --formatter-property print.key=true",
                msg!(manual_kafka_console_consumer_example_2),
            ),
        ],
        see: &["kafka-console-producer", "kafka-consumer-groups", "kcat"],
    },
    Text {
        name: "kafka-console-producer",
        about: msg!(manual_kafka_console_producer_about),
        examples: &[
            run(
                "echo hello | kafka-console-producer.sh --bootstrap-server localhost:9092 --topic orders",
                msg!(manual_kafka_console_producer_example),
            ),
            run(
                "echo 'ada:one coffee' | kafka-console-producer.sh --bootstrap-server localhost:9092 --topic orders --reader-property parse.key=true --reader-property key.separator=:",
                msg!(manual_kafka_console_producer_example_2),
            ),
        ],
        see: &["kafka-console-consumer", "kcat"],
    },
    Text {
        name: "kafka-console-share-consumer",
        about: msg!(manual_kafka_console_share_consumer_about),
        examples: &[run(
            "kafka-console-share-consumer.sh --bootstrap-server localhost:9092 --topic orders --group packers --timeout-ms 2000",
            msg!(manual_kafka_console_share_consumer_example),
        )],
        see: &["kafka-share-groups", "kafka-console-consumer"],
    },
    Text {
        name: "kafka-consumer-groups",
        about: msg!(manual_kafka_consumer_groups_about),
        examples: &[
            run(
                "kafka-consumer-groups.sh --bootstrap-server localhost:9092 --list",
                msg!(manual_kafka_consumer_groups_example),
            ),
            run(
                "kafka-consumer-groups.sh --bootstrap-server localhost:9092 --describe --group billing",
                msg!(manual_kafka_consumer_groups_example_2),
            ),
            run(
                "kafka-consumer-groups.sh --bootstrap-server localhost:9092 --group billing --topic orders --reset-offsets --to-earliest --dry-run",
                msg!(manual_kafka_consumer_groups_example_3),
            ),
        ],
        see: &["kafka-groups", "kafka-get-offsets", "kafka-share-groups"],
    },
    Text {
        name: "kafka-consumer-perf-test",
        about: msg!(manual_kafka_consumer_perf_test_about),
        examples: &[run(
            "kafka-consumer-perf-test.sh --bootstrap-server localhost:9092 --topic orders --num-records 5",
            msg!(manual_kafka_consumer_perf_test_example),
        )],
        see: &["kafka-producer-perf-test"],
    },
    Text {
        name: "kafka-delete-records",
        about: msg!(manual_kafka_delete_records_about),
        examples: &[run(
            "echo '{\"version\":1,\"partitions\":[{\"topic\":\"orders\",\"partition\":0,\"offset\":1}]}' > before.json; kafka-delete-records.sh --bootstrap-server localhost:9092 --offset-json-file before.json",
            msg!(manual_kafka_delete_records_example),
        )],
        see: &["kafka-get-offsets", "kafka-configs"],
    },
    Text {
        name: "kafka-dump-log",
        about: msg!(manual_kafka_dump_log_about),
        examples: &[run(
            "kafka-dump-log.sh --files ../node-1/orders-0/00000000000000000000.log --print-data-log",
            msg!(manual_kafka_dump_log_example),
        )],
        see: &["kafka-log-dirs", "kafka-get-offsets"],
    },
    Text {
        name: "kafka-e2e-latency",
        about: msg!(manual_kafka_e2e_latency_about),
        examples: &[run(
            "kafka-e2e-latency.sh --bootstrap-server localhost:9092 --topic latency --num-records 100 --producer-acks all --record-size 100",
            msg!(manual_kafka_e2e_latency_example),
        )],
        see: &["kafka-producer-perf-test", "kafka-consumer-perf-test"],
    },
    Text {
        name: "kafka-features",
        about: msg!(manual_kafka_features_about),
        examples: &[
            run("kafka-features.sh --bootstrap-server localhost:9092 describe", msg!(manual_kafka_features_example)),
            run("kafka-features.sh version-mapping --release-version 4.0-IV3", msg!(manual_kafka_features_example_2)),
        ],
        see: &["kafka-broker-api-versions", "kafka-storage"],
    },
    Text {
        name: "kafka-get-offsets",
        about: msg!(manual_kafka_get_offsets_about),
        examples: &[
            run(
                "kafka-get-offsets.sh --bootstrap-server localhost:9092 --topic orders",
                msg!(manual_kafka_get_offsets_example),
            ),
            run(
                "kafka-get-offsets.sh --bootstrap-server localhost:9092 --topic orders --time earliest",
                msg!(manual_kafka_get_offsets_example_2),
            ),
        ],
        see: &["kafka-consumer-groups", "kafka-delete-records"],
    },
    Text {
        name: "kafka-groups",
        about: msg!(manual_kafka_groups_about),
        examples: &[run("kafka-groups.sh --bootstrap-server localhost:9092 --list", msg!(manual_kafka_groups_example))],
        see: &["kafka-consumer-groups", "kafka-share-groups"],
    },
    Text {
        name: "kafka-leader-election",
        about: msg!(manual_kafka_leader_election_about),
        examples: &[run(
            "kafka-leader-election.sh --bootstrap-server localhost:9092 --election-type preferred --all-topic-partitions",
            msg!(manual_kafka_leader_election_example),
        )],
        see: &["kafka-topics", "kafka-reassign-partitions"],
    },
    Text {
        name: "kafka-log-dirs",
        about: msg!(manual_kafka_log_dirs_about),
        examples: &[run(
            "kafka-log-dirs.sh --bootstrap-server localhost:9092 --describe --topic-list orders",
            msg!(manual_kafka_log_dirs_example),
        )],
        see: &["kafka-dump-log", "kafka-reassign-partitions"],
    },
    Text {
        name: "kafka-metadata-quorum",
        about: msg!(manual_kafka_metadata_quorum_about),
        examples: &[
            run(
                "kafka-metadata-quorum.sh --bootstrap-server localhost:9092 describe --status",
                msg!(manual_kafka_metadata_quorum_example),
            ),
            run(
                "kafka-metadata-quorum.sh --bootstrap-server localhost:9092 describe --replication --human-readable",
                msg!(manual_kafka_metadata_quorum_example_2),
            ),
        ],
        see: &["kafka-cluster"],
    },
    Text {
        name: "kafka-producer-perf-test",
        about: msg!(manual_kafka_producer_perf_test_about),
        examples: &[run(
            "kafka-producer-perf-test.sh --bootstrap-server localhost:9092 --topic orders --num-records 1000 --record-size 100 --throughput 500",
            msg!(manual_kafka_producer_perf_test_example),
        )],
        see: &["kafka-consumer-perf-test"],
    },
    Text {
        name: "kafka-reassign-partitions",
        about: msg!(manual_kafka_reassign_partitions_about),
        examples: &[
            run(
                "echo '{\"version\":1,\"topics\":[{\"topic\":\"orders\"}]}' > topics.json; kafka-reassign-partitions.sh --bootstrap-server localhost:9092 --topics-to-move-json-file topics.json --broker-list 1,2,3 --generate",
                msg!(manual_kafka_reassign_partitions_example),
            ),
            run(
                "kafka-reassign-partitions.sh --bootstrap-server localhost:9092 --list",
                msg!(manual_kafka_reassign_partitions_example_2),
            ),
        ],
        see: &["kafka-topics", "kafka-leader-election"],
    },
    Text {
        name: "kafka-run-class",
        about: msg!(manual_kafka_run_class_about),
        examples: &[run(
            "kafka-run-class.sh org.apache.kafka.tools.GetOffsetShell --bootstrap-server localhost:9092 --topic orders",
            msg!(manual_kafka_run_class_example),
        )],
        see: &["kafka-get-offsets"],
    },
    Text {
        name: "kafka-server-start",
        about: msg!(manual_kafka_server_start_about),
        examples: &[run(
            "kafka-server-stop.sh --node-id=1; sleep 10; kafka-server-start.sh -daemon config/server.properties",
            msg!(manual_kafka_server_start_example),
        )],
        see: &["kafka-server-stop", "kafka-storage"],
    },
    Text {
        name: "kafka-server-stop",
        about: msg!(manual_kafka_server_stop_about),
        examples: &[run("kafka-server-stop.sh --node-id=2", msg!(manual_kafka_server_stop_example))],
        see: &["kafka-server-start"],
    },
    Text {
        name: "kafka-share-groups",
        about: msg!(manual_kafka_share_groups_about),
        examples: &[run(
            "kafka-share-groups.sh --bootstrap-server localhost:9092 --list",
            msg!(manual_kafka_share_groups_example),
        )],
        see: &["kafka-console-share-consumer", "kafka-groups"],
    },
    Text {
        name: "kafka-storage",
        about: msg!(manual_kafka_storage_about),
        examples: &[run("kafka-storage.sh random-uuid", msg!(manual_kafka_storage_example))],
        see: &["kafka-features"],
    },
    Text {
        name: "kafka-streams-groups",
        about: msg!(manual_kafka_streams_groups_about),
        examples: &[run(
            "kafka-streams-groups.sh --bootstrap-server localhost:9092 --list",
            msg!(manual_kafka_streams_groups_example),
        )],
        see: &["kafka-groups"],
    },
    Text {
        name: "kafka-topics",
        about: msg!(manual_kafka_topics_about),
        examples: &[
            run(
                "kafka-topics.sh --bootstrap-server localhost:9092 --create --topic payments --partitions 3 --replication-factor 3",
                msg!(manual_kafka_topics_example),
            ),
            run(
                "kafka-topics.sh --bootstrap-server localhost:9092 --describe --topic orders",
                msg!(manual_kafka_topics_example_2),
            ),
            run(
                "kafka-topics.sh --bootstrap-server localhost:9092 --describe --under-replicated-partitions",
                msg!(manual_kafka_topics_example_3),
            ),
        ],
        see: &["kafka-configs", "kafka-reassign-partitions", "kafka-get-offsets"],
    },
    Text {
        name: "kafka-transactions",
        about: msg!(manual_kafka_transactions_about),
        examples: &[run(
            "kafka-transactions.sh --bootstrap-server localhost:9092 list",
            msg!(manual_kafka_transactions_example),
        )],
        see: &["kafka-producer-perf-test"],
    },
    Text {
        name: "kafka-verifiable-consumer",
        about: msg!(manual_kafka_verifiable_consumer_about),
        examples: &[run(
            "kafka-verifiable-consumer.sh --bootstrap-server localhost:9092 --topic orders --group-id checkers --max-messages 3",
            msg!(manual_kafka_verifiable_consumer_example),
        )],
        see: &["kafka-verifiable-producer"],
    },
    Text {
        name: "kafka-verifiable-producer",
        about: msg!(manual_kafka_verifiable_producer_about),
        examples: &[run(
            "kafka-verifiable-producer.sh --bootstrap-server localhost:9092 --topic orders --max-messages 3",
            msg!(manual_kafka_verifiable_producer_example),
        )],
        see: &["kafka-verifiable-consumer"],
    },
    Text {
        name: "kcat",
        about: msg!(manual_kcat_about),
        examples: &[
            run("kcat -b localhost:9092 -L -t orders", msg!(manual_kcat_example)),
            run(
                "kcat -b localhost:9092 -C -t orders -o beginning -e -f '%p/%o %k: %s\\n'",
                msg!(manual_kcat_example_2),
            ),
            run("echo 'ada:tea' | kcat -b localhost:9092 -P -t orders -K :", msg!(manual_kcat_example_3)),
        ],
        see: &["kafka-console-producer", "kafka-console-consumer"],
    },
];
