"""The ids in the files against the ids on the disk."""

from change import Change, Step

from changes.states import DATA, NEW, OLD, formats, single

OTHER_ID = "q1Sh9mWzTbeVd3kP7xLc2A"
# Valid, but its last character has bits that do not fit into the 16 bytes of an id.
HAND_MADE = "OrdersClusterNumber001"
STORED = "OrdersClusterNumber00w"

CASES = [
    Change(
        "node-id-changed",
        "The only node gets another node.id.",
        NEW,
        single(),
        [Step(single({"node.id": 7, "controller.quorum.voters": "7@kafka-a:9093"}), "all")],
    ),
    Change(
        "cluster-id-changed",
        "The format step, which has --ignore-formatted, gets another cluster id.",
        NEW,
        formats(single()),
        [Step(formats(single(), cluster_id=OTHER_ID), "all")],
    ),
    Change(
        "hand-made-cluster-id-upgraded",
        "A node that 3.6 formatted with a hand-made cluster id is upgraded to 3.9, and its files stay the same.",
        "3.6.2",
        formats(single(), cluster_id=HAND_MADE),
        [Step(formats(single(), cluster_id=HAND_MADE), "all", release=OLD)],
    ),
    Change(
        "hand-made-cluster-id-replaced-by-stored",
        "For the upgrade from 3.6 to 3.9, the format step gets the cluster id that is in meta.properties.",
        "3.6.2",
        formats(single(), cluster_id=HAND_MADE),
        [
            Step(
                formats(single(), cluster_id=STORED),
                "all",
                (f"grep cluster.id {DATA}/meta.properties",),
                release=OLD,
            )
        ],
    ),
]
