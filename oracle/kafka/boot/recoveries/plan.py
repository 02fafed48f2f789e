"""Accepts an undo, and follows the instructions of its plan."""

import re

from recoveries.advisor import named, quoted
from recoveries.broken import until
from recoveries.operator import Operator


def accept_and_roll_out(operator: Operator) -> None:
    started: list[str] = []
    lines = operator.advisor.accept(operator.files)
    while lines:
        line = lines.pop(0)
        if "may be down" in line:
            started = [node for node in named(lines.pop(0)) if operator.cluster.is_down(node)]
            operator.start(started)
        elif line.startswith("Take the next"):
            update, *waits = lines
            assert update.startswith("Update the node"), update
            for node in named(line):
                operator.restart([] if node in started else [node])
                wait(operator, node, waits)
            return
        elif "has no leader" in line:
            operator.try_tool(quoted(line))
        else:
            assert line.startswith("Update "), line
            operator.restart(named(line))


def wait(operator: Operator, node: str, lines: list[str]) -> None:
    def lag() -> str:
        rows = operator.rows(quoted(for_controller))
        return "" if any(row.id == operator.id_of(node) and row.lag == "0" for row in rows) else f"{rows}"

    def behind() -> str:
        return " ".join(re.findall("Topic: .*", operator.cluster.command("kafka-a", quoted(for_broker))))

    for_controller, for_broker = lines
    until("the controller lags", lag)
    until("partitions are under-replicated", behind)
