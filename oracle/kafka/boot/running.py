"""The clusters whose state `record-states` saves: five healthy ones, and the shipped example."""

import dataclasses

from case import properties
from login import DYNAMIC, INITIAL, NODE, PLAIN, formatted, login
from shapes import broker, controller, one, three

HEALTHY = "testcases/oracle/kafka/states"
CREATE = "kafka-topics.sh $CONNECT --create --topic"
ALTER = "kafka-configs.sh $CONNECT --alter"
TOPICS = (
    f"{CREATE} orders --partitions 3",
    f"{CREATE} customers --config cleanup.policy=compact,delete --config retention.ms=86400000",
)
# Asking for a group makes Kafka create the offsets topic. That the group does not exist is an error in some releases.
GROUP = "kafka-consumer-groups.sh $CONNECT --describe --group shop || true"
FEW_OFFSETS = {"offsets.topic.num.partitions": 3}
NO_SHARES = {"share.coordinator.state.topic.replication.factor": None, "share.coordinator.state.topic.min.isr": None}
VOTER = "1@kafka-b:9093"

ODD = {
    "listeners": "CLIENTS://kafka-a:9092, CONTROLLER://kafka-a:9093",
    "listener.security.protocol.map": "CLIENTS:SASL_PLAINTEXT, CONTROLLER:PLAINTEXT",
    "inter.broker.listener.name": "CLIENTS",
    "sasl.enabled.mechanisms": "PLAIN",
    "sasl.mechanism.inter.broker.protocol": "PLAIN",
    **login(f'\\\n  {NODE} user_node="one"', listener="clients"),
    "authorizer.class.name": "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
    "super.users": "User:node;User:ANONYMOUS",
    "config.providers": "file",
    "config.providers.file.class": "org.apache.kafka.common.config.provider.FileConfigProvider",
    "broker.rack": "${file:site.txt:rack}",
    "num.partitions": "${file:site.txt:partitions}",
    "auto.create.topics.enable": "FALSE",
    "log.cleaner.min.cleanable.ratio": ".50",
    "log.cleaner.io.max.bytes.per.second": "5e7",
    "log.cleanup.policy": "compact, delete",
    "log.retention.hours": "072",
    "num.io.threads": "+4",
    "compression.type": "lz4  ",
}
ADMIN = {"security.protocol": "SASL_PLAINTEXT", "sasl.mechanism": "PLAIN", "sasl.jaas.config": f"{PLAIN} {NODE};"}
EXAMPLE = {**NO_SHARES, "log.retention.hours": 72}


@dataclasses.dataclass(frozen=True)
class Running:
    """A cluster whose first broker is on kafka-a."""

    # Where its files and its state are kept.
    folder: str
    release: str
    files: dict[str, str]
    commands: tuple[str, ...] = (*TOPICS, GROUP)
    # What the machines have, but the repository does not.
    on_machines: dict[str, str] = dataclasses.field(default_factory=dict)


CLUSTERS = [
    Running(f"{HEALTHY}/single-node-3.6.2", "3.6.2", formatted(one(FEW_OFFSETS, NO_SHARES))),
    Running(
        f"{HEALTHY}/separate-roles-3.9.2",
        "3.9.2",
        formatted(
            {
                "kafka-a/server.properties": broker("kafka-a", 11, VOTER, 2, FEW_OFFSETS, NO_SHARES),
                "kafka-b/server.properties": controller("kafka-b", 1, VOTER, {"default.replication.factor": 2}),
                "kafka-c/server.properties": broker("kafka-c", 12, VOTER, 2, FEW_OFFSETS, NO_SHARES),
            }
        ),
    ),
    Running(
        f"{HEALTHY}/three-combined-4.1.2",
        "4.1.2",
        formatted(three(FEW_OFFSETS)),
        (*TOPICS, GROUP, f"{ALTER} --entity-type brokers --entity-default --add-config log.cleaner.backoff.ms=20000"),
    ),
    Running(
        f"{HEALTHY}/dynamic-quorum-4.3.1",
        "4.3.1",
        formatted(
            {
                "kafka-a/server.properties": one(DYNAMIC, FEW_OFFSETS)["kafka-a/server.properties"],
                "kafka-b/server.properties": controller("kafka-b", 2, "", DYNAMIC),
                "kafka-c/server.properties": controller("kafka-c", 3, "", DYNAMIC),
            },
            INITIAL,
        ),
    ),
    Running(
        f"{HEALTHY}/login-and-provider-4.3.1",
        "4.3.1",
        formatted(one(FEW_OFFSETS, ODD)),
        on_machines={
            "kafka-a/site.txt": "rack=north\npartitions=2\n",
            "kafka-a/admin.properties": properties({**ADMIN}),
        },
    ),
    Running(
        "examples/running-cluster",
        "3.9.2",
        three(EXAMPLE),
        (TOPICS[0], f"{CREATE} payments --replica-assignment 1:2 --config min.insync.replicas=2"),
        three(EXAMPLE, c={"log.retention.hours": 720}),
    ),
]
