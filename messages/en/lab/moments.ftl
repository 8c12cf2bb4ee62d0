# Moments: the events that the diagram shows one at a time. A caption has two lines at most. Text between backticks is set as
# code, and text between ** in bold.

moment-list = { $first } and { $last }
moment-list-more = { $first } and { $count } more
moment-client = Client { $pid }

## Crashes

moment-broker-crashed = Broker { $broker } **crashes**. Its connections close, and it sends no more heartbeats.
moment-broker-paused = Broker { $broker } is **paused**. Its connections stay open, but it sends nothing.
moment-consumer-crashed = { $client } **crashes**. Its position was only in its memory, so it is lost.
moment-producer-crashed = { $client } **crashes**, and forgets what it has sent.

## Producing

moment-records = { $count ->
    [one] a record
   *[other] { $count } records
}
moment-sends = { $client } sends { $records } to broker { $broker }.
moment-retries = { $client } **retries** { $records } on broker { $broker }.
moment-appends = { $count ->
    [one] The leader **appends** it at offset { $offset }.
   *[other] The leader **appends** them, starting at offset { $offset }.
}
moment-appends-duplicate = The retry looks like a new batch, so the leader **appends a duplicate**.
moment-deduplicates = The leader already has sequence number { $sequence }, so it **appends nothing**.
moment-appends-nothing = The broker **appends nothing**.
moment-appends-nothing-silently = The broker **appends nothing**, and with `acks=0` it sends no response.
moment-produce-lost = { $client } sends a request, but the **request is lost** on the link.
moment-ack-leader = With `acks=1`, the leader **acknowledges** offset { $offset } without waiting for its followers.
moment-ack-all = Every replica in the ISR has offset { $offset }, so the leader **acknowledges** it.
moment-ack = { $client } receives the **acknowledgement** for offset { $offset }.
moment-response-lost = The broker responds, but the **response is lost** on the link. { $client } keeps waiting.
moment-rejected = Broker { $broker } responds with the **error** `{ $error }`.
moment-retry-rejected = The retry **fails**: broker { $broker } responds with `{ $error }`.
moment-wait-response = { $client } waits for a response while its request timer runs down.
moment-timed-out = The **request times out**. { $client } does not know whether its records were stored.
moment-gave-up = { $client } **gives up**, and reports { $count ->
    [one] the record
   *[other] { $count } records
} as failed.

## Replication

moment-replicated = { $count ->
    [one] The leader responds to the **fetch** of broker { $ids }, which appends what it receives.
   *[other] The leader responds to the **fetches** of brokers { $ids }, which append what they receive.
}
moment-fetch-lost = { $count ->
    [one] The **fetch** of broker { $ids } ends on the broken link, so this follower gets no new records.
   *[other] The **fetches** of brokers { $ids } end on the broken links, so these followers get no new records.
}
moment-confirmed = { $count ->
    [one] Broker { $ids } **fetches from offset { $offset }**, so the leader knows that it has offset { $last }.
   *[other] Brokers { $ids } **fetch from offset { $offset }**, so the leader knows that they have offset { $last }.
}
moment-watermark = The high watermark advances to { $offset }.

## The controller

