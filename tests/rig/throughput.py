#!/usr/bin/env python3
"""Compares the start time, memory and CPU time of `ottla serve --data` and Apache Kafka, one after the other."""

import argparse
import os
import re
import signal
import statistics
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator
from contextlib import AbstractContextManager, contextmanager
from pathlib import Path

from cluster import BOOTSTRAP, Cluster, ClusterSpec, RigError
from distribution import Distribution
from rig import isolate

# Record size in bytes, and the number of records in a run.
WORKLOADS = {100: 2_000_000, 1000: 400_000}
PARTITIONS = 3
IDLE_S = 5


def tool(name: str, *arguments: str) -> str:
    script = Distribution(ClusterSpec.version).bin / f"{name}.sh"
    return subprocess.run([script, *BOOTSTRAP, *arguments], check=True, capture_output=True, text=True).stdout


def cpu_s(pids: list[int]) -> float:
    """The user and system time of these processes, with all their threads."""
    stats = (Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split() for pid in pids)
    return sum(int(fields[11]) + int(fields[12]) for fields in stats) / os.sysconf("SC_CLK_TCK")


def resident_mb(pids: list[int]) -> float:
    pages = sum(int(Path(f"/proc/{pid}/statm").read_text().split()[1]) for pid in pids)
    return pages * os.sysconf("SC_PAGE_SIZE") / 1e6


def produce(pids: list[int], topic: str, size_bytes: int) -> float:
    """Produces to a new topic with `acks=all`, and returns the servers' CPU seconds per million records."""
    tool("kafka-topics", "--create", "--topic", topic, "--partitions", str(PARTITIONS), "--replication-factor", "3")
    records = WORKLOADS[size_bytes]
    load = ["--num-records", str(records), "--record-size", str(size_bytes), "--throughput", "-1"]
    before_s = cpu_s(pids)
    output = tool("kafka-producer-perf-test", "--topic", topic, *load, "--command-property", "acks=all")
    per_million_s = (cpu_s(pids) - before_s) * 1e6 / records
    total = re.search(rf"^{records} records sent, ([\d.]+) records/sec.* 99\.9th", output, re.MULTILINE)
    if not total:
        raise RigError(f"not all records were sent:\n{output}")
    tool("kafka-topics", "--delete", "--topic", topic)
    print(f"  {topic}: {per_million_s:.2f} CPU s per million, {float(total[1]):,.0f} records/s", flush=True)
    return per_million_s


def measure(name: str, servers: AbstractContextManager[list[int]], runs: int) -> dict[str, float]:
    """Starts the servers, and returns each figure under its label."""
    print(name, flush=True)
    start = time.monotonic()
    with servers as pids:
        figures = {"Seconds until ready": time.monotonic() - start}
        time.sleep(IDLE_S)
        figures["Idle memory, MB"] = resident_mb(pids)
        # The JIT compiler takes more than one run to warm up.
        for size_bytes in WORKLOADS:
            produce(pids, f"warm-up-{size_bytes}", size_bytes)
        for size_bytes in WORKLOADS:
            costs = [produce(pids, f"run-{size_bytes}-{run}", size_bytes) for run in range(runs)]
            figures[f"CPU seconds per million records of {size_bytes} bytes"] = statistics.median(costs)
    return figures


@contextmanager
def apache_kafka() -> Iterator[list[int]]:
    with Cluster(ClusterSpec()) as cluster:
        yield [process.pid for process in cluster.processes.values()]


@contextmanager
def ottla_serve(binary: Path) -> Iterator[list[int]]:
    command = [str(binary), "serve", "--controllers", "1", "--data"]
    with (
        tempfile.TemporaryDirectory() as data,
        subprocess.Popen([*command, data], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as server,
    ):
        try:
            if "ready\n" not in (server.stdout or []):
                raise RigError("ottla serve exited before it was ready")
            yield [server.pid]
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
        kafka = measure("Apache Kafka", apache_kafka(), arguments.runs)
        ottla = measure("Ottla", ottla_serve(arguments.ottla), arguments.runs)
    except (RigError, OSError, subprocess.SubprocessError) as error:
        print(error, file=sys.stderr)
        return 1
    for label, value in ottla.items():
        print(f"{label}: Ottla {value:,.2f}, Kafka {kafka[label]:,.2f}; ratio {value / kafka[label]:.3f}")
    return 0


if __name__ == "__main__":
    sys.exit(main())
