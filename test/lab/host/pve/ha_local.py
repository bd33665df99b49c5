"""The manager that runs on every node, and starts and stops its guests (PVE::HA::LRM)."""

import glob
import os
import socket
import threading
import time

import guests
from formats import guest_config, number
from ha_files import ERROR, FENCE_SECONDS, STATUS, SUCCESS, resources, write_json
from start import start
from tools import read, read_json

NODE = socket.gethostname()
HAS_BOOTED = "/run/lab-guests-booted"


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
                guests.stop_all()
                self.updated = None
            time.sleep(0.5)


class LocalManager:
    def __init__(self):
        self._watchdog = Watchdog()
        # By the `uid` of each order, which is carried out only once.
        self._results = {}

    def run_round(self):
        status = read_json(STATUS)
        is_disarmed = "disarm" in status
        services = {} if is_disarmed else status.get("service_status", {})
        own = {guest: service for guest, service in services.items() if service["node"] == NODE}
        started = {service["uid"]: guest for guest, service in own.items() if service["state"] == "started"}
        self._results = {uid: result for uid, result in self._results.items() if uid in started}
        mode, state = "disarm" if is_disarmed else "active", "active" if started else "wait_for_agent_lock"
        # The write comes first, because it fails on a node that has just lost its quorum.
        write_json(f"nodes/{NODE}/lrm_status", {"mode": mode, "state": state, "results": self._results})
        self._watchdog.updated = time.monotonic() if started else None
        for uid, guest in started.items():
            if uid not in self._results:
                self._results[uid] = {"sid": guest, "state": "started", "exit_code": keep_running(guest)}
        for guest, service in services.items():
            if service["state"] == "stopped" or service["node"] != NODE:
                guests.stop(guest)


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
