"""Starts the cluster of a case on loopback addresses, uses it as its clients do, and says what happened."""

import pathlib
import re
import time
import urllib.error
import urllib.request

from case import ANYONE, CLUSTER_ID, Case, Outcome, properties
from logs import last_line, shorten, telling
from machines import INSTALLED, SERVER, SERVERS, START, STEP, Machines

WORKERS = {
    "connect-distributed.properties": "org.apache.kafka.connect.cli.ConnectDistributed",
    "connect-standalone.properties": "org.apache.kafka.connect.cli.ConnectStandalone",
}
NOBODY = "no broker runs"


class Boot(Machines):
    """One cluster, and the clients of all cases that have this cluster."""

    def __init__(self, cases: list[Case], release: str) -> None:
        super().__init__(f"{cases[0].name}-{release}", release)
        self.cases = cases
        # The machines that were switched off.
        self.off: set[str] = set()

    def release_of(self, machine: str) -> str:
        """The release that a script of the machine names in a path, or else that of this boot."""
        named = INSTALLED.search(self.cases[0].files.get(f"{machine}/format.sh", ""))
        return named.group(1) if named else self.release

    def shell(self, script: pathlib.Path) -> str:
        """Runs a script of a case. Returns `works`, or the error."""
        status, output = self.execute(script, 3 * STEP)
        if status is None:
            return shorten(telling(output) or "no answer", self.root)
        # Some tools end with 0 in spite of an error.
        if status == 0 and not re.search(r"ERROR|Exception", output):
            return "works"
        return shorten(telling(output) or last_line(output), self.root)

    def format(self) -> dict[str, str]:
        """Formats the storage with the scripts of the case, or as most people do. Returns what was refused."""
        refused = {}
        for path in self.servers():
            folder = (self.root / path).parent
            script = folder / "format.sh"
            if not script.exists():
                script.write_text(f"kafka-storage.sh format -t {CLUSTER_ID} -c {pathlib.Path(path).name}\n")
            answer = self.shell(script)
            if answer != "works":
                refused[str(script.relative_to(self.root))] = answer
        return refused

    def servers(self) -> list[str]:
        return [path for path in self.cases[0].servers() if path.split("/")[-1] in SERVERS]

    def state(self, path: str) -> str:
        return "switched off" if path.split("/")[0] in self.off else super().state(path)

    def everything(self) -> str:
        """What a client without any settings can do."""
        brokers = [path for path in self.servers() if self.state(path) == "runs" and "broker" in self.roles(path)]
        if not brokers:
            return NOBODY
        path = "app/everything.properties"
        file = self.write(path, f"bootstrap.servers={self.cases[0].bootstrap()}\n")
        return self.use({path: file})[path]

    def roles(self, path: str) -> str:
        match = re.search(r"^process\.roles=(.*)", self.cases[0].files[path], re.MULTILINE)
        return match.group(1) if match else ""

    def work(self, path: str) -> str:
        """Starts a Connect worker. Returns `works` once it says that it is healthy, or what stopped it."""
        self.start(path, WORKERS[path.split("/")[-1]])
        end = time.monotonic() + 2 * START
        while time.monotonic() < end and self.running[path].poll() is None:
            time.sleep(0.5)
            try:
                with urllib.request.urlopen(f"http://{self.address(path.split('/')[0])}:8083/health", timeout=STEP):
                    return "works"
            except OSError, urllib.error.URLError:
                continue
        return shorten(telling(self.log(path)) or "no answer", self.root)

    def mirror(self, path: str) -> str:
        """Starts MirrorMaker. Returns `works` if the other cluster gets the records."""
        self.start(path, "org.apache.kafka.connect.mirror.MirrorMaker")
        source = re.findall(r"^clusters=(\w+)", (self.root / path).read_text(), re.MULTILINE)[0]
        reader = f"{path.split('/')[0]}/consumer.properties"
        # Otherwise this client would create the topic itself.
        wanted = {"topic": f"{source}.orders", "allow.auto.create.topics": "false", "metadata.max.age.ms": 1000}
        file = self.write(reader, properties({"bootstrap.servers": "kafka-b:9092", **wanted}))
        answer = self.use({reader: file}, 9 * STEP)[reader]
        return answer if answer == "works" else shorten(telling(self.log(path)) or answer, self.root)

    def run(self) -> dict[str, Outcome]:
        """What happened, for each case."""
        try:
            self.prepare()
            for path, text in self.cases[0].servers().items():
                self.write(path, text)
            refused = self.format()
            for path in self.servers():
                self.start(path, SERVER)
            self.wait_for(self.servers(), START)
            everyone = self.everything()
            for machine in self.cases[0].stopped:
                self.stop(next(path for path in self.servers() if path.startswith(machine)))
                self.off.add(machine)
                time.sleep(STEP)
                everyone = self.everything()
            answers = self.clients() if everyone != NOBODY else {}
            outcomes = {}
            for case in self.cases:
                nodes = {path.split("/")[0]: self.state(path) for path in self.servers()}
                mine = {ANYONE: everyone, **refused, **answers.get(case.name, {})}
                outcomes[case.name] = Outcome(nodes, mine, self.telling())
            return outcomes
        finally:
            for path in self.running:
                self.stop(path)

    def clients(self) -> dict[str, dict[str, str]]:
        """Runs the clients of all cases. The ones in Java share a process, the others run one after the other."""
        files = {}
        answers: dict[str, dict[str, str]] = {case.name: {} for case in self.cases}
        for case in self.cases:
            written = {path: self.write(self.place(case, path), text) for path, text in case.clients().items()}
            for path, file in written.items():
                here, name = self.place(case, path), file.name
                if name.endswith(".sh"):
                    answers[case.name][path] = self.shell(file)
                elif name in WORKERS:
                    answers[case.name][path] = self.work(here)
                    self.stop(here)
                elif name == "connect-mirror-maker.properties":
                    answers[case.name][path] = self.mirror(here)
                    self.stop(here)
                elif not case.has_program():
                    files[here] = file
        for here, answer in self.use(files).items() if files else ():
            machine, name, file_name = here.split("/", 2)
            answers[name][f"{machine}/{file_name}"] = answer
        return answers

    @staticmethod
    def place(case: Case, path: str) -> str:
        """Each case has a folder of its own on the machine."""
        machine, name = path.split("/", 1)
        return f"{machine}/{case.name}/{name}"

    def telling(self) -> str:
        """The line of the servers' logs that says most. A server that ended comes first."""
        for path in sorted(self.servers(), key=lambda path: self.state(path) == "runs"):
            line = telling(self.log(path))
            if line:
                return f"{path.split('/')[0]}: {shorten(line, self.root)}"
        return ""
