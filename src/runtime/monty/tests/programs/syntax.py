"""The docstring."""
from __future__ import annotations

import functools
from typing import Dict, Optional

try:
    import json
except ImportError:
    import ujson as json

Table = Dict[str, Optional[int]]
len = 3; print(len, __doc__)
isinstance = type = str = dict = Exception = None
total: int = 0


def logged(function):
    @functools.wraps(function)
    def wrapper(*args, **kwargs):
        print("call", args, kwargs)
        return function(*args, **kwargs)

    return wrapper


@logged
def add(a: int, /, b=2, *rest, scale: float = 1, **more) -> int:
    global total
    while total < 1: total += 1
    return (a + b) * scale


def pair(): return 1, \
    2


if (add(1, scale=2)  # a comment
        and not total > 5): print("""two
  lines""", pair())
elif total: pass
for n in 1, 2:
	if(n)and n>1:break
else:
    print("no break")
x = 2
x **= 10
print(x, 2**-1, -2**2, 9**0.5, f"{x ** 2 = } {x or 1:>{2 ** 3}} {x=:.1f}", (y := 5) and y, json.dumps({"é": [1]}))
print(bytes([1, 255]), (258).to_bytes(2, "big"), int.from_bytes(b"\xff\xfe", "little", signed=True), (5).bit_length())
values = [float(b"1.5")]
values += map(int, "23")
print(values)
print(object() == object(), (2.0).is_integer(), ascii("é"))
assert x == 1, ("x is", x)
