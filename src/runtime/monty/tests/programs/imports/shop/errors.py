class EmptyOrder(Exception):
    pass
