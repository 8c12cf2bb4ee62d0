### A replica and its log in the detailed cluster view.

replica-leader = leader
replica-in-sync = in sync
replica-out-of-sync = out of sync
replica-leader-epoch = The latest leader epoch known to this broker
replica-eligible = eligible leader
replica-eligible-means = Eligible leader replica (ELR): it is not in the ISR, but it has every committed record and can be elected without data loss
replica-at-rest = on disk
replica-at-rest-means = The broker is not running. This is the log as stored on its disk
replica-tombstone = tombstone (deletes its key)
replica-divergent = not in the leader’s log
# Abbreviations on the log.
replica-high-watermark-mark = HW
replica-log-end-mark = LEO
replica-active-segment =
    { $bytes ->
        [one] { $file }, 1 byte, active segment
       *[other] { $file }, { $bytes } bytes, active segment
    }
replica-segment =
    { $bytes ->
        [one] { $file }, 1 byte
       *[other] { $file }, { $bytes } bytes
    }
replica-segments =
    { $count ->
        [one] 1 segment of { $partition }
       *[other] { $count } segments of { $partition }
    }
replica-record-open = in an open transaction (read_committed consumers wait until it ends)
replica-record-committed = in a committed transaction
replica-record-aborted = in an aborted transaction (read_committed consumers skip it)
replica-last-stable = Last stable offset { $offset }: consumers with isolation.level=read_committed cannot read past it until the open transaction ends
replica-commit-marker = Offset { $offset } is a transaction’s commit marker
replica-abort-marker = Offset { $offset } is a transaction’s abort marker
replica-gap =
    { $count ->
        [one] 1 offset without a record: removed by compaction, or used by a transaction marker
       *[other] { $offsets } offsets without a record: removed by compaction, or used by transaction markers
    }
replica-diverges = This log diverges from the leader’s at offset { $offset }. The replica truncates it when it next fetches from the leader
replica-epoch = epoch { $epoch }
replica-offsets = start { $start } · HW { $watermark } · LEO { $end }
replica-offsets-short = HW { $watermark } LEO { $end }
replica-count-replicas =
    { $count ->
        [one] 1 replica
       *[other] { $count } replicas
    }
replica-count-leaders =
    { $count ->
        [one] 1 leader
       *[other] { $count } leaders
    }
replica-count-records =
    { $count ->
        [one] 1 record
       *[other] { $records } records
    }
replica-count-out-of-sync = { $count } out of sync
replica-log-start = Log start offset { $offset }: older records were deleted
replica-older-records =
    { $count ->
        [one] 1 older record
       *[other] { $records } older records
    }
replica-epoch-start = Start of leader epoch { $epoch }
replica-high-watermark = High watermark { $offset }: consumers can read only the records below this offset
replica-log-end = Log end offset { $offset }: the offset of the next record to be appended
replica-follower = follower
replica-offline = offline
replica-spoken-offsets = log start offset { $start }, high watermark { $watermark }, log end offset { $end }
replica-spoken-diverges = diverges from the leader at offset { $offset }
replica-spoken-last-stable = last stable offset { $offset }
replica-spoken-segments = segments start at offsets { $offsets }
replica-spoken-open = in open transactions: { $offsets }
replica-spoken-committed = in committed transactions: { $offsets }
replica-spoken-aborted = in aborted transactions: { $offsets }
replica-keyed-record = offset { $offset }, key { $key }, value { $value }
replica-record = offset { $offset }, value { $value }
