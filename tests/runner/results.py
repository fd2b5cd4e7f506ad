"""The latest result of each suite. It is stored beside the suite's log as soon as it is known."""
import json
import shutil
from dataclasses import asdict, dataclass, field
from pathlib import Path
from typing import Literal
from xml.etree import ElementTree

from .catalog import Suite

RESULTS = Path("target/test-results")


@dataclass
class Result:
    selector: str
    status: Literal["passed", "skipped", "failed"]
    reason: str = ""
    log: str = ""
    commit: str = ""
    seconds: int = 0
    tests: int = 0
    properties: list[str] = field(default_factory=list)
    failed_tests: list[str] = field(default_factory=list)
    skipped_tests: list[str] = field(default_factory=list)


def directory(suite: Suite) -> Path:
    return RESULTS / suite.file_name


def save(suite: Suite, result: Result) -> None:
    directory(suite).mkdir(parents=True, exist_ok=True)
    draft = directory(suite) / "result.new"
    draft.write_text(json.dumps(asdict(result), indent=1))
    draft.replace(draft.with_suffix(".json"))


def load() -> dict[str, Result]:
    texts = [file.read_text() for file in sorted(RESULTS.glob("*/*/result.json"))]
    stored = [Result(**json.loads(text)) for text in texts if text]  # Empty after a power loss.
    return {result.selector: result for result in stored}


def unfinished(suites: list[Suite], properties: list[str]) -> list[Suite]:
    """Those that have not passed with these properties, or of which some tests have failed."""
    stored = load().values()
    passed = {r.selector for r in stored if r.status == "passed" and r.properties == properties}
    passed -= {r.selector.partition("#")[0] for r in stored if r.status == "failed"}
    return [suite for suite in suites if suite.selector not in passed]


def forget(suite: Suite) -> None:
    """Forgetting a whole suite includes its filtered runs."""
    for pattern in (str(directory(suite)), f"{directory(suite)}.*"):
        for each in Path().glob(pattern):
            shutil.rmtree(each)


def evaluate(suite: Suite, exit_code: int) -> Result:
    """The result of a finished suite, from its exit code and its JUnit reports."""
    result = Result(suite.selector, "passed")
    reports = sorted(directory(suite).glob("TEST-*.xml"))
    for report in reports:
        try:
            for case in ElementTree.parse(report).iter("testcase"):
                _count(case, result)
        except ElementTree.ParseError as error:
            result.failed_tests.append(f"{report.name} is incomplete: {error}")
    if exit_code != 0 or result.failed_tests:
        result.status, result.reason = "failed", f"exit code {exit_code}"
    elif result.tests == 0 and (reports or not suite.is_script):
        result.status, result.reason = "failed", "no test ran"
    return result


def _count(case: ElementTree.Element, result: Result) -> None:
    owner = case.get("classname", "")
    if owner.startswith("safekit."):
        owner = owner.rpartition(".")[2]
    for child in case:
        message = child.get("message") or (child.text or "").strip().partition("\n")[0]
        message = " ".join(message.split()) or "no reason given"
        line = f"{owner}#{case.get('name')}: {message[:200]}"
        if child.tag == "skipped":
            result.skipped_tests.append(line)
            return
        if child.tag in ("failure", "error"):
            result.failed_tests.append(line)
    result.tests += 1
