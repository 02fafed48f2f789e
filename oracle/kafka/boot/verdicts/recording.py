"""The lines of verdicts.jsonl: a drawn cluster, and what became of it."""

from __future__ import annotations

import dataclasses
import fcntl
import json
import pathlib

from change import Files
from installation import HERE, TARGET

RECORDING = HERE.parents[2] / "testcases" / "oracle" / "kafka" / "verdicts.jsonl"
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
    # For each node that does not run, the line that says most.
    logs: dict[str, str]

    def verdict(self) -> str:
        """testcases/harness/verdicts.rs derives the same."""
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
        return f"{self.seed} on {self.release}, {' and '.join(self.slips)}"

    def write_files(self, folder: pathlib.Path) -> None:
        for path, text in self.files.items():
            (folder / path).parent.mkdir(parents=True, exist_ok=True)
            (folder / path).write_text(text)


def read() -> dict[int, Drawn]:
    lines = RECORDING.read_text().splitlines() if RECORDING.exists() else []
    return {record["seed"]: Drawn(**record | {"fate": Fate(**record["fate"])}) for record in map(json.loads, lines)}


def save(cluster: Drawn) -> None:
    """A recorder in another network may be saving, too."""
    TARGET.mkdir(exist_ok=True)
    with open(TARGET / "verdicts.lock", "w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        clusters = read() | {cluster.seed: cluster}
        records = [dataclasses.asdict(clusters[seed]) for seed in sorted(clusters)]
        new = RECORDING.with_suffix(".new")
        new.write_text("".join(json.dumps(record, separators=(",", ":")) + "\n" for record in records))
        new.replace(RECORDING)
