"""The recorded servers, clients and format commands, each with the releases that refuse it."""

from __future__ import annotations

import json
import re
from collections.abc import Container
from dataclasses import dataclass, field
from typing import Any

import ask
import jars
import releases

FOLDER = releases.ROOT / "testcases/oracle/kafka"


@dataclass
class Case:
    # The fields of its line, without the answers.
    question: dict[str, Any]
    refused: set[str] = field(default_factory=set)
    # By release: the keys that a server's error names.
    named: dict[str, str] = field(default_factory=dict)
    # By release: the errors of this run. They are not saved.
    errors: dict[str, str] = field(default_factory=dict)


def settings(file: str) -> dict[str, str]:
    """The settings of a properties file that has `key=value` on each line."""
    pairs = re.findall(r"^((?:\\.|[^\\=\n])*)=(.*)$", file, re.MULTILINE)
    return {ask.unescape(key): ask.unescape(value) for key, value in pairs}


def named_keys(error: str, server_keys: Container[str]) -> str:
    words = re.findall(r"[a-z][a-z0-9.\-]*[a-z0-9]", error.split("from '")[0])
    return " ".join(sorted({word for word in words if word in server_keys and "." in word}))


class Recording:
    """One of the files `servers`, `clients` and `format`."""

    def __init__(self, name: str, cases: list[Case]) -> None:
        self.name = name
        self.path = FOLDER / f"{name}.jsonl"
        self.cases = cases

    @staticmethod
    def read(name: str) -> Recording:
        recording, known = Recording(name, []), releases.known()
        for line in jars.lines(recording.path.read_text(encoding="utf-8")):
            case = Case(json.loads(line))
            case.refused = releases.parse(case.question.pop("refused", ""), known)
            for ranges, keys in case.question.pop("named", {}).items():
                case.named.update(dict.fromkeys(releases.parse(ranges, known), keys))
            recording.cases.append(case)
        return recording

    def answers(self, release: str) -> list[ask.Answer]:
        questions = [case.question for case in self.cases]
        if self.name == "servers":
            return ask.servers(release, [question["text"] for question in questions])
        if self.name == "clients":
            return ask.clients(release, [(question["kind"], settings(question["file"])) for question in questions])
        return ask.formats(release, questions)

    def record(self, release: str, server_keys: Container[str] = ()) -> None:
        """Adds or replaces the answers of a release."""
        for case, error in zip(self.cases, self.answers(release)):
            case.named[release] = named_keys(error or "", server_keys)
            if error is None:
                case.refused.discard(release)
            else:
                case.refused.add(release)
                case.errors[release] = error

    def text(self, every: list[str]) -> str:
        lines = []
        for case in self.cases:
            fields = dict(case.question)
            if case.refused or self.name == "format":
                fields["refused"] = releases.ranges(case.refused, every)
            if case.refused and self.name == "servers":
                fields["named"] = named_by_ranges(case, every)
            lines.append(json.dumps(fields, ensure_ascii=False) + "\n")
        return "".join(lines)


def named_by_ranges(case: Case, every: list[str]) -> dict[str, str]:
    by_keys: dict[str, set[str]] = {}
    for release in every:
        if keys := case.named.get(release):
            by_keys.setdefault(keys, set()).add(release)
    return {releases.ranges(naming, every): keys for keys, naming in by_keys.items()}


def read_all() -> list[Recording]:
    return [Recording.read(name) for name in ("servers", "clients", "format")]
