"""Guests, named as HA names them: `vm:100` or `ct:200`. One that runs is a directory in RUNNING."""

import os
import re
import shutil

RUNNING = "/run/lab-guests"
FOLDERS = {"vm": "qemu-server", "ct": "lxc"}
CONFIG = re.compile(r"nodes/([^/]+)/(qemu-server|lxc)/([1-9]\d*)\.conf")


def config_path(guest, node):
    """Below /etc/pve."""
    kind, vmid = guest.split(":")
    return f"nodes/{node}/{FOLDERS[kind]}/{vmid}.conf"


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
    os.rename(starting, f"{RUNNING}/{guest}")


def stop(guest):
    shutil.rmtree(f"{RUNNING}/{guest}", ignore_errors=True)


def stop_all():
    shutil.rmtree(RUNNING, ignore_errors=True)
