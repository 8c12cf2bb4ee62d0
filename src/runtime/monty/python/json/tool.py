"""`python3 -m json.tool`, which checks and indents JSON."""

import argparse
import json
import sys


def main() -> None:
    parser = argparse.ArgumentParser(prog="python3 -m json.tool")
    parser.add_argument("infile", nargs="?", default="-")
    parser.add_argument("outfile", nargs="?")
    parser.add_argument("--indent", type=int, default=4)
    for flag in ("--sort-keys", "--no-ensure-ascii", "--json-lines", "--compact", "--no-indent", "--tab"):
        parser.add_argument(flag, action="store_true")
    options = parser.parse_args()
    if options.infile == "-":
        text = sys.stdin.read()
    else:
        with open(options.infile) as file:
            text = file.read()
    try:
        values = [json.loads(part) for part in (text.splitlines() if options.json_lines else [text])]
    except ValueError as error:
        print(error, file=sys.stderr)
        sys.exit(1)
    style = {"sort_keys": options.sort_keys, "ensure_ascii": not options.no_ensure_ascii}
    if options.compact:
        style["separators"] = (",", ":")
    elif not options.no_indent:
        style["indent"] = "\t" if options.tab else options.indent
    output = "".join([json.dumps(value, **style) + "\n" for value in values])
    if options.outfile is None:
        sys.stdout.write(output)
    else:
        with open(options.outfile, "w") as file:
            file.write(output)
