#!/usr/bin/python

DOCUMENTATION = """
module: node_info
short_description: Report a host's cluster and modules
description: Internal to the role safekit.cluster.safekit.
"""

from ..module_utils.access import restricted_nodes
from ..module_utils.command import MAPPING, REQUIRED, SafeKit, Values, run_module


def inspect(safekit: SafeKit, params: Values) -> Values:
    """Also returns the parameters, because other hosts cannot see this host's role defaults and play variables."""
    node = dict(params, installed=safekit.installed, member="", modules=[])
    if safekit.installed:
        layout = safekit.query("layout")
        node.update(
            member=layout["node"],
            nodes=layout["nodes"],
            lans={lan["name"]: lan["addresses"] for lan in layout["lans"]},
            modules=[module["module"] for module in layout["modules"]],
        )
    if node["member"]:
        node["cannot_reach"] = safekit.query("cluster", "confinfo")["unreachable"]
        node["restricted"] = node["member"] in restricted_nodes(safekit)
    return node


def main() -> None:
    run_module(inspect, host=REQUIRED, name=REQUIRED, addresses=MAPPING)


if __name__ == "__main__":
    main()
