"""`confluent_kafka.schema_registry.error`."""


class SchemaRegistryError(Exception):
    """An error response of the registry."""

    __module__ = "confluent_kafka.schema_registry.error"
    UNKNOWN = -1

    def __init__(self, http_status_code: int, error_code: int, error_message: str) -> None:
        self.http_status_code, self.error_code, self.error_message = http_status_code, error_code, error_message

    def __str__(self) -> str:
        return f"{self.error_message} (HTTP status code {self.http_status_code}, SR code {self.error_code})"

    def __repr__(self) -> str:
        return self.__str__()


class SchemaParseException(Exception):
    __module__ = "fastavro._schema_common"


class UnknownType(ValueError):
    __module__ = "fastavro._schema_common"
