goal-holds-key-in-partitions = { $count ->
    [one] Records with the same key are in at least { $count } partition of { $topic }.
   *[other] Records with the same key are in at least { $count } partitions of { $topic }.
}
goal-holds-partitions-predicted = { $count ->
    [one] You predicted the partition of at least { $count } key in { $topic }.
   *[other] You predicted the partition of at least { $count } keys in { $topic }.
}
goal-holds-keyless-in-partitions = { $count ->
    [one] Records without a key are in at least { $count } partition of { $topic }.
   *[other] Records without a key are in at least { $count } partitions of { $topic }.
}
goal-key-partitions = So far, records with the key { $key } are only in these partitions: { $partitions }.
goal-no-keyed-record = No record with a key has been produced to { $topic } yet.
goal-keyless-partitions = Partitions that have records without a key: { $count } of { $wanted }.
goal-keys-predicted = { $wanted ->
    [one] { $right } of { $wanted } key predicted correctly, { $wrong } incorrectly.
   *[other] { $right } of { $wanted } keys predicted correctly, { $wrong } incorrectly.
}
goal-holds-lost-with-acks = { $count ->
    [one] { $topic } has lost at least { $count } record that was acknowledged with acks={ $acks }.
   *[other] { $topic } has lost at least { $count } records that were acknowledged with acks={ $acks }.
}
goal-holds-kept-through-failover = { $count ->
    [one] At least { $count } record of { $topic } survived a leader failure.
   *[other] At least { $count } records of { $topic } survived a leader failure.
}
goal-holds-duplicated = { $count ->
    [one] { $topic } contains at least { $count } duplicate record.
   *[other] { $topic } contains at least { $count } duplicate records.
}
goal-holds-out-of-order = { $count ->
    [one] { $topic } contains at least { $count } record out of order.
   *[other] { $topic } contains at least { $count } records out of order.
}
goal-holds-repeated-without-harm = { $count ->
    [one] At least { $count } batch was retried without creating duplicates in { $topic }.
   *[other] At least { $count } batches were retried without creating duplicates in { $topic }.
}
goal-lost-with-acks = { $wanted ->
    [one] { $count } of { $wanted } record lost after being acknowledged with acks={ $acks }.
   *[other] { $count } of { $wanted } records lost after being acknowledged with acks={ $acks }.
}
goal-survived-failover = { $wanted ->
    [one] { $count } of { $wanted } record acknowledged by a new leader after the old leader failed.
   *[other] { $count } of { $wanted } records acknowledged by a new leader after the old leader failed.
}
goal-records-lost = { $count ->
    [one] { $count } acknowledged record of { $topic } was lost.
   *[other] { $count } acknowledged records of { $topic } were lost.
}
goal-duplicated = { $wanted ->
    [one] { $count } of { $wanted } record duplicated.
   *[other] { $count } of { $wanted } records duplicated.
}
goal-out-of-order = { $wanted ->
    [one] { $count } of { $wanted } record written out of order.
   *[other] { $count } of { $wanted } records written out of order.
}
goal-retried-safely = { $wanted ->
    [one] { $count } of { $wanted } batch retried without creating a duplicate.
   *[other] { $count } of { $wanted } batches retried without creating a duplicate.
}
goal-has-duplicates = { $count ->
    [one] { $topic } contains { $count } duplicate record.
   *[other] { $topic } contains { $count } duplicate records.
}
goal-holds-records-written = { $count ->
    [one] { $topic } has at least { $count } acknowledged record.
   *[other] { $topic } has at least { $count } acknowledged records.
}
goal-holds-key-written = { $count ->
    [one] { $topic } has at least { $count } record with the key { $key }.
   *[other] { $topic } has at least { $count } records with the key { $key }.
}
goal-holds-records-read = { $count ->
    [one] One consumer has read at least { $count } record from { $topic }.
   *[other] One consumer has read at least { $count } records from { $topic }.
}
goal-holds-records-on-every-partition = Every partition of { $topic } has a record.
goal-holds-nothing-lost = No acknowledged record of { $topic } was lost.
goal-records-acknowledged = { $wanted ->
    [one] { $count } of { $wanted } record acknowledged.
   *[other] { $count } of { $wanted } records acknowledged.
}
goal-key-acknowledged = { $wanted ->
    [one] { $count } of { $wanted } record with the key { $key } acknowledged.
   *[other] { $count } of { $wanted } records with the key { $key } acknowledged.
}
goal-records-read = { $wanted ->
    [one] { $count } of { $wanted } record read by one consumer.
   *[other] { $count } of { $wanted } records read by one consumer.
}
goal-too-few-partitions = { $count ->
    [one] { $topic } has { $count } partition; it needs at least { $wanted }.
   *[other] { $topic } has { $count } partitions; it needs at least { $wanted }.
}
goal-partitions-empty = Partitions without a record yet: { $partitions }.
goal-holds-fewer-requests = One producer to { $topic } needed { $times } times fewer requests than another.
goal-holds-codecs-measured = These codecs were measured: { $codecs }.
goal-holds-best-codec-chosen = { $topic } uses the codec with the best compression ratio.
goal-requests-compared = For { $records } records, one producer sent { $most } requests and another sent { $fewest }. The goal is { $times } times fewer.
goal-too-few-produced = { $count ->
    [one] No producer has sent { $count } record to { $topic } yet.
   *[other] No producer has sent { $count } records to { $topic } yet.
}
goal-codecs-unmeasured = { $count ->
    [one] Codecs not yet measured with { $count } record: { $codecs }.
   *[other] Codecs not yet measured with { $count } records: { $codecs }.
}
goal-no-codec-measured = No codec has been measured yet.
goal-topic-empty = No record has been produced to { $topic } yet.
goal-codec-not-best = The newest records of { $topic } use { $codec }, but another codec compressed them better.
