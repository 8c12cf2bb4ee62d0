TOPIC = "orders"
count = 0
print("loading", __name__)


def increment():
    global count
    count += 1
    return count


def get():
    return TOPIC


if __name__ == "__main__":
    print("not imported")
