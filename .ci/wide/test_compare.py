#!/usr/bin/env -S python3 -B
"""Runs `compare` with two stand-ins for kraftlint. Each checkout has a script that says what they do there."""

import json
import re
import subprocess
import tempfile
import unittest
from pathlib import Path

HERE = Path(__file__).resolve().parent

WORK = "python3 -c 'import time\nwhile time.process_time() < 0.3: pass'\n"


def finding(fingerprint: str, code: str, severity: str, line: int = 1) -> dict[str, object]:
    labels = [{"file": "compose.yml", "line": line}]
    return {"fingerprint": fingerprint, "code": code, "severity": severity, "labels": labels, "message": "wrong"}


def reports(*findings: dict[str, object]) -> str:
    return f"echo '{json.dumps({'diagnostics': findings})}'"


class Compare(unittest.TestCase):
    def setUp(self) -> None:
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)
        for side in ("old", "new"):
            (self.folder / side).write_text(f"#!/bin/sh\n. ./{side}.sh\n")
            (self.folder / side).chmod(0o755)

    def add(self, name: str, old: str, new: str) -> None:
        checkout = self.folder / "checkouts" / name
        checkout.mkdir(parents=True)
        (checkout / "old.sh").write_text(old)
        (checkout / "new.sh").write_text(new)

    def expect(self, code: int, *lines: str, timeout: str = "60") -> None:
        command = [str(HERE / "compare"), "./old", "./new", "checkouts", "--timeout", timeout]
        ran = subprocess.run(command, cwd=self.folder, capture_output=True, text=True, check=False)
        self.assertEqual(re.sub(r"\d+\.\d\d s", "… s", ran.stdout).splitlines(), list(lines), ran.stderr)
        self.assertEqual(ran.returncode, code)

    def test_another_line_or_message_is_not_a_difference(self) -> None:
        moved = finding("a", "KL101", "error", line=7) | {"message": "reworded"}
        self.add("shop", reports(finding("a", "KL101", "error")), reports(moved))
        self.expect(0, "Checkouts: 1. Differences: 0. Crashes and time-outs: 0.")

    def test_differences_are_listed_and_counted_by_rule(self) -> None:
        error = finding("a", "KL101", "error")
        self.add("bank", reports(), reports(error))
        self.add("shop", reports(error, finding("b", "KL501", "warning")), reports(finding("b", "KL501", "info")))
        self.expect(
            1,
            "came: bank/compose.yml:1: error[KL101] wrong",
            "went: shop/compose.yml:1: error[KL101] wrong",
            "changed severity: shop/compose.yml:1: warning -> info[KL501] wrong",
            "",
            "rule   came  went  changed severity",
            "KL101     1     1                 0",
            "KL501     0     0                 1",
            "",
            "Checkouts: 2. Differences: 3. Crashes and time-outs: 0.",
        )

    def test_a_crash_does_not_count_as_findings_that_went(self) -> None:
        self.add("bank", reports(finding("a", "KL101", "error")), "echo panicked >&2; exit 101")
        self.add("shop", "echo '{'", reports())
        self.expect(
            1,
            "failed: bank: the new build crashed with exit code 101: panicked",
            "failed: shop: the old build printed no valid report",
            "Checkouts: 2. Differences: 0. Crashes and time-outs: 2.",
        )

    def test_a_slow_build_is_stopped(self) -> None:
        self.add("shop", "exec sleep 60", "exec sleep 60")
        self.expect(
            1,
            "failed: shop: the old build timed out after 0.1 s",
            "failed: shop: the new build timed out after 0.1 s",
            "Checkouts: 1. Differences: 0. Crashes and time-outs: 2.",
            timeout="0.1",
        )

    def test_much_more_cpu_time_is_reported(self) -> None:
        self.add("shop", reports(), WORK + reports())
        self.expect(
            1,
            "slower: shop: … s -> … s of CPU time",
            "Checkouts: 1. Differences: 0. Crashes and time-outs: 0.",
            "Much slower: 1.",
        )

    def test_a_large_checkout_or_a_busy_machine_is_not_slower(self) -> None:
        self.add("large", WORK + reports(), WORK + reports())
        self.add("waits", reports(), "sleep 0.3\n" + reports())
        self.add("once", reports(), f"test -e ran || {WORK}touch ran\n{reports()}")
        self.expect(0, "Checkouts: 3. Differences: 0. Crashes and time-outs: 0.")

    def test_a_wrong_folder_does_not_pass(self) -> None:
        self.expect(2)

    def test_each_repository_is_listed_once_with_its_commit(self) -> None:
        lines = (HERE / "repositories.tsv").read_text(encoding="utf-8").splitlines()
        for line in lines:
            self.assertRegex(line, r"^[\w-]+/[\w.-]+\t[0-9a-f]{40}\t(ansible|compose|hosts|kubernetes)$")
        self.assertEqual(len({line.split()[0].lower() for line in lines}), len(lines))


if __name__ == "__main__":
    unittest.main()
