"""Gives the Windows program paths as Windows and its editors write them. Runs on Windows, or with Wine.

Each test works at the top of a new repository, in which `k` is a copy of examples/three-hosts.
"""

from __future__ import annotations

import argparse
import json
import shutil
import subprocess
import sys
import tempfile
import threading
import unittest
from pathlib import Path
from typing import IO, Any

EXAMPLE = Path(__file__).resolve().parents[2] / "examples/three-hosts"
ERRORS = ["KL101", "KL130", "KL240"]
TIMEOUT = 60
POD = """apiVersion: v1
kind: Pod
metadata: {name: bus}
spec:
  containers:
    - name: kafka
      image: apache/kafka:4.1.0
      env:
        - {name: KAFKA_NODE_ID, value: one}
        - {name: KAFKA_PROCESS_ROLES, value: controller}
        - {name: KAFKA_CONTROLLER_QUORUM_VOTERS, value: "1@localhost:9093"}
        - {name: KAFKA_CONTROLLER_LISTENER_NAMES, value: CONTROLLER}
        - {name: KAFKA_LISTENERS, value: "CONTROLLER://:9093"}
"""

parser = argparse.ArgumentParser(description=__doc__)
parser.add_argument("--folder", required=True, help="where the tests may write")
parser.add_argument("--name", required=True, help=r"that folder for the program, such as C:\trial")
parser.add_argument("--share", required=True, help=r"that folder as a share, such as \\box\share")
parser.add_argument("--without", action="append", default=[], choices=["git", "kustomize"], help="skips its tests")
parser.add_argument("program", nargs="+")
ARGUMENTS = parser.parse_args()


def slashes(path: str) -> str:
    return path.replace("\\", "/")


def send(stream: IO[bytes], **message: Any) -> None:
    body = json.dumps({"jsonrpc": "2.0", **message}).encode()
    stream.write(b"Content-Length: %d\r\n\r\n%s" % (len(body), body))
    stream.flush()


def receive(stream: IO[bytes]) -> Any:
    length = int(stream.readline().split()[1])
    stream.readline()
    return json.loads(stream.read(length))


