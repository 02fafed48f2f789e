"""The states of clusters and the commands that several themes use."""

import json

from case import CLUSTER_ID
from change import Files
from shapes import Settings, broker, combined, controller

OLD, NEW = "3.9.2", "4.3.1"
DATA = "/var/lib/kafka/data"
STORAGE: Settings = {"log.dirs": DATA}
HOSTS = {1: "kafka-a", 2: "kafka-b", 3: "kafka-c", 4: "kafka-d", 5: "kafka-e"}
BOOTSTRAP = "--bootstrap-server kafka-a:9092"
# A topic that somebody creates halfway through a procedure, with messages in each partition.
CREATE_LATE = (
    f"kafka-topics.sh {BOOTSTRAP} --create --topic late --partitions 3",
    f"seq 12 | sed 's/$/\\tx/' | kafka-console-producer.sh {BOOTSTRAP} --topic late --property parse.key=true",
)
READ_LATE = (
    f"kafka-console-consumer.sh {BOOTSTRAP} --topic late --from-beginning --max-messages 12 --timeout-ms 60000 2>&1"
    " | grep '^Processed'"
)
REASSIGN = f"kafka-reassign-partitions.sh {BOOTSTRAP}"
EXECUTE_PLAN = (
    f"{REASSIGN} --reassignment-json-file plan.json --execute",
    f"while {REASSIGN} --reassignment-json-file plan.json --verify | grep 'in progress'; do sleep 1; done",
)


def voters(*ids: int, port: int = 9093) -> str:
    return ",".join(f"{number}@{HOSTS[number]}:{port}" for number in ids)


def cluster(
    *changes: Settings,
    both: tuple[int, ...] = (),
    controllers: tuple[int, ...] = (),
    brokers: tuple[int, ...] = (),
    copies: int = 1,
) -> Files:
    """Nodes by their roles, with all controllers as static voters. `{host}` in a setting is the node's machine."""
    quorum = voters(*sorted(both + controllers))
    files = {}
    for number in sorted(both + controllers + brokers):
        host = HOSTS[number]
        if number in controllers:
            text = controller(host, number, quorum, STORAGE, *changes)
        else:
            text = (combined if number in both else broker)(host, number, quorum, copies, STORAGE, *changes)
        files[f"{host}/server.properties"] = text.replace("{host}", host)
    return files


def single(*changes: Settings) -> Files:
    return cluster(*changes, both=(1,))


def triple(*changes: Settings) -> Files:
    """Three combined nodes with three replicas, two of which must be in sync."""
    return cluster(*changes, both=(1, 2, 3), copies=3)


def formats(files: Files, options: str = "--ignore-formatted", cluster_id: str = CLUSTER_ID) -> Files:
    """The same nodes, each with a format step."""
    script = f"#!/bin/sh\nkafka-storage.sh format -t {cluster_id} -c server.properties {options}\n"
    return files | {f"{path.split('/')[0]}/format.sh": script for path in files}


def dynamic(*ids: int, port: int = 9093) -> Settings:
    """Bootstrap servers in place of static voters."""
    addresses = ",".join(f"{HOSTS[number]}:{port}" for number in ids)
    return {"controller.quorum.voters": None, "controller.quorum.bootstrap.servers": addresses}


def count_partitions(*log_dirs: str) -> str:
    """The command that writes to the file `left` how many partitions these directories still have."""
    folders = f"find {' '.join(log_dirs)} -mindepth 1 -maxdepth 1 -type d"
    return f"echo Left: $({folders} ! -name __cluster_metadata-0 ! -name '*-delete' | wc -l) > left"


def reassign(replicas: list[int], log_dir: str = "", topic: str = "orders") -> tuple[str, ...]:
    """The commands that move all partitions of a topic to these brokers, and wait until they are there."""
    target = {"replicas": replicas} | ({"log_dirs": [log_dir] * len(replicas)} if log_dir else {})
    plan = {"version": 1, "partitions": [{"topic": topic, "partition": number} | target for number in range(3)]}
    return (f"echo '{json.dumps(plan)}' > plan.json", *EXECUTE_PLAN)
