"""Clusters that have run with a wrong id or voter list, and the steps of KL975."""

from change import Change, Files, Step

from changes.identity import OTHER_ID
from changes.states import DATA, NEW, OLD, cluster, formats, voters
from changes.voters import QUORUM, VOTERS, only

HAS_NO_PARTITION = f"! ls {DATA} | grep orders"
SET_ASIDE = f"mkdir backup && find {DATA} -mindepth 1 -maxdepth 1 -exec mv -t backup {{}} +"
ALL_FOLLOW = f"test $({QUORUM} describe --replication | awk '$4 == \"0\"' | wc -l) = 3"

RIGHT = formats(cluster(both=(1, 2, 3), copies=2))
WRONG_IDS = formats(cluster({"node.id": 2}, both=(1, 2, 3), copies=2), cluster_id=OTHER_ID)
ALONE = formats(cluster({"controller.quorum.voters": voters(1)}, both=(1, 2, 3), copies=2))
BROKERS = formats(cluster(both=(1,), brokers=(2, 3), copies=2))
SAME_ID = formats(cluster({"node.id": 2}, both=(1,), brokers=(2, 3), copies=2))


def formatted_again(name: str, about: str, release: str, right: Files, wrong: Files) -> Change:
    """The third node has stopped by itself. The others keep running."""
    step = Step(right, "rolling", (HAS_NO_PARTITION, SET_ASIDE), on="kafka-c", show=VOTERS)
    return Change(name, about, release, right | only("kafka-c", wrong), [step], faulty=("kafka-c",))


CASES = [
    formatted_again(
        "repair-of-both-ids",
        "One of three voters has run with the id of another and a wrong cluster id; its directory is emptied.",
        OLD,
        RIGHT,
        WRONG_IDS,
    ),
    formatted_again(
        "repair-of-a-broker-id",
        "A broker has run with the id of another; its directory is emptied.",
        NEW,
        BROKERS,
        SAME_ID,
    ),
    Change(
        "repair-of-a-voter-list",
        "One node lists only itself, and the other two follow it; all stop, and start with the same list.",
        NEW,
        RIGHT | only("kafka-a", ALONE),
        [Step(RIGHT | only("kafka-a", ALONE), "none", (ALL_FOLLOW,)), Step(RIGHT, "all", show=VOTERS)],
        faulty=("kafka-b", "kafka-c"),
    ),
]
