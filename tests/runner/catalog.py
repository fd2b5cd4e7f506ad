"""Reads the list of suites. tests/suites.ini describes its own format."""
import configparser
import hashlib
import re
from collections.abc import Iterable
from dataclasses import dataclass
from pathlib import Path

CATALOG = Path("tests/suites.ini")
LAB_TESTS = Path("tests/lab/src/test/java/safekit/lab/acceptance")
STORIES = Path("programs/console/stories")
SLOTS_PER_CPU = 2
LONG = "long"


class Refusal(Exception):
    """A mistake in the command line or the catalog. The message is meant for the user."""


@dataclass(frozen=True)
class Prerequisite:
    name: str
    seconds: int
    command: str


@dataclass(frozen=True)
class Suite:
    name: str
    area: str
    seconds: int
    slots: int
    needs: tuple[str, ...]
    command: str
    filter: str = ""

    @property
    def kind(self) -> str:
        return self.name.partition("/")[0]

    @property
    def short_name(self) -> str:
        return self.name.partition("/")[2]

    @property
    def name_without_release(self) -> str:
        """A number at the end of a name is the Debian release of the suite's hosts."""
        return re.sub(r"-\d+$", "", self.name)

    @property
    def selector(self) -> str:
        return f"{self.name}#{self.filter}" if self.filter else self.name

    @property
    def file_name(self) -> str:
        """A filtered suite has its own, so that it never counts for the whole."""
        digest = hashlib.sha256(self.filter.encode()).hexdigest()[:6]
        return f"{self.name}.{digest}" if self.filter else self.name

    @property
    def is_wide(self) -> bool:
        return self.slots >= SLOTS_PER_CPU

    @property
    def cost(self) -> int:
        return self.seconds * self.slots

    @property
    def is_script(self) -> bool:
        return bool(self.command) and self.kind != "lab"

    @property
    def takes_filter(self) -> bool:
        return "FILTER" in self.command if self.is_script else "-Dtest=" not in self.command

    @property
    def part(self) -> Path | None:
        """The Maven part whose classes the suite needs."""
        if self.is_script:
            return None
        name = self.short_name.partition("-")[0] if self.kind == "unit" else "lab"
        for group in ("libraries", "programs", "tests"):
            if Path(group, name, "pom.xml").exists():
                return Path(group, name)
        raise Refusal(f"{CATALOG}: {self.name} has no command, and there is no Maven part {name}.")

    @property
    def sources(self) -> list[Path]:
        """The files or directories that hold the suite's tests."""
        if self.is_script:
            paths = re.findall(r"\b(?:tests/|packaging/check-)[\w./-]+", self.command)
            return [Path(each) for each in paths]
        if self.kind == "lab":
            classes = re.findall(r"\b[A-Z]\w*Test\b", f"{self.name} {self.command}")
            return [LAB_TESTS / f"{name}.java" for name in classes]
        if self.kind == "stories":
            return [STORIES / f"{self.short_name}.story.ts"]
        return [Path(f"{self.part}/src/test")]

    def unit_classes(self) -> list[Path]:
        """The test classes of a unit suite's part, relative to their source directory."""
        if self.kind != "unit" or self.is_script:
            return []
        top = self.sources[0] / "java"
        files = sorted(top.rglob("*Test.java"))
        return [file.relative_to(top) for file in files if file.parent != LAB_TESTS]


class Catalog:
    def __init__(self, text: str) -> None:
        ini = configparser.ConfigParser(delimiters=("=",), interpolation=None)
        setattr(ini, "optionxform", str)  # Keeps the case of names.
        try:
            ini.read_string(text, str(CATALOG))
        except configparser.Error as error:
            raise Refusal(str(error)) from error
        self.areas = {name: paths.split() for name, paths in ini["areas"].items()}
        self.sets = {name: lines.strip().splitlines() for name, lines in ini["sets"].items()}
        self.not_suites = " ".join(ini["not suites"].values()).split()
        self.kinds = {name: _fields(name, line) for name, line in ini["kinds"].items()}
        self.prerequisites: dict[str, Prerequisite] = {}
        for name, line in ini["prerequisites"].items():
            seconds, _, command = _fields(name, line)
            self.prerequisites[name] = Prerequisite(name, seconds, command)
        listed = [self._suite(name, line) for name, line in ini["suites"].items()]
        self.suites = [suite for suite in listed if suite.kind != LONG]
        # No area, pattern or change selects these, because they take days.
        self.long_suites = [suite for suite in listed if suite.kind == LONG]

    def _suite(self, name: str, line: str) -> Suite:
        seconds, words, command = _fields(name, line)
        area, *needs = words or [""]
        kind = name.partition("/")[0]
        _check(name, "kinds", [kind], self.kinds)
        slots, common_needs, _ = self.kinds[kind]
        _check(name, "areas", [area], self.areas)
        _check(name, "prerequisites", common_needs + needs, self.prerequisites)
        return Suite(name, area, seconds, slots, (*common_needs, *needs), command)

    def needed_by(self, suites: Iterable[Suite]) -> list[Prerequisite]:
        names = {name for suite in suites for name in suite.needs}
        return [each for each in self.prerequisites.values() if each.name in names]


def _fields(name: str, line: str) -> tuple[int, list[str], str]:
    """Splits 'NUMBER WORD... : COMMAND'."""
    head, _, command = line.partition(":")
    number, *words = head.split() or [""]
    if not number.isdecimal() or int(number) == 0:
        raise Refusal(f"{CATALOG}: the value of {name} must begin with a positive number.")
    return int(number), words, " ".join(command.split())


def _check(suite: str, section: str, names: list[str], known: Iterable[str]) -> None:
    for name in names:
        if name not in known:
            raise Refusal(f"{CATALOG}: {suite} names '{name}', which is not in [{section}].")
