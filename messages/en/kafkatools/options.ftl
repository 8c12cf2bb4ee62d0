option-bootstrap-required = REQUIRED: The bootstrap servers, as HOST1:PORT1,HOST2:PORT2.
option-admin-config = A properties file with the admin client's configuration.
option-help = Print usage information.
option-version = Display Kafka version.
client-metrics-alter = Create or change a client metrics subscription.
client-metrics-delete = Delete a subscription.
client-metrics-describe = Show the configuration of subscriptions.
client-metrics-generate-name = With --alter: generate a random name for the subscription.
client-metrics-interval =
    The push interval, in milliseconds.
    An empty value resets it to the default.
client-metrics-list = List the subscriptions.
client-metrics-metrics = The prefixes of the metric names to subscribe to.
client-metrics-name = The name of the subscription.
option-bootstrap = The bootstrap servers, as HOST1:PORT1,HOST2:PORT2.
option-bootstrap-controller = The controllers to connect to, instead of brokers.
option-old-command-config = (DEPRECATED) Use --command-config instead.
cluster-id = The broker ID.
cluster-include-fenced-brokers = Also list fenced brokers.
cluster-cluster-id = Show the cluster ID.
cluster-unregister = Unregister a broker that has been removed for good.
cluster-list-endpoints = List the endpoints of the brokers or controllers.
delete-records-offset-json-file =
    REQUIRED: A JSON file such as
    {"{"}"partitions":
    {" ["}{"{"}"topic": "foo", "partition": 1, "offset": 1{"}"}],
     "version":1
    {"}"}
    All records before the offset are deleted. Offset -1 means the high watermark.
groups-consumer = List only consumer groups.
groups-group-type = List only groups of this type: classic, consumer, share or streams.
groups-list = List the groups.
groups-protocol = List only groups with this protocol type.
groups-share = List only share groups.
groups-streams = List only streams groups.
log-dirs-broker-list = The brokers to query, such as 0,1,2. (default: )
log-dirs-describe = Describe the brokers' log directories and the replicas in them.
log-dirs-topic-list = The topics to query, such as a,b. (default: )
quorum-fixed = Ottla does not support adding or removing controllers. Only the describe command is available
quorum-status = Show the quorum leader and how far the followers lag.
quorum-replication = Show the replication state of each replica of the metadata log.
quorum-human-readable = With --replication: show elapsed times instead of timestamps.
option-dry-run = Show the change without applying it.
quorum-controller-id = The controller's node ID.
quorum-controller-directory-id = The ID of the controller's metadata directory.
quorum-describe = Describe the controller quorum.
quorum-add-controller = Add a controller to the quorum as a voter.
quorum-remove-controller = Remove a controller from the quorum's voters.
connect-daemon = Run in the background and write the output to a file in logs/.
server-daemon = Run in the background and write the output to logs/kafkaServer.out.
server-override = A property that overrides the one in the file. May be repeated.
server-node-id = Stop only the server with this node ID, such as --node-id=1.
server-process-role = Stop only servers with this role: broker, controller or broker,controller.
streams-groups-all-groups = Apply to all streams groups.
streams-groups-all-input-topics = Apply to all of the application's input topics.
streams-groups-delete = Delete streams groups.
streams-groups-delete-all-internal-topics = Delete all of the application's internal topics.
streams-groups-delete-internal-topic = Delete one internal topic.
option-delete-offsets = Delete a group's offsets for the given topics.
option-describe-group = Describe a group: its offsets and lag, its members, or its state.
option-reset-dry-run = With --reset-offsets: show the new offsets without applying them.
option-reset-execute = With --reset-offsets: apply the new offsets.
option-reset-export = With --reset-offsets: print the new offsets as CSV.
option-reset-from-file = Reset to the offsets in a CSV file.
streams-groups-group = The streams group ID.
streams-groups-input-topic = The input topic, optionally with partitions, such as `topic1:0,1,2`.
streams-groups-list = List the streams groups.
option-members = With --describe: show the group's members.
option-offsets = With --describe: show committed offsets, log end offsets and lag. This is the default.
streams-groups-reset-offsets = Reset a group's offsets. The application must be stopped.
streams-reset-application-id = REQUIRED: The application's application.id.
streams-reset-bootstrap-server = The brokers to connect to. (default: localhost:9092)
streams-reset-dry-run = Show the new offsets and the internal topics without changing them.
streams-reset-force = Remove the members of the application's consumer group instead of waiting for their sessions to expire. Stop all instances first.
streams-reset-from-file = Read the new offsets from a file with a TOPIC,PARTITION,OFFSET line for each input partition.
streams-reset-input-topics = The input topics, separated by commas. They are reset to the earliest offset unless another option selects a position.
streams-reset-intermediate-topics = [deprecated] The topics that the application both writes and reads, separated by commas. They are reset to the latest offset.
streams-reset-internal-topics = Delete only these internal topics, separated by commas.
option-shift-by = Shift each committed offset by this number. A negative number moves it back.
option-state =
    With --describe: show the group's state.
    With --list: show each group's state. A value such as stable,empty lists only the groups in those states.
