"""Draws two revisions from a template, in which `<name>` stands for one of several options."""

import random
import re
from dataclasses import dataclass

# The parts of a tuple go to `<name>`, `<name 1>` and so on.
Option = str | tuple[str, ...]
SLOT = re.compile(r"<([a-z-]+)(?: (\d))?>")


@dataclass
class Design:
    templates: dict[str, str]
    # The first option is the usual one.
    options: dict[str, list[Option]]
    # Further options, which only the later revision gets.
    mistakes: dict[str, list[Option]]
    # These vary in most of the earlier revisions.
    traits: list[str]
    # These are edited more often.
    favourites: list[str]

    def fill(self, template: str, chosen: dict[str, Option]) -> str:
        def part(slot: re.Match[str]) -> str:
            option = chosen.get(slot[1], self.options[slot[1]][0])
            parts = (option,) if isinstance(option, str) else option
            at = int(slot[2] or 0)
            return parts[at] if at < len(parts) else ""

        lines = SLOT.sub(part, self.templates[template]).splitlines()
        return "".join(f"{line}\n" for line in lines if line.strip())

    def slots(self, template: str) -> list[str]:
        return sorted({slot[1] for slot in SLOT.finditer(self.templates[template])})

    def draw(self, seed: int) -> tuple[str, list[str], str, str]:
        """The template, the edits and both revisions. The seeds go through all kinds of edits in turn."""
        dice = random.Random(seed)
        kinds = [*self.options, *self.favourites]
        first = kinds[seed % len(kinds)]
        template = dice.choice([name for name in self.templates if first in self.slots(name)])
        slots = self.slots(template)
        edits = sorted({first, *dice.sample(slots, dice.choice([0, 0, 0, 1]))})

        before = {}
        for slot in slots:
            chance = 0.8 if slot in self.traits else 0.4 if slot in edits else 0.08
            before[slot] = dice.choice(self.options[slot]) if dice.random() < chance else self.options[slot][0]

        after = dict(before)
        for slot in edits:
            options = self.options[slot] + self.mistakes.get(slot, [])
            after[slot] = dice.choice([option for option in options if option != before[slot]])
        return template, edits, self.fill(template, before), self.fill(template, after)
