import logging
import os
import sys
import traceback

import settings
import settings as again
import shop.orders
from plain import tools
from settings import *
from shop import Order, orders as module

print(__name__, settings.__name__, module.__name__, module.__package__, again is settings, tools.NAME, settings)
print(TOPIC, settings.increment(), settings.count, count, [1].count(1), getattr(settings, "count"))
settings.count += 10
settings.TOPIC = "refunds"
print(increment(), settings.get(), {}.get(1), TOPIC, hasattr(settings, "print"), getattr(settings, "x", None))


class Gift(Order):
    def describe(self):
        return "gift " + super().describe()


print(Gift(2).total, Gift(3).describe(), isinstance(Gift(1), shop.orders.Order))
print(module.Basket().items, {1: 2}.items())
logging.basicConfig(format="%(name)s %(filename)s:%(lineno)d %(funcName)s %(message)s")


def fail(case):
    match case:
        case 0:
            import extra
        case 1:
            import shop.none
        case 2:
            from settings import NONE
        case 3:
            again.NONE
        case 4:
            from . import tools
        case 5 | 6:
            import plain.failing
        case 7:
            import plain.circle
        case 8:
            import plain.misindented
        case 9:
            import settings.inner


for case in range(10):
    try:
        fail(case)
    except Exception:
        traceback.print_exc()
sys.path.append(os.path.join(os.path.dirname(__file__), "lib"))
import extra

module.retry(lambda: None)
module.retry(Gift(0).describe)
