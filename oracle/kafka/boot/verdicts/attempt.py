"""Formats and starts the nodes of a drawn cluster, and sees how far they and a client get."""

import pathlib
import re
import shutil
import time

from logs import last_line, shorten, telling
from machines import SERVER, SMALL, Machines
from plans import leader, witness
from plans.design import BROKER, CONFIG, CONTROLLER
from plans.follow import CLIENT, format_arguments, retry, settings_in
from rollout import machine_of, servers

from verdicts import delay
from verdicts.draft import JOIN_SCRIPT
from verdicts.quorum_slips import AUTO_JOIN
from verdicts.recording import NOT_TRIED, WORKS, Drawn, Fate

# The seconds after which a step has failed, in each attempt. On an idle machine, none takes more than a few.
PATIENCE = [30, 60, 120]
JOIN_TRIES = 2


class TooBusy(Exception):
    """The machine may be the cause of a failure."""


def boot(cluster: Drawn, network: int) -> Fate:
    """A failure only counts if no thread lost more than a third of one step's time, in all steps together."""
    for patience in PATIENCE:
        fate, lost = Attempt(cluster, network, patience).run()
        if fate.verdict() == "forms" or lost < patience / 3:
            return fate
        print(f"{cluster.seed}: `{fate.verdict()}` does not count: {lost:.0f} seconds without a CPU", flush=True)
    raise TooBusy


class Attempt(Machines):
    def __init__(self, cluster: Drawn, network: int, patience: int) -> None:
        super().__init__(f"verdict-{network}-{cluster.seed}", cluster.release, network)
        self.files = cluster.files
        self.patience = patience
        self.small = SMALL | {
            "initial.broker.registration.timeout.ms": str(1000 * patience),
            "broker.heartbeat.interval.ms": "500",
            # A write may succeed once the ISR has shrunk.
            "replica.lag.time.max.ms": str(1000 * patience // 3),
        }
        # The witness outlives the folder of this run.
        self.hosts = self.root.with_name(f"hosts-{network}")
        self.settings: dict[str, leader.Server] = {}
        self.refusals: dict[str, str] = {}
        self.acknowledged: set[str] = set()

    def run(self) -> tuple[Fate, float]:
        """The fate, and the longest time that a thread waited for a CPU."""
        self.prepare()
        shutil.copy(self.home("app") / "hosts", self.hosts)
        self.format()
        try:
            for path in self.settings:
                if path not in self.refusals:
                    self.start(path, SERVER)
            processes = [node.pid for node in self.running.values()]
            with delay.measure([*processes, witness.process(self.release, self.hosts).pid]) as delays:
                fate = self.observe()
            return fate, max(delays.values())
        finally:
            for path in self.running:
                self.stop(path)

    def format(self) -> None:
        for path in servers(self.files):
            config = self.write(path, self.files[path])
            self.settings[path] = settings_in(config)
            arguments = format_arguments(self.files[f"{machine_of(path)}/kafka.service"], config)
            if error := witness.ask(self.release, self.hosts, arguments).error:
                self.refusals[path] = error

    def state(self, path: str) -> str:
        return "not formatted" if path in self.refusals else super().state(path)

    def observe(self) -> Fate:
        # A broker that cannot register exits, and takes its controller with it.
        self.wait_for(list(self.running), 2 * self.patience)
        leaders, followers = self.quorum(set(self.alive(CONTROLLER)))
        observers = {machine_of(path): error for path in followers if (error := self.make_voter(path))}

        write = group_read = NOT_TRIED
        if leaders and self.brokers():
            write, group_read = self.write_and_read()
            leaders, followers = self.quorum({*leaders, *followers})

        reasons = {machine_of(path): self.reason(path) for path in self.settings if self.state(path) != "runs"}
        return Fate(
            nodes={machine_of(path): self.state(path) for path in self.settings},
            leaders=list(map(machine_of, leaders)),
            followers=list(map(machine_of, followers)),
            brokers=list(map(machine_of, self.brokers())),
            write=shorten(write, self.root),
            group_read=shorten(group_read, self.root),
            logs=observers | reasons,
        )

    def alive(self, role: str) -> list[str]:
        paths = [path for path, process in self.running.items() if process.poll() is None]
        return [path for path in paths if role in self.settings[path].get("process.roles", "")]

    def brokers(self) -> list[str]:
        """A broker only says that it has started when the leader has registered and unfenced it."""
        return [path for path in self.alive(BROKER) if self.state(path) == "runs"]

    def quorum(self, expected: set[str]) -> tuple[list[str], list[str]]:
        """The leaders and the followers, as soon as the expected controllers are among them."""
        end = time.monotonic() + self.patience
        while True:
            led_by = self.growing_logs()
            if expected & set(self.alive(CONTROLLER)) <= set(led_by) or time.monotonic() > end:
                leaders = [path for path in led_by if led_by[path] == self.settings[path]["node.id"]]
                return leaders, [path for path in led_by if path not in leaders]

    def growing_logs(self) -> dict[str, str]:
        """The leader's id for each controller whose log grows. A leader appends a record twice a second."""
        earlier = {path: leader.replica(self.settings[path]) for path in self.alive(CONTROLLER)}
        time.sleep(2)
        led_by = {}
        for path in self.alive(CONTROLLER):
            now = leader.replica(self.settings[path])
            if now.size > earlier[path].size and now.leader == earlier[path].leader:
                led_by[path] = now.leader
        return led_by

    def make_voter(self, path: str) -> str:
        """Waits for auto join, or runs `add-controller`, if the files say so. Returns why the follower has no vote."""
        if self.settings[path].get(AUTO_JOIN) == "true":
            return retry(lambda: "" if self.is_voter(path) else "observer: auto join did not add it", self.patience)

        name = f"{machine_of(path)}/{JOIN_SCRIPT}"
        if name not in self.files:
            return ""
        script = self.write(name, self.files[name].replace(CONFIG, str(self.root / path)))
        for _ in range(JOIN_TRIES):
            status, output = self.execute(script, self.patience)
            if status == 0 or self.is_voter(path):
                return ""
        error = "no answer" if status is None else last_line(output).removeprefix("Caused by: ")
        return shorten(f"observer: add-controller failed: {error}", self.root)

    def is_voter(self, path: str) -> bool:
        meta = settings_in(pathlib.Path(self.settings[path]["log.dirs"]) / "meta.properties")
        voter_sets = re.findall(r"Latest set of voters is .*", self.log(path))
        return bool(voter_sets) and meta["directory.id"] in voter_sets[-1]

    def write_and_read(self) -> tuple[str, str]:
        addresses = ",".join(f"{machine_of(path)}:9092" for path in self.brokers())
        self.write(CLIENT, f"bootstrap.servers={addresses}\n")
        if error := retry(lambda: self.client("create").error, self.patience):
            return error, NOT_TRIED
        return retry(self.check_write, self.patience) or WORKS, retry(self.check_read, self.patience) or WORKS

    def check_write(self) -> str:
        answer = self.client("write", "1")
        self.acknowledged |= answer.messages
        return answer.error

    def check_read(self) -> str:
        answer = self.client("read-in-group")
        return answer.error or ("" if self.acknowledged <= answer.messages else "acknowledged messages are missing")

    def client(self, action: str, *arguments: str) -> witness.Answer:
        return witness.ask(self.release, self.hosts, [action, str(self.root / CLIENT), *arguments])

    def reason(self, path: str) -> str:
        log = self.log(path)
        return shorten(self.refusals.get(path) or telling(log) or last_line(log), self.root)
