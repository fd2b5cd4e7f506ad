"""The last runs of each suite on this machine. All checkouts share them."""
import json
import os
import statistics
import sys
from dataclasses import asdict, dataclass
from pathlib import Path

from .catalog import Suite

KEPT_RUNS = 20
RECENT_RUNS = 5


@dataclass(frozen=True)
class Run:
    ended: float
    status: str
    commit: str = ""
    seconds: float = 0
    cpu_seconds: float | None = None


class History:
    def __init__(self, directory: Path) -> None:
        self.directory = directory
        self._runs: dict[str, list[Run]] = {}

    @staticmethod
    def of_machine() -> "History":
        return History(Path(os.environ.get("TEST_HISTORY") or "/var/cache/safekit-tests"))

    def runs(self, suite: Suite) -> list[Run]:
        """The oldest comes first."""
        if suite.selector not in self._runs:
            self._runs[suite.selector] = self._read(suite)
        return self._runs[suite.selector]

    def add(self, suite: Suite, run: Run) -> None:
        runs = self._runs[suite.selector] = [*self._read(suite), run][-KEPT_RUNS:]
        file = self._file(suite)
        draft = file.with_suffix(f".{os.getpid()}")
        try:
            file.parent.mkdir(parents=True, exist_ok=True)
            draft.write_text(json.dumps([asdict(each) for each in runs], indent=1))
            draft.replace(file)
        except OSError as error:
            print(f"tests/run: cannot record {suite.name}: {error}", file=sys.stderr)

    def seconds(self, suite: Suite) -> float:
        """The usual duration, or the catalog's estimate."""
        return statistics.median([run.seconds for run in self._passes(suite)] or [suite.seconds])

    def is_timed(self, suite: Suite) -> bool:
        return bool(self._passes(suite))

    def cpu_seconds(self, suite: Suite) -> float | None:
        counted = [run.cpu_seconds for run in self._passes(suite) if run.cpu_seconds]
        return statistics.median(counted) if counted else None

    def load(self, suite: Suite) -> float | None:
        """How many CPUs the suite keeps busy. None if that is unknown, or it has failed recently.

        The highest value counts, because a suite that has to wait for the CPU shows a lower one.
        """
        if any(run.status == "failed" for run in self.runs(suite)[-RECENT_RUNS:]):
            return None
        passes = self._passes(suite)
        loads = [run.cpu_seconds / max(run.seconds, 1) for run in passes if run.cpu_seconds]
        return max(loads, default=None)

    def _passes(self, suite: Suite) -> list[Run]:
        """A failure ends a suite early or late, so its duration says nothing."""
        return [run for run in self.runs(suite) if run.status == "passed"][-RECENT_RUNS:]

    def _file(self, suite: Suite) -> Path:
        return self.directory / f"{suite.file_name}.json"

    def _read(self, suite: Suite) -> list[Run]:
        try:
            return [Run(**each) for each in json.loads(self._file(suite).read_text())]
        except (OSError, ValueError, TypeError):
            return []  # Missing, or damaged by a power loss.
