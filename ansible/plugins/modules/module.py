#!/usr/bin/python

DOCUMENTATION = """
module: module
short_description: Create or change a SafeKit module on all its nodes
description: Internal to the role safekit.cluster.safekit.
"""

from ..module_utils import from_files, from_template
from ..module_utils.command import FLAG, MAPPING, REQUIRED, SECRET, TEXT, TEXTS, Failure, SafeKit, Values, run_module
from ..module_utils.history import HISTORY, set_history
from ..module_utils.permission import require_no_edits, require_restart
from ..module_utils.protection import ARBITER, BACKUP, WITNESS, require_no_backups, set_arbiter, set_backup, set_witness
from ..module_utils.replica import REPLICA, replica_state, require_no_recovery_points, set_replica

INITIAL = dict(
    source=TEXT, allow_restart=FLAG, answers=MAPPING, password=SECRET,
    directories=TEXTS, services=TEXTS, ports=TEXTS, url=TEXT, image=TEXT, commit=TEXT, drill=FLAG,
)
DEFINITION = dict(
    name=REQUIRED, mode=dict(default="mirror"), nodes=TEXTS, initial=dict(type="dict", options=INITIAL),
    template=TEXT, update=FLAG, virtual_ip=TEXT, answers=MAPPING, files=MAPPING, arbiter=ARBITER, backup=BACKUP,
    witness=WITNESS, replica=REPLICA, history=HISTORY, imports=FLAG,
)


def set_module(safekit: SafeKit, params: Values) -> None:
    module = params["definition"]
    name = module["name"]
    if replica_state(safekit, name) == "promoted":
        safekit.warn(f"{name} was skipped, because its replica is promoted. Run the play again after:"
                     f" safekit replica failback -m {name}")
        return
    origin = from_template if module["template"] else from_files
    may_start = params["allow_restart"] or module["initial"]["allow_restart"]
    if module["imports"] and not safekit.check_mode:
        from_template.await_import(safekit, name)
    layout = layout_of(safekit, name)
    is_new = not layout
    if is_new:
        require_restart(may_start, f"{name} is new.")
        origin.create(safekit, module)
        safekit.report(f"{name}: create it on {', '.join(module['nodes'])}")
        if safekit.check_mode:
            return
        layout = layout_of(safekit, name)
    if layout["mode"] != module["mode"]:
        raise Failure(f"{name} is not a {module['mode']}: set its mode to {layout['mode']}.")
    if not is_new:
        copy_to_new_nodes(safekit, module, layout)
        origin.update(safekit, module, params["allow_restart"])
    elif module["template"]:
        from_template.check_answers(safekit, module)
    # A witness replaces an arbiter in one step, so it comes before the arbiter's removal. A refusal comes after it.
    if module["witness"] and module["witness"]["state"] == "present":
        set_witness(safekit, module, layout_of(safekit, name))
    if module["arbiter"]:
        set_arbiter(safekit, module, layout_of(safekit, name))
    if module["witness"] and module["witness"]["state"] == "absent":
        set_witness(safekit, module, layout_of(safekit, name))

    instances = safekit.query("status", "-m", name)["modules"][0]["nodes"]
    replicated = bool(layout.get("replication"))
    without_data = {
        each["node"] for each in instances if replicated and each["copy"] == "new" and each["state"] in ("STOP", "WAIT")
    }
    first_start = is_new or without_data == set(module["nodes"])
    if module["imports"] and from_template.import_state(safekit, name):
        first_start = True
    if first_start:
        require_restart(may_start, f"{name} has never been started.")
        start_first_time(safekit, module, replicated)
    else:
        for each in instances:
            node = each["node"]
            if node in without_data:
                safekit.warn(f"{node} has no copy of the data of {name}. To replace its files with those of"
                             f" the primary, run: safekit -H {node} second -m {name}")
            elif each["state"] == "STOP":
                safekit.warn(f"{name} stays stopped on {node}. To start it, run: safekit module start -m {name}")
    if module["backup"] and not first_start:
        set_backup(safekit, module)
    if module["replica"]:
        set_replica(safekit, module)
    if module["history"]:
        set_history(safekit, module)


def layout_of(safekit: SafeKit, name: str) -> Values:
    """Empty if the module is not configured on this node."""
    modules = safekit.query("layout")["modules"] if safekit.installed else []
    return next((each for each in modules if each["module"] == name), {})


def copy_to_new_nodes(safekit: SafeKit, module: Values, layout: Values) -> None:
    name, nodes = module["name"], module["nodes"]
    if module["mode"] == "mirror" and not set(nodes) <= set(layout["nodes"]):
        raise Failure(f"{name} belongs to {' and '.join(layout['nodes'])}. The role never moves a module.")
    copies = [each for each in safekit.query("cluster", "state")["modules"] if each["module"] == name]
    if len({each["signature"] for each in copies}) > 1:
        raise Failure(f"The nodes have different configurations of {name}. On the node that has the right one,"
                      f" run: safekit module apply -m {name}")
    missing = sorted(set(nodes) - {each["node"] for each in copies})
    if missing:
        require_no_edits(safekit, name)
        safekit.run("-H", ",".join(nodes), "-E", name, "--force")
        safekit.report(f"{name}: copy its configuration to {', '.join(missing)}")


def start_first_time(safekit: SafeKit, module: Values, replicated: bool) -> None:
    """SafeKit itself also refuses a source that would replace newer data."""
    name, source = module["name"], module["initial"]["source"]
    if replicated and not source:
        raise Failure(f"{name} has never been started: set initial.source to the node whose data is kept.")
    require_no_recovery_points(safekit, name)
    if module["backup"] and module["backup"]["state"] == "present":
        set_backup(safekit, module)
        require_no_backups(safekit, name)
    for finding in safekit.query("healthcheck", "-m", name)["results"]:
        if finding["level"] == "error" and finding.get("code") != "NO_PRIMARY":
            raise Failure(f"{name} was not started: {finding['what']}. Follow the advice of"
                          f" safekit healthcheck -m {name}, then run the play again.")
    safekit.run("module", "start", "-m", name, *(["--source", source] if replicated else []))
    safekit.report(f"{name}: start it" + (f" with the data of {source}" if replicated else ""))


def main() -> None:
    run_module(set_module, definition=dict(type="dict", options=DEFINITION), allow_restart=FLAG)


if __name__ == "__main__":
    main()
