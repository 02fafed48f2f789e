"""Clusters that are formatted and started with a slip, and their files after the edit that the help asks for."""

from __future__ import annotations

import dataclasses

from case import CLUSTER_ID
from change import Files
from changes.identity import OTHER_ID
from changes.repairs import DYNAMIC
from changes.states import NEW, OLD, cluster, dynamic, formats, voters
from changes.voters import JOINING, STANDALONE, only
from login import INITIAL
from shapes import Settings

ALL = (1, 2, 3)
VOTERS = "controller.quorum.voters"
FOUNDING = f"--ignore-formatted {INITIAL.strip()}"
EACH_ALONE = ("kafka-a", "kafka-b", "kafka-c")


@dataclasses.dataclass(frozen=True)
class Slip:
    # Boots of the same slip only differ after a slash.
    name: str
    release: str
    before: Files
    # The words in a help that ask for the edit. Empty if the files with the slip have no finding.
    asks: str
    after: Files
    # These machines start after the others. The topic is created while they try to join.
    late: tuple[str, ...] = ()
    # A broker of each cluster that serves with the slip.
    serving: tuple[str, ...] = ("kafka-a",)
    # A machine that goes down until the late one has taken its id.
    crashes: str = ""
    # The controllers that are added to a dynamic quorum.
    added: tuple[str, ...] = ()
    # The files with which the cluster ran and got messages before the slip, if it did.
    healthy: Files | None = None
    # The machine whose disk the late one was cloned from.
    cloned: str = ""
    # Clients of a cluster that was healthy go on writing after the slip.
    writes: bool = False
    # The late machines only start when this one has been elected.
    leads: str = ""
    # A machine that loses its disk before the slip, and how often it is started with the slip.
    rebuilt: str = ""
    starts: int = 1
    # The healthy cluster's upgrade is finalized, which makes a quorum with a voter list dynamic.
    is_finalized: bool = False


def three(*changes: Settings, copies: int = 1) -> Files:
    return formats(cluster(*changes, both=ALL, copies=copies))


def with_brokers(*changes: Settings, copies: int = 1) -> Files:
    return formats(cluster(*changes, both=(1,), brokers=(2, 3), copies=copies))


def with_controllers(*changes: Settings) -> Files:
    return formats(cluster(*changes, both=(1,), controllers=(2, 3)))


def founded(*changes: Settings, options: str = FOUNDING) -> Files:
    return formats(cluster(dynamic(*ALL), *changes, both=ALL), options)


def joined(*changes: Settings) -> Files:
    """The first node founds a dynamic quorum, and the second is a broker."""
    files = cluster(dynamic(1), *changes, both=(1,), brokers=(2,))
    return formats(files, JOINING) | only("kafka-a", formats(files, STANDALONE))


def ports(controller: int) -> Settings:
    both = f"PLAINTEXT://{{host}}:9092,CONTROLLER://{{host}}:{controller}"
    return {"listeners": both, "advertised.listeners": both}


def on_third(name: str, release: str, right: Files, wrong: Files, asks: str) -> Slip:
    return Slip(name, release, right | only("kafka-c", wrong), asks, right, late=("kafka-c",))


def twins(name: str, release: str, right: Files, asks: str = "node.id=3") -> list[Slip]:
    """Either of the two serves. There is no leader without the second voter, so it cannot simply start later."""
    slip = Slip(f"{name}, kafka-b serves", release, same_id(right), asks, right, late=("kafka-c",))
    return [slip, dataclasses.replace(slip, name=f"{name}, kafka-c serves", crashes="kafka-b")]


def same_id(files: Files) -> Files:
    """The third node gets the id of the second."""
    return {path: text.replace("node.id=3", "node.id=2") for path, text in files.items()}


def twin_leads(release: str) -> Slip:
    """The first election is without the second voter, so only its twin can win."""
    name = f"voters share an id/the twin was elected on {release}"
    return Slip(name, release, same_id(three()), "node.id=3", three(), late=("kafka-b",), serving=(), leads="kafka-c")


def without_service(name: str, release: str, before: Files, asks: str, after: Files) -> Slip:
    return Slip(name, release, before, asks, after, serving=())


def swapped_ids(*changes: Settings) -> Files:
    second, third = three({"node.id": 3}, *changes), three({"node.id": 2}, *changes)
    return three(*changes) | only("kafka-b", second) | only("kafka-c", third)


