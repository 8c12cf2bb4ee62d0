#!/usr/bin/env python3
"""Runs Apache Kafka on a private loopback network, to record what Ottla is compared with."""

import argparse
import os
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

from cluster import Cluster, ClusterSpec, RigError
from distribution import RELEASES, ROOT, Distribution
from record import parse_header, record

# Set in the copy of this program that runs inside the network namespace.
ISOLATED = "RIG_ISOLATED"


def parse_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__)
    commands = parser.add_subparsers(dest="action", required=True)
    fetch = commands.add_parser("fetch", help="download Kafka's jars and write its tool scripts")
    fetch.add_argument("versions", nargs="+", choices=RELEASES)
    run = commands.add_parser("run", help="start a cluster, run a command with Kafka's tools on PATH, then stop it")
    run.add_argument("--version", choices=RELEASES, default=ClusterSpec.version)
    run.add_argument("--brokers", type=int, default=ClusterSpec.brokers)
    run.add_argument("--controllers", type=int, default=ClusterSpec.controllers)
    run.add_argument("--jmx", action="store_true", help="open JMX on port 9998 plus each node's ID")
    run.add_argument("--config", type=Path, help="a file with one KEY=VALUE a line, for every node")
    run.add_argument("command", nargs="+", help="put -- before it")
    transcripts = commands.add_parser("record", help="run transcripts and rewrite their recorded output")
    transcripts.add_argument("files", nargs="+", type=Path)
    return parser.parse_args()


def isolate(versions: set[str]) -> None:
    """Downloads the versions, then restarts this program with its own mounts and a network with Kafka's ports free."""
    if os.environ.get(ISOLATED):
        return
    for version in sorted(versions):
        Distribution(version).fetch()
    user = [] if os.geteuid() == 0 else ["--map-root-user"]
    loopback = ["sh", "-c", 'PATH="$PATH:/usr/sbin:/sbin" ip link set lo up && exec "$@"', "sh"]
    command = ["unshare", "--net", "--mount", *user, *loopback, sys.executable, *sys.argv]
    os.execvpe("unshare", command, {**os.environ, ISOLATED: "1"})


def mount_certificates(folder: Path) -> None:
    """Shows the lab's ready-made certificates at their path in a lab, to the rig's processes only."""
    target = folder / "kafka/tls"
    shutil.copytree(ROOT / "src/kafka/security/certificates", target)
    for name in ("broker", "expired", "misnamed", "mara", "stranger"):
        key = target / f"{name}.key" if (target / f"{name}.key").exists() else target / "broker.key"
        (target / f"{name}.pem").write_text(key.read_text() + (target / f"{name}.crt").read_text())
    subprocess.run(["mount", "-t", "overlay", "overlay", "-o", f"lowerdir={folder}:/etc", "/etc"], check=True)


def read_settings(path: Path | None) -> dict[str, str]:
    lines = path.read_text().splitlines() if path else []
    return dict(line.split("=", 1) for line in lines if line and not line.startswith("#"))


def run_command(spec: ClusterSpec, command: list[str]) -> int:
    isolate({spec.version})
    with Cluster(spec) as cluster:
        return subprocess.call(command, env=cluster.environment())


def record_files(files: list[Path]) -> int:
    isolate({parse_header(path.read_bytes().decode()).version for path in files})
    folder = tempfile.TemporaryDirectory()
    if any(b"/etc/kafka/tls" in path.read_bytes() for path in files):
        mount_certificates(Path(folder.name))
    status = 0
    for path in files:
        try:
            record(path)
            print(f"recorded {path}")
        except (RigError, OSError, ValueError, subprocess.SubprocessError) as error:
            print(f"FAILED {path}: {error}", file=sys.stderr)
            status = 1
    return status


def main() -> int:
    arguments = parse_arguments()
    try:
        if arguments.action == "run":
            settings = read_settings(arguments.config)
            spec = ClusterSpec(arguments.version, arguments.brokers, arguments.controllers, settings, arguments.jmx)
            return run_command(spec, arguments.command)
        if arguments.action == "record":
            return record_files(arguments.files)
        for version in arguments.versions:
            Distribution(version).fetch()
    except (RigError, OSError, ValueError, subprocess.SubprocessError) as error:
        print(error, file=sys.stderr)
        return 1
    return 0


if __name__ == "__main__":
    sys.exit(main())
