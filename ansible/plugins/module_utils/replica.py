"""Sets up the replica of a mirror."""

from typing import List

from .command import NUMBER, STATE, TEXT, TEXTS, Failure, SafeKit, Values, options
from .store import changed_settings, read_listing, require_same_place

SETTINGS = dict(
    name=TEXT, store=TEXT, size=NUMBER, addresses=TEXTS, macros=dict(type="dict"),
    compression=dict(type="bool"), bandwidth=NUMBER, keep_hours=NUMBER,
)
REPLICA = dict(type="dict", options=dict(SETTINGS, state=STATE), required_if=[("state", "present", ["name"])])


def set_replica(safekit: SafeKit, module: Values) -> None:
    name, replica = module["name"], module["replica"]
    current = current_settings(safekit, name)
    if replica["state"] == "absent":
        if current:
            safekit.run("replica", "remove", "-m", name)
            safekit.report(f"{name}: remove the replica on {current['name']}, and keep its recovery points")
        return
    changes = differences(replica, current)
    require_same_place(name, "replica", "name", current, changes)
    if changes:
        safekit.run("replica", "add", replica["name"], "-m", name, *arguments(changes))
        safekit.report(f"{name}: replica", {key: current[key] for key in changes if key in current}, changes)
    if "size" in changes and not safekit.check_mode and "size" in differences(replica, current_settings(safekit, name)):
        raise Failure(f"{name}: the store is on a btrfs volume that is smaller than replica.size."
                      " Enlarge that volume, or omit size.")


def current_settings(safekit: SafeKit, name: str) -> Values:
    """Empty without a replica."""
    listing = read_listing(safekit, name, "replica", "replica")
    plan = listing.get("plan")
    if not plan:
        return {}
    return dict(
        name=plan["node"], store=plan["directory"], addresses=plan["addresses"],
        size=round(listing["store"]["totalBytes"] / 2**30) if listing.get("store") else None,
        macros=dict(each.split("=", 1) for each in plan["macros"]),
        compression=plan["compression"], bandwidth=plan["megabits"], keep_hours=plan["keepHours"],
    )


def differences(replica: Values, current: Values) -> Values:
    """The size is a minimum, because a store cannot shrink."""
    wanted = dict(replica)
    if wanted["macros"]:
        wanted["macros"] = {key: str(value).rstrip() for key, value in wanted["macros"].items()}
    if wanted["size"] is not None and current and (current["size"] is None or current["size"] >= wanted["size"]):
        del wanted["size"]
    return changed_settings(wanted, current)


def arguments(changes: Values) -> List[str]:
    words = options(changes, "store", "size", "bandwidth", "keep_hours")
    if "compression" in changes:
        words += ["--compression", "on" if changes["compression"] else "off"]
    if "addresses" in changes:
        words += repeated("--address", changes["addresses"])
    if "macros" in changes:
        words += repeated("--set", [f"{key}={value}" for key, value in changes["macros"].items()])
    return words


def repeated(option: str, values: List[str]) -> List[str]:
    return [word for value in values or ["none"] for word in (option, value)]


def replica_state(safekit: SafeKit, name: str) -> str:
    """Empty without a replica. Unlike replica list, status also works on a node that awaits its upgrade."""
    replicas = safekit.query("status").get("replicas") if safekit.installed else None
    return next((each["state"] for each in replicas or [] if each["module"] == name), "")


def require_no_recovery_points(safekit: SafeKit, name: str) -> None:
    """After the loss of both nodes, an empty application would push the real recovery points out."""
    if replica_state(safekit, name):
        listing = safekit.query("replica", "list", "-m", name)
        if listing.get("error") or listing["store"]["points"]:
            raise Failure(f"{name} was not started, because it is new but already has a replica. To get its data"
                          f" back, follow disaster.md in the manual. Otherwise, run: safekit replica remove -m {name}")
