"""Imitates `pvecm status`, `addnode NAME --nodeid ID --link0 ADDRESS` and `delnode NAME`. Like the real ones, they ignore the device."""

import os
import sys

from tools import locked, read, run_command, write


def parse(lines):
    """A section as a dict, without its comments. `node` and `interface` are lists of sections."""
    section = {}
    for line in lines:
        line = line.partition("#")[0].strip()
        if line == "}":
            break
        if line in ("node {", "interface {"):
            section.setdefault(line[:-2], []).append(parse(lines))
        elif line.endswith("{"):
            section[line[:-1].strip()] = parse(lines)
        elif line:
            key, _, value = line.partition(":")
            section[key] = value.strip()
    return section


def render(key, value, indent=""):
    if isinstance(value, str):
        return f"{indent}{key}: {value}\n"
    if isinstance(value, list):
        return "".join(render(key, each, indent) for each in value)
    return f"{indent}{key} {{\n{''.join(render(name, value[name], indent + '  ') for name in sorted(value))}{indent}}}\n"


def read_config():
    return parse(iter(read("corosync.conf").splitlines()))


def change_nodes(change):
    with locked("file-corosync_conf"):
        config = read_config()
        config["nodelist"]["node"] = sorted(change(config["nodelist"]["node"]), key=lambda node: node["name"])
        config["totem"]["config_version"] = str(int(config["totem"]["config_version"]) + 1)
        write("corosync.conf", "".join(render(name, config[name]) + "\n" for name in sorted(config)))


def status():
    totem = read_config()["totem"]
    print(
        "Cluster information\n-------------------\n"
        f"Name:             {totem['cluster_name']}\nConfig Version:   {totem['config_version']}\n"
        f"Transport:        knet\nSecure auth:      {totem.get('secauth', 'off')}\n"
    )
    os.execvp("corosync-quorumtool", ["corosync-quorumtool", "-siH"])


def main(arguments):
    match arguments:
        case ["status"]:
            status()
        case ["addnode", name, "--nodeid", node_id, "--link0", address]:
            os.makedirs(f"/etc/pve/nodes/{name}", exist_ok=True)
            change_nodes(lambda nodes: [*nodes, {"name": name, "nodeid": node_id, "quorum_votes": "1", "ring0_addr": address}])
        case ["delnode", name]:
            change_nodes(lambda nodes: [node for node in nodes if node["name"] != name])
        case _:
            raise OSError(f"pvecm: '{' '.join(arguments)}' does not exist in this imitation")


run_command(main, sys.argv[1:])
