"""Runs a transcript against Apache Kafka and rewrites its recorded output. See `tests/transcripts/README.md`."""

import os
import re
import shlex
import signal
import subprocess
import sys
import time
from collections import deque
from pathlib import Path

from cluster import Cluster, ClusterSpec, RigError
from terminal import Terminal

STEP = re.compile(r"(?:\[(?P<terminal>[a-z0-9-]+)\])?(?P<kind>[$<@^]) ?(?P<rest>.*)")
OUTPUT = re.compile(r"(?:\[[a-z0-9-]+\])?[|!?]")
QUIET_S = 2.5
# A JVM prints nothing while it starts.
FIRST_QUIET_S = 4.0
LIMIT_S = 120.0
UNTIL_LIMIT_S = 90


def parse_header(text: str) -> ClusterSpec:
    """The cluster that a transcript asks for."""
    header = dict(re.findall(r"^# (version|brokers|controllers): *(\S+)", text, re.MULTILINE))
    return ClusterSpec(
        version=header.get("version", ClusterSpec.version),
        brokers=int(header.get("brokers", ClusterSpec.brokers)),
        controllers=int(header.get("controllers", ClusterSpec.controllers)),
        settings=dict(re.findall(r"^# config: ([^=\n]+)=(.*)", text, re.MULTILINE)),
        jmx="kafka-jmx" in text or "JmxTool" in text,
    )


def record(path: Path) -> None:
    """Records one transcript on a new cluster. The file is unchanged if that fails."""
    text = path.read_bytes().decode()
    with Cluster(parse_header(text)) as cluster:
        recorder = Recorder(cluster, text)
        try:
            recorder.run()
        finally:
            # A client that is left running would connect to the next transcript's cluster.
            for name, terminal in recorder.terminals.items():
                print(f"{path}: terminal {name} is still running at the end", file=sys.stderr)
                terminal.kill()
    path.write_bytes("\n".join(recorder.lines).encode())


def output_lines(prefix: str, output: bytes) -> list[str]:
    """Output in transcript notation, where a last line without a newline ends in a backslash."""
    *whole, unfinished = output.decode(errors="replace").split("\n")
    lines = [f"{prefix} {line}" if line else prefix for line in whole]
    return [*lines, f"{prefix} {unfinished}\\"] if unfinished else lines


def exit_status(returncode: int) -> int:
    """The status as a shell reports it: 128 plus the number of a fatal signal."""
    return 128 - returncode if returncode < 0 else returncode


class Recorder:
    """Runs the steps of a transcript, and collects them with their new output in `lines`."""

    def __init__(self, cluster: Cluster, text: str) -> None:
        self.cluster = cluster
        self.script = deque(line for line in text.split("\n") if not OUTPUT.match(line))
        self.lines: list[str] = []
        self.terminals: dict[str, Terminal] = {}
        self.environment = cluster.environment()
        self.folder = cluster.folder / "work"
        self.folder.mkdir()

    def run(self) -> None:
        options: dict[str, str] = {}
        while self.script:
            line = self._next_line()
            if line.startswith("#~ "):
                words = line[3:].partition("#")[0].split()  # A reason may follow the options.
                options = {key: value for key, _, value in (word.partition("=") for word in words)}
            elif step := STEP.match(line):
                self._step(step["terminal"], step["kind"], step["rest"], options)
                options = {}

    def _next_line(self) -> str:
        self.lines.append(self.script.popleft())
        return self.lines[-1]

    def _step(self, name: str | None, kind: str, rest: str, options: dict[str, str]) -> None:
        quiet_s = float(options.get("quiet", QUIET_S))
        if kind == "@":
            self._action(shlex.split(rest), quiet_s)
            return
        if kind == "$" and name is None:
            self._command(rest, float(options.get("limit", LIMIT_S)))
            return
        if kind == "$" and name is not None:
            self.terminals[name] = Terminal(rest, self.environment, self.folder)
            self.terminals[name].settle(max(quiet_s, FIRST_QUIET_S))
        elif name is None or name not in self.terminals:
            raise RigError(f"nothing is running to receive {self.lines[-1]!r}")
        elif kind == "<":
            self.terminals[name].type_line(rest)
            self.terminals[name].settle(quiet_s)
        else:
            self.terminals[name].press(rest)
        self._collect(name)

    def _command(self, command: str, limit_s: float) -> None:
        stdin = ""
        while self.script and self.script[0].startswith("<"):
            stdin += self._next_line()[1:].removeprefix(" ") + "\n"
        stdout, stderr, status = self._bash(command, stdin, limit_s)
        self.lines += [*output_lines("|", stdout), *output_lines("!", stderr), f"? {status}"]

    def _bash(self, command: str, stdin: str, limit_s: float) -> tuple[bytes, bytes, str]:
        with subprocess.Popen(
            ["bash", "-c", command],
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            stderr=subprocess.PIPE,
            env=self.environment,
            cwd=self.folder,
            start_new_session=True,
        ) as process:
            try:
                return *process.communicate(stdin.encode(), limit_s), str(exit_status(process.returncode))
            except subprocess.TimeoutExpired:
                os.killpg(process.pid, signal.SIGKILL)
                return *process.communicate(), "timeout"

    def _action(self, words: list[str], quiet_s: float) -> None:
        match words:
            case ["sleep", seconds]:
                time.sleep(float(seconds))
            case ["until", pattern, command]:
                self._until(pattern, command)
            case ["look"]:
                for name, terminal in list(self.terminals.items()):
                    terminal.settle(quiet_s)
                    self._collect(name)
            case ["kill" | "stop" | "start" | "pause" | "resume" as action, *nodes]:
                for node in nodes:
                    self.cluster.act(action, node)
                if action == "start":
                    time.sleep(3)  # A broker listens before the controller unfences it.
            case _:
                raise RigError(f"unknown action {self.lines[-1]!r}")

    def _until(self, pattern: str, command: str) -> None:
        deadline = time.monotonic() + UNTIL_LIMIT_S
        while not re.search(pattern, output := self._bash(command, "", LIMIT_S)[0].decode(), re.MULTILINE):
            if time.monotonic() > deadline:
                raise RigError(f"{command!r} never printed {pattern!r}; its last output was:\n{output}")
            time.sleep(0.5)

    def _collect(self, name: str) -> None:
        terminal = self.terminals[name]
        stdout, stderr = terminal.take_output()
        self.lines += output_lines(f"[{name}]|", stdout) + output_lines(f"[{name}]!", stderr)
        if (returncode := terminal.process.poll()) is not None:
            self.lines.append(f"[{name}]? {exit_status(returncode)}")
            del self.terminals[name]
