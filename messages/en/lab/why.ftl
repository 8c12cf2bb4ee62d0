# The causes of a failed Connect task, a late record and a schema error. The page starts each with a capital letter.

why-task-error = the connector reported: { $message }
why-no-tolerance = the setting errors.tolerance is none, so one bad record stops the task
why-stage-failed = { $stage ->
    [KEY_CONVERTER] the key converter
    [VALUE_CONVERTER] the value converter
    [HEADER_CONVERTER] the header converter
    [TRANSFORMATION] a transform
   *[other] the task
} failed on a record: { $message }
why-produced = that record was produced to { $topic }-{ $partition } at offset { $offset }, with the value { $value }

why-late-dropped = a record with the key { $key } and the event time { $time } s was dropped from a closed window
why-window-closed = that window is from { $start } s to { $end } s, with a grace period of { $grace } s
why-stream-time = a record that arrived earlier had already moved stream time to { $time } s

why-compatibility = the compatibility level of { $subject } was { $level }
why-no-default = { $direction ->
    [backward] the new schema cannot read the records of version { $version }: they lack the field { $field }, which has no default
   *[forward] version { $version } cannot read the records of the new schema: they lack the field { $field }, which has no default
}
why-incompatible = { $direction ->
    [backward] the new schema cannot read the records of version { $version } ({ $error })
   *[forward] version { $version } cannot read the records of the new schema ({ $error })
}
why-unframed = the value at offset { $offset } of { $topic }-{ $partition } does not start with the magic byte and a schema ID
