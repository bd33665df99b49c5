"""The files in /etc/pve through which HA's command and its managers talk to each other."""

import json
import random
import re
import time

from formats import sections
from tools import read, read_json, write

COMMANDS, STATUS, RESOURCES = "ha/crm_commands", "ha/manager_status", "ha/resources.cfg"
# The real watchdog resets a node after 60 seconds, and the others take its guests after 120.
FENCE_SECONDS = 20
SUCCESS, ERROR = 0, 1
# A VM migrates live. A container is relocated, for which it stops.
MOVING = ("migrate", "relocate")


def shuffled(value):
    """Perl writes the keys of an object in another order each time."""
    if not isinstance(value, dict):
        return value
    return {key: shuffled(value[key]) for key in random.sample(list(value), len(value))}


def write_json(path, value):
    write(path, json.dumps(shuffled({**value, "timestamp": int(time.time())}), separators=(",", ":")))


def resources():
    """The settings of each guest, with its requested `state`."""
    return {f"{section['type']}:{vmid}": {"state": "started", **section} for vmid, section in sections(read(RESOURCES)).items()}


def with_state(text, guest, state):
    """The text of resources.cfg, with another requested state for one guest."""
    section = re.compile(rf"^({guest.replace(':', ': ')}\n)((?:\t.*\n)*)", re.MULTILINE)
    return section.sub(lambda found: f"{found[1]}\tstate {state}\n" + re.sub(r"\tstate .*\n", "", found[2]), text)


def is_maintenance_requested(status, node):
    return bool(status.get("node_request", {}).get(node))


def obstacle_to_maintenance(status, node):
    """Why a request for the mode is ignored, or None (check_enable_maintenance in PVE::HA::Helpers)."""
    if "disarm" in status:
        return "HA stack is disarmed"
    return None if status["node_status"].get(node) in ("online", "maintenance") else "node is not online"


def lrm_status(node):
    return read_json(f"nodes/{node}/lrm_status")
