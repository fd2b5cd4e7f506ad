"""Selects the suites of a routine run: a fixed set, and a changing part of the others."""
from collections import defaultdict
from dataclasses import dataclass

from . import selection
from .catalog import Catalog, Suite
from .history import History

NAME = "routine"
FIXED_SET = "routine-fixed"
FREQUENT_SET = "routine-frequent"
RUNS_FOR_FREQUENT = 5
RUNS_FOR_ALL = 10


@dataclass(frozen=True)
class Routine:
    fixed: list[Suite]
    longest_waiting: list[Suite]
    not_passed: list[Suite]

    @property
    def suites(self) -> list[Suite]:
        return self.fixed + self.longest_waiting + self.not_passed


def select(catalog: Catalog, history: History) -> Routine:
    """Failed suites are added to the rotation's share, so that they delay no suite's turn."""
    fixed = selection.by_names(catalog, [FIXED_SET])
    frequent = selection.by_names(catalog, [FREQUENT_SET])
    others = [suite for suite in catalog.suites if suite not in fixed + frequent]
    due = _due(frequent, RUNS_FOR_FREQUENT, history) + _due(others, RUNS_FOR_ALL, history)
    not_passed = [
        suite
        for suite in frequent + others
        if suite not in due and any(run.status != "passed" for run in history.runs(suite)[-1:])
    ]
    return Routine(fixed, due, not_passed)


def _due(suites: list[Suite], runs: int, history: History) -> list[Suite]:
    """Those that have waited longest, and just enough of them for `runs` runs to include all.

    Suites that differ only in their Debian release share one turn, and alternate in it. The share
    counts the catalog's costs, which do not vary between the runs of a rotation.
    """
    ended = {suite: max((run.ended for run in history.runs(suite)), default=0) for suite in suites}
    variants: dict[str, list[Suite]] = defaultdict(list)
    for suite in sorted(suites, key=ended.__getitem__):
        variants[suite.name_without_release].append(suite)
    queue = [each[0] for each in sorted(variants.values(), key=lambda each: ended[each[-1]])]
    share = sum(suite.cost for suite in queue) / runs
    due: list[Suite] = []
    while sum(suite.cost for suite in due) < share:
        due.append(queue.pop(0))
    return due
