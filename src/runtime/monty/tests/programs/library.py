import math
import pprint
import random
import struct
import time
import uuid
import zlib
from collections import Counter, defaultdict, deque
from contextlib import suppress
from datetime import UTC, datetime, timedelta

random.seed(42)
print(random.random(), random.randint(1, 9), random.choice("abc"), f"{random.gauss(0, 1):.9f} {random.expovariate(2):.9f}")
print(random.Random(1).uniform(0, 1), math.sqrt(2), f"{math.log(8, 2)} {math.exp(1):.9f}", math.floor(1.5))
print(uuid.uuid5(uuid.NAMESPACE_DNS, "a"), uuid.uuid4().version, len({uuid.uuid4(), uuid.uuid4()}), zlib.crc32(b"key"))
moment = datetime.fromtimestamp(1700000000.5, tz=UTC)
print(moment.isoformat(), moment + timedelta(minutes=1.5), datetime.fromtimestamp(0), datetime.now() > datetime(2020, 1, 1))
print(time.strftime("%H:%M", time.gmtime(60)), time.time() > 0)
data = struct.pack(">bIqdf3s?", -1, 7, -2, 0.1, -1.5, b"ab", 1)
print(data, struct.unpack(">bIqdf3s?", data), struct.unpack("<2H", b"\1\0\2\0"))
with suppress(struct.error):
    struct.pack(">B", 256)
pprint.pprint({"topic": "orders", "partitions": [{"id": n, "replicas": [1, 2, 3], "isr": (1,)} for n in range(3)]})
counts = Counter("ab")
del counts["a"], counts["z"]
print(counts)
groups = defaultdict(list)
groups["a"].append(1)
print(dict(groups), Counter(c for c in "aab").most_common(1), deque(map(str, range(3)), maxlen=2))
