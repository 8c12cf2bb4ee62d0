### A producer's card and charts in the detailed cluster view.

producer-column-partition = Partition
producer-column-batches = Batches
producer-column-buffered-records = Buffered records
producer-column-in-flight = In flight
producer-over-time = Producer metrics
producer-request-rate = Request rate
producer-request-rate-unit = produce requests per second
producer-throughput = Throughput
producer-throughput-unit = bytes per second
producer-latency = Latency
producer-latency-unit = average ms from send to acknowledgement
producer-id = producer id { $id }, epoch { $epoch }
producer-no-id = no producer id yet
producer-not-idempotent = not idempotent
producer-memory = { $used } of { $total } bytes of buffer.memory used
producer-blocked =
    { $count ->
        [one] 1 send() call blocked
       *[other] { $calls } send() calls blocked
    }
producer-no-batches = none
producer-percent = { $percent }%
producer-batches = filled to { $levels }
producer-retrying =
    { $attempts ->
        [one] { $records } (1 failed attempt)
       *[other] { $records } ({ $attempts } failed attempts)
    }
