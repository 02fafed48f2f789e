"""Runs the programs in src/ with the jars of a Kafka release, which Maven downloads when they are first needed."""

import functools
import os
import pathlib
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Sequence

HERE = pathlib.Path(__file__).resolve().parent
TARGET = HERE / "target"
JAVA_OPTIONS = [
    "-Xmx1g",
    "-XX:+UseSerialGC",
    "-XX:TieredStopAtLevel=1",
    "-Dfile.encoding=UTF-8",
    "-Djava.security.manager=allow",
]


def run(command: list[str], failure: str, given: str = "") -> str:
    """The output of a command that reads `given`. If it fails, this program ends with `failure` and the reason."""
    if not shutil.which(command[0]):
        sys.exit(f"{failure}: `{command[0]}` is not installed.")

    with tempfile.TemporaryDirectory() as folder:
        done = subprocess.run(command, cwd=folder, input=given, capture_output=True, encoding="utf-8", check=False)
    if done.returncode != 0:
        # Maven prints its errors to standard output, and only the first one says what is wrong.
        of_maven = [line for line in done.stdout.splitlines() if "[ERROR]" in line]
        sys.exit(f"{failure}:\n{of_maven[0] if of_maven else done.stderr[-2000:]}")
    return done.stdout


@functools.cache
def programs() -> pathlib.Path:
    """Compiles the programs, and returns their folder."""
    classes = TARGET / "classes"
    sources = [str(source) for source in HERE.glob("src/main/java/oracle/*.java")]
    command = ["javac", "-encoding", "UTF-8", "--release", "17", "-d", str(classes), *sources]
    run(command, "Cannot compile the oracle")
    return classes


def class_path(release: str) -> str:
    saved = TARGET / f"{release}.classpath"
    if saved.exists() and all(os.path.exists(jar) for jar in saved.read_text().split(os.pathsep)):
        return saved.read_text()

    # Without -U, Maven remembers for a day that a release was not there yet.
    maven = ["mvn", "-q", "-B", "-U", "-f", str(HERE / "pom.xml"), "dependency:build-classpath"]
    options = [f"-Dkafka.version={release}", "-Dmdep.includeScope=runtime", f"-Dmdep.outputFile={saved}"]
    run(maven + options, f"Cannot download Kafka {release}")
    return saved.read_text()


def lines(text: str) -> list[str]:
    """Unlike `splitlines`, this does not split at other control characters, which values may contain."""
    return text.removesuffix("\n").split("\n") if text else []


def printed(release: str, program: str, *arguments: str, options: Sequence[str] = (), given: str = "") -> list[str]:
    """The lines that a program prints."""
    path = os.pathsep.join([class_path(release), str(programs())])
    command = ["java", *JAVA_OPTIONS, *options, "-cp", path, f"oracle.{program}", *arguments]
    return lines(run(command, f"{program}.java fails with Kafka {release}", given))


def written(release: str, program: str, *arguments: str, options: Sequence[str] = ()) -> list[str]:
    """The lines that a program writes to the file in its last argument."""
    with tempfile.TemporaryDirectory() as folder:
        output = pathlib.Path(folder, "output")
        printed(release, program, *arguments, str(output), options=options)
        return lines(output.read_text(encoding="utf-8"))
