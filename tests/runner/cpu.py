"""Measures the CPU time of a suite, and how much the machine leaves unused."""
import itertools
import os
import time
from collections import deque
from contextlib import suppress
from pathlib import Path

PREFIX = "safekit-suite"
_numbers = itertools.count(1)


def own_cgroup(mounts: str, memberships: str) -> Path | None:
    """The directory of a process's cgroup, from its /proc files mountinfo and cgroup.

    A hierarchy with only cpuacct comes first, because neither SafeKit nor the tests look at it.
    """
    paths = {line.split(":")[1]: line.split(":", 2)[2] for line in memberships.splitlines()}
    for controller, wanted in (("cpuacct", "cgroup"), ("", "cgroup2")):
        for line in mounts.splitlines() if controller in paths else ():
            *_, kind, _, options = fields = line.split()
            root, top, own = fields[3], fields[4], Path(paths[controller])
            if kind == wanted and controller in ("", *options.split(",")):
                if own.is_relative_to(root):
                    return top / own.relative_to(root)
    return None


class Account:
    """A cgroup that counts the CPU time of a process and all its descendants, even of daemons."""

    def __init__(self, directory: Path) -> None:
        self._directory = directory

    @staticmethod
    def open() -> "Account | None":
        """None if this process cannot create cgroups."""
        with suppress(OSError):
            files = (Path("/proc/self", name).read_text() for name in ("mountinfo", "cgroup"))
            if parent := own_cgroup(*files):
                for group in parent.glob(f"{PREFIX}-*-*"):
                    if not Path("/proc", group.name.split("-")[2]).exists():
                        _remove(group)  # Its runner was killed.
                directory = parent / f"{PREFIX}-{os.getpid()}-{next(_numbers)}"
                directory.mkdir()
                return Account(directory)
        return None

    def join(self) -> None:
        """Moves the calling process into the cgroup."""
        with suppress(OSError):
            (self._directory / "cgroup.procs").write_text(str(os.getpid()))

    def close(self) -> float | None:
        """Removes the cgroup, and returns its CPU seconds unless nothing was counted."""
        seconds = 0.0
        with suppress(OSError):
            if (usage := self._directory / "cpuacct.usage").exists():
                seconds = int(usage.read_text()) / 1e9
            else:
                words = (self._directory / "cpu.stat").read_text().split()
                seconds = int(words[words.index("usage_usec") + 1]) / 1e6
            for survivor in (self._directory / "cgroup.procs").read_text().split():
                with suppress(ProcessLookupError):
                    (self._directory.parent / "cgroup.procs").write_text(survivor)
        _remove(self._directory)
        return seconds or None


def _remove(group: Path) -> None:
    """The kernel refuses to remove a cgroup that has processes. A later run tries again."""
    for directory, _, _ in os.walk(group, topdown=False):
        with suppress(OSError):
            os.rmdir(directory)


class IdleMeter:
    """How many of our CPUs were idle on average during the last seconds."""

    def __init__(self, seconds: float) -> None:
        self._seconds = seconds
        self._cpus = {f"cpu{number}" for number in os.sched_getaffinity(0)}
        self._samples: deque[tuple[float, float]] = deque()

    def read(self) -> float:
        """Call it regularly. It returns 0 until it has watched for long enough."""
        rows = (line.split() for line in Path("/proc/stat").read_text().splitlines())
        idle = sum(int(row[4]) for row in rows if row[0] in self._cpus) / os.sysconf("SC_CLK_TCK")
        now = time.monotonic()
        self._samples.append((now, idle))
        while len(self._samples) > 1 and self._samples[1][0] <= now - self._seconds:
            self._samples.popleft()
        then, idle_then = self._samples[0]
        return (idle - idle_then) / (now - then) if now - then >= self._seconds else 0
