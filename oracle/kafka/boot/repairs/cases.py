"""Healthy clusters with messages, the mistakes that they get, and the repairs whose plans are followed."""

from __future__ import annotations

import dataclasses
from collections.abc import Callable

from change import Files
from changes.states import DATA, NEW, OLD, cluster, dynamic, formats, voters
from changes.voters import JOINING, STANDALONE, only
from recoveries.slips import FOUNDING, Slip
from recoveries.was_healthy import with_units
from shapes import Settings

from repairs import histories
from repairs.containers import Containers, History
from repairs.hosts import Hosts
from repairs.project import Project, healthy

ALL = (1, 2, 3)
ON_OTHER_DISK: Settings = {"log.dirs": "/var/lib/kafka/other"}
TUNED: Settings = {"num.io.threads": 3}


@dataclasses.dataclass(frozen=True)
class Repair:
    slip: Slip
    # Gives the cluster in a network.
    cluster: Callable[[int], Containers | Hosts]
    # Its owners want the data in the new directories, if the page of KL952 lets them return to it.
    wants_earlier: bool = False


def with_compose(name: str, before: Project, history: History, wants_earlier: bool = False) -> Repair:
    slip = Slip(f"{name}/{before.release}", before.release, before.files(), "", history.repair.files())
    return Repair(slip, lambda network: Containers(slip, history, network), wants_earlier)


def undone(name: str, right: Project, wrong: Project) -> Repair:
    return with_compose(name, wrong, History((right, wrong), right), wants_earlier=True)


def of_disks(right: Project) -> list[Repair]:
    renamed = right.with_volumes("kafka-data-1", "kafka-data-2", "kafka-data-3")
    in_container = right.with_variables(KAFKA_LOG_DIRS=None)
    with_log_dir, misspelt = (
        in_container.with_variables(KAFKA_LOG_DIR=DATA),
        in_container.with_variables(KAFKA_LOGS_DIR=DATA),
    )
    return [
        undone("volumes put back", right, renamed),
        undone("misspelt log.dir", with_log_dir, misspelt),
        undone("own volume again", right, right.with_volumes("data-1", "data-2", "data-2")),
        with_compose("data copied to a volume", in_container, History((in_container,), right)),
        with_compose("move onto empty volumes", right, History((right,), renamed)),
    ]


def of_addresses(right: Project) -> list[Repair]:
    misspelt = right.with_variables(KAFKA_CONTROLLER_QUORUM_VOTERS=voters(1, 2, 3).replace("kafka-", "kafka_"))
    on_localhost = right.with_variables(KAFKA_ADVERTISED_LISTENERS="PLAINTEXT://localhost:9092")
    tuned = right.with_variables(KAFKA_NUM_IO_THREADS="3")
    return [
        undone("port published again", right.on_three_hosts(9092, 9093), right.on_three_hosts(9092)),
        undone("voter names corrected", right, misspelt),
        undone("localhost no longer advertised", right, on_localhost),
        with_compose("repair of files that were never deployed", misspelt, History((right,), tuned)),
        with_compose("unreachable broker that was never deployed", on_localhost, History((right,), tuned)),
    ]


