"""The list of Kafka's releases, and how the catalog and the recordings write a set of them."""

import pathlib
from collections.abc import Container

ROOT = pathlib.Path(__file__).resolve().parents[2]
CATALOG = ROOT / "crates/knowledge/catalog"
FILE = CATALOG / "releases.txt"


def known() -> list[str]:
    """The releases of the catalog, oldest first."""
    return FILE.read_text().split()


def numbers(release: str) -> tuple[int, ...]:
    return tuple(int(number) for number in release.split("."))


def ranges(chosen: Container[str], every: list[str]) -> str:
    """3.0.0-3.2.3,3.9.2,4.0.0-: a range without an end continues to the newest release."""
    runs: list[list[str]] = [[]]
    for release in every:
        if release in chosen:
            runs[-1].append(release)
        else:
            runs.append([])

    parts = []
    for run in filter(None, runs):
        if run[-1] == every[-1]:
            parts.append(f"{run[0]}-")
        elif len(run) == 1:
            parts.append(run[0])
        else:
            parts.append(f"{run[0]}-{run[-1]}")
    return ",".join(parts)


def parse(text: str, every: list[str]) -> set[str]:
    """The reverse of `ranges`. Tables write the empty set as `-`."""
    chosen: set[str] = set()
    if text in ("", "-"):
        return chosen

    for part in text.split(","):
        first, dash, last = part.partition("-")
        end = (last or every[-1]) if dash else first
        chosen.update(every[every.index(first) : every.index(end) + 1])
    return chosen
