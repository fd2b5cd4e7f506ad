"""Sets up the history of a mirror."""

from typing import List

from .command import NUMBER, STATE, TEXT, Failure, SafeKit, Values, options
from .store import changed_settings, read_listing, require_same_place

HISTORY = dict(type="dict", options=dict(state=STATE, node=TEXT, store=TEXT, size=NUMBER, keep_hours=NUMBER))

# The refusals of a release without histories: by its command, by its safeadmin, and on behalf of the other node.
TOO_OLD = ("there is no command 'point", "is not available in this version", "still runs the previous release")


def history_options(safekit: SafeKit, module: Values) -> List[str]:
    """Keeps init from creating its default store, which may be in another place than the wanted one."""
    if not module["history"] or not safekit.installed:
        return []
    try:
        safekit.query("point", "list", "-m", module["name"])
    except Failure as failure:  # The current release also fails, because the module does not exist yet.
        if is_too_old(failure):
            return []
    return ["--history", "off"]


def set_history(safekit: SafeKit, module: Values) -> None:
    name, history = module["name"], module["history"]
    try:
        converge(safekit, name, history)
    except Failure as failure:
        if not is_too_old(failure):
            raise
        if history["state"] == "present":
            safekit.warn(f"The history of {name} was skipped, because a node runs a release of SafeKit without"
                         " histories. Run the play with -e safekit_version=latest -e safekit_allow_switchover=true")


def is_too_old(failure: Failure) -> bool:
    return any(refusal in str(failure) for refusal in TOO_OLD)


def converge(safekit: SafeKit, name: str, history: Values) -> None:
    current = current_settings(safekit, name)
    if history["state"] == "absent":
        if current:
            safekit.run("point", "disable", "-m", name)
            safekit.report(f"{name}: end the history on {current['node']}, and keep its recovery points")
        return
    changes = changed_settings(history, current)
    require_same_place(name, "history", "node", current, changes)
    if changes or not current:
        node = [changes["node"]] if "node" in changes else []
        safekit.run("point", "enable", *node, "-m", name, *options(changes, "store", "size", "keep_hours"))
        if current:
            safekit.report(f"{name}: history", {key: current[key] for key in changes}, changes)
        else:
            safekit.report(f"{name}: history", {"state": "absent"}, {"state": "present", **changes})


def current_settings(safekit: SafeKit, name: str) -> Values:
    """Empty without a history."""
    plan = read_listing(safekit, name, "history", "point").get("plan")
    if not plan:
        return {}
    return dict(node=plan["node"], store=plan["directory"], size=plan["maxGibibytes"], keep_hours=plan["keepHours"])
