"""key-changes.tsv, the table that people write."""

import catalog
import jars
import releases
from catalog import Key

FILE = releases.CATALOG / "key-changes.tsv"
DEPRECATED = ("deprecated", "deprecated-in-kraft")


def has_row(key: Key, changes: tuple[str, ...]) -> bool:
    for scope, name, change, *_ in catalog.rows(FILE.name):
        matches = key.name.startswith(name) if name.endswith(".") else key.name == name
        if matches and scope == key.scope and change in changes:
            return True
    return False


def text_with(release: str, every: list[str], keys: set[Key]) -> str:
    """The table with a new release, which has these keys. A deprecated key stays so until it is removed."""
    known, previous = releases.known(), every[every.index(release) - 1]
    lines = []
    for line in jars.lines(FILE.read_text(encoding="utf-8")):
        if line.startswith("#"):
            lines.append(line)
            continue

        scope, name, change, ranges, *advice = line.split("\t")
        deprecating = releases.parse(ranges, known)
        if change in DEPRECATED and previous in deprecating:
            if Key(scope, name) in keys:
                deprecating.add(release)
            ranges = releases.ranges(deprecating, every)
        lines.append("\t".join([scope, name, change, ranges, *advice]))
    return "\n".join(lines) + "\n"
