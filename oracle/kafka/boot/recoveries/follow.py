"""Does what the printed steps say. Commands run as they are printed, and a step that is not known is an error.

Two answers come from the slip, because a user knows them: which node is older, and whether clients have written.
"""

import contextlib
import re
from collections.abc import Callable

from change import Files
from changes.states import DATA
from changes.voters import QUORUM
from rollout import Failed, folder

from recoveries.broken import BACKUP, CAUGHT_UP, Broken, server, until

# Gives the steps for the repair that has these files.
Advisor = Callable[[Files], list[str]]


class Operator:
    def __init__(self, cluster: Broken, advisor: Advisor) -> None:
        self.cluster = cluster
        self.advisor = advisor
        self.files = dict(cluster.slip.after)
        self.steps = advisor(self.files)
        self.has_older = bool(cluster.slip.healthy)
        self.serving = ""
        self.offsets_command = ""
        self.offsets: dict[str, int] = {}
        self.has_copy = False
        self.only_in_copy: set[str] = set()
        self.copied: set[str] = set()
        self.moved: list[str] = []

    def follow(self) -> None:
        actions = {
            "If meta.properties has another id": self.read_ids,
            "See what is on the disk": self.read_ids,
            "See which node serves": self.see_who_serves,
            r"If \S+ no longer serves": self.save_new_messages,
            "This repair does not work each time": lambda _: self.copy_out(["kafka-a"]),
            "Note the end offsets": self.note_offsets,
            "Look for messages": self.look_for_messages,
            "Check that a majority": self.require_topics,
            "A majority of the voters must run": self.stop_voter,
            "Stop Kafka on the host": lambda step: self.cluster.halt(named(step)),
            r"Stop all nodes\.": lambda _: self.cluster.halt(self.cluster.nodes),
            "Restart all nodes except": self.restart_others,
            r"Unless \S+ serves, restart it": self.bring_back,
            "Check that all topics work": self.check_topics,
            "Move the data to a backup": self.move_aside,
            r"Format \S+ again": self.format,
            "Install the new files": lambda step: self.start(named(step)),
            "Format each node again": lambda _: self.start(self.cluster.nodes),
            "If .*the quorum still has its old directory": self.remove_controller,
            "Add .* to the voters": self.add_controllers,
            "If you made a copy": self.copy_back,
            "See who is in that quorum": self.require_members,
            "Run `kafka-metadata-quorum.sh": self.require_followers,
            "Stop all nodes, install the new files": self.restart_all,
        }
        if not self.steps:
            self.restart_changed()
        while self.steps:
            step = self.steps.pop(0)
            [action] = [action for start, action in actions.items() if re.match(start, step)]
            action(step)

    def restart_changed(self) -> None:
        """The nodes that run, and whose files stay the same, are left alone."""
        cluster = self.cluster
        running = [path for path in cluster.running if cluster.state(path) == "runs"]
        untouched = [path for path in running if folder(cluster.files, path) == folder(self.files, path)]
        nodes = [node for node in cluster.nodes if server(node) not in untouched]
        cluster.halt(nodes)
        self.start(nodes)

    def on_hosts(self, step: str) -> dict[str, str]:
        """Runs its commands for disks, and returns the output on each host."""
        found = re.findall(r"Run `([^`]+)` on the hosts? of (.*?), as root", step)
        assert found, step
        return {node: self.cluster.command(node, command) for command, hosts in found for node in named(hosts)}

    def try_tool(self, command: str) -> str:
        with contextlib.suppress(Failed):
            return self.cluster.command("kafka-a", command)
        return ""

    def read_ids(self, step: str) -> None:
        disks = self.on_hosts(step)
        wanted = re.findall(r"(\S+) has ((?:node|cluster)\.id=[\w-]+)", step)
        if all(line in disks[node].split() for who, line in wanted for node in named(who) or disks):
            self.steps = []
            self.restart_changed()

    def see_who_serves(self, step: str) -> None:
        [shared] = re.findall(r"serves as broker (\d+)", step)
        self.serving = "".join(re.findall(rf"(kafka-\w):9092 \(id: {shared} ", self.try_tool(quoted(step))))
        if "no longer serves" in step:
            self.save_new_messages(step)
        elif not self.has_older:
            self.choose_keeper(step, shared)

    def choose_keeper(self, step: str, shared: str) -> None:
        def last_registered(node: str) -> str:
            """The lines of a log start with their time."""
            lines = self.cluster.log(server(node)).splitlines()
            return max((line for line in lines if quoted(step, 1) in line), default="")

        [(copy, free, keeper)] = re.findall(r"If (kafka-\w)\S* keeps the id, give (\d+) to (kafka-\w)", step)
        if (self.serving or max(keeper, copy, key=last_registered)) == keeper:
            return
        for node, number in (copy, shared), (keeper, free):
            self.files[server(node)] = re.sub(r"node\.id=\d+", f"node.id={number}", self.files[server(node)])
            if "swap their addresses" in step:
                for path, text in self.files.items():
                    self.files[path] = re.sub(rf"\b{number}@kafka-\w", f"{number}@{node}", text)
        self.steps = self.advisor(self.files)

    def save_new_messages(self, step: str) -> None:
        [keeper] = re.findall(r"If (kafka-\w)\S* no longer serves", step)
        if self.serving != keeper:
            self.cluster.halt([keeper])
            self.cluster.command(keeper, f"cp -R {DATA} older")
        if self.serving != keeper and self.cluster.slip.writes:
            [election] = [quoted(later) for later in self.steps if "leader-election" in later]
            self.try_tool(election)
            self.copy_out(["kafka-a"])
            self.only_in_copy = {message for message in self.copied if "/later-" in message}
        elif not self.has_older and any(self.on_hosts(step).values()):
            self.copy_out(["kafka-a"])

    def copy_out(self, brokers: list[str]) -> None:
        self.copied = self.cluster.copy_out(brokers)
        self.has_copy = True

    def end_offsets(self) -> dict[str, int]:
        lines = re.findall(r"^(\S+:\d+):(\d+)$", self.try_tool(self.offsets_command), re.MULTILINE)
        return {partition: int(offset) for partition, offset in lines}

    def note_offsets(self, step: str) -> None:
        self.offsets_command = quoted(step)
        self.offsets = self.end_offsets()

    def look_for_messages(self, step: str) -> None:
        if nodes := [node for node, files in self.on_hosts(step).items() if files]:
            self.copy_out(nodes if len(self.cluster.acknowledged) > 1 else ["kafka-a"])
        if "Check that a majority" in step:
            self.require_topics(step)

    def stop_voter(self, step: str) -> None:
        cluster = self.cluster
        voters = [node for node in cluster.nodes if cluster.has_role(node, "controller") and node not in named(step)]
        cluster.launch([node for node in voters if cluster.is_down(node)])
        cluster.halt(named(step))

    def bring_back(self, step: str) -> None:
        [keeper] = named(step)
        if self.serving != keeper or self.cluster.is_down(keeper):
            self.cluster.halt([keeper])
            self.cluster.resume([keeper])

    def check_topics(self, step: str) -> None:
        def unavailable() -> str:
            self.try_tool(quoted(step))
            return " ".join(re.findall("Topic: .*", self.cluster.command("kafka-a", quoted(step, 1))))

        until("partitions offline", unavailable)
        now = self.end_offsets()
        fallen = [partition for partition, noted in self.offsets.items() if now.get(partition, -1) < noted]
        if fallen and not self.has_copy:
            raise Failed("end offsets have fallen", " ".join(fallen))

    def require_topics(self, _: str) -> None:
        command = "kafka-topics.sh --bootstrap-server kafka-a:9092 --list"
        until("topics missing", lambda: "" if "orders" in self.try_tool(command).split() else "orders")

    def lags(self, step: str) -> dict[str, str]:
        return dict(re.findall(r"^(\d+)\s+\S+\s+\d+\s+(\d+)", self.try_tool(quoted(step)), re.MULTILINE))

    def require_followers(self, step: str) -> None:
        def error() -> str:
            lags = self.lags(step)
            return "" if list(lags.values()) == ["0"] * len(self.cluster.nodes) else f"lags: {lags}"

        until("separate quorums", error)

    def require_members(self, step: str) -> None:
        [wanted] = re.findall(r"lists NodeId ([^;]+);", step)
        if (members := sorted(self.lags(step))) != re.findall(r"\d+", wanted):
            raise Failed("other members", " ".join(members))

    def restart_others(self, step: str) -> None:
        others = [node for node in self.cluster.nodes if node not in named(step)]
        self.cluster.halt(others)
        self.start(others)
        self.require_topics(step)

    def restart_all(self, _: str) -> None:
        self.cluster.halt(self.cluster.nodes)
        self.start(self.cluster.nodes)

    def move_aside(self, step: str) -> None:
        self.moved += self.on_hosts(step)

    def format(self, step: str) -> None:
        self.cluster.put(self.files)
        self.cluster.command(named(step)[0], quoted(step))

    def start(self, nodes: list[str]) -> None:
        self.cluster.put(self.files)
        self.cluster.resume(nodes)

    def add_controllers(self, step: str) -> None:
        for node in named(step):
            self.cluster.command(node, CAUGHT_UP)
            self.cluster.command(node, quoted(step))

    def remove_controller(self, step: str) -> None:
        if "neither node is older" in step and self.has_older:
            return
        [node] = self.moved
        [number] = re.findall(r"node\.id=(\d+)", self.files[server(node)])
        status = self.cluster.command(node, f"{QUORUM} describe --status")
        for directory in re.findall(rf'CurrentVoters.*"id": {number}, "directoryId": "([^"]+)"', status):
            command = quoted(step).replace(" ID", f" {number}").replace("DIRECTORY_ID", directory)
            self.cluster.command(node, command)

    def copy_back(self, _: str) -> None:
        if self.has_copy:
            self.cluster.mirror(BACKUP, "kafka-a", self.copied)


def quoted(step: str, number: int = 0) -> str:
    """One of its commands or lines of a log, with the blank filled in."""
    return step.split("`")[1::2][number].replace("FILE", "server.properties")


def named(step: str) -> list[str]:
    """The machines in its prose."""
    return list(dict.fromkeys(re.findall(r"kafka-\w\b", " ".join(step.split("`")[::2]))))


def recover(cluster: Broken, advisor: Advisor) -> dict[str, object]:
    """Boots the slip, follows the steps, and says what came of it."""
    operator = Operator(cluster, advisor)
    try:
        cluster.run_with_slip()
        operator.follow()
        cluster.require_health(operator.only_in_copy)
        result = "back after a copy" if operator.has_copy else "back in place"
    except Failed as failure:
        result = ": ".join(failure.args)
    finally:
        for path in cluster.running:
            cluster.stop(path)
    return {"result": result, "messages": len(cluster.messages()), "moved_aside": operator.moved}
