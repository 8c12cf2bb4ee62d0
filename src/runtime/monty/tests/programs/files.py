import atexit
import json
import os
import os.path
import sys

atexit.register(print, "at exit")
with open("state.json", "w") as file:
    json.dump({"offset": 3, "seen": {1}}, file, default=list)
    print(os.path.getsize("state.json"))
with open("state.json") as file:
    print(json.load(file), file.read() == "", os.path.exists("state.json"))
with open("log.txt", "a", encoding="utf-8") as file:
    print("é", 1, sep=",", file=file)
    file.writelines(["b\r\n", "c"])
print([line for line in open("log.txt")], open("log.txt", "rb").read())
os.replace("log.txt", "old.txt")
try:
    open("log.txt")
except FileNotFoundError as e:
    print(e, e.errno, e.filename)
try:
    file.write("late")
except ValueError as e:
    print(e)
print(os.environ["TOPIC"], os.getenv("NONE", "default"), sys.argv, os.path.join("a", "b"), os.getpid() > 0)
sys.stderr.write("to stderr\n")
sys.exit("a message")
