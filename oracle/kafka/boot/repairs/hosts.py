"""Clusters on hosts that get messages, and then go through a history of deployments, copies and failures."""

from __future__ import annotations

import pathlib
import re
import shutil
import time
from collections.abc import Callable

from change import Files
from changes.states import BOOTSTRAP, DATA
from changes.voters import QUORUM
from recoveries.advisor import section
from recoveries.broken import CAUGHT_UP, SETTLE, server, until
from recoveries.operator import rows_in
from recoveries.plan import replace_voter
from recoveries.slips import Slip
from recoveries.was_healthy import WasHealthy
from rollout import machine_of

REPLICATED = "payments/"


class Hosts(WasHealthy):
    """`acknowledged` has the messages that the data in use must keep, and `earlier` those of the other quorum."""

    def __init__(self, slip: Slip, history: Callable[[Hosts], None], network: int) -> None:
        super().__init__(slip, network)
        self.history = history
        self.earlier_messages: set[str] = set()

    def run_with_slip(self) -> None:
        self.prepare()
        self.run_healthy()
        self.history(self)

    def run_healthy(self) -> None:
        self.put(self.slip.healthy or {})
        self.topics = {"orders": 1, "payments": min(3, sum(self.has_role(node, "broker") for node in self.nodes))}
        self.resume(self.nodes)
        self.add_voters()
        self.write_messages("healthy")

    def write_messages(self, label: str) -> None:
        until("no topic", lambda: self.ask("kafka-a", "create").error)
        until("no leaders", lambda: self.ask("kafka-a", "read").error)
        self.fill("kafka-a", label)

    def directories(self, node: str) -> tuple[pathlib.Path, pathlib.Path]:
        return self.log_dir(node, self.files), self.log_dir(node, self.slip.after)

    def log_dir(self, node: str, files: Files) -> pathlib.Path:
        [name] = re.findall(r"^log\.dirs=/var/lib/kafka/(.*)", files[server(node)], re.MULTILINE)
        return self.home(node) / "data" / str(name)

    def is_voter(self, node: str) -> bool:
        return self.has_role(node, "controller")

    def start_with(self, nodes: list[str], files: Files) -> None:
        self.put({path: text for path, text in files.items() if machine_of(path) in nodes})
        self.launch(nodes)

    def restart_together(self, files: Files, nodes: list[str] | None = None) -> None:
        self.halt(nodes or self.nodes)
        self.start_with(nodes or self.nodes, files)
        self.wait_for([server(node) for node in nodes or self.nodes], 4 * SETTLE)

    def leave_quorum(self) -> None:
        """The messages so far belong to a quorum that no longer runs."""
        self.earlier_messages, self.acknowledged = self.messages(), {}

    def expect_earlier_quorum(self) -> None:
        self.acknowledged = {"kafka-a": self.earlier_messages}

    def keep_only_replicated(self) -> None:
        """A node that starts on an empty directory leaves the partitions with one replica behind."""
        self.acknowledged = {"kafka-a": {one for one in self.messages() if one.startswith(REPLICATED)}}

    def roll_out(self, files: Files, nodes: list[str], replaces_voters: bool = False) -> None:
        """Restarts one node at a time on another, empty directory, and lets each catch up."""
        self.keep_only_replicated()
        for node in nodes:
            self.restart_together(files, [node])
            until("not in sync", self.lagging_replica)
            if replaces_voters:
                self.command(node, CAUGHT_UP.replace(DATA, str(self.log_dir(node, self.files))))
                replace_voter(self, node, section("One node starts empty"))

    def lagging_replica(self) -> str:
        """A partition whose only replica has started empty may have no leader until an election."""
        election = "--election-type preferred --all-topic-partitions"
        self.command("kafka-a", f"kafka-leader-election.sh {BOOTSTRAP} {election} || true")
        return self.ask("kafka-a", "in-sync", "1", "2", "3").error

    def copy_to_new_directories(self) -> None:
        for node in self.nodes:
            shutil.copytree(*self.directories(node))

    def crash_nodes(self, nodes: list[str]) -> None:
        for node in nodes:
            self.stop(server(node))
        time.sleep(2 * SETTLE)

    def require_health(self, only_in_copy: set[str]) -> None:
        """In addition, no controller is only an observer."""
        super().require_health(only_in_copy)
        voters = sum(map(self.is_voter, self.nodes))

        def error() -> str:
            rows = rows_in(self.command("kafka-a", f"{QUORUM} describe --replication"))
            return "" if sum(row.votes() and row.lag == "0" for row in rows) == voters else str(rows)

        until("a controller does not vote", error)
