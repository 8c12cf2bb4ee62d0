"""`DeserializingConsumer`."""

from typing import Any

from _ottla import _callback

from confluent_kafka._consumer import Consumer
from confluent_kafka.error import ConsumeError, KeyDeserializationError, ValueDeserializationError
from confluent_kafka.serialization import SerializationContext


def _deserialize(deserializer: Any, data: Any, field: str, message: Any, failure: Any) -> Any:
    if deserializer is None:
        return data
    try:
        return _callback(deserializer, data, SerializationContext(message.topic(), field, message.headers()))
    except Exception as error:
        raise failure(error, message)  # noqa: B904


class DeserializingConsumer(Consumer):
    def __init__(self, conf: dict[str, Any]) -> None:
        conf = conf.copy()
        self._deserializers = (conf.pop("key.deserializer", None), conf.pop("value.deserializer", None))
        super().__init__(conf)

    def poll(self, timeout: float = -1) -> Any:
        message = super().poll(timeout)
        if message is None:
            return None
        if message.error() is not None:
            raise ConsumeError(message.error(), kafka_message=message)
        key = _deserialize(self._deserializers[0], message.key(), "key", message, KeyDeserializationError)
        value = _deserialize(self._deserializers[1], message.value(), "value", message, ValueDeserializationError)
        message.set_key(key)
        message.set_value(value)
        return message

    def consume(self, num_messages: int = 1, timeout: float = -1) -> Any:
        raise NotImplementedError
