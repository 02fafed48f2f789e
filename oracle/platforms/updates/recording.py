"""The files in testcases/oracle/platforms: a line with the usual files, then a line for each change."""

import difflib
import json
import pathlib
from typing import Any

ROOT = pathlib.Path(__file__).resolve().parents[3]
FOLDER = ROOT / "testcases/oracle/platforms"
Json = dict[str, Any]


def splices(old: str, new: str) -> list[list[int | str]]:
    """The ranges of lines to replace, each with its new text."""
    was, now = old.splitlines(keepends=True), new.splitlines(keepends=True)
    codes = difflib.SequenceMatcher(None, was, now, autojunk=False).get_opcodes()
    return [[start, end, "".join(now[first:last])] for tag, start, end, first, last in codes if tag != "equal"]


def spliced(old: str, ranges: list[tuple[int, int, str]]) -> str:
    lines = old.splitlines(keepends=True)
    for start, end, new in reversed(ranges):
        lines[start:end] = [new]
    return "".join(lines)


def unpack(revision: str, folder: pathlib.Path) -> None:
    """Each file of a revision begins with `==> path`."""
    for file in revision.split("==> ")[1:]:
        path, text = file.split("\n", 1)
        (folder / path).parent.mkdir(parents=True, exist_ok=True)
        (folder / path).write_text(text)


def read(platform: str) -> dict[int, Json]:
    file = FOLDER / f"{platform}.jsonl"
    lines = file.read_text().splitlines()[1:] if file.exists() else []
    return {change["seed"]: change for change in map(json.loads, lines)}


def write(platform: str, usual: dict[str, str], changes: dict[int, Json]) -> None:
    lines = [usual, *(changes[seed] for seed in sorted(changes))]
    text = "".join(json.dumps(line, separators=(",", ":")) + "\n" for line in lines)
    (FOLDER / f"{platform}.jsonl").write_text(text)
