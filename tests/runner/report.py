"""What the runner prints."""
import re
from collections import Counter, deque
from itertools import filterfalse
from pathlib import Path

from .catalog import Suite
from .history import History
from .results import Result
from .routine import Routine

LONG_SECONDS = 300
# Lines of Maven and its JVM, and stack frames of libraries.
NOISE = re.compile(r"\[INFO]|WARNING: |(\[ERROR])?\s*$|\tat (?!safekit)")


def duration(seconds: float) -> str:
    return "%d:%02d" % divmod(round(seconds), 60)


def _name(selector: str) -> str:
    name, _, only = selector.partition("#")
    return f"{name} (filtered)" if only else name


def listing(suites: list[Suite], history: History, slots: int, seconds: float) -> None:
    print(f"{'SUITE':<42}{'AREA':<15}{'TIME':>8}{'CPU':>7}{'FAILED':>8}  PREREQUISITES")
    for suite in suites:
        time = ("" if history.is_timed(suite) else "~") + duration(history.seconds(suite))
        cpu = duration(used) if (used := history.cpu_seconds(suite)) else ""
        count = Counter(run.status for run in history.runs(suite))
        ran = count["passed"] + count["failed"]
        failed = f"{count['failed']}/{ran}" if ran else ""
        row = f"{_name(suite.selector):<42}{suite.area:<15}{time:>8}{cpu:>7}{failed:>8} "
        print(row, *suite.needs)
    timed = sum(map(history.is_timed, suites))
    print(f"Suites: {len(suites)}. Predicted minutes with {slots} slots: {seconds / 60:.0f}")
    print(f"Durations recorded in {history.directory}: {timed}")
    print(f"Only estimated (~), ignoring filters: {len(suites) - timed}, and the prerequisites")


def routine(chosen: Routine) -> None:
    print(f"Routine run: {len(chosen.fixed)} fixed suites, and these:")
    for reason, suites in (
        ("Waited longest", chosen.longest_waiting),
        ("Did not pass last time", chosen.not_passed),
    ):
        print(f"  {reason}:", " ".join(suite.name for suite in suites) or "none")


def started(suite: Suite, log: Path) -> None:
    if suite.seconds >= LONG_SECONDS and not suite.filter:
        print(f"Started {suite.name}, which takes about {suite.seconds // 60} minutes: {log}")


def finished(result: Result, cpu_seconds: float | None, progress: str) -> None:
    times = duration(result.seconds) + (f", CPU {duration(cpu_seconds)}" if cpu_seconds else "")
    print(f"[{progress}] {result.status} {_name(result.selector)} ({times})")
    if result.status == "failed":
        end_of_log(Path(result.log))


def end_of_log(log: Path) -> None:
    """The machine of a CI run may be gone when somebody reads its output."""
    with log.open(errors="replace") as lines:
        for line in deque(filterfalse(NOISE.match, lines), 60):
            print("    |", line.rstrip()[:300])


def table(results: list[Result], commit: str) -> None:
    """Failures come last, where they stay on the screen."""
    order = ["passed", "skipped", "failed"]
    print(f"\n{'RESULT':<9}{'SUITE':<42}{'TESTS':>5}{'TIME':>8}")
    for result in sorted(results, key=lambda r: (order.index(r.status), r.selector)):
        if result.status != "passed":
            note = ": ".join(filter(None, (result.reason, result.log)))
        else:
            note = "" if result.commit == commit else f"at {result.commit}"
        time = duration(result.seconds) if result.status != "skipped" else ""
        row = f"{result.status:<9}{_name(result.selector):<42}{result.tests or '':>5}{time:>8}"
        print(f"{row}  {note}".rstrip())
        for status, tests in (("skipped", result.skipped_tests), ("failed", result.failed_tests)):
            for test in tests:
                print(f"{'':<11}{status} {test}")
    count = Counter(result.status for result in results)
    print(f"Suites: {count['passed']} passed, {count['failed']} failed, {count['skipped']} skipped")
