"""Routine runs with the real catalog."""
import itertools
import random
import statistics
import unittest
from collections.abc import Sequence
from pathlib import Path

from . import routine
from .catalog import CATALOG, SLOTS_PER_CPU, Catalog, Suite
from .history import History, Run
from .scheduling import predict
from .selection import by_names

catalog = Catalog(CATALOG.read_text())


def topics(*runs: list[Suite]) -> set[str]:
    return {suite.name_without_release for run in runs for suite in run}


class MemoryHistory(History):
    """Saves writing thousands of files."""

    def __init__(self) -> None:
        super().__init__(Path("/nonexistent"))

    def add(self, suite: Suite, run: Run) -> None:
        self.runs(suite).append(run)


class RoutineTest(unittest.TestCase):
    def setUp(self) -> None:
        self.history = MemoryHistory()
        self.clock = itertools.count(1)

    def record(self, suite: Suite, status: str = "passed") -> None:
        self.history.add(suite, Run(next(self.clock), status))

    def rotate(self, count: int, statuses: Sequence[str] = ("passed",)) -> list[list[Suite]]:
        draw = random.Random(1)
        runs = []
        for _ in range(count):
            runs.append(routine.select(catalog, self.history).suites)
            for suite in draw.sample(runs[-1], len(runs[-1])):
                self.record(suite, draw.choice(statuses))
        return runs

    def test_any_ten_runs_have_every_suite_whatever_fails(self) -> None:
        runs = self.rotate(20, ["passed"] * 8 + ["failed", "skipped"])
        for count, names in ((1, ["unit"]), (5, ["lab", "stories"]), (10, ["all"])):
            expected = topics(by_names(catalog, names))
            for end in range(count, len(runs) + 1):
                self.assertEqual(expected - topics(*runs[end - count:end]), set())

    def test_the_debian_releases_alternate(self) -> None:
        runs = self.rotate(20)
        self.assertEqual({*sum(runs, [])}, {*catalog.suites})
        faults = [[s.name for s in run if s.name.startswith("guests/faults")] for run in runs]
        self.assertEqual([*filter(None, faults)][:2], [["guests/faults-12"], ["guests/faults-13"]])

    def test_a_failed_suite_runs_out_of_turn(self) -> None:
        passed, failed = by_names(catalog, ["systemd/healthcheck", "packages/rpm"])
        self.record(passed)
        self.record(failed, "failed")
        chosen = routine.select(catalog, self.history)
        self.assertEqual(chosen.not_passed, [failed])
        self.assertNotIn(passed, chosen.suites)

    def test_the_predicted_time_on_two_cores_stays_below_two_hours(self) -> None:
        """Without a history it counts the estimates, which are high for unit and lab suites."""
        no_runs = MemoryHistory()
        seconds = [predict(catalog, run, 2 * SLOTS_PER_CPU, no_runs) for run in self.rotate(10)]
        self.assertLess(statistics.mean(seconds) / 60, 120, "Remove a duplicate proof.")
