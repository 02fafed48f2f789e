"""Clusters that were healthy and had messages, and were then edited or grown."""

import dataclasses
import shutil
import time

from case import CLUSTER_ID
from change import Files
from changes.identity import OTHER_ID
from changes.states import BOOTSTRAP, NEW, OLD, cluster, dynamic, formats, voters
from changes.voters import FINALIZE, JOINING, STANDALONE, only
from rollout import folder, machine_of, servers

from recoveries.broken import SETTLE, Broken, server, until
from recoveries.slips import ALL, FOUNDING, ONE_FOUNDER, VOTERS, Slip, founded, same_id, three, with_brokers

ELECTION = "--election-type preferred --all-topic-partitions"
UNIT = """\
[Service]
WorkingDirectory=/etc/kafka
ExecStartPre=/etc/kafka/format.sh
ExecStart=/opt/kafka_2.13-{release}/bin/kafka-server-start.sh /etc/kafka/server.properties
"""


class WasHealthy(Broken):
    def run_with_slip(self) -> None:
        self.prepare()
        self.run_healthy()
        self.make_slip()
        if self.slip.crashes:
            self.crash(self.slip.crashes)

    def while_down(self) -> None:
        """The copy gets to lead, as it would after five minutes."""
        self.command("kafka-a", f"kafka-leader-election.sh {BOOTSTRAP} {ELECTION} || true")
        if self.slip.writes:
            self.fill("kafka-a", "later")

    def run_healthy(self) -> None:
        self.put(self.slip.healthy or {})
        nodes = [machine_of(path) for path in servers(self.files)]
        self.topics = {"orders": 1, "payments": min(2, len(nodes))}
        self.resume(nodes)
        if down := [node for node in nodes if self.state(server(node)) != "runs"]:
            raise RuntimeError(f"{down} do not run before the slip")
        self.add_voters()
        if self.slip.is_finalized:
            self.command("kafka-a", FINALIZE)
        until("no topic", lambda: self.ask("kafka-a", "create").error)
        until("no leaders", lambda: self.ask("kafka-a", "read").error)
        self.fill("kafka-a", "healthy")

    def make_slip(self) -> None:
        slip = self.slip
        changed = [node for node in self.nodes if folder(self.files, node) != folder(slip.before, node)]
        self.halt(changed)
        self.put(slip.before)
        if slip.rebuilt:
            self.lose_disk(slip.rebuilt)
        if slip.cloned:
            shutil.copytree(self.home(slip.cloned) / "data", self.home(slip.late[0]) / "data")
        self.launch(changed)
        time.sleep(SETTLE)
        for _ in range(1, slip.starts):
            self.launch([node for node in changed if self.is_down(node)])
            time.sleep(SETTLE)

    def lose_disk(self, node: str) -> None:
        """The messages that have no other replica go with it."""
        data = self.home(node) / "data"
        lost = tuple(f"/{partition.name.removeprefix('orders-')}" for partition in data.glob("*/orders-*"))
        for messages in self.acknowledged.values():
            messages -= {one for one in messages if one.startswith("orders/") and one.endswith(lost)}
        shutil.rmtree(data)


def with_units(files: Files, release: str) -> Files:
    """Each machine formats its node at each start, and the files show that."""
    return files | {f"{machine_of(path)}/kafka.service": UNIT.format(release=release) for path in servers(files)}


def edited(release: str) -> list[Slip]:
    right, wrong = with_units(three(), release), with_units(formats(three(), cluster_id=OTHER_ID), release)
    two_wrong = wrong | only("kafka-c", right)
    elsewhere = right | only("kafka-b", three({"log.dirs": "/var/lib/kafka/other"}))
    return [
        Slip("node id put back", release, same_id(three()), "node.id=3", three(), healthy=three()),
        Slip("cluster id put back", release, two_wrong, "meta.properties", right, healthy=right),
        Slip("wrong majority", release, two_wrong, OTHER_ID, wrong, healthy=right),
        Slip("log.dirs put back", release, elsewhere, "", right, healthy=right),
    ]


def rebuilt(release: str) -> list[Slip]:
    alone = ONE_FOUNDER | only("kafka-c", founded(options=STANDALONE))
    asks, added = "--no-initial-controllers", ("kafka-b", "kafka-c")
    kept = Slip("voter gets --standalone", release, alone, asks, ONE_FOUNDER, added=added, healthy=ONE_FOUNDER)
    lost = dataclasses.replace(kept, name="voter rebuilt with --standalone", rebuilt="kafka-c")
    name = "voter rebuilt as a copy"
    return [
        kept,
        lost,
        dataclasses.replace(lost, name="rebuilt voter takes the lead", starts=2),
        Slip(name, release, same_id(founded()), "node.id=3", founded(), healthy=founded(), rebuilt="kafka-c"),
    ]


