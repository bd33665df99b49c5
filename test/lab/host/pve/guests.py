"""Guests, named as HA names them: `vm:100` or `ct:200`. One that runs is a directory in RUNNING, and a process."""

import os
import re
import shutil

import guest_process

RUNNING = "/run/lab-guests"
# It outlives a power cut. test/lab/guest-stops.ts reads it.
EVENTS = "/run/umpire-lab/guest-events"
FOLDERS = {"vm": "qemu-server", "ct": "lxc"}
CONFIG = re.compile(r"nodes/([^/]+)/(qemu-server|lxc)/([1-9]\d*)\.conf")


def config_path(guest, node):
    """Below /etc/pve."""
    kind, vmid = guest.split(":")
    return f"nodes/{node}/{FOLDERS[kind]}/{vmid}.conf"


def move_config(guest, node, target):
    old, new = (f"/etc/pve/{config_path(guest, name)}" for name in (node, target))
    if not os.path.exists(new):
        os.makedirs(os.path.dirname(new), exist_ok=True)
        os.rename(old, new)


def guests_among(paths):
    """The node of each guest that has its file among these paths."""
    found = filter(None, map(CONFIG.fullmatch, paths))
    return {f"{'ct' if match[2] == 'lxc' else 'vm'}:{match[3]}": match[1] for match in found}


def started_at(guest):
    """None if it does not run on this node."""
    try:
        return int(os.stat(f"{RUNNING}/{guest}").st_mtime)
    except FileNotFoundError:
        return None


def run(guest, data):
    """The guest keeps what its disks held at its start, so that a test can tell a copy from the original."""
    starting = f"{RUNNING}/.{guest}"
    os.makedirs(starting, exist_ok=True)
    with open(f"{starting}/data", "wb") as file:
        file.write(data)
    guest_process.spawn(guest)
    note(guest, "started")
    os.rename(starting, f"{RUNNING}/{guest}")


def stop(guest, cause):
    if started_at(guest) is not None:
        note(guest, cause)
        guest_process.end(guest)
        shutil.rmtree(f"{RUNNING}/{guest}", ignore_errors=True)


def leave(guest):
    """The end of a live migration, after which the guest runs on elsewhere."""
    stop(guest, "left")


def stop_all(cause):
    for guest in os.listdir(RUNNING) if os.path.isdir(RUNNING) else []:
        if not guest.startswith("."):
            stop(guest, cause)


def note(guest, event):
    with open("/proc/sys/kernel/random/boot_id", encoding="utf-8") as boot, open(EVENTS, "a", encoding="utf-8") as file:
        file.write(f"{boot.read().strip()} {guest} {event}\n")
