"""The set of voters, and static and dynamic quorums."""

from change import Change, Files, Step
from login import INITIAL

from changes.states import (
    BOOTSTRAP,
    CREATE_LATE,
    DATA,
    NEW,
    OLD,
    READ_LATE,
    cluster,
    count_partitions,
    dynamic,
    formats,
    reassign,
    single,
    triple,
)

QUORUM = f"kafka-metadata-quorum.sh {BOOTSTRAP}"
UPGRADE = f"kafka-features.sh {BOOTSTRAP} upgrade --feature kraft.version=1"
FINALIZE = f"kafka-features.sh {BOOTSTRAP} upgrade --release-version 4.3"
ADD = f"{QUORUM} --command-config server.properties add-controller"
DIRECTORY = f"\"$(sed -n 's/^directory.id=//p' {DATA}/meta.properties)\""
VOTERS = f"{QUORUM} describe --status | grep '^CurrentVoters' | grep -o '\"id\": [0-9]*' | cut -d' ' -f2 | sort"
KRAFT_VERSION = (
    f"kafka-features.sh {BOOTSTRAP} describe | grep '^Feature: kraft.version' | grep -o 'FinalizedVersionLevel: [0-9]*'"
)
CAUGHT_UP = f"until {QUORUM} describe --replication > lags && ! awk '$4 != 0' lags | grep '^[0-9]'; do sleep 1; done"
STANDALONE = "--ignore-formatted --standalone"
JOINING = "--ignore-formatted --no-initial-controllers"


def only(machine: str, files: Files) -> Files:
    return {path: text for path, text in files.items() if path.startswith(f"{machine}/")}


def remove(number: int) -> str:
    """The command that takes a voter out of a dynamic quorum, on its own machine."""
    return f"{QUORUM} remove-controller --controller-id {number} --controller-directory-id {DIRECTORY}"


def remove_as_described(number: int) -> str:
    """The same on any machine, with the directory that the quorum has recorded."""
    pattern = f's/^CurrentVoters.*"id": {number}, "directoryId": "\\([^"]*\\)".*/\\1/p'
    directory = f"\"$({QUORUM} describe --status | sed -n '{pattern}')\""
    return f"{QUORUM} remove-controller --controller-id {number} --controller-directory-id {directory}"


def refusal(command: str) -> str:
    """A command that prints the kind of error of this one."""
    return f"{command} 2>&1 | grep -o 'errors.[A-Za-z]*Exception' | tail -1"


def joined(both: tuple[int, ...] = (), controllers: tuple[int, ...] = (), brokers: tuple[int, ...] = ()) -> Files:
    """Nodes of a dynamic quorum that exists already."""
    return formats(cluster(dynamic(1, 2, 3), both=both, controllers=controllers, brokers=brokers), JOINING)


THREE_DYNAMIC = formats(triple(dynamic(1, 2, 3)), f"--ignore-formatted {INITIAL.strip()}")
ONE_LEFT = only("kafka-a", THREE_DYNAMIC)
TWO_LEFT = ONE_LEFT | only("kafka-b", THREE_DYNAMIC)
GROWN = joined(both=(1, 2, 3)) | formats(single(dynamic(1)), STANDALONE)
FIRST = formats(single(dynamic(1)), STANDALONE)
WITH_SECOND = FIRST | formats(cluster(dynamic(1), controllers=(2,)), "--no-initial-controllers")
ADD_WITHOUT_HOST = f"sed 's|//kafka-b:|//:|' server.properties > bare; {QUORUM} --command-config bare add-controller"
SLOW = {"controller.quorum.election.timeout.ms": 10000}


def promoted(name: str, release: str) -> Change:
    with_brokers = cluster(both=(1,), brokers=(2, 3))
    return Change(
        name,
        "Two brokers are added and catch up; then all nodes stop, and start as three static voters, the old one last.",
        release,
        single(),
        [
            Step(with_brokers, "none"),
            Step(with_brokers, "none", (f"{QUORUM} describe --replication",)),
            Step(cluster(both=(1, 2, 3)), "all", late=("kafka-a",), show=VOTERS),
        ],
    )


