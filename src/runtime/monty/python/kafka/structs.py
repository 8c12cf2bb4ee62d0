"""The named tuples of the API."""

from collections import namedtuple

TopicPartition = namedtuple("TopicPartition", "topic partition")
OffsetAndMetadata = namedtuple("OffsetAndMetadata", "offset metadata leader_epoch", defaults=[None, "", -1])
OffsetAndTimestamp = namedtuple("OffsetAndTimestamp", "offset timestamp leader_epoch")
ConsumerGroupMetadata = namedtuple(
    "ConsumerGroupMetadata",
    "group_id generation_id member_id group_instance_id state",
    defaults=[None, -1, "", None, "<unjoined>"],
)
