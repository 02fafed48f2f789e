"""Starts a cluster, writes messages, applies the steps of a change, and says after each whether the messages are still there."""

from __future__ import annotations

import contextlib
import dataclasses
import math
import re
import subprocess

from case import CLUSTER_ID, properties
from change import Change, Files, Result, Step
from logs import last_line, loss, shorten, telling
from machines import SERVER, SMALL, Machines

PROGRAMS = {"zookeeper.properties": "org.apache.zookeeper.server.ZooKeeperServerMain", "server.properties": SERVER}
# Limits in seconds, long enough for a busy machine: for a start, a command, a clean shutdown, and each step of the client.
START = 90
COMMAND = 400
STOP = 30
STEP = 25
WORKS = Result(True, "all messages read")
LAGGING = "replicas out of sync"
LOST = ("topics lost", "messages lost")


class Failed(Exception):
    """A script failed. The arguments are what it was for, and its error."""


def machine_of(path: str) -> str:
    return path.split("/")[0]


def servers(files: Files) -> list[str]:
    return [path for path in files if path.split("/")[-1] in PROGRAMS]


def folder(files: Files, path: str) -> Files:
    """The files of the machine that has this path."""
    return {other: text for other, text in files.items() if machine_of(other) == machine_of(path)}


class Rollout(Machines):
    """One cluster, from its first start to the last step of a change."""

    # A restarted broker may have to wait until its old session has expired.
    small = SMALL | {"initial.broker.registration.timeout.ms": "30000"}

    def __init__(self, change: Change) -> None:
        super().__init__(f"change-{change.name}", change.release)
        self.change = change
        self.files: Files = {}
        # How many messages each partition must have.
        self.written = 0
        # How much of its log each server had written before this step.
        self.before: dict[str, int] = {}

    def run(self) -> list[Result]:
        """The result of each step."""
        try:
            self.prepare()
            first = self.apply(Step(self.change.files, "all", late=self.change.faulty))
            if not first.works and not (self.change.faulty and self.written):
                raise RuntimeError(f"the cluster does not work before the change: {first}")
            return [self.apply(step) for step in self.change.steps]
        finally:
            for path in self.running:
                self.stop(path)

    def apply(self, step: Step) -> Result:
        self.before = {path: len(self.log(path)) for path in self.running}
        upgrade = step.release not in ("", self.release)
        old, self.files = self.files, step.files
        self.shut_down([path for path in servers(old) if step.restart == "all" or path not in step.files])
        if upgrade:
            self.release = step.release
            self.install()
        for path, text in step.files.items():
            self.write(path, text)
        try:
            for command in step.by_hand:
                self.command(step.on, command)
            if step.restart == "rolling":
                result = self.roll(
                    step, [p for p in servers(step.files) if upgrade or folder(old, p) != folder(step.files, p)]
                )
            else:
                down = [path for path in servers(step.files) if step.restart == "all" or path not in old]
                self.bring_up([path for path in down if "zookeeper" in path])
                self.bring_up([path for path in down if "zookeeper" not in path and machine_of(path) not in step.late])
                self.bring_up([path for path in down if machine_of(path) in step.late])
                result = self.check(step)
            if step.show and result.works:
                return dataclasses.replace(result, shown=shorten(self.command(step.on, step.show), self.root))
            return result
        except Failed as failure:
            return Result(False, *failure.args)

    def roll(self, step: Step, paths: list[str]) -> Result:
        """Goes on while clients work, to see whether they fail later. Otherwise, the result is the first that is bad."""
        result = WORKS
        for path in paths:
            self.shut_down([path] if path in self.running else [])
            self.bring_up([path])
            written = self.written
            now = dataclasses.replace(self.check(step), after=machine_of(path))
            if self.written == written:
                return now
            if result.works and not now.works:
                result = now
        return result

    def shut_down(self, paths: list[str]) -> None:
        """Stops servers cleanly. Brokers go first, because they need their controller or ZooKeeper for it."""
        last = [path for path in paths if re.search("roles=.*controller|clientPort", (self.root / path).read_text())]
        for group in [path for path in paths if path not in last], last:
            for path in group:
                self.running[path].terminate()
            for path in group:
                with contextlib.suppress(subprocess.TimeoutExpired):
                    self.running[path].wait(STOP)
                self.stop(path)

    def bring_up(self, paths: list[str]) -> None:
        """Like a container, a node runs its `format.sh` at each start. Without one, it is formatted only once."""
        for path in paths:
            script = self.files.get(f"{machine_of(path)}/format.sh")
            if not script and path not in self.running and "process.roles" in self.files[path]:
                script = f"kafka-storage.sh format -t {CLUSTER_ID} -c server.properties"
            if script:
                self.command(machine_of(path), script, "format step failed")
        for path in paths:
            self.start(path, PROGRAMS[path.split("/")[-1]])
        if paths:
            self.wait_for(paths, START)

    def command(self, machine: str, text: str, failure: str = "command failed") -> str:
        """Runs shell commands on a machine, and returns their output."""
        status, output = self.execute(self.write(f"{machine}/command.sh", text + "\n"), COMMAND)
        with open(self.home(machine) / "commands.log", "a") as log:
            log.write(f"$ {text}\n{output}")
        if status != 0:
            raise Failed(failure, shorten(telling(output) or last_line(output), self.root))
        return output

    def check(self, step: Step) -> Result:
        """Runs the commands that follow a start, writes one more message to each partition, and reads all of them."""
        for command in step.then:
            self.command(step.on, command)
        started = [path for path in servers(self.files) if path in self.running]
        brokers = [p for p in started if self.state(p) == "runs" and "PLAINTEXT://" in self.files[p]]
        what, error = self.client(brokers) if brokers else ("", "")
        down = {machine_of(path): self.state(path) for path in started if self.state(path) != "runs"}
        if down and what in ("", LAGGING):
            what = "node stopped" if "stopped" in down.values() else "node not ready"
        return Result(False, what, self.line(started, what), error, down) if what else WORKS

    def client(self, brokers: list[str]) -> tuple[str, str]:
        """What is wrong, and the client's error. Both are empty if it works."""
        addresses = ",".join(f"{machine_of(path)}:9092" for path in brokers)
        path = "app/history.properties"
        file = self.write(path, properties({"bootstrap.servers": addresses, "acks": "all", "written": self.written}))
        answer = self.use({path: file}, STEP)[path]
        what, _, error = ("" if answer == "works" else answer).partition(": ")
        if what in ("", LAGGING):
            self.written += 1
        return what, error.removeprefix("IllegalStateException: ")

    def line(self, paths: list[str], what: str) -> str | None:
        """The line of this step that says most. Servers that do not run come first, in the order in which they ended."""
        ended = {path: (self.root / f"{path}.log").stat().st_mtime for path in paths if self.state(path) != "runs"}
        for path in sorted(paths, key=lambda path: ended.get(path, math.inf)):
            log = self.log(path)[max(self.before.get(path, 0), self.earlier[path]) :]
            line = loss(log) if what in LOST else telling(log)
            if line:
                return shorten(line, self.root)
        return None
