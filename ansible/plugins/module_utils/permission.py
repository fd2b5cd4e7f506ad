"""The checks that keep a play from doing more than it asks for."""

from .command import Failure, SafeKit


def require_restart(allowed: bool, change: str) -> None:
    if not allowed:
        raise Failure(f"{change} This can restart the application, so it was not applied."
                      " To allow it, run the play with -e safekit_allow_restart=true")


def require_no_edits(safekit: SafeKit, name: str) -> None:
    if safekit.query("confdiff", "-m", name)["changed"]:
        raise Failure(f"{name} has edits on this node that were never applied. Review them with"
                      f" safekit confdiff -m {name}, then undo them or run safekit module apply -m {name}")
