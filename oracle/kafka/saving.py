"""Replaces several files that only make sense together."""

import pathlib
import signal
import sys


def save(files: dict[pathlib.Path, str]) -> None:
    """Writes all files, or none if the disk is full or the user interrupts."""
    drafts = {}
    signals = signal.pthread_sigmask(signal.SIG_BLOCK, {signal.SIGINT, signal.SIGTERM, signal.SIGHUP})
    try:
        for path, text in files.items():
            draft = path.with_name(f"{path.name}.new")
            with draft.open("wb") as file:
                drafts[path] = draft
                file.write(text.encode())

        for path, draft in drafts.items():
            draft.replace(path)
    except OSError as error:
        sys.exit(f"Cannot save the results: {error}")
    finally:
        for draft in drafts.values():
            draft.unlink(missing_ok=True)
        signal.pthread_sigmask(signal.SIG_SETMASK, signals)
