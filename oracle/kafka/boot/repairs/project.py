"""Compose projects with three combined nodes: their files, and what the image makes of each service."""

from __future__ import annotations

import dataclasses

from case import CLUSTER_ID
from change import Files
from changes.states import DATA, HOSTS, voters

DEFAULT_LOG_DIR = "/tmp/kafka-logs"
Variables = dict[str, str | None]


@dataclasses.dataclass(frozen=True)
class Service:
    variables: Variables
    # It is mounted at DATA.
    volume: str
    published: tuple[int, ...] = ()

    def settings(self) -> dict[str, str]:
        """The keys of Kafka, as the image apache/kafka names them."""
        given = {name: value for name, value in self.variables.items() if value is not None}
        return {name.removeprefix("KAFKA_").lower().replace("_", "."): value for name, value in given.items()}

    def log_dir(self) -> str:
        settings = self.settings()
        return settings.get("log.dirs", settings.get("log.dir", DEFAULT_LOG_DIR))


@dataclasses.dataclass(frozen=True)
class Project:
    release: str
    # By their machines.
    services: dict[str, Service]
    # Each service has a host and a file of its own.
    is_spread: bool = False

    def with_variables(self, **variables: str | None) -> Project:
        """`{host}` in a value is the machine of the service."""
        services = {}
        for host, service in self.services.items():
            own = {name: value and value.replace("{host}", host) for name, value in variables.items()}
            services[host] = dataclasses.replace(service, variables=service.variables | own)
        return dataclasses.replace(self, services=services)

    def with_volumes(self, *volumes: str) -> Project:
        pairs = zip(self.services.items(), volumes, strict=True)
        return dataclasses.replace(
            self, services={host: dataclasses.replace(one, volume=new) for (host, one), new in pairs}
        )

    def on_three_hosts(self, *published: int) -> Project:
        services = {host: dataclasses.replace(one, published=published) for host, one in self.services.items()}
        return dataclasses.replace(self, services=services, is_spread=True)

    def files(self) -> Files:
        if not self.is_spread:
            return {"compose.yaml": self.compose_file(self.services)}
        return {f"{host}/compose.yaml": self.compose_file({"kafka": one}) for host, one in self.services.items()}

    def compose_file(self, services: dict[str, Service]) -> str:
        lines = ["name: shop", "services:"]
        for name, service in services.items():
            lines += [f"  {name}:", f"    image: apache/kafka:{self.release}"]
            if service.published:
                lines += ["    ports:", *(f'      - "{port}:{port}"' for port in service.published)]
            lines += ["    environment:", f"      CLUSTER_ID: {CLUSTER_ID}"]
            lines += [f"      {key}: {value}" for key, value in service.variables.items() if value is not None]
            lines += ["    volumes:", f"      - {service.volume}:{DATA}"]
        lines += ["volumes:", *dict.fromkeys(f"  {service.volume}:" for service in services.values())]
        return "".join(f"{line}\n" for line in lines)


def healthy(release: str) -> Project:
    services = {}
    for number in 1, 2, 3:
        variables: Variables = {
            "KAFKA_PROCESS_ROLES": "broker,controller",
            "KAFKA_NODE_ID": str(number),
            "KAFKA_CONTROLLER_QUORUM_VOTERS": voters(1, 2, 3),
            "KAFKA_CONTROLLER_LISTENER_NAMES": "CONTROLLER",
            "KAFKA_LISTENERS": "PLAINTEXT://:9092,CONTROLLER://:9093",
            "KAFKA_ADVERTISED_LISTENERS": f"PLAINTEXT://{HOSTS[number]}:9092",
            "KAFKA_LOG_DIRS": DATA,
            "KAFKA_DEFAULT_REPLICATION_FACTOR": "3",
        }
        services[HOSTS[number]] = Service(variables, f"data-{number}")
    return Project(release, services)
