"""Log directories and the metadata log."""

from __future__ import annotations

from change import Change, Files, Step
from login import INITIAL

from changes.states import (
    CREATE_LATE,
    DATA,
    NEW,
    OLD,
    READ_LATE,
    cluster,
    count_partitions,
    dynamic,
    formats,
    reassign,
    single,
    triple,
)
from changes.voters import FINALIZE, JOINING, KRAFT_VERSION, VOTERS

OTHER = "/var/lib/kafka/other"
METADATA = "/var/lib/kafka/metadata"
LOG = "__cluster_metadata-0"


def dirs(*log_dirs: str, metadata: str | None = None) -> Files:
    return single({"log.dirs": ",".join(log_dirs), "metadata.log.dir": metadata})


def pages_followed(name: str, release: str, is_dynamic: bool) -> Change:
    """The procedures on the pages of KL952, KL954 and KL953, one after the other."""
    quorum = dynamic(1, 2, 3) if is_dynamic else {}

    def nodes(log_dirs: str, metadata: str | None = None) -> Files:
        return cluster(quorum, {"log.dirs": log_dirs, "metadata.log.dir": metadata}, both=(1,), controllers=(2, 3))

    second = "/var/lib/kafka/second"
    both = nodes(f"{OTHER},{second}")
    into_empty = 'mkdir other && test -z "$(ls -A other)" && cp -av data/. other'
    copy = f"for node in kafka-a kafka-b kafka-c; do (cd ../$node/data && {into_empty}); done"
    return Change(
        name,
        "Three voters copy their directory, get a second one, and leave the first to the metadata log.",
        release,
        formats(nodes(DATA), INITIAL.strip()) if is_dynamic else nodes(DATA),
        [
            Step(nodes(OTHER), "all", (copy,)),
            Step(formats(both, JOINING) if is_dynamic else formats(both), "all"),
            Step(both, "none", reassign([1], second)),
            Step(nodes(second, metadata=OTHER), "all", show=VOTERS),
        ],
    )


def appended_in_rolls() -> Change:
    two = formats(triple({"log.dirs": f"{DATA},{OTHER}"}))
    three = formats(triple({"log.dirs": f"{DATA},{OTHER},/var/lib/kafka/third"}), JOINING)
    return Change(
        "log-dir-appended-in-rolls",
        "One voter at a time stops, formats a new directory and starts, before and after the upgrade is finalized.",
        NEW,
        triple(),
        [
            Step(two, "rolling"),
            Step(two, "none", (FINALIZE,), show=KRAFT_VERSION),
            Step(three, "rolling", show=VOTERS),
        ],
    )


def emptied_twice(name: str, old: str, kept: str, last: Files) -> Change:
    """How the pages of KL952 and KL953 take a directory out of log.dirs, if a topic is created meanwhile."""
    both = dirs(DATA, OTHER)
    return Change(
        name,
        "A new topic lands in the emptied directory. The check after the stop finds it, so it is moved too.",
        NEW,
        both,
        [
            Step(both, "none", (*reassign([1], kept), *CREATE_LATE)),
            Step(both, "all", (count_partitions(old),), show="cat left"),
            Step(both, "none", reassign([1], kept, topic="late")),
            Step(last, "all", (count_partitions(old),), show=f"cat left; {READ_LATE}"),
        ],
    )


# Apache's image ignores the error about storage that is formatted already.
TOLERANT = "|| true"

