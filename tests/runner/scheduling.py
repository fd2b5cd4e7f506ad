"""Decides when each suite starts. It reads no clock, so that a run can also be predicted."""
import math

from .catalog import SLOTS_PER_CPU, Catalog, Suite
from .history import History

# The limits for suites that start although all slots are taken.
MAX_SLOT_FACTOR = 1.5
SPARE_CPU_SHARE = 0.25  # A load is an average, and suites miss their deadlines in the peaks.
SETTLING_SECONDS = 20


class Scheduler:
    """Fills the slots, and adds further suites while those in the slots mostly wait."""

    def __init__(self, suites: list[Suite], slots: int, history: History) -> None:
        # Wide suites go first, because narrow ones would take each slot that becomes free.
        self.waiting = sorted(suites, key=lambda suite: (-suite.slots, -suite.seconds))
        self.running: list[Suite] = []
        self._slots = slots
        self._loads = {suite: history.load(suite) for suite in suites}
        self._last_start = -math.inf

    def start(self, now: float, idle_cpus: float) -> list[Suite]:
        """Returns the suites to start. The CPUs were idle during the last SETTLING_SECONDS."""
        started = []
        wide_one_is_next = False
        for suite in list(self.waiting):
            if wide_one_is_next and not suite.is_wide:
                break
            if self._has_slots(suite) or self._has_spare_cpu(suite, now, idle_cpus):
                self.waiting.remove(suite)
                self.running.append(suite)
                self._last_start = now
                started.append(suite)
            elif suite.is_wide and self._wide_slots(suite) <= self._slots:
                wide_one_is_next = True
        return started

    def _has_slots(self, suite: Suite) -> bool:
        return not self.running or self._used_slots(suite) <= self._slots

    def _has_spare_cpu(self, suite: Suite, now: float, idle_cpus: float) -> bool:
        own, *others = [self._loads[each] for each in (suite, *self.running)]
        if own is None or None in others or now < self._last_start + SETTLING_SECONDS:
            return False
        cpus = self._slots / SLOTS_PER_CPU
        unused = min(idle_cpus, cpus - sum(filter(None, others)))
        return (
            own + SPARE_CPU_SHARE * cpus <= unused
            and self._used_slots(suite) <= MAX_SLOT_FACTOR * self._slots
            # Hosts and browsers need a whole CPU at times, however low their average is.
            and self._wide_slots(suite) <= self._slots
        )

    def _used_slots(self, added: Suite) -> int:
        return sum(suite.slots for suite in (*self.running, added))

    def _wide_slots(self, added: Suite) -> int:
        return sum(suite.slots for suite in (*self.running, added) if suite.is_wide)


def predict(catalog: Catalog, suites: list[Suite], slots: int, history: History) -> float:
    """The seconds of a run on an otherwise idle machine, with its prerequisites."""
    scheduler = Scheduler(suites, slots, history)
    cpus = slots / SLOTS_PER_CPU
    loads = {s: (history.cpu_seconds(s) or 0) / max(history.seconds(s), 1) for s in suites}
    remaining: dict[Suite, float] = {}
    now = 0.0
    while scheduler.waiting or remaining:
        for suite in scheduler.start(now, cpus - sum(loads[each] for each in remaining)):
            remaining[suite] = history.seconds(suite)
        # Suites that together need more than all CPUs slow each other down.
        slowdown = max(1, sum(loads[each] for each in remaining) / cpus)
        step = min(SETTLING_SECONDS, *remaining.values())
        now += step * slowdown
        for suite in list(remaining):
            remaining[suite] -= step
            if remaining[suite] <= 0:
                del remaining[suite]
                scheduler.running.remove(suite)
    return now + sum(each.seconds for each in catalog.needed_by(suites))
