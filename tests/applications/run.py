"""Checks that `ottla test` gives the right verdict for each application in cases.toml."""

import argparse
import json
import os
import shutil
import signal
import subprocess
import sys
import time
import tomllib
from concurrent.futures import ThreadPoolExecutor, as_completed
from dataclasses import dataclass, field
from pathlib import Path
from xml.etree import ElementTree

HERE = Path(__file__).resolve().parent
TARGET = HERE.parents[1] / "target" / "applications"
BUILD = TARGET / "build"
PYTHON = TARGET.parent / "clients" / "python" / "bin" / "python"
JVM_OPTIONS = ["-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"]
CASE_TIMEOUT_S = 1200
STOP_TIMEOUT_S = 30
SEND = "curl --fail --silent --show-error --request POST 127.0.0.1:$SERVER_PORT/$OTTLA_KEY"
SCENARIOS = [
    "no-faults",
    "writes-refused",
    "bad-record",
    "killed-before-commit",
    "killed-after-commit",
    "sigterm",
    "paused",
    "second-instance",
    "acknowledgement-lost",
    "leader-killed",
]


@dataclass(frozen=True)
class Case:
    """A table of cases.toml."""

    name: str
    java: str = ""
    python: str = ""
    script: str = "styles.py"
    options: list[str] = field(default_factory=lambda: ["--output", "invoices"])
    passes: list[str] = field(default_factory=list)
    skips: list[str] = field(default_factory=list)
    misses: list[str] = field(default_factory=list)
    ends: list[str] = field(default_factory=list)
    fails: list[str] = field(default_factory=list)
    says: str = ""
    leaves: str = ""
    flags: str = ""
    guarantee: str = "at-least-once"
    wrapper: list[str] = field(default_factory=list)
    classpath: str = "classpath.txt"
    staging: list[str] | None = None

    @property
    def report(self) -> Path:
        return TARGET / "reports" / self.name

    @property
    def expected(self) -> dict[str, str]:
        """The scenarios to run, with their outcomes."""
        lists = {"failure": self.fails, "passed": self.passes, "skipped": self.skips, "error": self.ends + self.misses}
        named = {scenario: outcome for outcome, scenarios in lists.items() for scenario in scenarios}
        return {"no-faults": "passed", **named} if named else dict.fromkeys(SCENARIOS, "passed")

    @property
    def command(self) -> list[str]:
        if self.python:
            return [str(PYTHON), str(HERE / self.script), *self.python.split()]
        return [*self.wrapper, "java", *JVM_OPTIONS, *self.java.split()]


def read_outcomes(junit: Path) -> dict[str, str]:
    """Each scenario's outcome: `failure`, `error`, `skipped` or `passed`."""
    return {
        test.attrib["name"]: next((item.tag for item in test if item.tag in ("failure", "error", "skipped")), "passed")
        for test in ElementTree.parse(junit).iter("testcase")
    }


def check(case: Case, status: int, output: str) -> list[str]:
    """The differences between a finished run and what the case expects."""
    problems = []
    expected_status = 1 if case.fails else 2 if case.ends or case.misses or (case.skips and not case.passes) else 0
    if status != expected_status:
        problems.append(f"exit status: expected {expected_status}, got {status}")
    if " ".join(case.says.split()) not in " ".join(output.split()):
        problems.append(f"the output does not contain {case.says!r}")
    if not (case.report / case.leaves).exists():
        problems.append(f"the file {case.leaves} is missing")
    try:
        outcomes = read_outcomes(case.report / "junit.xml")
    except (OSError, ElementTree.ParseError) as error:
        return [*problems, f"cannot read junit.xml: {error}"]
    for scenario, expected in case.expected.items():
        if outcomes.get(scenario) != expected:
            problems.append(f"{scenario}: expected {expected}, got {outcomes.get(scenario, 'no result')}")
    return problems


