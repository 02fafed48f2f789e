"""Writes rustdoc's types as Rust, so that the text does not depend on where or how the source names them."""

from collections.abc import Callable, Iterable
from dataclasses import dataclass, field, replace

from packages import Item, Json, Package, tagged

STANDARD_CRATES = ("core", "alloc", "std")


def angled(parts: Iterable[str]) -> str:
    text = ", ".join(parts)
    return f"<{text}>" if text else ""


@dataclass(frozen=True)
class Syntax:
    package: Package
    # The name by which programs know one of our items.
    name_of: Callable[[Item], str]
    # What `Self` and the parameters of an alias stand for.
    given: dict[str, str] = field(default_factory=dict)

    def type(self, json: Json) -> str:
        match tagged(json):
            case "resolved_path", path:
                return self.path(path)
            case "primitive" | "generic", name:
                return self.given.get(name) or str(name)
            case "tuple", parts:
                return f"({self.types(parts)})"
            case "slice", element:
                return f"[{self.type(element)}]"
            case "array", array:
                return f"[{self.type(array['type'])}; {array['len']}]"
            case "borrowed_ref", reference:
                lifetime = f"{self.lifetime(reference['lifetime'])} " if reference["lifetime"] else ""
                mutable = "mut " if reference["is_mutable"] else ""
                return f"&{lifetime}{mutable}{self.type(reference['type'])}"
            case "impl_trait", bounds:
                return f"impl {self.bounds(bounds)}"
            case "dyn_trait", dynamic:
                traits = [self.path(each["trait"]) for each in dynamic["traits"]]
                lifetimes = [self.lifetime(dynamic["lifetime"])] if dynamic["lifetime"] else []
                return "dyn " + " + ".join(traits + lifetimes)
            case "function_pointer", pointer:
                return "fn" + self.signature(pointer["sig"])
            case "qualified_path", path:
                return f"{self.type(path['self_type'])}::{path['name']}"
        raise ValueError(f"unknown kind of type: {json}")

    def types(self, types: Json) -> str:
        return ", ".join(map(self.type, types))

    def lifetime(self, name: str) -> str:
        return self.given.get(name, name)

    def path(self, path: Json) -> str:
        item = self.package.find(path["id"])
        if item and item.kind == "type_alias":
            return self.expand(item, path["args"])

        name = self.name_of(item) if item else self.foreign_name(path["id"])
        if path["args"] and (call := path["args"].get("parenthesized")):
            return f"{name}({self.types(call['inputs'])}){self.output(call['output'])}"
        return name + angled(self.arguments(path["args"]))

    def foreign_name(self, id: int) -> str:
        # Without modules: others move their items, too.
        crate, *_, name = self.package.path(id)
        return name if crate in STANDARD_CRATES else f"{crate}::{name}"

    def expand(self, alias: Item, arguments: Json) -> str:
        parameters = [parameter["name"] for parameter in alias.inner["generics"]["params"]]
        given = dict(zip(parameters, self.arguments(arguments), strict=False))
        return replace(self, package=alias.package, given=given).type(alias.inner["type"])

    def arguments(self, json: Json) -> list[str]:
        if not json:
            return []

        arguments = json["angle_bracketed"]
        texts = [self.argument(argument) for argument in arguments["args"]]
        for constraint in arguments["constraints"]:
            match tagged(constraint["binding"]):
                case "equality", term:
                    texts.append(f"{constraint['name']} = {self.type(term['type'])}")
                case _, bounds:
                    texts.append(f"{constraint['name']}: {self.bounds(bounds)}")
        return texts

    def argument(self, json: Json) -> str:
        match tagged(json):
            case "lifetime", name:
                return self.lifetime(name)
            case "type", type:
                return self.type(type)
            case "const", constant:
                return str(constant["expr"])
        raise ValueError(f"unknown kind of argument: {json}")

    def bounds(self, bounds: Json) -> str:
        return " + ".join(map(self.bound, bounds))

    def bound(self, json: Json) -> str:
        match tagged(json):
            case "trait_bound", bound:
                return ("?" if bound["modifier"] == "maybe" else "") + self.path(bound["trait"])
            case "outlives", name:
                return self.lifetime(name)
            case "use", captured:
                return "use<" + ", ".join(tagged(each)[1] for each in captured) + ">"
        raise ValueError(f"unknown kind of bound: {json}")

    def generics(self, generics: Json) -> str:
        """The parameters with their bounds, followed by those of the `where` clause."""
        texts = []
        for parameter in generics["params"]:
            _, details = tagged(parameter["kind"])
            # `impl Trait` is written in the argument's place.
            if details.get("is_synthetic"):
                continue
            bounds = self.bounds(details.get("bounds", [])) or " + ".join(details.get("outlives", []))
            texts.append(f"{parameter['name']}: {bounds}" if bounds else parameter["name"])

        for predicate in generics["where_predicates"]:
            match tagged(predicate):
                case "bound_predicate", clause:
                    texts.append(f"{self.type(clause['type'])}: {self.bounds(clause['bounds'])}")
                case _, clause:
                    texts.append(f"{clause['lifetime']}: {' + '.join(clause['outlives'])}")
        return angled(texts)

    def signature(self, signature: Json) -> str:
        inputs = []
        for name, type in signature["inputs"]:
            inputs.append(f"self: {self.type(type)}" if name == "self" else self.type(type))
        return f"({', '.join(inputs)}){self.output(signature['output'])}"

    def output(self, type: Json) -> str:
        return f" -> {self.type(type)}" if type else ""
