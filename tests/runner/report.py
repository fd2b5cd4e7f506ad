"""What the runner prints."""
import re
from collections import Counter, deque
from itertools import filterfalse
from pathlib import Path

from .catalog import Suite
from .results import Result

LONG_SECONDS = 300
# Lines of Maven and its JVM, and stack frames of libraries.
NOISE = re.compile(r"\[INFO]|WARNING: |(\[ERROR])?\s*$|\tat (?!safekit)")


def duration(seconds: float) -> str:
    return "%d:%02d" % divmod(round(seconds), 60)


def _name(selector: str) -> str:
    name, _, only = selector.partition("#")
    return f"{name} (filtered)" if only else name


def listing(suites: list[Suite], seconds: float) -> None:
    print(f"{'SUITE':<42}{'AREA':<15}{'TIME':>6}  PREREQUISITES")
    for suite in suites:
        name, time = _name(suite.selector), duration(suite.seconds)
        print(f"{name:<42}{suite.area:<15}{time:>6} ", *suite.needs)
    print(f"Suites: {len(suites)}. Estimated minutes, ignoring filters: {seconds / 60:.0f}")


def started(suite: Suite, log: Path) -> None:
    if suite.seconds >= LONG_SECONDS and not suite.filter:
        print(f"Started {suite.name}, which takes about {suite.seconds // 60} minutes: {log}")


def finished(result: Result, progress: str) -> None:
    print(f"[{progress}] {result.status} {_name(result.selector)} ({duration(result.seconds)})")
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
