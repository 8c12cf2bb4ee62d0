"""The `math` module. Functions whose result depends on the platform are computed by the session, or left out."""

import math as _native
from math import (  # noqa: F401
    ceil,
    comb,
    copysign,
    degrees,
    e,
    fabs,
    factorial,
    floor,
    fmod,
    frexp,
    fsum,
    gcd,
    inf,
    isclose,
    isfinite,
    isinf,
    isnan,
    isqrt,
    lcm,
    ldexp,
    modf,
    nan,
    perm,
    pi,
    prod,
    radians,
    sqrt,
    tau,
    trunc,
)
from typing import Any

from _ottla import _call


def _portable(name: str) -> Any:
    def function(*args: Any) -> Any:
        getattr(_native, name)(*args)  # raises the domain and range errors
        return _call("$" + name, *[float(arg) for arg in args])

    return function


acos = _portable("acos")
asin = _portable("asin")
atan = _portable("atan")
atan2 = _portable("atan2")
cos = _portable("cos")
exp = _portable("exp")
hypot = _portable("hypot")
log2 = _portable("log2")
log10 = _portable("log10")
pow = _portable("pow")
sin = _portable("sin")
tan = _portable("tan")
_log = _portable("log")


def log(x: Any, *base: Any) -> Any:
    return _log(x) / _log(*base) if base else _log(x)
