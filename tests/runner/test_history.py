"""What the recorded runs say about a suite."""
import tempfile
import unittest
from dataclasses import replace
from pathlib import Path

from .catalog import Suite
from .history import KEPT_RUNS, RECENT_RUNS, History, Run

SUITE = Suite("lab/ATest", "one", 100, 1, (), "")


def empty_history(test: unittest.TestCase) -> History:
    directory = tempfile.TemporaryDirectory()
    test.addCleanup(directory.cleanup)
    return History(Path(directory.name))


class HistoryTest(unittest.TestCase):
    def setUp(self) -> None:
        self.history = empty_history(self)

    def test_the_median_duration_and_the_highest_load_of_the_passes_count(self) -> None:
        self.history.add(SUITE, Run(0, "skipped"))
        for seconds in (20, 40, 400):
            self.history.add(SUITE, Run(0, "passed", "", seconds, 10))
        self.assertEqual((self.history.seconds(SUITE), self.history.load(SUITE)), (40, 0.5))

    def test_a_filtered_run_does_not_count_for_the_whole(self) -> None:
        self.history.add(replace(SUITE, filter="a*"), Run(0, "passed", "", 5, 1))
        self.assertEqual((self.history.seconds(SUITE), self.history.load(SUITE)), (100, None))

    def test_a_failure_hides_the_load_for_some_runs_and_old_runs_are_dropped(self) -> None:
        self.history.add(SUITE, Run(0, "failed"))
        for number in range(1, KEPT_RUNS + 1):
            self.history.add(SUITE, Run(0, "passed", "", 10, 5))
            self.assertEqual(self.history.load(SUITE), None if number < RECENT_RUNS else 0.5)
        self.assertEqual({run.status for run in self.history.runs(SUITE)}, {"passed"})

    def test_two_checkouts_keep_the_runs_of_each_other_and_replace_a_damaged_file(self) -> None:
        (self.history.directory / "lab").mkdir()
        (self.history.directory / "lab/ATest.json").touch()
        self.assertEqual(self.history.runs(SUITE), [])
        History(self.history.directory).add(SUITE, Run(1, "passed"))
        self.history.add(SUITE, Run(2, "passed"))
        self.assertEqual([run.ended for run in History(self.history.directory).runs(SUITE)], [1, 2])
