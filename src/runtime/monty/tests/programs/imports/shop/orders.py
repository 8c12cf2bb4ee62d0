import logging
import time
from dataclasses import dataclass

from . import errors

__all__ = ["Order"]
time.sleep(0)


@dataclass
class Price:
    cents: int = 5


class Order:
    def __init__(self, quantity):
        self.quantity = quantity

    @property
    def total(self):
        return self.quantity * Price().cents

    def describe(self):
        if not self.total:
            raise errors.EmptyOrder("nothing to pay")
        return f"{self.total} cents"


def retry(action):
    logging.getLogger(__name__).warning("trying")
    action()


class Basket:
    @property
    def items(self):
        return 0
