"""Imitates `ha-manager` of pve-ha-manager 5.2.0, and the maintenance mode of 5.2.8."""

import socket
import sys
import time

from ha_files import COMMANDS, RESOURCES, STATUS, is_maintenance_requested, lrm_status, obstacle_to_maintenance, resources, with_state
from tools import is_quorate, locked, read, read_json, require_quorum, run_command, write

NODE = socket.gethostname()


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
    if lrm["mode"] == "maintenance":
        return f"maintenance mode, {time.ctime(lrm['timestamp'])}"
    return f"{'active, watchdog active' if lrm['state'] == 'active' else 'idle, watchdog standby'}, {time.ctime(lrm['timestamp'])}"


def change(path, edit):
    require_quorum()
    with locked("domain-ha"):
        write(path, edit(read(path)))


def request_state(guest, state):
    if guest not in resources():
        raise OSError(f"update resource failed: no such resource '{guest}'")
    if state != "disabled" and read_json(STATUS).get("service_status", {}).get(guest, {}).get("state") == "error":
        raise OSError(f"service '{guest}' in error state, must be disabled and fixed first")
    change(RESOURCES, lambda text: with_state(text, guest, state))


def request_maintenance(verb, node):
    status = read_json(STATUS)
    if node not in read_json(".members").get("nodelist", {}):
        raise OSError(f"no such cluster node '{node}'")
    if node not in status.get("node_status", {}):
        raise OSError(f"cannot {verb} maintenance mode for node '{node}' - not tracked by HA yet")
    is_current = time.time() - status["timestamp"] <= 30 and not read(COMMANDS)
    if verb == "enable" and is_current and not is_maintenance_requested(status, node):
        if obstacle := obstacle_to_maintenance(status, node):
            raise OSError(f"cannot enable maintenance mode for node '{node}' - {obstacle}")
    change(COMMANDS, lambda queued: f"{queued}{verb}-node-maintenance {node}\n")


def main(arguments):
    match arguments:
        case ["status"]:
            print_status()
        case ["crm-command", "arm-ha"] | ["crm-command", "disarm-ha", "freeze" | "ignore"]:
            change(COMMANDS, lambda queued: f"{queued}{' '.join(arguments[1:])}\n")
        case ["crm-command", "node-maintenance", "enable" | "disable" as verb, node]:
            request_maintenance(verb, node)
        case ["migrate", guest, node]:
            change(COMMANDS, lambda queued: f"{queued}migrate {guest} {node}\n")
        case ["set", guest, "--state", "started" | "stopped" | "disabled" | "ignored" as state]:
            request_state(guest, state)
        case _:
            raise OSError(f"ha-manager: '{' '.join(arguments)}' does not exist in this imitation")


run_command(main, sys.argv[1:])
