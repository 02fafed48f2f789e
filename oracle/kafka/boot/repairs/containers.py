"""A stand-in for Compose, which knows the commands that plans print. Kafka is real; containers and volumes are folders."""

import dataclasses
import pathlib
import re
import shutil
import time

from case import CLUSTER_ID, properties
from change import Files
from changes.states import DATA
from recoveries.advisor import quoted
from recoveries.broken import SETTLE, Broken, server, until
from recoveries.slips import Slip
from rollout import Failed

from repairs.project import Project, Service

FORMAT = f"#!/bin/sh\nkafka-storage.sh format -t {CLUSTER_ID} -c server.properties --ignore-formatted\n"


@dataclasses.dataclass(frozen=True)
class History:
    """What was deployed, in turn, and the repair. The cluster gets its messages with the first files."""

    deployed: tuple[Project, ...]
    repair: Project


class Containers(Broken):
    def __init__(self, slip: Slip, history: History, network: int) -> None:
        super().__init__(slip, network)
        self.history = history
        self.project = history.deployed[0]
        self.nodes = list(self.project.services)
        self.topics = {"orders": 1, "payments": 3}
        self.containers: dict[str, Service] = {}

    def run_with_slip(self) -> None:
        self.prepare()
        self.up(self.nodes)
        until("no topic", lambda: self.ask("kafka-a", "create").error)
        until("no leaders", lambda: self.ask("kafka-a", "read").error)
        self.fill("kafka-a", "healthy")

        for project in self.history.deployed[1:]:
            self.project = project
            self.up(self.nodes)
            time.sleep(2 * SETTLE)
        self.project = self.history.repair

    def up(self, nodes: list[str]) -> None:
        """A service that has changed gets a new container, and one that is down starts again."""
        changed = [node for node in nodes if self.containers.get(node) != self.project.services[node]]
        self.halt(changed)
        for node in changed:
            shutil.rmtree(self.home(node) / "container", ignore_errors=True)
            self.containers[node] = self.project.services[node]
            self.put({server(node): self.server_file(node), f"{node}/format.sh": FORMAT})
        self.launch([node for node in nodes if self.is_down(node)])

    def server_file(self, node: str) -> str:
        service = self.containers[node]
        listeners = []
        for name, port in re.findall(r"(\w+)://:(\d+)", service.settings()["listeners"]):
            # Other hosts do not reach a port that is not published.
            is_closed = self.project.is_spread and int(port) not in service.published
            listeners.append(f"{name}://{'localhost' if is_closed else node}:{port}")
        own = {"listeners": ",".join(listeners), "log.dirs": self.outside(node, service, service.log_dir())}
        return properties({**service.settings(), **own})

    def outside(self, node: str, service: Service, word: str) -> str:
        """Where a path of the container is on this machine. Other words stay as they are."""
        if word.startswith(DATA):
            volume = self.root / "volumes" / service.volume
            volume.mkdir(parents=True, exist_ok=True)
            return f"{volume}{word.removeprefix(DATA)}"
        return f"{self.home(node)}/container{word}" if word.startswith("/") else word

    def obey(self, step: str, nodes: list[str], files: Files) -> None:
        if not self.project.is_spread and quoted(step).split("up -d --no-deps")[1].split() != nodes:
            raise Failed("the command is for other services", step)
        self.up(nodes)

    def directories(self, node: str) -> tuple[pathlib.Path, pathlib.Path]:
        services = self.containers[node], self.project.services[node]
        used, new = (pathlib.Path(self.outside(node, service, service.log_dir())) for service in services)
        return used, new

    def is_voter(self, _: str, /) -> bool:
        return True

    def start_with(self, nodes: list[str], files: Files) -> None:
        self.up(nodes)

    def expect_earlier_quorum(self) -> None:
        """Only the first quorum gets messages."""

    def command(self, machine: str, text: str, failure: str = "command failed") -> str:
        if text.startswith("/opt/kafka/bin/"):
            if self.is_down(machine):
                raise Failed(failure, f"the container of {machine} is not running")
            text = text.removeprefix("/opt/kafka/bin/")
        return super().command(machine, text, failure)
