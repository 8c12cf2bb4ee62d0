"""`confluent_kafka.error`."""

from typing import Any

from confluent_kafka._error import KafkaError as KafkaError
from confluent_kafka._error import KafkaException as KafkaException
from confluent_kafka.serialization import SerializationError as SerializationError


class _ClientError(KafkaException):
    def __init__(self, kafka_error: KafkaError, exception: Any = None, kafka_message: Any = None) -> None:
        super().__init__(kafka_error)
        self.code, self.name = kafka_error.code(), kafka_error.name()
        self.exception, self.kafka_message = exception, kafka_message


class ConsumeError(_ClientError):
    pass


class ProduceError(_ClientError):
    pass
