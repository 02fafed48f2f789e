"""The lines of verdicts.jsonl and quorums.jsonl: a drawn cluster, and what became of it."""

from __future__ import annotations

import dataclasses
import fcntl
import json
import pathlib

from change import Files
from installation import HERE, TARGET

FOLDER = HERE.parents[2] / "testcases" / "oracle" / "kafka"
WORKS = "works"
NOT_TRIED = "not tried"


@dataclasses.dataclass
class Fate:
    """Nodes are named by their machines, because two may have one id."""

    # `runs`, `not formatted`, `stopped` or `not ready`.
    nodes: dict[str, str]
    leaders: list[str]
    # The other controllers that copy a leader's log.
    followers: list[str]
    # Those that registered and still run.
    brokers: list[str]
    write: str
    group_read: str
    # For each node that does not run, the line that says most. For a follower that failed to become a voter, why.
    logs: dict[str, str]

    def verdict(self) -> str:
        """testcases/harness/oracles/verdicts.rs derives the same."""
        if len(self.leaders) != 1 or not self.brokers:
            return "fails"
        joined = self.leaders + self.followers + self.brokers
        if any(state != "runs" or node not in joined for node, state in self.nodes.items()):
            return "partly"
        return "forms" if self.write == self.group_read == WORKS else "unusable"


@dataclasses.dataclass
class Drawn:
    seed: int
    release: str
    slips: list[str]
    # Why the files do not decide its fate. Empty if they do.
    undecided: list[str]
    files: Files
    fate: Fate | None = None

    def __str__(self) -> str:
        return f"{self.seed} on {self.release}, {' and '.join(self.slips) or 'no slip'}"

    def write_files(self, folder: pathlib.Path) -> None:
        for path, text in self.files.items():
            (folder / path).parent.mkdir(parents=True, exist_ok=True)
            (folder / path).write_text(text)


def read(file: pathlib.Path) -> dict[int, Drawn]:
    lines = file.read_text().splitlines() if file.exists() else []
    return {record["seed"]: Drawn(**record | {"fate": Fate(**record["fate"])}) for record in map(json.loads, lines)}


def save(file: pathlib.Path, cluster: Drawn) -> None:
    """A recorder in another network may be saving, too."""
    TARGET.mkdir(exist_ok=True)
    with open(TARGET / "verdicts.lock", "w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        clusters = read(file) | {cluster.seed: cluster}
        records = [dataclasses.asdict(clusters[seed]) for seed in sorted(clusters)]
        new = file.with_suffix(".new")
        new.write_text("".join(json.dumps(record, separators=(",", ":")) + "\n" for record in records))
        new.replace(file)
