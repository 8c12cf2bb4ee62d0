# Notes in the X-ray view of a frame. Field names are those of Kafka's protocol and are not translated.

xray-no-header = the frame is too short to contain a header
xray-no-schema = Ottla has no field definitions for { $api }
xray-trailing-bytes = { $count ->
    [one] { $count } trailing byte after the message
   *[other] { $count } trailing bytes after the message
}
xray-truncated = the frame is truncated
xray-bad-length = invalid length { $length }
xray-bad-tag-size = tagged field { $tag } does not match its declared size
xray-too-many-fields = only the first { $limit } fields are shown
xray-more-values = { $values }, and { $count } more
xray-no-records = no records
xray-unknown-type = unknown type { $name }
xray-long-text = { $text }… ({ $count } bytes)
xray-bytes = { $count ->
    [one] { $count } byte
   *[other] { $count } bytes
}
xray-batch = batch { $index }
xray-more-bytes = { $count ->
    [one] { $count } more byte
   *[other] { $count } more bytes
}
xray-more-records = { $count ->
    [one] { $count } more record
   *[other] { $count } more records
}
xray-header = header { $key }
xray-record = record at offset { $offset }
