"""The tables that say which releases have which keys, classes and feature levels."""

from __future__ import annotations

import pathlib
from collections import defaultdict
from typing import NamedTuple

import jars
import releases
from releases import CATALOG

SCOPES = ["server", "topic", "producer", "consumer", "admin"]
HEADER = "# Made by oracle/kafka/regenerate from the released jars of Apache Kafka. Do not edit. Columns: {}.\n"
LEVEL_COLUMNS = (
    "feature, level, name (of a metadata.version), the metadata.version from which on it is the default, "
    "what it needs, releases that have it stable, releases that have it unstable (-: none)"
)


class Key(NamedTuple):
    scope: str
    name: str

    def __str__(self) -> str:
        return f"{self.name} ({self.scope})"


class Definition(NamedTuple):
    type: str
    default: str
    validator: str
    importance: str
    flags: str


class Plugin(NamedTuple):
    name: str
    kinds: str


class Level(NamedTuple):
    feature: str
    number: int
    name: str
    since: str
    needs: str


def rows(table: str) -> list[list[str]]:
    lines = jars.lines((CATALOG / table).read_text(encoding="utf-8"))
    return [line.split("\t") for line in lines if not line.startswith("#")]


def table_text(columns: str, table: list[list[str]]) -> str:
    return HEADER.format(columns) + "".join("\t".join(row) + "\n" for row in table)


class Catalog:
    """Each fact, with the releases for which it is true."""

    def __init__(self) -> None:
        self.configs: dict[tuple[Key, Definition], set[str]] = defaultdict(set)
        self.classes: dict[Plugin, set[str]] = defaultdict(set)
        self.dynamic: dict[str, set[str]] = defaultdict(set)
        self.stable: dict[Level, set[str]] = defaultdict(set)
        self.unstable: dict[Level, set[str]] = defaultdict(set)

    @staticmethod
    def read() -> Catalog:
        catalog, known = Catalog(), releases.known()
        for scope, name, ranges, *fields in rows("configs.tsv"):
            catalog.configs[Key(scope, name), Definition(*fields)] = releases.parse(ranges, known)

        for name, kinds, ranges in rows("classes.tsv"):
            catalog.classes[Plugin(name, kinds)] = releases.parse(ranges, known)

        for name, ranges in rows("dynamic.tsv"):
            catalog.dynamic[name] = releases.parse(ranges, known)

        for feature, number, name, since, needs, stable, unstable in rows("levels.tsv"):
            level = Level(feature, int(number), name, since, needs)
            catalog.stable[level] = releases.parse(stable, known)
            catalog.unstable[level] = releases.parse(unstable, known)
        return catalog

    def record(self, release: str) -> None:
        """Adds what the jars of a release say."""
        for line in jars.written(release, "DumpConfigs"):
            scope, name, *fields = line.split("\t")
            self.configs[Key(scope, name), Definition(*fields)].add(release)

        for line in jars.written(release, "DumpClasses"):
            self.classes[Plugin(*line.split("\t"))].add(release)

        for name in jars.printed(release, "DynamicKeys"):
            self.dynamic[name].add(release)

        for line in jars.printed(release, "Levels"):
            feature, number, name, stability, since, needs = (cell or "-" for cell in line.split("\t"))
            levels = self.stable if stability == "stable" else self.unstable
            levels[Level(feature, int(number), name, since, needs)].add(release)

    def definitions(self, release: str) -> dict[Key, Definition]:
        return {key: definition for (key, definition), having in self.configs.items() if release in having}

    def server_keys(self) -> set[str]:
        return {key.name for key, _ in self.configs if key.scope == "server"}

    def files(self, every: list[str]) -> dict[pathlib.Path, str]:
        return {
            CATALOG / "configs.tsv": self.configs_text(every),
            CATALOG / "classes.tsv": self.classes_text(every),
            CATALOG / "dynamic.tsv": self.dynamic_text(every),
            CATALOG / "levels.tsv": self.levels_text(every),
        }

    def configs_text(self, every: list[str]) -> str:
        by_position = {}
        for (key, definition), having in self.configs.items():
            position = SCOPES.index(key.scope), key.name, min(map(every.index, having))
            by_position[position] = [*key, releases.ranges(having, every), *definition]

        table = [by_position[position] for position in sorted(by_position)]
        return table_text("scope, key, releases, type, default, validator, importance, flags", table)

    def classes_text(self, every: list[str]) -> str:
        table = [[*plugin, releases.ranges(self.classes[plugin], every)] for plugin in sorted(self.classes)]
        return table_text("class, what it is, releases", table)

    def dynamic_text(self, every: list[str]) -> str:
        table = [[name, releases.ranges(self.dynamic[name], every)] for name in sorted(self.dynamic)]
        return table_text("key of a server, releases that can change it while they run", table)

    def levels_text(self, every: list[str]) -> str:
        table = []
        for level in sorted(self.stable | self.unstable, key=lambda row: (row.feature != "metadata.version", row)):
            stable = releases.ranges(self.stable[level], every) or "-"
            unstable = releases.ranges(self.unstable[level], every) or "-"
            table.append([*map(str, level), stable, unstable])
        return table_text(LEVEL_COLUMNS, table)
