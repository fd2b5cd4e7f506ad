#!/usr/bin/python

DOCUMENTATION = """
module: first_node
short_description: Create a cluster on its first node
description: Internal to the role safekit.cluster.safekit.
"""

from xml.sax.saxutils import quoteattr

from ..module_utils.command import MAPPING, Failure, SafeKit, Values, run_module


def create(safekit: SafeKit, params: Values) -> None:
    if safekit.installed and safekit.query("layout")["node"]:
        raise Failure("This node has kept a cluster from an earlier installation. Run the play again to use it.")
    lines = ["<cluster>", "  <lans>"]
    for lan, addresses in params["lans"].items():
        lines.append(f"    <lan name={quoteattr(lan)}>")
        for node, address in addresses.items():
            written = f"[{address.strip('[]')}]" if ":" in address else address
            lines.append(f"      <node name={quoteattr(node)} addr={quoteattr(written)}/>")
        lines.append("    </lan>")
    xml = "\n".join([*lines, "  </lans>", "</cluster>", ""])
    safekit.run("cluster", "config", safekit.temporary_file(xml.encode(), "cluster.xml"))
    safekit.report("cluster.xml", "", xml)


def main() -> None:
    run_module(create, lans=MAPPING)


if __name__ == "__main__":
    main()
