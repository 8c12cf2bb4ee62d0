### The chart of a group's partition assignments over time.

holds-title = Partition assignment
holds-column-partition = Partition
holds-column-member = Member
holds-column-from = From
holds-column-to = To
holds-column-gap = Gap before assignment
holds-epoch = epoch { $number }, assigned by the coordinator
holds-generation = generation { $number }, { $assignor }
holds-owner = { $topic }-{ $partition } to process { $pid }
holds-spoken-none = No partitions are assigned.
holds-spoken = Partition assignment: { $owners }.
holds-longest-pause = Longest pause in the last rebalance: { $duration }.
