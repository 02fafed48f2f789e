"""Brokers that come and go, and the limits for their data."""

from change import Change, Step

from changes.states import BOOTSTRAP, EXECUTE_PLAN, NEW, REASSIGN, cluster, reassign, single, triple

TWO = cluster(both=(1,), brokers=(2,))
CONFIGS = f"kafka-configs.sh {BOOTSTRAP}"
IN_FORCE = f"{CONFIGS} --describe --all --topic orders | grep '^ *min.insync.replicas='"
RAISE = f"{CONFIGS} --alter --entity-type brokers --entity-default --add-config min.insync.replicas=2"
# Without the usual delays of 30 seconds and 5 minutes before old segments are looked for.
EAGER = {"log.initial.task.delay.ms": 0, "log.retention.check.interval.ms": 200}
HOLDERS = f"kafka-topics.sh {BOOTSTRAP} --describe --topic orders | grep -o 'Replicas: [0-9,]*' | sort -u"
OLD_AND_NEW = cluster(both=(1,), brokers=(2, 3))
UNREGISTER = f"touch admin && kafka-cluster.sh unregister {BOOTSTRAP} --config admin --id 2"
GENERATE_PLAN = (
    """echo '{"version":1,"topics":[{"topic":"orders"}]}' > topics.json""",
    f"{REASSIGN} --generate --topics-to-move-json-file topics.json --broker-list 1,2 > proposal",
    # The tool prints the current assignment first.
    "grep -A1 '^Proposed' proposal | tail -1 > plan.json",
)

CASES = [
    Change("broker-added", "A second broker is added.", NEW, single(), [Step(TWO, "none")]),
    Change(
        "broker-added-with-generated-plan",
        "A second broker is added, and gets partitions by the plan that --generate proposes.",
        NEW,
        single(),
        [Step(TWO, "none", show=HOLDERS), Step(TWO, "none", (*GENERATE_PLAN, *EXECUTE_PLAN), show=HOLDERS)],
    ),
    Change(
        "broker-removed",
        "A broker is removed while it has the only replica of a partition.",
        NEW,
        TWO,
        [Step(single(), "none")],
    ),
    Change(
        "broker-role-removed",
        "A combined node becomes a controller while it has the only replica of a partition.",
        NEW,
        TWO,
        [Step(cluster(controllers=(1,), brokers=(2,)), "all")],
    ),
    Change(
        "broker-emptied-and-removed",
        "All partitions are reassigned to the first broker before the second is removed.",
        NEW,
        TWO,
        [
            Step(TWO, "none", reassign([1])),
            Step(single(), "none", (f"kafka-cluster.sh unregister {BOOTSTRAP} --id 2",)),
        ],
    ),
    Change(
        "min-isr-raised",
        "min.insync.replicas goes from 1 to 2 in the files of a cluster created on 4.3, and then with kafka-configs.",
        NEW,
        triple({"min.insync.replicas": 1}),
        [Step(triple(), "all", show=IN_FORCE), Step(triple(), "none", (RAISE,), show=IN_FORCE)],
    ),
    Change(
        "retention-lowered",
        "log.retention.ms is lowered to less than the age of the messages.",
        NEW,
        single(EAGER),
        [Step(single(EAGER, {"log.retention.ms": 1000}), "all")],
    ),
    Change(
        "broker-replaced",
        "A broker with another id is added and stays empty; it gets the partitions, and the old one is removed.",
        NEW,
        TWO,
        [
            Step(OLD_AND_NEW, "none", show=HOLDERS),
            Step(OLD_AND_NEW, "none", reassign([3]), show=HOLDERS),
            Step(cluster(both=(1,), brokers=(3,)), "none", (UNREGISTER,)),
        ],
    ),
    Change(
        "broker-emptied-and-role-removed",
        "A combined node hands its partitions over, restarts as a controller, and is unregistered as a broker.",
        NEW,
        TWO,
        [
            Step(
                cluster(controllers=(1,), brokers=(2,)),
                "rolling",
                reassign([2]),
                then=("kafka-cluster.sh unregister --bootstrap-server kafka-b:9092 --id 1",),
            )
        ],
    ),
]