option-timeout = The timeout for each request to the cluster, in milliseconds.
option-to-current = Reset to the current committed offset.
option-to-earliest = Reset to the earliest offset.
option-to-latest = Reset to the latest offset.
option-to-offset = Reset to the given offset.
option-verbose = With --describe: show additional columns.
acls-add = Add ACLs.
acls-allow-host = A host from which the --allow-principal principals have access, or * for any host.
acls-allow-principal = A principal to allow, as User:name. May be repeated.
acls-cluster = Apply to the cluster resource.
acls-consumer = With --add or --remove: the ACLs that a consumer needs.
acls-delegation-token = A delegation token. May be repeated.
acls-deny-host = A host from which the --deny-principal principals are denied access, or * for any host.
acls-deny-principal = A principal to deny, as User:name. May be repeated.
option-force = Do not prompt for confirmation.
acls-group = A group, or * for all groups. May be repeated.
acls-idempotent = With --producer: also the ACLs that an idempotent producer needs.
acls-list = List ACLs.
acls-operation = The operation to allow or deny, such as Read, Write, Create, Delete, Alter or Describe.
acls-principal = With --list: list only this principal's ACLs. May be repeated.
acls-producer = With --add or --remove: the ACLs that a producer needs.
acls-remove = Remove ACLs.
acls-resource-pattern-type = How resource names are matched.
acls-topic = A topic, or * for all topics. May be repeated.
acls-transactional-id = A transactional ID. May be repeated.
acls-user-principal = The user whose delegation tokens the ACLs apply to.
configs-add-config = The configs to set, such as k1=v1,k2=[v21,v22],k3=v3.
configs-add-config-file = A properties file with the configs to set.
configs-all = With --describe: include default values.
configs-alter = Change the configuration.
configs-broker = The broker ID.
configs-broker-logger = The ID of the broker whose log levels to show or change.
configs-broker-defaults = The default configuration for all brokers.
configs-client = The client ID.
configs-client-defaults = The default configuration for all clients.
configs-client-metrics = The name of a client metrics subscription.
configs-delete-config = The configs to remove, such as k1,k2.
configs-describe = Show the configuration.
configs-entity-default = The default entity of the given type.
configs-entity-name = The entity name, such as a topic name, broker ID or group ID.
option-group = The group ID.
configs-ip = The IP address.
configs-ip-defaults = The default configuration for all IP addresses.
option-topic = The topic name.
configs-user = The user's principal.
configs-user-defaults = The default configuration for all users.
configs-log-levels-fixed = Ottla does not support changing broker log levels
option-consumer-config = A properties file with the consumer's configuration.
option-old-command-property = (DEPRECATED) Use --command-property instead.
option-include = A regular expression that matches the topics to consume.
option-max-messages = Exit after this many records.
option-producer-config = A properties file with the producer's configuration.
option-acks = The producer's `acks` setting.
consumer-groups-all-groups = Apply to all consumer groups.
consumer-groups-all-topics = With --reset-offsets: all topics for which the group has committed offsets.
consumer-groups-bootstrap-server = The bootstrap servers. REQUIRED unless --validate-regex is used.
consumer-groups-delete = Delete consumer groups and their offsets, such as --group g1 --group g2.
consumer-groups-list = List the consumer groups.
consumer-groups-reset-offsets =
    Reset a group's committed offsets. The group must have no active members.
    Choose the new offsets with --to-datetime, --by-duration, --to-earliest, --to-latest, --shift-by, --from-file, --to-current or --to-offset.
    Choose the topics with --all-topics or --topic, unless you use --from-file.
    Use --dry-run to preview the result and --execute to apply it.
