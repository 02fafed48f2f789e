"""Runs the deploy command of a project. Its PATH has nothing that could reach an engine or a cluster."""

import os
import pathlib
import shlex
import shutil
import subprocess
import sys
import tempfile

from updates.recording import unpack

HERE = pathlib.Path(__file__).resolve().parent
COMMANDS = {"compose": "bash scripts/deploy.sh", "overlay": "make deploy", "chart": "bash scripts/deploy.sh"}
PROJECTS = {name: (HERE / f"{name}.txt").read_text() for name in COMMANDS}


class Refused(Exception):
    """The command has failed before it deployed anything."""


def given(name: str, revision: str) -> str:
    """What the nodes get."""
    with tempfile.TemporaryDirectory() as folder:
        tools, notes, repository = (pathlib.Path(folder, part) for part in ("bin", "given", "shop"))
        unpack(revision, repository)
        install(tools)
        notes.touch()

        variables = {"PATH": str(tools), "REAL_PATH": os.environ["PATH"], "GIVEN": str(notes), "HOME": folder}
        variables["DOCKER_HOST"] = f"unix://{folder}/missing.sock"
        command = COMMANDS[name].split()
        done = subprocess.run(command, check=False, cwd=repository, env=variables, capture_output=True, text=True)
        if done.returncode and not notes.read_text():
            raise Refused(done.stderr.replace(folder, "."))
        return notes.read_text().replace(folder, ".")


def install(tools: pathlib.Path) -> None:
    tools.mkdir()
    for name in "bash", "dirname", "echo", "make":
        (tools / name).symlink_to(shutil.which(name) or sys.exit(f"{name} is not in PATH"))
    for name in "docker", "kubectl", "helm":
        shim = shlex.join([sys.executable, str(HERE / "shim.py"), name])
        (tools / name).write_text(f'#!/bin/sh\nexec {shim} "$@"\n')
        (tools / name).chmod(0o755)


def judge(name: str, revision: str, usual: str) -> str:
    try:
        return "same" if given(name, revision) == usual else "different"
    except Refused:
        return "refused"
