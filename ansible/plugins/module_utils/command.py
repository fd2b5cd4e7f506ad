"""Runs the safekit command for an Ansible module, and collects the changes that the module reports."""

import json
import os
from typing import Any, Callable, Dict, List, Optional

from ansible.module_utils.basic import AnsibleModule

PROGRAM = "/usr/bin/safekit"
NOT_RUNNING = 3
QUOTED_LINES = 40  # An import reports its progress for hours.

Values = Dict[str, Any]

# Building blocks of argument specifications. The role's argument_specs.yml describes the options.
TEXT: Values = {"type": "str"}
REQUIRED: Values = {"type": "str", "required": True}
SECRET: Values = {"type": "str", "no_log": True}
NUMBER: Values = {"type": "int"}
FLAG: Values = {"type": "bool", "default": False}
TEXTS: Values = {"type": "list", "elements": "str"}
MAPPING: Values = {"type": "dict", "default": {}}
STATE: Values = {"choices": ["present", "absent"], "default": "present"}


class Failure(Exception):
    """Ends the task with a message for the administrator."""


class UnloggedModule(AnsibleModule):  # type: ignore[misc]
    def log(self, msg: str, log_args: Optional[Values] = None) -> None:
        """Keeps the parameters out of the journal, where Ansible fails to mask a nested secret with a backslash."""


class SafeKit:
    def __init__(self, ansible: AnsibleModule) -> None:
        self.ansible = ansible
        self.installed = os.path.exists(PROGRAM)
        self.check_mode: bool = ansible.check_mode
        self.changes: List[str] = []
        self.diffs: List[Values] = []

    def query(self, *words: str, stdin: Optional[List[str]] = None, env: Optional[Values] = None) -> Values:
        """Returns the JSON result, even if the exit code reports a finding. Pass secrets in stdin or env only."""
        code, output, errors = self._execute([*words, "-o", "json"], stdin, env)
        result: Values = json.loads(output) if output.startswith("{") else {"problem": {}}
        if "problem" not in result:
            return result
        if result["problem"] == {} and code == NOT_RUNNING:
            errors += "Start it with: systemctl start safeadmin"
        raise Failure(f"safekit {' '.join(words)} failed: {errors.strip()}")

    def run(self, *words: str, stdin: Optional[List[str]] = None, env: Optional[Values] = None) -> None:
        """Runs a command that changes something, except in check mode."""
        if self.check_mode:
            return
        code, output, errors = self._execute(list(words), stdin, env)
        if code != 0:
            steps = "\n".join(output.splitlines()[-QUOTED_LINES:])
            raise Failure(f"safekit {' '.join(words)} failed: {errors}{steps}".strip())
        if errors.strip():
            self.warn(errors.strip())

    def _execute(self, words: List[str], stdin: Optional[List[str]], env: Optional[Values]) -> Any:
        if any("\n" in line or "\r" in line for line in stdin or []):
            raise Failure("A password or another secret contains a line break. Remove it with the filter trim.")
        return self.ansible.run_command(
            [PROGRAM, *words],
            data="\n".join(stdin or []) + "\n",  # Never Ansible's terminal, on which safekit would prompt.
            environ_update={"LC_ALL": "C.UTF-8", **(env or {})},
            expand_user_and_vars=False,
        )

    def report(self, change: str, before: Any = "", after: Any = None) -> None:
        """Records a change. The values are texts or mappings for --diff."""
        self.changes.append(change)
        self.diffs.append(
            {"prepared": change} if after is None
            else {"before_header": change, "after_header": change, "before": before, "after": after}
        )

    def warn(self, text: str) -> None:
        self.ansible.warn(text)

    def temporary_file(self, content: bytes, name: str = "content") -> str:
        """Writes a file into a private directory that Ansible removes after the task."""
        path = os.path.join(self.ansible.tmpdir, name)
        with open(os.open(path, os.O_WRONLY | os.O_CREAT | os.O_TRUNC, 0o600), "wb") as file:
            file.write(content)
        return path


def options(values: Values, *names: str) -> List[str]:
    """The command's options for those of these values that are set."""
    words = []
    for name in names:
        value = values.get(name)
        if value is not None:
            words += ["--" + name.replace("_", "-"), ",".join(value) if isinstance(value, list) else str(value)]
    return words


def run_module(task: Callable[[SafeKit, Values], Optional[Values]], **argument_spec: Values) -> None:
    ansible = UnloggedModule(argument_spec=argument_spec, supports_check_mode=True)
    safekit = SafeKit(ansible)
    try:
        result = task(safekit, ansible.params) or {}
    except Failure as failure:
        ansible.fail_json(msg=str(failure), changed=bool(safekit.changes), changes=safekit.changes)
    ansible.exit_json(changed=bool(safekit.changes), changes=safekit.changes, diff=safekit.diffs, **result)
