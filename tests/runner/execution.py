"""Runs the prerequisites one at a time, and then the suites side by side."""
import os
import shlex
import signal
import subprocess
import time
from dataclasses import dataclass
from pathlib import Path

from . import commands, report, results
from .catalog import Catalog, Suite
from .results import RESULTS, Result

POLL_SECONDS = 0.1
CLEANUP_SECONDS = 120


class Job:
    """A command with its own process group and log."""

    def __init__(self, command: list[str], log: Path, **variables: str) -> None:
        self.log = log
        self._started = time.monotonic()
        self._stopped_at: float | None = None
        log.parent.mkdir(parents=True, exist_ok=True)
        with log.open("w") as output:
            print("$", shlex.join(command), file=output, flush=True)
            self._process = subprocess.Popen(
                command,
                env=commands.environment(**variables),
                stdin=subprocess.DEVNULL,
                stdout=output,
                stderr=output,
                start_new_session=True,
            )

    @property
    def seconds(self) -> float:
        return time.monotonic() - self._started

    @property
    def was_stopped(self) -> bool:
        return self._stopped_at is not None

    def stop(self) -> None:
        if not self.was_stopped:
            self._stopped_at = self.seconds
            self._signal(signal.SIGTERM)

    def exit_code(self) -> int | None:
        """None while the job runs. After a stop, all its processes get time to remove hosts."""
        code = self._process.poll()
        if self._stopped_at is None or not self._signal(0):
            return code
        if self.seconds < self._stopped_at + CLEANUP_SECONDS:
            return None
        self._signal(signal.SIGKILL)
        return -signal.SIGKILL

    def _signal(self, number: int) -> bool:
        """Returns whether the group still has a process."""
        try:
            os.killpg(self._process.pid, number)
        except ProcessLookupError:
            return False
        return True


@dataclass
class Execution:
    catalog: Catalog
    slots: int
    deadline: float
    properties: list[str]
    commit: str
    interrupted: bool = False

    def interrupt(self, *_: object) -> None:
        self.interrupted = True

    def run(self, suites: list[Suite]) -> None:
        """Stores the result of each suite, unless an interruption or the deadline prevents it."""
        # Wide suites go first, because narrow ones would take each slot that becomes free.
        waiting = sorted(self._prepare(suites), key=lambda suite: (-suite.slots, -suite.seconds))
        total = len(waiting)
        running: dict[Suite, Job] = {}
        try:
            while waiting or running:
                waiting = [suite for suite in waiting if self._has_time(suite.seconds)]
                for suite in list(waiting):
                    if not running or sum(s.slots for s in (*running, suite)) <= self.slots:
                        waiting.remove(suite)
                        running[suite] = self._start(suite)
                time.sleep(POLL_SECONDS)
                for suite, job in list(running.items()):
                    if (code := job.exit_code()) is not None:
                        del running[suite]
                        done = total - len(waiting) - len(running)
                        self._finish(suite, job, code, f"{done}/{total}")
                    elif self.interrupted or _hangs(suite, job):
                        job.stop()
        finally:
            for job in running.values():
                job.stop()

    def _has_time(self, seconds: int) -> bool:
        return not self.interrupted and time.monotonic() + seconds <= self.deadline

    def _prepare(self, suites: list[Suite]) -> list[Suite]:
        """Returns the suites whose prerequisites are met.

        No suite runs meanwhile, because some check that nothing on the machine changes.
        """
        parts = ",".join(sorted({str(suite.part) for suite in suites if suite.part}))
        for prerequisite in self.catalog.prerequisites.values():
            dependents = [suite for suite in suites if prerequisite.name in suite.needs]
            if not dependents:
                continue
            print(f"Preparing {prerequisite.name}", end="")
            log = RESULTS / f"{prerequisite.name}.log"
            job = Job(commands.shell(prerequisite.command), log, TESTED_PARTS=parts)
            while (code := job.exit_code()) is None:
                if self.interrupted:
                    job.stop()
                time.sleep(POLL_SECONDS)
            print(f" ({report.duration(job.seconds)})")
            if self.interrupted:
                return []
            if code != 0:
                report.end_of_log(log)
                reason = f"preparing {prerequisite.name} failed"
                for suite in dependents:
                    results.save(suite, Result(suite.selector, "skipped", reason, str(log)))
                suites = [suite for suite in suites if suite not in dependents]
        return suites

    def _start(self, suite: Suite) -> Job:
        directory = results.directory(suite)
        job = Job(commands.command(suite, directory.absolute(), self.properties), directory / "log")
        report.started(suite, job.log)
        return job

    def _finish(self, suite: Suite, job: Job, exit_code: int, progress: str) -> None:
        if job.was_stopped and not _hangs(suite, job):
            return
        result = results.evaluate(suite, exit_code)
        result.log, result.commit, result.seconds = str(job.log), self.commit, round(job.seconds)
        result.properties = self.properties
        if job.was_stopped:
            result.status, result.reason = "failed", "timed out"
        results.save(suite, result)
        report.finished(result, progress)


def _hangs(suite: Suite, job: Job) -> bool:
    """JUnit and Playwright have their own timeouts."""
    return suite.is_script and job.seconds > 1800 + 4 * suite.seconds
