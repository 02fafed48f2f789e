"""The items of our packages, from rustdoc's JSON. Each file has one package; this follows ids from one to the next."""

import json
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Any

Json = Any


def tagged(value: Json) -> tuple[str, Json]:
    """The variant and the content of one of rustdoc's enums."""
    if isinstance(value, str):
        return value, None
    [(tag, content)] = value.items()
    return tag, content


def key_of(summary: Json) -> tuple[str, ...]:
    """What all packages call an item: its kind, and the path of its definition."""
    return (summary["kind"], *summary["path"])


@dataclass(frozen=True)
class Item:
    package: Package
    id: int

    @property
    def json(self) -> Json:
        return self.package.json["index"][str(self.id)]

    @property
    def name(self) -> str:
        return str(self.json["name"])

    @property
    def kind(self) -> str:
        return tagged(self.json["inner"])[0]

    @property
    def inner(self) -> Json:
        return tagged(self.json["inner"])[1]

    @property
    def is_public(self) -> bool:
        return bool(self.json["visibility"] == "public")

    @property
    def is_exhaustive(self) -> bool:
        return "non_exhaustive" not in str(self.json["attrs"])

    def children(self, ids: Iterable[int]) -> list[Item]:
        return [Item(self.package, id) for id in ids]


class Package:
    def __init__(self, file: Path, definitions: dict[tuple[str, ...], Item]) -> None:
        self.json = json.loads(file.read_text(encoding="utf-8"))
        self.root = Item(self, self.json["root"])
        self.definitions = definitions

        for id, summary in self.json["paths"].items():
            if summary["crate_id"] == 0 and id in self.json["index"]:
                definitions[key_of(summary)] = Item(self, int(id))

    def path(self, id: int) -> list[str]:
        """Where an item is defined, starting with its crate."""
        return list(self.json["paths"][str(id)]["path"])

    def find(self, id: int) -> Item | None:
        """The item that this package calls `id`, if one of ours defines it."""
        summary = self.json["paths"][str(id)]
        return self.definitions.get(key_of(summary))

    def impls(self) -> Iterator[Item]:
        """Its impls, without those that follow from a blanket impl."""
        for json_item in self.json["index"].values():
            item = Item(self, json_item["id"])
            if item.kind == "impl" and item.inner["blanket_impl"] is None:
                yield item


def read(files: Iterable[Path]) -> dict[str, Package]:
    """The packages by the names of their crates."""
    definitions: dict[tuple[str, ...], Item] = {}
    return {file.stem: Package(file, definitions) for file in files}
