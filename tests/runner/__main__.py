"""The command line."""
import argparse
import fcntl
import math
import os
import re
import shlex
import signal
import subprocess
import sys
import time

from . import report, results, routine, scheduling, selection
from .catalog import CATALOG, SLOTS_PER_CPU, Catalog, Refusal, Suite
from .execution import Execution
from .history import History
from .results import RESULTS, Result

LAST_SELECTION = RESULTS / "selection"
LAST_ROUTINE = RESULTS / "routine"
NAMES = """A NAME is one of:
  routine     all unit suites, a fifth of lab and stories, and a tenth of the others, in turn
  a set       {sets}
  a kind      {kinds}
  an area     {areas}
  a suite     lab/MirrorTest, stories/wizard, 'guests/*-13'
  a class     FailoverMachineTest, 'Backup*Test'
  some tests  'MirrorTest#*read_only', 'stories/monitoring#power cut', 'ansible/run#files'
"""


def parse_arguments(catalog: Catalog) -> argparse.Namespace:
    names = {key: " ".join(getattr(catalog, key)) for key in ("sets", "kinds", "areas")}
    parser = argparse.ArgumentParser(
        prog="tests/run",
        description=f"Runs suites of {CATALOG}, and keeps their logs in {RESULTS}.",
        epilog=NAMES.format(**names),
        formatter_class=argparse.RawDescriptionHelpFormatter,
    )
    add = parser.add_argument
    add("names", nargs="*", metavar="NAME", help="what to run; see below")
    add("--changed", nargs="?", const="HEAD", metavar="COMMIT",
        help="add the suites that the changes since COMMIT (default: HEAD) affect")
    add("--failed", action="store_true", help="add the last failures, with their -D options")
    add("--debian", type=int, choices=(12, 13),
        help="of the suites that exist for both Debian releases, run only those for this one")
    add("--shard", type=parse_shard, metavar="I/N", help="run only one of N similar shards")
    add("--resume", action="store_true",
        help="do not repeat suites that have passed; alone, it continues the last run")
    add("--minutes", type=float, default=math.inf, help="skip suites that would end later")
    add("--slots", type=int, default=SLOTS_PER_CPU * len(os.sched_getaffinity(0)),
        help="how much runs side by side (default: two for each CPU)")
    add("--list", "--dry-run", action="store_true",
        help="only print the selected suites, or all, and predict the time of their run")
    add("-D", dest="properties", action="append", default=[], metavar="KEY=VALUE",
        help="a system property for Java tests")
    arguments = parser.parse_intermixed_args()
    if arguments.slots < 1:
        parser.error("--slots must be at least 1")
    if arguments.shard and routine.NAME in arguments.names:
        parser.error("a routine run has no shards, because each machine selects other suites")
    return arguments


def parse_shard(text: str) -> tuple[int, int]:
    match = re.fullmatch(r"(\d+)/(\d{1,3})", text)
    if not match or not 1 <= int(match[1]) <= int(match[2]):
        raise argparse.ArgumentTypeError(f"'{text}' is not a shard such as 1/8 or 8/8")
    return int(match[1]), int(match[2])


def git(*words: str) -> str:
    # Under sudo, the checkout belongs to another user.
    command = ["git", "-c", f"safe.directory={os.getcwd()}", *words]
    done = subprocess.run(command, capture_output=True, text=True, errors="replace")
    if done.returncode != 0:
        raise Refusal(f"git {shlex.join(words)} failed: {done.stderr.strip()}")
    return done.stdout.rstrip("\n")


def changed_paths(commit: str) -> list[str]:
    changed = git("diff", "-z", "--name-only", "--no-renames", "--merge-base", commit, "--")
    return (changed + git("ls-files", "-z", "--others", "--exclude-standard")).split("\0")[:-1]


def select_routine(catalog: Catalog, history: History, resume: bool) -> list[str]:
    if resume and LAST_ROUTINE.exists():  # Its results have changed whose turn it is.
        return LAST_ROUTINE.read_text().splitlines()
    chosen = routine.select(catalog, history)
    report.routine(chosen)
    return [suite.selector for suite in chosen.suites]


