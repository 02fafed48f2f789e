"""Other releases, and the end of ZooKeeper."""

from case import properties
from change import Change, Step
from shapes import factors

from changes.states import BOOTSTRAP, DATA, NEW, OLD, cluster, formats, single
from changes.voters import CAUGHT_UP, FINALIZE

ZOOKEEPER = {
    "zookeeper/zookeeper.properties": properties(
        {
            "dataDir": "/var/lib/kafka/zookeeper",
            "clientPort": 2181,
            "clientPortAddress": "zookeeper",
            "admin.enableServer": "false",
        }
    ),
    "kafka-a/server.properties": properties(
        {
            "broker.id": 1,
            "zookeeper.connect": "zookeeper:2181",
            "listeners": "PLAINTEXT://kafka-a:9092",
            "log.dirs": DATA,
            **factors(1),
        }
    ),
}
# The id may start with a dash, so it is one word with its option.
FORMAT_WITH_STORED_ID = f"""#!/bin/sh
id="$(sed -n 's/^cluster.id=//p' {DATA}/meta.properties)"
kafka-storage.sh format --cluster-id="$id" -c server.properties --ignore-formatted
"""
FEATURES = f"kafka-features.sh {BOOTSTRAP}"
LEVELS = f"{FEATURES} describe | awk '/^Feature: (kraft|metadata|eligible)/ {{print $2, $8}}'"
IN_SYNC = (
    f"until kafka-topics.sh {BOOTSTRAP} --describe --under-replicated-partitions > behind"
    " && ! grep Partition: behind; do sleep 1; done"
)
DOWNGRADE = f"{FEATURES} downgrade --release-version 3.9 > refusal 2>&1 || echo refused; {LEVELS}"
THREE = formats(cluster(both=(1, 2), controllers=(3,), copies=2))

CASES = [
    Change(
        "release-raised-and-lowered",
        "A node goes from 3.9 to 4.3 and back, and its metadata.version stays the same.",
        OLD,
        formats(single()),
        [Step(formats(single()), "all", release=NEW), Step(formats(single()), "all", release=OLD)],
    ),
    Change(
        "release-lowered",
        "A node that was created on 4.3 goes back to 3.9.",
        NEW,
        single(),
        [Step(single(), "all", release=OLD)],
    ),
    Change(
        "zookeeper-to-kraft",
        "A ZooKeeper-mode broker becomes a combined node on the same data, with a new cluster id.",
        OLD,
        ZOOKEEPER,
        [Step(formats(single()), "all")],
    ),
    Change(
        "zookeeper-to-kraft-with-stored-id",
        "A ZooKeeper-mode broker becomes a combined node on the same data, with the cluster id that it had.",
        OLD,
        ZOOKEEPER,
        [Step(single() | {"kafka-a/format.sh": FORMAT_WITH_STORED_ID}, "all")],
    ),
    Change(
        "zookeeper-to-kraft-formatted-again",
        "A ZooKeeper-mode broker becomes a combined node on the same data, after its meta.properties was deleted.",
        OLD,
        ZOOKEEPER,
        [Step(formats(single()), "all", (f"rm {DATA}/meta.properties",))],
    ),
    Change(
        "release-raised-and-finalized",
        "Three static voters go from 3.9 to 4.3 one by one; the upgrade is finalized, and all restart.",
        OLD,
        THREE,
        [
            Step(THREE, "rolling", release=NEW, then=(IN_SYNC, CAUGHT_UP), show=LEVELS),
            Step(THREE, "none", (FINALIZE,), show=LEVELS),
            Step(THREE, "all", show=DOWNGRADE),
        ],
    ),
]
