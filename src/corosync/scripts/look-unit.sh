# shellcheck shell=sh
# The links that decide whether a unit starts at boot. Changes nothing. Arguments: NONCE INSTALLATION UNIT (see report.sh).
section wanted readlink "/etc/systemd/system/multi-user.target.wants/$2"
section mask readlink "/etc/systemd/system/$2"
section runtimeMask readlink "/run/systemd/system/$2"
