"""tests/suites.ini agrees with the repository and with the pages that name tests."""
import os
import re
import shlex
import unittest
from fnmatch import fnmatchcase
from pathlib import Path

from .catalog import CATALOG, LAB_TESTS, STORIES, Catalog, Suite
from .selection import by_names

catalog = Catalog(CATALOG.read_text())
suites = {suite.name: suite for suite in catalog.suites}
RISKS = ["", "lost data", "two primaries", "access control"]


def methods(file: Path) -> set[str]:
    """The test methods, including inherited ones."""
    source = file.read_text()
    own = re.findall(r"@\w*Test\w*\b.*?\n    (?:void|Stream<\w+>) (\w+)\(", source, re.DOTALL)
    parent = re.search(rf"class {file.stem} extends (\w+)", source)
    return {*own, *(methods(file.with_stem(parent[1])) if parent else ())}


def lab_tests(suite: Suite) -> set[str]:
    found = set()
    for pattern in (suite.filter or "*").split("+"):
        matching = [each for each in methods(suite.sources[0]) if fnmatchcase(each, pattern)]
        assert matching, f"{suite.short_name} has no test {pattern}"
        found |= {f"{suite.short_name}#{each}" for each in matching}
    return found


def unit_tests(suite: Suite) -> set[str]:
    name, _, pattern = suite.filter.partition("#")
    files = [suite.sources[0] / "java" / file for file in suite.unit_classes() if file.stem == name]
    return {each for file in files for each in methods(file) if fnmatchcase(each, pattern or "*")}


def tests_of(suite: Suite) -> set[str]:
    if suite.kind == "lab":
        return lab_tests(suite)
    # A script's sections are unknown here, so one name stands for those that a filter leaves out.
    is_whole_script = suite.kind != "unit" and not suite.filter
    return {suite.name, f"{suite.name}#others"} if is_whole_script else {suite.name}


def selected_tests(selectors: list[str]) -> set[str]:
    return {test for suite in by_names(catalog, selectors) for test in tests_of(suite)}


class CatalogTest(unittest.TestCase):
    maxDiff = None

    def test_every_script_story_and_acceptance_class_is_listed(self) -> None:
        programs = [
            file
            for file in Path("tests").rglob("*")
            if not {"target", "src"} & {*file.parts} and file.is_file() and os.access(file, os.X_OK)
        ]
        candidates = {*programs, *LAB_TESTS.rglob("*Test.java"), *STORIES.rglob("*.story.ts")}
        listed = {source for suite in catalog.suites for source in suite.sources}
        unlisted = [
            str(file)
            for file in candidates - listed
            if not any(fnmatchcase(str(file), pattern) for pattern in catalog.not_suites)
        ]
        self.assertEqual(unlisted, [], f"Add these to {CATALOG}.")
        self.assertEqual([file for file in listed if not file.exists()], [])

    def test_every_part_and_tag_of_the_unit_tests_is_listed(self) -> None:
        expected = set()
        for file in Path().glob("*/*/src/test/java/**/*.java"):
            if file.parent != LAB_TESTS:
                name = f"unit/{file.parts[1]}"
                tags = re.findall(r'@Tag\("(\w+)"\)', file.read_text())
                expected |= {name, *(f"{name}-{tag}" for tag in tags)}
        self.assertEqual({name for name, s in suites.items() if s.unit_classes()}, expected)

    def test_every_class_with_tests_has_a_name_that_is_selected(self) -> None:
        for file in Path().glob("*/*/src/test/java/**/*.java"):
            source = file.read_text()
            if re.search(r"@\w*Test\b", source) and f"abstract class {file.stem}" not in source:
                self.assertRegex(file.stem, "Test$")

    def test_make_test_has_the_untagged_unit_tests_of_every_part(self) -> None:
        untagged = {name for name in suites if re.fullmatch(r"unit/\w+", name)}
        self.assertEqual(selected_tests(["quick-unit"]), untagged)

    def test_every_application_scenario_is_listed(self) -> None:
        files = Path("tests/applications/scenarios").iterdir()
        scenarios = re.findall(r"(?m)^([a-z]+)_init\(\)", "".join(f.read_text() for f in files))
        commands = " ".join(suite.command for suite in by_names(catalog, ["applications/run-*"]))
        self.assertEqual({*scenarios} - {*re.findall(r"\w+", commands)}, {"cloud"})  # A helper.

    def test_the_classes_of_the_long_suites_exist_in_their_parts(self) -> None:
        checked = 0
        for suite in catalog.long_suites:
            words = dict(w.split("=", 1) for w in shlex.split(suite.command) if "=" in w)
            parts = words.get("IN", "tests/lab").split()
            for name in filter(None, words.get("TEST", "").split(",")):
                files = [file for part in parts for file in Path(part).rglob(f"{name}.java")]
                self.assertTrue(files, f"{suite.name} names {name}")
                checked += 1
        self.assertGreater(checked, 20)

    def test_sets_kinds_and_areas_have_different_names(self) -> None:
        names = ["routine", *catalog.sets, *catalog.kinds, *catalog.areas]
        self.assertCountEqual(names, set(names))

    def test_ci_checks_every_guarantee_with_a_risk_and_the_page_says_so(self) -> None:
        in_ci = selected_tests(["quick", "safety"])
        page = Path("docs/acceptance.md").read_text()
        rows = re.findall(r"(?m)^\|(.*)\|( `.*)\|(.*)\|(.*)\|$", page)
        self.assertGreater(len(rows), 100)
        for guarantee, names, risk, mark in rows:
            with self.subTest(guarantee.strip()):
                named = re.findall("`(.*?)`", names)
                tests = selected_tests([n if "/" in n else f"lab/{n}" for n in named])
                coverage = "all" if tests <= in_ci else "some" if tests & in_ci else ""
                self.assertIn(risk.strip(), RISKS)
                self.assertTrue(coverage or not risk.strip(), "Add a test to the set 'safety'.")
                self.assertEqual(mark.strip(), coverage, "Correct the column 'in CI'.")

    def test_the_command_of_each_past_fault_runs_a_test(self) -> None:
        page = Path("docs/design/past-faults.md").read_text()
        rows = re.findall(r"(?m)^\| (?!fault \|).* \| (.*) \| (.*) \|$", page)
        self.assertGreater(len(rows), 20)
        for commit, command in rows:
            with self.subTest(command):
                self.assertRegex(commit, "^[0-9a-f]{8}$")
                program, name, *options = shlex.split(command.strip("`"))
                self.assertEqual(program, "tests/run")
                for suite in by_names(catalog, [name]):
                    if suite.kind in ("applications", "guests"):
                        script = Path(suite.command.split()[0]).read_text()
                        for section in suite.filter.split():
                            self.assertIn(f"{section}() {{", script)
                        continue
                    tests = lab_tests(suite) if suite.kind == "lab" else unit_tests(suite)
                    self.assertTrue(tests, f"{suite.name} has no such test.")
                    for key in re.findall(r"-D([\w.]+)=", " ".join(options)):
                        files = Path(f"{suite.part}/src").rglob("*.java")
                        self.assertTrue(any(f'"{key}"' in file.read_text() for file in files), key)
