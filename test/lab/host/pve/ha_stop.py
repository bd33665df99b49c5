"""The stop of `pve-ha-lrm`. If it begins in maintenance mode, it waits until HA's guests have gone, even if the mode ends meanwhile."""

import socket
import subprocess
import time

import guests
from ha_files import lrm_status, resources

system = subprocess.run(["systemctl", "is-system-running"], capture_output=True, text=True, check=False)
if system.stdout.strip() != "stopping" and lrm_status(socket.gethostname()).get("mode") == "maintenance":
    while any(settings["state"] != "ignored" and guests.started_at(guest) for guest, settings in resources().items()):
        time.sleep(0.5)
