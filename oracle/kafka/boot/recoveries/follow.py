"""Does what the printed steps say. Commands run as they are printed, and a step that is not known is an error."""

import re
from collections.abc import Callable

from rollout import Failed

from recoveries import lone_voter, sections
from recoveries.advisor import Advisor, named, quoted
from recoveries.broken import BACKUP, Broken, server, until
from recoveries.operator import Operator, Row
from recoveries.plan import TRIES, roll_out


class Follower(Operator):
    def follow(self) -> None:
        actions: dict[str, Callable[[str], object]] = {
            "If meta.properties has another id": self.look_for_undone_id,
            "Nothing moves the files": self.look_into_both,
            "See what is on the disk": self.first_look,
            "Keep the old disk as a backup": self.look_into_new_directory,
            r"If \S+ had the id first": self.see_who_is_older,
            "Run `kafka-broker-api-versions": self.see_who_serves,
            "Run .* Only go on if it lists the directory.id": self.require_directory,
            "This repair does not work each time": lambda _: self.copy_out(["kafka-a"]),
            "To note the end offsets": self.note_offsets,
            "Look for messages|All topics, users and ACLs will go": self.look_for_messages,
            "Only go on if a majority": self.require_majority,
            "Stop Kafka on the host": self.stop,
            r"Stop all nodes\.": lambda _: self.cluster.halt(self.cluster.nodes),
            "Restart all nodes except": self.restart_others,
            "Run `kafka-leader-election": lambda step: self.check_topics(step, *re.findall(r"broker (\d+)", step)),
            "Move the data to a backup": lambda step: self.moved.extend(self.on_hosts(step)),
            r"Format \S+ again": self.format_again,
            "Install the new files": lambda step: self.start(self.remaining(step)),
            "Format each node again": lambda _: self.start(self.cluster.nodes),
            "(If the quorum|For each whose) .* with an old directory": self.remove_old_directories,
            "Add .* to the voters": self.add_to_voters,
            "If you made a copy": self.copy_back,
            "(Do not start or restart .*)?See who is in the quorum": self.see_who_has_joined,
            "Run .* Only go on if it lists every node": self.require_followers,
            "Run .* If it lists every node": self.require_separate_quorums,
            "Stop all nodes, install the new files": lambda _: self.restart(self.cluster.nodes),
        }
        if self.cluster.slip.is_finalized:
            sections.empty_finalized_voter(self, self.cluster.slip.rebuilt)
        elif not self.steps:
            self.restart_changed()
        while self.steps:
            step = self.steps.pop(0)
            [action] = [action for start, action in actions.items() if re.match(start, step)]
            action(step)

    def accept_and_roll_out(self) -> None:
        roll_out(self.cluster, self.advisor.accept(self.files), self.files)

    def look_for_undone_id(self, step: str) -> None:
        [line] = re.findall(r"If it has (cluster\.id=[\w-]+)", step)
        if not all(line in disk.split() for disk in self.on_hosts(step).values()):
            raise Failed("not an undo", step)
        self.accept_and_roll_out()

    def look_into_both(self, step: str) -> None:
        """The listing has the old directory first, because `ls` sorts them."""
        [listing] = self.on_hosts(step).values()
        if listing.count("meta.properties") != 2 or "orders-" not in listing.split("\n\n")[0]:
            raise Failed("not an undo", listing)
        self.accept_and_roll_out()

    def look_into_new_directory(self, step: str) -> None:
        text = step.partition("If it has other ids")[0]
        [(node, disk)] = self.on_hosts(text).items()
        if not set(re.findall(r"(?:node|cluster)\.id=[\w-]+", text)) <= set(disk.split()):
            raise Failed("not the node's own directory", disk)
        self.require_own_directories(text, [node])
        self.restart([node])

    def first_look(self, step: str) -> None:
        disks = {node: text.split() for node, text in self.on_hosts(step).items()}
        own, _, majority = step.partition("Only go on if")
        wanted = re.findall(r"(\S+) has ((?:node|cluster)\.id=[\w-]+)", own)
        nodes = [node for who, _ in wanted for node in named(who)]
        if all(line in disks[node] for who, line in wanted for node in named(who) or nodes):
            self.require_own_directories(own, nodes)
            self.steps = []
            self.restart_changed()
        elif majority:
            self.check_majority(majority, disks)

    def require_own_directories(self, step: str, nodes: list[str]) -> None:
        rows = self.rows() if "no other directory.id" in step else []
        for node in nodes:
            if any(row.id == self.id_of(node) and row.directory != self.directory_of(node) for row in rows):
                raise Failed("another directory", node)

    def check_majority(self, text: str, disks: dict[str, list[str]]) -> None:
        witness, odd, *_ = named(text)
        [expected] = re.findall(r"has cluster\.id=([\w-]+)", text)
        [real] = [line.removeprefix("cluster.id=") for line in disks[witness] if line.startswith("cluster.id=")]
        if real == expected:
            return
        if f"cluster.id={real}" not in disks[odd]:
            raise Failed("a third cluster id", real)
        self.files = {path: text.replace(expected, real) for path, text in self.cluster.slip.before.items()}
        self.steps = self.advisor.help_again(self.files)

    def see_who_is_older(self, step: str) -> None:
        if self.has_older:
            sections.empty_newer_voter(self, named(step)[0], self.copy())

    def copy(self) -> str:
        """The node that the files give another id."""
        before = self.cluster.slip.before
        return next(node for node in self.cluster.nodes if f"id={self.id_of(node)}\n" not in before[server(node)])

    def see_who_serves(self, step: str) -> None:
        [(keeper, shared)] = re.findall(r"Only go on if (kafka-\w)\S* serves as broker (\d+)", step)
        brokers = dict(re.findall(r"(kafka-\w):9092 \(id: (\d+) ", self.try_tool(quoted(step))))
        serving = "".join(node for node, number in brokers.items() if number == shared)
        if not brokers and not self.was_used and "never used" in step:
            sections.start_all_empty(self)
        elif serving != keeper:
            sections.choose_keeper(self, keeper, self.copy(), serving)
        elif "directory.id" in step:
            self.require_directory(step)

    def require_directory(self, step: str) -> None:
        keeper = named(step)[0]
        if self.directory_of(keeper) not in [row.directory for row in self.rows()]:
            raise Failed("the quorum does not list the directory", keeper)

    def look_for_messages(self, step: str) -> None:
        nodes = [node for node, files in self.on_hosts(step).items() if files]
        if nodes and "only while that node is cut off" in step:
            sections.copy_while_cut_off(self, nodes)
        elif nodes:
            self.copy_out(nodes if len(self.cluster.acknowledged) > 1 else ["kafka-a"])
        if "Only go on if a majority" in step:
            self.require_majority(step)

    def require_majority(self, step: str) -> None:
        cluster, [without] = self.cluster, re.findall(r"runs without (kafka-\w)", step)
        others = [node for node in cluster.nodes if cluster.has_role(node, "controller") and node != without]
        if 2 * sum(not cluster.is_down(node) for node in others) <= len(others):
            sections.start_real_voters(self)
        self.require_topics()

    def stop(self, step: str) -> None:
        self.cluster.halt(self.remaining(step))
        if not any(later.startswith("Restart all") for later in self.steps):
            self.cluster.resume(self.waiting)

    def restart_others(self, step: str) -> None:
        self.restart([node for node in self.cluster.nodes if node not in named(step)])
        self.require_topics()

    def require_followers(self, step: str) -> None:
        if lone_voter.FIRST_SECTION not in step:
            until("separate quorums", lambda: "" if self.all_follow(step) else "some lag")
        elif not any(self.all_follow(step) for _ in range(TRIES)):
            lone_voter.repair(self)

    def require_separate_quorums(self, step: str) -> None:
        if self.all_follow(step):
            raise Failed("one quorum", "")

    def all_follow(self, step: str) -> bool:
        return [row.lag for row in self.rows(quoted(step))] == ["0"] * len(self.cluster.nodes)

    def see_who_has_joined(self, step: str) -> None:
        wanted = re.findall(r"\d+", re.findall(r"lists NodeId (.*?) with", step)[0])
        rows: list[Row] = []

        def missing() -> str:
            rows[:] = self.rows(quoted(step))
            return " ".join(set(wanted) - {row.id for row in rows if row.lag == "0"})

        if missing() and not rows:
            sections.start_real_voters(self)
        until("other members", missing)
        self.require_topics()

        if "directory.id" in step:
            voters = [f"directory.id={row.directory}" for row in rows if row.votes()]
            self.keep([node for node, disk in self.on_hosts(step).items() if set(disk.split()) & set(voters)])
        elif listed := [row.id for row in rows if row.id not in wanted]:
            raise Failed("other members", " ".join(listed))

    def keep(self, joined: list[str]) -> None:
        self.joined = joined
        self.start([node for node in joined if self.cluster.is_down(node)])
        if not any(self.remaining(step) for step in self.steps if step.startswith("Format")):
            self.steps = []

    def format_again(self, step: str) -> None:
        for node in self.remaining(step):
            self.format(node, step)

    def add_to_voters(self, step: str) -> None:
        for node in self.remaining(step):
            self.add_controller(node, step)

    def copy_back(self, _: str) -> None:
        if self.has_copy:
            self.cluster.mirror(BACKUP, "kafka-a", self.copied)


def recover(cluster: Broken, advisor: Advisor) -> dict[str, object]:
    """Boots the slip, follows the steps, and says what came of it."""
    operator = Follower(cluster, advisor)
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
