"""A stand-in for Docker and Compose, which knows the commands that plans print. Kafka is real; containers and volumes are folders."""

import dataclasses
import re
import shlex
import shutil
import time

from case import CLUSTER_ID, properties
from change import Files
from changes.states import DATA
from recoveries.advisor import RULES, quoted
from recoveries.broken import SETTLE, Broken, server, until
from recoveries.slips import Slip
from rollout import Failed

from repairs.project import Project, Service

FORMAT = f"#!/bin/sh\nkafka-storage.sh format -t {CLUSTER_ID} -c server.properties --ignore-formatted\n"
OLD_CONTAINER = r'"\$\(docker compose ps -aq \S+\)"'


@dataclasses.dataclass(frozen=True)
class History:
    """What was deployed, in turn, and the repair. The cluster gets its messages with the first files."""

    deployed: tuple[Project, ...]
    repair: Project
    # The page of KL952 was followed up to the copy, before the change was accepted.
    is_copied: bool = False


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
        if self.history.is_copied:
            self.copy_as_on_page()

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
        if word.startswith("/backup/"):
            return f"{self.home(node)}/kafka-backup{word.removeprefix('/backup')}"
        return f"{self.home(node)}/container{word}" if word.startswith("/") else word

    def obey(self, step: str, nodes: list[str], files: Files) -> None:
        """The services that the step leaves out are left out of its command."""
        verb, services = re.findall(r"docker compose (stop|up -d --no-deps) (.*)", quoted(step))[0]
        if not self.project.is_spread and not set(nodes) <= set(services.split()):
            raise Failed("the command lacks a service", step)
        (self.halt if verb == "stop" else self.up)(nodes)

    def command(self, machine: str, text: str, failure: str = "command failed") -> str:
        if text.startswith("/opt/kafka/bin/"):
            if self.is_down(machine):
                raise Failed(failure, f"the container of {machine} is not running")
            text = text.removeprefix("/opt/kafka/bin/")
        elif "docker " in text:
            text = self.without_docker(machine, text).replace("$HOME", str(self.home(machine)))
        return super().command(machine, text, failure)

    def without_docker(self, node: str, text: str) -> str:
        old, new = self.containers[node], self.project.services[node]
        if found := re.fullmatch(rf"(mkdir -p \S+) && docker cp {OLD_CONTAINER}:(\S+) (\S+)", text):
            return f"{found[1]} && cp -R {self.outside(node, old, found[2])} {found[3]}"
        if found := re.fullmatch(rf"docker run --rm --volumes-from {OLD_CONTAINER} busybox (\w+) (.*)", text):
            service = old
        elif found := re.fullmatch(r"docker compose run --rm --no-deps .*--entrypoint (\w+) \S+ (.*)", text):
            service = new
        else:
            raise ValueError(f"unknown command: {text}")
        return shlex.join([found[1], *(self.outside(node, service, word) for word in shlex.split(found[2]))])

    def copy_as_on_page(self) -> None:
        if error := self.lacks("kafka-a", self.messages()):
            raise Failed("the cluster does not serve before the copy", error)
        copy = quoted((RULES / "KL952-data-directory-changed.md").read_text(), "cp -a")
        self.halt(self.nodes)
        for node in self.nodes:
            old, new = (
                self.outside(node, one, one.log_dir()) for one in (self.containers[node], self.project.services[node])
            )
            self.command(node, copy.replace("OLD", old).replace("NEW", new))
