"""Checks that Java and Spring really print the samples that the error index gives for them."""

import os
import shutil
import subprocess
import threading
import tomllib
from pathlib import Path

from chapter import copy_project
from project import JAVA, ROOT, CheckError, build, cluster

TIMEOUT_SECONDS = 180


def check(ottla: Path, folder: Path) -> None:
    errors = tomllib.loads((ROOT / "lessons/errors.toml").read_text(encoding="utf-8"))["error"]
    missing = {error["sample"] for error in errors if "exercise" in error}
    copy_project(folder)
    shutil.copy(Path(__file__).with_name("Mistakes.java"), folder / "src/main/java")
    command = [*JAVA, "-cp", build(folder), "Mistakes"]
    with (
        cluster(ottla, "orders") as env,
        subprocess.Popen(command, env={**os.environ, **env}, stdout=subprocess.PIPE, text=True) as program,
    ):
        timeout = threading.Timer(TIMEOUT_SECONDS, program.kill)
        timeout.start()
        try:
            for line in program.stdout or []:
                missing = {sample for sample in missing if sample not in line}
                if not missing:
                    return
        finally:
            timeout.cancel()
            program.kill()
    raise CheckError("\n".join(["Mistakes.java does not print:", *sorted(missing)]))
