"""Follows the instructions of a plan. Commands run as they are printed, and an instruction that is not known is an error."""

import concurrent.futures
import contextlib
import re
import time
from collections.abc import Callable

from case import CLUSTER_ID
from change import Files
from changes.states import HOSTS
from changes.voters import QUORUM
from rollout import Failed, machine_of

from recoveries.advisor import named, quoted, section
from recoveries.broken import Broken, until
from recoveries.operator import Row, change_voters, rows_in

IDS = {host: str(number) for number, host in HOSTS.items()}
WAIT = "Only go on when it lists"
ELECTED = "a partition had no leader"
FORMAT = "First read meta.properties in the new metadata directory of"
# What "a few tries" and "as long as their list gets shorter" are taken to mean.
TRIES = 3
SECONDS_WITHOUT_PROGRESS = 10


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
        # A plan only prints these once, but they follow each restart.
        self.waits = [line for line in lines if WAIT in line]
        self.formats = {named(line)[0]: line for line in lines if line.startswith(FORMAT)}
        self.updated: set[str] = set()
        # Until these nodes are updated, some replicas may stay out of sync.
        self.unreachable = {node for line in lines if "may stay out of sync" in line for node in named(line)}
        self.seen: list[str] = []

    def follow(self) -> None:
        actions: dict[str, Callable[[str], object]] = {
            "Run each Compose command below|With the old files": lambda _: None,
            "This quorum began with one voter": self.require_voters,
            "To check that all nodes are up": self.update_down_nodes,
            r"Take the next \w+ steps for each": self.take_turns,
            "Update kafka": lambda line: self.take_turn(named(line.split(":")[0])[0], line),
            # The update of a node takes these steps.
            f".*{WAIT}|{FORMAT}": lambda _: None,
            "On another disk": self.vote_again,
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

    def run_tool(self, line: str) -> str:
        """Runs the command of an instruction on the broker that it asks."""
        return self.cluster.command(asked_broker(line), quoted(line))

    def ask_brokers(self, line: str) -> str:
        """The first answer of a broker that runs. The others are asked meanwhile, because a tool takes a minute to give up."""
        asked = asked_broker(line)
        brokers = [node for node in dict.fromkeys([asked, *self.cluster.nodes]) if not self.cluster.is_down(node)]
        with concurrent.futures.ThreadPoolExecutor() as pool:
            answers = pool.map(lambda broker: self.try_tool(broker, quoted(line).replace(asked, broker)), brokers)
            return next(filter(None, answers), "")

    def require_voters(self, line: str) -> None:
        [voters] = re.findall("^CurrentVoters.*", self.ask_brokers(line), re.MULTILINE)
        if voters.count('"id"') != len(self.cluster.nodes):
            raise Failed("voters missing", voters)

    def down_nodes(self, check: str) -> list[str]:
        up: set[str] = set()
        for _ in range(TRIES):
            rows = rows_in(self.ask_brokers(check))
            up |= {row.id for row in rows if row.lag == "0"}
            if not rows or len(up) == len(self.cluster.nodes):
                break
        return [node for node in self.cluster.nodes if IDS[node] not in up]

    def update_down_nodes(self, check: str) -> None:
        down = self.down_nodes(check)
        self.seen.append(f"down: {' '.join(down) or 'none'}")
        for node in down:
            if step := self.step_for(node):
                self.update(node, step)
            elif self.cluster.is_down(node):
                self.cluster.launch([node])

        if "go on when they are up" in check:
            until("nodes stay down", lambda: " ".join(self.down_nodes(check)))
        for node in down:
            self.wait_after(node)

    def step_for(self, node: str) -> str:
        """The text that updates a node, among the instructions that are left. Empty if the node stays as it is."""
        for line, following in zip(self.lines, [*self.lines[1:], ""], strict=True):
            if line.startswith("Take the next") and node in named(line):
                own = [part for part in following.split(" For ")[1:] if node in named(part.split(":")[0])]
                return own[0] if own else following
            if line.startswith(f"Update {node}"):
                return line
        return ""

    def take_turns(self, line: str) -> None:
        self.lines.insert(0, line)
        for node in named(line):
            self.take_turn(node, self.step_for(node))
        del self.lines[:2]

    def take_turn(self, node: str, step: str) -> None:
        if node not in self.updated:
            self.update(node, step)
            self.wait_after(node)

    def update(self, node: str, step: str) -> None:
        if node in self.formats:
            self.format_if_empty(node)
        self.cluster.obey(step, [node], self.files)
        self.updated.add(node)

    def format_if_empty(self, node: str) -> None:
        self.cluster.halt([node])
        self.cluster.put({path: text for path, text in self.files.items() if machine_of(path) == node})
        command = quoted(self.formats[node], "kafka-storage").replace("CLUSTER_ID", CLUSTER_ID)
        self.cluster.command(node, command)

    def wait_after(self, node: str) -> None:
        for line in self.waits:
            if "Lag of 0" in line:
                self.row_without_lag(line, node)
            else:
                self.wait_for_replicas(line)

    def row_without_lag(self, line: str, node: str) -> Row:
        found: list[Row] = []

        def error() -> str:
            try:
                found[:] = [row for row in rows_in(self.run_tool(line)) if row.id == IDS[node] and row.lag == "0"]
            except Failed as failure:
                return str(failure.args[-1])
            return "" if found else node

        until("a wait does not end", error)
        return found[0]

    def wait_for_replicas(self, line: str) -> None:
        fewest, since = None, time.monotonic()

        def error() -> str:
            nonlocal fewest, since
            try:
                behind = re.findall("Topic: .*", self.run_tool(line))
            except Failed as failure:
                return str(failure.args[-1])
            if "leader-election" in line and any("Leader: none" in partition for partition in behind):
                self.try_tool(asked_broker(line), quoted(line, "leader-election"))
                self.seen += [] if ELECTED in self.seen else [ELECTED]
            if fewest is None or len(behind) < fewest:
                fewest, since = len(behind), time.monotonic()
            is_stuck = time.monotonic() - since > SECONDS_WITHOUT_PROGRESS
            return "" if is_stuck and self.unreachable - self.updated else " ".join(behind)

        until("a wait does not end", error)

    def vote_again(self, line: str) -> None:
        node = named(line)[0]
        if self.row_without_lag(line, node).votes():
            self.seen.append(f"{node} votes")
            return
        self.seen.append(f"{node} is an observer")

        [(number, title)] = re.findall(r'see step (\d) of "([^"]+)"', line)
        replace_voter(self.cluster, node, section(title).split(f"\n{number}. ")[1])


def replace_voter(cluster: Broken, node: str, step: str) -> None:
    """Makes an observer the voter for its id, with the commands in a step of KL975's page."""
    rows = rows_in(cluster.command(node, f"{QUORUM} describe --replication"))
    [old] = [row for row in rows if row.id == IDS[node] and row.votes()]
    remove = quoted(step, "remove-controller").replace(" ID", f" {old.id}")
    change_voters(cluster, node, remove.replace("DIRECTORY_ID", old.directory))
    change_voters(cluster, node, quoted(step, "--command-config"))


def asked_broker(line: str) -> str:
    return str(re.findall(r"--bootstrap-server (kafka-\w)", line)[0])
