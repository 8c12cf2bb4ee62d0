"""Prints the topics of the cluster in STAGING."""

import os

from confluent_kafka import Producer

print(*sorted(Producer({"bootstrap.servers": os.environ["STAGING"]}).list_topics(timeout=60).topics))
