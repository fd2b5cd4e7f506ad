#!/usr/bin/python

DOCUMENTATION = """
module: join
short_description: Add an inviting node to this node's cluster
description: Internal to the role safekit.cluster.safekit.
"""

from ..module_utils.command import REQUIRED, SECRET, SafeKit, Values, run_module


def join(safekit: SafeKit, node: Values) -> None:
    safekit.run("cluster", "join", node["address"].strip("[]"), "-", node["name"], stdin=[node["code"]])
    safekit.report(f"add the node {node['name']}")


def main() -> None:
    run_module(join, name=REQUIRED, address=REQUIRED, code=SECRET)


if __name__ == "__main__":
    main()
