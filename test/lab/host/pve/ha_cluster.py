"""The manager that runs on one node, and decides the state and the node of each guest (PVE::HA::Manager)."""

import base64
import os
import socket
import subprocess

from formats import is_set, number
from guest_locks import unlock
from guests import config_path, move_config
from ha_files import COMMANDS, MOVING, STATUS, SUCCESS, is_maintenance_requested, lrm_status, obstacle_to_maintenance, resources, write_json
from ha_placement import select_node
from tools import locked, read, read_json, write

# Only the lab has this file: each new state, with the version that corosync ran.
LOG = "ha/log"
NODE = socket.gethostname()


def order(node, state, **more):
    """A new `uid` makes the node's manager act, and report the result."""
    return {"node": node, "state": state, "uid": base64.b64encode(os.urandom(16)).decode().rstrip("="), **more}


def motion(guest, node, target):
    return order(node, "migrate" if guest.startswith("vm:") else "relocate", target=target)


class Round:
    """One round of `manage` while HA is armed."""

    def __init__(self, services, node_status, fenced):
        self._online = [node for node, state in node_status.items() if state == "online"]
        self._in_maintenance = [node for node, state in node_status.items() if state == "maintenance"]
        self._fenced = fenced
        self._settings = {guest: settings for guest, settings in resources().items() if settings["state"] != "ignored"}
        self._lrm = {}
        self._services = {guest: services.get(guest) or self._new_service(guest) for guest in self._settings}
        self._services = {guest: service for guest, service in self._services.items() if service}

    def next_services(self):
        for guest in sorted(self._services):
            service = self._services[guest]
            home = service.get("maintenance_node")
            # A failed move is followed by the next one in the same round, so the status never shows `started` in between.
            service, home = self._with_motion(guest, self._next(guest, service), home)
            self._services[guest] = {key: value for key, value in {**service, "maintenance_node": home}.items() if value is not None}
        return self._services

    def _new_service(self, guest):
        listed = read_json(".vmlist").get("ids", {}).get(guest.partition(":")[2])
        return listed and order(listed["node"], self._wanted(guest))

    def _wanted(self, guest):
        return "stopped" if self._settings[guest]["state"] in ("stopped", "disabled") else "started"

    def _lrm_of(self, node):
        if node not in self._lrm:
            self._lrm[node] = lrm_status(node)
        return self._lrm[node]

    def _with_motion(self, guest, service, home):
        """Sends a started guest away from a node in maintenance, or back `home`. Returns both anew (next_state_started)."""
        node, settings = service["node"], self._settings[guest]
        if service["state"] != "started" or node in self._fenced:
            return service, home
        if node in self._in_maintenance:
            target = select_node(guest, settings, self._services, self._online)
            return motion(guest, node, target) if target else service, node
        if home not in self._online or node not in self._online:
            return service, home
        if home == node:
            return service, None
        return (motion(guest, node, home), None) if is_set({"failback": "1", **settings}, "failback") else (service, home)

    def _next(self, guest, service):
        node, state = service["node"], service["state"]
        # A dead node's file keeps its last mode. No node is fenced for a frozen guest.
        if state == "freeze" and self._lrm_of(node).get("mode") != "active":
            return service
        if state in MOVING and node not in self._fenced:
            return self._after_motion(guest, service)
        if self._settings[guest]["state"] == "disabled":
            return service if state == "stopped" else order(node, "stopped")
        if state == "error":
            return service
        if state == "recovery" or (node in self._fenced and not (state == "stopped" and node in self._in_maintenance)):
            return self._recover(guest, service)
        if state != self._wanted(guest):
            return order(node, self._wanted(guest))
        result = self._lrm_of(node).get("results", {}).get(service["uid"])
        if result is None:
            return service
        return order(node, "started", running=1) if result["exit_code"] == SUCCESS else self._after_failure(guest, service)

    def _recover(self, guest, service):
        """Only the rules count. Nothing asks whether the guest can start on the node."""
        if "target" in service and os.path.exists(f"/etc/pve/{config_path(guest, service['target'])}"):
            return order(service["target"], self._wanted(guest))
        target = select_node(guest, self._settings[guest], self._services, self._online)
        if target is None:
            return service if service["state"] == "recovery" else order(service["node"], "recovery")
        # As `fence_recovery_cleanup` does, for a migration or a backup that has ended with its node.
        unlock(guest, service["node"])
        move_config(guest, service["node"], target)
        return order(target, self._wanted(guest))

    def _after_motion(self, guest, service):
        result = self._lrm_of(service["node"]).get("results", {}).get(service["uid"])
        if result is None:
            return service
        return order(service["target" if result["exit_code"] == SUCCESS else "node"], self._wanted(guest))

    def _after_failure(self, guest, service):
        node, settings = service["node"], self._settings[guest]
        tried = [*service.get("failed_nodes", []), node]
        if len(tried) > number(settings, "max_relocate", 1):
            return order(node, "error", failed_nodes=tried)
        target = select_node(guest, settings, self._services, self._online, tried) or node
        move_config(guest, node, target)
        return order(target, "started", failed_nodes=tried)


