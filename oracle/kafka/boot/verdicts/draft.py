"""The files of a cluster while slips are made in them."""

import dataclasses
from random import Random

from case import properties
from change import Files
from plans.design import BROKER, CONFIG, CONTROLLER, UNIT, Design

JOIN_SCRIPT = "add-controller.sh"


class DoesNotFit(Exception):
    """The slip cannot be made in this cluster."""


def need(condition: object) -> None:
    if not condition:
        raise DoesNotFit


@dataclasses.dataclass
class Host:
    name: str
    # The id and the roles that its owner meant it to have.
    id: int
    roles: str
    settings: dict[str, object]
    format_options: str
    # What its owner runs to make it a voter.
    join_script: str = ""

    def replace(self, key: str, old: str, new: str) -> None:
        if self.settings.get(key) is not None:
            self.settings[key] = str(self.settings[key]).replace(old, new)

    def replace_everywhere(self, old: str, new: str) -> None:
        for key in self.settings:
            self.replace(key, old, new)
        self.format_options = self.format_options.replace(old, new)

    def voter(self) -> str:
        return f"{self.id}@{self.name}:9093"


class Draft:
    def __init__(self, design: Design, random: Random) -> None:
        self.random = random
        self.release = design.release
        self.is_dynamic = bool(design.founders)
        self.inter_broker = design.inter_broker
        self.hosts = [
            Host(node.host, node.id, node.roles, design.server(node), " ".join(design.format_options(node)))
            for node in design.nodes
        ]
        self.controllers = [host for host in self.hosts if CONTROLLER in host.roles]
        self.brokers = [host for host in self.hosts if BROKER in host.roles]
        self.pure_brokers = [host for host in self.hosts if host.roles == BROKER]
        # The controllers that are meant to be the first voters of a dynamic quorum, and the other ones.
        self.founders = [host for host, node in zip(self.hosts, design.nodes) if node in design.founders]
        self.joiners = [host for host in self.controllers if host not in self.founders]
        # Why the files do not decide what becomes of the cluster.
        self.undecided: list[str] = []

        for host in self.brokers:
            addresses = [f"{each.name}://{host.name}:{each.port}" for each in design.broker_listeners]
            host.settings["advertised.listeners"] = ",".join(addresses)

    def one(self, hosts: list[Host]) -> Host:
        need(hosts)
        return self.random.choice(hosts)

    def two(self, hosts: list[Host]) -> list[Host]:
        need(len(hosts) > 1)
        return self.random.sample(hosts, 2)

    def one_or_all(self, hosts: list[Host]) -> list[Host]:
        return hosts if self.random.random() < 0.3 else [self.one(hosts)]

    def files(self) -> Files:
        files = {}
        for host in self.hosts:
            unit = UNIT.format(release=self.release, options=host.format_options, config=CONFIG)
            files[f"{host.name}/kafka.service"] = unit
            files[f"{host.name}/server.properties"] = properties(host.settings)
            if host.join_script:
                files[f"{host.name}/{JOIN_SCRIPT}"] = host.join_script
        return files
