# shellcheck shell=sh
# Removes the corosync.conf.new that an interrupted write of version 1.0.0 or earlier has left, unless it has changed. Arguments: SHA256
draft=/etc/pve/corosync.conf.new
[ "$(sha256sum "$draft" 2>/dev/null)" != "$1  $draft" ] || rm -f "$draft" || refuse config_not_written "$draft cannot be removed"
