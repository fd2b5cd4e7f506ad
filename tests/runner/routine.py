"""Selects the suites of a routine run: a fixed set, and a changing part of the others."""
from dataclasses import dataclass

from . import selection
from .catalog import Catalog, Suite
from .history import History

NAME = "routine"
FIXED_SET = "routine-fixed"
RUNS_FOR_ALL = 4
AFFECTED_SHARE = 1 / 8


@dataclass(frozen=True)
class Routine:
    fixed: list[Suite]
    longest_waiting: list[Suite]
    not_passed: list[Suite]
    affected: list[Suite]
    affected_but_left_out: list[Suite]

    @property
    def suites(self) -> list[Suite]:
        return self.fixed + self.longest_waiting + self.not_passed + self.affected


def base_commit(catalog: Catalog, history: History) -> str:
    """The commit since which the whole fixed set has run; empty if there is none."""
    last = [run for s in selection.by_names(catalog, [FIXED_SET]) for run in history.runs(s)[-1:]]
    return min(last, key=lambda run: run.ended).commit.removesuffix("-dirty") if last else ""


def select(catalog: Catalog, history: History, changed_paths: list[str]) -> Routine:
    """The rotation has its own share, so that no change or failure delays a suite's turn.

    Shares count the catalog's costs, which do not vary between the runs of a rotation.
    """
    fixed = selection.by_names(catalog, [FIXED_SET])
    others = [suite for suite in catalog.suites if suite not in fixed]
    total = sum(suite.cost for suite in others)
    last = {suite: run for suite in others for run in history.runs(suite)[-1:]}

    others.sort(key=lambda suite: last[suite].ended if suite in last else 0)
    longest_waiting: list[Suite] = []
    while sum(suite.cost for suite in longest_waiting) < total / RUNS_FOR_ALL:
        longest_waiting.append(others.pop(0))
    not_passed = [suite for suite in others if suite in last and last[suite].status != "passed"]

    affected: list[Suite] = []
    left_out = []
    for suite in selection.by_changes(catalog, changed_paths):
        if suite in others and suite not in not_passed:
            if sum(each.cost for each in (*affected, suite)) <= AFFECTED_SHARE * total:
                affected.append(suite)
            else:
                left_out.append(suite)
    return Routine(fixed, longest_waiting, not_passed, affected, left_out)
