"""Tests the exercises with the learner's own command."""

import json
import os
import re
import shutil
from pathlib import Path

from project import ROOT, CheckError, lint, run

FOLDER = ROOT / "exercises"
# The first page only sets the project up.
EXERCISES = [page["id"] for page in json.loads((FOLDER / "chapter.json").read_text(encoding="utf-8"))["pages"][1:]]
# What a page leaves out of the output: from such a line to the end of its paragraph.
BOILERPLATE = re.compile(r"^(Testing |  Log: |\nNot checked: )(.+\n)+", re.MULTILINE)
# Changes to a solution that must fail: the exercise, its file, and the text before and after.
WRONG_FIXES = {
    "drops-orders": (
        "producer",
        "InvoicePublisher",
        "producer.send",
        "if (invoice.total().intValue() > 50) producer.send",
    ),
    "no-flush": ("producer", "InvoicePublisher", "producer.flush();", ""),
    "catches-everything": (
        "poll-loop",
        "PollLoop",
        "process(record);",
        "try { process(record); } catch (Exception e) {}",
    ),
    "blocks": ("poll-loop", "PollLoop", "record.value() == null", "false"),
    "never-commits": ("poll-loop", "PollLoop", "consumer.commitSync();", ""),
    "no-join": ("listener", "OrderListener", ".join()", ""),
    "skips-poison-pills": (
        "dead-letters",
        "ErrorHandling",
        "recoverer, new FixedBackOff(200, 2)",
        "new FixedBackOff()",
    ),
}


def copy_project(folder: Path) -> None:
    shutil.copytree(FOLDER / "project", folder, ignore=shutil.ignore_patterns("target"), dirs_exist_ok=True)


def run_check(arguments: list[str], status: int, ottla: Path, folder: Path) -> str:
    output = run(["./check.sh", *arguments], folder, status, {"OTTLA": str(ottla)})
    print(output)
    return f"$ ./check.sh {' '.join(arguments)}\n{output}"


def compare_with_page(name: str, output: str) -> None:
    """Counts and durations vary between runs, so only the failed scenarios are compared."""
    recording = FOLDER / f"output/{name}.txt"
    if os.environ.get("UPDATE_OUTPUT"):
        recording.write_text(BOILERPLATE.sub("", output), encoding="utf-8")
    shown, failed = (re.findall(r"FAIL +(\S+)", text) for text in (recording.read_text(encoding="utf-8"), output))
    if not set(shown) <= set(failed):
        raise CheckError(f"the page shows that {shown} fail, but {failed} did")


def check(exercise: str, ottla: Path, folder: Path) -> None:
    """The starter fails as its page shows, the solution passes, and neither has a warning."""
    copy_project(folder)
    compare_with_page(exercise, run_check([exercise], 1, ottla, folder))
    compare_with_page(f"{exercise}-solution", run_check([exercise, "--solution"], 0, ottla, folder))
    lint(folder)
    lint(folder / "target/solution")


def check_all_scenarios(exercise: str, ottla: Path, folder: Path) -> None:
    copy_project(folder)
    run_check([exercise, "--solution", "--all"], 0, ottla, folder)


def check_wrong_fix(name: str, ottla: Path, folder: Path) -> None:
    exercise, class_name, before, after = WRONG_FIXES[name]
    copy_project(folder)
    shutil.copytree(folder / "solutions", folder / "src", dirs_exist_ok=True)
    file = folder / f"src/main/java/billing/{exercise.replace('-', '')}/{class_name}.java"
    file.write_text(file.read_text(encoding="utf-8").replace(before, after), encoding="utf-8")
    run_check([exercise], 1, ottla, folder)
