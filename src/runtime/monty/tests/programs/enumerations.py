import copy
import enum
import json
import random
from dataclasses import asdict, dataclass
from enum import Enum, IntEnum, StrEnum, auto


class Status(Enum):
    """The state of an order."""

    NEW = auto()
    PAID = 5
    SETTLED = 5
    SENT = auto()

    @property
    def label(self):
        return self.name.title()

    def is_final(self):
        return self is Status.SENT

    @classmethod
    def values(cls):
        return [member.value for member in cls]


class Topic(str, enum.Enum):
    ORDERS = "orders"

    @classmethod
    def _missing_(cls, value):
        return cls.__members__.get(value)


@enum.unique
class Side(StrEnum):
    BUY = auto()


class City(Enum):
    OSLO = (59.9, 10.7)

    def __init__(self, north, east):
        self.north = north


@dataclass
class Order:
    topic: Topic = Topic.ORDERS


Level = IntEnum("Level", "low high", start=0)
print(Status, list(Status), len(Status), list(Status.__members__), Status.values(), Status.__name__)
print(Status(5), Status["NEW"].label, Status.SENT.is_final(), Status.SETTLED is Status.PAID, Status.PAID == 5)
print(isinstance(Status.NEW, Status), isinstance(Status.NEW, Enum), isinstance(1, Status), issubclass(Status, Enum))
print(Status.NEW in Status, {Status.NEW: 1}[Status(1)], copy.deepcopy([Status.NEW])[0] is Status.NEW)
print(random.choice(list(City)).north, City.OSLO.value, f"{Status.NEW} {Topic.ORDERS} {Side.BUY} {Level.high!r}")
print(Topic("ORDERS") == "orders", "buy" != Side.BUY, "buy" in list(Side), Side.BUY.encode(), "a." + Topic.ORDERS)
print(json.dumps([asdict(Order()), {Side.BUY: Level.high}]), json.dumps(Status.NEW, default=lambda item: item.name))
print(int(Level.high), Level.high + 1, "ab"[Level.high], bool(Level.low), isinstance(Side.BUY, str))
print({"orders": 1}.get(Topic.ORDERS), {Side.BUY: 2}.get("buy"), 1 in {Level.high})
print(sorted(Level, reverse=True), max(Level))
match "buy", Status.PAID:
    case Side.BUY, Status.PAID:
        print("matched")
for attempt in [lambda: Status["x"], lambda: Status.X, lambda: json.dumps(Status.NEW), lambda: Status.NEW < Status.PAID]:
    try:
        attempt()
    except Exception as error:
        print(repr(error))
Status("lost")
