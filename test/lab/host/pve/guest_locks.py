"""The file of a guest on this node, and its line `lock:` (PVE::AbstractConfig)."""

import os
import re
import socket

from formats import guest_config
from guests import config_path
from tools import read, write

NODE = socket.gethostname()


def config_text(guest):
    path = config_path(guest, NODE)
    if not os.path.exists(f"/etc/pve/{path}"):
        raise OSError(f"Configuration file '{path}' does not exist")
    return read(path)


def require_unlocked(guest):
    if lock := guest_config(config_text(guest)).get("lock"):
        raise OSError(f"{guest[:2].upper()} is locked ({lock})")


def lock(guest, reason):
    require_unlocked(guest)
    write(config_path(guest, NODE), f"lock: {reason}\n{config_text(guest)}")


def unlock(guest, node=NODE):
    """Whether it was locked."""
    unlocked, count = re.subn(r"(?m)^lock:.*\n", "", read(config_path(guest, node)), count=1)
    if count:
        write(config_path(guest, node), unlocked)
    return count > 0
