"""Finds the nodes that lack the cluster key, and so cannot change the cluster."""

import base64
from typing import List
from xml.etree import ElementTree

from .command import SafeKit


def restricted_nodes(safekit: SafeKit) -> List[str]:
    """Empty on a host without a cluster, as in check mode before the first run."""
    if not safekit.installed or not safekit.query("layout")["node"]:
        return []
    cluster = ElementTree.fromstring(base64.b64decode(safekit.query("cluster", "file", "read")["content"]))
    return sorted({each.attrib["name"] for each in cluster.iter("node") if each.get("access") == "restricted"})
