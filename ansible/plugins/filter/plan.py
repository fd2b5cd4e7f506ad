"""Decides on the controller which node does what, and refuses a play before it changes anything."""

import re
from typing import Any, Dict, Iterator, List

Node = Dict[str, Any]  # A result of node_info.
Definition = Dict[str, Any]  # An item of safekit_modules.

OWN_OPTIONS = {
    "VIRTUAL_IP": "virtual_ip",
    "DIRECTORY": "initial.directories",
    "SERVICES": "initial.services",
    "PASSWORD": "initial.password",
}
# The templates that import a running source, with what the nodes need for that.
IMPORT_PACKAGES = {"server.safe": ["rsync", "systemd-container"], "docker.safe": ["rsync", "systemd-container"]}
# YAML has already lost the difference between on and yes, and between 1.1 and 1.10.
NEEDS_QUOTES = (bool, float, dict, list, type(None))


def plan(nodes: List[Node], modules: List[Definition], allow_restart: bool) -> Dict[str, Any]:
    """The result is printed, so it must not contain secrets."""
    errors = list(cluster_errors(nodes))
    errors += [f"safekit_modules lists {name} twice." for name in repeated(modules)]
    for module in modules:
        found = [*definition_errors(module), *placement_errors(module, nodes, allow_restart)]
        errors += [f"Module {module['name']}: {error}" for error in found]
    if errors:
        return {"errors": list(dict.fromkeys(errors))}

    # A reinstalled node joins the remaining members, wherever it is in the inventory.
    members = [node for node in nodes if node["member"]]
    # A restricted node cannot change the cluster, and only a node without a mirror or a farm becomes one.
    busy = {host for module in modules if module.get("mode") != "light" for host in hosts_of(module, nodes)}
    coordinator = min(members or nodes, key=lambda node: (node.get("restricted", False), node["host"] not in busy))
    return {
        "errors": [],
        "new_cluster": not members,
        "coordinator": coordinator["host"],
        "members": [node["host"] for node in members],
        "lans": {
            lan: {node["name"]: node["addresses"][lan] for node in nodes if lan in node["addresses"]}
            for each in nodes for lan in each["addresses"]
        },
        "joining": [
            {"host": node["host"], "name": node["name"], "address": node["addresses"][common_lans(nodes)[0]]}
            for node in nodes if not node["member"] and node is not coordinator
        ],
        "modules": [place(module, nodes) for module in modules],
        "backup_hosts": [
            host for module in modules for host in hosts_of(module, nodes)
            if module.get("backup") and module["backup"].get("state") != "absent"
        ],
        "replica_hosts": [module["replica"]["name"] for module in modules if wants_replica(module)],
        "history_hosts": [host for module in modules for host in history_hosts(module, nodes)],
        "import_packages": {
            node["host"]: sorted({
                package for module in modules for package in import_packages(module)
                if node["host"] in hosts_of(module, nodes)
                or wants_replica(module) and node["host"] == module["replica"]["name"]
            })
            for node in nodes
        },
    }


def place(module: Definition, nodes: List[Node]) -> Dict[str, Any]:
    """Chooses the host that runs a module's commands, and turns inventory names into node names."""
    names = {node["host"]: node["name"] for node in nodes}
    hosts = hosts_of(module, nodes)
    source = nested(module, "initial", "source")
    resolved: Definition = {"nodes": [names[host] for host in hosts], "initial": {"source": names.get(source)}}
    resolved["imports"] = bool(import_packages(module))
    for section, key in (("arbiter", "name"), ("replica", "name"), ("history", "node")):
        if nested(module, section, key) in names:
            resolved[section] = {key: names[module[section][key]]}
    holders = holders_of(module, nodes)
    if resolved["imports"] and source in holders:
        holders = [source]  # An interrupted run may still be working there.
    return {"name": module["name"], "host": holders[0] if holders else source or hosts[0], "resolved": resolved}


def cluster_errors(nodes: List[Node]) -> Iterator[str]:
    for name in repeated(nodes):
        yield f"Several hosts have the node name {name}: set safekit_node_name."
    if not common_lans(nodes):
        yield "safekit_addresses needs a lan on which every node has an address."
    by_name = {node["name"]: node for node in nodes}
    for node in (each for each in nodes if each["member"]):
        host = node["host"]
        if node["member"] != node["name"]:
            yield f"{host} is called {node['member']} in its cluster: set safekit_node_name to that."
        for name in sorted(set(node["nodes"]) - set(by_name)):
            yield f"The cluster has the node {name}, but safekit_nodes does not. The role never removes a node."
        for name, other in by_name.items():
            if name not in node["nodes"]:
                if other["member"]:
                    yield f"{host} and {other['host']} are in different clusters: check safekit_nodes."
                continue
            if other["member"] and name in node["cannot_reach"]:
                yield f"{host} cannot reach {name} ({node['cannot_reach'][name]}): run safekit status there."
            for lan, address in other["addresses"].items():
                if node["lans"].get(lan, {}).get(name, "").strip("[]") != str(address).strip("[]"):
                    yield (f"cluster.xml does not give {name} the address {address} on the lan {lan}. Correct"
                           " safekit_addresses, or edit cluster.xml and run safekit -H '*' -G.")


