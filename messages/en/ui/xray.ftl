### The X-ray dialog, which shows a command's requests and effects, and the session as a script.

xray-title = X-ray
xray-wait = Loading…
xray-gone = The trace of this command is too old and is no longer available.
xray-command = Command
xray-changes = Cluster changes while the command ran
xray-later = Later changes, before the next command
xray-no-changes = No changes.
xray-column-property = Property
xray-column-resource = Resource
xray-column-before = Before
xray-column-after = After
xray-exchanges = Requests and responses
xray-column-sent = Sent
xray-column-request = Request
xray-column-to = To
xray-column-response = Response
xray-no-exchanges = The command sent no requests.
xray-not-encrypted = After a TLS handshake, a real network shows only ciphertext. The lab does not encrypt, so you can read these frames.
xray-discarded = The requests and changes of this command were discarded to free memory for newer commands.
xray-other-tool = Equivalent command
xray-no-answer = none
xray-request = Request
xray-response = Response
xray-column-field = Field
xray-column-value = Value
xray-column-bytes = Bytes
xray-not-stored = The contents were not stored because the trace reached its size limit.
xray-open = X-ray: { $command }
xray-show-fields = Show the fields of { $api }, request { $number }
xray-bytes = { $size } B
xray-response-summary = after { $latency }, { $size }
xray-finished = Started at { $start } and finished after { $duration }.
xray-running = Started at { $start } and still running.
xray-omitted =
    { $count ->
        [one] 1 request is omitted here.
       *[other] { $requests } requests are omitted here.
    }
xray-more-fields =
    { $count ->
        [one] 1 more field
       *[other] { $fields } more fields
    }
xray-run-equivalent = Run with { $tool } in terminal { $number }
xray-changed-broker = broker
xray-changed-topic = topic: partitions
xray-changed-replicas = replicas
xray-changed-leader = leader
xray-changed-isr = in-sync replicas
xray-changed-config = configuration
xray-changed-feature = feature level
xray-changed-group = group: state, members
xray-changed-committed = committed offset
xray-changed-log-start = log start offset
xray-changed-log-end = log end offset
xray-changed-acl = ACL
xray-changed-credential = SCRAM credential
xray-script-title = Copy as bash
xray-script-about = Your commands as a script for a real cluster. Set BOOTSTRAP to the cluster’s address. Lines that start with # describe manual steps.
xray-script-source = Commands from
xray-script-all = all terminals, including faults
xray-script-copy = Copy
xray-script-download = Download
xray-script-text = Script
