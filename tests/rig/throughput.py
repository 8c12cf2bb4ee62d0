#!/usr/bin/env python3
"""Compares the start time, memory and CPU time of `ottla serve --data` and Apache Kafka, one after the other."""

import argparse
import json
import os
import re
import signal
import statistics
import subprocess
import sys
import tempfile
import threading
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import AbstractContextManager, contextmanager
from functools import partial
from http.client import HTTPConnection
from pathlib import Path

from cluster import Cluster, ClusterSpec, RigError
from distribution import Distribution
from rig import isolate

# Record size in bytes, and the number of records in a run.
WORKLOADS = {100: 2_000_000, 1000: 400_000}
PARTITIONS = 3
IDLE_S = 5
PORT = 9092
OTHER_PORT = 19092
CONSOLE_PORT = 8090
# As in src/site/ui/src/view/live/mod.rs.
POLL_S = 0.3
ACL_COUNT = 1000
# The cluster has no ACL, so the client can add ACLs. Its topics have some, so every request depends on them.
ACL_OPTIONS = [
    f"--base-port={OTHER_PORT}",
    "--config=authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer",
    "--config=allow.everyone.if.no.acl.found=true",
]


def tool(port: int, name: str, *arguments: str) -> str:
    script = Distribution(ClusterSpec.version).bin / f"{name}.sh"
    command = [str(script), "--bootstrap-server", f"localhost:{port}", *arguments]
    return subprocess.run(command, check=True, capture_output=True, text=True).stdout


def cpu_s(pids: list[int]) -> float:
    """The user and system time of these processes, with all their threads."""
    stats = (Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split() for pid in pids)
    return sum(int(fields[11]) + int(fields[12]) for fields in stats) / os.sysconf("SC_CLK_TCK")


def resident_mb(pids: list[int]) -> float:
    pages = sum(int(Path(f"/proc/{pid}/statm").read_text().split()[1]) for pid in pids)
    return pages * os.sysconf("SC_PAGE_SIZE") / 1e6


def produce(topic: str, size_bytes: int, pids: list[int], port: int = PORT) -> float:
    """Produces to a new topic with `acks=all`, and returns the servers' CPU seconds per million records."""
    tool(port, "kafka-topics", "--create", "--topic", topic, f"--partitions={PARTITIONS}", "--replication-factor=3")
    records = WORKLOADS[size_bytes]
    load = ["--num-records", str(records), "--record-size", str(size_bytes), "--throughput", "-1"]
    before_s = cpu_s(pids)
    output = tool(port, "kafka-producer-perf-test", "--topic", topic, *load, "--command-property", "acks=all")
    per_million_s = (cpu_s(pids) - before_s) * 1e6 / records
    total = re.search(rf"^{records} records sent, ([\d.]+) records/sec.* 99\.9th", output, re.MULTILINE)
    if not total:
        raise RigError(f"not all records were sent:\n{output}")
    tool(port, "kafka-topics", "--delete", "--topic", topic)
    print(f"  {topic} on {port}: {per_million_s:.2f} CPU s per million, {float(total[1]):,.0f} records/s", flush=True)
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
            produce(f"warm-up-{size_bytes}", size_bytes, pids)
        for size_bytes in WORKLOADS:
            costs = [produce(f"run-{size_bytes}-{run}", size_bytes, pids) for run in range(runs)]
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
    for pattern_type, names in {"literal": others, "prefixed": ["run-", *others[1:]]}.items():
        topics = [f"--topic={name}" for name in names]
        pattern = f"--resource-pattern-type={pattern_type}"
        tool(OTHER_PORT, "kafka-acls", "--add", "--operation=All", pattern, *principals, *topics)
    if (count := tool(OTHER_PORT, "kafka-acls", "--list").count("permissionType=ALLOW")) != ACL_COUNT:
        raise RigError(f"the cluster has {count} ACLs, not {ACL_COUNT}")


