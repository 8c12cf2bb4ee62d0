#!/usr/bin/env python3
"""Compares the produce throughput of `ottla serve` and Apache Kafka, one after the other on this machine."""

import argparse
import os
import re
import signal
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from cluster import BOOTSTRAP, Cluster, ClusterSpec, RigError
from distribution import Distribution
from rig import isolate

# Record size in bytes, and the number of records in a run.
WORKLOADS = {100: 2_000_000, 1000: 400_000}
PARTITIONS = 3


def tool(name: str, *arguments: str) -> str:
    script = Distribution(ClusterSpec.version).bin / f"{name}.sh"
    return subprocess.run([script, *BOOTSTRAP, *arguments], check=True, capture_output=True, text=True).stdout


def produce(topic: str, size_bytes: int, records: int) -> float:
    """Produces to a new topic with three replicas and `acks=all`, and returns the records per second."""
    tool("kafka-topics", "--create", "--topic", topic, "--partitions", str(PARTITIONS), "--replication-factor", "3")
    load = ["--num-records", str(records), "--record-size", str(size_bytes), "--throughput", "-1"]
    output = tool("kafka-producer-perf-test", "--topic", topic, *load, "--command-property", "acks=all")
    total = re.search(rf"^{records} records sent, ([\d.]+) records/sec.* 99\.9th", output, re.MULTILINE)
    if not total:
        raise RigError(f"not all records were sent:\n{output}")
    tool("kafka-topics", "--delete", "--topic", topic)
    return float(total[1])


def measure(name: str, runs: int) -> dict[int, float]:
    """Returns the best throughput for each record size. The JIT compiler takes several runs to warm up."""
    produce("warm-up", 1000, WORKLOADS[1000])
    best = {}
    for size_bytes, records in WORKLOADS.items():
        rates = [produce(f"run-{size_bytes}-{run}", size_bytes, records) for run in range(runs)]
        print(f"{name}, {size_bytes} bytes: {', '.join(f'{rate:,.0f}' for rate in rates)} records/s", flush=True)
        best[size_bytes] = max(rates)
    return best


@contextmanager
def ottla_serve(binary: Path) -> Iterator[None]:
    command = [str(binary), "serve", "--controllers", "1"]
    with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as server:
        try:
            if "ready\n" not in (server.stdout or []):
                raise RigError("ottla serve exited before it was ready")
            yield
        finally:
            server.kill()


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("ottla", type=Path, help="an optimized ottla binary")
    parser.add_argument("--runs", type=int, default=3)
    arguments = parser.parse_args()
    isolate({ClusterSpec.version})
    # Exit through the context managers, which stop the servers.
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))
    os.environ["RIG_DEFAULT_JVM"] = "1"
    try:
        with Cluster(ClusterSpec()):
            kafka = measure("Apache Kafka", arguments.runs)
        with ottla_serve(arguments.ottla):
            ottla = measure("Ottla", arguments.runs)
    except (RigError, OSError, subprocess.SubprocessError) as error:
        print(error, file=sys.stderr)
        return 1
    for size_bytes, rate in ottla.items():
        ratio = rate / kafka[size_bytes]
        print(f"{size_bytes} bytes: Ottla {rate:,.0f}, Kafka {kafka[size_bytes]:,.0f} records/s; ratio {ratio:.1f}")
    print("Ottla holds its data in memory and runs all nodes in one thread. Kafka writes to files, in four JVMs.")
    return 0


if __name__ == "__main__":
    sys.exit(main())
