### The state of records in share groups.

share-group-caption = Share group records
share-group-column-group = Group
share-group-column-partition = Partition
share-group-column-start-offset = Start offset
share-group-column-offsets = Offsets
share-group-column-state = State
share-group-column-delivery-count = Delivery count
share-group-column-member = Member
share-group-window = { $topic }-{ $partition }: start offset { $start }, first undelivered offset { $next }
share-group-available = available
share-group-acquired = acquired
share-group-acknowledged = acknowledged
share-group-archived = archived
share-group-range-by-member = { $offsets }: { $state } by { $member }, delivery count { $deliveries }
share-group-range = { $offsets }: { $state }, delivery count { $deliveries }
