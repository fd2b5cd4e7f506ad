"""Decides which suites run."""
import difflib
from collections import defaultdict
from collections.abc import Iterable
from dataclasses import replace
from fnmatch import fnmatchcase
from pathlib import Path

from .catalog import LONG, Catalog, Refusal, Suite


def by_names(catalog: Catalog, selectors: Iterable[str]) -> list[Suite]:
    return merged(suite for selector in selectors for suite in _by_name(catalog, selector))


def _by_name(catalog: Catalog, selector: str) -> list[Suite]:
    if selector in catalog.sets:
        return by_names(catalog, catalog.sets[selector])
    name, _, only = selector.partition("#")
    listed = catalog.long_suites if name.partition("/")[0] == LONG else catalog.suites
    suites = [suite for suite in listed if name in (suite.kind, suite.area)] or [
        suite
        for suite in listed
        if fnmatchcase(suite.name, name) or fnmatchcase(suite.short_name, name)
    ]
    for suite in suites:
        if only and not suite.takes_filter:
            raise Refusal(f"{suite.name} can only run as a whole: tests/run {suite.name}")
    found = [replace(suite, filter=only) for suite in suites]
    if name.endswith("Test"):
        found += [
            replace(suite, filter=selector)
            for suite in catalog.suites
            if "-" not in suite.name  # A filter ignores tags, so one suite of each part is enough.
            and any(fnmatchcase(file.stem, name) for file in suite.unit_classes())
        ]
    if not found:
        known = [*catalog.sets, *catalog.kinds, *catalog.areas, *(s.name for s in listed)]
        hint = "".join(f" Did you mean {n}?" for n in difflib.get_close_matches(name, known, 1))
        raise Refusal(
            f"No suite, area or test class is called '{name}'.{hint} See: tests/run --list"
        )
    return found


def merged(suites: Iterable[Suite]) -> list[Suite]:
    """Each suite once, so that its selected tests share their hosts."""
    filters: dict[Suite, dict[str, None]] = defaultdict(dict)
    for suite in suites:
        filters[replace(suite, filter="")][suite.filter] = None
    separators = {"unit": ",", "lab": "+", "stories": "|"}
    return [
        suite if "" in parts else replace(suite, filter=separators.get(suite.kind, " ").join(parts))
        for suite, parts in filters.items()
    ]


def by_changes(catalog: Catalog, paths: Iterable[str]) -> list[Suite]:
    """The affected suites, those first that cover most of the change for their cost."""
    sources = {suite: suite.sources for suite in catalog.suites}
    unit_parts = {s: s.part for s in catalog.suites if s.kind == "unit" and s.part}
    relevance: dict[Suite, float] = defaultdict(float)
    for path in paths:
        within = {Path(path), *Path(path).parents}
        own = [suite for suite in catalog.suites if Path(path) in sources[suite]]
        areas = [suite.area for suite in own] or [
            area
            for area, patterns in catalog.areas.items()
            if any(fnmatchcase(path, pattern) for pattern in patterns)
        ]
        # A file in no area is shared code, which may affect anything.
        related = [suite for suite in catalog.suites if suite.area in areas or not areas]
        for group in (own, related, [s for s, part in unit_parts.items() if part in within]):
            for suite in group:
                relevance[suite] += 1 / len(group)
    return sorted(relevance, key=lambda suite: suite.cost / relevance[suite])


def on_debian(suites: list[Suite], release: int) -> list[Suite]:
    """Leaves out the other variants of each suite that has one for this Debian release."""
    names = {suite.name for suite in suites}
    preferred = {suite: f"{suite.name_without_release}-{release}" for suite in suites}
    return [suite for suite, name in preferred.items() if name == suite.name or name not in names]


def shard(suites: list[Suite], number: int, count: int) -> list[Suite]:
    """One of `count` disjoint shards of similar cost, counted from 1."""
    shards: list[list[Suite]] = [[] for _ in range(count)]
    for suite in sorted(suites, key=lambda s: (-s.cost, s.name)):
        min(shards, key=lambda each: sum(s.cost for s in each)).append(suite)
    return [suite for suite in suites if suite in shards[number - 1]]


def estimate(catalog: Catalog, suites: list[Suite], slots: int) -> float:
    """The seconds of the suites and their prerequisites, by the catalog.

    A time limit does not use the history, where a suite that ran alone has too short a duration.
    """
    work = sum(suite.seconds * min(suite.slots, slots) for suite in suites) / slots
    longest = max((suite.seconds for suite in suites), default=0)
    return sum(each.seconds for each in catalog.needed_by(suites)) + max(work, longest)


def fitting(catalog: Catalog, suites: list[Suite], slots: int, seconds: float) -> list[Suite]:
    """As many of the suites as fit into the time, preferring the earlier ones."""
    chosen: list[Suite] = []
    for suite in suites:
        if estimate(catalog, [*chosen, suite], slots) <= seconds:
            chosen.append(suite)
    return chosen
