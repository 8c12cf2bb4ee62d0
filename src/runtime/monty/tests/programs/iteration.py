import itertools
import sys
import time


def noisy(n):
    time.sleep(0)
    print("compute", n)
    return n


squares = (noisy(n) ** 2 for n in itertools.count(1) if n % 2)
print("created")
print(next(squares), next(squares), next((n for n in []), "none"))
print(any(noisy(n) > 1 for n in range(9)), sum(noisy(n) for n in range(2)))
for index, (a, b) in enumerate(zip(map(noisy, [1, 2]), itertools.count()), 1):
    print(index, a, b)
pairs = ((a, b) for a in "xy" for b in range(2) if a != "x" or b)
print(list(pairs), list(pairs), dict(zip("ab", range(10**12))), list(map(noisy, [5])))
first, second = map(int, "1 2".split())
counts = {"b": 2, "a": 2, "C": 1}
print(max(counts, key=counts.get), sorted(counts, key=str.lower), sorted([3, 1], key=noisy), min([], default=0))
items = [3, 1, 2, 4, 5]
items.sort(key=lambda n: -n)
del items[0], items[::2], counts["a"], first
print(items, counts, next(reversed(items)), len(range(2**40)))
try:
    first
except NameError as e:
    print(e)
try:
    list(zip([1], [1, 2], strict=True))
except ValueError as e:
    print(e)
print(input("name? "))
for line in sys.stdin:
    print(repr(line))
    break
print([line.strip() for line in sys.stdin], repr(sys.stdin.read()))
input()
