"""Creates a SafeKit module from the user's own files, and keeps them up to date."""

import base64
import hashlib
import io
import stat
import zipfile
from typing import Dict, Optional

from .command import Failure, SafeKit, Values
from .permission import require_no_edits, require_restart

USERCONFIG = "conf/userconfig.xml"


def contents(module: Values) -> Dict[str, bytes]:
    """Restores the final line break, which Ansible's file lookup removes."""
    return {path: (text if text.endswith("\n") else text + "\n").encode() for path, text in module["files"].items()}


def create(safekit: SafeKit, module: Values) -> None:
    name = module["name"]
    packed = io.BytesIO()
    with zipfile.ZipFile(packed, "w") as archive:
        for path, content in contents(module).items():
            entry = zipfile.ZipInfo(path)
            entry.external_attr = (stat.S_IFREG | (0o755 if path.startswith("bin/") else 0o644)) << 16
            archive.writestr(entry, content)
    installed = safekit.installed and name in safekit.query("module", "list")["modules"]
    if not (installed and are_wanted(signatures(safekit, name), module)):
        safekit.run("module", "install", "-m", name, safekit.temporary_file(packed.getvalue(), "module.safe"))
    try:
        safekit.run("-H", ",".join(module["nodes"]), "-E", name, "--force")
    except Failure:
        safekit.run("module", "uninstall", "-m", name)
        raise


def update(safekit: SafeKit, module: Values, allow_restart: bool) -> None:
    name = module["name"]
    wanted = contents(module)
    stored = signatures(safekit, name)
    interrupted = are_wanted(stored, module) and safekit.query("confdiff", "-m", name)["changed"]
    if not are_wanted(stored, module):
        require_no_edits(safekit, name)
    previous = {
        path: read(safekit, name, path) if path in stored else None
        for path in wanted if stored.get(path) != signature(wanted[path])
    }
    if not previous and not interrupted:
        return
    written = []
    try:
        for path, content in previous.items():
            replace(safekit, name, path, content, wanted[path])
            written.append(path)
        review(safekit, name, wanted[USERCONFIG], allow_restart, adds_files=None in previous.values())
        safekit.run("module", "apply", "-m", name, "--yes")
    except Failure:
        # If only the secondary has failed to start, the new files are in effect and must stay.
        if safekit.query("confdiff", "-m", name)["changed"]:
            for path in written:
                replace(safekit, name, path, wanted[path], previous[path])
        raise
    if interrupted:
        safekit.report(f"{name}: apply the files that are already on the node")
    for path, content in previous.items():
        safekit.report(f"{name}: {path}", (content or b"").decode(errors="replace"), wanted[path].decode())


def review(safekit: SafeKit, name: str, userconfig: bytes, allow_restart: bool, adds_files: bool) -> None:
    """Fails unless the play may apply the files. In check mode they have not been written."""
    impact = safekit.query("module", "impact", "-m", name, "--from", safekit.temporary_file(userconfig))
    if not impact["validation"]["valid"]:
        findings = "; ".join(f"line {each['line']}: {each['what']}" for each in impact["validation"]["findings"])
        if not (safekit.check_mode and adds_files):
            raise Failure(f"{name}: {USERCONFIG} is invalid: {findings}")
        safekit.warn(f"{name}: {USERCONFIG} is invalid without the new files, which --check cannot try: {findings}")
    for place in [impact["validation"], *impact["nodes"]]:
        for finding in place["findings"]:
            if finding.get("risk"):
                raise Failure(f"{name}: this change is likely to cause an outage: {finding['what']}. Correct it,"
                              f" or edit the files on a node and run: safekit module apply --force -m {name}")
    for node in impact["nodes"]:
        reasons = "; ".join(node["reasons"])
        if node["effect"] in ("REFUSED", "UNKNOWN", "BUSY"):
            raise Failure(f"{name}: {node['node']} cannot apply the change: {reasons or node['state']}")
        if node["effect"] == "NEEDS_STOP":
            require_restart(allow_restart, f"{name}: {reasons}.")
        for finding in node["findings"]:
            # The checker's action, if it has one, is in no plan.
            if finding.get("code") == "CHECKER_DOWN":
                require_restart(allow_restart, f"{name}: {finding['what']}.")
    if safekit.check_mode:
        return
    by_hand = f"To add a replicated directory, first run: safekit module add-directory DIRECTORY -m {name}"
    try:
        plan = safekit.query("module", "apply", "-m", name, "--dry-run")
    except Failure as failure:
        raise Failure(f"{failure}\n{by_hand}") from failure
    if plan.get("source"):
        raise Failure(f"{name}: the role does not choose whose files to keep. {by_hand}")
    if plan["active"] or plan.get("restarts"):
        require_restart(allow_restart, f"{name}: {USERCONFIG} changes.")


def signatures(safekit: SafeKit, name: str) -> Dict[str, str]:
    return {each["name"]: each["signature"] for each in safekit.query("module", "file", "list", "-m", name)["files"]}


def are_wanted(stored: Dict[str, str], module: Values) -> bool:
    """Whether the node has exactly the play's files, as after a run that was interrupted before it applied them."""
    return stored == {path: signature(content) for path, content in contents(module).items()}


def signature(content: Optional[bytes]) -> str:
    return "none" if content is None else hashlib.sha256(content).hexdigest()


def read(safekit: SafeKit, name: str, path: str) -> bytes:
    return base64.b64decode(safekit.query("module", "file", "read", path, "-m", name)["content"])


def replace(safekit: SafeKit, name: str, path: str, old: Optional[bytes], new: Optional[bytes]) -> None:
    action = ["delete", path] if new is None else ["write", path, "--from", safekit.temporary_file(new)]
    safekit.run("module", "file", *action, "-m", name, "--expect", signature(old))
