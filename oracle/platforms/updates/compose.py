"""Asks Compose, which recreates a container if the hash of its service differs. That needs no engine."""

import os
import pathlib
import subprocess
import tempfile

from .recording import Json, unpack


def judge(before: str, after: str) -> Json:
    # The hash covers the paths of mounts, so both revisions need the same folder.
    with tempfile.TemporaryDirectory() as folder:
        old, new = hashes(before, folder), hashes(after, folder)
    if new.returncode:
        return {"refused": new.stderr.replace(folder, ".").strip()[:160]}
    if old.returncode:
        raise RuntimeError(f"the earlier files are refused: {old.stderr}")

    changed = set(new.stdout.splitlines()) - set(old.stdout.splitlines())
    return {"replaced": sorted(line.split()[0] for line in changed if line.startswith("kafka"))}


def hashes(revision: str, folder: str) -> subprocess.CompletedProcess[str]:
    unpack(revision, pathlib.Path(folder))
    variables = {"PATH": os.environ["PATH"], "HOME": folder, "DOCKER_HOST": f"unix://{folder}/missing.sock"}
    command = ["docker-compose", "config", "--hash", "*"]
    return subprocess.run(command, check=False, cwd=folder, env=variables, capture_output=True, text=True)
