"""Sets up the arbiter and the backups of a mirror."""

from typing import List, Tuple

from .command import NUMBER, SECRET, STATE, TEXT, Failure, SafeKit, Values, options

BUCKET = dict(type="dict", options=dict(access_key=SECRET, secret_key=SECRET, endpoint=TEXT, region=TEXT, proxy=TEXT))
ARBITER = dict(
    type="dict", options=dict(name=TEXT, state=STATE, bucket=BUCKET), required_if=[("state", "present", ["name"])]
)
BACKUP_OPTIONS = dict(
    schedule=TEXT, keep_daily=NUMBER, keep_weekly=NUMBER, keep_monthly=NUMBER, verify_days=NUMBER, spool=NUMBER
)
BACKUP = dict(
    type="dict",
    options=dict(BACKUP_OPTIONS, repository=TEXT, password=SECRET, timeout=NUMBER, state=STATE, bucket=BUCKET),
    required_if=[("state", "present", ["repository", "password"])],
)


def set_arbiter(safekit: SafeKit, module: Values, layout: Values) -> None:
    name, arbiter = module["name"], module["arbiter"]
    if arbiter["state"] == "absent":
        if layout.get("arbiter"):
            require_template(safekit, module)
            safekit.run("arbiter", "remove", "-m", name)
            safekit.report(f"{name}: remove the arbiter {layout['arbiter']}")
        return
    words, env = bucket_access(arbiter)
    words += [arbiter["name"], "-m", name]
    found = safekit.query("compare", "arbiter", *words, env=env)
    if "arbiter" in found["after"]:
        require_template(safekit, module)
    if found["after"]:
        safekit.run("arbiter", "add", *words, env=env)
        safekit.report(f"{name}: arbiter", found["before"], found["after"])


def require_template(safekit: SafeKit, module: Values) -> None:
    """The arbiter commands edit userconfig.xml, which the next run would replace with the user's file."""
    if not module["template"] and not (safekit.check_mode and safekit.changes):
        raise Failure(f"{module['name']}: arbiter differs from <arbiter> in conf/userconfig.xml. Edit that file.")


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
