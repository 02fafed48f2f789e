"""Follows the instructions of a plan. Commands run as they are printed, and an instruction that is not known is an error."""

import concurrent.futures
import contextlib
import re
from collections.abc import Callable

from change import Files
from rollout import Failed

from recoveries.advisor import named, quoted
from recoveries.broken import Broken, until
from recoveries.operator import rows_in


def roll_out(cluster: Broken, lines: list[str], files: Files) -> list[str]:
    """Returns what the checks of the plan have shown."""
    follower = PlanFollower(cluster, list(lines), files)
    follower.follow()
    return follower.seen


class PlanFollower:
    def __init__(self, cluster: Broken, lines: list[str], files: Files) -> None:
        self.cluster = cluster
        self.lines = lines
        self.files = files
        self.ids = dict(re.findall(r"(kafka-\w)\S* \(id (\d+)\)", " ".join(lines)))
        self.not_serving: list[str] = []
        self.seen: list[str] = []

    def follow(self) -> None:
        actions: dict[str, Callable[[str], object]] = {
            "Run each Compose command below": lambda _: None,
            "With the old files, .* might not serve": self.see_who_serves,
            "Also run .* does not serve either": self.see_who_replicates,
            r"Update all that do not serve|If \S+ does not serve, update it": self.update_down_nodes,
            "If another node is not running": self.start_others,
            "Wait until the nodes have started|After that,": lambda line: self.wait(line, self.not_serving),
            r"Take the next \w+ steps for each": self.take_turns,
            "Look into the new metadata": self.look_into_new_directories,
            "Back up each": self.run_for_each,
            "(Stop|Start|Update) kafka": lambda line: self.cluster.obey(line, named(line), self.files),
            "If a partition .* has no leader": lambda line: self.try_tool("kafka-a", quoted(line)),
        }
        while self.lines:
            line = self.lines.pop(0)
            [action] = [action for start, action in actions.items() if re.match(start, line)]
            action(line)

    def try_tool(self, machine: str, command: str) -> str:
        with contextlib.suppress(Failed):
            return self.cluster.command(machine, command)
        return ""

    def ask_brokers(self, line: str) -> str:
        """The first answer. The others are asked meanwhile, because a tool takes a minute to give up."""
        [asked] = re.findall(r"--bootstrap-server (kafka-\w)", line)
        brokers = list(dict.fromkeys([asked, *self.cluster.nodes]))
        with concurrent.futures.ThreadPoolExecutor(len(brokers)) as pool:
            answers = pool.map(lambda broker: self.try_tool(broker, quoted(line).replace(asked, broker)), brokers)
            return next(filter(None, answers), "")

    def see_who_serves(self, line: str) -> None:
        serving = [row.id for row in rows_in(self.ask_brokers(line)) if row.lag == "0"]
        self.not_serving = [node for node in named(line.split("might not serve")[0]) if self.ids[node] not in serving]

    def see_who_replicates(self, line: str) -> None:
        suspect = set()
        for replicas, in_sync in re.findall(r"Replicas: ([\d,]+)\s+Isr: ([\d,]*)", self.ask_brokers(line)):
            suspect |= set(replicas.split(",")) - set(in_sync.split(","))
            suspect |= set() if "," in in_sync else {in_sync}
        self.not_serving += [node for node in named(line.split(" If ")[-1]) if self.ids[node] in suspect]

    def update_down_nodes(self, line: str) -> None:
        self.seen.append(f"not serving: {' '.join(sorted(set(self.not_serving))) or 'none'}")
        for step in line.split(" For ")[1:]:
            if nodes := [node for node in named(step) if node in self.not_serving]:
                self.cluster.obey(step, nodes, self.files)

    def start_others(self, _: str) -> None:
        self.cluster.launch([node for node in self.cluster.nodes if self.cluster.is_down(node)])

    def take_turns(self, line: str) -> None:
        count = 3 if "three" in line else 2
        (update, *waits), self.lines = self.lines[:count], self.lines[count:]
        for node in named(line):
            if node not in self.not_serving:
                own = [part for part in update.split(" For ")[1:] if node in named(part.split(":")[0])]
                self.cluster.obey(own[0] if own else update, [node], self.files)
            for wait in waits:
                self.wait(wait, [node])

    def wait(self, line: str, nodes: list[str]) -> None:
        def behind() -> str:
            try:
                output = self.cluster.command("kafka-a", quoted(line))
            except Failed as failure:
                return str(failure.args[-1])
            if "Lag of 0" not in line:
                return " ".join(re.findall("Topic: .*", output))
            caught_up = [row.id for row in rows_in(output) if row.lag == "0"]
            return " ".join(node for node in nodes if self.ids[node] not in caught_up)

        until("a wait does not end", behind)

    def run_for_each(self, line: str) -> list[str]:
        """The output of each command; nothing for one that fails."""
        found = re.findall(r"For ([^`]+): run `([^`]+)`", line)
        assert found, line
        outputs = []
        for nodes, command in found:
            for node in named(nodes):
                may_fail = not line.startswith("Back up each new")
                outputs.append((self.try_tool if may_fail else self.cluster.command)(node, command))
        return outputs

    def look_into_new_directories(self, line: str) -> None:
        def have_data() -> bool:
            return all(
                re.search(r" [1-9]\d* \S+ +\S+ +\S+ \d+\.log$", ls, re.MULTILINE) for ls in self.run_for_each(line)
            )

        if have_data():
            self.seen.append("the new directories have data")
            return
        self.seen.append("a new directory is empty")
        self.cluster.copy_as_on_page()
        if not have_data():
            raise Failed("a new directory is empty after the copy", "")
