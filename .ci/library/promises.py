"""What programs can rely on, as lines. An addition to the library adds lines; anything else takes one away."""

import re
from collections.abc import Iterator
from dataclasses import replace

from exports import Names, exports
from packages import Item, Json, Package, tagged
from syntax import Syntax

TYPES = ("struct", "enum", "trait")
GROWING_ENUMS = ("diagnostic::Code",)
# The compiler also implements traits that are unstable, or that differ between its versions.
AUTOMATIC_TRAITS = ("Send", "Sync")
UNSTABLE_TRAITS = ("StructuralPartialEq", "TrivialClone")


def promises(packages: dict[str, Package], released: set[str]) -> set[str]:
    exported = list(exports(packages["kraftlint"].root))
    writer = Writer(packages, Names(exported, names_of_types(released)))

    lines: set[str] = set()
    for path, item in exported:
        lines.update(writer.export(path, item))
    # This list grows while it is read.
    for item in writer.names.unexported:
        lines.update(writer.type(item))
    return lines


def names_of_types(lines: set[str]) -> set[str]:
    matches = [re.match(rf"(\S+) ({'|'.join(TYPES)})\b", line) for line in lines]
    return {match[1] for match in matches if match}


class Writer:
    def __init__(self, packages: dict[str, Package], names: Names) -> None:
        self.names = names
        self.impls: dict[Item, list[Item]] = {}
        for package in packages.values():
            for impl in package.impls():
                if owner := owner_of(impl):
                    self.impls.setdefault(owner, []).append(impl)

    def syntax(self, item: Item) -> Syntax:
        return Syntax(item.package, self.names.of)

    def export(self, path: str, item: Item) -> Iterator[str]:
        if item.kind not in TYPES:
            yield f"{path} {declaration(item, self.syntax(item))}"
        elif path == self.names.of(item):
            yield from self.type(item)
        else:
            yield f"{path} use {self.names.of(item)}"

    def type(self, item: Item) -> Iterator[str]:
        name, syntax = self.names.of(item), self.syntax(item)
        yield f"{name} {item.kind}{syntax.generics(item.inner['generics'])}"

        match item.kind:
            case "struct":
                yield from self.struct(name, item, syntax)
            case "enum":
                yield from enum(name, item, syntax)
            case "trait":
                yield from trait(name, item, syntax)

        for impl in self.impls.get(item, []):
            yield from self.impl(name, impl)

    def struct(self, name: str, item: Item, syntax: Syntax) -> Iterator[str]:
        form, content = tagged(item.inner["kind"])
        fields = item.children(content["fields"] if form == "plain" else content or [])
        for field in fields:
            if field.is_public:
                yield f"{name}.{field.name} {syntax.type(field.inner)}"

        if not item.is_exhaustive or not all(field.is_public for field in fields):
            return
        if form != "plain":
            yield f"{name} has {len(fields)} unnamed fields"
        elif self.has_constructor(item):
            # A private field would break `Settings { detail, ..Settings::new() }`.
            yield f"{name} has only public fields"

    def has_constructor(self, item: Item) -> bool:
        members = [member for impl in self.impls.get(item, []) for member in impl.children(impl.inner["items"])]
        return any(member.name in ("new", "default") for member in members)

    def impl(self, name: str, impl: Item) -> Iterator[str]:
        syntax = self.syntax(impl)
        members = impl.children(impl.inner["items"])
        if impl.inner["trait"]:
            yield from trait_impl(name, impl, syntax)
            return

        syntax = replace(syntax, given={"Self": syntax.type(impl.inner["for"])})
        generics = syntax.generics(impl.inner["generics"])
        for member in members:
            if member.is_public:
                yield f"{name}::{member.name} {declaration(member, syntax)}" + (generics and f" in impl{generics}")


def owner_of(impl: Item) -> Item | None:
    """The first of our items among the type of an impl, its trait, and the arguments of that trait."""
    for id in ids_in([impl.inner["for"], impl.inner["trait"]]):
        if item := impl.package.find(id):
            return item
    return None


def ids_in(json: Json) -> Iterator[int]:
    if isinstance(json, dict):
        if "id" in json:
            yield json["id"]
        yield from ids_in(list(json.values()))
    elif isinstance(json, list):
        for element in json:
            yield from ids_in(element)


def declaration(item: Item, syntax: Syntax) -> str:
    inner = item.inner
    match item.kind:
        case "module":
            return "mod"
        case "function":
            keyword = "const fn" if inner["header"]["is_const"] else "fn"
            return keyword + syntax.generics(inner["generics"]) + syntax.signature(inner["sig"])
        case "constant" | "assoc_const":
            return f"const {syntax.type(inner['type'])}"
        case "static":
            return f"static {syntax.type(inner['type'])}"
        case "type_alias":
            return f"type{syntax.generics(inner['generics'])} = {syntax.type(inner['type'])}"
        case "assoc_type":
            return f"type: {syntax.bounds(inner['bounds'])}"
    raise ValueError(f"unknown kind of item: {item.kind} {item.name}")


def enum(name: str, item: Item, syntax: Syntax) -> Iterator[str]:
    variants = item.children(item.inner["variants"])
    for variant in variants:
        yield f"{name}::{variant.name} variant{payload(variant, syntax)}"

    # A further variant breaks each `match` without a wildcard.
    if item.is_exhaustive and name not in GROWING_ENUMS:
        yield f"{name} has {len(variants)} variants"


def payload(variant: Item, syntax: Syntax) -> str:
    match tagged(variant.inner["kind"]):
        case "tuple", ids:
            return f"({syntax.types([field.inner for field in variant.children(ids)])})"
        case "struct", content:
            fields = [f"{field.name}: {syntax.type(field.inner)}" for field in variant.children(content["fields"])]
            return " { " + ", ".join(sorted(fields)) + " }"
    return ""


def trait(name: str, item: Item, syntax: Syntax) -> Iterator[str]:
    members = item.children(item.inner["items"])
    for member in members:
        yield f"{name}::{member.name} {declaration(member, syntax)}"

    # A further requirement breaks each implementation.
    supertraits = [syntax.bound(bound) for bound in item.inner["bounds"]]
    required = [member.name for member in members if not member.inner.get("has_body")]
    yield f"{name} requires {', '.join(supertraits + sorted(required)) or 'nothing'}"


def trait_impl(name: str, impl: Item, syntax: Syntax) -> Iterator[str]:
    inner = impl.inner
    trait_name = impl.package.path(inner["trait"]["id"])[-1]
    if inner["is_synthetic"]:
        if trait_name in AUTOMATIC_TRAITS and not inner["is_negative"]:
            yield f"{name} is {trait_name}"
        return

    own_trait = impl.package.find(inner["trait"]["id"])
    if trait_name in UNSTABLE_TRAITS or (own_trait and not own_trait.is_public):
        return

    line = f"{name} impl{syntax.generics(inner['generics'])} {syntax.path(inner['trait'])}"
    if (type := syntax.type(inner["for"])) != name:
        line += f" for {type}"
    for member in impl.children(inner["items"]):
        if member.kind == "assoc_type":
            line += f", {member.name} = {syntax.type(member.inner['type'])}"
    yield line
