# shellcheck shell=sh
# Stops the unit with which versions up to 0.3 started the device after an unfinished hand-over.
systemctl stop umpire-hand-over.service 2>/dev/null || true
