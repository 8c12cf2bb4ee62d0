"""`SerializingProducer`."""

from typing import Any

from _ottla import _callback

from confluent_kafka._producer import Producer
from confluent_kafka.error import KeySerializationError, ValueSerializationError
from confluent_kafka.serialization import SerializationContext


def _serialize(serializer: Any, data: Any, ctx: SerializationContext, failure: Any) -> Any:
    try:
        return data if serializer is None else _callback(serializer, data, ctx)
    except Exception as error:
        raise failure(error)  # noqa: B904


class SerializingProducer(Producer):
    def __init__(self, conf: dict[str, Any]) -> None:
        conf = conf.copy()
        self._serializers = (conf.pop("key.serializer", None), conf.pop("value.serializer", None))
        super().__init__(conf)

    def produce(  # type: ignore[override]
        self,
        topic: str,
        key: Any = None,
        value: Any = None,
        partition: int = -1,
        on_delivery: Any = None,
        timestamp: int = 0,
        headers: Any = None,
    ) -> None:
        for_key, for_value = self._serializers
        key = _serialize(for_key, key, SerializationContext(topic, "key", headers), KeySerializationError)
        value = _serialize(for_value, value, SerializationContext(topic, "value", headers), ValueSerializationError)
        super().produce(topic, value, key, partition, on_delivery, None, timestamp, headers)
