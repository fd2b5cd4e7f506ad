"""Sets up the witness, the arbiter and the backups of a mirror."""

from ipaddress import ip_address
from typing import List, Tuple

from .command import NUMBER, SECRET, STATE, TEXT, TEXTS, Failure, SafeKit, Values, options

BUCKET = dict(type="dict", options=dict(access_key=SECRET, secret_key=SECRET, endpoint=TEXT, region=TEXT, proxy=TEXT))
ARBITER = dict(
    type="dict", options=dict(name=TEXT, state=STATE, bucket=BUCKET), required_if=[("state", "present", ["name"])]
)
WITNESS = dict(type="dict", options=dict(addresses=TEXTS, state=STATE))
BACKUP_OPTIONS = dict(
    schedule=TEXT,
    keep_daily=NUMBER,
    keep_weekly=NUMBER,
    keep_monthly=NUMBER,
    verify_days=NUMBER,
    drill=TEXT,
    spool=NUMBER,
)
BACKUP = dict(
    type="dict",
    options=dict(BACKUP_OPTIONS, repository=TEXT, password=SECRET, timeout=NUMBER, state=STATE, bucket=BUCKET),
    required_if=[("state", "present", ["repository", "password"])],
)


def init_options(module: Values) -> Tuple[List[str], Values]:
    """The options and the environment with which init protects a new mirror. Without any, it chooses."""
    arbiter, witness = module["arbiter"], module["witness"]
    if arbiter and arbiter["state"] == "present":
        words, env = bucket_access(arbiter)
        return ["--arbiter", arbiter["name"], *words], env
    words = ["--arbiter", "none"] if arbiter or witness else []
    if witness:
        addresses = " ".join(witness["addresses"] or ["gateway"])
        words += ["--witness", "none" if witness["state"] == "absent" else addresses]
    return words, {}


def set_witness(safekit: SafeKit, module: Values, layout: Values) -> None:
    name, witness = module["name"], module["witness"]
    before = layout.get("witnesses")
    if witness["state"] == "absent":
        if not (layout.get("refusesProtection") or layout.get("arbiter") or layout.get("fencing")):
            require_template(safekit, module, "witness")
            safekit.run("witness", "remove", "-m", name)
            safekit.report(f"{name}: run without protection against split brain")
        return
    addresses = witness["addresses"] or []
    try:
        same = before is not None and list(map(ip_address, before)) == list(map(ip_address, addresses))
    except ValueError as error:
        raise Failure(f"{name}: witness.addresses: {error}") from None
    if not same:
        require_template(safekit, module, "witness")
        safekit.run("witness", "add", *addresses, "-m", name)
        safekit.report(f"{name}: use {', '.join(addresses) or 'the gateway'} as witness")


def set_arbiter(safekit: SafeKit, module: Values, layout: Values) -> None:
    name, arbiter = module["name"], module["arbiter"]
    if arbiter["state"] == "absent":
        if layout.get("arbiter"):
            require_template(safekit, module, "arbiter")
            safekit.run("arbiter", "remove", "-m", name)
            safekit.report(f"{name}: remove the arbiter {layout['arbiter']}")
        return
    words, env = bucket_access(arbiter)
    words += [arbiter["name"], "-m", name]
    found = safekit.query("compare", "arbiter", *words, env=env)
    if "arbiter" in found["after"]:
        require_template(safekit, module, "arbiter")
    if found["after"]:
        safekit.run("arbiter", "add", *words, env=env)
        safekit.report(f"{name}: arbiter", found["before"], found["after"])


def require_template(safekit: SafeKit, module: Values, section: str) -> None:
    """These commands edit userconfig.xml, which the next run would replace with the user's file."""
    if not module["template"] and not (safekit.check_mode and safekit.changes):
        raise Failure(f"{module['name']}: {section} differs from <{section}> in conf/userconfig.xml. Edit that file.")


def set_backup(safekit: SafeKit, module: Values) -> None:
    name, backup = module["name"], module["backup"]
    if backup["state"] == "absent":
        if safekit.query("backup", "list", "-m", name).get("plan"):
            safekit.run("backup", "off", "-m", name)
            safekit.report(f"{name}: end the backups")
        return
    words, env = bucket_access(backup)
    words += [backup["repository"], "-m", name, *options(backup, *BACKUP_OPTIONS)]
    if backup["timeout"] is not None:
        words += ["-t", str(backup["timeout"])]
    env["RESTIC_PASSWORD"] = backup["password"]
    found = safekit.query("compare", "backup", *words, env=env)
    if found["after"]:
        safekit.run("backup", "set", *words, env=env)
        safekit.report(f"{name}: backups", found["before"], found["after"])


def require_no_backups(safekit: SafeKit, name: str) -> None:
    """After the loss of both nodes, backups of an empty application would push the real ones out."""
    listing = safekit.query("backup", "list", "-m", name)
    if listing.get("error"):
        raise Failure(f"{name} was not started, because its repository cannot be read: {listing['error']}")
    if listing["backups"]:
        raise Failure(f"{name} was not started, because it is new but its repository already has backups. To restore"
                      " them, follow rebuilding-a-site.md in the manual. Otherwise, choose another repository.")


def bucket_access(section: Values) -> Tuple[List[str], Values]:
    """The options and the environment. An empty key keeps the stored one, and hides any key of the host."""
    bucket = section["bucket"] or {}
    return options(bucket, "endpoint", "region", "proxy"), {
        "AWS_ACCESS_KEY_ID": bucket.get("access_key") or "",
        "AWS_SECRET_ACCESS_KEY": bucket.get("secret_key") or "",
    }
