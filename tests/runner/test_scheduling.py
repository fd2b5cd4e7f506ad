"""Which suites run side by side, and the predicted time."""
import itertools
import unittest

from .catalog import CATALOG, Catalog, Suite
from .history import Run
from .scheduling import SETTLING_SECONDS, Scheduler, predict
from .selection import by_names
from .test_history import empty_history

catalog = Catalog(CATALOG.read_text())


class SchedulingTest(unittest.TestCase):
    def setUp(self) -> None:
        self.history = empty_history(self)
        self.numbers = itertools.count()

    def suites(self, count: int, slots: int, load: float | None) -> list[Suite]:
        """Each has passed once in 1000 seconds, and has an estimate of 1."""
        made = [Suite(f"a/{next(self.numbers)}", "", 1, slots, (), "") for _ in range(count)]
        for suite in made:
            self.history.add(suite, Run(0, "passed", "", 1000, load and 1000 * load))
        return made

    def settled(self, suites: list[Suite], idle_cpus: float = 2) -> Scheduler:
        scheduler = Scheduler(suites, 4, self.history)
        for step in range(10):
            scheduler.start(step * SETTLING_SECONDS, idle_cpus)
        return scheduler

    def test_without_a_history_the_widest_and_longest_suites_that_fit_fill_the_slots(self) -> None:
        for names, slots in itertools.product((["quick"], ["safety"], ["all"]), (1, 2, 3, 4, 8)):
            suites = by_names(catalog, names)
            scheduler = Scheduler(suites, slots, self.history)
            waiting = sorted(suites, key=lambda suite: (-suite.slots, -suite.seconds))
            ends: dict[Suite, int] = {}
            now = 0
            while waiting:
                for suite in list(waiting):
                    if not ends or sum(each.slots for each in (*ends, suite)) <= slots:
                        waiting.remove(suite)
                        ends[suite] = now + suite.seconds
                scheduler.start(now, slots)
                self.assertEqual(scheduler.running, list(ends))
                first = min(ends, key=ends.__getitem__)
                now = ends.pop(first)
                scheduler.running.remove(first)

    def test_a_computing_suite_joins_waiting_ones_once_they_have_settled(self) -> None:
        hosts, computing = self.suites(2, 2, 0.2), self.suites(2, 1, 1.0)
        scheduler = Scheduler(hosts + computing, 4, self.history)
        self.assertEqual(scheduler.start(0, 2), hosts)
        self.assertEqual(scheduler.start(SETTLING_SECONDS - 1, 2), [])
        self.assertEqual(scheduler.start(SETTLING_SECONDS, 2), computing[:1])
        self.assertEqual(scheduler.start(2 * SETTLING_SECONDS, 2), [])

    def test_nothing_is_added_on_a_busy_machine(self) -> None:
        self.assertEqual(len(self.settled(self.suites(9, 1, 0.1), idle_cpus=0.5).running), 4)

    def test_even_idle_suites_are_limited_and_wide_ones_keep_a_cpu_each(self) -> None:
        self.assertEqual(len(self.settled(self.suites(9, 1, 0.01)).running), 6)
        self.assertEqual(len(self.settled(self.suites(9, 2, 0.01)).running), 2)

    def test_no_suite_is_added_with_or_beside_an_unknown_load_or_a_recent_failure(self) -> None:
        known, unknown, failed = (self.suites(4, 1, load) for load in (0.1, None, 0.1))
        for suite in failed:
            self.history.add(suite, Run(0, "failed"))
        for other in (unknown[:1], failed[:1]):
            self.assertEqual(len(self.settled(known + other).running), 4)
            self.assertEqual(len(self.settled(other + known).running), 4)

    def test_added_suites_do_not_keep_a_wide_one_from_its_slots(self) -> None:
        hosts, heavy, narrow = self.suites(2, 2, 0.1), self.suites(1, 2, 2), self.suites(5, 1, 0.1)
        scheduler = self.settled(hosts + heavy + narrow)
        self.assertEqual(scheduler.running, hosts + narrow[:2])
        for ended, started in ((hosts[0], []), (narrow[0], []), (narrow[1], heavy)):
            scheduler.running.remove(ended)
            self.assertEqual(scheduler.start(1000, 2), started)

    def test_the_prediction_follows_the_scheduler_and_the_limit_of_the_cpus(self) -> None:
        for suites, seconds in (
            (self.suites(2, 2, None) + self.suites(1, 1, None), 2000),
            (self.suites(2, 2, 0.2) + self.suites(1, 1, 1), 1000 + SETTLING_SECONDS),
            (self.suites(4, 1, 1), 2000),
        ):
            self.assertAlmostEqual(predict(catalog, suites, 4, self.history), seconds)