def promoted_to_controllers() -> Change:
    with_brokers, with_controllers = cluster(both=(1,), brokers=(2, 3)), cluster(both=(1,), controllers=(2, 3))
    count = count_partitions("../kafka-b/data/data", "../kafka-c/data/data")
    registered = f"kafka-cluster.sh list-endpoints {BOOTSTRAP} --include-fenced-brokers | grep -o '^[0-9] ' | sort"
    unregister = tuple(f"kafka-cluster.sh unregister {BOOTSTRAP} --id {number}" for number in (2, 3))
    return Change(
        "late-topic-on-future-controllers",
        "Two brokers get a new topic, lose it again, become controllers only, and are unregistered as brokers.",
        NEW,
        single(),
        [
            Step(with_brokers, "none", then=(*CREATE_LATE, CAUGHT_UP)),
            Step(with_brokers, "all", (count,), show="cat left"),
            Step(with_brokers, "none", (*reassign([1], topic="late"), CAUGHT_UP)),
            Step(with_controllers, "all", (count,), show=f"cat left; {VOTERS}; echo Brokers:; {registered}"),
            Step(with_controllers, "none", unregister, show=f"echo Brokers:; {registered}; {READ_LATE}"),
        ],
    )


def brokers_first() -> Change:
    old, new = cluster(brokers=(1,), controllers=(2, 3, 4)), cluster(brokers=(1,), controllers=(2, 3, 4, 5))
    started = old | only("kafka-e", new)
    return Change(
        "late-topic-while-voters-grow",
        "A fourth static voter starts; the broker gets the new list, a topic is created, and the old voters follow.",
        NEW,
        old,
        [
            Step(started, "none", then=(CAUGHT_UP,)),
            Step(started | only("kafka-a", new), "rolling"),
            Step(new, "rolling", CREATE_LATE, show=f"{VOTERS}; {READ_LATE}"),
        ],
    )


def dead_controller_replaced() -> Change:
    """In the second replacement, the voter list no longer decides who votes."""

    def with_third_on(machine: str) -> Files:
        files = cluster(both=(1, 2), controllers=(3,), copies=2)
        return {path.replace("kafka-c", machine): text.replace("kafka-c", machine) for path, text in files.items()}

    first, second, third = map(with_third_on, ("kafka-c", "kafka-d", "kafka-e"))
    look = (f"{QUORUM} describe --replication", KRAFT_VERSION)
    has_caught_up = f"until {QUORUM} describe --replication | awk '$4 == 0' | grep -e {DIRECTORY}; do sleep 1; done"
    started = only("kafka-a", first) | only("kafka-b", first) | only("kafka-d", second)
    started_again = only("kafka-a", second) | only("kafka-b", second) | only("kafka-e", third)
    return Change(
        "dead-controller-replaced",
        "An empty controller on another host takes the id of a lost one, before and after the upgrade is finalized.",
        NEW,
        first,
        [
            Step(started, "none", look, show=KRAFT_VERSION),
            Step(second, "rolling", show=VOTERS),
            Step(second, "none", (FINALIZE,), show=KRAFT_VERSION),
            Step(started_again, "none", look, on="kafka-e", then=(has_caught_up, remove_as_described(3), ADD)),
            Step(third, "rolling", show=VOTERS),
        ],
    )


