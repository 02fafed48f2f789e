"""Follows a plan without a restart order, and then the page of KL952. The commands come from the plan and the page."""

import collections
import contextlib
import hashlib
import pathlib
import re
import textwrap
import time
from collections.abc import Callable
from typing import Protocol

from case import CLUSTER_ID
from change import Files
from recoveries.advisor import RULES, quoted, section
from recoveries.broken import CAUGHT_UP, SETTLE, Broken, server
from recoveries.plan import replace_voter
from rollout import Failed

PAGE = "KL952-data-directory-changed.md"
LOG = "__cluster_metadata-0"


class Disks(Protocol):
    """What only the people who run a cluster know about it."""

    def directories(self, node: str) -> tuple[pathlib.Path, pathlib.Path]:
        """The directory that the node runs with, and the one that the new files give it."""

    def is_voter(self, node: str, /) -> bool: ...

    def start_with(self, nodes: list[str], files: Files) -> None: ...

    def expect_earlier_quorum(self) -> None:
        """From now on, clients must get the messages of the earlier quorum."""


def page_commands() -> list[str]:
    """The blocks of shell commands, in the order of the page."""
    blocks = re.findall(r"^ *```sh\n(.*?)^ *```", (RULES / PAGE).read_text(), re.MULTILINE | re.DOTALL)
    return [textwrap.dedent(block).strip() for block in blocks]


def command_with(words: str) -> str:
    [command] = [block for block in page_commands() if words in block]
    return command


class PageFollower:
    def __init__(self, cluster: Broken, disks: Disks) -> None:
        self.cluster = cluster
        self.disks = disks
        self.moved = [node for node in cluster.nodes if len(set(disks.directories(node))) > 1]
        self.unmoved = [node for node in cluster.nodes if node not in self.moved]
        self.seen: list[str] = []

    def follow(self, plan: list[str], wants_earlier: bool) -> list[str]:
        """Returns what the topic ids have shown, and which procedure was taken."""
        *listings, describe, choose = plan
        assert listings[0].startswith("Stop nothing yet") and "explain KL952" in choose, plan
        may_return = self.has_earlier_quorum(quoted(listings[0]), describe)
        returns = wants_earlier and may_return
        self.seen.append(f"the topic ids show {'an' if may_return else 'no'} earlier quorum")
        self.seen.append("returned" if returns else "kept the data in use")

        crashed = [node for node in self.cluster.nodes if node not in self.moved and self.cluster.is_down(node)]
        self.cluster.halt(self.cluster.nodes)
        files = self.files_on_disks()
        for node in self.cluster.nodes:
            self.run(node, command_with("used-log"))
        if returns:
            self.prepare_return()
        else:
            self.copy_used_data()
        if lost := files - self.files_on_disks():
            raise Failed("files were deleted or overwritten", " ".join(name for name, _ in lost))

        if returns:
            self.disks.expect_earlier_quorum()
            self.start_all(self.unmoved, lambda: self.disks.start_with(self.unmoved, self.cluster.slip.after))
        else:
            self.start_all(crashed, lambda: self.start_empty(crashed))
        return self.seen

    def has_earlier_quorum(self, listing: str, describe: str) -> bool:
        """Whether, on more than half of the voters, the new directory has topic ids, and none of the cluster."""
        assert any(listing in block for block in page_commands()), listing
        voters = [node for node in self.cluster.nodes if self.disks.is_voter(node)]
        try:
            running = topic_ids(self.cluster.command("kafka-a", quoted(describe)))
        except Failed:
            running = set().union(*(self.ids_in(node, listing, self.disks.directories(node)[0]) for node in self.moved))

        in_new = [self.ids_in(node, listing, self.disks.directories(node)[1]) for node in voters]
        return 2 * sum(bool(ids) and not ids & running for ids in in_new) > len(voters)

    def ids_in(self, node: str, listing: str, directory: pathlib.Path) -> set[str]:
        return topic_ids(self.cluster.command(node, listing.replace("DIR", str(directory))))

    def run(self, node: str, command: str) -> str:
        used, new = self.disks.directories(node)
        paths = {"USED": used, "NEW": new, "BACKUP": self.backup(node)}
        return self.cluster.command(node, re.sub("|".join(paths), lambda found: str(paths[found[0]]), command))

    def backup(self, node: str) -> pathlib.Path:
        return self.cluster.home(node) / "backup"

    def copy_used_data(self) -> None:
        for node in self.moved:
            new = self.disks.directories(node)[1]
            folder = new.stat().st_ino if new.exists() else None
            output = self.run(node, command_with("diff -rq"))
            # A mount point cannot be renamed or removed.
            if output != "copied\n" or folder not in (None, new.stat().st_ino):
                raise Failed("the copy fails", output)

    def prepare_return(self) -> None:
        """In these histories, only the nodes that keep their directory have run on it beside the other quorum."""
        for node in self.unmoved:
            self.run(node, command_with(f"mv NEW/{LOG}"))
            if any(self.disks.directories(node)[1].glob("*-stray")):
                self.run(node, command_with("BACKUP/partitions"))
                self.seen.append(f"{node} had stray partitions")

    def start_all(self, late: list[str], start_late: Callable[[], None]) -> None:
        self.disks.start_with([node for node in self.cluster.nodes if node not in late], self.cluster.slip.after)
        if late:
            time.sleep(SETTLE)
            start_late()
        with contextlib.suppress(Failed):
            self.cluster.command("kafka-a", quoted((RULES / PAGE).read_text(), "leader-election"))

    def start_empty(self, nodes: list[str]) -> None:
        steps = section("One node starts empty")
        for node in nodes:
            self.seen.append(f"{node} started empty")
            self.cluster.command(node, quoted(steps, "mkdir").replace("DIR", str(self.disks.directories(node)[1])))
            is_dynamic = "bootstrap.servers" in self.cluster.files[server(node)]
            if is_dynamic:
                self.cluster.command(node, quoted(steps, "kafka-storage").replace("CLUSTER_ID", CLUSTER_ID))
            self.disks.start_with([node], self.cluster.slip.after)
            if is_dynamic:
                self.cluster.command(node, CAUGHT_UP)
                replace_voter(self.cluster, node, steps)

    def files_on_disks(self) -> collections.Counter[tuple[str, bytes]]:
        """The name and the content of each file in the directories and the backups."""
        files: collections.Counter[tuple[str, bytes]] = collections.Counter()
        for node in self.cluster.nodes:
            for folder in {*self.disks.directories(node), self.backup(node)}:
                for file in filter(pathlib.Path.is_file, folder.rglob("*")):
                    files[file.name, hashlib.sha256(file.read_bytes()).digest()] += 1
        return files


def topic_ids(output: str) -> set[str]:
    return set(re.findall(r'(?:topic_id: |TopicId: |"topicId":")([\w-]{22})', output))
