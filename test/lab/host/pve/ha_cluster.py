"""The manager that runs on one node, and decides the state and the node of each guest (PVE::HA::Manager)."""

import base64
import os
import socket
import subprocess

from formats import guest_config, number
from guests import config_path
from ha_files import COMMANDS, STATUS, SUCCESS, lrm_status, resources, write_json
from ha_placement import select_node
from tools import locked, read, read_json, write

# Only the lab has this file: each new state, with the version that corosync ran.
LOG = "ha/log"
NODE = socket.gethostname()


def order(node, state, **more):
    """A new `uid` makes the node's manager act, and report the result."""
    return {"node": node, "state": state, "uid": base64.b64encode(os.urandom(16)).decode().rstrip("="), **more}


class Round:
    """One round of `manage` while HA is armed."""

    def __init__(self, services, online, fenced, drained):
        self._online, self._fenced = [node for node in online if node not in drained], fenced
        self._draining = [node for node in online if node in drained]
        self._settings = {guest: settings for guest, settings in resources().items() if settings["state"] != "ignored"}
        self._lrm = {}
        self._services = {guest: services.get(guest) or self._new_service(guest) for guest in self._settings}
        self._services = {guest: service for guest, service in self._services.items() if service}

    def next_services(self):
        for guest in sorted(self._services):
            service = self._services[guest]
            self._services[guest] = self._back_home(guest, service) or self._with_home(service, self._next(guest, service))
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

    def _back_home(self, guest, service):
        """A running guest returns to the node whose maintenance it has left for, as soon as that is over."""
        home = service.get("maintenance_node")
        if home not in self._online or service["node"] not in self._online or not service.get("running"):
            return None
        move(guest, service["node"], home)
        return order(home, "started")

    @staticmethod
    def _with_home(before, after):
        home = before.get("maintenance_node")
        return {**after, "maintenance_node": home} if home not in (None, after["node"]) else after

    def _next(self, guest, service):
        node, state = service["node"], service["state"]
        # A dead node's file keeps its last mode. No node is fenced for a frozen guest.
        if state == "freeze" and self._lrm_of(node).get("mode") != "active":
            return service
        if self._settings[guest]["state"] == "disabled":
            return service if state == "stopped" else order(node, "stopped")
        if state == "error":
            return service
        if state == "recovery" or node in self._fenced:
            return self._recover(guest, service)
        if state == "started" and node in self._draining and (migrated := self._drain(guest, service)):
            return migrated
        if state != self._wanted(guest):
            return order(node, self._wanted(guest))
        result = self._lrm_of(node).get("results", {}).get(service["uid"])
        if result is None:
            return service
        return order(node, "started", running=1) if result["exit_code"] == SUCCESS else self._after_failure(guest, service)

    def _recover(self, guest, service):
        """Only the rules count. Nothing asks whether the guest can start on the node."""
        target = select_node(guest, self._settings[guest], self._services, self._online)
        if target is None:
            return service if service["state"] == "recovery" else order(service["node"], "recovery")
        move(guest, service["node"], target)
        return order(target, self._wanted(guest))

    def _drain(self, guest, service):
        """None if the guest stays: it is locked, or no node may take it."""
        node = service["node"]
        target = select_node(guest, self._settings[guest], self._services, self._online)
        if target is None or "lock" in guest_config(read(config_path(guest, node))):
            return None
        move(guest, node, target)
        return order(target, "started", maintenance_node=node)

    def _after_failure(self, guest, service):
        node, settings = service["node"], self._settings[guest]
        tried = [*service.get("failed_nodes", []), node]
        if len(tried) > number(settings, "max_relocate", 1):
            return order(node, "error", failed_nodes=tried)
        target = select_node(guest, settings, self._services, self._online, tried) or node
        move(guest, node, target)
        return order(target, "started", failed_nodes=tried)


def move(guest, node, target):
    old, new = (f"/etc/pve/{config_path(guest, name)}" for name in (node, target))
    if not os.path.exists(new):
        os.makedirs(os.path.dirname(new), exist_ok=True)
        os.rename(old, new)


def next_services(status, online, fenced, drained):
    services = status.get("service_status", {})
    if "disarm" not in status:
        return Round(services, online, fenced, drained).next_services()
    if status["disarm"]["mode"] == "ignore":
        return services
    return {
        guest: order(service["node"], "freeze") if service["state"] in ("started", "stopped") else service
        for guest, service in services.items()
    }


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
    if not (resources() or commands or "disarm" in status):
        return
    if before == "disarming" and all(lrm_status(node).get("mode") == "disarm" for node in online):
        status["disarm"]["state"] = "disarmed"
    for command in commands:
        match command.split():
            case ["arm-ha"]:
                status.pop("disarm", None)
            case ["disarm-ha", mode]:
                status.setdefault("disarm", {"mode": mode, "state": "disarming"})
            case ["enable-node-maintenance", node] if node in online:
                status.setdefault("node_request", {})[node] = {"maintenance": 1}
            case ["disable-node-maintenance", node]:
                status.setdefault("node_request", {})[node] = {}
    drained = [node for node, request in status.get("node_request", {}).items() if request]
    status["master_node"] = NODE
    status["node_status"] = {node: "online" if node in online else "unknown" for node in nodes} | dict.fromkeys(drained, "maintenance")
    status["service_status"] = next_services(status, online, fenced, drained)
    if state_of(status) != before:
        running = subprocess.run(["corosync-cmapctl", "-g", "totem.config_version"], capture_output=True, text=True, check=False)
        write(LOG, f"{read(LOG)}{state_of(status)} {running.stdout.rpartition('= ')[2].strip()}\n")
    write_json(STATUS, status)
