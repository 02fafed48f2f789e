"""How long a busy machine kept processes waiting for a CPU."""

import contextlib
import pathlib
import threading
from collections.abc import Iterator
from typing import NamedTuple

# No thread needs more CPU seconds to start a node. One that retries without a pause needs all that it can get, and always waits.
USEFUL_WORK = 3


class Seconds(NamedTuple):
    running: float
    waiting: float


def threads(pids: list[int]) -> dict[pathlib.Path, Seconds]:
    seconds = {}
    for pid in pids:
        # A process or a thread may end at any time.
        with contextlib.suppress(FileNotFoundError, ProcessLookupError):
            for thread in pathlib.Path(f"/proc/{pid}/task").iterdir():
                with contextlib.suppress(FileNotFoundError, ProcessLookupError):
                    running, waiting, _ = (thread / "schedstat").read_text().split()
                    seconds[thread] = Seconds(int(running) / 1e9, int(waiting) / 1e9)
    return seconds


@contextlib.contextmanager
def measure(pids: list[int]) -> Iterator[dict[pathlib.Path, float]]:
    """Collects how long each thread waits during the block."""
    earlier = threads(pids)
    if not earlier:
        raise RuntimeError("this kernel does not say how long threads wait: /proc/PID/schedstat is missing")
    delays = dict.fromkeys(earlier, 0.0)
    done = threading.Event()

    def sample() -> None:
        while not done.wait(2):
            for thread, now in threads(pids).items():
                then = earlier.get(thread, Seconds(0, 0))
                useful_share = USEFUL_WORK / max(USEFUL_WORK, now.running - then.running)
                delays[thread] = (now.waiting - then.waiting) * useful_share

    sampler = threading.Thread(target=sample)
    sampler.start()
    try:
        yield delays
    finally:
        done.set()
        sampler.join()
