"""Asks kraftlint what to do, and takes its texts apart."""

import dataclasses
import json
import pathlib
import re
import subprocess
import tempfile
from typing import Any

from change import Files

RULES = pathlib.Path(__file__).resolve().parents[4] / "rules"
REPAIRS = "KL951,KL952,KL974,KL975"
REVISIONS = ["--isolated", "--before", "before", "after"]


@dataclasses.dataclass
class Advisor:
    """kraftlint, for changes from the files `before`. It keeps what it was asked, for the recording."""

    program: str
    before: Files
    # The helps after the first, and the plans, each with its later files.
    asked: list[dict[str, Any]] = dataclasses.field(default_factory=list)
    # The text of each section of KL975's page that was read.
    sections: dict[str, str] = dataclasses.field(default_factory=dict)

    def help(self, after: Files) -> list[str]:
        """The steps that it prints for the repair. There are none if the disks can stay."""
        findings = self.run(after, ["--format=json", f"--select={REPAIRS}"])["diagnostics"]
        if not findings:
            return []
        text = findings[0]["help"]
        return re.split(r"(?<=[.:]) \d+\. ", text)[1:] or [text]

    def help_again(self, after: Files) -> list[str]:
        self.asked.append({"after": after, "steps": self.help(after), "is_plan": False})
        return list(self.asked[-1]["steps"])

    def plan(self, after: Files) -> list[str]:
        """The instructions of the plan, once the findings about the change are accepted."""
        [cluster] = self.run(after, ["changes", "--format=json"], accept=True)["clusters"]
        return list(cluster["instructions"])

    def accept(self, after: Files) -> list[str]:
        self.asked.append({"after": after, "steps": self.plan(after), "is_plan": True})
        return list(self.asked[-1]["steps"])

    def read(self, title: str) -> str:
        self.sections[title] = section(title)
        return self.sections[title]

    def still_says(self, record: dict[str, Any]) -> bool:
        """Whether the later helps, the plans and the sections of a recorded boot are those of today."""
        for one in record.get("asked", []):
            if (self.plan if one["is_plan"] else self.help)(one["after"]) != one["steps"]:
                return False
        return all(section(title) == text for title, text in record.get("sections", {}).items())

    def run(self, after: Files, arguments: list[str], accept: bool = False) -> Any:
        with tempfile.TemporaryDirectory() as folder:
            for revision, files in ("before", self.before), ("after", after):
                for path, text in files.items():
                    file = pathlib.Path(folder, revision, path)
                    file.parent.mkdir(parents=True, exist_ok=True)
                    file.write_text(text)
            if accept:
                self.output(folder, ["--add-ignore=undo", f"--select={REPAIRS}"])
            return json.loads(self.output(folder, arguments))

    def output(self, folder: str, arguments: list[str]) -> bytes:
        command = [self.program, *arguments, *REVISIONS]
        return subprocess.run(command, cwd=folder, capture_output=True, check=False).stdout


def section(title: str) -> str:
    page = (RULES / "KL975-repair-needs-format.md").read_text()
    return page.split(f"### {title}\n")[1].split("\n#")[0].strip()


def quoted(text: str, word: str = "") -> str:
    """The first of its commands or lines of a log that has this word, with the usual blanks filled in."""
    found = next(part for part in text.split("`")[1::2] if word in part)
    return found.replace("FILE", "server.properties").replace("HOST:PORT", "kafka-a:9092")


def named(step: str) -> list[str]:
    """The machines in its prose."""
    return list(dict.fromkeys(re.findall(r"kafka-\w\b", " ".join(step.split("`")[::2]))))
