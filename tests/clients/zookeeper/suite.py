"""kazoo against the ZooKeeper server at argv[2], with a broker at argv[1]. See tests/clients/README.md."""

import json
import queue
import sys

from kazoo.client import KazooClient
from kazoo.exceptions import BadVersionError, KazooException, NodeExistsError, NoNodeError, NotEmptyError
from kazoo.handlers.threading import KazooTimeoutError

BROKER, SERVER = sys.argv[1:3]
# Only for what never comes: a busy machine is slow.
LIMIT_S = 120
ROOT = "/suite"


def client(**settings):
    found = KazooClient(hosts=SERVER, **settings)
    found.start(LIMIT_S)
    return found


def check(found, wanted):
    assert found == wanted, f"{found!r} instead of {wanted!r}"


def refused(error, call, *args, **settings):
    try:
        call(*args, **settings)
    except error:
        return
    raise AssertionError(f"no {error.__name__}")


def znodes():
    path = f"{ROOT}/znodes"
    zk.create(path, b"one", makepath=True)
    refused(NodeExistsError, zk.create, path)
    check(zk.set(path, b"two", version=0).version, 1)
    refused(BadVersionError, zk.set, path, b"three", version=0)
    data, stat = zk.get(path)
    check((data, stat.version, stat.numChildren), (b"two", 1, 0))
    check([zk.create(f"{path}/n-", sequence=True)[-10:] for _ in range(2)], ["0000000000", "0000000001"])
    refused(NotEmptyError, zk.delete, path)
    change = zk.transaction()
    change.check(path, version=1)
    change.create(f"{path}/both", b"")
    check(change.commit(), [True, f"{path}/both"])
    change = zk.transaction()
    change.create(f"{path}/neither", b"")
    change.check(path, version=9)
    check([type(result).__name__ for result in change.commit()], ["RolledBackError", "BadVersionError"])
    check(sorted(zk.get_children(path)), ["both", "n-0000000000", "n-0000000001"])
    zk.delete(path, recursive=True)
    refused(NoNodeError, zk.get, path)


def watches():
    path, seen, other = f"{ROOT}/watches", queue.Queue(), client()

    def tell(event):
        seen.put((event.type, event.path))

    check(zk.exists(path, watch=tell), None)
    other.create(path, b"", makepath=True)
    check(seen.get(timeout=LIMIT_S), ("CREATED", path))
    zk.get(path, watch=tell)
    other.set(path, b"x")
    check(seen.get(timeout=LIMIT_S), ("CHANGED", path))
    zk.get_children(path, watch=tell)
    other.create(f"{path}/child")
    check(seen.get(timeout=LIMIT_S), ("CHILD", path))
    zk.get(f"{path}/child", watch=tell)
    other.delete(f"{path}/child")
    check(seen.get(timeout=LIMIT_S), ("DELETED", f"{path}/child"))
    # Each tells once.
    other.set(path, b"y")
    check((zk.get(path)[0], seen.empty()), (b"y", True))
    other.stop()


def sessions():
    path, seen, states, other = f"{ROOT}/session", queue.Queue(), queue.Queue(), client()
    other.create(path, ephemeral=True, makepath=True)
    check(zk.exists(path).ephemeralOwner, other.client_id[0])
    other.add_listener(states.put)
    print("@ kill 21", flush=True)
    check(states.get(timeout=LIMIT_S), "SUSPENDED")
    print("@ start 21", flush=True)
    # The same session: what was lost comes as LOST.
    check(states.get(timeout=LIMIT_S), "CONNECTED")
    zk.retry(zk.exists, path, watch=lambda event: seen.put(event.type))
    other.stop()
    check(seen.get(timeout=LIMIT_S), "DELETED")


def locks():
    path, other = f"{ROOT}/lock", client()
    first, second = zk.Lock(path, "first"), other.Lock(path, "second")
    assert first.acquire(timeout=LIMIT_S)
    check(second.acquire(blocking=False), False)
    first.release()
    assert second.acquire(timeout=LIMIT_S)
    check(zk.Lock(path).contenders(), ["second"])
    second.release()
    other.stop()


def words():
    check(zk.command(b"ruok"), "imok")
    check("Mode: standalone" in zk.command(b"srvr"), True)
    check("zk_server_state\tstandalone" in zk.command(b"mntr"), True)


def brokers():
    check(sorted(zk.get_children("/brokers/ids")), ["1", "2", "3"])
    ports = [json.loads(zk.get(f"/brokers/ids/{broker}")[0])["port"] for broker in (1, 2, 3)]
    first = int(BROKER.split(":")[1])
    check(ports, [first, first + 1, first + 2])
    owner = zk.exists("/controller").ephemeralOwner
    leader = json.loads(zk.get("/controller")[0])["brokerid"]
    check(zk.exists(f"/brokers/ids/{leader}").ephemeralOwner, owner)


zk = client()
for name, capability in [
    ("znodes", znodes),
    ("watches", watches),
    ("brokers", brokers),
    ("words", words),
    ("locks", locks),
    ("sessions", sessions),
]:
    try:
        capability()
        print(f"ok {name}", flush=True)
    except (AssertionError, KazooException, KazooTimeoutError, queue.Empty, KeyError, OSError) as error:
        print(f"FAIL {name}: {type(error).__name__} {error}", flush=True)
