"""A Kafka release on disk: its jars, which Maven downloads, and a script for each tool."""

import os
import shlex
import subprocess
from dataclasses import dataclass
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]

TOOLS = "org.apache.kafka.tools."
CLASSES_4_3 = {
    "connect-distributed": "org.apache.kafka.connect.cli.ConnectDistributed",
    "connect-standalone": "org.apache.kafka.connect.cli.ConnectStandalone",
    "kafka-acls": TOOLS + "AclCommand",
    "kafka-broker-api-versions": TOOLS + "BrokerApiVersionsCommand",
    "kafka-client-metrics": TOOLS + "ClientMetricsCommand",
    "kafka-cluster": TOOLS + "ClusterTool",
    "kafka-configs": "kafka.admin.ConfigCommand",
    "kafka-console-consumer": TOOLS + "consumer.ConsoleConsumer",
    "kafka-console-producer": TOOLS + "ConsoleProducer",
    "kafka-console-share-consumer": TOOLS + "consumer.ConsoleShareConsumer",
    "kafka-consumer-groups": TOOLS + "consumer.group.ConsumerGroupCommand",
    "kafka-consumer-perf-test": TOOLS + "ConsumerPerformance",
    "kafka-delete-records": TOOLS + "DeleteRecordsCommand",
    "kafka-dump-log": TOOLS + "DumpLogSegments",
    "kafka-e2e-latency": TOOLS + "EndToEndLatency",
    "kafka-features": TOOLS + "FeatureCommand",
    "kafka-get-offsets": TOOLS + "GetOffsetShell",
    "kafka-groups": TOOLS + "GroupsCommand",
    "kafka-jmx": TOOLS + "JmxTool",
    "kafka-leader-election": TOOLS + "LeaderElectionCommand",
    "kafka-log-dirs": TOOLS + "LogDirsCommand",
    "kafka-metadata-quorum": TOOLS + "MetadataQuorumCommand",
    "kafka-metadata-shell": "org.apache.kafka.shell.MetadataShell",
    "kafka-producer-perf-test": TOOLS + "ProducerPerformance",
    "kafka-reassign-partitions": TOOLS + "reassign.ReassignPartitionsCommand",
    "kafka-replica-verification": TOOLS + "ReplicaVerificationTool",
    "kafka-run-class": "",
    "kafka-server-start": "kafka.Kafka",
    "kafka-share-groups": TOOLS + "consumer.group.ShareGroupCommand",
    "kafka-storage": "kafka.tools.StorageTool",
    "kafka-streams-application-reset": TOOLS + "StreamsResetter",
    "kafka-streams-groups": TOOLS + "streams.StreamsGroupCommand",
    "kafka-topics": TOOLS + "TopicCommand",
    "kafka-transactions": TOOLS + "TransactionsCommand",
    "kafka-verifiable-consumer": TOOLS + "VerifiableConsumer",
    "kafka-verifiable-producer": TOOLS + "VerifiableProducer",
}
CLASSES_3_9 = CLASSES_4_3 | {
    "kafka-acls": "kafka.admin.AclCommand",
    "kafka-broker-api-versions": "kafka.admin.BrokerApiVersionsCommand",
    "kafka-console-producer": "kafka.tools.ConsoleProducer",
    "kafka-dump-log": "kafka.tools.DumpLogSegments",
    "zookeeper-server-start": "org.apache.zookeeper.server.quorum.QuorumPeerMain",
    "zookeeper-shell": "org.apache.zookeeper.ZooKeeperMainWithTlsSupportForKafka -server",
}
CLASSES_2_8 = CLASSES_3_9 | {
    "kafka-console-consumer": "kafka.tools.ConsoleConsumer",
    "kafka-consumer-groups": "kafka.admin.ConsumerGroupCommand",
    "kafka-consumer-perf-test": "kafka.tools.ConsumerPerformance",
    "kafka-delete-records": "kafka.admin.DeleteRecordsCommand",
    "kafka-features": "kafka.admin.FeatureCommand",
    "kafka-get-offsets": "kafka.tools.GetOffsetShell",
    "kafka-leader-election": "kafka.admin.LeaderElectionCommand",
    "kafka-log-dirs": "kafka.admin.LogDirsCommand",
    "kafka-preferred-replica-election": "kafka.admin.PreferredReplicaLeaderElectionCommand",
    "kafka-reassign-partitions": "kafka.admin.ReassignPartitionsCommand",
    "kafka-topics": "kafka.admin.TopicCommand",
}

# What Kafka's own script checks before it starts Java.
PREAMBLES = {
    "zookeeper-shell": "[ $# -lt 1 ] && "
    'echo "USAGE: ${0##*/} zookeeper_host:port[/path] [-zk-tls-config-file file] [args...]" && exit 1',
}

# What Kafka's scripts pass to Java when JMX_PORT is set.
JMX_OPTIONS = (
    '-Dcom.sun.management.jmxremote.{port="$JMX_PORT",authenticate=false,ssl=false}'
    " -Djava.rmi.server.hostname=localhost"
)

RELOAD4J_PROPERTIES = """log4j.rootLogger=WARN, stderr
log4j.appender.stderr=org.apache.log4j.ConsoleAppender
log4j.appender.stderr.layout=org.apache.log4j.PatternLayout
log4j.appender.stderr.layout.ConversionPattern=[%d] %p %m (%c)%n
log4j.appender.stderr.Target=System.err
"""


