"""Creates a SafeKit module with safekit init, and keeps its answers up to date."""

import fcntl
import os
import time
from typing import List, Tuple

from .command import Failure, SafeKit, Values, options
from .history import history_options
from .permission import require_restart
from .protection import init_options

POLL_SECONDS = 10


def create(safekit: SafeKit, module: Values) -> None:
    initial = module["initial"]
    words = [module["template"], "-m", module["name"], *settings({**initial["answers"], **module["answers"]})]
    words += options(initial, "source", "services", "ports", "url", "image", "commit")
    env: Values = {}
    if module["mode"] == "mirror":
        protection, env = init_options(module)
        words += protection + history_options(safekit, module)
        words += ["--peer", next(node for node in module["nodes"] if node != initial["source"])]
    if module["virtual_ip"]:
        words += ["--ip", module["virtual_ip"]]
    for directory in initial["directories"] or []:
        words += ["--directory", directory]
    if initial["drill"]:
        words += ["--drill", "yes"]
    if initial["password"]:
        words += ["--password", "-"]
    if safekit.check_mode and safekit.installed and module["imports"]:
        show_import_plan(safekit, module["name"], words, env)
    safekit.run("init", *words, "--yes", stdin=[initial["password"] or ""], env=env)


def show_import_plan(safekit: SafeKit, name: str, words: List[str], env: Values) -> None:
    """An objection is only a warning, because check mode has skipped the tasks that may remove it."""
    verdict = safekit.query("init", "verify", *words, env=env)
    if verdict["plan"]:
        safekit.report("\n".join(verdict["plan"]))
    for error in verdict["errors"].values():
        safekit.warn(f"{name} cannot be created yet: {error}")


def import_state(safekit: SafeKit, name: str) -> str:
    """Returns "running", "pending", or an empty text if the module has no unfinished import."""
    codes = {each.get("code") for each in safekit.query("status")["matters"] if each.get("module") == name}
    return "running" if "IMPORT_RUNNING" in codes else "pending" if "IMPORT_PENDING" in codes else ""


def await_import(safekit: SafeKit, name: str) -> None:
    """Waits for an earlier run that has lost its connection: its task may still be running, or only its copy."""
    # The lock lasts until this process ends.
    fcntl.flock(os.open(f"/run/safekit-ansible-{name}.lock", os.O_CREAT | os.O_RDONLY, 0o600), fcntl.LOCK_EX)
    while import_state(safekit, name) == "running":
        time.sleep(POLL_SECONDS)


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
            if plan["active"] or plan.get("restarts"):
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
