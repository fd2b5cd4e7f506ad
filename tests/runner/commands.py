"""The command line and the environment of a suite."""
import os
import shlex
from pathlib import Path

from .catalog import Suite


def environment(**variables: str) -> dict[str, str]:
    tools = Path.cwd() / "target"
    return {
        **os.environ,
        # packaging/prepare puts Maven and Node.js there if the machine has no suitable version.
        "PATH": f"{tools}/maven/bin:{tools}/nodejs/bin:{os.environ['PATH']}",
        **variables,
    }


def shell(command: str) -> list[str]:
    return ["bash", "-euc", command]


def command(suite: Suite, directory: Path, properties: list[str]) -> list[str]:
    """The suite leaves its JUnit reports in the directory, which is absolute."""
    if suite.is_script:
        package = os.environ.get("DEB") or "target/packages/*.deb"
        variables = [f"DEB={package}", f"FILTER={suite.filter}", f"REPORTS={directory}"]
        return ["env", *variables, *shell(suite.command)]
    if suite.kind == "stories":
        return [
            "env", f"PLAYWRIGHT_JUNIT_OUTPUT_FILE={directory}/TEST-stories.xml",
            "packaging/npm-run", "stories", f"stories/{suite.short_name}.story.ts",
            "--reporter=list,junit", f"--output={directory}/screenshots",
            *([f"--grep={suite.filter}"] if suite.filter else []),
        ]
    return [
        *shell('JAVA_HOME=$(packaging/jdk) exec "$0" "$@"'), "mvn", "-B", "-pl", str(suite.part),
        f"-Dtest.reports={directory}", f"-DtempDir=surefire-{suite.kind}-{suite.short_name}",
        *(_lab_options(suite) if suite.kind == "lab" else _unit_options(suite)),
        *(f"-D{each}" for each in properties), "surefire:test",
    ]


def _lab_options(suite: Suite) -> list[str]:
    tests = suite.selector.removeprefix("lab/")
    return ["-Pacceptance", f"-Dtest={tests}", *shlex.split(suite.command)]


def _unit_options(suite: Suite) -> list[str]:
    # Suites run side by side, so none may write classes. The empty phase `compile` only makes
    # Maven find those of the other parts.
    options = ["-am", "compile", "-Dmaven.main.skip", "-Dmaven.resources.skip"]
    options += ["-Dsurefire.failIfNoSpecifiedTests=false"]
    if suite.filter:
        return [*options, f"-Dtest={suite.filter}"]
    tag = suite.short_name.partition("-")[2]
    groups = {"": "!extended & !slow", "extended": "extended & !slow"}.get(tag, tag)
    # Naming the classes leaves out those of the parts that this one depends on.
    return [*options, f"-Dgroups={groups}", "-Dtest=" + ",".join(map(str, suite.unit_classes()))]
