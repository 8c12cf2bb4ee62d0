import argparse
import configparser
import sys
from configparser import ConfigParser

with open("client.ini", "w") as file:
    file.write("# note\r\n[DEFAULT]\r\nhost = localhost\r\n\r\n[default]\r\nBootstrap.Servers=%(host)s:9092\r\n")
    file.write("[consumer]\n; note\ngroup.id: g ; kept\nretries = 3\nauto = off\ntopics =\n  a\n\n  b\nshare = 5%%\n")
arguments = argparse.ArgumentParser()
arguments.add_argument("config", type=argparse.FileType("r"))
ini = ConfigParser()
ini.read_file(arguments.parse_args(["client.ini"]).config)
print(ini.read(["none.ini", "client.ini"]), ini.sections(), list(ini), len(ini), "consumer" in ini)
consumer = ini["consumer"]
config = dict(ini["default"])
config.update(consumer)
print(config, {**ini["default"], "a": 1}, (lambda **options: len(options))(**consumer), dict(consumer) == consumer)
print(consumer, list(consumer), consumer["RETRIES"], consumer.get("x", "y"), consumer.getint("retries"))
print(ini.items("default"), {key: value for key, value in ini["DEFAULT"].items()}, ini.options("default"))
print(ini.getboolean("consumer", "auto"), ini.getfloat("x", "y", fallback=1.5), ini.get("consumer", "share", raw=True))
ini["new"] = {"a": 1}
ini["new"]["b"] = "2"
del ini["default"], consumer["auto"]
ini.write(sys.stdout)


def parse(text, **options):
    parser = ConfigParser(**options)
    parser.optionxform = str
    parser.read_string(text)
    return {name: dict(section) for name, section in parser.items()}


for attempt in [
    lambda: parse("[a]\nKey=5% # c\nflag", interpolation=None, allow_no_value=True, inline_comment_prefixes="#"),
    lambda: parse("[a]\nx=1\n[b]\ny=${a:x}$$\nz=${y}", interpolation=configparser.ExtendedInterpolation()),
    lambda: parse("a=1\n"),
    lambda: parse("\ufeff[a]\n"),
    lambda: parse("[a]\n[a]"),
    lambda: parse("[a]\nx=1\nx=2"),
    lambda: parse("[a]\nx\n"),
    lambda: parse("[a]\nx=5%a"),
    lambda: parse("[a]\nx=%(y)s"),
    lambda: parse("[a]\nx=%(x)s"),
    lambda: ini["none"],
    lambda: consumer["none"],
    lambda: ini.get("new", "none"),
    lambda: ini.getboolean("new", "b"),
    lambda: ini.set("new", "a", 1),
    lambda: arguments.parse_args(["none.ini"]),
]:
    try:
        print(attempt())
    except (configparser.Error, KeyError, ValueError, TypeError, SystemExit) as error:
        print(type(error).__name__, error)
ini.add_section("new")
