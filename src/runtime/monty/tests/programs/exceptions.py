import json
import sys
import time
import traceback


class AppError(Exception):
    """Base class."""


class Declined(AppError):
    def __init__(self, code, reason="funds"):
        super().__init__(f"declined {code}")
        self.code, self.reason = code, reason


class Bare(ValueError):
    def __init__(self, a, b):
        self.a = a


for error in [AppError(), AppError(1, "x"), Declined(51), Bare(1, 2), ValueError(5), KeyError("k"), OSError(5, "No")]:
    try:
        time.sleep(0)
        raise error
    except (Declined, KeyError) as e:
        print("first", repr(e), e, e is error)
    except ValueError as e:
        print("second", repr(e), e.args, isinstance(e, Exception), type(e) is ValueError)
    except Exception as e:
        print(f"third {e=} {e!s:>3} {type(e).__name__}", isinstance(e, (AppError, int)))

for fail in [lambda: {}[1], lambda: {}["1"], lambda: [][0], lambda: int("x"), lambda: None.x, lambda: nope(), lambda: b"\xff".decode()]:
    try:
        fail()
    except Exception as e:
        print(repr(type(e)), e, isinstance(e, LookupError))

try:
    json.loads(b"\xff{")
except json.decoder.JSONDecodeError:
    print("not reached")
except UnicodeDecodeError as e:
    print(e)
try:
    json.loads("{")
except json.JSONDecodeError as e:
    print(e.lineno, e.colno, e.pos, isinstance(e, ValueError))

try:
    try:
        1 / 0
    except ArithmeticError as e:
        raise ConnectionResetError("reset") from e
except OSError as e:
    print(repr(e.__cause__), issubclass(type(e), ConnectionError), sys.exc_info()[1] is e)
    traceback.print_exc()


def order():
    for n in range(3):
        try:
            if n == 0:
                continue
            if n == 1:
                raise Declined(n)
        except Declined:
            print("handled")
        else:
            return n
        finally:
            print("finally", n)


class Guard:
    def __init__(self, swallow):
        self.swallow = swallow

    def __enter__(self):
        return self

    def __exit__(self, kind, error, trace):
        time.sleep(0)
        print("exit", kind and kind.__name__, repr(error))
        return self.swallow


print(order())
with Guard(True), Guard(False) as guard:
    raise Declined(7)
try:
    sorted([1, 2], key=lambda n: order() / 0)
except ZeroDivisionError:
    print("from a key")
try:
    sys.exit(3)
except Exception:
    print("not reached")
except SystemExit as e:
    print(e.code)
try:
    raise 5
except TypeError as e:
    print(e)
sys.exit(4)
