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
ACL_COUNT = 1000
# The cluster has no ACL, so the client can add ACLs. Its topics have some, so every request depends on them.
AUTHORIZER = [
    "--config=authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer",
    "--config=allow.everyone.if.no.acl.found=true",
]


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
def ottla_serve(binary: Path, *options: str) -> Iterator[list[int]]:
    command = [str(binary), "serve", "--controllers", "1", *options, "--data"]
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


def add_acls() -> None:
    """Allows ten users everything on 100 names. Half are prefixes, and most resemble the runs' topics."""
    principals = [f"--allow-principal=User:{name}" for name in ["ANONYMOUS", *(f"app-{n}" for n in range(9))]]
    others = [f"run-{size_bytes}-x{n}" for size_bytes in WORKLOADS for n in range(25)]
    for pattern_type, names in {"literal": others, "prefixed": ["run-", "warm-up-", *others[2:]]}.items():
        topics = [f"--topic={name}" for name in names]
        tool("kafka-acls", "--add", "--operation=All", f"--resource-pattern-type={pattern_type}", *principals, *topics)
    if (count := tool("kafka-acls", "--list").count("permissionType=ALLOW")) != ACL_COUNT:
        raise RigError(f"the cluster has {count} ACLs, not {ACL_COUNT}")


@contextmanager
def ottla_serve_with_acls(binary: Path) -> Iterator[list[int]]:
    with ottla_serve(binary, *AUTHORIZER) as pids:
        add_acls()
        yield pids


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("ottla", type=Path, help="an optimized ottla binary")
    parser.add_argument("--runs", type=int, default=3)
    parser.add_argument("--acls", action="store_true", help=f"compare Ottla with and without {ACL_COUNT} ACLs instead")
    arguments = parser.parse_args()
    isolate({ClusterSpec.version})
    # Exit through the context managers, which stop the servers.
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))
    os.environ["RIG_DEFAULT_JVM"] = "1"
    if arguments.acls:
        servers = {"Ottla": ottla_serve(arguments.ottla), "Ottla with ACLs": ottla_serve_with_acls(arguments.ottla)}
    else:
        servers = {"Kafka": apache_kafka(), "Ottla": ottla_serve(arguments.ottla)}
    try:
        baseline, subject = (measure(name, server, arguments.runs) for name, server in servers.items())
    except (RigError, OSError, subprocess.SubprocessError) as error:
        print(error, file=sys.stderr)
        return 1
    baseline_name, name = servers
    for label, value in subject.items():
        base = baseline[label]
        print(f"{label}: {name} {value:,.2f}, {baseline_name} {base:,.2f}; ratio {value / base:.3f}")
    return 0


if __name__ == "__main__":
    sys.exit(main())
