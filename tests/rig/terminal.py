"""A command that runs in a terminal while a transcript continues."""

import contextlib
import os
import pty
import signal
import subprocess
import termios
import threading
import time
from pathlib import Path

SETTLE_LIMIT_S = 60
EXIT_LIMIT_S = 90


class Terminal:
    """Standard input and output are a pseudo-terminal without echo. Standard error is a pipe."""

    def __init__(self, command: str, environment: dict[str, str], folder: Path) -> None:
        self.master, slave = pty.openpty()
        attributes = termios.tcgetattr(slave)
        attributes[1] &= ~termios.OPOST  # Keeps "\n" from becoming "\r\n".
        attributes[3] &= ~termios.ECHO
        termios.tcsetattr(slave, termios.TCSANOW, attributes)
        errors, errors_writer = os.pipe()
        # A rig that runs as a background job ignores SIGINT, and its children would inherit that.
        session = ["setsid", "--ctty", "env", "--default-signal=INT", "bash", "-c", command]
        self.process = subprocess.Popen(
            session, stdin=slave, stdout=slave, stderr=errors_writer, env=environment, cwd=folder
        )
        os.close(slave)
        os.close(errors_writer)
        self.stdout, self.stderr = bytearray(), bytearray()
        for source, buffer in ((self.master, self.stdout), (errors, self.stderr)):
            threading.Thread(target=copy, args=(source, buffer), daemon=True).start()

    def type_line(self, line: str) -> None:
        os.write(self.master, f"{line}\n".encode())

    def press(self, key: str) -> None:
        """Presses Ctrl-C or Ctrl-D and waits for the command to exit."""
        if key == "D":
            os.write(self.master, b"\x04")
        elif key == "C":
            os.killpg(self.process.pid, signal.SIGINT)
        else:
            raise ValueError(f"unknown key ^{key}")
        with contextlib.suppress(subprocess.TimeoutExpired):
            self.process.wait(EXIT_LIMIT_S)
        time.sleep(0.3)

    def settle(self, quiet_s: float) -> None:
        """Waits until the command has exited, or has printed nothing for `quiet_s` seconds."""
        start = changed = time.monotonic()
        size = 0
        while self.process.poll() is None:
            now = time.monotonic()
            if size != len(self.stdout) + len(self.stderr):
                size, changed = len(self.stdout) + len(self.stderr), now
            if now - changed > quiet_s or now - start > SETTLE_LIMIT_S:
                return
            time.sleep(0.05)
        time.sleep(0.2)

    def take_output(self) -> tuple[bytes, bytes]:
        """Standard output and standard error since the last call."""
        stdout, stderr = bytes(self.stdout), bytes(self.stderr)
        del self.stdout[: len(stdout)]
        del self.stderr[: len(stderr)]
        return stdout, stderr

    def kill(self) -> None:
        if self.process.poll() is None:
            os.killpg(self.process.pid, signal.SIGKILL)
            self.process.wait()


def copy(source: int, buffer: bytearray) -> None:
    # Reading a pseudo-terminal fails once its last writer has exited.
    with contextlib.suppress(OSError):
        while data := os.read(source, 65536):
            buffer.extend(data)
