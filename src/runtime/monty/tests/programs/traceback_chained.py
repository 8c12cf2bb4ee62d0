class Failed(Exception):
    pass


def recurse(n):
    if n == 0:
        raise Failed("bottom", n)
    recurse(n - 1)


def retry():
    try:
        recurse(6)
    except Failed as e:
        raise e


try:
    try:
        retry()
    except Failed:
        [][1]
except IndexError as e:
    raise RuntimeError("gave up") from e
