# What a recovery has removed. Text between backticks is set as code.

recovery-removed = Ottla rewound the cluster, which removed { $things }. Real Kafka has no undo.
recovery-rewound = Ottla rewound the cluster by { $seconds ->
    [one] 1 second
   *[other] { $seconds } seconds
}.
recovery-lesson-cluster = This is the cluster that the lesson's own commands produce. Your run is on the Timeline.
recovery-files = The files that you changed are in `{ $folder }`.
recovery-some-files = Not all of your files could be copied to `{ $folder }`. Your earlier run on the Timeline has them.
recovery-and = { $first } and { $last }
recovery-more = { $count ->
    [one] 1 other change
   *[other] { $count } other changes
}
recovery-topic = the new topic `{ $topic }`
recovery-records = { $count ->
    [one] 1 record
   *[other] { $count } records
} of `{ $topic }`
recovery-member = your consumer in the group `{ $group }`
recovery-program = the changes made by `{ $program }`
recovery-exit = the exit of `{ $program }`
recovery-heal = your repair of a fault
rehearsal-no-verdict = The lesson's own command did not have its usual effect.
rehearsal-terminal-busy = The program in the task's terminal does not stop.
