"""Machines on loopback addresses, and the Java programs and scripts that run on them.

Each folder of a case is a machine: its name is the host name, which leads to an address of its own (127.0.1.1 and so on), and it has its
own `localhost`. All waiting is limited, and only processes that were started here are ended.
"""

from __future__ import annotations

import os
import pathlib
import re
import shutil
import signal
import socket
import subprocess
import time

from installation import TARGET, archive, class_path, java, key_stores, write_programs
from logs import shorten

MACHINES = ["kafka-a", "kafka-b", "kafka-c", "app", "laptop", "kafka-d", "kafka-e", "zookeeper", "kafka-f"]
SERVERS = {"server.properties", "controller.properties", "broker.properties"}
SERVER = "kafka.Kafka"
# Added to each server that does not set them: sizes and waiting times only, so that a boot takes seconds.
SMALL = {
    "background.threads": "2",
    "group.initial.rebalance.delay.ms": "0",
    "initial.broker.registration.timeout.ms": "10000",
    "log.cleaner.dedupe.buffer.size": "8388608",
    "num.io.threads": "2",
    "num.network.threads": "2",
    "offsets.topic.num.partitions": "2",
    "share.coordinator.state.topic.num.partitions": "2",
    "transaction.state.log.num.partitions": "2",
}
STARTED = re.compile(r"Kafka Server started|\[KafkaServer id=\d+\] started|ZooKeeper audit is")
INSTALLED = re.compile(r"/opt/kafka_2\.13-([\d.]+)/bin")
# How long servers may take to start, and each step of a client, in seconds.
START = 30
STEP = 10


