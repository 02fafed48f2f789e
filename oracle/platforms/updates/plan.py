"""What kraftlint says about a change. testcases/harness/oracles/applied_changes.rs reads a plan in the same way."""

import json
import pathlib
import re
import subprocess
import tempfile
from dataclasses import dataclass

from .recording import FOLDER, Json, unpack

PHRASES = dict(line.split("\t") for line in (FOLDER / "phrases.tsv").read_text().splitlines())
ACTION = re.compile("|".join([r"`(kubectl [^`]*)`", *map(re.escape, PHRASES)]))
PLACES = re.compile(r" -[nfk]\b( \S+)?|(?<=--replicas=0) .*")
FOLLOWED = ("KL952", "KL961", "KL966")
BY_HAND = ("rollout restart", "delete pod", "--force-recreate")


@dataclass
class Action:
    # A command of kubectl without its namespace and files, or the name of a phrase.
    name: str
    sentence: str


class Plan:
    def __init__(self, kraftlint: pathlib.Path, before: str, after: str, *options: str) -> None:
        with tempfile.TemporaryDirectory() as folder:
            unpack(before, pathlib.Path(folder, "before"))
            unpack(after, pathlib.Path(folder, "after"))
            command = [str(kraftlint.resolve()), "changes", "--isolated", "--format=json", "--before=before", "after"]
            command += options
            self.json = json.loads(subprocess.run(command, check=False, cwd=folder, stdout=subprocess.PIPE).stdout)
        clusters = self.json["clusters"]
        self.findings = [one for part in [self.json, *clusters] for one in part["diagnostics"]]
        self.instructions = [line for cluster in clusters for line in cluster["instructions"]]
        self.restarts = {node for cluster in clusters for node in cluster["restarts"]}

    def actions(self) -> list[Action]:
        """Those of the instructions, or else those of the helps."""
        helps = [one["help"] for one in self.findings if one["code"] in FOLLOWED]
        actions = []
        for text in self.instructions or helps:
            for sentence in re.split(r" \d+\. ", text):
                for found in ACTION.finditer(sentence):
                    name = PLACES.sub("", found[1]) if found[1] else PHRASES[found[0]]
                    actions.append(Action(name, sentence))
        return actions

    def grade(self, real: Json) -> str:
        if self.agrees(real):
            return "agrees"
        return "wrong" if self.json["certain"] else "uncertain"

    def agrees(self, real: Json) -> bool:
        refuses = any(one["code"] == "KL966" or one["refused_by"] in ("kubernetes", "compose") for one in self.findings)
        if refuses or "refused" in real:
            return refuses and "refused" in real

        replaced = set(real["replaced"])
        if self.json["verdict"] in ("stop-all", "manual-steps"):
            return replaced <= self.restarts
        if any(command in line for line in self.instructions for command in BY_HAND):
            return replaced < self.restarts
        return replaced == self.restarts
