"""The `random` module. It is seeded by the lab. Distributions use the portable `math` module."""

from math import cos, log, sin, sqrt, tau
from random import Random as _Native
from random import (  # noqa: F401
    choice,
    choices,
    getrandbits,
    randbytes,
    randint,
    random,
    randrange,
    sample,
    shuffle,
    triangular,
    uniform,
)
from random import seed as _seed
from typing import Any

_spare_gauss: list[float] = []


def seed(a: Any = None) -> None:
    _spare_gauss.clear()
    _seed(a)


def _gauss(random: Any, spare: list[float], mu: float, sigma: float) -> float:
    """The Box-Muller transform, which gives two values at a time."""
    if not spare:
        angle, radius = random() * tau, sqrt(-2.0 * log(1.0 - random()))
        spare += [sin(angle) * radius, cos(angle) * radius]
    return mu + spare.pop() * sigma


def gauss(mu: float = 0.0, sigma: float = 1.0) -> float:
    return _gauss(random, _spare_gauss, mu, sigma)


def expovariate(lambd: float = 1.0) -> float:
    return -log(1.0 - random()) / lambd


class Random:
    def __init__(self, x: Any = None) -> None:
        self.seed(x)

    def seed(self, a: Any = None) -> None:
        self._native = _Native(a)
        self._spare_gauss: list[float] = []

    def random(self) -> float:
        return self._native.random()

    def uniform(self, a: float, b: float) -> float:
        return self._native.uniform(a, b)

    def randint(self, a: int, b: int) -> int:
        return self._native.randint(a, b)

    def randrange(self, *args: int) -> int:
        return self._native.randrange(*args)

    def getrandbits(self, k: int) -> int:
        return self._native.getrandbits(k)

    def choice(self, seq: Any) -> Any:
        return self._native.choice(seq)

    def choices(self, *args: Any, **kwargs: Any) -> Any:
        return self._native.choices(*args, **kwargs)

    def sample(self, *args: Any, **kwargs: Any) -> Any:
        return self._native.sample(*args, **kwargs)

    def shuffle(self, x: Any) -> None:
        self._native.shuffle(x)

    def gauss(self, mu: float = 0.0, sigma: float = 1.0) -> float:
        return _gauss(self.random, self._spare_gauss, mu, sigma)

    def expovariate(self, lambd: float = 1.0) -> float:
        return -log(1.0 - self.random()) / lambd
