"""A cluster that has run with a slip, and the messages that it has acknowledged."""

import contextlib
import time
from collections.abc import Callable, Iterator

from case import properties
from change import Change, Files
from changes.identity import OTHER_ID
from changes.repairs import mirror_settings
from changes.states import cluster, formats
from changes.voters import ADD, DIRECTORY, QUORUM, VOTERS
from machines import SERVER
from plans import witness
from rollout import Failed, Rollout, machine_of, servers

from recoveries.slips import Slip

BACKUP = "kafka-e"
MIRROR_MAKER = "org.apache.kafka.connect.mirror.MirrorMaker"
# The leader goes on listing the old directory of a node, which never catches up.
CAUGHT_UP = f"until {QUORUM} describe --replication | awk '$4 == 0' | grep -e {DIRECTORY}; do sleep 1; done"
# In seconds: how long nodes get to write their slip to disk, and how long anything else may take.
SETTLE = 8
PATIENCE = 180
# A partition that was only on a lost disk may have no leader until then (leader.imbalance.check.interval.seconds).
NEXT_ELECTION = 300
# So that MirrorMaker starts sooner.
SMALL_MIRROR = "offset.storage.partitions=1\nstatus.storage.partitions=1\nemit.checkpoints.enabled=false\n"


def server(machine: str) -> str:
    return f"{machine}/server.properties"


def until(what: str, error: Callable[[], str], seconds: int = PATIENCE) -> None:
    """Tries again until there is no error."""
    end = time.monotonic() + seconds
    while last := error():
        if time.monotonic() > end:
            raise Failed(what, last)
        time.sleep(1)


