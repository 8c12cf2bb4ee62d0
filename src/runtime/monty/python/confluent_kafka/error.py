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


def _also_serialization_error(cls: Any) -> Any:
    """Adds a second base class, which a class statement cannot have."""
    cls._ot_mro += (SerializationError,)
    return cls


@_also_serialization_error
class KeyDeserializationError(ConsumeError):
    def __init__(self, exception: Any = None, kafka_message: Any = None) -> None:
        super().__init__(KafkaError(KafkaError._KEY_DESERIALIZATION, str(exception)), exception, kafka_message)


@_also_serialization_error
class ValueDeserializationError(ConsumeError):
    def __init__(self, exception: Any = None, kafka_message: Any = None) -> None:
        super().__init__(KafkaError(KafkaError._VALUE_DESERIALIZATION, str(exception)), exception, kafka_message)


@_also_serialization_error
class KeySerializationError(ProduceError):
    def __init__(self, exception: Any = None) -> None:
        super().__init__(KafkaError(KafkaError._KEY_SERIALIZATION, str(exception)), exception)


@_also_serialization_error
class ValueSerializationError(ProduceError):
    def __init__(self, exception: Any = None) -> None:
        super().__init__(KafkaError(KafkaError._VALUE_SERIALIZATION, str(exception)), exception)
