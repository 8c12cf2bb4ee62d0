"""Records what CPython 3.11 prints for each program in programs/, as NAME.txt. Run it after changing one.

The folder NAME has the files that a program imports.
"""

import re
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

for program in sorted(Path(__file__).parent.glob("programs/*.py")):
    with tempfile.TemporaryDirectory() as folder:
        Path(folder, "main.py").write_bytes(program.read_bytes())
        if program.with_suffix("").is_dir():
            shutil.copytree(program.with_suffix(""), folder, dirs_exist_ok=True)
        result = subprocess.run(
            [sys.executable, "-X", "no_debug_ranges", "main.py"],
            cwd=folder,
            env={"TOPIC": "orders", "TZ": "UTC", "PYTHONUTF8": "1"},
            input="one\ntwo\nthree\nfour\n",
            capture_output=True,
            text=True,
        )
        text = f"{result.stdout}--- stderr\n{result.stderr}--- exit {result.returncode}\n".replace(folder + "/", "")
    # Ottla's tracebacks have only the program's frames.
    program.with_suffix(".txt").write_text(re.sub(r'  File "/.*\n    .*\n', "", text))