consumer-groups-topic = The topic, optionally with partitions, such as `topic1:0,1,2`. May be repeated.
consumer-groups-type = With --list: show each group's type. A value such as classic,consumer lists only the groups of those types.
consumer-groups-validate-regex = Check that a regular expression is valid for a topic subscription.
dump-log-cluster-metadata-decoder = Decode cluster metadata records and print them as JSON.
dump-log-deep-iteration = Print each record as well as each batch. Implied by --print-data-log.
dump-log-files = REQUIRED: A comma-separated list of the files to dump.
dump-log-index-sanity-check = Only run the index check that a broker runs at startup.
dump-log-key-decoder-class = The class that decodes keys.
dump-log-max-bytes = Read at most this many bytes of a log file.
dump-log-max-message-size = The size of the largest message.
dump-log-offsets-decoder = Print the records of __consumer_offsets as JSON.
dump-log-print-data-log = Print keys and values. Implied by any decoder option.
dump-log-remote-log-metadata-decoder = Print the records of __remote_log_metadata.
dump-log-share-group-state-decoder = Print the records of __share_group_state as JSON.
dump-log-skip-record-metadata = Print keys and values without the record metadata.
dump-log-transaction-log-decoder = Print the records of __transaction_state as JSON.
dump-log-value-decoder-class = The class that decodes values.
dump-log-verify-index-only = Verify indexes against their log without printing them.
e2e-latency-command-config = A properties file with the clients' configuration.
e2e-latency-num-headers = The number of headers per record.
e2e-latency-num-records = REQUIRED: The number of records to send.
e2e-latency-producer-acks = REQUIRED: The producer's `acks` setting, 1 or all.
e2e-latency-record-header-key-size = The size of each header key, in bytes.
e2e-latency-record-header-size = The size of each header value, in bytes, or -1 for null.
e2e-latency-record-key-size = The size of each record key, in bytes.
e2e-latency-record-size = REQUIRED: The size of each record value, in bytes.
e2e-latency-topic = REQUIRED: The topic. It is created if it does not exist.
features-version-mapping = Show the feature levels of a release. Without --release-version, the latest release is used.
features-metadata = DEPRECATED -- The level of metadata.version, such as 3.9-IV0.
features-release-version = The release whose feature levels to use, such as 4.3-IV0. The version-mapping command lists them.
features-feature = A feature and its level, such as `metadata.version=30`. May be repeated.
features-unsafe = Downgrade even if metadata may be lost.
features-dry-run = Validate the change without applying it.
features-node-id = The node to query. Defaults to any node.
features-feature-2 = The feature name. May be repeated.
features-describe = Show the features and their levels.
features-upgrade = Upgrade features to a higher level.
features-downgrade = Downgrade features to a lower level.
features-disable = Disable features by downgrading them to level 0.
option-feature-dependencies = Show which other features a feature level depends on.
get-offsets-exclude-internal-topics = Exclude internal topics.
get-offsets-partitions = A comma-separated list of partitions. Defaults to all partitions. Cannot be used with --topic-partitions.
get-offsets-time = The offset to look up: one of the keywords, or the first offset at or after a timestamp in milliseconds. A partition without such an offset is omitted.
get-offsets-topic = The topic name or a regular expression. Defaults to all topics. Cannot be used with --topic-partitions.
get-offsets-topic-partitions = A comma-separated list of patterns. Each is a regular expression for topics, optionally followed by a colon and a partition or a range of partitions (the upper bound is excluded).
kcat-upper-p = Produce mode: each line of standard input is a record.
kcat-upper-c = Consume mode: print records.
kcat-upper-g = Consume as a member of this consumer group. List the topics after the options.
kcat-upper-l = Metadata mode: list brokers, topics and partitions.
kcat-upper-q = Query mode: look up offsets by timestamp. Each -t is topic:partition:milliseconds.
kcat-p = The partition. By default, a consumer reads all partitions and a producer uses the partitioner.
kcat-m = The timeout for metadata requests.
kcat-upper-x = Set a librdkafka property. -X list shows the available properties and -X dump shows their values.
kcat-upper-f = A configuration file.
kcat-d = Enable librdkafka debug logging.
kcat-q = Suppress informational output.
kcat-v = Increase verbosity. May be repeated.
kcat-upper-e = Do not exit on non-fatal errors.
kcat-upper-v = Print the version.
kcat-h = Print the usage.
kcat-upper-u = Run kcat's own unit tests.
kcat-z = Producer: the compression codec (gzip, snappy, lz4 or zstd).
kcat-k = Producer: a fixed key for all records.
kcat-upper-h = Producer: a header to add to all records. May be repeated.
kcat-l = Producer: send each line of a file as a record, instead of the whole file as one.
kcat-upper-t = Producer: also print each record that is sent, like tee.
kcat-upper-d = The delimiter between records.
kcat-upper-k = The delimiter between key and value.
kcat-upper-z = Producer: send an empty value as null. Consumer: print null as NULL.
kcat-o = Consumer: the offset to start from: beginning, end, stored, a number, -N for the last N records, or s@ (start) or e@ (end) followed by a timestamp in milliseconds.
kcat-e = Consumer: exit after the last record.
kcat-f = Consumer: the output format: %t topic, %p partition, %o offset, %k key, %s value, %h headers, %T timestamp.
kcat-upper-j = Consumer and -L: print JSON.
kcat-s = Consumer: deserialize with key=PACK, value=PACK or PACK, where <> sets the byte order, bBhHiIqQ are integers, c is a character, s is a string and $ is the end.
kcat-r = The schema registry URL. This build does not support Avro.
kcat-upper-o = Accepted and ignored.
kcat-u = Do not buffer the output.
leader-election-admin-config = DEPRECATED: Use --command-config instead.
leader-election-all-topic-partitions = Run the election for all eligible partitions.
leader-election-partition = The partition. REQUIRED with --topic.
leader-election-about = This tool elects partition leaders: the preferred replica or, in an unclean election, any live replica.
consumer-perf-timeout = The maximum time to wait for a record, in milliseconds.
consumer-perf-command-property = A consumer property. May be repeated.
consumer-perf-consumer-config = DEPRECATED: Use --command-config instead.
consumer-perf-date-format = The format for times, as a Java SimpleDateFormat pattern.
consumer-perf-fetch-size = The maximum number of bytes to fetch per partition in one request.
consumer-perf-from-latest = If there is no committed offset, start at the end of the log.
consumer-perf-hide-header = Do not print the header.
consumer-perf-messages = DEPRECATED: Use --num-records instead.
consumer-perf-num-records = REQUIRED: The number of records to consume.
consumer-perf-print-metrics = Print the consumer's metrics at the end.
consumer-perf-reporting-interval = The interval between progress reports, in milliseconds.
consumer-perf-show-detailed-stats = Print statistics for each reporting interval.
consumer-perf-socket-buffer-size = The size of the TCP receive buffer.
consumer-perf-topic = The topic to consume.
producer-perf-about = This tool produces records at a given rate and reports throughput and latency. With --transactional-id or --transaction-duration-ms, it uses transactions.
producer-perf-num-records = The number of records to produce.
producer-perf-payload-delimiter = The delimiter between values in the --payload-file.
option-throughput = The maximum number of records per second, or -1 for no limit.
producer-perf-command-property = Producer properties, such as linger.ms=10 batch.size=32768.
producer-perf-print-metrics = Print the producer's metrics at the end.
option-transactional-id = The transactional ID.
producer-perf-transaction-duration-ms = The duration of each transaction, in milliseconds. Defaults to 3000 when there is a transactional ID.
producer-perf-warmup-records = The number of initial records to exclude from the steady-state summary.
producer-perf-reporting-interval = The interval between progress reports, in milliseconds.
producer-perf-record-size = Send random values of this size, in bytes.
producer-perf-payload-file = Send values picked at random from this file.
producer-perf-payload-monotonic = Send increasing numbers as values.
reassign-additional = Start this reassignment even though another is in progress.
reassign-broker-list = With --generate: the target brokers, such as 0,1,2.
reassign-cancel = Cancel a reassignment that is in progress.
reassign-disable-rack-aware = Ignore racks when assigning replicas.
reassign-disallow-replication-factor-change = Reject a plan that changes the replication factor.
reassign-execute = Start the reassignment.
reassign-generate = Generate a reassignment plan without executing it.
reassign-list = List the reassignments in progress.
reassign-preserve-throttles = Do not remove the replication throttles.
reassign-reassignment-json-file = The JSON file with the reassignment plan.
reassign-replica-alter-log-dirs-throttle = The throttle for moves between a broker's log directories, in bytes per second.
reassign-throttle = The throttle for moves between brokers, in bytes per second.
reassign-timeout = The timeout for starting a move between log directories, in milliseconds.
reassign-topics-to-move-json-file = With --generate: the JSON file that lists the topics to move.
reassign-verify = Check whether the reassignment has completed and, if so, remove its throttles.
share-groups-all-groups = Apply to all share groups.
share-groups-all-topics = With --reset-offsets: all topics that the group consumes.
share-groups-delete = Delete share groups.
share-groups-group = The share group ID.
share-groups-list = List the share groups.
share-groups-offsets = With --describe: show start offsets and lag. This is the default.
share-groups-reset-offsets =
    Reset a share group's start offsets. The group must have no active members.
    Choose the new offsets with --to-datetime, --to-earliest or --to-latest.
    Choose the topics with --all-topics or --topic.
    Use --dry-run to preview the result and --execute to apply it.
