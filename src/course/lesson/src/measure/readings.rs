//! How each measure is read. `docs/reference/lesson-conditions.md` lists them.

use super::{
    arguments::Arguments,
    streams::{seconds_since_midnight, stream_time_ms},
};
use crate::{Facts, connect::state_name};
use ottla_collections::{OrderedMap, StableSort};
use ottla_lab::{LogRecord, metrics::MetricOwner};
use ottla_view::{
    GroupRow, NodeState, OffsetHistory, PartitionRow, ReplicaStrip, TransactionOutcome,
    streams::TaskState::{Running, Standby},
};

/// A lab and the arguments of a measure.
#[derive(Clone, Copy)]
pub(super) struct Reading<'a> {
    pub(super) facts: &'a Facts<'a>,
    pub(super) args: &'a Arguments<'a>,
}

type Read = fn(Reading<'_>) -> Option<String>;

/// The syntax of each measure, and the function that reads it.
///
/// The manual's tables are generated from the comment above each row: the meaning, an optional `Table:` (`streams`,
/// `schemas` or `connect`) and an `Example:`. Run `UPDATE_DOCS=1 cargo xtask tidy` after a change.
pub(super) const MEASURES: &[(&str, Read)] = &[
    // The number of partitions.
    // Example: partitions orders = 3
    ("partitions TOPIC", |r| text(r.partitions()?.count())),
    // The lowest number of replicas of any partition.
    // Example: replication_factor orders = 3
    ("replication_factor TOPIC", |r| text(r.partitions()?.map(|row| row.replicas.len()).min()?)),
    // The brokers with a replica of the partition, or of every partition, in ascending order.
    // Example: replicas orders 0 = 1,3
    ("replicas TOPIC [PARTITION]", |r| r.brokers_in_all(|row| &row.replicas)),
    // The brokers in the ISR of the partition, or of every partition, in ascending order.
    // Example: isr orders 0 has 1,3
    ("isr TOPIC [PARTITION]", |r| r.brokers_in_all(|row| &row.isr)),
    // The leader of the partition, or of the first partition.
    // Example: leader orders 0 = 2
    ("leader TOPIC [PARTITION]", |r| text(r.partitions()?.next()?.leader?)),
    // The leader epoch of the partition, or of the first partition.
    // Example: leader_epoch orders 0 >= 1
    ("leader_epoch TOPIC [PARTITION]", |r| text(r.partitions()?.next()?.leader_epoch)),
    // The number of partitions whose leader is this broker.
    // Example: led_by orders 2 = 1
    ("led_by TOPIC NODE", |r| {
        text(
            r.facts.topic(r.args.topic)?.partitions.iter().filter(|row| row.leader == r.args.node.parse().ok()).count(),
        )
    }),
    // The number of partitions with a replica that is not in the ISR.
    // Example: under_replicated orders = 0
    ("under_replicated TOPIC", |r| text(r.partitions()?.filter(|row| row.isr.len() < row.replicas.len()).count())),
    // A value of the topic's own configuration; `none` if the default applies.
    // Example: setting orders retention.ms = 60000
    ("setting TOPIC KEY", |r| r.facts.lab.topic_setting(r.args.topic, r.args.key)),
    // The number of requests to create the topic that reached a broker.
    // Example: create_requests orders >= 1
    ("create_requests TOPIC", |r| {
        let creations = r.facts.activity.client_history().creations().iter();
        text(creations.filter(|creation| creation.topics.iter().any(|topic| topic == r.args.topic)).count())
    }),
    // The log start offset.
    // Example: start_offset orders 0 >= 5
    ("start_offset TOPIC [PARTITION]", |r| r.sum(|log| log.log_start_offset)),
    // The log end offset, which the next record gets.
    // Example: end_offset orders 0 = 3
    ("end_offset TOPIC [PARTITION]", |r| r.sum(|log| log.log_end_offset)),
    // The log end offset minus 1.
    // Example: last_offset orders 0 = 2
    ("last_offset TOPIC PARTITION", |r| r.sum(|log| log.log_end_offset - 1)),
    // The high watermark.
    // Example: high_watermark orders 0 = 3
    ("high_watermark TOPIC [PARTITION]", |r| r.sum(|log| log.high_watermark)),
    // The log end offset of this broker's replica.
    // Example: replica_end orders 0 2 = 3
    ("replica_end TOPIC PARTITION NODE", |r| {
        text(r.replica(r.args.node.parse().ok()?, r.args.partition.parse().ok()?)?.log_end_offset)
    }),
    // The number of records in the log.
    // Example: records orders >= 3
    ("records TOPIC [PARTITION]", |r| r.sum(|log| log.earlier_records as i64 + log.cells.len() as i64)),
    // The number of log segments.
    // Example: segments orders 0 >= 2
    ("segments TOPIC [PARTITION]", |r| r.sum(|log| log.older_segments as i64 + log.segments.len() as i64)),
    // The base offset of the active segment.
    // Example: active_segment orders 0 >= 100
    ("active_segment TOPIC PARTITION", |r| r.sum(|log| log.segments.last().map_or(0, |last| last.base_offset))),
    // The size of the log, rounded to units of 1,000 bytes.
    // Example: kilobytes orders <= 900
    ("kilobytes TOPIC [PARTITION]", |r| {
        let segments = r.partitions()?.flat_map(|row| r.facts.lab.leader_segments(r.args.topic, row.partition));
        text((segments.map(|segment| segment.size_bytes).sum::<u64>() + 500) / 1000)
    }),
    // The first 40 characters of a record's key. The record must be in the first MiB of its segment.
    // Example: key orders 0 2 = ada
    ("key TOPIC PARTITION OFFSET", |r| excerpt(&r.record()?.key?)),
    // The first 40 characters of a record's value. The record must be in the first MiB of its segment.
    // Example: value orders 0 2 = coffee
    ("value TOPIC PARTITION OFFSET", |r| excerpt(&r.record()?.value?)),
    // The first 40 characters of this header in the last record that has it.
    // Example: header orders source = shop
    ("header TOPIC NAME", |r| excerpt(&r.header()?)),
    // The first 40 characters of the value of the first, second or later record that reached a broker, even if it was
    // rejected or lost. Immediate repeats count once.
    // Example: sent orders 1 = coffee
    ("sent TOPIC NUMBER", |r| {
        let programs = r.facts.activity.commands().iter().filter_map(|run| r.facts.activity.behavior(run.pid));
        let mut sent: Vec<_> =
            programs.flat_map(|program| &program.sent).filter(|sent| sent.topic == r.args.topic).collect();
        sent.stable_sort_by_key(|record| record.at);
        sent.dedup_by(|retry, first| (&retry.key, &retry.value) == (&first.key, &first.value));
        excerpt(sent.get(r.args.number.parse::<usize>().ok()?.checked_sub(1)?)?.value.as_ref()?.as_bytes())
    }),
    // The partitions that records with this key went to, in ascending order.
    // Example: partitions_of_key orders ada = 0,2
    ("partitions_of_key TOPIC KEY", |r| {
        let written = r.facts.activity.record_history().written().iter();
        list(
            written
                .filter(|record| record.topic == r.args.topic && record.key.as_deref() == Some(r.args.key))
                .map(|record| record.partition),
        )
    }),
    // The first 40 characters of the key's last value. Aborted records count, and a missing key or value is `null`.
    // Example: latest orders ada = tea
    ("latest TOPIC KEY", |r| {
        excerpt(r.keys_and_values(r.args.topic)?.iter().rfind(|(key, _)| key == r.args.key)?.1.as_bytes())
    }),
    // The place of the last acknowledged record, or of the last with this key.
    // Example: newest orders ada = orders-0@3
    ("newest TOPIC [KEY]", |r| {
        let has_key = |key: Option<&str>| r.args.key.is_empty() || key == Some(r.args.key);
        let mut written = r.facts.activity.record_history().written().iter();
        let record = written.rfind(|record| record.topic == r.args.topic && has_key(record.key.as_deref()))?;
        Some(format!("{}-{}@{}", record.topic, record.partition, record.offset))
    }),
    // The key whose latest value is the highest number.
    // Example: highest_key word-counts = tea
    ("highest_key TOPIC", |r| excerpt(r.highest()?.0.as_bytes())),
    // The highest number among the latest values of the keys.
    // Example: highest_value word-counts >= 3
    ("highest_value TOPIC", |r| text(r.highest()?.1)),
    // All records as lines of `KEY:VALUE`, for `~`. Aborted records count, and a missing key or value is `null`.
    // Example: contents orders ~ ^ada:tea$
    ("contents TOPIC", |r| {
        Some(r.keys_and_values(r.args.topic)?.iter().flat_map(|(key, value)| [key, ":", value, "\n"]).collect())
    }),
    // By how much the latest totals in `TOPIC` exceed the sum of the amounts in the topic `INPUT`, for this key or for
    // all keys.
    // Example: surplus balances payments ada = 0
    ("surplus TOPIC INPUT [KEY]", |r| text(r.surplus()?)),
    // The most that one record has added to the number of its key. With `CLASS`, that Streams application's stored
    // values count as the newest records.
    // Example: largest_increase word-counts WordCount >= 3
    ("largest_increase TOPIC [CLASS]", |r| text(r.largest_increase()?.1)),
    // The key that had the `largest_increase`.
    // Example: largest_increase_key word-counts = tea
    ("largest_increase_key TOPIC [CLASS]", |r| excerpt(r.largest_increase()?.0.as_bytes())),
    // The number of records in aborted transactions, among those that the diagram can show.
    // Example: aborted orders >= 1
    ("aborted TOPIC", |r| r.count_outcome(TransactionOutcome::Aborted)),
    // The number of records in open transactions, among those that the diagram can show.
    // Example: uncommitted orders = 0
    ("uncommitted TOPIC", |r| r.count_outcome(TransactionOutcome::Open)),
    // The number of acknowledged records.
    // Example: acknowledged orders >= 10
    ("acknowledged TOPIC", |r| text(r.acked_batch_sizes().sum::<u64>())),
    // The longest time in seconds between two consecutive acknowledgements to one producer, or since the last one if
    // its producer is still running.
    // Example: longest_pause orders <= 15
    ("longest_pause TOPIC", |r| text(r.longest_pause_ms() / 1000)),
    // The longest time in seconds, since the first acknowledgement, in which the topic had no running producer.
    // Example: longest_without_producer orders <= 30
    ("longest_without_producer TOPIC", |r| text(r.longest_without_producer_ms() / 1000)),
    // The number of acknowledged batches.
    // Example: batches orders <= 5
    ("batches TOPIC", |r| text(r.acked_batch_sizes().count())),
    // The number of acknowledged records that are lost.
    // Example: lost orders = 0
    ("lost TOPIC", |r| text(r.facts.ledger.lost_in(r.args.topic))),
    // The number of duplicate records in the log.
    // Example: duplicates orders = 0
    ("duplicates TOPIC", |r| text(r.facts.ledger.duplicated_in(r.args.topic))),
    // The number of records that the topic's newest consumer fetched within its record limit. A `NUMBER` of 2 selects
    // the consumer before it.
    // Example: received orders >= 3
    ("received TOPIC [NUMBER]", |r| text(r.received_offsets()?.count())),
    // The lowest offset among the records that `received` counts.
    // Example: first_received orders = 0
    ("first_received TOPIC [NUMBER]", |r| text(r.received_offsets()?.min()?)),
    // A value of a team's application, such as `status`, `failed` or `latency`.
    // Example: application checkout status = healthy
    ("application NAME VALUE", |r| match r.args.value {
        "status" => {
            let row = r.facts.lab.applications().into_iter().find(|row| row.name == r.args.name)?;
            serde_json::to_value(row.status).ok()?.as_str().map(str::to_owned)
        }
        metric => text(r.facts.lab.application_number(r.args.name, metric)?),
    }),
    // The number of members.
    // Example: members billing = 2
    ("members GROUP", |r| text(r.group()?.members.len())),
    // The number of partitions that a member revoked and got back in the next generation, without leaving the group.
    // Example: returned_partitions billing = 0
    ("returned_partitions GROUP", |r| text(r.returned_partitions())),
    // The place of the first record that the group has not processed, and that one of its consumers started beyond
    // after another had exited.
    // Example: missed orders billing != none
    ("missed TOPIC GROUP", |r| r.missed_record()),
    // The number of records acknowledged with `acks=all` by a leader that is still the only broker to have them.
    // Example: acknowledged_alone orders >= 1
    ("acknowledged_alone TOPIC", |r| text(r.acknowledged_alone())),
    // The number of members without a partition.
    // Example: idle_members billing = 1
    ("idle_members GROUP", |r| text(r.group()?.members.iter().filter(|member| member.assigned.is_empty()).count())),
    // The number of partitions of each member, largest first.
    // Example: assignment billing = 2,1
    ("assignment GROUP", |r| {
        let mut sizes: Vec<usize> = r.group()?.members.iter().map(|member| member.assigned.len()).collect();
        sizes.stable_sort();
        text(sizes.iter().rev().map(usize::to_string).collect::<Vec<_>>().join(","))
    }),
    // The group's state, as the coordinator has it.
    // Example: group_state billing = Stable
    ("group_state GROUP", |r| text(&r.group()?.state)),
    // The group's protocol: `classic`, `consumer` or `share`.
    // Example: group_type billing = consumer
    ("group_type GROUP", |r| text(&r.group()?.kind)),
    // The group's generation, or its group epoch.
    // Example: generation billing >= 2
    ("generation GROUP", |r| text(r.group()?.generation)),
    // The sum of the group's committed offsets.
    // Example: committed billing >= 3
    ("committed GROUP", |r| text(r.group()?.committed.iter().map(|(.., offset)| *offset).reduce(|a, b| a + b)?)),
    // The sum of the lag of the group's partitions.
    // Example: lag billing = 0
    ("lag GROUP", |r| {
        // A group's offset history still includes deleted partitions, so skip those.
        let exists = |history: &&OffsetHistory| !r.facts.lab.lacks_partition(&history.topic, history.partition);
        let latest = r.group()?.past.iter().filter(exists).filter_map(|history| history.points.last());
        text(latest.map(|(_, offsets)| offsets.end - offsets.committed.unwrap_or(0)).sum::<i64>())
    }),
    // The number of instances with a running task.
    // Table: streams
    // Example: active_instances WordCount = 2
    ("active_instances CLASS", |r| {
        text(r.instances()?.filter(|instance| instance.tasks.iter().any(|task| task.state == Running)).count())
    }),
    // The number of running tasks, including global ones.
    // Table: streams
    // Example: active_tasks WordCount = 3
    ("active_tasks CLASS", |r| text(r.tasks(Running)?.count())),
    // The number of standby tasks.
    // Table: streams
    // Example: standby_tasks WordCount >= 1
    ("standby_tasks CLASS", |r| text(r.tasks(Standby)?.count())),
    // The number of records that the running tasks have processed on their current instances.
    // Table: streams
    // Example: processed WordCount >= 5
    ("processed CLASS", |r| text(r.tasks(Running)?.map(|task| task.processed).sum::<u64>())),
    // The number of records that the running tasks have dropped on their current instances.
    // Table: streams
    // Example: dropped WordCount = 0
    ("dropped CLASS", |r| text(r.tasks(Running)?.map(|task| task.dropped).sum::<u64>())),
    // The number of records that the running tasks last restored on their current instances.
    // Table: streams
    // Example: restored WordCount >= 1
    ("restored CLASS", |r| {
        text(r.stores()?.filter_map(|store| store.restore).map(|restore| restore.restored).sum::<u64>())
    }),
    // The value of the key, if it is among the first entries of a store.
    // Table: streams
    // Example: stored WordCount tea >= 2
    ("stored CLASS KEY", |r| text(&r.entries()?.find(|entry| entry.key == r.args.key)?.value)),
    // The number of entries that are only in the record cache, among the first entries of each store.
    // Table: streams
    // Example: cached WordCount = 0
    ("cached CLASS", |r| text(r.entries()?.filter(|entry| entry.is_dirty).count())),
    // The highest stream time of any running task, as its windowed aggregation sees it if it has one.
    // Table: streams
    // Example: stream_time SurgePricing >= 15
    ("stream_time CLASS", |r| text(seconds_since_midnight(r.tasks(Running)?.filter_map(stream_time_ms).max()?))),
    // The number of the key's windows in the scene `windows`.
    // Table: streams
    // Example: windows SurgePricing downtown = 2
    ("windows CLASS KEY", |r| text(r.windows()?.count())),
    // The aggregate of the key's window that starts at `START`, in the scene `windows`.
    // Table: streams
    // Example: window SurgePricing downtown 10 >= 1
    ("window CLASS KEY START", |r| {
        let window = r.windows()?.find(|window| r.args.start.parse() == Ok(seconds_since_midnight(window.start_ms)))?;
        // A window that only dropped late records has no result.
        text(&window.value).filter(|value| !value.is_empty())
    }),
    // The number of records in the scene `windows` that arrived after one of their windows had closed.
    // Table: streams
    // Example: late_records SurgePricing >= 1
    ("late_records CLASS", |r| text(r.arrivals()?.filter(|arrival| arrival.late > 0).count())),
    // The node's state: `running`, `paused`, `stopping` or `down`.
    // Example: state 3 = down
    ("state NODE", |r| {
        text(match r.facts.lab.cluster().state(r.facts.lab.world(), r.args.node.parse().ok()?) {
            NodeState::Running => "running",
            NodeState::Paused => "paused",
            NodeState::Stopping => "stopping",
            NodeState::Down | NodeState::NoPower => "down",
        })
    }),
    // The broker's state, as the active KRaft controller has it: `active`, `cordoned`, `fenced` or `unregistered`.
    // Example: registration 3 = fenced
    ("registration NODE", |r| {
        let (lab, id) = (r.facts.lab, r.args.node.parse().ok()?);
        let image = lab.cluster().controller(lab.world(), r.facts.activity.active_controller()?.0)?.committed()?;
        text(match image.broker(id) {
            None => "unregistered",
            Some(broker) if broker.fenced => "fenced",
            Some(_) if image.is_cordoned(id) => "cordoned",
            Some(_) => "active",
        })
    }),
    // The number of the topic's partitions with a replica on this broker.
    // Example: replicas_on orders 3 = 0
    ("replicas_on TOPIC NODE", |r| {
        let id: i32 = r.args.node.parse().ok()?;
        text(r.facts.topic(r.args.topic)?.partitions.iter().filter(|row| row.replicas.contains(&id)).count())
    }),
    // The number of the broker's replicas of all topics, including internal ones.
    // Example: all_replicas_on 3 = 0
    ("all_replicas_on NODE", |r| {
        let id: i32 = r.args.node.parse().ok()?;
        let partitions = r.facts.view.topics.iter().flat_map(|topic| &topic.partitions);
        text(partitions.filter(|row| row.replicas.contains(&id)).count())
    }),
    // The node ID of the active controller.
    // Example: controller != none
    ("controller", |r| {
        text(r.facts.activity.active_controller().filter(|(node, _)| r.facts.lab.node_is_alive(*node))?.0)
    }),
    // The ID of the leader of a ZooKeeper ensemble.
    // Example: zookeeper_leader != none
    ("zookeeper_leader", |r| {
        let mut servers = r.facts.view.controllers.iter();
        text(servers.find(|server| server.role == "leader" && server.state == NodeState::Running)?.id)
    }),
    // The value of a metric on this node, or its sum over all processes, rounded down.
    // Example: metric UnderReplicatedPartitions = 0
    ("metric NAME [NODE]", |r| {
        let is_selected =
            |owner: &MetricOwner| r.args.node.parse().ok().is_none_or(|node| *owner == MetricOwner::Node(node));
        let values = r.facts.lab.metric_values(r.args.name).into_iter().filter(|(owner, _)| is_selected(owner));
        text(values.map(|(_, value)| value).reduce(|a, b| a + b)? as i64)
    }),
    // A quota that is set for this client ID.
    // Example: quota producer_byte_rate shop = 1024
    ("quota KEY CLIENT", |r| text(r.facts.lab.client_quota(Some(r.args.client), r.args.key)? as i64)),
    // The default quota for all client IDs.
    // Example: default_quota producer_byte_rate = 1024
    ("default_quota KEY", |r| text(r.facts.lab.client_quota(None, r.args.key)? as i64)),
    // The number of entries in the external ledger, or of those for this order.
    // Example: ledger_entries 102 = 1
    ("ledger_entries [ORDER]", |r| {
        text(
            r.facts
                .lab
                .order_ledger()?
                .entries()
                .iter()
                .filter(|entry| r.args.order.is_empty() || entry.order == r.args.order)
                .count(),
        )
    }),
    // The number of orders with more than one entry in the external ledger.
    // Example: ledger_duplicates = 0
    ("ledger_duplicates", |r| text(r.facts.view.book.as_ref()?.repeated)),
    // The number of duplicate entries that the external ledger ignored.
    // Example: ledger_ignored >= 1
    ("ledger_ignored", |r| text(r.facts.view.book.as_ref()?.ignored)),
    // The number of documents in the search index, or of those that have this field.
    // Example: documents posts >= 3
    ("documents INDEX [FIELD]", |r| text(r.document_count()?)),
    // The number of workers that have started, in this Connect cluster or in total.
    // Table: connect
    // Example: workers = 2
    ("workers [GROUP]", |r| text(r.worker_count())),
    // The number of distributed workers that were killed with SIGKILL.
    // Table: connect
    // Example: killed_workers = 1
    ("killed_workers", |r| text(r.killed_workers())),
    // A value of the connector's own configuration. A key with `*`, such as `transforms.*.renames`, lists the values of
    // all matching keys.
    // Table: connect
    // Example: connector_setting search errors.tolerance = all
    ("connector_setting CONNECTOR KEY", |r| r.connector_setting()),
    // `FAILED` if one of the connector's tasks has failed, `UNASSIGNED` if one has no worker, or else `RUNNING`,
    // `PAUSED` or `STOPPED`.
    // Table: connect
    // Example: task_state search = RUNNING
    ("task_state CONNECTOR", |r| r.facts.task_state(r.args.connector).map(state_name)),
    // The worker of the connector's first task.
    // Table: connect
    // Example: task_worker search = localhost:8083
    ("task_worker CONNECTOR", |r| text(&r.facts.connect_tasks(r.args.connector).first()?.0.id)),
    // The class of the first task's value converter, without its package.
    // Table: connect
    // Example: value_converter notes = StringConverter
    ("value_converter CONNECTOR", |r| r.stage_classes(false)),
    // The classes of the first task's transforms, without their packages.
    // Table: connect
    // Example: transforms search = ValueToKey,ExtractField$Key
    ("transforms CONNECTOR", |r| r.stage_classes(true)),
    // The number in the committed offset of the connector's first source partition, such as a file position.
    // Table: connect
    // Example: source_offset notes >= 1
    ("source_offset CONNECTOR", |r| text(r.source_offset()?)),
    // The number of records that the connector's tasks have skipped because of `errors.tolerance=all` since they
    // started.
    // Table: connect
    // Example: skipped search >= 1
    ("skipped CONNECTOR", |r| {
        text(
            r.facts
                .connect_tasks(r.args.connector)
                .iter()
                .map(|(_, task)| task.counters.skipped)
                .reduce(|a, b| a + b)?,
        )
    }),
    // The value of a shell variable. If several terminals have it, the longest value.
    // Example: variable CLUSTER != none
    ("variable NAME", |r| {
        let terminals = 0..r.facts.lab.running().len() as u32;
        // The longest value, so that an earlier mistake in another terminal does not hide a more precise one.
        text(
            terminals
                .filter_map(|terminal| r.facts.lab.shell_variable(terminal, r.args.name))
                .max_by_key(|value| value.len())?,
        )
    }),
    // The text of a file on the terminals' machine.
    // Example: file orders.txt ~ coffee
    ("file PATH", |r| r.file(r.args.path)),
    // The number of complete lines in the file.
    // Example: lines orders.txt >= 3
    ("lines PATH", |r| text(r.facts.lines_of(r.args.path)?.len())),
    // The number of records of the topic that repeat a line of the file more often than the file does.
    // Example: repeated_lines orders.txt orders = 0
    ("repeated_lines PATH TOPIC", |r| text(r.repeated_lines()?)),
    // A value in a properties file.
    // Example: property config/server.properties node.id = 1
    ("property PATH KEY", |r| r.property(r.args.path, r.args.key)),
    // The subject's name.
    // Table: schemas
    // Example: subject orders = orders-value
    ("subject TOPIC", |r| text(&r.facts.subject_of(r.args.topic)?.name)),
    // The subject's latest version that is not deleted.
    // Table: schemas
    // Example: schema_version orders = 2
    ("schema_version TOPIC", |r| text(r.facts.latest_version(r.args.topic)?.version)),
    // The field's default in the latest version: a string without its quotes, or any other value as JSON.
    // Table: schemas
    // Example: field_default orders currency = EUR
    ("field_default TOPIC FIELD", |r| {
        let field =
            r.facts.latest_version(r.args.topic)?.schema.fields.iter().find(|field| field.name == r.args.field)?;
        text(field.default.as_ref()?.trim_matches('"'))
    }),
    // The subject's own compatibility level, or else the global one.
    // Table: schemas
    // Example: compatibility orders = BACKWARD
    ("compatibility TOPIC", |r| text(r.facts.compatibility(r.args.topic)?)),
    // The offset of the first value that does not start with the magic byte and a schema ID.
    // Table: schemas
    // Example: unframed_offset orders = none
    ("unframed_offset TOPIC", |r| text(r.facts.schema_ids(r.args.topic).into_iter().find(|(_, id)| id.is_none())?.0)),
    // The state of the log directory that this properties file names: `unformatted`, `formatted`, or `foreign` if it
    // has another cluster's ID.
    // Example: storage config/server.properties = formatted
    ("storage CONFIG", |r| {
        let cluster_id = |directory: String| r.property(&format!("{directory}/meta.properties"), "cluster.id");
        let (lab, stored_id) = (r.facts.lab, cluster_id(r.property(r.args.config, "log.dirs")?));
        let controller =
            r.facts.activity.active_controller().and_then(|(node, _)| cluster_id(lab.cluster().log_dir(node)));
        text(match stored_id {
            None => "unformatted",
            Some(stored_id) if controller.is_some_and(|id| id != stored_id) => "foreign",
            Some(_) => "formatted",
        })
    }),
];

/// How much of a key or value a sentence shows.
const MAX_EXCERPT_CHARS: usize = 40;

fn text(value: impl ToString) -> Option<String> {
    Some(value.to_string())
}

fn excerpt(bytes: &[u8]) -> Option<String> {
    Some(String::from_utf8_lossy(bytes).chars().take(MAX_EXCERPT_CHARS).collect())
}

/// Distinct numbers in ascending order, as in `1,3`.
fn list(numbers: impl Iterator<Item = i32>) -> Option<String> {
    let sorted: std::collections::BTreeSet<i32> = numbers.collect();
    sorted.iter().map(i32::to_string).reduce(|all, next| format!("{all},{next}"))
}

impl<'a> Reading<'a> {
    /// The given partition, or all of the topic.
    fn partitions(self) -> Option<impl Iterator<Item = &'a PartitionRow> + Clone> {
        let wanted = self.args.partition.parse::<i32>().ok();
        Some(
            self.facts
                .topic(self.args.topic)?
                .partitions
                .iter()
                .filter(move |row| wanted.is_none_or(|n| n == row.partition)),
        )
    }

    /// The brokers that are in this list for every selected partition.
    fn brokers_in_all(self, brokers: fn(&PartitionRow) -> &Vec<i32>) -> Option<String> {
        let rows = self.partitions()?;
        let is_in_all = |id: &i32| rows.clone().all(|row| brokers(row).contains(id));
        list(brokers(rows.clone().next()?).iter().copied().filter(is_in_all))
    }

    fn replica(self, broker: i32, partition: i32) -> Option<&'a ReplicaStrip> {
        let broker = self.facts.view.brokers.iter().find(|card| card.id == broker)?;
        broker.replicas.iter().find(|log| log.topic == self.args.topic && log.partition == partition)
    }

    /// A sum over the leaders' logs; `None` if a partition has no leader.
    fn sum(self, value_of: impl Fn(&ReplicaStrip) -> i64 + Copy) -> Option<String> {
        text(
            self.partitions()?
                .map(|row| self.replica(row.leader?, row.partition).map(value_of))
                .reduce(|a, b| Some(a? + b?))??,
        )
    }

    fn count_outcome(self, outcome: TransactionOutcome) -> Option<String> {
        self.sum(|log| log.cells.iter().filter(|cell| cell.fate == Some(outcome)).count() as i64)
    }

    fn record(self) -> Option<LogRecord> {
        let offset: i64 = self.args.offset.parse().ok()?;
        self.facts
            .lab
            .leader_records(self.args.topic, self.args.partition.parse().ok()?)
            .into_iter()
            .find(|record| record.offset == offset)
    }

    /// The longest gap between two consecutive acknowledgements of the topic that went to the same producer. The time
    /// since the last acknowledgement counts too, if its producer is still running.
    fn longest_pause_ms(self) -> u64 {
        let mut times =
            Vec::from_iter(self.facts.ledger.acknowledged(self.args.topic).map(|batch| (batch.at, batch.pid)));
        times.stable_sort();
        let running = times.last().map(|(_, pid)| *pid).filter(|pid| self.facts.lab.world().is_alive(*pid));
        times.extend(running.map(|pid| (self.facts.lab.now(), pid)));
        let pauses = times.windows(2).filter(|pair| pair[0].1 == pair[1].1);
        pauses.map(|pair| pair[1].0.millis_since(pair[0].0)).max().unwrap_or(0)
    }

    /// The longest time between the last acknowledgement of the topic's exited producers and the first one of the next.
    fn longest_without_producer_ms(self) -> u64 {
        let (lab, mut spans) = (self.facts.lab, OrderedMap::new());
        for batch in self.facts.ledger.acknowledged(self.args.topic) {
            let end = if lab.world().is_alive(batch.pid) { lab.now() } else { batch.at };
            let span = spans.entry(batch.pid).or_insert((batch.at, end));
            *span = (span.0.min(batch.at), span.1.max(end));
        }
        let mut spans: Vec<_> = spans.into_values().chain([(lab.now(), lab.now())]).collect();
        spans.stable_sort();
        let (mut longest, mut until) = (0, spans[0].0);
        for (start, end) in spans {
            longest = longest.max(start.max(until).millis_since(until));
            until = until.max(end);
        }
        longest
    }

    /// The number of records in each acknowledged batch.
    fn acked_batch_sizes(self) -> impl Iterator<Item = u64> {
        self.facts.ledger.acknowledged(self.args.topic).map(|batch| batch.records)
    }

    /// The offsets that a consumer of the topic has received. `NUMBER` selects it: 1 (the default) is the newest, 2 the one before.
    fn received_offsets(self) -> Option<impl Iterator<Item = i64>> {
        let activity = self.facts.activity;
        let mut consumers = activity.commands().iter().rev().filter(|run| {
            let consumer = activity.behavior(run.pid).and_then(|program| program.consumer.as_ref());
            consumer.is_some_and(|consumer| consumer.topics.contains(self.args.topic))
        });
        let run = consumers.nth(self.args.number.parse::<usize>().unwrap_or(1).checked_sub(1)?)?;
        let reads = activity.reads().iter().filter(move |read| read.pid == run.pid && read.topic == self.args.topic);
        Some(reads.take(crate::task::record_limit(&run.line)).map(|read| read.offset))
    }

    fn file(self, path: &str) -> Option<String> {
        text(String::from_utf8_lossy(&self.facts.lab.download(path).ok()?))
    }

    fn property(self, path: &str, key: &str) -> Option<String> {
        text(ottla_lab::parse_properties(&self.file(path)?).get(key)?.trim())
    }

    fn group(self) -> Option<&'a GroupRow> {
        self.facts.view.groups.iter().find(|group| group.id == self.args.group)
    }
}
