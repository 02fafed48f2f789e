"""What the person who follows the advice can do and see, and what they remember from one step to the next."""

import contextlib
import dataclasses
import re

from case import CLUSTER_ID
from changes.states import DATA
from changes.voters import QUORUM
from rollout import Failed, folder

from recoveries.advisor import Advisor, named, quoted
from recoveries.broken import CAUGHT_UP, Broken, server, until


@dataclasses.dataclass(frozen=True)
class Row:
    """A line of `describe --replication`."""

    id: str
    directory: str
    lag: str
    status: str

    def votes(self) -> bool:
        return self.status != "Observer"


def rows_in(output: str) -> list[Row]:
    pattern = r"^(\d+)\s+(\S+)\s+\S+\s+(\d+)\s+\S+\s+\S+\s+(\w+)"
    return [Row(*found) for found in re.findall(pattern, output, re.MULTILINE)]


class Operator:
    """Three answers come from the slip, because a user knows them: which node is older, whether clients have
    written since, and whether the cluster was ever used."""

    def __init__(self, cluster: Broken, advisor: Advisor) -> None:
        self.cluster = cluster
        self.advisor = advisor
        self.files = dict(cluster.slip.after)
        self.steps = advisor.help(self.files)
        self.has_older = bool(cluster.slip.healthy)
        self.was_used = self.has_older or bool(cluster.slip.serving)
        self.offsets_command = ""
        self.offsets: dict[str, int] = {}
        self.has_copy = False
        self.only_in_copy: set[str] = set()
        self.copied: set[str] = set()
        self.moved: list[str] = []
        # The nodes that turn out to have joined, and one that is to start when its twin has stopped.
        self.joined: list[str] = []
        self.waiting: list[str] = []

    def remaining(self, text: str) -> list[str]:
        """The machines that a step names, and that it still applies to."""
        return [node for node in named(text) if node not in self.joined]

    def on_hosts(self, step: str) -> dict[str, str]:
        """Runs its commands for disks, and returns the output on each host."""
        found = re.findall(r"Run `([^`]+)` on the hosts? of (.*?), as root", step)
        assert found, step
        return {node: self.cluster.command(node, command) for command, hosts in found for node in self.remaining(hosts)}

    def try_tool(self, command: str) -> str:
        with contextlib.suppress(Failed):
            return self.cluster.command("kafka-a", command)
        return ""

    def rows(self, command: str = f"{QUORUM} describe --replication") -> list[Row]:
        return rows_in(self.try_tool(command))

    def directory_of(self, node: str) -> str:
        return self.cluster.command(node, f"sed -n 's/^directory.id=//p' {DATA}/meta.properties").strip()

    def id_of(self, node: str) -> str:
        return str(re.findall(r"node\.id=(\d+)", self.files[server(node)])[0])

    def start(self, nodes: list[str]) -> None:
        self.cluster.put(self.files)
        self.cluster.resume(nodes)

    def restart(self, nodes: list[str]) -> None:
        self.cluster.halt(nodes)
        self.start(nodes)

    def restart_changed(self) -> None:
        """The nodes that run, and whose files stay the same, are left alone."""
        cluster = self.cluster
        running = [path for path in cluster.running if cluster.state(path) == "runs"]
        untouched = [path for path in running if folder(cluster.files, path) == folder(self.files, path)]
        self.restart([node for node in cluster.nodes if server(node) not in untouched])

    def copy_out(self, brokers: list[str]) -> None:
        self.copied |= self.cluster.copy_out(brokers)
        self.has_copy = True

    def end_offsets(self, command: str) -> dict[str, int]:
        lines = re.findall(r"^(\S+:\d+):(\d+)$", self.try_tool(command), re.MULTILINE)
        return {partition: int(offset) for partition, offset in lines}

    def note_offsets(self, text: str) -> None:
        self.offsets_command = quoted(text, "get-offsets")
        self.offsets = self.end_offsets(self.offsets_command)

    def check_topics(self, text: str, shared: str) -> None:
        def unavailable() -> str:
            self.try_tool(quoted(text, "leader-election"))
            listed = self.cluster.command("kafka-a", quoted(text, "unavailable"))
            return " ".join(re.findall(rf"Topic: .*Replicas: [\d,]*{shared}.*", listed))

        until("partitions offline", unavailable)
        now = self.end_offsets(self.offsets_command)
        fallen = [partition for partition, noted in self.offsets.items() if now.get(partition, -1) < noted]
        if fallen and not self.has_copy:
            raise Failed("end offsets have fallen", " ".join(fallen))

    def require_topics(self) -> None:
        command = "kafka-topics.sh --bootstrap-server kafka-a:9092 --list"
        if self.was_used:
            until("topics missing", lambda: "" if "orders" in self.try_tool(command).split() else "orders")

    def format(self, node: str, text: str) -> None:
        self.cluster.put(self.files)
        self.cluster.command(node, quoted(text, "kafka-storage").replace("CLUSTER_ID", CLUSTER_ID))

    def remove_old_directories(self, text: str) -> None:
        rows = self.rows()
        for node in self.moved:
            old = [row for row in rows if row.id == self.id_of(node) and row.directory != self.directory_of(node)]
            for row in filter(Row.votes, old):
                command = quoted(text, "remove-controller").replace(" ID", f" {row.id}")
                change_voters(self.cluster, node, command.replace("DIRECTORY_ID", row.directory))

    def add_controller(self, node: str, text: str) -> None:
        self.cluster.command(node, CAUGHT_UP)
        change_voters(self.cluster, node, quoted(text, "--command-config"))


def change_voters(cluster: Broken, node: str, command: str) -> None:
    """A broker may still send the command to a former leader."""

    def error() -> str:
        try:
            cluster.command(node, command)
        except Failed as failure:
            if "NotLeaderOrFollowerException" not in failure.args[-1]:
                raise
            return str(failure.args[-1])
        return ""

    until("not the leader", error)
