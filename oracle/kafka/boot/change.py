"""A change: the states that a cluster with data goes through, and what became of it after each."""

from __future__ import annotations

import dataclasses
from typing import Literal

Files = dict[str, str]


@dataclasses.dataclass(frozen=True)
class Step:
    """The next state of the cluster, and how to get there. In any step, removed nodes stop and new nodes start."""

    files: Files
    # `all`: all nodes stop, then all start. `rolling`: one changed node after the other, in the order of the files.
    restart: Literal["rolling", "all", "none"]
    # Shell commands. They run before any node starts: with `all` while the nodes are stopped, otherwise while they run.
    by_hand: tuple[str, ...] = ()
    # The machine that runs `by_hand`, `then` and `show`.
    on: str = "kafka-a"
    # Empty if the release stays the same.
    release: str = ""
    # With `all`: the machines that only start when the others are ready.
    late: tuple[str, ...] = ()
    # A command that runs at the end. Its output is a part of the outcome.
    show: str = ""
    # Shell commands that run when the nodes have started; in a rolling restart, after each node.
    then: tuple[str, ...] = ()


@dataclasses.dataclass(frozen=True)
class Change:
    """A cluster that works and has messages, and the steps that follow."""

    name: str
    about: str
    release: str
    files: Files
    steps: list[Step]
    # The machines that need not work at first, because their files have a fault. They start last.
    faulty: tuple[str, ...] = ()

    def releases(self) -> list[str]:
        """The release of each step."""
        releases = [self.release]
        for step in self.steps:
            releases.append(step.release or releases[-1])
        return releases[1:]


@dataclasses.dataclass(frozen=True)
class Result:
    """What real Kafka did in one step. It works if all nodes run in sync, and a client reads everything and writes."""

    works: bool
    what: str
    # The line of a node's log or of a command's output that says most.
    line: str | None = None
    # The client's error.
    client: str = ""
    # The nodes that do not run, and their state.
    nodes: dict[str, str] = dataclasses.field(default_factory=dict)
    # In a rolling restart: the machine after whose restart this was seen.
    after: str = ""
    shown: str = ""

    def recorded(self) -> dict[str, object]:
        return {key: value for key, value in dataclasses.asdict(self).items() if value or key in ("works", "line")}
