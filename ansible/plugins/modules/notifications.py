#!/usr/bin/python

DOCUMENTATION = """
module: notifications
short_description: Set up the notification targets
description: Internal to the role safekit.cluster.safekit.
"""

from ..module_utils.command import NUMBER, REQUIRED, SECRET, STATE, TEXT, TEXTS, SafeKit, Values, options, run_module

OPTIONS = {
    **dict.fromkeys(["host", "protocol", "from", "login", "ca_file", "format", "proxy", "command"], TEXT),
    **dict.fromkeys(["to", "events", "modules", "levels", "keys"], TEXTS),
    **dict.fromkeys(["port", "delay", "keepalive"], NUMBER),
    "template": {"type": "json"},
}
SECRETS = dict.fromkeys(["password", "url", "secret", "token"], SECRET)  # In the order in which safekit reads them.


def set_targets(safekit: SafeKit, params: Values) -> None:
    for target in params["targets"]:
        name = target["name"]
        if not safekit.installed:
            if target["state"] == "present":
                safekit.report(f"notification target {name}")
        elif target["state"] == "present":
            set_target(safekit, target)
        elif any(each["name"] == name for each in safekit.query("notification", "status")["targets"]):
            safekit.run("notification", "remove", name)
            safekit.report(f"remove the notification target {name}")


def set_target(safekit: SafeKit, target: Values) -> None:
    dashes = {name: "-" if target[name] else target[name] for name in SECRETS}
    secrets = [target[name] for name in SECRETS if target[name]]
    words = [target["type"], target["name"], *options(target, *OPTIONS), *options(dashes, *SECRETS)]
    if target["arguments"] is not None:
        words += [f"--arg={argument}" for argument in target["arguments"] or [""]]
    found = safekit.query("compare", *words, stdin=secrets)
    if found["after"]:
        safekit.run("notification", "set", *words, stdin=secrets)
        safekit.report(f"notification target {target['name']}", found["before"], found["after"])


def main() -> None:
    run_module(set_targets, targets=dict(
        type="list",
        elements="dict",
        options=dict(OPTIONS, name=REQUIRED, type=TEXT, state=STATE, arguments=TEXTS, **SECRETS),
        required_if=[("state", "present", ["type"])],
    ))


if __name__ == "__main__":
    main()