def next_services(status, fenced):
    services = status.get("service_status", {})
    if "disarm" not in status:
        return Round(services, status["node_status"], fenced).next_services()
    if status["disarm"]["mode"] == "ignore":
        return services
    return {
        guest: {**home_of(service), **order(service["node"], "freeze")} if service["state"] in ("started", "stopped") else service
        for guest, service in services.items()
    }


def home_of(service):
    return {key: value for key, value in service.items() if key == "maintenance_node"}


def node_state(node, is_online, before):
    """Follows the mode that the node itself reports, not the request. A dead node's file keeps its last mode (PVE::HA::NodeStatus)."""
    if (is_online or before == "maintenance") and lrm_status(node).get("mode") == "maintenance":
        return "maintenance"
    return "online" if is_online else "unknown"


def state_of(status):
    return status.get("disarm", {}).get("state", "armed")


def take_commands():
    if not read(COMMANDS):
        return []
    with locked("domain-ha"):
        commands = read(COMMANDS).splitlines()
        write(COMMANDS, "")
    return commands


def run_cluster_manager(nodes, online, fenced):
    status, commands = read_json(STATUS), take_commands()
    before = state_of(status)
    states = status.get("node_status", {})
    has_maintenance = "maintenance" in states.values() or any(is_maintenance_requested(status, node) for node in nodes)
    if not (resources() or commands or "disarm" in status or has_maintenance):
        return
    status["node_status"] = states = {node: node_state(node, node in online, states.get(node)) for node in nodes}
    if before == "disarming" and all(lrm_status(node).get("mode") == "disarm" for node in nodes if states[node] == "online"):
        status["disarm"]["state"] = "disarmed"
    for command in commands:
        match command.split():
            case ["arm-ha"]:
                status.pop("disarm", None)
            case ["disarm-ha", mode]:
                status.setdefault("disarm", {"mode": mode, "state": "disarming"})
            case ["enable-node-maintenance", node] if not obstacle_to_maintenance(status, node):
                status.setdefault("node_request", {})[node] = {"maintenance": 1}
            case ["disable-node-maintenance", node]:
                status.setdefault("node_request", {})[node] = {}
            case ["migrate", guest, node] if states.get(node) == "online":
                service = status["service_status"].get(guest, {})
                if service.get("state") in ("started", "stopped") and service["node"] != node:
                    status["service_status"][guest] = {**home_of(service), **order(service["node"], "migrate", target=node)}
    status["master_node"] = NODE
    status["service_status"] = next_services(status, fenced)
    if state_of(status) != before:
        running = subprocess.run(["corosync-cmapctl", "-g", "totem.config_version"], capture_output=True, text=True, check=False)
        write(LOG, f"{read(LOG)}{state_of(status)} {running.stdout.rpartition('= ')[2].strip()}\n")
    write_json(STATUS, status)
