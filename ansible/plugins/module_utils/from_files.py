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
    safekit.run("module", "install", "-m", name, safekit.temporary_file(packed.getvalue(), "module.safe"))
    try:
        safekit.run("-H", ",".join(module["nodes"]), "-E", name)
    except Failure:
        safekit.run("module", "uninstall", "-m", name)
        raise


def update(safekit: SafeKit, module: Values, allow_restart: bool) -> None:
    name = module["name"]
    require_no_edits(safekit, name)
    wanted = contents(module)
    stored = {each["name"]: each["signature"] for each in safekit.query("module", "file", "list", "-m", name)["files"]}
    previous = {
        path: read(safekit, name, path) if path in stored else None
        for path in wanted if stored.get(path) != signature(wanted[path])
    }
    if not previous:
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
    for node in impact["nodes"]:
        reasons = node["reasons"] if node["effect"] == "NEEDS_STOP" else []
        # A checker that fails at once would restart the application without any plan saying so.
        reasons += [each["what"] for each in node["findings"] if each.get("code") == "CHECKER_DOWN"]
        if reasons:
            require_restart(allow_restart, f"{name}: {'; '.join(reasons)}.")
    if safekit.check_mode:
        return
    plan = safekit.query("module", "apply", "-m", name, "--dry-run")
    if plan.get("source"):
        directory = plan["directories"][0]["content"]["path"]
        raise Failure(f"{name}: the role does not choose whose files to keep in {directory}."
                      f" First run: safekit module add-directory {directory} -m {name}")
    if plan["active"]:
        require_restart(allow_restart, f"{name}: {USERCONFIG} changes.")


def signature(content: Optional[bytes]) -> str:
    return "none" if content is None else hashlib.sha256(content).hexdigest()


def read(safekit: SafeKit, name: str, path: str) -> bytes:
    return base64.b64decode(safekit.query("module", "file", "read", path, "-m", name)["content"])


def replace(safekit: SafeKit, name: str, path: str, old: Optional[bytes], new: Optional[bytes]) -> None:
    action = ["delete", path] if new is None else ["write", path, "--from", safekit.temporary_file(new)]
    safekit.run("module", "file", *action, "-m", name, "--expect", signature(old))
