"""Runs the prerequisites one at a time, and then the suites side by side."""
import os
import shlex
import signal
import subprocess
import time
from dataclasses import dataclass
from pathlib import Path

from . import commands, report, results
from .catalog import LONG, Catalog, Suite
from .cpu import Account, IdleMeter
from .history import History, Run
from .results import RESULTS, Result
from .scheduling import SETTLING_SECONDS, Scheduler

POLL_SECONDS = 0.1
CLEANUP_SECONDS = 120


class Job:
    """A command with its own process group and log."""

    def __init__(
        self, command: list[str], log: Path, account: Account | None, **variables: str
    ) -> None:
        self.log = log
        self.account = account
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
                preexec_fn=account.join if account else None,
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
    history: History
    slots: int
    deadline: float
    properties: list[str]
    commit: str
    interrupted: bool = False

    def interrupt(self, *_: object) -> None:
        self.interrupted = True

    def run(self, suites: list[Suite]) -> None:
        """Stores the result of each suite, unless an interruption or the deadline prevents it."""
        scheduler = Scheduler(self._prepare(suites), self.slots, self.history)
        idle_cpus = IdleMeter(SETTLING_SECONDS)
        total = len(scheduler.waiting)
        running: dict[Suite, Job] = {}
        try:
            while scheduler.waiting or running:
                scheduler.waiting = [s for s in scheduler.waiting if self._has_time(s.seconds)]
                for suite in scheduler.start(time.monotonic(), idle_cpus.read()):
                    running[suite] = self._start(suite)
                time.sleep(POLL_SECONDS)
                for suite, job in list(running.items()):
                    if (code := job.exit_code()) is not None:
                        del running[suite]
                        scheduler.running.remove(suite)
                        done = total - len(scheduler.waiting) - len(running)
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
            job = Job(commands.shell(prerequisite.command), log, None, TESTED_PARTS=parts)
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
                    self._record(suite, Run(time.time(), "skipped", self.commit))
                suites = [suite for suite in suites if suite not in dependents]
        return suites

    def _start(self, suite: Suite) -> Job:
        directory = results.directory(suite)
        command = commands.command(suite, directory.absolute(), self.properties)
        job = Job(command, directory / "log", Account.open())
        report.started(suite, job.log)
        return job

    def _finish(self, suite: Suite, job: Job, exit_code: int, progress: str) -> None:
        cpu_seconds = job.account.close() if job.account else None
        if job.was_stopped and not _hangs(suite, job):
            return
        result = results.evaluate(suite, exit_code)
        result.log, result.commit, result.seconds = str(job.log), self.commit, round(job.seconds)
        result.properties = self.properties
        if job.was_stopped:
            result.status, result.reason = "failed", "timed out"
        results.save(suite, result)
        self._record(suite, Run(time.time(), result.status, self.commit, job.seconds, cpu_seconds))
        report.finished(result, cpu_seconds, progress)

    def _record(self, suite: Suite, run: Run) -> None:
        if not self.properties:  # They change the size of a suite.
            self.history.add(suite, run)


def _hangs(suite: Suite, job: Job) -> bool:
    """JUnit and Playwright have their own timeouts, and the size of a long suite is variable."""
    return suite.is_script and suite.kind != LONG and job.seconds > 1800 + 4 * suite.seconds
