"""Imitates `start` and `unlock` of `qm` and `pct`. The first argument is `vm` or `ct`."""

import os
import re
import socket
import sys

from formats import guest_config
from guests import config_path
from ha_files import resources
from start import start
from tools import read, require_quorum, run_command


def config_of(guest):
    return read(config_path(guest, socket.gethostname()))


def main(arguments):
    match arguments:
        case [kind, "start", vmid]:
            guest = f"{kind}:{vmid}"
            require_quorum()
            if resources().get(guest, {"state": "ignored"})["state"] != "ignored":
                os.execv("/usr/sbin/ha-manager", ["ha-manager", "set", guest, "--state", "started"])
            if lock := guest_config(config_of(guest)).get("lock"):
                raise OSError(f"{kind.upper()} is locked ({lock})")
            start(guest)
        case [kind, "unlock", vmid]:
            guest = f"{kind}:{vmid}"
            unlocked, count = re.subn(r"(?m)^lock:.*\n", "", config_of(guest), count=1)
            if kind == "ct" and count == 0:
                raise OSError("no lock found trying to remove any lock")
            with open(f"/etc/pve/{config_path(guest, socket.gethostname())}", "w", encoding="utf-8") as file:
                file.write(unlocked)
        case _:
            raise OSError(f"'{' '.join(arguments[1:])}' does not exist in this imitation")


run_command(main, sys.argv[1:])
