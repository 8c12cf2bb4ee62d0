"""The producer's package."""

from kafka.producer.kafka import KafkaProducer as KafkaProducer
