"""An installation of one Kafka release: its jars, through Maven, and the commands that start its programs."""

import functools
import os
import pathlib
import subprocess
import sys

HERE = pathlib.Path(__file__).resolve().parent
TARGET = HERE / "target"
PASSWORD = "store-pass"
# One certificate per name. The trust store has all of them but the one of `stranger`.
CERTIFICATES = ["kafka-a", "kafka-b", "kafka-c", "kafka-d", "kafka-e", "kafka-f", "app", "stranger"]
PROGRAMS = {
    "connect-mirror-maker.sh": "org.apache.kafka.connect.mirror.MirrorMaker",
    "kafka-broker-api-versions.sh": "org.apache.kafka.tools.BrokerApiVersionsCommand",
    "kafka-cluster.sh": "org.apache.kafka.tools.ClusterTool",
    "kafka-configs.sh": "kafka.admin.ConfigCommand",
    "kafka-console-consumer.sh": "org.apache.kafka.tools.consumer.ConsoleConsumer",
    "kafka-console-producer.sh": "org.apache.kafka.tools.ConsoleProducer",
    "kafka-consumer-groups.sh": "org.apache.kafka.tools.consumer.group.ConsumerGroupCommand",
    "kafka-dump-log.sh": "org.apache.kafka.tools.DumpLogSegments",
    "kafka-features.sh": "org.apache.kafka.tools.FeatureCommand",
    "kafka-get-offsets.sh": "org.apache.kafka.tools.GetOffsetShell",
    "kafka-leader-election.sh": "org.apache.kafka.tools.LeaderElectionCommand",
    "kafka-metadata-quorum.sh": "org.apache.kafka.tools.MetadataQuorumCommand",
    "kafka-reassign-partitions.sh": "org.apache.kafka.tools.reassign.ReassignPartitionsCommand",
    "kafka-storage.sh": "kafka.tools.StorageTool",
    "kafka-topics.sh": "org.apache.kafka.tools.TopicCommand",
}
LOG4J = """\
log4j.rootLogger={level}, stdout
log4j.appender.stdout=org.apache.log4j.ConsoleAppender
log4j.appender.stdout.layout=org.apache.log4j.PatternLayout
log4j.appender.stdout.layout.ConversionPattern=[%d] %p %m (%c)%n
"""
LOG4J2 = """\
status=error
appender.c.type=Console
appender.c.name=c
appender.c.layout.type=PatternLayout
appender.c.layout.pattern=[%d] %p %m (%c)%n
rootLogger.level={level}
rootLogger.appenderRef.c.ref=c
"""


def run(command: list[str]) -> None:
    done = subprocess.run(command, check=False, cwd=HERE, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
    if done.returncode != 0:
        sys.exit(f"{' '.join(command)}\n{done.stdout}failed with {done.returncode}")


def minor(release: str) -> tuple[int, ...]:
    return tuple(map(int, release.split(".")[:2]))


def is_compiled(source: pathlib.Path) -> bool:
    compiled = TARGET / "classes" / f"{source.stem}.class"
    return compiled.exists() and compiled.stat().st_mtime >= source.stat().st_mtime


@functools.cache
def class_path(release: str) -> str:
    """The jars of a release. The first time, Maven resolves them and compiles the clients."""
    known = TARGET / f"{release}.classpath"
    if not known.exists() or not all(map(is_compiled, HERE.glob("*.java"))):
        maven = ["mvn", "-q", "-B", f"-Dkafka.version={release}"]
        if release.startswith("3."):
            maven += ["-Dlog.group=org.slf4j", "-Dlog.binding=slf4j-reload4j", "-Dlog.version=1.7.36"]
        print(f"{release}: resolving its jars", file=sys.stderr)
        # The clients need a newer API than old releases have.
        goals = ["compile"] if minor(release) >= (3, 9) else []
        run([*maven, *goals, "dependency:build-classpath", f"-Dmdep.outputFile={known}"])
    return known.read_text().strip()


def archive(release: str) -> pathlib.Path:
    """Loaded classes, which the first server leaves there. With them, a server needs a third less CPU time to start."""
    return TARGET / f"{release}.jsa"


def java(release: str, hosts: pathlib.Path, megabytes: int = 320, level: str = "INFO") -> list[str]:
    """Java with the options that all programs have. A machine knows only the names in `hosts`."""
    for name, text in (f"log4j-{level}.properties", LOG4J), (f"log4j2-{level}.properties", LOG4J2):
        if not (TARGET / name).exists():
            TARGET.mkdir(exist_ok=True)
            (TARGET / name).write_text(text.format(level=level))
    classes = archive(release)
    return [
        "java",
        *([f"-XX:SharedArchiveFile={classes}", "-Xlog:disable"] if classes.exists() else []),
        f"-Xmx{megabytes}m",
        "-XX:+UseSerialGC",
        "-XX:TieredStopAtLevel=1",
        "-XX:-UsePerfData",
        "-XX:+UseTransparentHugePages",
        "-XX:MetaspaceSize=128m",
        "-XX:+UnlockDiagnosticVMOptions",
        "-XX:-BytecodeVerificationRemote",
        "-Djava.net.preferIPv4Stack=true",
        f"-Djdk.net.hosts.file={hosts}",
        f"-Dlog4j.configuration=file:{TARGET}/log4j-{level}.properties",
        f"-Dlog4j2.configurationFile={TARGET}/log4j2-{level}.properties",
    ]


def write_programs(folder: pathlib.Path, release: str, hosts: pathlib.Path, level: str = "INFO") -> None:
    """Writes Kafka's shell scripts as a machine has them, for the scripts of the cases."""
    folder.mkdir(exist_ok=True)
    command = " ".join(f"'{word}'" for word in [*java(release, hosts, 200, level), "-cp", class_path(release)])
    for name, program in PROGRAMS.items():
        if name == "kafka-console-producer.sh" and release.startswith("3."):
            program = "kafka.tools.ConsoleProducer"
        if name == "kafka-broker-api-versions.sh" and release.startswith("3."):
            program = "kafka.admin.BrokerApiVersionsCommand"
        if name == "kafka-dump-log.sh" and minor(release) < (4, 3):
            program = "kafka.tools.DumpLogSegments"
        if name == "kafka-topics.sh" and minor(release) < (3, 7):
            program = "kafka.admin.TopicCommand"
        script = folder / name
        script.write_text(f'#!/bin/sh\nexec {command} {program} "$@"\n')
        script.chmod(0o755)


def key_stores() -> pathlib.Path:
    """A folder with a key store for each certificate, and a trust store."""
    folder = TARGET / "stores"
    if all((folder / f"{name}.p12").exists() for name in [*CERTIFICATES, "truststore"]):
        return folder
    folder.mkdir(parents=True, exist_ok=True)
    for name in CERTIFICATES:
        store = folder / f"{name}.p12"
        store.unlink(missing_ok=True)
        keytool = ["keytool", "-alias", name, "-storetype", "PKCS12", "-storepass", PASSWORD]
        run(
            [*keytool, "-keystore", str(store), "-genkeypair", "-keyalg", "EC", "-validity", "3650"]
            + ["-dname", f"CN={name}", "-ext", f"SAN=dns:{name}"]
        )
        if name != "stranger":
            certificate = folder / f"{name}.pem"
            run([*keytool, "-keystore", str(store), "-exportcert", "-rfc", "-file", str(certificate)])
            run([*keytool, "-keystore", str(folder / "new.p12"), "-importcert", "-noprompt", "-file", str(certificate)])
    os.replace(folder / "new.p12", folder / "truststore.p12")
    return folder
