"""`zlib.crc32`, the hash of librdkafka's default partitioner."""

from binascii import crc32  # noqa: F401
