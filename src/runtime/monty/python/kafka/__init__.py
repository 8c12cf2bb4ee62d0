"""kafka-python, on the lab's clients. See docs/kafka-python.md."""

from _ottla import _removed_names

from kafka import admin as admin
from kafka import errors as errors
from kafka import structs as structs
from kafka.admin import KafkaAdminClient as KafkaAdminClient
from kafka.consumer.group import KafkaConsumer as KafkaConsumer
from kafka.consumer.subscription_state import ConsumerRebalanceListener as ConsumerRebalanceListener
from kafka.producer.kafka import KafkaProducer as KafkaProducer
from kafka.serializer import DefaultSerializer as DefaultSerializer
from kafka.serializer import Deserializer as Deserializer
from kafka.serializer import JsonSerializer as JsonSerializer
from kafka.serializer import Serializer as Serializer
from kafka.structs import ConsumerGroupMetadata as ConsumerGroupMetadata
from kafka.structs import OffsetAndMetadata as OffsetAndMetadata
from kafka.structs import TopicPartition as TopicPartition

# The release whose behavior this package follows.
__version__ = "3.0.13"

_removed_names["kafka"] = (
    "KafkaClient SimpleClient SimpleConsumer SimpleProducer KeyedProducer",
    "kafka-python 3 has no {}. Use KafkaProducer, KafkaConsumer or KafkaAdminClient.",
)