@dataclass(frozen=True)
class Release:
    """The Maven coordinates of a release, and the main class of each of its tools."""

    artifacts: list[str]
    classes: dict[str, str]
    has_zookeeper: bool


def kafka(version: str, *modules: str) -> list[str]:
    return [f"org.apache.kafka:{module}:{version}" for module in ("kafka_2.13", "kafka-tools", *modules)]


LOG4J2 = ["org.apache.logging.log4j:log4j-slf4j-impl:2.25.3", "org.apache.logging.log4j:log4j-core:2.25.3"]
RELOAD4J = ["ch.qos.reload4j:reload4j:1.2.25", "org.slf4j:slf4j-reload4j:1.7.36"]
STREAMS = ["kafka-streams", "kafka-streams-examples", "kafka-streams-test-utils"]
RELEASES = {
    "4.3": Release(kafka("4.3.1", "kafka-shell", "connect-file", *STREAMS) + LOG4J2, CLASSES_4_3, has_zookeeper=False),
    "3.9": Release(kafka("3.9.1", "kafka-shell") + RELOAD4J, CLASSES_3_9, has_zookeeper=True),
    "2.8": Release(kafka("2.8.2") + RELOAD4J, CLASSES_2_8, has_zookeeper=True),
}


class Distribution:
    """One release, installed under `target/rig` or `RIG_CACHE`."""

    def __init__(self, version: str) -> None:
        if version not in RELEASES:
            raise ValueError(f"unknown Kafka version {version}; use one of {', '.join(RELEASES)}")
        self.release = RELEASES[version]
        self.home = Path(os.environ.get("RIG_CACHE", ROOT / "target/rig")).resolve() / version
        self.bin = self.home / "bin"
        # A class data archive, with which the tools start in a third of the time.
        self.archive = self.home / "tools.jsa"

    def fetch(self) -> None:
        """Downloads the jars unless they are there, and writes the scripts."""
        pom, downloaded = self._pom(), self.home / "downloaded.xml"
        self.bin.mkdir(parents=True, exist_ok=True)
        if not downloaded.exists() or downloaded.read_text() != pom:
            self.archive.unlink(missing_ok=True)
            for jar in self.home.glob("libs/*.jar"):
                jar.unlink()
            (self.home / "pom.xml").write_text(pom)
            maven = ["mvn", "--quiet", "--batch-mode", "dependency:copy-dependencies", "-DoutputDirectory=libs"]
            subprocess.run(maven, cwd=self.home, check=True)
            # reload4j replaces log4j 1, which the older releases also depend on.
            for jar in [*self.home.glob("libs/slf4j-log4j12*"), *self.home.glob("libs/log4j-1.*")]:
                jar.unlink()
            downloaded.write_text(pom)
        self._write_scripts()

    def _pom(self) -> str:
        row = "<dependency><groupId>{}</groupId><artifactId>{}</artifactId><version>{}</version></dependency>"
        dependencies = "".join(row.format(*artifact.split(":")) for artifact in self.release.artifacts)
        return (
            '<project xmlns="http://maven.apache.org/POM/4.0.0"><modelVersion>4.0.0</modelVersion>'
            "<groupId>rig</groupId><artifactId>rig</artifactId><version>1</version>"
            f"<dependencies>{dependencies}</dependencies></project>"
        )

    def _write_scripts(self) -> None:
        if self.release.has_zookeeper:
            (self.home / "log4j.properties").write_text(RELOAD4J_PROPERTIES)
            logging = f"-Dlog4j.configuration=file:{self.home}/log4j.properties"
        else:
            logging = f"-Dlog4j2.configurationFile={ROOT}/tests/clients/java/log4j2.xml"
        java = [os.environ.get("RIG_JAVA", "java"), "-Xmx512M"]
        # As in Kafka's own script, the file connectors are found only through `plugin.path`.
        jars = sorted(str(jar) for jar in self.home.glob("libs/*.jar") if not jar.name.startswith("connect-file-"))
        command = shlex.join([*java, logging, "-cp", ":".join(jars)]) + '"${CLASSPATH:+:$CLASSPATH}"'
        archive = shlex.quote(str(self.archive))
        for name, main_class in self.release.classes.items():
            lines = [
                "#!/usr/bin/env bash",
                PREAMBLES.get(name, ""),
                f"[ -f {archive} ] && options=(-XX:SharedArchiveFile={archive})",
                f'[ -n "$RIG_NEW_ARCHIVE" ] && options=(-XX:ArchiveClassesAtExit={archive} -Xlog:disable)',
                f'[ -n "$JMX_PORT" ] && options+=({JMX_OPTIONS})',
                # These make Java start faster and run slower.
                '[ -z "$RIG_DEFAULT_JVM" ] && options+=(-XX:+UseSerialGC -XX:TieredStopAtLevel=1)',
                f'exec {command} "${{options[@]}}" $KAFKA_OPTS {main_class} "$@"\n',
            ]
            # Replaced in one step, because another rig may be running this script.
            draft = self.bin / f".{name}.{os.getpid()}"
            draft.write_text("\n".join(lines))
            draft.chmod(0o755)
            draft.replace(self.bin / f"{name}.sh")
            # Packaged distributions of Kafka drop the extension.
            if not (self.bin / name).exists():
                (self.bin / name).symlink_to(f"{name}.sh")