class Paths(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = Path(tempfile.mkdtemp(dir=ARGUMENTS.folder))
        self.addCleanup(shutil.rmtree, self.folder, ignore_errors=True)
        (self.folder / ".git").mkdir()
        shutil.copytree(EXAMPLE, self.folder / "k")
        self.top = rf"{ARGUMENTS.name}\{self.folder.name}"
        self.share = rf"{ARGUMENTS.share}\{self.folder.name}"
        self.host3 = self.read("k/host3/compose.yml")

    def read(self, name: str) -> str:
        return (self.folder / name).read_text(encoding="utf-8")

    def write(self, name: str, text: str) -> None:
        (self.folder / name).parent.mkdir(parents=True, exist_ok=True)
        (self.folder / name).write_bytes(text.encode())

    def needs(self, tool: str) -> None:
        if tool in ARGUMENTS.without:
            self.skipTest(f"needs {tool}.exe")

    def commit(self, *paths: str) -> None:
        """Commits `paths` as git on Windows does: with CRLF on the disk, and LF in the commit."""
        self.needs("git")
        for file in self.folder.glob("k/*/compose.yml"):
            file.write_bytes(file.read_text(encoding="utf-8").replace("\n", "\r\n").encode())

        settings = {"core.autocrlf": "true", "user.name": "test", "user.email": "test@example.com"}
        commands = [["config", name, value] for name, value in settings.items()]
        for words in [["init"], *commands, ["add", *paths], ["commit", "--message=start"]]:
            subprocess.run(["git", *words], cwd=self.folder, capture_output=True, check=True)

    def kraftlint(self, *words: str, stdin: str = "") -> str:
        # Wine's server would keep a pipe open for seconds.
        with tempfile.TemporaryFile() as errors:
            ran = subprocess.run(
                [*ARGUMENTS.program, *words],
                cwd=self.folder,
                input=stdin.encode(),
                stdout=subprocess.PIPE,
                stderr=errors,
                timeout=TIMEOUT,
                check=False,
            )
            errors.seek(0)
            self.assertIn(ran.returncode, (0, 1), errors.read())
        return ran.stdout.decode()

    def check(self, *words: str, stdin: str = "") -> tuple[int, list[str]]:
        """The number of nodes, and the codes of all findings."""
        report = json.loads(self.kraftlint("--format", "json", *words, stdin=stdin))
        return report["summary"]["nodes"], sorted(finding["code"] for finding in report["diagnostics"])

    def spellings(self) -> list[str]:
        whole = rf"{self.top}\k"
        return [".\\k\\", "K", whole, whole.swapcase(), slashes(whole), whole[2:], f"{whole[:2]}k", rf"\\?\{whole}"]

    def published(self, folders: list[str], opened: str | None = None) -> dict[str, list[str]]:
        """The codes that the language server sends for each URI, once it has `opened` host3 with the right id."""
        pipe = subprocess.PIPE
        with subprocess.Popen([*ARGUMENTS.program, "lsp"], cwd=ARGUMENTS.folder, stdin=pipe, stdout=pipe) as server:
            assert server.stdin and server.stdout
            watchdog = threading.Timer(TIMEOUT, server.kill)
            watchdog.start()
            self.addCleanup(watchdog.cancel)

            workspace = [{"uri": uri, "name": "kafka"} for uri in folders]
            send(server.stdin, id=1, method="initialize", params={"capabilities": {}, "workspaceFolders": workspace})
            send(server.stdin, method="initialized", params={})
            document = {"uri": opened or f"{folders[0]}/none.yml", "languageId": "yaml", "version": 1}
            if opened:
                text = self.host3.replace("NODE_ID: 2", "NODE_ID: 3")
                send(server.stdin, method="textDocument/didOpen", params={"textDocument": {**document, "text": text}})
            # It checks before it answers.
            place = {"textDocument": document, "position": {"line": 0, "character": 0}}
            send(server.stdin, id=2, method="textDocument/hover", params=place)

            codes = {}
            while (message := receive(server.stdout)).get("id") != 2:
                if message.get("method") == "textDocument/publishDiagnostics":
                    codes[message["params"]["uri"]] = sorted(one["code"] for one in message["params"]["diagnostics"])
            send(server.stdin, id=3, method="shutdown")
            send(server.stdin, method="exit")
            server.communicate()
        return {uri: found for uri, found in codes.items() if found}

    def test_a_baseline_fits_each_spelling(self) -> None:
        self.kraftlint("baseline", "create", "--baseline", "a.json", "k")
        self.kraftlint("baseline", "create", "--baseline", "b.json", rf"{self.top}\k")
        self.assertEqual(self.read("a.json"), self.read("b.json"))
        for path in self.spellings():
            self.assertEqual(self.check("--baseline", "a.json", path), (3, []), path)

    def test_fix_leaves_excluded_files_alone(self) -> None:
        for pattern in [".\\k\\host3\\", r"k\host3", r"K\Host3", rf"{self.top}\k\host3".swapcase()]:
            self.assertEqual(self.check("--fix", "--unsafe-fixes", "--exclude", pattern)[0], 2, pattern)
        self.write("kraftlint.toml", 'exclude = ["k/host3"]')
        for path in [*self.spellings(), rf"{self.share}\k"]:
            self.assertEqual(self.check("--fix", "--unsafe-fixes", path)[0], 2, path)
        self.assertEqual(self.read("k/host3/compose.yml"), self.host3)

    def test_paths_in_the_settings(self) -> None:
        project = "[[project]]\nfiles = ['k\\host1\\compose.yml']"
        self.write("kraftlint.toml", f'[per-path-ignores]\n"k/host2" = ["KL240"]\n{project}')
        self.assertEqual(self.check(rf"{self.top}\k"), (3, ERRORS[:2]))

    def test_no_file_is_read_twice(self) -> None:
        self.assertEqual(self.check("k", rf"{self.top}\k"), (3, ERRORS))
        name = rf"{self.top}\k\host3\compose.yml"
        self.assertEqual(self.check("--stdin-filename", name, "k", stdin=self.host3), (3, ERRORS))

    def test_absolute_paths_in_files(self) -> None:
        self.write("a.env", "KAFKA_NODE_ID=3\n")
        self.write("b.toml", 'ignore = ["KL240"]')
        for top in [self.top, slashes(self.top)]:
            text = self.host3.replace("environment:", f"env_file: {top}/a.env\n    environment:")
            self.write("k/host3/compose.yml", text.replace("KAFKA_NODE_ID: 2", ""))
            self.write("k/kraftlint.toml", f"extend = '{top}/b.toml'")
            self.assertEqual(self.check("k"), (3, ["KL130"]))

    def test_a_path_in_a_container_has_no_drive(self) -> None:
        text = self.host3.replace("data:/", "d:/").replace("  data:", "  d:")
        self.write("k/host3/compose.yml", text)
        self.assertIn("Compose treats d: as a Windows drive letter", self.kraftlint("--format", "concise", "k"))

    def test_sarif_has_uris(self) -> None:
        uri = f'"file:///{slashes(self.top)}/k/host3/compose.yml"'
        self.assertIn(uri, self.kraftlint("--format", "sarif", rf"{self.top}\k"))

    def test_gitlab_has_paths_in_the_repository(self) -> None:
        for paths in [[], [rf"{self.top}\k"]]:
            self.assertIn('"k/host3/compose.yml"', self.kraftlint("--format", "gitlab", *paths))

    def test_config_and_init(self) -> None:
        self.write("k/a.toml", 'extend = "b.toml"\n[[cluster]]\npaths = ["host1", "host2", "host3"]')
        self.write("k/b.toml", 'ignore = ["KL240"]')
        self.assertEqual(self.check("--config", r"k\a.toml", "k"), (3, ERRORS[:2]))
        self.kraftlint("init", "k\\")
        self.assertIn('"host1', self.read("k/kraftlint.toml"))

    def test_shares(self) -> None:
        for path in [rf"{self.share}\k", rf"\\?\UNC{self.share[1:]}\k"]:
            self.assertEqual(self.check(path), (3, ERRORS), path)

    def test_wildcards(self) -> None:
        for path in [r"k\host*", rf"{self.top}\k\HOST?\*.yml"]:
            self.assertEqual(self.check(path), (3, ERRORS), path)

    def test_since_a_revision(self) -> None:
        self.commit("k")
        self.assertEqual(json.loads(self.kraftlint("changes", "--format", "json"))["verdict"], "nothing")
        self.write("k/host3/compose.yml", self.host3.replace("NODE_ID: 2", "NODE_ID: 3").replace("\n", "\r\n"))
        for path in self.spellings():
            self.assertEqual(self.check("--since", "HEAD", path), (3, ["KL975"]), path)

    def test_only_tracked_files(self) -> None:
        self.commit("k/host1", "k/host2")
        for path in self.spellings():
            self.assertEqual(self.check("--tracked", path)[0], 2, path)

    def rendered(self, resources: str) -> str:
        """The findings for an overlay with these `resources`."""
        self.needs("kustomize")
        self.write("o/base/pod.yaml", POD)
        self.write("o/base/kustomization.yaml", "resources: [pod.yaml]")
        self.write("o/prod/kustomization.yaml", f"namePrefix: a-\nresources: [{resources}]")
        return self.kraftlint("--render", "--format", "concise", "o")

    def test_an_overlay_leads_back_to_its_base(self) -> None:
        self.assertIn("o/base/pod.yaml:9:40: error", self.rendered("../base"))

    def test_an_error_of_kustomize_names_the_users_file(self) -> None:
        self.assertIn(r"'.\o\base\pod.yaml'", self.rendered("../base/pod.yaml"))

    def test_an_editor_with_two_folders(self) -> None:
        (self.folder / "first").mkdir()
        top = "file:///" + slashes(self.top).lower().replace(":", "%3A")
        found = self.published([f"{top}/first", f"{top}/k"])
        self.assertEqual(found.get(f"file:///{slashes(self.top)}/k/host2/compose.yml"), ["KL240"], found)

    def test_an_editor_with_two_spellings_of_the_drive(self) -> None:
        opened = "file:///" + slashes(self.top).lower().replace(":", "%3A") + "/k/host3/compose.yml"
        found = self.published([f"file:///{slashes(self.top)}"], opened)
        self.assertEqual((found.get(opened), len(found)), (["KL130"], 2), found)

    def test_an_editor_on_a_share(self) -> None:
        top = f"file:{slashes(self.share)}".lower()
        self.assertEqual(self.published([top]).get(f"{top}/k/host2/compose.yml"), ["KL240"])


unittest.main(argv=sys.argv[:1])