def select(catalog: Catalog, history: History, arguments: argparse.Namespace) -> list[Suite]:
    names = [name for name in arguments.names if name != routine.NAME]
    remembered = []
    if arguments.failed:
        failures = [result for result in results.load().values() if result.status != "passed"]
        remembered = [result.selector for result in failures]
        earlier = [each for result in failures for each in result.properties]
        arguments.properties = arguments.properties or list(dict.fromkeys(earlier))
    elif not arguments.names and arguments.changed is None:
        if arguments.resume and LAST_SELECTION.exists() and not arguments.shard:
            remembered = LAST_SELECTION.read_text().splitlines()
        elif arguments.list or arguments.shard:
            names = ["*"]
        else:
            raise Refusal("Name what to run, as in: tests/run quick. See: tests/run --help")
    if routine.NAME in arguments.names:
        remembered += select_routine(catalog, history, arguments.resume)
    existing = {suite.name for suite in catalog.suites + catalog.long_suites}
    remembered = [each for each in remembered if each.partition("#")[0] in existing]
    suites = selection.by_names(catalog, names + remembered)
    if arguments.changed is not None:
        affected = selection.by_changes(catalog, changed_paths(arguments.changed))
        suites = selection.merged(suites + affected)
    if arguments.debian:
        suites = selection.on_debian(suites, arguments.debian)
    return selection.shard(suites, *arguments.shard) if arguments.shard else suites


def due_suites(suites: list[Suite], arguments: argparse.Namespace) -> list[Suite]:
    return results.unfinished(suites, arguments.properties) if arguments.resume else suites


def run(
    catalog: Catalog, history: History, suites: list[Suite], arguments: argparse.Namespace
) -> int:
    selectors = "".join(f"{suite.selector}\n" for suite in suites)
    LAST_SELECTION.write_text(selectors)
    if routine.NAME in arguments.names:
        LAST_ROUTINE.write_text(selectors)
    due = due_suites(suites, arguments)
    for suite in due:
        results.forget(suite)

    commit = git("describe", "--always", "--dirty") if os.path.exists(".git") else ""
    seconds = arguments.minutes * 60
    execution = Execution(
        catalog, history, arguments.slots, time.monotonic() + seconds, arguments.properties, commit
    )
    for number in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP):
        if signal.getsignal(number) != signal.SIG_IGN:  # As under nohup.
            signal.signal(number, execution.interrupt)
    execution.run(selection.fitting(catalog, due, arguments.slots, seconds))

    stored = results.load()
    ended = [stored[suite.selector] for suite in suites if suite.selector in stored]
    reason = "interrupted" if execution.interrupted else "no time left"
    left_out = [Result(s.selector, "skipped", reason) for s in suites if s.selector not in stored]
    report.table(ended + left_out, commit)
    failed = any(result.status != "passed" for result in ended)
    if failed or left_out:
        again = ["tests/run", "--resume", *(f"-D{each}" for each in arguments.properties)]
        print("To run those that have not passed:", shlex.join(again))
    return 130 if execution.interrupted else int(failed)


def main() -> int:
    catalog = Catalog(CATALOG.read_text(encoding="utf-8-sig"))
    arguments = parse_arguments(catalog)
    history = History.of_machine()
    suites = select(catalog, history, arguments)
    if arguments.list:
        signal.signal(signal.SIGPIPE, signal.SIG_DFL)
        slots = arguments.slots
        due = due_suites(suites, arguments)
        due = selection.fitting(catalog, due, slots, arguments.minutes * 60)
        report.listing(due, history, slots, scheduling.predict(catalog, due, slots, history))
        return 0
    if not suites:
        print("No suite is selected.")
        return 0
    RESULTS.mkdir(parents=True, exist_ok=True)
    with (RESULTS / "lock").open("w") as lock:
        try:
            fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError as error:
            raise Refusal(
                "Another run uses the build of this checkout. Wait for it, or use a second clone."
            ) from error
        return run(catalog, history, suites, arguments)


if __name__ == "__main__":
    try:
        sys.exit(main())
    except Refusal as refusal:
        print(f"tests/run: {refusal}", file=sys.stderr)
    except PermissionError as error:
        print(f"tests/run: {error}. The tests need root: run them with sudo.", file=sys.stderr)
    sys.exit(2)
