"""Starts and controls `ottla serve`."""

import json
import os
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from typing import IO, Any


class Ottla:
    """A running cluster, controlled through its standard input and output."""

    def __init__(self, commands: IO[str], replies: IO[str]) -> None:
        self._commands = commands
        self._replies = replies
        self.bootstrap_servers: str = self._read_reply()["bootstrap_servers"]

    def control(self, line: str) -> dict[str, Any]:
        """Sends a control line, such as `kill 2`, and returns the reply."""
        print(line, file=self._commands, flush=True)
        reply = self._read_reply()
        if not reply["ok"]:
            raise RuntimeError(f"{line}: {reply['error']}")
        return reply

    def leader(self, topic: str, partition: int) -> int:
        """Waits until a running broker is the partition's leader, and returns its ID."""
        return int(self.control(f"leader {topic} {partition}")["leader"])

    def _read_reply(self) -> dict[str, Any]:
        line = self._replies.readline()
        if not line:
            raise RuntimeError("ottla serve has exited. See its standard error for the reason.")
        return dict(json.loads(line))


@contextmanager
def serve() -> Iterator[Ottla]:
    """Runs three brokers on free ports."""
    command = [os.environ.get("OTTLA", "ottla"), "serve", "--json", "--base-port", "0", "--exit-with-parent"]
    with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, encoding="utf-8") as process:
        assert process.stdin and process.stdout
        try:
            yield Ottla(process.stdin, process.stdout)
        finally:
            process.terminate()
            process.wait()