ONE_FOUNDER = founded(options=JOINING) | only("kafka-a", founded(options=STANDALONE))
JOINED_LATER = formats(DYNAMIC, JOINING) | only("kafka-a", formats(DYNAMIC, STANDALONE))
ON_LOCALHOST: Settings = {"advertised.listeners": "PLAINTEXT://kafka-a:9092,CONTROLLER://localhost:9093"}
INTERNAL_TOPICS = ("offsets.topic", "transaction.state.log", "share.coordinator.state.topic")
RANDOM = '"$(kafka-storage.sh random-uuid)"'

FIRST_SLIPS = [
    on_third("id is no voter", NEW, three(), three({"node.id": 4}), "node.id=3"),
    without_service(
        "ids swapped",
        OLD,
        swapped_ids(),
        "correct the addresses",
        swapped_ids({VOTERS: "1@kafka-a:9093,2@kafka-c:9093,3@kafka-b:9093"}),
    ),
    *twins("voters share an id/one replica", OLD, three()),
    *twins("voters share an id/two replicas", NEW, three(copies=2)),
    on_third("voters share an id/only controllers", NEW, with_controllers(), same_id(with_controllers()), "node.id=3"),
    twin_leads(OLD),
    twin_leads(NEW),
    *twins("brokers share an id/one replica", NEW, with_brokers(), "3 is unused in these files"),
    *twins("brokers share an id/two replicas", OLD, with_brokers(copies=2), "3 is unused in these files"),
    *twins("dynamic voters share an id/one replica", NEW, founded()),
    Slip(
        "dynamic voters share an id/both join later",
        NEW,
        same_id(JOINED_LATER),
        "Give each node its own id",
        JOINED_LATER,
        late=("kafka-c",),
        added=("kafka-b",),
    ),
    without_service(
        "one file on three hosts",
        OLD,
        three({"node.id": 1, "advertised.listeners": "PLAINTEXT://kafka-a:9092"}),
        "advertised.listeners=PLAINTEXT://kafka-c:9092",
        three({"advertised.listeners": "PLAINTEXT://{host}:9092"}),
    ),
    on_third("other cluster id/voter", NEW, three(), formats(three(), cluster_id=OTHER_ID), CLUSTER_ID),
    on_third("other cluster id/broker", OLD, with_brokers(), formats(with_brokers(), cluster_id=OTHER_ID), CLUSTER_ID),
    without_service("random cluster ids", OLD, formats(three(), cluster_id=RANDOM), "random-uuid once", three()),
    Slip(
        "one lists only itself",
        OLD,
        three() | only("kafka-a", three({VOTERS: voters(1)})),
        voters(*ALL),
        three(),
        late=("kafka-b", "kafka-c"),
    ),
    Slip(
        "each lists only itself",
        NEW,
        formats(cluster(both=(1,)) | cluster(both=(2,)) | cluster(both=(3,))),
        voters(*ALL),
        three({f"{topic}.replication.factor": 3 for topic in INTERNAL_TOPICS}),
        serving=EACH_ALONE,
    ),
    Slip(
        "standalone/each node",
        NEW,
        founded(options=STANDALONE),
        "the others with --no-initial-controllers",
        ONE_FOUNDER,
        serving=EACH_ALONE,
    ),
    Slip(
        "standalone/each node with one id",
        NEW,
        founded({"node.id": 1}, options=STANDALONE),
        "the others with --no-initial-controllers",
        ONE_FOUNDER,
        serving=EACH_ALONE,
    ),
    on_third("standalone/one node", NEW, founded(), founded(options=STANDALONE), "the same --initial-controllers"),
    without_service("voters on 9092", NEW, three({VOTERS: voters(*ALL, port=9092)}), voters(*ALL), three()),
    without_service(
        "initial controllers on 9092",
        NEW,
        founded(options=FOUNDING.replace(":9093", ":9092")),
        "Change the port to 9093",
        founded(),
    ),
    Slip(
        "bootstrap server on 9092",
        NEW,
        joined() | only("kafka-b", joined(dynamic(1, port=9092))),
        "controller.quorum.bootstrap.servers=kafka-a:9093",
        joined(),
        late=("kafka-b",),
    ),
    on_third(
        "dynamic voter on 9094",
        OLD,
        founded(ports(9093)),
        founded(ports(9094)),
        "advertised.listeners=PLAINTEXT://kafka-c:9092,CONTROLLER://kafka-c:9093",
    ),
    without_service(
        "dynamic voter advertises localhost",
        NEW,
        joined() | only("kafka-a", joined(ON_LOCALHOST)),
        "Advertise the host that is in controller.quorum.bootstrap.servers",
        joined() | only("kafka-a", joined(ports(9093))),
    ),
]
