"""The manager that runs on every node, and starts, stops and moves its guests (PVE::HA::LRM)."""

import contextlib
import glob
import os
import socket
import threading
import time

import guests
from formats import guest_config, number
from guest_locks import require_unlocked
from ha_files import ERROR, FENCE_SECONDS, MOVING, STATUS, SUCCESS, is_maintenance_requested, resources, write_json
from migration import migrate
from start import start
from tools import read, read_json

NODE = socket.gethostname()
HAS_BOOTED = "/run/lab-guests-booted"
AGENT_LOCK = f"/etc/pve/priv/lock/ha_agent_{NODE}_lock"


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
                guests.stop_all("watchdog")
                self.updated = None
            time.sleep(0.5)


class LocalManager:
    def __init__(self):
        self._watchdog = Watchdog()
        # By the `uid` of each order, which is carried out only once.
        self._results = {}
        self._moves = {}
        self._state = "wait_for_agent_lock"

    def run_round(self):
        status = read_json(STATUS)
        services = {} if "disarm" in status else status.get("service_status", {})
        active = {guest: service for guest, service in services.items() if is_active_here(service)}
        orders = {service["uid"]: guest for guest, service in active.items() if service["node"] == NODE}
        self._collect_moves()
        self._results = {uid: result for uid, result in self._results.items() if uid in orders}
        is_busy = bool(active or self._moves)
        mode = "maintenance" if is_maintenance_requested(status, NODE) else "disarm" if "disarm" in status else "active"
        # A node that was idle stays so in maintenance mode. One that has been drained keeps its state, but not its lock.
        if mode == "maintenance" and (is_busy or self._state != "wait_for_agent_lock"):
            self._state = "maintenance"
        else:
            self._state = "active" if is_busy else "wait_for_agent_lock"
        # The write comes first, because it fails on a node that has just lost its quorum.
        write_json(f"nodes/{NODE}/lrm_status", {"mode": mode, "state": self._state, "results": self._results})
        self._watchdog.updated = time.monotonic() if is_busy else None
        hold_agent_lock(is_busy)
        for uid, guest in orders.items():
            if uid not in self._results and guest not in self._moves:
                self._carry_out(guest, active[guest])
        for guest, service in services.items():
            if service["state"] == "stopped" or NODE not in (service["node"], service.get("target")):
                guests.stop(guest, "ha")

    def _carry_out(self, guest, service):
        if service["state"] in MOVING:
            self._moves[guest] = Move(guest, service)
        else:
            self._results[service["uid"]] = {"sid": guest, "state": "started", "exit_code": keep_running(guest)}

    def _collect_moves(self):
        for guest, move in list(self._moves.items()):
            if not move.is_alive():
                self._results[move.service["uid"]] = {"sid": guest, "state": move.service["state"], "exit_code": move.exit_code}
                del self._moves[guest]


class Move(threading.Thread):
    """One attempt. A guest that is relocated stops first, and nothing here starts it again."""

    def __init__(self, guest, service):
        super().__init__(daemon=True)
        self._guest, self.service, self.exit_code = guest, service, ERROR
        self.start()

    def run(self):
        guest, target = self._guest, self.service["target"]
        try:
            if not os.path.exists(f"/etc/pve/{guests.config_path(guest, target)}"):
                if guest.startswith("ct:"):
                    require_unlocked(guest)
                    guests.stop(guest, "migration")
                migrate(guest, target, with_local_disks=True)
            self.exit_code = SUCCESS
        except OSError as failure:
            print(f"service {guest} not moved (migration error): {failure}")


def is_active_here(service):
    """The target of a migration counts too (count_active_services in PVE::HA::Tools)."""
    return service["state"] in ("started", *MOVING) and NODE in (service["node"], service.get("target"))


def hold_agent_lock(is_needed):
    if is_needed != os.path.isdir(AGENT_LOCK):
        with contextlib.suppress(FileExistsError, FileNotFoundError):
            (os.mkdir if is_needed else os.rmdir)(AGENT_LOCK)


def start_at_boot():
    """Once in each boot, for the guests outside HA (`pve-guests.service`)."""
    if os.path.exists(HAS_BOOTED):
        return
    open(HAS_BOOTED, "x", encoding="utf-8").close()
    for guest, node in guests.guests_among(glob.glob("nodes/*/*/*.conf", root_dir="/etc/pve")).items():
        if node == NODE and guest not in resources() and guest_config(read(guests.config_path(guest, node))).get("onboot") == "1":
            keep_running(guest)


def keep_running(guest):
    if guests.started_at(guest) is not None:
        return SUCCESS
    for _ in range(1 + number(resources().get(guest, {}), "max_restart", 1)):
        try:
            start(guest)
            return SUCCESS
        except OSError as failure:
            print(f"unable to start service {guest}: {failure}")
    return ERROR