moment-heartbeats = Each **heartbeat** restarts its broker's session timer on the controller.
moment-heartbeats-missing = Each heartbeat restarts its broker's session timer. { $count ->
    [one] Broker { $ids } sends **no heartbeat**, so its timer keeps running.
   *[other] Brokers { $ids } send **no heartbeats**, so their timers keep running.
}
moment-wait-session = The controller gets no heartbeat from broker { $broker }, whose session timer runs down.
moment-fenced = The session expires. The controller **fences** broker { $broker }: it marks the broker as unavailable.
moment-fenced-follower = The session expires. The controller **fences** broker { $broker } (marks it as unavailable) and records a new ISR. The leader does not know yet.
moment-fenced-leader = The session expires. The controller fences broker { $broker } (marks it as unavailable) and **elects** broker { $leader } as the leader.
moment-fenced-last = The session expires. The controller fences broker { $broker } (marks it as unavailable), and has **no replica to elect**.
moment-wait-follower = Broker { $follower } stays behind while its timer runs down. The leader checks these timers only periodically.
moment-follower-removed = Broker { $follower } has been behind for too long. The leader asks the controller to **remove it from the ISR**.
moment-follower-added = Broker { $follower } has caught up. The leader asks the controller to **add it to the ISR**.
moment-isr-changed = The leader learns of the change. Its **ISR** is now { $count ->
    [one] broker { $ids }
   *[other] brokers { $ids }
}.
moment-isr-commits = The leader learns of the change. Its **ISR shrinks** to { $count ->
    [one] broker { $ids }
   *[other] brokers { $ids }
}, so the high watermark advances.
moment-elected = { $count ->
    [0] Broker { $leader } learns that it is the **new leader**.
    [one] Broker { $leader } becomes the leader. Its log lacks an acknowledged record, which is now **lost**.
   *[other] Broker { $leader } becomes the leader. Its log lacks { $count } acknowledged records, which are now **lost**.
}
moment-records-lost = { $count ->
    [one] The leader's log lacks an acknowledged record, which is now **lost**.
   *[other] The leader's log lacks { $count } acknowledged records, which are now **lost**.
}

## Consuming

moment-fetched = { $client } **fetches** { $count ->
    [one] the record at offset { $first }
   *[other] { $count } records, offsets { $first } to { $last }
}.
moment-charged = { $client } **charges** { $count ->
    [one] order
   *[other] orders
} { $orders }. Kafka does not know about that.
moment-charged-again = { $client } charges { $count ->
    [one] order
   *[other] orders
} { $orders } **again**.
moment-charged-some-again = { $client } charges orders { $orders }. { $count ->
    [one] Order { $repeated } is
   *[other] Orders { $repeated } are
} **charged again**.
moment-committed = { $client } **commits** { $count ->
    [one] offset
   *[other] offsets
} { $offsets } to its group coordinator.
moment-resumed = { $count ->
    [0] The group has **no committed offset**, so `auto.offset.reset` decides where { $client } starts.
    [one] { $client } **resumes at the committed offset**, { $offsets }.
   *[other] { $client } **resumes at the committed offsets**, { $offsets }.
}
moment-joining = { $client } asks the coordinator to **join** its group.
moment-joining-others = { $client } asks to **join** its group. The coordinator waits for every other member to join again.
moment-wait-member = The coordinator gets no heartbeat from a member, whose session timer runs down.
moment-member-expired = The silent member's **session expires**, and the coordinator removes it from the group.
moment-assigned = { $client } is **assigned** { $count ->
    [0] no partition
    [one] partition { $partitions }
   *[other] partitions { $partitions }
}.

## The labels of requests and responses

message-produce = Produce
message-retry = Retry
message-ack = Ack · offset { $offset }
message-records = Records
message-fetch = Fetch
message-fetch-offset = Fetch offset { $offset }
message-heartbeat = Heartbeat
message-alter-partition = Set ISR: { $isr }
message-new-isr = New ISR: { $isr }
message-new-leader = Leader: { $leader }
message-charge = Charge { $orders }
message-commit = Commit { $count ->
    [one] offset
   *[other] offsets
} { $offsets }
message-committed = { $count ->
    [0] No committed offset
    [one] Committed offset { $offsets }
   *[other] Committed offsets { $offsets }
}
message-join = JoinGroup
message-assigned = Assigned: { $count ->
    [0] nothing
    [one] partition { $partitions }
   *[other] partitions { $partitions }
}

## Timers, and the notes on their cards

timer-request = for the response
timer-broker = broker { $broker }
timer-fenced = broker { $broker }, fenced
timer-behind = broker { $broker } is behind
timer-caught-up = broker { $broker } is caught up
timer-member = member
timer-new-member = new member
timer-crashed = { $client }, crashed
timer-removed = { $client }, removed
timer-note-isr = leader { $leader } · ISR: { $isr }
timer-note-no-leader = no leader
timer-note-commit = committed offset { $offset }
timer-note-group-commit = `{ $group }`, `{ $partition }`: committed offset { $offset }
timer-note-no-commit = no committed offset
