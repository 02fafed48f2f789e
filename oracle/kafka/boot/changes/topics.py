"""A topic whose `kafka-topics --create` command is edited, and the commands that the plan prints for that."""

from change import Change, Files, Step

from changes.states import BOOTSTRAP, NEW, OLD, single

CREATE = "sh topics.sh"
CONFIGS = f"kafka-configs.sh {BOOTSTRAP} --alter --entity-type topics --entity-name scans"
ALTER = (
    f"{CONFIGS} --add-config 'cleanup.policy=[compact,delete],max.message.bytes=6291456' --delete-config retention.ms",
    f"kafka-topics.sh {BOOTSTRAP} --alter --topic scans --partitions 2",
)
DESCRIBE = (
    f"kafka-topics.sh {BOOTSTRAP} --describe --topic scans | grep PartitionCount"
    " | grep -oE 'PartitionCount: [0-9]+|(max.message.bytes|retention.ms)=[0-9]+|compact,delete' | sort"
)
# A compacted topic needs a key.
SEND_LARGE = (
    "{ printf 'key\\t'; head -c 5000000 /dev/zero | tr '\\0' x; }"
    f" | kafka-console-producer.sh {BOOTSTRAP} --topic scans --property parse.key=true"
    " --producer-property max.request.size=6291456 2>&1 | grep -o 'max message size the server will accept' | tail -1"
)
READ_LARGE = (
    f"kafka-console-consumer.sh {BOOTSTRAP} --topic scans --from-beginning --max-messages 1 --timeout-ms 60000"
    " | grep '^x' | tr -d '\\n' | wc -c"
)


def with_topic(options: str) -> Files:
    command = f"kafka-topics.sh {BOOTSTRAP} --create --if-not-exists --topic scans --replication-factor 1 {options}"
    return single() | {"app/topics.sh": f"#!/bin/sh\n{command}\n"}


SMALL = with_topic("--partitions 1 --config max.message.bytes=2097152 --config retention.ms=86400000")
LARGE = with_topic("--partitions 2 --config max.message.bytes=6291456 --config cleanup.policy=compact,delete")

CASES = [
    Change(
        name,
        "The edited command changes nothing, so a message of 5 MB is rejected; after `--alter`, it is written and read.",
        release,
        SMALL,
        [
            Step(SMALL, "none", (CREATE,), on="app"),
            Step(LARGE, "none", (CREATE,), on="app", show=f"{DESCRIBE}; {SEND_LARGE}"),
            Step(LARGE, "none", ALTER, on="app", show=f"{DESCRIBE}; {SEND_LARGE}; {READ_LARGE}"),
        ],
    )
    for name, release in (("topic-altered", OLD), ("topic-altered-on-4", NEW))
]
