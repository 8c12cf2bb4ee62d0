# The Markdown of Copy report.

report-settings = Settings
report-faults = Faults
report-counts = Counts
report-causes = Causes
report-records = Records
report-original = The run
report-what-if = The what-if run
report-some-records = **{ $name }, { $what } ({ $shown } of { $count }):**
report-no-latency = the added latency ended
report-none = None.
report-cluster = Kafka { $version } in Ottla; brokers: { $brokers }
report-topic = Topic { $topic }: partitions: { $partitions }, replicas: { $replicas }, { $settings }
report-most-clients = The most clients at the same time: producers: { $producers }, consumers: { $consumers }
report-clients-since = From { $from }: { $count } × { $description }
report-clients-until = From { $from } to { $until }: { $count } × { $description }
report-client = { $count ->
    [0] { $program }: { $settings }
   *[other] { $program } on { $topics }: { $settings }
}
report-restart-brokers = a rolling restart of the brokers began
report-restart-group = a rolling restart of the consumers of { $group } began
report-broker-added = broker { $id }: added
report-broker-removed = broker { $id }: removed
report-cancelled = request fault { $number } was cancelled
report-client-paused = { $name } was paused
report-client-resumed = { $name } was resumed
report-client-restarted = { $name } was restarted
report-client-ended = { $code ->
    [137] { $name } was killed
    [130] { $name } was interrupted
    [143] { $name } was stopped
   *[other] { $name } failed with exit code { $code }
}
report-links = { $others ->
    [0] { $text }
    [one] { $text }, and the same on 1 other link
   *[other] { $text }, and the same on { $others } other links
}
report-group = { $topic } to { $group }
report-no-group = { $topic } to a consumer without a group
report-received = { $count } received
report-count = { $kind ->
    [Sent] sent
    [Refused] refused
    [Aborted] aborted
    [Processed] processed
    [Waiting] waiting
    [Lost] lost
   *[Twice] twice
}
