#!/usr/bin/python

DOCUMENTATION = """
module: upgrade
short_description: Bring all nodes to the installed version
description: Internal to the role safekit.cluster.safekit.
"""

from ..module_utils.command import FLAG, Failure, SafeKit, Values, run_module


def upgrade(safekit: SafeKit, params: Values) -> None:
    interrupt = ["--interrupt"] if params["allow_restart"] else []
    plan = safekit.query("upgrade", "plan", *interrupt)
    versions = {node.get(key) for node in plan["nodes"] for key in ("running", "installed")} - {None}
    predicted = safekit.check_mode and params["new_package"]
    if len(versions) == 1 and not predicted:
        return
    if not params["allow_switchover"]:
        safekit.warn("Some nodes keep running an older version of SafeKit. To upgrade them one at a time,"
                     " run the play with -e safekit_allow_switchover=true")
    elif predicted:
        safekit.report("rolling upgrade")
    elif plan["verdict"] == "REFUSED":
        raise Failure(f"The upgrade was refused: {plan['conclusion']}\nIn a play, safekit_version selects the"
                      " package, and safekit_allow_restart stands for --interrupt.")
    else:
        safekit.run("upgrade", "run", "--yes", *interrupt)
        safekit.report("rolling upgrade", "", "\n".join([*plan["steps"], ""]))


def main() -> None:
    run_module(upgrade, new_package=FLAG, allow_switchover=FLAG, allow_restart=FLAG)


if __name__ == "__main__":
    main()