def definition_errors(module: Definition) -> Iterator[str]:
    files = module.get("files") or {}
    if bool(files) == bool(module.get("template")):
        yield "give either template or files."
    elif files:
        if "conf/userconfig.xml" not in files:
            yield "files needs conf/userconfig.xml."
        unused = [key for key in ("virtual_ip", "answers") if module.get(key)]
        unused += [f"initial.{key}" for key in module.get("initial") or {} if key not in ("source", "allow_restart")]
        for key in unused:
            yield f"{key} applies only to a template."
    for path, text in files.items():
        if not re.fullmatch(r"(bin|conf)(/[^/.][^/]*)+", path):
            yield f"{path} is not a file in bin or conf."
        if isinstance(text, (dict, list, int, float, type(None))):
            yield f"the content of {path} must be text: add the filter string."
    for name, value in {**(nested(module, "initial", "answers") or {}), **(module.get("answers") or {})}.items():
        if name in OWN_OPTIONS:
            yield f"use {OWN_OPTIONS[name]} instead of the answer {name}."
        elif name == "NODE_IP":
            yield ("NODE_IP would take this host's address from the play. Give an unused virtual_ip, import the"
                   " server with FROM, or run safekit init by hand.")
        elif isinstance(value, NEEDS_QUOTES):
            yield f"put the answer {name} in quotes, because YAML has read it as {value}."
    for name, value in (nested(module, "replica", "macros") or {}).items():
        if isinstance(value, NEEDS_QUOTES):
            yield f"put the macro {name} in quotes, because YAML has read it as {value}."


def placement_errors(module: Definition, nodes: List[Node], allow_restart: bool) -> Iterator[str]:
    everyone = {node["host"] for node in nodes}
    hosts = set(hosts_of(module, nodes))
    holders = set(holders_of(module, nodes))
    source = nested(module, "initial", "source")
    arbiter = nested(module, "arbiter", "name")
    mirror = module.get("mode", "mirror") == "mirror"
    for host in sorted(hosts - everyone):
        yield f"{host} is not in safekit_nodes."
    for host in sorted(holders - hosts):
        yield f"it is configured on {host}, which is not in its nodes. The role never moves a module."
    if mirror and len(hosts) != 2:
        yield "a mirror needs exactly two nodes. Set nodes, or set mode if it is not a mirror."
    if arbiter and not str(arbiter).startswith("s3://") and arbiter not in everyone - hosts:
        yield "arbiter.name must be a bucket, or a host of safekit_nodes that does not run the module."
    if all(module.get(each) and nested(module, each, "state") != "absent" for each in ("arbiter", "witness")):
        yield "a mirror has an arbiter or a witness, not both."
    if wants_replica(module) and not mirror:
        yield "only a mirror can have a replica."
    if wants_replica(module) and nested(module, "replica", "name") not in everyone - hosts:
        yield "replica.name must be a host of safekit_nodes that does not run the module."
    if wants_history(module) and not mirror:
        yield "only a mirror can have a history."
    if wants_history(module) and nested(module, "history", "node") not in {None, *hosts}:
        yield f"history.node must be one of its nodes: {' or '.join(sorted(hosts))}."
    if holders:
        return
    if (mirror or source) and source not in hosts:
        yield f"set initial.source to the node whose data is kept: {' or '.join(sorted(hosts))}."
    if not mirror and module.get("template") and hosts != everyone:
        yield "a template that is not a mirror is set up on all nodes. Omit nodes, or use files."
    if not (allow_restart or nested(module, "initial", "allow_restart")):
        yield "its first start restarts the application if it is running. Set initial.allow_restart to allow that."


def nested(module: Definition, section: str, key: str) -> Any:
    return (module.get(section) or {}).get(key)


def import_packages(module: Definition) -> List[str]:
    return IMPORT_PACKAGES.get(str(module.get("template")).rpartition("/")[2], [])


def wants_replica(module: Definition) -> bool:
    return bool(module.get("replica")) and nested(module, "replica", "state") != "absent"


def wants_history(module: Definition) -> bool:
    return module.get("history") is not None and nested(module, "history", "state") != "absent"


def history_hosts(module: Definition, nodes: List[Node]) -> List[str]:
    """The hosts that need the tools for a store. Without the section, init gives a new mirror a history."""
    if wants_history(module):
        return hosts_of(module, nodes)
    if module.get("history") or module.get("mode", "mirror") != "mirror" or not module.get("template"):
        return []
    return [host for host in hosts_of(module, nodes) if host not in holders_of(module, nodes)]


def hosts_of(module: Definition, nodes: List[Node]) -> List[str]:
    hosts = module.get("nodes") or [node["host"] for node in nodes if node["host"] != nested(module, "replica", "name")]
    return re.split(r"\s*,\s*", hosts) if isinstance(hosts, str) else list(hosts)


def holders_of(module: Definition, nodes: List[Node]) -> List[str]:
    return [node["host"] for node in nodes if str(module["name"]) in node["modules"]]


def common_lans(nodes: List[Node]) -> List[str]:
    return [lan for lan in nodes[0]["addresses"] if all(lan in node["addresses"] for node in nodes)]


def repeated(items: List[Dict[str, Any]]) -> List[str]:
    names = [item["name"] for item in items]
    return [name for name in names if names.count(name) > 1]


class FilterModule:
    def filters(self) -> Dict[str, Any]:
        return {"plan": plan}
