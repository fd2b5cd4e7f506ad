#!/usr/bin/python

DOCUMENTATION = """
module: trust
short_description: Give restricted nodes full access
description: Internal to the role safekit.cluster.safekit.
"""

from ..module_utils.access import restricted_nodes
from ..module_utils.command import TEXTS, SafeKit, Values, run_module


def trust(safekit: SafeKit, params: Values) -> None:
    """An arbiter or a replica needs the cluster key once it gets a mirror or a farm of its own."""
    for node in restricted_nodes(safekit):
        if node in params["nodes"]:
            safekit.run("cluster", "trust", node)
            safekit.report(f"give {node} full access")


def main() -> None:
    run_module(trust, nodes=TEXTS)


if __name__ == "__main__":
    main()
