"""Ids that do not fit together, and dynamic quorums whose first voters are named when the storage is formatted."""

from case import CLUSTER_ID, Case
from login import DYNAMIC, INITIAL, formatted
from shapes import pair, three

FORMAT = "kafka-storage.sh format -t {} -c server.properties\n"

CASES = [
    Case(
        "cluster-id-differs",
        "the broker is formatted with another cluster id than its controller",
        pair()
        | {"kafka-a/format.sh": FORMAT.format(CLUSTER_ID), "kafka-b/format.sh": FORMAT.format("x" + CLUSTER_ID[1:])},
        "KL130 kafka-b/format.sh",
        releases=("3.9.2",),
    ),
    Case("initial-controllers", "all three are formatted with the same list", formatted(three(DYNAMIC), INITIAL)),
    Case(
        "initial-controllers-broker-port",
        "the list has the ports for clients",
        formatted(three(DYNAMIC), INITIAL.replace(":9093", ":9092")),
        "KL117 kafka-a/format.sh",
    ),
    Case(
        "initial-controllers-swapped",
        "two ids of the list are swapped",
        formatted(three(DYNAMIC), INITIAL.replace("2@kafka-b", "3@kafka-b").replace("3@kafka-c", "2@kafka-c")),
        "KL117 kafka-b/format.sh",
    ),
    Case(
        "initial-controllers-from-zero",
        "the list counts from 0, the nodes from 1",
        formatted(three(DYNAMIC), INITIAL.replace("1@", "0@").replace("2@", "1@").replace("3@", "2@")),
        "KL117 kafka-a/format.sh",
    ),
    Case(
        "initial-controllers-other-id",
        "one controller has an id that the list does not have",
        formatted(three(DYNAMIC, c={"node.id": 4}), INITIAL),
    ),
]
