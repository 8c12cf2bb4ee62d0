"""`confluent_kafka.serialization`: the serializers for strings and numbers."""

import struct
from typing import Any

from confluent_kafka._error import KafkaException


class SerializationError(KafkaException):
    __module__ = "confluent_kafka.serialization"


class MessageField:
    NONE = "none"
    KEY = "key"
    VALUE = "value"


class SerializationContext:
    def __init__(self, topic: str, field: str, headers: Any = None) -> None:
        self.topic, self.field, self.headers = topic, field, headers


class Serializer:
    def __call__(self, obj: Any, ctx: Any = None) -> Any:
        raise NotImplementedError


class Deserializer:
    def __call__(self, value: Any, ctx: Any = None) -> Any:
        raise NotImplementedError


class StringSerializer(Serializer):
    def __init__(self, codec: str = "utf_8") -> None:
        self.codec = codec

    def __call__(self, obj: Any, ctx: Any = None) -> Any:
        return None if obj is None else obj.encode(self.codec)


class StringDeserializer(Deserializer):
    def __init__(self, codec: str = "utf_8") -> None:
        self.codec = codec

    def __call__(self, value: Any, ctx: Any = None) -> Any:
        try:
            return None if value is None else value.decode(self.codec)
        except UnicodeDecodeError as error:
            raise SerializationError(str(error)) from error


def _pack(format: str, obj: Any) -> Any:
    try:
        return None if obj is None else struct.pack(format, obj)
    except struct.error as error:
        raise SerializationError(str(error)) from error


def _unpack(format: str, value: Any) -> Any:
    try:
        return None if value is None else struct.unpack(format, value)[0]
    except struct.error as error:
        raise SerializationError(str(error)) from error


class IntegerSerializer(Serializer):
    def __call__(self, obj: Any, ctx: Any = None) -> Any:
        return _pack(">i", obj)


class IntegerDeserializer(Deserializer):
    def __call__(self, value: Any, ctx: Any = None) -> Any:
        return _unpack(">i", value)


class DoubleSerializer(Serializer):
    def __call__(self, obj: Any, ctx: Any = None) -> Any:
        return _pack(">d", obj)


class DoubleDeserializer(Deserializer):
    def __call__(self, value: Any, ctx: Any = None) -> Any:
        return _unpack(">d", value)
