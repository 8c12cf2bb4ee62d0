import time
from dataclasses import asdict, dataclass, field


class Base:
    kind = "base"

    def __init__(self, name):
        self.name = name
        self._size = 0

    def describe(self):
        return f"{self.name} is a {self.kind}"

    @staticmethod
    def double(n):
        return 2 * n

    @classmethod
    def create(cls, name):
        return cls(name)

    @property
    def size(self):
        return self._size

    @size.setter
    def size(self, value):
        self._size = max(value, 0)


class Child(Base):
    kind = "child"

    def __init__(self, name):
        super().__init__(name.title())

    def describe(self):
        time.sleep(0)
        return super().describe() + "!"

    def __len__(self):
        time.sleep(0)
        return self.size


child = Child.create("ann")
print(child.describe(), child.double(2), Base.double(3), isinstance(child, Base), isinstance(Base("b"), Child))
print(bool(child), not child, len(child), child or "empty", (child and 1) is child, 1 if child else 0)
print(any([child]), all([child]), [1 for c in [child] if c], list(filter(None, [child, 0, 2])))
print(list(map(bool, [child])))
child.size += 2
while child:
    child.size -= 1
    print(len(child), getattr(child, "size"))
print(vars(child), child.__dict__, callable(child), callable(Child), hasattr(b"", "decode"), hasattr("", "decode"))


@dataclass
class Order:
    id: int
    tags: list[str] = field(default_factory=list)


print(Order(1), asdict(Order(2, ["a"])), Order(1) == Order(1))
match Order(3):
    case Order(id=1) | None:
        print("one")
    case Order(id=n) if n:
        print("order", n)
