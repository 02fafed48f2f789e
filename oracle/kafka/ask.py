"""Asks one Kafka release whether it accepts servers, clients and format commands."""

import base64
import os
import re
import sys
import tempfile
from collections.abc import Sequence
from typing import Any

import jars

# Kafka's error, or None if it accepts the case.
type Answer = str | None


def escape(text: str) -> str:
    return text.replace("\\", "\\\\").replace("\t", "\\t").replace("\n", "\\n").replace("\r", "\\r")


def unescape(text: str) -> str:
    """The reverse of `escape`, and of the escapes in a properties file."""

    def character(match: re.Match[str]) -> str:
        if match["code"]:
            return chr(int(match["code"], 16))
        return {"t": "\t", "n": "\n", "r": "\r"}.get(match["letter"], match["letter"])

    return re.sub(r"\\(?:u(?P<code>[0-9a-f]{4})|(?P<letter>.))", character, text)


def check_count(release: str, questions: list[str], answers: list[str]) -> None:
    if len(answers) != len(questions):
        sys.exit(f"Kafka {release} gave {len(answers)} answers to {len(questions)} cases.")


def through_files(release: str, program: str, questions: list[str], options: Sequence[str] = ()) -> list[Answer]:
    with tempfile.NamedTemporaryFile("w", encoding="utf-8") as file:
        file.writelines(f"{question}\n" for question in questions)
        file.flush()
        answers = jars.written(release, program, file.name, options=options)

    check_count(release, questions, answers)
    return [None if answer == "ok" else unescape(answer) for answer in answers]


def servers(release: str, files: list[str]) -> list[Answer]:
    return through_files(release, "Server", [base64.b64encode(text.encode()).decode() for text in files])


def clients(release: str, cases: list[tuple[str, dict[str, str]]]) -> list[Answer]:
    """A case is the kind of a client, and its settings."""
    questions = []
    for kind, settings in cases:
        columns = [escape(f"{key}={value}") for key, value in settings.items()]
        questions.append("\t".join([kind, *columns]))

    # Only the names in clients.hosts can be resolved, so no answer depends on the network.
    return through_files(release, "Clients", questions, [f"-Djdk.net.hosts.file={jars.HERE / 'clients.hosts'}"])


def formats(release: str, cases: list[dict[str, Any]]) -> list[Answer]:
    """A case is a line of format.jsonl."""
    questions = []
    for case in cases:
        words = "\x01".join(word.replace("\x01", "?") for word in ["format", *case["args"]])
        files = [f"{path}={text}" for path, text in case.get("files", {}).items()]
        questions.append("\t".join(map(escape, [case["config"], words, *files])))

    folder = "/dev/shm" if os.path.isdir("/dev/shm") else tempfile.gettempdir()
    given = "".join(f"{question}\n" for question in questions)
    lines = jars.printed(release, "Format", options=[f"-Djava.io.tmpdir={folder}"], given=given)
    check_count(release, questions, lines)

    answers = []
    for line in lines:
        status, _, error = line.partition("\t")
        answers.append(None if status == "0" else error)
    return answers
