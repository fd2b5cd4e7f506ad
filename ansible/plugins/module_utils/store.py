"""What a replica and a history have in common: each keeps recovery points in a store on one node."""

import os

from .command import Failure, SafeKit, Values


def read_listing(safekit: SafeKit, name: str, kind: str, command: str) -> Values:
    """The result of replica list or point list. It has no plan if the module has no such store."""
    listing = safekit.query(command, "list", "-m", name)
    if listing.get("plan") and listing.get("error"):
        safekit.warn(f"{name}: the store of its {kind} cannot be read: {listing['error']}")
    return listing


def changed_settings(section: Values, current: Values) -> Values:
    """An omitted setting keeps its value."""
    wanted = {key: value for key, value in section.items() if key != "state" and value is not None}
    if "store" in wanted:
        wanted["store"] = os.path.normpath(wanted["store"])
    return {key: value for key, value in wanted.items() if value != current.get(key)}


def require_same_place(name: str, kind: str, node_key: str, current: Values, changes: Values) -> None:
    """A move would leave the recovery points behind."""
    if current and (node_key in changes or "store" in changes):
        raise Failure(f"{name} has its {kind} in {current['store']} on {current[node_key]}."
                      " To move it, first remove it with state: absent.")
