import time


def parse(record):
    time.sleep(0)
    return record["amount"]


def handle(record):
    try:
        print(
            "amount",
            parse(record),
        )
    except ValueError:
        print("not this one")
    finally:
        time.sleep(0)
        try:
            int("x")
        except ValueError:
            pass


def main():
    try:
        handle({"amount": 1})
        handle({})
    except KeyError:
        print("again")
        raise
    finally:
        print("closing")


if __name__ == "__main__":
    main()