class Broken(Rollout):
    # Kafka's default, so that a node that cannot register still runs when the topic is created.
    small = Rollout.small | {"initial.broker.registration.timeout.ms": "60000"}
    level = "WARN"

    def __init__(self, slip: Slip, network: int) -> None:
        super().__init__(Change(f"recovery-{network}", slip.name, slip.release, slip.before, []))
        self.network = network
        # Each with its replicas, unless it has the cluster's default.
        self.topics: dict[str, int | None] = {"orders": None}
        self.slip = slip
        self.nodes = [machine_of(path) for path in servers(slip.before)]
        # By the broker that the client has asked.
        self.acknowledged: dict[str, set[str]] = {}

    def run_with_slip(self) -> None:
        self.prepare()
        self.put(self.slip.before)
        if self.slip.late and not self.slip.leads:
            self.let_first_node_lead()
        first = [node for node in self.nodes if node not in self.slip.late]
        self.launch(first)
        if self.slip.serving:
            self.wait_for([server(node) for node in first], SETTLE)
        if leader := self.slip.leads:
            until("no election", lambda: "" if "Completed transition to Leader" in self.log(server(leader)) else leader)
            time.sleep(SETTLE)
        self.add_voters()
        self.launch(list(self.slip.late))
        if self.slip.crashes:
            self.crash(self.slip.crashes)

        for broker in self.slip.serving:
            self.fill(broker, broker)
        self.wait_for(list(self.running), SETTLE)

    def add_voters(self) -> None:
        for node in self.slip.added:
            self.command(node, f"{CAUGHT_UP} && {ADD}")

    def let_first_node_lead(self) -> None:
        """If a voter with a shared id leads, its twin ends at once, and can never be the one that serves."""
        path = server("kafka-b")
        self.write(path, self.files[path] + "controller.quorum.election.timeout.ms=60000\n")

    def crash(self, node: str) -> None:
        """It comes back when the late node has taken its place as a broker."""
        late = server(self.slip.late[0])
        until("no twin", lambda: "" if "DUPLICATE_BROKER_REGISTRATION" in self.log(late) else late)
        self.stop(server(node))
        until("the twin does not serve", lambda: "" if self.state(late) == "runs" else late)
        self.while_down()
        self.start(server(node), SERVER)
        time.sleep(2 * SETTLE)

    def while_down(self) -> None:
        """There is no topic yet."""

    def launch(self, nodes: list[str]) -> None:
        """Starts those that can be formatted, and gives them time to join."""
        started = []
        for node in nodes:
            with contextlib.suppress(Failed):
                self.command(node, self.files[f"{node}/format.sh"])
                started.append(server(node))
        for path in started:
            self.start(path, SERVER)
        for path in started:
            while self.state(path) == "not ready" and "RaftManager" not in self.log(path)[self.earlier[path] :]:
                time.sleep(0.5)
        self.wait_for(started, SETTLE)

    def fill(self, broker: str, label: str) -> None:
        """A partition may be offline, so only what is acknowledged counts."""
        until("no topic", lambda: self.ask(broker, "create").error)
        messages = set().union(*(self.ask(broker, "write", f"{label}-{turn}").messages for turn in range(3)))
        if not messages:
            raise RuntimeError(f"{broker} takes no message")
        self.acknowledged.setdefault(broker, set()).update(messages)

    def command(self, machine: str, text: str, failure: str = "command failed") -> str:
        """The witness runs the plain format scripts, because a new JVM is expensive."""
        if text != self.files.get(f"{machine}/format.sh") or "$" in text:
            return super().command(machine, text, failure)
        file = str(self.root / server(machine))
        words = [file if word == "server.properties" else word for word in text.split()[2:]]
        if error := witness.ask(self.release, self.home("app") / "hosts", words).error:
            raise Failed(failure, error)
        return ""

    def put(self, files: Files) -> None:
        self.files = self.files | files
        for path, text in files.items():
            self.write(path, text)

    def halt(self, nodes: list[str]) -> None:
        self.shut_down([server(node) for node in nodes if server(node) in self.running])

    def resume(self, nodes: list[str]) -> None:
        self.bring_up([server(node) for node in nodes])

    def obey(self, step: str, nodes: list[str], files: Files) -> None:
        """Takes a step of a plan that restarts these nodes with the `files`."""
        self.halt(nodes)
        self.put({path: text for path, text in files.items() if machine_of(path) in nodes})
        self.launch(nodes)

    @contextlib.contextmanager
    def cut_off(self, node: str) -> Iterator[None]:
        """Moves a node to an address that only the clients know, and leads it to no other node."""
        hosts = {machine: self.home(machine) / "hosts" for machine in (node, "app")}
        usual = {machine: file.read_text() for machine, file in hosts.items()}
        for machine, moved in (node, self.nodes), ("app", [node]):
            text = usual[machine]
            for other in moved:
                text = text.replace(f"{self.address(other)} ", f"{self.loopback(other)} ")
            hosts[machine].write_text(text)
        try:
            yield
        finally:
            for machine, file in hosts.items():
                file.write_text(usual[machine])

    @contextlib.contextmanager
    def only_topics(self, names: set[str]) -> Iterator[None]:
        """Limits the clients to these topics, for a cluster that lacks the others."""
        usual = self.topics
        self.topics = {name: replicas for name, replicas in usual.items() if name in names}
        try:
            yield
        finally:
            self.topics = usual

    def has_role(self, node: str, role: str) -> bool:
        return role in self.files[server(node)].splitlines()[0]

    def is_down(self, node: str) -> bool:
        return server(node) not in self.running or self.state(server(node)) == "stopped"

    def ask(self, broker: str, action: str, *arguments: str) -> witness.Answer:
        """Does the same with each topic."""
        errors, messages = "", set()
        for topic, replicas in self.topics.items():
            settings: dict[str, object] = {"bootstrap.servers": f"{broker}:9092", "topic": topic, "replicas": replicas}
            file = self.write("app/client.properties", properties(settings))
            answer = witness.ask(self.release, self.home("app") / "hosts", [action, str(file), *arguments])
            errors += answer.error
            messages |= {f"{topic}/{key}" for key in answer.messages}
        return witness.Answer(errors, messages)

    def messages(self) -> set[str]:
        return set().union(*self.acknowledged.values())

    def lacks(self, broker: str, messages: set[str]) -> str:
        answer = self.ask(broker, "read")
        return answer.error or " ".join(sorted(messages - answer.messages))

    def copy_out(self, brokers: list[str]) -> set[str]:
        """Copies what clients of these brokers can read."""
        if self.is_down(BACKUP):
            self.put(formats(cluster(both=(5,)), cluster_id=OTHER_ID))
            self.resume([BACKUP])
        copied = set()
        for broker in brokers:
            messages = self.readable(broker)
            self.mirror(broker, BACKUP, messages)
            copied |= messages
        return copied

    def readable(self, broker: str) -> set[str]:
        messages: set[str] = set()

        def error() -> str:
            answer = self.ask(broker, "read")
            messages.update(answer.messages)
            return answer.error

        until("cannot be read", error)
        return messages

    def mirror(self, source: str, target: str, messages: set[str]) -> None:
        # The target keeps the progress under the name of the source.
        settings = mirror_settings(source, target).replace("from", source).replace("orders", ",".join(self.topics))
        path = f"app/{source}.properties"
        self.write(path, settings + SMALL_MIRROR)
        self.start(path, MIRROR_MAKER)
        until("not copied", lambda: self.lacks(target, messages))
        self.stop(path)

    def require_health(self, only_in_copy: set[str]) -> None:
        """All nodes run in one quorum, a client can write, and each broker leads to all messages."""
        until("no topic", lambda: self.ask("kafka-a", "create").error)
        patience = PATIENCE + (NEXT_ELECTION if self.slip.rebuilt else 0)
        until("writes fail", lambda: self.ask("kafka-a", "write", "last").error, patience)
        until("not in sync", lambda: self.ask("kafka-a", "in-sync", "1", "2", "3", "4", "5").error)
        brokers = [node for node in self.nodes if self.has_role(node, "broker")]
        wanted = (self.messages() - only_in_copy) | {"orders/last/0"}
        until("messages lost", lambda: "".join(self.lacks(node, wanted) for node in brokers))

        voters = self.command("kafka-a", VOTERS).split()
        if len(voters) != sum(self.has_role(node, "controller") for node in self.nodes):
            raise Failed("voters missing", " ".join(voters))
        if down := [node for node in self.nodes if self.state(server(node)) != "runs"]:
            raise Failed("nodes down", " ".join(down))
