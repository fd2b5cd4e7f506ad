"""Selections from the real catalog."""
import unittest

from .catalog import CATALOG, LAB_TESTS, Catalog, Refusal
from .selection import by_changes, by_names, estimate, fitting, on_debian, shard

catalog = Catalog(CATALOG.read_text())


def named(*names: str) -> list[str]:
    return [suite.selector for suite in by_names(catalog, names)]


def affected(*paths: str) -> list[str]:
    return [suite.name for suite in by_changes(catalog, paths)]


class SelectionTest(unittest.TestCase):
    def test_a_class_is_found_in_every_part_that_has_it(self) -> None:
        self.assertEqual(named("FailoverMachineTest#a*"), ["unit/core#FailoverMachineTest#a*"])
        self.assertEqual(named("VerifyTest"), ["lab/VerifyTest", "unit/replication#VerifyTest"])

    def test_parts_of_a_suite_run_together_and_the_whole_includes_them(self) -> None:
        self.assertEqual(named("lab/MirrorTest#a", "lab/MirrorTest#b"), ["lab/MirrorTest#a+b"])
        self.assertEqual(named("lab/MirrorTest#a", "lab/MirrorTest"), ["lab/MirrorTest"])

    def test_a_misspelled_name_is_refused_with_a_suggestion(self) -> None:
        self.assertRaisesRegex(Refusal, "lab/MirrorTest", named, "quick", "MirorTest")

    def test_a_filter_is_not_silently_ignored(self) -> None:
        self.assertRaises(Refusal, named, "systemd/month#first")

    def test_a_change_affects_its_area_and_the_unit_tests_of_its_part(self) -> None:
        path = "programs/safeadmin/src/main/java/safekit/node/admin/backup/Restore.java"
        self.assertCountEqual(affected(path), named("backups", "unit/safeadmin*"))

    def test_shared_code_affects_everything_but_a_changed_test_comes_first(self) -> None:
        suites = affected("tests/harness/checks.sh", f"{LAB_TESTS}/SnmpTest.java")
        self.assertCountEqual(suites, named("all"))
        self.assertIn("lab/SnmpTest", suites[:3])

    def test_only_the_soak_and_their_names_select_the_long_suites(self) -> None:
        long = {suite.name for suite in catalog.long_suites}
        self.assertLess(long, {*named("soak")})
        self.assertEqual(named("long/sim-b*"), ["long/sim-bucket"])
        others = named("all", *catalog.areas) + affected("tests/suites.ini", "tests/harness/a")
        self.assertEqual(long & {*others}, set())

    def test_shards_are_disjoint_complete_and_of_similar_cost(self) -> None:
        shards = [shard(catalog.suites, number, 8) for number in range(1, 9)]
        self.assertCountEqual(sum(shards, []), catalog.suites)
        costs = [sum(suite.cost for suite in each) for each in shards]
        self.assertLess(max(costs), 1.2 * min(costs))

    def test_a_debian_release_replaces_only_suites_that_exist_for_both(self) -> None:
        suites = by_names(catalog, ["guests/faults-*", "guests/nfs-12", "systemd/month"])
        for release in (12, 13):
            self.assertEqual(
                [suite.name for suite in on_debian(suites, release)],
                [f"guests/faults-{release}", "guests/nfs-12", "systemd/month"],
            )

    def test_a_time_limit_is_used_and_kept(self) -> None:
        seconds = estimate(catalog, fitting(catalog, catalog.suites, 4, 600), 4)
        self.assertTrue(550 < seconds <= 600, seconds)
