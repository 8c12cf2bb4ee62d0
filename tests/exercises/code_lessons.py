"""Tests the Java solutions of the code lessons, each as the Maven project that the Code view downloads."""

import shutil
from pathlib import Path

from chapter import failed_scenarios
from project import JAVA, ROOT, CheckError, build, cluster, run

STAND_INS = ROOT / "www/code/java"
# The key is the first value of a line of the ledger, and the second of a line of the index.
LEDGER = ["--no-outage", "--reset", ": > ledger.jsonl", "--results", "cut -d'\"' -f4 ledger.jsonl"]
INDEX = ["--no-outage", "--reset", ": > search.jsonl", "--results", "cut -d'\"' -f8 search.jsonl"]
POSTS = str(Path(__file__).with_name("posts.tsv"))
EXACTLY_ONCE = ["--guarantee", "exactly-once"]
# The options of `ottla test` for each consumer.
CONSUMERS = {
    "at-most-once/Billing": ["--input", "orders", *LEDGER],
    "python-commit/Billing": ["--input", "orders", *LEDGER],
    "python-consumer/Billing": ["--input", "orders", *LEDGER],
    "python-dead-letters/Billing": ["--input", "orders", *LEDGER, *EXACTLY_ONCE],
    "python-idempotent/Billing": ["--input", "orders", *LEDGER, *EXACTLY_ONCE],
    "python-offsets/Billing": ["--input", "orders", *LEDGER, *EXACTLY_ONCE],
    "python-payments/Billing": ["--input", "payments", *LEDGER, *EXACTLY_ONCE],
    "python-rebalance/Billing": ["--input", "orders", *LEDGER],
    "python-transactions/Invoicer": ["--input", "orders", "--output", "invoices", *EXACTLY_ONCE],
    "python-tweets/Indexer": ["--input", "tweets", "--records", POSTS, "--filters", *INDEX],
}
# The other consumers stop at a record that they cannot parse, because their lessons are about something else.
HANDLE_BAD_RECORDS = {"python-dead-letters/Billing"}
# The topic of each producer.
PRODUCERS = {
    "python-delivery/OrderProducer": "orders",
    "python-payments/Checkout": "payments",
    "python-producer/OrderProducer": "orders",
}
SOURCES = {f"{path.parts[-3]}/{path.stem}": path for path in sorted(ROOT.glob("lessons/code/*/java/*.java"))}


def check(name: str, ottla: Path, folder: Path) -> None:
    source, sources = SOURCES[name], folder / "src/main/java"
    sources.mkdir(parents=True)
    shutil.copy(STAND_INS / "pom.xml", folder)
    for file in [source, *STAND_INS.glob("*.java"), Path(__file__).with_name("PrintTopic.java")]:
        shutil.copy(file, sources)
    java = [*JAVA, "-cp", build(folder)]
    if name in CONSUMERS:
        expected = [] if name in HANDLE_BAD_RECORDS else ["bad-record"]
        command = [str(ottla), "test", "--base-port", "0", *CONSUMERS[name], "--", *java, source.stem]
        output = run(command, folder, len(expected))
        print(output)
        if failed_scenarios(output) != expected:
            raise CheckError(f"the failed scenarios are not {expected}:\n{output}")
    elif name in PRODUCERS:
        orders = Path(shutil.copy(source.parents[1] / "starter/orders.jsonl", folder)).read_text(encoding="utf-8")
        with cluster(ottla, PRODUCERS[name]) as env:
            run(["mvn", "-q", "compile", "exec:java", f"-Dexec.mainClass={source.stem}"], folder, env=env)
            stored = run([*java, "PrintTopic", PRODUCERS[name]], folder, env=env)
        if sorted(stored.splitlines()) != sorted(orders.splitlines()):
            raise CheckError(f"the topic does not have each order once:\n{stored}")
    else:
        raise CheckError(f"add it to CONSUMERS or PRODUCERS in {__file__}")
