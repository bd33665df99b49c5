# shellcheck shell=sh
# Undoes prepare-hand-over.sh, together with release-qdevice.sh.
systemctl stop umpire-hand-over.service 2>/dev/null || true
