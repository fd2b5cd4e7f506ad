"""Creates a SafeKit module with safekit init, and keeps its answers up to date."""

from typing import List, Tuple

from .command import Failure, SafeKit, Values, options
from .permission import require_restart


def create(safekit: SafeKit, module: Values) -> None:
    initial = module["initial"]
    words = [module["template"], "-m", module["name"], *settings({**initial["answers"], **module["answers"]})]
    words += options(initial, "source", "services", "ports", "url", "image", "commit")
    if module["mode"] == "mirror":
        words += ["--peer", next(node for node in module["nodes"] if node != initial["source"])]
    if module["virtual_ip"]:
        words += ["--ip", module["virtual_ip"]]
    for directory in initial["directories"] or []:
        words += ["--directory", directory]
    if initial["drill"]:
        words += ["--drill", "yes"]
    if initial["password"]:
        words += ["--password", "-"]
    safekit.run("init", *words, "--yes", stdin=[initial["password"] or ""])


def update(safekit: SafeKit, module: Values, allow_restart: bool) -> None:
    name = module["name"]
    plans = []
    if module["update"]:
        command = ["module", "update", "-m", name]
        plan = safekit.query(*command, "--dry-run")
        # The further lines quote the module's files, which may hold secrets.
        plans.append((command, {**plan, "changes": plan["changes"][:1]}))
    if module["virtual_ip"]:
        command = ["module", "set-vip", module["virtual_ip"], "-m", name]
        plans.append((command, safekit.query(*command, "--dry-run")))
    if module["answers"]:
        plans.append(plan_answers(safekit, module))
    for command, plan in plans:
        if plan["outcome"] != "UNCHANGED":
            change = f"{name}: {' '.join(plan['changes'])}"
            if plan["active"]:
                require_restart(allow_restart, change)
            safekit.run(*command, "--yes")
            safekit.report(change)


def plan_answers(safekit: SafeKit, module: Values) -> Tuple[List[str], Values]:
    command = ["module", "set-macro", *settings(module["answers"]), "-m", module["name"]]
    return command, safekit.query(*command, "--dry-run")


def check_answers(safekit: SafeKit, module: Values) -> None:
    """Only warns, because init has accepted them, and has already taken the application from systemd."""
    if module["answers"]:
        try:
            plan_answers(safekit, module)
        except Failure as failure:
            safekit.warn(f"Before the next run, move the answers that are not macros to initial.answers: {failure}")


def settings(answers: Values) -> List[str]:
    return [word for name, value in answers.items() for word in ("--set", f"{name}={value}")]