@dataclasses.dataclass(frozen=True)
class OnHosts:
    """Makes the repairs of one release."""

    release: str

    def static(self, *changes: Settings) -> Files:
        return formats(cluster(*changes, both=ALL, copies=3))

    def founded(self, *changes: Settings, options: str = FOUNDING) -> Files:
        return formats(cluster(dynamic(*ALL), *changes, both=ALL, copies=3), options)

    def one_founder(self, *changes: Settings) -> Files:
        return self.founded(*changes, options=JOINING) | only("kafka-a", self.founded(*changes, options=STANDALONE))

    def usual(self, *changes: Settings) -> Files:
        """A static quorum on the old release, and a dynamic one on the new release."""
        return self.static(*changes) if self.release == OLD else self.founded(*changes)

    def repair(
        self,
        name: str,
        history: Callable[[Hosts], None],
        revisions: tuple[Files, Files, Files],
        wants_earlier: bool = False,
    ) -> Repair:
        """The `revisions` are the files of the healthy cluster, and those before and after the change."""
        first, before, after = (with_units(files, self.release) for files in revisions)
        added = ("kafka-b", "kafka-c") if STANDALONE in first["kafka-a/format.sh"] else ()
        slip = Slip(f"{name}/{self.release}", self.release, before, "", after, added=added, healthy=first)
        return Repair(slip, lambda network: Hosts(slip, history, network), wants_earlier)

    def both_wishes(
        self, name: str, history: Callable[[Hosts], None], revisions: tuple[Files, Files, Files]
    ) -> list[Repair]:
        return [
            self.repair(f"{name}, returned", history, revisions, wants_earlier=True),
            self.repair(f"{name}, kept", history, revisions),
        ]

    def of_other_quorums(self) -> list[Repair]:
        """The two directories of a node belong to different quorums, so both procedures of KL952 are possible."""
        first, other = self.usual(), self.usual(ON_OTHER_DISK)
        two = other | only("kafka-c", first)
        apart = formats(cluster(brokers=(1, 2), controllers=(3, 4, 5), copies=2))
        moved = formats(cluster(ON_OTHER_DISK, brokers=(1, 2), controllers=(3, 4, 5), copies=2))
        controllers = moved | only("kafka-a", apart) | only("kafka-b", apart)
        return [
            self.repair("new quorum without topics", histories.new_quorum, (first, other, first), wants_earlier=True),
            *self.both_wishes("new quorum", histories.new_quorum_with_topics, (first, other, first)),
            *self.both_wishes("one node has met the new quorum", histories.new_quorum_of_two, (first, two, first)),
            *self.both_wishes("leftover with topics", histories.leftover_with_topics, (first, first, other)),
            self.repair("new quorum of controllers", histories.new_quorum, (apart, controllers, apart), True),
            self.repair("one node has strays", histories.third_node_with_strays, (first, two, first), True),
            self.repair("all brokers have strays", histories.brokers_with_strays, (apart, controllers, apart), True),
            self.repair("controllers moved", histories.never_deployed, (apart, apart, controllers)),
        ]

    def of_same_quorum(self) -> list[Repair]:
        """Their owners would start on the new directories, but the page must keep them from that."""
        first, other = self.usual(), self.usual(ON_OTHER_DISK)
        two = other | only("kafka-a", first)
        joined = self.founded(ON_OTHER_DISK, options=JOINING)
        situations = {
            "rolled out to all nodes": (histories.rolled_out, (first, other, first)),
            "rolled out to two nodes": (histories.rolled_out, (first, two, first)),
            "rolled out with new voters": (histories.rolled_out, (self.one_founder(), joined, self.one_founder())),
            "rolled out and stopped": (histories.rolled_out_and_stopped, (first, other, first)),
            "copied while stopped": (histories.copied_while_stopped, (first, first, other)),
            "copied while serving": (histories.copied_while_serving, (first, first, other)),
            "copy that once ran": (histories.copy_has_run, (first, first, other)),
            "leftover without topics": (histories.leftover, (first, first, other)),
        }
        return [self.repair(name, history, files, True) for name, (history, files) in situations.items()]

    def of_down_nodes(self) -> list[Repair]:
        right, tuned = self.static(), self.static(TUNED)
        astray = self.static({"advertised.listeners": "PLAINTEXT://localhost:9092"})
        one, two = right | only("kafka-c", astray), astray | only("kafka-a", right)
        listeners: Settings = {"listeners": "PLAINTEXT://{host}:9092,CONTROLLER://{host}:19093"}
        listed = self.static(listeners, {"controller.quorum.voters": voters(*ALL, port=19093)})
        return [
            self.repair("one node down for an unseen reason", histories.one_node_fails, (right, right, tuned)),
            self.repair("all nodes down for an unseen reason", histories.all_nodes_fail, (right, right, tuned)),
            self.repair("unreachable follower", histories.deployed_on_third, (right, one, tuned)),
            self.repair("two unreachable followers", histories.deployed_on_two, (right, two, tuned)),
            self.repair("voter port corrected", histories.deployed, (right, self.static(listeners), listed)),
        ]

    def of_empty_disks(self) -> list[Repair]:
        def replaced(name: str, files: Callable[..., Files], node: str, history: Callable[[Hosts], None]) -> Repair:
            after = files(TUNED) | only(node, files(TUNED, ON_OTHER_DISK))
            return self.repair(f"empty disk for {name}", history, (files(), files(), after))

        repairs = [
            replaced("an added voter", self.one_founder, "kafka-c", histories.disk_dies),
            replaced("the standalone voter", self.one_founder, "kafka-a", histories.disk_dies),
            replaced("a running voter", self.one_founder, "kafka-b", histories.disk_is_given_up),
            replaced("an initial controller", self.founded, "kafka-c", histories.disk_dies),
        ]
        if self.release == NEW:
            repairs.append(replaced("a listed voter", self.static, "kafka-c", histories.disk_dies_after_upgrade))
        return repairs


def of_release(release: str) -> list[Repair]:
    hosts = OnHosts(release)
    return [
        *of_disks(healthy(release)),
        *of_addresses(healthy(release)),
        *hosts.of_other_quorums(),
        *hosts.of_same_quorum(),
        *hosts.of_down_nodes(),
        *hosts.of_empty_disks(),
    ]


REPAIRS = of_release(OLD) + of_release(NEW)