class Machines:
    """The folders and processes of one run. A program is known by the path of its property file."""

    # The settings that a server gets unless it has them.
    small = SMALL
    # What Kafka's tools log.
    level = "INFO"

    def __init__(self, name: str, release: str, network: int = 0) -> None:
        self.release = release
        # Runs in different networks can take place at the same time.
        self.network = network
        self.root = TARGET / "run" / name
        self.running: dict[str, subprocess.Popen[bytes]] = {}
        # How much of its log a program had written before its last start.
        self.earlier: dict[str, int] = {}
        # The server that leaves an archive of its classes when it ends.
        self.archiving = ""

    def address(self, machine: str) -> str:
        return f"127.{self.network}.1.{MACHINES.index(machine) + 1}"

    def loopback(self, machine: str) -> str:
        """Its `localhost`, which the other machines cannot reach."""
        return f"127.{self.network}.2.{MACHINES.index(machine) + 1}"

    def home(self, machine: str) -> pathlib.Path:
        return self.root / machine

    def release_of(self, machine: str) -> str:
        return self.release

    def log(self, path: str) -> str:
        log = self.root / (path + ".log")
        return log.read_text(errors="replace") if log.exists() else ""

    def write(self, path: str, text: str) -> pathlib.Path:
        """Writes a file of a case. Folders of the machine and its own address become those that it has here."""
        machine = path.split("/")[0]
        text = text.replace("/etc/kafka/secrets", str(key_stores())).replace("127.0.0.1", self.loopback(machine))
        text = text.replace("/var/lib/kafka", str(self.home(machine) / "data"))
        text = INSTALLED.sub(str(self.home(machine) / "bin"), text)
        if path.split("/")[-1] in SERVERS:
            given = set(re.findall(r"^([\w.]+)=", text, re.MULTILINE))
            text += "".join(f"{key}={value}\n" for key, value in self.small.items() if key not in given)
        file = self.root / path
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(text)
        return file

    def prepare(self) -> None:
        shutil.rmtree(self.root, ignore_errors=True)
        # Java compares the names in this file letter by letter. A case may rename a host from `kafka-a.old`.
        spellings = [(machine, name) for machine in MACHINES for name in (machine, machine.upper(), f"{machine}.old")]
        names = "".join(f"{self.address(machine)} {name}\n" for machine, name in spellings)
        for machine in MACHINES:
            self.home(machine).mkdir(parents=True)
            own = f"{self.loopback(machine)} localhost\n{self.address(machine)} {socket.gethostname()}\n"
            (self.home(machine) / "hosts").write_text(names + own)
        self.install()

    def install(self) -> None:
        """Gives each machine the tools of its release."""
        for machine in MACHINES:
            home = self.home(machine)
            write_programs(home / "bin", self.release_of(machine), home / "hosts", self.level)

    def execute(self, script: pathlib.Path, seconds: int) -> tuple[int | None, str]:
        """Runs a script with Kafka's programs in the PATH. Returns its status (None if it took too long) and output."""
        machine = self.home(script.relative_to(self.root).parts[0])
        environment = {**os.environ, "PATH": f"{machine / 'bin'}:{os.environ['PATH']}"}
        with subprocess.Popen(
            ["sh", str(script)],
            cwd=script.parent,
            env=environment,
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            process_group=0,
            text=True,
        ) as process:
            try:
                output, _ = process.communicate(timeout=seconds)
                return process.returncode, output
            except subprocess.TimeoutExpired:
                os.killpg(process.pid, signal.SIGKILL)
                return None, process.communicate()[0]
            finally:
                if process.poll() is None:
                    os.killpg(process.pid, signal.SIGKILL)

    def start(self, path: str, program: str) -> None:
        machine = path.split("/")[0]
        release = self.release_of(machine)
        options = java(release, self.home(machine) / "hosts")
        if program == SERVER and not archive(release).exists() and not self.archiving:
            self.archiving = path
            options.append(f"-XX:ArchiveClassesAtExit={archive(release)}")
        command = [*options, "-cp", class_path(release), program, str(self.root / path)]
        self.earlier[path] = len(self.log(path))
        with open(self.root / (path + ".log"), "ab") as log:
            self.running[path] = subprocess.Popen(
                command,
                cwd=self.home(machine),
                stdin=subprocess.DEVNULL,
                stdout=log,
                stderr=subprocess.STDOUT,
                process_group=0,
            )

    def stop(self, path: str) -> None:
        process = self.running[path]
        if process.poll() is None and path == self.archiving:
            process.terminate()
            try:
                process.wait(START)
            except subprocess.TimeoutExpired:
                pass
        if process.poll() is None:
            os.killpg(process.pid, signal.SIGKILL)
        process.wait()

    def wait_for(self, servers: list[str], seconds: int) -> None:
        """Until each server has started or ended, and one second more, in which some still end."""
        end = time.monotonic() + seconds
        while time.monotonic() < end:
            time.sleep(0.3)
            if all(self.state(path) != "not ready" for path in servers):
                end = min(end, time.monotonic() + 1)

    def state(self, path: str) -> str:
        if self.running[path].poll() is not None:
            return "stopped"
        return "runs" if STARTED.search(self.log(path), self.earlier[path]) else "not ready"

    def use(self, files: dict[str, pathlib.Path], seconds: int = STEP) -> dict[str, str]:
        """Runs clients, each on the machine whose folder it is in."""
        answers = {}
        for machine in dict.fromkeys(path.split("/")[0] for path in files):
            mine = {path: str(file) for path, file in files.items() if path.split("/")[0] == machine}
            jars = f"{class_path(self.release)}:{TARGET / 'classes'}"
            options = java(self.release, self.home(machine) / "hosts")
            command = [*options, "-cp", jars, "UseCluster", str(1000 * seconds), *mine.values()]
            with open(self.home(machine) / "clients.log", "ab") as log:
                done = subprocess.run(command, check=False, stdout=subprocess.PIPE, stderr=log, text=True, timeout=300)
            said = dict(line.split("\t", 1) for line in done.stdout.splitlines() if line.startswith(str(self.root)))
            answers.update({path: shorten(said.get(file, "no answer"), self.root) for path, file in mine.items()})
        return answers
