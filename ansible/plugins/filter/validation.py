"""Validates the role's variables without a failing task, whose error Ansible prints despite no_log."""

import re
from typing import Any, Dict, List

from ansible.module_utils.common.arg_spec import ArgumentSpecValidator

# Ansible's messages quote the offending value, which may be or contain a secret. Only these parts are shown.
SAFE_PARTS = {
    r"(missing required arguments: [\w, ]+)": r"\1",
    r"(value of \w+ must be one of: [\w+, ]+?), got": r"\1",
    r"([\w., ]+\. Supported parameters include: [\w, ]+)": r"Unsupported: \1",
    r"(?:argument|Elements value for option) '(\w+)'": r"\1 has a value of the wrong type",
    r"Value .* in the sub parameter field '(\w+)' must": r"each item of \1 must be a dictionary",
}


def validation_errors(variables: Dict[str, Any], spec: Dict[str, Any]) -> List[str]:
    errors = []
    for name, option in spec.items():
        given = {name: variables[name]} if name in variables else {}
        try:
            messages = ArgumentSpecValidator({name: option}).validate(given).error_messages
        except (AttributeError, KeyError, TypeError, ValueError) as malformed:
            messages = [str(malformed)]
        errors += [f"{name}: {without_values(message)}." for message in messages]
    return list(dict.fromkeys(errors))


def without_values(message: str) -> str:
    for pattern, text in SAFE_PARTS.items():
        found = re.match(pattern, message, re.DOTALL)
        if found:
            return found.expand(text)
    return "a value has the wrong type or is nested wrongly"


class FilterModule:
    def filters(self) -> Dict[str, Any]:
        return {"validation_errors": validation_errors}
