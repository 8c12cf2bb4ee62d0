# The current value of a measure, and how it differs from what a lesson needs. A value of "none" means that there is none.

measure-differs = { $state }, and this lesson needs { $wanted }.
measure-holds = { $state }.
measure-still-exists = { $name ->
    [partitions] Topic { $first } still exists.
    [members] Group { $first } still exists.
    [documents] Index { $first } still exists.
   *[file] The file { $first } still exists.
}
measure-no-file = The file { $path } does not exist.
measure-file-differs = The file { $path } does not have the content that this task needs.
measure-no-instance = { $class } is not running. Start it to continue.
measure-contents-differ = Topic { $topic } does not have the record that this step needs. It ends with "{ $last }".
measure-topic-empty = Topic { $topic } has no records yet.
measure-still-stored = The store still has the key { $key }, and this lesson needs it to be deleted.
measure-value = { $name ->
    [partitions] Topic { $first } has { $value } { $value ->
        [one] partition
       *[other] partitions
    }
    [replication_factor] Topic { $first } has { $value } { $value ->
        [one] replica
       *[other] replicas
    }
    [replicas] The replica list of { $first } is { $value }
    [isr] The ISR of { $first } is { $value }
    [leader] The leader of { $first } is { $value }
    [leader_epoch] The leader epoch of { $first } is { $value }
    [led_by] Broker { $second } is the leader of { $value } of the partitions of { $first }
    [under_replicated] Topic { $first } has { $value } under-replicated { $value ->
        [one] partition
       *[other] partitions
    }
    [setting] { $value ->
        [none] Topic { $first } does not set { $second }
       *[other] Topic { $first } has { $second }={ $value }
    }
    [create_requests] The cluster has received { $value } { $value ->
        [one] request
       *[other] requests
    } to create { $first }
    [start_offset] The log start offset of { $first } is { $value }
    [end_offset] The end offset of { $first } is { $value }
    [last_offset] The last offset of { $first } is { $value }
    [high_watermark] The high watermark of { $first } is { $value }
    [replica_end] The end offset of { $first } on broker { $third } is { $value }
    [records] { $first } has { $value } { $value ->
        [one] record
       *[other] records
    }
    [segments] { $first } has { $value } { $value ->
        [one] segment
       *[other] segments
    }
    [active_segment] The active segment of { $first } starts at offset { $value }
    [kilobytes] The size of { $first } in kilobytes is { $value }
    [key] The key at offset { $third } of { $first } is { $value }
    [value] The value at offset { $third } of { $first } is { $value }
    [sent] The value of record number { $second } that was sent to { $first } is { $value }
    [partitions_of_key] In topic { $first }, the key { $second } is in partition { $value }
    [acknowledged] Topic { $first } has { $value } acknowledged { $value ->
        [one] record
       *[other] records
    }
    [longest_pause] A producer of { $first } has gone { $value } s without an acknowledgement
    [longest_without_producer] The longest time without a producer of { $first } was { $value } s
    [batches] Topic { $first } has { $value } acknowledged { $value ->
        [one] batch
       *[other] batches
    }
    [lost] Topic { $first } has lost { $value } acknowledged { $value ->
        [one] record
       *[other] records
    }
    [duplicates] Topic { $first } has { $value } { $value ->
        [one] duplicate
       *[other] duplicates
    }
    [received] The consumer of { $first } has received { $value } { $value ->
        [one] record
       *[other] records
    }
    [first_received] The first offset that the consumer of { $first } received is { $value }
    [members] { $value ->
        [none] Group { $first } has no members
        [one] Group { $first } has { $value } member
       *[other] Group { $first } has { $value } members
    }
    [idle_members] Group { $first } has { $value } idle { $value ->
        [one] member
       *[other] members
    }
    [assignment] The numbers of partitions per member of { $first } are { $value }
    [group_state] The state of group { $first } is { $value }
    [group_type] The type of group { $first } is { $value }
    [generation] The generation of group { $first } is { $value }
    [committed] The committed offsets of group { $first } add up to { $value }
    [lag] The lag of group { $first } is { $value }
    [latest] { $value ->
        [none] Topic { $first } has no record with the key { $second }
       *[other] The latest value of { $second } in { $first } is { $value }
    }
    [contents] Topic { $first } has those records
    [surplus] The totals in { $first } differ from the amounts in { $second } by { $value }
    [aborted] Topic { $first } has { $value } { $value ->
        [one] aborted record
       *[other] aborted records
    }
    [uncommitted] Topic { $first } has { $value } { $value ->
        [one] record
       *[other] records
    } in an open transaction
    [active_instances] { $first } has active tasks on { $value } { $value ->
        [one] instance
       *[other] instances
    }
    [active_tasks] { $first } has { $value } { $value ->
        [one] running task
       *[other] running tasks
    }
    [standby_tasks] { $first } has { $value } { $value ->
        [one] standby task
       *[other] standby tasks
    }
    [processed] The tasks of { $first } have processed { $value } { $value ->
        [one] record
       *[other] records
    }
    [dropped] { $first } has dropped { $value } { $value ->
        [one] record
       *[other] records
    }
    [restored] { $first } has restored { $value } { $value ->
        [one] changelog record
       *[other] changelog records
    }
    [stored] { $value ->
        [none] { $first } has stored no value for { $second }
       *[other] The stored value of { $second } is { $value }
    }
    [cached] The record cache of { $first } is holding back { $value } { $value ->
        [one] update
       *[other] updates
    }
    [stream_time] { $value ->
        [none] { $first } has no stream time yet
       *[other] Stream time is { $value }
    }
    [windows] The key { $second } has { $value } { $value ->
        [one] window
       *[other] windows
    }
    [window] { $value ->
        [none] The key { $second } has no record in a window that starts at { $third }
       *[other] The result for { $second } in the window that starts at { $third } is { $value }
    }
    [late_records] { $first } has received { $value } { $value ->
        [one] late record
       *[other] late records
    }
    [state] The state of node { $first } is { $value }
    [controller] The active controller is { $value }
    [metric] { $first } is { $value }
    [quota] The { $first } quota of client { $second } is { $value }
    [default_quota] The default { $first } quota of clients is { $value }
    [ledger_entries] The ledger has { $value } such { $value ->
        [one] entry
       *[other] entries
    }
    [ledger_duplicates] The ledger has { $value } duplicated { $value ->
        [one] order
       *[other] orders
    }
    [ledger_ignored] The ledger has ignored { $value } { $value ->
        [one] duplicate
       *[other] duplicates
    }
    [documents] Index { $first } has { $value } { $value ->
        [one] document
       *[other] documents
    }
    [workers] { $value } Connect { $value ->
        [one] worker is
       *[other] workers are
    } running
    [group_workers] The group { $first } has { $value } running { $value ->
        [one] worker
       *[other] workers
    }
    [killed_workers] { $value ->
        [0] No worker has
        [one] 1 worker has
       *[other] { $value } workers have
    } been killed with SIGKILL
    [connector_setting] { $value ->
        [none] The connector { $first } does not set { $second }
       *[other] The connector { $first } has { $second }={ $value }
    }
    [task_state] The task of { $first } is { $value }
    [task_worker] The worker of the task of { $first } is { $value }
    [value_converter] The value converter of { $first } is { $value }
    [transforms] { $value ->
        [none] The task of { $first } has no transforms
       *[other] The transforms of { $first } are { $value }
    }
    [source_offset] The committed source offset of { $first } is { $value }
    [skipped] The task of { $first } has skipped { $value } { $value ->
        [one] record
       *[other] records
    }
    [header] { $value ->
        [none] No record of { $first } has the header { $second }
       *[other] The latest header { $second } in { $first } is { $value }
    }
    [lines] { $first } has { $value } { $value ->
        [one] line
       *[other] lines
    }
    [repeated_lines] { $second } repeats { $value } of the lines of { $first }
    [property] { $value ->
        [none] { $first } does not set { $second }
       *[other] { $first } has { $second }={ $value }
    }
    [variable] { $value ->
        [none] The shell variable { $first } is not set
       *[other] The shell variable { $first } is { $value }
    }
    [subject] The subject of { $first } is { $value }
    [schema_version] The latest schema of { $first } is version { $value }
    [field_default] In the latest schema of { $first }, the default of { $second } is { $value }
    [compatibility] The compatibility level for the values of { $first } is { $value }
    [unframed_offset] { $value ->
        [none] Every value in { $first } starts with the magic byte and a schema ID
       *[other] The value at offset { $value } of { $first } is not in the wire format
    }
    [storage] { $value ->
        [formatted] The storage of { $first } is formatted
        [foreign] The storage of { $first } has the ID of another cluster
       *[other] The storage of { $first } is not formatted
    }
   *[file] The file { $first } has that content
}

wanted-either = { $first } or { $second }
wanted-any = one
wanted-other = something other than { $value }
wanted-at-least = at least { $low }
wanted-at-most = at most { $high }
wanted-between = { $low } to { $high }
wanted-list = it to include { $items }
wanted-pattern = something else
