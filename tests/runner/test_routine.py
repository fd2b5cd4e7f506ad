"""Routine runs with the real catalog."""
import itertools
import random
import unittest

from . import routine
from .catalog import CATALOG, Catalog, Suite
from .history import Run
from .selection import by_names
from .test_history import empty_history

catalog = Catalog(CATALOG.read_text())
fixed = by_names(catalog, ["unit", "lab", "stories"])
hosts = [suite for suite in catalog.suites if suite not in fixed]
SHARED_CODE = ["tests/harness/checks.sh"]


def cost(suites: list[Suite]) -> int:
    return sum(suite.cost for suite in suites)


class RoutineTest(unittest.TestCase):
    def setUp(self) -> None:
        self.history = empty_history(self)
        self.clock = itertools.count(1)

    def record(self, suites: list[Suite], status: str = "passed", commit: str = "") -> None:
        for suite in suites:
            self.history.add(suite, Run(next(self.clock), status, commit))

    def test_any_four_runs_have_every_suite_whatever_changes_or_fails(self) -> None:
        draw = random.Random(1)
        runs: list[list[Suite]] = []
        for _ in range(12):
            paths = draw.choice([[], SHARED_CODE, ["tests/vms/run"], ["ansible/README.md"]])
            runs.append(routine.select(catalog, self.history, paths).suites)
            self.assertLessEqual({*fixed}, {*runs[-1]})
            for suite in draw.sample(hosts, len(hosts)):
                if suite in runs[-1]:
                    self.record([suite], draw.choice(["passed"] * 8 + ["failed", "skipped"]))
            if len(runs) >= 4:
                self.assertEqual({*sum(runs[-4:], [])}, {*catalog.suites})

    def test_without_a_change_it_has_no_more_than_the_quarter_needs(self) -> None:
        chosen = routine.select(catalog, self.history, []).suites[len(fixed):]
        self.assertTrue(cost(chosen[:-1]) < cost(hosts) / 4 <= cost(chosen))

    def test_a_changed_or_failed_suite_runs_out_of_turn(self) -> None:
        changed, failed = by_names(catalog, ["systemd/healthcheck", "packages/rpm"])
        self.record([changed])
        self.record([failed], "failed")
        chosen = routine.select(catalog, self.history, ["tests/systemd/healthcheck"])
        self.assertEqual((chosen.affected[0], chosen.not_passed), (changed, [failed]))

    def test_shared_code_adds_only_a_share_and_the_rest_is_known(self) -> None:
        chosen = routine.select(catalog, self.history, SHARED_CODE)
        self.assertTrue(0 < cost(chosen.affected) <= cost(hosts) / 8)
        self.assertCountEqual(chosen.suites + chosen.affected_but_left_out, catalog.suites)

    def test_changes_count_from_the_last_run_of_the_whole_fixed_set(self) -> None:
        self.assertEqual(routine.base_commit(catalog, self.history), "")
        self.record(fixed, commit="aaaa-dirty")
        self.record(by_names(catalog, ["quick-unit"]), commit="bbbb")
        self.assertEqual(routine.base_commit(catalog, self.history), "aaaa")
