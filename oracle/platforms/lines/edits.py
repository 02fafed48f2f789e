"""Draws edits that change or delete one line."""

import itertools
import math
import random
import re

# What an edit looks for in a line, and what it makes of one of the matches.
KINDS = {
    "delete": (r".+\n", ""),
    "number": (r"\d+", ""),
    "word": (r"[A-Za-z]{2,}", r"\g<0>x"),
    "last word": (r"[A-Za-z]{2,}(?=[^A-Za-z]*$)", r"\g<0>x"),
    "switch off": (r"\btrue\b", "false"),
    "do not export": (r"^export ", ""),
    "comment out": (r"^\s*(?=[^\s#])", r"\g<0># "),
    "add a comment": (r"\n", " # checked\n"),
}


def draw(project: str, seed: int, taken: list[str]) -> tuple[str, str, str]:
    """The file, the kind of edit, and the edited project, which is none of those that are `taken`."""
    dice, lines = random.Random(seed), project.splitlines(keepends=True)
    heads = [at for at, line in enumerate(lines) if line.startswith("==> ")]
    files = [range(head + 1, end) for head, end in itertools.pairwise([*heads, len(lines)])]
    # By their length alone, the manifests would leave few edits for the deploy command.
    weights = [math.sqrt(len(file)) for file in files]

    while True:
        [file] = dice.choices(files, weights)
        at, kind = dice.choice(file), dice.choice(list(KINDS))
        edited = "".join([*lines[:at], edit(lines[at], kind, dice), *lines[at + 1 :]])
        if edited != project and edited not in taken:
            return lines[file.start - 1].split()[1], kind, edited


def edit(line: str, kind: str, dice: random.Random) -> str:
    pattern, template = KINDS[kind]
    matches = list(re.finditer(pattern, line))
    if not matches or line.isspace():
        return line

    found = dice.choice(matches)
    new = str(int(found[0]) + 1) if kind == "number" else found.expand(template)
    return line[: found.start()] + new + line[found.end() :]
