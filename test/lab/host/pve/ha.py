"""Imitates `ha-manager` and, with the argument `daemon`, the managers of pve-ha-manager 5.2.0. A running guest is an entry in GUESTS."""

import glob
import json
import os
import random
import re
import shutil
import socket
import subprocess
import sys
import threading
import time

from tools import locked, read, read_json, write

COMMANDS, STATUS, RESOURCES = "ha/crm_commands", "ha/manager_status", "ha/resources.cfg"
# Only the lab has this file: each new state, with the version that corosync ran.
LOG = "ha/log"
GUESTS = "/run/lab-guests"
# The real watchdog resets a node after 60 seconds, and the others take its guests after 120.
FENCE_SECONDS = 20
NODE = socket.gethostname()


def shuffled(value):
    """Perl writes the keys of an object in another order each time."""
    if not isinstance(value, dict):
        return value
    return {key: shuffled(value[key]) for key in random.sample(list(value), len(value))}


def write_json(path, value):
    write(path, json.dumps(shuffled({**value, "timestamp": int(time.time())}), separators=(",", ":")))


def resources():
    """The requested state of each guest."""
    return {f"vm:{number}": state for number, state in re.findall(r"^vm: (\d+)\n\tstate (\w+)", read(RESOURCES), re.MULTILINE)}


def config_of(guest, node):
    return f"/etc/pve/nodes/{node}/qemu-server/{guest.removeprefix('vm:')}.conf"


def state_of(status):
    return status.get("disarm", {}).get("state", "armed")


def lrm_status(node):
    return read_json(f"nodes/{node}/lrm_status")


class Watchdog:
    """Ends the node's guests, where the real one resets the node."""

    def __init__(self):
        self.updated = None
        threading.Thread(target=self._run, daemon=True).start()

    def _run(self):
        while True:
            updated = self.updated
            if updated is not None and time.monotonic() - updated > FENCE_SECONDS:
                print("watchdog expired")
                shutil.rmtree(GUESTS, ignore_errors=True)
                self.updated = None
            time.sleep(0.5)


def run_local_manager(watchdog):
    status = read_json(STATUS)
    is_disarmed = "disarm" in status
    services = {} if is_disarmed else status.get("service_status", {})
    own = [guest for guest, service in services.items() if (service["node"], service["state"]) == (NODE, "started")]
    state = "active" if own else "wait_for_agent_lock"
    write_json(f"nodes/{NODE}/lrm_status", {"mode": "disarm" if is_disarmed else "active", "state": state, "results": {}})
    watchdog.updated = time.monotonic() if own else None
    for guest in own:
        if os.path.exists(config_of(guest, NODE)):
            os.makedirs(f"{GUESTS}/{guest}", exist_ok=True)


def take_commands():
    if not read(COMMANDS):
        return []
    with locked("domain-ha"):
        commands = read(COMMANDS).splitlines()
        write(COMMANDS, "")
    return commands


def next_service(guest, service, fenced):
    """One round of `manage` in PVE::HA::Manager for one guest, while HA is armed."""
    node = service["node"] if service else glob.glob(config_of(guest, "*"))[0].split("/")[4]
    # A dead node's file keeps its last mode. No node is fenced for a frozen guest.
    if service and service["state"] == "freeze" and lrm_status(node).get("mode") != "active":
        return service
    if node in fenced:
        if not os.path.exists(config_of(guest, NODE)):
            os.makedirs(os.path.dirname(config_of(guest, NODE)), exist_ok=True)
            os.rename(config_of(guest, node), config_of(guest, NODE))
        node = NODE
    return {"node": node, "uid": "lab", "state": "started", "running": 1}


def next_services(status, fenced):
    services = status.get("service_status", {})
    if "disarm" not in status:
        managed = [guest for guest, state in resources().items() if state != "ignored"]
        return {guest: next_service(guest, services.get(guest), fenced) for guest in managed}
    if status["disarm"]["mode"] == "ignore":
        return services
    return {guest: {"node": service["node"], "uid": "lab", "state": "freeze"} for guest, service in services.items()}


def run_cluster_manager(nodes, online, fenced):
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
    status["master_node"] = NODE
    status["node_status"] = {node: "online" if node in online else "unknown" for node in nodes}
    status["service_status"] = next_services(status, fenced)
    if state_of(status) != before:
        running = subprocess.run(["corosync-cmapctl", "-g", "totem.config_version"], capture_output=True, text=True, check=False)
        write(LOG, f"{read(LOG)}{state_of(status)} {running.stdout.rpartition('= ')[2].strip()}\n")
    write_json(STATUS, status)


def run_daemon():
    watchdog, missed_since = Watchdog(), {}
    while os.path.exists("/usr/sbin/ha-manager"):
        try:
            members = read_json(".members")
            if members.get("cluster", {}).get("quorate"):
                nodes, now = members["nodelist"], time.monotonic()
                online = sorted(name for name, node in nodes.items() if node["online"])
                missed_since = {node: missed_since.get(node, now) for node in nodes if node not in online}
                run_local_manager(watchdog)
                if online[:1] == [NODE]:
                    run_cluster_manager(nodes, online, [node for node, since in missed_since.items() if now - since > FENCE_SECONDS])
            else:
                missed_since = {}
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


def change(path, edit):
    if not is_quorate():
        raise OSError("cluster not ready - no quorum?")
    with locked("domain-ha"):
        write(path, edit(read(path)))


def request_state(guest, state):
    if guest not in resources():
        raise OSError(f"update resource failed: no such resource '{guest}'")
    section = f"{guest.replace(':', ': ')}\n\tstate "
    change(RESOURCES, lambda text: re.sub(rf"{section}\w+", section + state, text))


def main(arguments):
    match arguments:
        case ["daemon"]:
            run_daemon()
        case ["status"]:
            print_status()
        case ["crm-command", "arm-ha"] | ["crm-command", "disarm-ha", "freeze" | "ignore"]:
            change(COMMANDS, lambda queued: f"{queued}{' '.join(arguments[1:])}\n")
        case ["set", guest, "--state", "started" | "ignored" as state]:
            request_state(guest, state)
        case _:
            raise OSError(f"ha-manager: '{' '.join(arguments)}' does not exist in this imitation")


try:
    main(sys.argv[1:])
except OSError as failure:
    print(failure, file=sys.stderr)
    sys.exit(255)