def compare_loads(label: str, plain: list[int], other: list[int], runs: int) -> None:
    """Loads both servers at once, because a machine's speed can drift by more than the difference between them."""
    with ThreadPoolExecutor() as pool:
        for size_bytes in WORKLOADS:
            ratios = []
            for run in range(runs):
                load = partial(produce, f"run-{size_bytes}-{run}", size_bytes)
                plain_s, other_s = pool.map(load, [plain, other], [PORT, OTHER_PORT])
                ratios.append(other_s / plain_s)
            spread = f"from {min(ratios):.3f} to {max(ratios):.3f}"
            print(f"CPU {label}, records of {size_bytes} bytes: ratio {statistics.median(ratios):.3f}, {spread}")


def compare_acls(binary: Path, runs: int) -> None:
    with ottla_serve(binary) as plain, ottla_serve(binary, *ACL_OPTIONS) as with_acls:
        add_acls()
        compare_loads("with ACLs", plain, with_acls, runs)


def poll_live_page(closed: threading.Event) -> None:
    """Sends the requests of an open live page. A browser would compete with the servers for the processors."""
    poll: dict[str, object] = {}
    has_seen_producer = False
    while not closed.wait(POLL_S):
        connection = HTTPConnection("127.0.0.1", CONSOLE_PORT, timeout=60)
        connection.request("POST", "/api/live", json.dumps(poll), {"Content-Type": "application/json"})
        state = json.load(connection.getresponse())
        lab = state["diagram"]["lab"]
        poll["partitions"] = [f"{topic['name']}-{index}" for topic in lab["topics"] for index in range(PARTITIONS)]
        if state["events"]:
            poll["next_event"] = state["events"][-1]["line"]["id"] + 1
        has_seen_producer |= any(client["records"] for client in lab["clients"])
    if not has_seen_producer:
        raise RigError("the live page showed no producer")


def compare_live(binary: Path, runs: int) -> None:
    with tempfile.TemporaryDirectory() as site:
        # The server follows its clients only if it has the page.
        Path(site, "live.html").touch()
        console = ["--console", f"--site={site}"]
        options = [*console, f"--base-port={OTHER_PORT}", f"--console-port={CONSOLE_PORT}"]
        with ottla_serve(binary) as plain, ottla_serve(binary, *options) as live:
            compare_loads("with --console, against none", plain, live, runs)
        with (
            ottla_serve(binary, *console, "--console-port=0") as unwatched,
            ottla_serve(binary, *options) as live,
            ThreadPoolExecutor() as pool,
        ):
            closed = threading.Event()
            page = pool.submit(poll_live_page, closed)
            try:
                compare_loads("with the page open, against closed", unwatched, live, runs)
            finally:
                closed.set()
            page.result()


def compare_kafka(binary: Path, runs: int) -> None:
    kafka, ottla = measure("Kafka", apache_kafka(), runs), measure("Ottla", ottla_serve(binary), runs)
    for label, value in ottla.items():
        print(f"{label}: Ottla {value:,.2f}, Kafka {kafka[label]:,.2f}; ratio {value / kafka[label]:.3f}")


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("ottla", type=Path, help="an optimized ottla binary")
    parser.add_argument("--runs", type=int, default=3)
    parser.add_argument("--acls", action="store_true", help=f"compare Ottla with and without {ACL_COUNT} ACLs instead")
    parser.add_argument("--live", action="store_true", help="measure --console and its live page instead")
    arguments = parser.parse_args()
    isolate({ClusterSpec.version})
    # Exit through the context managers, which stop the servers.
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))
    os.environ["RIG_DEFAULT_JVM"] = "1"
    compare = compare_acls if arguments.acls else compare_live if arguments.live else compare_kafka
    try:
        compare(arguments.ottla, arguments.runs)
    except (RigError, OSError, subprocess.SubprocessError) as error:
        print(error, file=sys.stderr)
        return 1
    return 0


if __name__ == "__main__":
    sys.exit(main())
