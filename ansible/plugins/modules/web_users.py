#!/usr/bin/python

DOCUMENTATION = """
module: web_users
short_description: Set up the web service and its users
description: Internal to the role safekit.cluster.safekit.
"""

from ..module_utils.command import REQUIRED, SECRET, STATE, TEXT, Failure, SafeKit, Values, run_module


def set_users(safekit: SafeKit, params: Values) -> None:
    # Admins come first and removals last, because SafeKit always keeps one Admin.
    present = [user for user in params["users"] if user["state"] == "present"]
    present.sort(key=lambda user: bool(user["role"] != "Admin"))
    if present and (not safekit.installed or safekit.query("webserver", "status")["state"] == "NOT_SET_UP"):
        admin = present.pop(0)
        if admin["role"] != "Admin":
            raise Failure("To set up the web service, safekit_web_users needs a user with the role Admin.")
        safekit.run("webservercfg", "-user", admin["name"], stdin=[admin["password"]])
        safekit.report(f"set up the web service with the user {admin['name']}")
    existing = [user["name"] for user in safekit.query("user", "list")["users"]] if safekit.installed else []
    for user in present:
        if user["name"] in existing:
            update(safekit, user["name"], user["role"], user["password"])
        else:
            safekit.run("user", "add", user["name"], "--role", user["role"], stdin=[user["password"]])
            safekit.report(f"add the user {user['name']} with the role {user['role']}")
    for user in params["users"]:
        if user["state"] == "absent" and user["name"] in existing:
            safekit.run("user", "remove", user["name"])
            safekit.report(f"remove the user {user['name']}")


def update(safekit: SafeKit, name: str, role: str, password: str) -> None:
    found = safekit.query("compare", "user", name, "--role", role, stdin=[password])
    if "role" in found["after"]:
        safekit.run("user", "role", name, role)
    if "password" in found["after"]:
        safekit.run("user", "passwd", name, stdin=[password])
    if found["after"]:
        safekit.report(f"user {name}", found["before"], found["after"])


def main() -> None:
    run_module(set_users, users=dict(
        type="list",
        elements="dict",
        options=dict(name=REQUIRED, role=TEXT, password=SECRET, state=STATE),
        required_if=[("state", "present", ["role", "password"])],
    ))


if __name__ == "__main__":
    main()
