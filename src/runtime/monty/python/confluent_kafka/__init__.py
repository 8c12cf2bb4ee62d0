"""Confluent's Python client for Kafka, on the lab's clients. See docs/python-clients.md."""

from confluent_kafka._cluster import IsolationLevel as IsolationLevel
from confluent_kafka._cluster import Node as Node
from confluent_kafka._cluster import TopicCollection as TopicCollection
from confluent_kafka._cluster import TopicPartitionInfo as TopicPartitionInfo
from confluent_kafka._consumer import Consumer as Consumer
from confluent_kafka._error import KafkaError as KafkaError
from confluent_kafka._error import KafkaException as KafkaException
from confluent_kafka._groups import ConsumerGroupState as ConsumerGroupState
from confluent_kafka._groups import ConsumerGroupTopicPartitions as ConsumerGroupTopicPartitions
from confluent_kafka._groups import ConsumerGroupType as ConsumerGroupType
from confluent_kafka._producer import Producer as Producer
from confluent_kafka._values import Message as Message
from confluent_kafka._values import TopicPartition as TopicPartition
from confluent_kafka.deserializing_consumer import DeserializingConsumer as DeserializingConsumer
from confluent_kafka.serializing_producer import SerializingProducer as SerializingProducer

OFFSET_BEGINNING = -2
OFFSET_END = -1
OFFSET_STORED = -1000
OFFSET_INVALID = -1001
TIMESTAMP_NOT_AVAILABLE = 0
TIMESTAMP_CREATE_TIME = 1
TIMESTAMP_LOG_APPEND_TIME = 2

# The release whose behavior this module follows.
__version__ = "2.16.2"


def version() -> str:
    return __version__


def libversion() -> tuple[str, int]:
    return ("2.16.0", 0x021000FF)
