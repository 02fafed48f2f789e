"""The paths that a package exports, and the name by which each item is listed."""

import sys
from collections.abc import Iterator

from packages import Item


def exports(module: Item, prefix: str = "") -> Iterator[tuple[str, Item]]:
    """Each public path below `module`, with the item that it leads to."""
    for child in module.children(module.inner["items"]):
        if not child.is_public:
            continue

        path = prefix + (child.inner["name"] if child.kind == "use" else child.name)
        item = target(child, path) if child.kind == "use" else child
        yield path, item

        if item.kind == "module":
            yield from exports(item, f"{path}::")


def target(use: Item, path: str) -> Item:
    item = use.package.find(use.inner["id"])
    if item is None:
        sys.exit(f"`{path}` is an item of a dependency, which may change it. Wrap it.")

    is_inner_module = item.kind == "module" and item.package is not use.package
    if use.inner["is_glob"] or is_inner_module:
        sys.exit(f"`{path}` exports all that `{use.inner['source']}` will ever have. Export its items by name.")
    return item


class Names:
    """Gives each item one name. It keeps that of the released list, so that a further path changes no signature."""

    def __init__(self, exported: list[tuple[str, Item]], released: set[str]) -> None:
        self.released = released
        self.paths: dict[Item, list[str]] = {}
        for path, item in exported:
            self.paths.setdefault(item, []).append(path)

        # Types that have no path, but that a program reaches through a field or a signature.
        self.unexported: list[Item] = []

    def of(self, item: Item) -> str:
        paths = self.paths.get(item, [])
        for path in paths:
            if path in self.released:
                return path

        # Two such types may have the same name. They then share their lines.
        without_path = f"_::{item.name}"
        if paths and without_path not in self.released:
            return min(paths, key=lambda path: (not path.endswith(f"::{item.name}"), path.count("::"), path))

        if item not in self.unexported:
            self.unexported.append(item)
        return without_path