share-groups-topic = The topic. With --reset-offsets it can include partitions, such as `topic1:0,1,2`. May be repeated.
storage-config = The server's configuration file.
storage-release-version = The release whose feature levels to use, such as 4.3-IV0.
storage-feature = A feature and its level, such as `kraft.version=1`. May be repeated.
storage-cluster-id = The cluster ID.
storage-add-scram = A SCRAM credential to add to the cluster's initial metadata.
storage-ignore-formatted = Skip directories that are already formatted.
storage-standalone = Make this controller the only voter of a dynamic quorum.
storage-no-initial-controllers = Format the server without an initial set of voters.
storage-initial-controllers = The initial voters, as a comma-separated list of id@host:port:directory.
storage-info = Show this server's log directories.
storage-version-mapping = Show the feature levels of a release.
storage-random-uuid = Print a random UUID.
storage-format = Format this server's log directories.
topics-alter = Increase the number of partitions. To change a topic's configuration, use kafka-configs.
topics-at-min-isr-partitions = With --describe: show only partitions whose ISR size equals min.insync.replicas.
topics-config = With --create: a topic config, as key=value.
topics-create = Create a topic.
topics-delete = Delete a topic.
topics-delete-config = Has had no effect since Kafka 4.0.
topics-describe = Show each partition's leader, replicas and ISR.
topics-exclude-internal = Exclude internal topics from --list and --describe.
topics-if-exists = With --alter, --delete or --describe: do not fail if the topic does not exist.
topics-if-not-exists = With --create: do not fail if the topic already exists.
topics-list = List the topics.
topics-partition-size-limit-per-response = The maximum number of partitions in one response.
topics-partitions = The number of partitions. Defaults to the cluster's num.partitions. Adding partitions changes which partition a key maps to.
topics-replica-assignment = The brokers for each partition's replicas.
topics-replication-factor = The number of replicas per partition. Defaults to the cluster's default.replication.factor.
topics-topic = The topic name. Except with --create, it can be a regular expression.
topics-topic-id = With --describe: the topic ID.
topics-topics-with-overrides = With --describe: show only topics that override the default configuration.
topics-unavailable-partitions = With --describe: show only partitions that have no available leader.
topics-under-min-isr-partitions = With --describe: show only partitions whose ISR is smaller than min.insync.replicas.
topics-under-replicated-partitions = With --describe: show only partitions whose ISR is smaller than the replication factor.
transactions-partition = The partition.
transactions-broker-id = The broker to query, instead of the partition leader.
transactions-version = Show the version of Kafka and exit.
transactions-duration-filter = List only transactions that have been running for longer than this many milliseconds.
transactions-transactional-id-pattern = List only transactional IDs that match this regular expression.
transactions-max-transaction-timeout = The maximum transaction timeout, in minutes.
transactions-start-offset = The offset at which the transaction starts.
transactions-producer-id = The producer ID.
transactions-producer-epoch = The producer epoch.
transactions-coordinator-epoch = The coordinator epoch.
transactions-list = List transactions.
transactions-describe = Describe the state of a transactional ID.
transactions-describe-producers = Describe the active producers of a partition.
transactions-find-hanging = Find hanging transactions: those that are open in a partition but not at their coordinator.
transactions-force-terminate-transaction = Force the transaction of a transactional ID to terminate.
transactions-abort = Abort a hanging transaction.
verifiable-consumer-about = This tool consumes a topic as a member of a consumer group and prints each event as a line of JSON.
verifiable-consumer-group-protocol = The group protocol, classic or consumer.
verifiable-consumer-group-remote-assignor = The server-side assignor. Only for the consumer protocol.
verifiable-consumer-group-instance-id = The group.instance.id of a static member.
option-record-limit = The maximum number of records, or -1 for no limit.
verifiable-consumer-session-timeout = The session timeout, in milliseconds. Only for the classic protocol.
verifiable-consumer-verbose = Print each consumed record.
verifiable-consumer-enable-autocommit = Commit offsets periodically instead of after each poll.
verifiable-consumer-reset-policy = Where to start when there is no committed offset: earliest, latest or none.
verifiable-consumer-assignment-strategy = The assignor class. Only for the classic protocol.
verifiable-producer-about = This tool produces increasing numbers to a topic and prints the result of each send as a line of JSON.
verifiable-producer-message-create-time = The timestamp of the first record, in milliseconds.
verifiable-producer-value-prefix = A number to prefix each value with, separated by a dot.
verifiable-producer-repeating-keys = Use keys that cycle from 0 up to, but not including, this number.
old-broker-list = DEPRECATED: Use --bootstrap-server instead.
old-path-to-json-file = The JSON file that lists the partitions. Defaults to all partitions.
old-zookeeper = DEPRECATED: The ZooKeeper connection string, as host:port.
old-disable-rack-aware = Ignore racks when assigning replicas.
old-zookeeper-2 = DEPRECATED: The ZooKeeper connection string, instead of a bootstrap server.
old-zk-tls-config-file = A file with the TLS configuration for connecting to ZooKeeper.
old-zookeeper-3 = DEPRECATED. The ZooKeeper connection string, instead of a bootstrap server.
old-authorizer = The class of the authorizer, if there is no --bootstrap-server.
old-authorizer-deprecated = DEPRECATED: for changing ACLs directly in ZooKeeper. Use --bootstrap-server instead.
old-authorizer-properties = REQUIRED: without --bootstrap-server, a property of the authorizer, such as zookeeper.connect=localhost:2181.
old-topic = REQUIRED: The topic to consume.
option-partitions = A comma-separated list of partitions. Defaults to all partitions.
old-time = The timestamp of the offsets to look up.
old-topic-2 = REQUIRED: The topic name.
option-ignored = DEPRECATED: This option is ignored.
client-metrics-match =
    The clients to match, by any of these selectors:
     client_id
     client_instance_id
     client_software_name
     client_software_version
     client_source_address
     client_source_port
option-by-duration = Reset to the first offset written within this duration before now. Format: 'PnDTnHnMnS'
option-to-datetime = Reset to the first offset at or after this time. Format: 'YYYY-MM-DDThh:mm:ss.sss'
configs-entity-type = The entity type: topics, clients, users, brokers, broker-loggers, ips, client-metrics or groups.
leader-election-type = "preferred" moves leadership to the preferred replica. "unclean" elects any live replica for a partition without a leader, which can lose records.
leader-election-json-file =
    A JSON file that lists the partitions, such as
    {"{"}"partitions":
    {" ["}{"{"}"topic": "foo", "partition": 1{"}"}]
    {"}"}
