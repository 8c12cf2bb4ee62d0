"""Fixtures that start Ottla, unless BOOTSTRAP_SERVERS names another cluster."""

import os
import uuid
from collections.abc import Iterator

import pytest
from confluent_kafka.admin import AdminClient
from confluent_kafka.cimpl import NewTopic
from ottla_server import Ottla, serve


@pytest.fixture(scope="session")
def ottla() -> Iterator[Ottla]:
    """The server, for injecting faults. On another cluster, a test that needs it is skipped."""
    if os.environ.get("BOOTSTRAP_SERVERS"):
        pytest.skip("Faults need a cluster that the fixture started")
    with serve() as server:
        yield server


@pytest.fixture(scope="session")
def bootstrap_servers(request: pytest.FixtureRequest) -> str:
    """The address of the cluster under test."""
    return os.environ.get("BOOTSTRAP_SERVERS") or request.getfixturevalue("ottla").bootstrap_servers


@pytest.fixture
def topic(bootstrap_servers: str) -> str:
    """A new topic with one partition and up to three replicas."""
    admin = AdminClient({"bootstrap.servers": bootstrap_servers})
    replicas = min(3, len(admin.list_topics(timeout=30).brokers))
    name = f"orders-{uuid.uuid4()}"
    config = {"min.insync.replicas": str(min(2, replicas))}
    admin.create_topics([NewTopic(name, num_partitions=1, replication_factor=replicas, config=config)])[name].result()
    return name
