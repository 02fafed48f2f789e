"""Starts the earlier files of a change, follows the steps of a plan, and notes what a client and the quorum go through."""

import contextlib
import pathlib
import re
import shlex
import shutil
import subprocess
import time
from collections.abc import Callable, Sequence

from change import Files
from installation import archive
from logs import shorten, telling
from machines import INSTALLED, SERVER, SMALL, Machines
from rollout import machine_of, servers

from plans import leader, witness
from plans.design import BROKER, CONFIG, CONTROLLER
from plans.draw import single_node
from plans.recording import AFTER, BEFORE, Drawn, Run, Step, difference

# Limits in seconds. Neither an election nor a busy machine must pass for an outage.
START = 150
STOP = 45
PATIENCE = 60
# For an outage that is expected.
GLANCE = 5
CLIENT = "app/client.properties"
# Returns an error, or the empty string.
Check = Callable[[], str]


class Fault(Exception):
    """The plan cannot be finished, or has done lasting harm."""


def retry(check: Check, seconds: int) -> str:
    end = time.monotonic() + seconds
    while (error := check()) and time.monotonic() < end:
        time.sleep(0.5)
    return error


def require(check: Check) -> None:
    if error := retry(check, PATIENCE):
        raise Fault(error)


def settings_in(config: pathlib.Path) -> leader.Server:
    return dict(re.findall(r"^([\w.]+)=(.*)", config.read_text(), re.MULTILINE))


def format_arguments(unit: str, config: pathlib.Path) -> list[str]:
    [command] = re.findall(r"kafka-storage\.sh (.*)", unit)
    return [str(config) if word == CONFIG else word for word in shlex.split(command)]


class Follower(Machines):
    """One cluster, from its first start to the end of a plan."""

    # A broker gets Kafka's own minute to register. Starts and stops each take a few heartbeats.
    small = SMALL | {"initial.broker.registration.timeout.ms": "60000", "broker.heartbeat.interval.ms": "500"}

    def __init__(self, change: Drawn, network: int) -> None:
        super().__init__(f"plan-{change.seed}", change.release, network)
        self.change = change
        # The witness outlives the folder of this run.
        self.hosts = self.root.with_name(f"hosts-{network}")
        self.releases: dict[str, str] = {}
        # The settings of the nodes that should be running.
        self.up: dict[str, leader.Server] = {}
        # No step adds or removes a voter of a dynamic quorum.
        units = [text for path, text in change.revision(BEFORE).items() if path.endswith(".service")]
        self.dynamic_voters = leader.ids("".join(units))
        self.rounds = 0
        self.acknowledged: set[str] = set()

    def release_of(self, machine: str) -> str:
        return self.releases.get(machine, self.release)

    def follow(self, plan: Run) -> Run:
        run = Run(plan.verdict, [Step(step.action, step.nodes, step.named) for step in plan.steps])
        try:
            self.boot()
            run.fault = self.take_all(run.steps)
        finally:
            for path in self.running:
                self.stop(path)
        run.acknowledged = len(self.acknowledged)
        return run

    def boot(self) -> None:
        """A fault here says nothing about the plan."""
        self.prepare()
        shutil.copy(self.home("app") / "hosts", self.hosts)
        self.write(CLIENT, self.change.client)
        files = self.change.revision(BEFORE)
        self.bring_up(servers(files), files)
        self.require_nodes()
        require(lambda: self.client("create").error)
        require(self.check_writes)
        require(self.check_replicas)

    def take_all(self, steps: list[Step]) -> str:
        for number, step in enumerate(steps, start=1):
            try:
                self.take(step)
            except Fault as fault:
                return f"step {number}: {fault}"

        try:
            self.require_nodes()
            for check in self.check_quorum, self.check_writes, self.check_replicas, self.check_messages:
                require(check)
        except Fault as fault:
            return f"at the end: {fault}"
        return ""

    def take(self, step: Step) -> None:
        if step.action not in ("stop", "restart", "start"):
            raise ValueError(f"unknown action: {step.action}")

        paths = [f"{machine_of(node)}/server.properties" for node in step.nodes]
        if step.action != "start":
            self.shut_down(paths)
            self.observe(step)
        if step.action == "stop":
            return

        self.bring_up(paths, self.change.revision(AFTER))
        # The plan says to go on when the node is back and in sync. In an outage, only the next steps can help.
        if self.observe(step):
            self.require_nodes()
            require(self.check_replicas)

    def observe(self, step: Step) -> bool:
        """Notes the outages in the step. True if there is none now."""
        works = True
        for outage, check in ("quorum", self.check_quorum), ("clients", self.check_writes):
            is_expected = outage in step.named or outage in step.seen
            if error := retry(check, GLANCE if is_expected else PATIENCE):
                step.seen.setdefault(outage, error)
                works = False
        return works

    def shut_down(self, paths: list[str]) -> None:
        """Like systemd, kills a node that does not stop in time."""
        for path in paths:
            self.running[path].terminate()
        end = time.monotonic() + STOP
        for path in paths:
            with contextlib.suppress(subprocess.TimeoutExpired):
                self.running[path].wait(end - time.monotonic())
            self.stop(path)
            del self.up[path]

    def bring_up(self, paths: list[str], files: Files) -> None:
        """Does what the unit of each node says."""
        for path in paths:
            machine = machine_of(path)
            unit = files[f"{machine}/kafka.service"]
            self.releases[machine] = INSTALLED.findall(unit)[0]
            config = self.write(path, files[path])
            self.up[path] = settings_in(config)
            if error := self.ask(self.releases[machine], format_arguments(unit, config)).error:
                raise Fault(f"{machine} cannot be formatted: {error}")

        for path in paths:
            self.start(path, SERVER)
        self.wait_for(paths, START)

    def require_nodes(self) -> None:
        for path in self.up:
            if self.state(path) == "not ready":
                self.wait_for([path], PATIENCE)
            if self.state(path) != "runs":
                line = shorten(telling(self.log(path)[self.earlier[path] :]), self.root)
                raise Fault(f"{machine_of(path)} is {self.state(path)}: {line}")

    def having(self, role: str) -> list[leader.Server]:
        return [server for server in self.up.values() if role in server["process.roles"]]

    def check_quorum(self) -> str:
        return "" if leader.is_followed(self.having(CONTROLLER), self.dynamic_voters) else "no leader has a majority"

    def check_writes(self) -> str:
        self.rounds += 1
        answer = self.client("write", str(self.rounds))
        self.acknowledged |= answer.messages
        return answer.error

    def check_replicas(self) -> str:
        return self.client("in-sync", *(server["node.id"] for server in self.having(BROKER))).error

    def check_messages(self) -> str:
        answer = self.client("read")
        lost = self.acknowledged - answer.messages
        return answer.error or (f"{len(lost)} acknowledged messages are lost" if lost else "")

    def client(self, action: str, *arguments: str) -> witness.Answer:
        return self.ask(self.release, [action, str(self.root / CLIENT), *arguments])

    def ask(self, release: str, words: list[str]) -> witness.Answer:
        answer = witness.ask(release, self.hosts, words)
        return witness.Answer(shorten(answer.error, self.root), answer.messages)


def archive_classes(releases: Sequence[str], network: int) -> None:
    """The first server of a release takes long to stop, which must not happen during a recording."""
    for release in releases:
        if not archive(release).exists():
            design = single_node(release)
            change = Drawn(0, release, [], client=design.client(), files=difference(design.files(), design.files()))
            Follower(change, network).follow(Run("nothing", []))
