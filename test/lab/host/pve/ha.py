"""Imitates `ha-manager` and, with the argument `daemon`, the managers of pve-ha-manager 5.2.0. There is no watchdog and no guest."""

import json
import os
import random
import re
import socket
import subprocess
import sys
import time

from tools import locked, read, read_json, write

COMMANDS, STATUS, RESOURCES = "ha/crm_commands", "ha/manager_status", "ha/resources.cfg"
# Only the lab has this file: each new state, with the version that corosync ran.
LOG = "ha/log"
NODE = socket.gethostname()


def shuffled(value):
    """Perl writes the keys of an object in another order each time."""
    if not isinstance(value, dict):
        return value
    return {key: shuffled(value[key]) for key in random.sample(list(value), len(value))}


def write_json(path, value):
    write(path, json.dumps(shuffled({**value, "timestamp": int(time.time())}), separators=(",", ":")))


def resources():
    return [f"{kind}:{number}" for kind, number in re.findall(r"^(vm|ct): *(\d+)", read(RESOURCES), re.MULTILINE)]


def state_of(status):
    return status.get("disarm", {}).get("state", "armed")


def lrm_status(node):
    return read_json(f"nodes/{node}/lrm_status")


def run_local_manager():
    is_disarmed = "disarm" in read_json(STATUS)
    state = "active" if resources() and not is_disarmed else "wait_for_agent_lock"
    write_json(f"nodes/{NODE}/lrm_status", {"mode": "disarm" if is_disarmed else "active", "state": state, "results": {}})


def take_commands():
    if not read(COMMANDS):
        return []
    with locked("domain-ha"):
        commands = read(COMMANDS).splitlines()
        write(COMMANDS, "")
    return commands


def run_cluster_manager(nodes, online):
    if not os.path.exists(f"/etc/pve/{RESOURCES}"):
        write(RESOURCES, "vm: 100\n\tstate started\n")
    status, commands = read_json(STATUS), take_commands()
    before = state_of(status)
    if not (resources() or commands or "disarm" in status):
        return
    if before == "disarming" and all(lrm_status(node).get("mode") == "disarm" for node in online):
        status["disarm"]["state"] = "disarmed"
    for command in commands:
        if command == "arm-ha":
            status.pop("disarm", None)
        else:
            status.setdefault("disarm", {"mode": command.split()[1], "state": "disarming"})
    is_frozen = status.get("disarm", {}).get("mode") == "freeze"
    service = {"node": online[0], "uid": "lab", **({"state": "freeze"} if is_frozen else {"state": "started", "running": 1})}
    status["master_node"] = NODE
    status["node_status"] = {node: "online" if node in online else "unknown" for node in nodes}
    status["service_status"] = dict.fromkeys(resources(), service)
    if state_of(status) != before:
        running = subprocess.run(["corosync-cmapctl", "-g", "totem.config_version"], capture_output=True, text=True, check=False)
        write(LOG, f"{read(LOG)}{state_of(status)} {running.stdout.rpartition('= ')[2].strip()}\n")
    write_json(STATUS, status)


def run_daemon():
    while os.path.exists("/usr/sbin/ha-manager"):
        try:
            members = read_json(".members")
            if members.get("cluster", {}).get("quorate"):
                online = sorted(name for name, node in members["nodelist"].items() if node["online"])
                run_local_manager()
                if online[:1] == [NODE]:
                    run_cluster_manager(members["nodelist"], online)
        except OSError as failure:
            print(failure)
        time.sleep(float(os.environ["ROUND_SECONDS"]))


def print_status():
    status = read_json(STATUS)
    is_active = time.time() - status.get("timestamp", 0) <= 30
    disarm = status.get("disarm")
    state = f"{disarm['state']}, resource mode: {disarm['mode']}" if disarm else ""
    print("quorum OK" if is_quorate() else f"quorum No quorum on node '{NODE}'!")
    if status:
        activity = f"{'active' if is_active else 'idle'}, {time.ctime(status['timestamp'])}"
        print(f"master {status['master_node']} ({activity}){' - ' + state if disarm else ''}")
    if disarm:
        print(f"fencing {state} (CRM watchdog {'released' if disarm['state'] == 'disarmed' else 'active'})")
    else:
        print("fencing armed (CRM watchdog active)" if is_active else "fencing standby (CRM watchdog standby)")
    for node in sorted(status.get("node_status", {})):
        print(f"lrm {node} ({describe_lrm(lrm_status(node))})")
    for name, service in sorted(status.get("service_status", {}).items()):
        print(f"service {name} ({service['node']}, {service['state']})")


def describe_lrm(lrm):
    if not lrm:
        return "unable to read lrm status"
    if lrm["mode"] == "disarm":
        return f"disarm mode, watchdog released, {time.ctime(lrm['timestamp'])}"
    return f"{'active, watchdog active' if lrm['state'] == 'active' else 'idle, watchdog standby'}, {time.ctime(lrm['timestamp'])}"


def is_quorate():
    members = read_json(".members")
    if not members:
        raise OSError("ipcc_send_rec[1] failed: Connection refused")
    return members.get("cluster", {"quorate": os.stat("/etc/pve/priv").st_mode & 0o200})["quorate"]


def queue(command):
    if not is_quorate():
        raise OSError("cluster not ready - no quorum?")
    with locked("domain-ha"):
        write(COMMANDS, f"{read(COMMANDS)}{command}\n")


def main(arguments):
    match arguments:
        case ["daemon"]:
            run_daemon()
        case ["status"]:
            print_status()
        case ["crm-command", "arm-ha"] | ["crm-command", "disarm-ha", "freeze" | "ignore"]:
            queue(" ".join(arguments[1:]))
        case _:
            raise OSError(f"ha-manager: '{' '.join(arguments)}' does not exist in this imitation")


try:
    main(sys.argv[1:])
except OSError as failure:
    print(failure, file=sys.stderr)
    sys.exit(255)
