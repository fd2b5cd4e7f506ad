"""The whole program, in a directory with a small catalog of scripts."""
import json
import os
import shutil
import signal
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

from .cpu import Account

CATALOG = """
[suites]
script/fails = 3 one : echo fails >>trace; echo the cause; test -e repaired
script/passes = 2 one : echo passes >>trace; $FILTER
script/waits = 1 two : [ ! -e repaired ] || exit 0;
    trap 'echo cleaned >>trace' EXIT; tail -f /dev/null & echo >ready; wait
script/unprepared = 1 two missing : echo unprepared >>trace
script/slow = 9000 two : echo slow >>trace
script/report = 1 two : echo "$FILTER" >"$REPORTS/TEST-a.xml"
script/daemon = 1 two : mkfifo done;
    (setsid python3 -c 'import time; [0 for _ in iter(lambda: time.process_time() < 1, False)]'
    >done &); cat done
[kinds]
script = 1 build
[prerequisites]
build = 1 : echo build >>trace
missing = 1 : false
[areas]
one = one/*
two = two/* tests/*
[sets]
routine-fixed = passes
routine-frequent =
[not suites]
"""


class RunTest(unittest.TestCase):
    def setUp(self) -> None:
        directory = tempfile.TemporaryDirectory()
        self.addCleanup(directory.cleanup)
        self.root = Path(directory.name)
        (self.root / "tests").mkdir()
        (self.root / "tests/suites.ini").write_text(CATALOG)

    def start(self, *arguments: str) -> "subprocess.Popen[str]":
        return subprocess.Popen(
            [sys.executable, "-Bm", "runner", "--slots=1", *arguments],
            cwd=self.root,
            env={
                **os.environ,
                "PYTHONPATH": str(Path(__file__).resolve().parents[1]),
                "TEST_HISTORY": str(self.root / "history"),
            },
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
        )

    def ends(self, process: "subprocess.Popen[str]", exit_code: int, trace: str = "") -> str:
        output = process.communicate(timeout=300)[0]
        self.assertEqual(process.returncode, exit_code, output)
        if trace:
            self.assertEqual((self.root / "trace").read_text().split(), trace.split())
            (self.root / "trace").unlink()
        return output

    def test_it_builds_once_continues_after_a_failure_and_repeats_only_that(self) -> None:
        output = self.ends(self.start("one"), 1, "build fails passes")
        log = "target/test-results/script/fails/log"
        self.assertRegex(output, f"failed +script/fails .*{log}\nSuites: 1 passed, 1 failed")
        self.assertIn("\nthe cause\n", (self.root / log).read_text())
        (self.root / "repaired").touch()
        self.ends(self.start("--failed"), 0, "build fails")
        self.ends(self.start("one"), 0, "build fails passes")

    def test_an_interrupted_run_cleans_up_and_is_resumed(self) -> None:
        os.mkfifo(self.root / "ready")
        first = self.start("passes", "waits")
        self.addCleanup(first.terminate)
        (self.root / "ready").read_text()
        self.assertIn("Another run", self.ends(self.start("passes"), 2))
        first.send_signal(signal.SIGTERM)
        output = self.ends(first, 130, "build passes cleaned")
        self.assertIn("1 passed, 0 failed, 1 skipped", output)
        (self.root / "repaired").touch()
        self.assertIn("2 passed", self.ends(self.start("--resume"), 0, "build"))

    def test_a_pass_is_not_kept_for_other_properties_or_after_a_later_failure(self) -> None:
        self.ends(self.start("passes", "-Drounds=1"), 0, "build passes")
        self.ends(self.start("passes", "--resume"), 0, "build passes")
        self.ends(self.start("passes#false", "-Dseed=7"), 1, "build passes")
        self.assertIn("-Dseed=7", self.ends(self.start("--failed"), 1, "build passes"))
        self.ends(self.start("passes", "--resume"), 0, "build passes")

    def test_a_missing_prerequisite_fails_the_run_but_not_the_other_suites(self) -> None:
        output = self.ends(self.start("unprepared", "passes"), 1, "build passes")
        self.assertRegex(output, "skipped +script/unprepared .*missing.log")

    def test_what_exceeds_the_time_is_reported(self) -> None:
        output = self.ends(self.start("slow", "passes", "--minutes=60"), 0, "build passes")
        self.assertRegex(output, "skipped +script/slow +no time left")

    def test_a_suite_passes_only_if_its_report_has_a_test_and_no_failure(self) -> None:
        skip = "<testcase name='a'><skipped message='no KVM'/></testcase>"
        for report in ("<s/>", "<s>", skip, "<testcase><error/></testcase>"):
            self.ends(self.start(f"report#{report}"), 1)
        self.assertIn("a: no KVM", self.ends(self.start(f"report#<s>{skip}<testcase/></s>"), 0))

    def test_changes_include_files_that_git_does_not_know_yet(self) -> None:
        commit = "git init -q; git add .; git -c user.name=a -c user.email=a@b commit -qm a"
        subprocess.run(["sh", "-ec", f"{commit}; mkdir one; >'one/é a'"], cwd=self.root, check=True)
        self.ends(self.start("--changed"), 1, "build fails passes")
        self.ends(self.start("--changed=unknown"), 2)

    def test_the_history_outlives_the_results_and_a_dry_run_shows_it(self) -> None:
        self.ends(self.start("one"), 1, "build fails passes")
        self.ends(self.start("one", "-Drounds=1"), 1, "build fails passes")
        shutil.rmtree(self.root / "target")
        output = self.ends(self.start("one", "slow", "--dry-run"), 0)
        self.assertRegex(output, r"script/fails +one +~0:03 +1/1 ")
        self.assertRegex(output, r"script/passes +one +\d+:\d\d .* 0/1 ")
        self.assertRegex(output, r"slots: 15\d\nDurations recorded .*: 1\nOnly estimated .*: 2,")
        self.assertFalse((self.root / "trace").exists())

    def test_a_history_that_cannot_be_written_fails_no_run(self) -> None:
        (self.root / "history").touch()
        self.assertIn("cannot record script/passes", self.ends(self.start("passes"), 0))

    def test_the_cpu_time_includes_a_daemon_that_nobody_waits_for(self) -> None:
        account = Account.open()
        if not account:
            self.skipTest("this account cannot create cgroups")
        account.close()
        self.ends(self.start("daemon"), 0)
        (run,) = json.loads((self.root / "history/script/daemon.json").read_text())
        self.assertGreater(run["cpu_seconds"], 0.9)

    def test_a_resumed_routine_run_keeps_its_suites_and_the_next_takes_others(self) -> None:
        suites = "".join(f"script/{name} = 1 one : echo {name} >>trace\n" for name in "bcd")
        suites += "script/passes = 1 one : true\n"
        first = "[suites]\nscript/a = 1 one : echo a >>trace; test -e repaired\n"
        rest = CATALOG[CATALOG.index("[kinds]"):]
        (self.root / "tests/suites.ini").write_text(first + suites + rest)
        self.ends(self.start("routine"), 1, "build a")
        (self.root / "repaired").touch()
        self.ends(self.start("passes"), 0, "build")
        self.ends(self.start("routine", "--resume"), 0, "build a")
        self.ends(self.start("routine"), 0, "build b")
        self.ends(self.start("routine", "--shard=1/2"), 2)