CASES = [
    Change("log-dirs-moved", "log.dirs names another directory.", NEW, dirs(DATA), [Step(dirs(OTHER), "all")]),
    Change(
        "log-dirs-moved-and-formatted",
        "log.dirs names another directory, which the format step formats.",
        NEW,
        formats(dirs(DATA)),
        [Step(formats(dirs(OTHER)), "all")],
    ),
    Change(
        "log-dirs-moved-with-files",
        "The node is stopped, its directory is moved, and log.dirs names the new place.",
        NEW,
        formats(dirs(DATA)),
        [Step(formats(dirs(OTHER)), "all", (f"mv {DATA} {OTHER}",))],
    ),
    Change(
        "log-dirs-reordered",
        "Two log directories change places, and there is no metadata.log.dir.",
        NEW,
        dirs(DATA, OTHER),
        [Step(dirs(OTHER, DATA), "all")],
    ),
    Change(
        "log-dirs-reordered-with-metadata-log-dir",
        "Two log directories change places, and metadata.log.dir names the one that was first.",
        NEW,
        dirs(DATA, OTHER),
        [Step(dirs(OTHER, DATA, metadata=DATA), "all")],
    ),
    Change(
        "log-dirs-set-to-parent",
        "log.dirs names the parent of the old directory, as when Apache's image gets the volume of Bitnami's.",
        OLD,
        formats(dirs(DATA)),
        [Step(formats(dirs("/var/lib/kafka")), "all")],
    ),
    Change(
        "metadata-log-dir-set",
        "metadata.log.dir is set to a new directory, which the format step formats.",
        NEW,
        formats(dirs(DATA)),
        [Step(formats(dirs(DATA, metadata=METADATA)), "all")],
    ),
    Change(
        "metadata-log-dir-set-with-files",
        "The node is stopped, its metadata log is moved to a new directory, and the format step formats that.",
        NEW,
        formats(dirs(DATA)),
        [
            Step(
                formats(dirs(DATA, metadata=METADATA)),
                "all",
                (f"mkdir {METADATA}", f"mv {DATA}/{LOG} {METADATA}/"),
            )
        ],
    ),
    Change(
        "metadata-log-dir-moved",
        "metadata.log.dir of the only controller names another directory, which the format step formats.",
        NEW,
        formats(dirs(DATA, metadata=METADATA)),
        [Step(formats(dirs(DATA, metadata=OTHER)), "all")],
    ),
    Change(
        "metadata-log-dir-moved-with-files",
        "The node is stopped, its metadata directory is moved, and metadata.log.dir names the new place.",
        NEW,
        formats(dirs(DATA, metadata=METADATA)),
        [Step(formats(dirs(DATA, metadata=OTHER)), "all", (f"mv {METADATA} {OTHER}",))],
    ),
    Change(
        "log-dir-dropped",
        "The second log directory is dropped while it has the only replica of a partition.",
        NEW,
        dirs(DATA, OTHER),
        [Step(dirs(DATA), "all")],
    ),
    Change(
        "log-dir-dropped-on-3",
        "The second log directory is dropped while it has the only replica of a partition.",
        OLD,
        dirs(DATA, OTHER),
        [Step(dirs(DATA), "all")],
    ),
    Change(
        "log-dir-emptied-and-dropped",
        "All partitions are reassigned to the first log directory before the second is dropped.",
        NEW,
        dirs(DATA, OTHER),
        [Step(dirs(DATA, OTHER), "none", reassign([1], DATA)), Step(dirs(DATA), "all")],
    ),
    Change(
        "log-dir-appended",
        "A log directory is appended; the format step lacks --ignore-formatted, and its failure is ignored.",
        NEW,
        formats(dirs(DATA), TOLERANT),
        [Step(formats(dirs(DATA, OTHER), TOLERANT), "all")],
    ),
    Change(
        "log-dir-appended-and-formatted",
        "A log directory is appended, and the format step has --ignore-formatted.",
        NEW,
        formats(dirs(DATA)),
        [Step(formats(dirs(DATA, OTHER)), "all")],
    ),
    appended_in_rolls(),
    pages_followed("directories-of-static-voters", NEW, is_dynamic=False),
    pages_followed("directories-of-dynamic-voters", OLD, is_dynamic=True),
    emptied_twice("late-topic-in-dropped-directory", OTHER, DATA, dirs(DATA)),
    emptied_twice("late-topic-beside-metadata-log", DATA, OTHER, dirs(OTHER, metadata=DATA)),
]
