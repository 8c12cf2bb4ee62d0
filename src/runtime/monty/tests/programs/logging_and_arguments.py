import argparse
import logging
import sys

log = logging.getLogger("app.consumer")
log.warning("before %s", "configuration")
logging.basicConfig(level="INFO", format="%(levelname)-8s %(name)s:%(lineno)d %(message)s", stream=sys.stdout)
log.debug("hidden")
log.info("%d records", 3)
logging.getLogger("app").setLevel(logging.ERROR)
log.warning("hidden")
try:
    {}["key"]
except KeyError:
    logging.exception("failed")

parser = argparse.ArgumentParser(description="Reads a topic.")
parser.add_argument("topics", nargs="+", help="what to read")
parser.add_argument("-n", "--count", type=int, default="10", help="default: %(default)s")
parser.add_argument("-v", action="count")
parser.add_argument("--dry-run", action="store_true")
parser.add_argument("-m", choices=["a", "b"])
for words in ["x y", "-vv --cou=3 x --dry-run", "-n5 -m b x", "-n z x", "", "x --what", "x -m c", "x -n", "--help"]:
    try:
        args = parser.parse_args(words.split())
        print(args, vars(args))
    except SystemExit as e:
        print("exit", e.code)
