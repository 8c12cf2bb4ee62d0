"""The consumer's package."""

from kafka.consumer.group import KafkaConsumer as KafkaConsumer