def copied_broker(release: str) -> list[Slip]:
    right, healthy = with_brokers(), formats(cluster(both=(1,), brokers=(2,)))
    asks = "3 is unused in these files"
    slip = Slip("copied broker", release, same_id(right), asks, right, late=("kafka-c",), healthy=healthy)
    return [
        slip,
        dataclasses.replace(slip, name="copy takes over", crashes="kafka-b"),
        dataclasses.replace(slip, name="copy takes over and gets messages", crashes="kafka-b", writes=True),
    ]


def fourth_host(release: str) -> list[Slip]:
    clone = three() | formats(cluster({"node.id": 3, VOTERS: voters(*ALL)}, both=(4,)))
    broker = formats(cluster(both=ALL, brokers=(4,)))
    copy = founded() | formats(cluster(dynamic(*ALL), {"node.id": 3}, both=(4,)), FOUNDING)
    joins = founded() | formats(cluster(dynamic(*ALL), both=(4,)), JOINING)
    late = ("kafka-d",)
    return [
        Slip("cloned voter", release, clone, "process.roles=broker", broker, late, healthy=three(), cloned="kafka-c"),
        Slip("fourth dynamic node", release, copy, "node.id=4", joins, late, healthy=founded()),
    ]


def grown(release: str) -> list[Slip]:
    one, founder = only("kafka-a", with_brokers()), only("kafka-a", ONE_FOUNDER)
    two = only("kafka-a", three()) | only("kafka-b", three())
    each_alone, other_id = founded(options=STANDALONE), formats(three(), cluster_id=OTHER_ID) | two
    return [
        Slip("grown from one", release, three() | one, "keep the voters", with_brokers(), healthy=one),
        Slip("standalone copied", release, each_alone, "--no-initial-controllers", ONE_FOUNDER, healthy=founder),
        Slip("third voter with another cluster id", release, other_id, CLUSTER_ID, three(), healthy=two),
    ]


def variations(release: str) -> list[Slip]:
    clone, fourth = fourth_host(release)
    broker = founded() | formats(cluster(dynamic(*ALL), brokers=(4,)), JOINING)
    one, each_alone = only("kafka-a", with_brokers()), formats(cluster(both=(2,)) | cluster(both=(3,)))
    two = only("kafka-a", ONE_FOUNDER) | only("kafka-b", ONE_FOUNDER)
    two_static = only("kafka-a", three()) | only("kafka-b", three())
    return [
        dataclasses.replace(clone, name="clone takes over", crashes="kafka-c"),
        dataclasses.replace(fourth, name="dynamic copy becomes a broker", after=broker),
        Slip("new nodes list only themselves", release, one | each_alone, "voter", with_brokers(), healthy=one),
        Slip(
            "copy of a later voter",
            release,
            same_id(ONE_FOUNDER),
            "own id",
            ONE_FOUNDER,
            added=("kafka-b",),
            healthy=two,
        ),
        Slip("third voter is a copy", release, same_id(three()), "node.id=3", three(), healthy=two_static),
    ]


def pasted(release: str) -> Slip:
    """The third voter gets the id and the directory of the second, which is empty on its own host."""
    wrong = founded() | only("kafka-c", founded({"node.id": 2, "log.dirs": "/var/lib/kafka/other"}))
    return Slip(f"was healthy: id and directory put back/{release}", release, wrong, "", founded(), healthy=founded())


def rebuilt_after_finalizing(release: str) -> Slip:
    name = f"was healthy: finalized voter rebuilt with another cluster id/{release}"
    wrong = three() | only("kafka-c", formats(three(), cluster_id=OTHER_ID))
    return Slip(name, release, wrong, CLUSTER_ID, three(), healthy=three(), rebuilt="kafka-c", is_finalized=True)


LATER_SLIPS = [
    dataclasses.replace(slip, name=f"was healthy: {slip.name}/{release}")
    for kind in (copied_broker, fourth_host, grown, edited, rebuilt, variations)
    for release in ((NEW,) if kind is variations else (OLD, NEW))
    for slip in kind(release)
] + [pasted(NEW), rebuilt_after_finalizing(NEW)]
