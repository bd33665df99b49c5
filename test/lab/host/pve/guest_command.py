"""Imitates `qm start` and `pct start`. The first argument is `vm` or `ct`."""

import os
import sys

from ha_files import resources
from start import start
from tools import require_quorum, run_command


def main(arguments):
    match arguments:
        case [kind, "start", vmid]:
            guest = f"{kind}:{vmid}"
            require_quorum()
            if resources().get(guest, {"state": "ignored"})["state"] != "ignored":
                os.execv("/usr/sbin/ha-manager", ["ha-manager", "set", guest, "--state", "started"])
            start(guest)
        case _:
            raise OSError(f"'{' '.join(arguments[1:])}' does not exist in this imitation")


run_command(main, sys.argv[1:])
