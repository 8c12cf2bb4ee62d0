### “What will happen?”: predictions about the current state of the cluster.

guess-ask = What will happen?
# Shown while the engine simulates ahead.
guess-simulating = Simulating…
guess-nothing = There is nothing to predict right now. Kill or pause a broker while a producer is sending, press Pause, and ask again.
guess-leave = Close question
guess-next-leader = Which broker will replace { $leader } as the leader of { $topic }-{ $partition }?
guess-first-leader = Partition { $topic }-{ $partition } has no leader. Which broker will be elected?
guess-controller = There is no active controller. Which controller will be elected?
guess-readable = The high watermark of { $topic }-{ $partition } is stuck at offset { $offset }. Which records will consumers receive?
guess-redelivered = The consumer of { $topic }-{ $partition } in group { $group } has left or is about to. Which records will be delivered again to the next consumer?
guess-answer-no-node = none
guess-answer-no-records = no records
guess-answer-offset = offset { $offset }
guess-answer-offsets = offsets { $first } to { $last }
guess-answer-skipped = none, and it skips ahead to offset { $offset }
guess-answer-no-more = no new records
guess-answer-up-to = all records up to offset { $offset }
guess-watch = Your prediction: { $answer }. Watch what happens.
guess-because-unchanged = Nothing changed.
guess-because-high-watermark = The high watermark advances once every replica in the ISR has the record (in Kafka 4, the ISR must also meet min.insync.replicas). A replica that lags for too long is removed from the ISR.
guess-because-reset = The group had no committed offset, so auto.offset.reset determines where the next consumer starts.
guess-because-committed = The next consumer starts at the group’s committed offset, regardless of what was consumed after that commit.
guess-because-later-commit = The group committed a later offset before the partition was reassigned, and the next consumer starts there.
guess-because-no-majority = An election needs votes from a majority of the controllers.
guess-because-votes = The first candidate to get a majority wins. A controller votes only for a candidate whose metadata log is at least as up to date as its own.
guess-because-no-isr = A clean election needs an in-sync replica or, in Kafka 4, an eligible leader replica (ELR), and none is online.
guess-because-isr = The controller elects the first assigned replica that is online and in the ISR.
guess-because-outside-isr = This replica was not in the ISR when you were asked. It either rejoined first, was an eligible leader replica (ELR), or won an unclean election.
