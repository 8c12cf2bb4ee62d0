### The sandbox's starting points. Their commands are in `src/site/ui/src/state/starts.txt`.

starts-label = Starting point
starts-run = Start: { $title }
starts-ideas = { $title }: things to try
starts-new-cluster = Start creates a new cluster with three brokers.

starts-group = Consumer group
starts-group-about = Two consumers share three partitions.
starts-group-stop = Stop a consumer with Ctrl-C, and watch the rebalance.
starts-group-four = Run four consumers. What does each receive?

starts-replication = Replication
starts-replication-about = A leader and two followers under load.
starts-replication-kill = Kill the leader, and watch the election.
starts-replication-pause = Pause a follower until it leaves the ISR.

starts-streams = Kafka Streams
starts-streams-about = An application counts words.
starts-streams-produce = Produce a sentence, and watch the counts.
starts-streams-second = Start a second instance, then kill the first.

starts-connect = Kafka Connect
starts-connect-about = Connectors copy one file to another.
starts-connect-append = Append a line to the source file.
starts-connect-pause = Pause the sink connector, and watch it fall behind.

starts-schemas = Schema Registry
starts-schemas-about = Two clients exchange Avro records.
starts-schemas-field = Try to add a field without a default.
starts-schemas-level = Change the compatibility level, and try again.

starts-security = Security
starts-security-about = One user is allowed, and one is denied.
starts-security-acl = Add the ACL that the denied user needs.
starts-security-password = Connect with a wrong password.

## Words in the cards' pictures

starts-picture-source = source
starts-picture-sink = sink
starts-picture-denied = denied
