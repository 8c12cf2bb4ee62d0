goal-holds-follower-left-isr = A running follower dropped out of the ISR of { $topic }.
goal-holds-follower-back-in-isr = A follower has rejoined the ISR of { $topic }.
goal-holds-acknowledged-with = A record of { $topic } was acknowledged with acks={ $acks }.
goal-holds-written-while-follower-out = { $count ->
    [one] { $topic } accepted at least { $count } record while a running follower was out of the ISR.
   *[other] { $topic } accepted at least { $count } records while a running follower was out of the ISR.
}
goal-holds-replica-died = A broker with a replica of { $topic } went down.
goal-holds-copied-everywhere = Every replica of { $topic } has caught up with its leader.
goal-holds-waited-at-high-watermark = A consumer of { $topic } waited for a record above the high watermark.
goal-holds-read-after-waiting = A consumer of { $topic } received a record after the high watermark passed it.
goal-holds-write-refused = A produce request to { $topic } was rejected with { $error }.
goal-holds-accepted-after-refusal = { $topic } accepted a record after rejecting one with { $error }.
goal-not-acknowledged-with = No record of { $topic } has been acknowledged with acks={ $acks } yet.
goal-acknowledged-while-out = { $count ->
    [0] No record has been acknowledged while a running follower was out of the ISR.
    [one] 1 record has been acknowledged while a running follower was out of the ISR, and this step needs { $wanted }.
   *[other] { $count } records have been acknowledged while a running follower was out of the ISR, and this step needs { $wanted }.
}
goal-all-replicas-up = All brokers with a replica of { $topic } are still running.
goal-no-wait-at-watermark = No consumer of { $topic } has waited for a record above the high watermark yet.
goal-not-rejected = No produce request to { $topic } has been rejected with { $error } yet.
goal-partition-isr = Partition { $partition } has replicas { $replicas } and ISR { $isr }.
goal-no-follower-removed = No leader has removed a lagging follower from the ISR yet.
goal-no-follower-left = No running follower has dropped out of the ISR yet.
goal-follower-still-out = Broker { $broker } has not rejoined the ISR of { $topic }-{ $partition } yet.
goal-no-follower-left-topic = No running follower has dropped out of the ISR of { $topic } yet.
goal-replica-behind = The replica of { $topic }-{ $partition } on broker { $broker } has not caught up with the leader.
goal-records-replicated = { $count ->
    [0] No record is on every replica yet.
    [one] 1 record is on every replica, and this step needs { $wanted }.
   *[other] { $count } records are on every replica, and this step needs { $wanted }.
}
goal-awaited-record-unread = A consumer waited for offset { $offset } of { $topic }-{ $partition }, but no consumer has read it yet.
goal-not-accepted-since = No record of { $topic } has been acknowledged with acks=all since the rejection.