def run(case: Case, ottla: str) -> tuple[list[str], float]:
    """Runs a case, beside a second cluster if it has one, and returns its problems and its duration in seconds."""
    start = time.monotonic()
    environment = {**os.environ, "STATE": str(case.report / "state.txt")}
    if case.java:
        libraries = (BUILD / case.classpath).read_text().strip()
        environment["CLASSPATH"] = f"{BUILD / 'classes'}{os.pathsep}{libraries}"
    if case.staging is None:
        return run_test(case, ottla, environment), time.monotonic() - start
    serve = [ottla, "serve", "--json", "--base-port", "0", "--exit-with-parent", "--brokers", "1"]
    with subprocess.Popen(serve, stdin=subprocess.PIPE, stdout=subprocess.PIPE) as server:
        try:
            environment["STAGING"] = json.loads(next(iter(server.stdout or [])))["bootstrap_servers"]
            problems = run_test(case, ottla, environment)
            topics = subprocess.check_output([PYTHON, HERE / "topics.py"], env=environment, text=True).split()
        finally:
            server.kill()
    if topics != case.staging:
        problems.append(f"the second cluster's topics: expected {case.staging}, got {topics}")
    return problems, time.monotonic() - start


def run_test(case: Case, ottla: str, environment: dict[str, str]) -> list[str]:
    """Runs `ottla test`, and returns the case's problems."""
    shutil.rmtree(case.report, ignore_errors=True)
    case.report.mkdir(parents=True)
    command = [ottla, "test", "--guarantee", case.guarantee]
    command += ["--send", SEND] if case.script == "service.py" else ["--input", "orders"]
    command += [option.replace("{here}", str(HERE)).replace("{python}", str(PYTHON)) for option in case.options]
    command += [*case.flags.split(), "--base-port", "0", "--report", str(case.report)]
    for scenario in case.expected:
        command += ["--scenario", scenario]
    command += ["--", *case.command]
    output = case.report / "output.txt"
    with (
        output.open("wb") as log,
        subprocess.Popen(
            command, stdin=subprocess.DEVNULL, stdout=log, stderr=log, env=environment, cwd=case.report
        ) as process,
    ):
        try:
            status = process.wait(CASE_TIMEOUT_S)
            problems = check(case, status, output.read_text("utf-8", "replace"))
        except subprocess.TimeoutExpired:
            problems = [f"did not finish in {CASE_TIMEOUT_S} s"]
            # SIGINT lets Ottla stop the application.
            process.send_signal(signal.SIGINT)
            try:
                process.wait(STOP_TIMEOUT_S)
            except subprocess.TimeoutExpired:
                process.kill()
    return problems


def prepare_java(*, build: bool) -> None:
    environment = {"MAVEN_OPTS": " ".join(JVM_OPTIONS), **os.environ}
    if build and subprocess.call(["mvn", "--batch-mode", "--quiet", "compile"], cwd=HERE, env=environment) != 0:
        sys.exit("the applications do not compile")
    if not (BUILD / "classpath.txt").exists():
        sys.exit("the applications are not built; run without --no-build")


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("ottla", metavar="PATH_TO_OTTLA")
    parser.add_argument("names", metavar="NAME", nargs="*", default=[], help="the cases to run (default: all)")
    parser.add_argument("--jobs", metavar="N", type=int, default=1, help="how many cases run at once (default: 1)")
    parser.add_argument("--no-build", action="store_true", help="use the last Maven build")
    parser.add_argument("--python", action="store_true", help="run only the Python cases, which need no build")
    options = parser.parse_intermixed_args()
    tables = tomllib.loads((HERE / "cases.toml").read_text("utf-8"))
    if unknown := [name for name in options.names if name not in tables]:
        parser.error(f"cases.toml has no case {', '.join(unknown)}")
    ottla = shutil.which(options.ottla)
    if not ottla:
        parser.error(f"{options.ottla} is not an executable file")
    if options.jobs < 1:
        parser.error("--jobs must be at least 1")
    cases = [Case(name, **table) for name, table in tables.items() if name in options.names or not options.names]
    cases = [case for case in cases if case.python or not options.python]
    if any(case.java for case in cases):
        prepare_java(build=not options.no_build)

    failed = 0
    pool = ThreadPoolExecutor(options.jobs)
    try:
        runs = {pool.submit(run, case, str(Path(ottla).resolve())): case for case in cases}
        for finished in as_completed(runs):
            case, (problems, seconds) = runs[finished], finished.result()
            print(f"{'FAIL' if problems else 'ok':4}  {case.name:30} {seconds:4.0f} s", flush=True)
            if problems:
                failed += 1
                for line in [*problems, f"see {case.report}"]:
                    print(f"      {line}", flush=True)
    finally:
        # After Ctrl-C, the remaining cases must not start.
        pool.shutdown(cancel_futures=True)
    print(f"{len(cases) - failed} of {len(cases)} cases got the right verdict")
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