CASES = [
    Change(
        "voters-one-to-three",
        "One static voter becomes three; the old one has a long election timeout, so that an empty node always wins.",
        OLD,
        single(SLOW),
        [Step(cluster(both=(1, 2, 3)) | only("kafka-a", cluster(SLOW, both=(1, 2, 3))), "all")],
    ),
    Change(
        "voters-one-to-three-old-node-late",
        "One static voter becomes three; the two empty nodes elect a leader before the old one is back.",
        OLD,
        single(),
        [Step(cluster(both=(1, 2, 3)), "all", late=("kafka-a",))],
    ),
    promoted("voters-one-to-three-by-promotion", OLD),
    promoted("voters-one-to-three-by-promotion-on-4", NEW),
    promoted_to_controllers(),
    brokers_first(),
    dead_controller_replaced(),
    Change(
        "voters-three-to-five",
        "Three static voters become five: the old ones restart one by one, then the new ones start.",
        OLD,
        triple(),
        [Step(cluster(both=(1, 2, 3, 4, 5), copies=3), "rolling", show=VOTERS)],
    ),
    Change(
        "voters-three-to-one",
        "Of three combined nodes with static voters, one remains; the topic has three replicas.",
        NEW,
        triple(),
        [Step(single(), "all")],
    ),
    Change(
        "voters-three-to-one-by-removal",
        "In a dynamic quorum, partitions move to one node, and the other two are removed one by one.",
        NEW,
        THREE_DYNAMIC,
        [
            Step(THREE_DYNAMIC, "none", (*reassign([1]), remove(3)), on="kafka-c"),
            Step(TWO_LEFT, "none", (remove(2),), on="kafka-b"),
            Step(ONE_LEFT, "all", show=VOTERS),
        ],
    ),
    Change(
        "controller-moved",
        "The only combined node becomes a broker, and a new, empty node becomes the only static voter.",
        NEW,
        single(),
        [Step(cluster(controllers=(2,), brokers=(1,)), "all")],
    ),
    Change(
        "voters-to-bootstrap-servers",
        "A quorum with kraft.version 0 gets bootstrap servers in place of its voters, and --standalone.",
        NEW,
        formats(single()),
        [Step(formats(single(dynamic(1)), STANDALONE), "all")],
    ),
    Change(
        "voters-to-dynamic-and-moved",
        "kraft.version is raised and bootstrap servers replace the voters; two controllers join, and the first leaves.",
        NEW,
        formats(single()),
        [
            Step(formats(single()), "none", (UPGRADE,), show=KRAFT_VERSION),
            Step(joined(both=(1,)), "rolling"),
            Step(joined(both=(1,), controllers=(2, 3)), "none"),
            Step(joined(both=(1,), controllers=(2, 3)), "none", (ADD,), on="kafka-b"),
            Step(joined(both=(1,), controllers=(2, 3)), "none", (ADD,), on="kafka-c", show=VOTERS),
            Step(joined(both=(1,), controllers=(2, 3)), "none", (remove(1),), show=VOTERS),
            Step(joined(controllers=(2, 3), brokers=(1,)), "rolling"),
        ],
    ),
    Change(
        "voters-to-dynamic-after-upgrade",
        "Three static voters are upgraded from 3.9 to 4.1; then kraft.version is raised, and bootstrap servers follow.",
        OLD,
        triple(),
        [
            Step(triple(), "all", release="4.1.2"),
            Step(triple(), "none", (UPGRADE,), show=KRAFT_VERSION),
            Step(triple(dynamic(1, 2, 3)), "rolling", show=VOTERS),
        ],
    ),
    Change(
        "dynamic-to-static",
        "The three nodes of a dynamic quorum get the same nodes as static voters, in a rolling restart.",
        NEW,
        THREE_DYNAMIC,
        [Step(formats(triple()), "rolling", show=KRAFT_VERSION)],
    ),
    Change(
        "dynamic-one-to-static-three",
        "A dynamic quorum of one node gets three static voters; the two empty nodes come up first.",
        NEW,
        formats(single(dynamic(1)), STANDALONE),
        [Step(formats(cluster(both=(1, 2, 3))), "all", late=("kafka-a",), show=VOTERS)],
    ),
    Change(
        "dynamic-one-to-three",
        "A dynamic quorum of one node gets two more, which are formatted without voters and added one by one.",
        OLD,
        formats(single(dynamic(1)), STANDALONE),
        [
            Step(GROWN, "none"),
            Step(GROWN, "none", (ADD,), on="kafka-b"),
            Step(GROWN, "none", (ADD,), on="kafka-c", show=VOTERS),
        ],
    ),
    Change(
        "kraft-version-raised-on-3",
        "kafka-features is asked to raise kraft.version on 3.9, and bootstrap servers replace the voters.",
        OLD,
        single(),
        [Step(single(), "none", (UPGRADE,), show=KRAFT_VERSION), Step(single(dynamic(1)), "all")],
    ),
    Change(
        "controller-added-and-removed",
        "A controller joins a dynamic quorum, first with a file that does not name its host; then it leaves.",
        NEW,
        FIRST,
        [
            Step(WITH_SECOND, "none", on="kafka-b", then=(CAUGHT_UP,), show=f"{refusal(ADD_WITHOUT_HOST)}; {VOTERS}"),
            Step(WITH_SECOND, "none", (ADD,), on="kafka-b", show=VOTERS),
            Step(WITH_SECOND, "none", (remove_as_described(2),)),
            Step(FIRST, "none", show=VOTERS),
        ],
    ),
    Change(
        "voters-promoted-after-upgrade",
        "Finalizing makes a quorum dynamic, so a broker that joins its voter list only votes once it is added.",
        NEW,
        cluster(both=(1,), brokers=(2,)),
        [
            Step(cluster(both=(1,), brokers=(2,)), "none", (FINALIZE, CAUGHT_UP)),
            Step(cluster(both=(1, 2)), "all", show=VOTERS),
            Step(cluster(both=(1, 2)), "none", (ADD,), on="kafka-b", show=VOTERS),
        ],
    ),
]
