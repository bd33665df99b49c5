# shellcheck shell=sh
# Removes what request-key.sh and install-certificates.sh created, and restores what was there. Arguments: STAGE LIVE
stage=$1
live=$2
rm -f "$live.new-umpire"
present() { [ -e "$1" ] || [ -L "$1" ]; }
# A previous link is restored in one rename; a previous directory after our link is removed.
if [ -L "$stage.before" ] && [ "$(readlink "$live")" = "$(basename "$stage")" ]; then mv -T "$stage.before" "$live"; fi
if [ "$(readlink "$live")" = "$(basename "$stage")" ]; then rm -f "$live"; fi
if present "$stage.before" && ! present "$live"; then mv -T "$stage.before" "$live"; fi
# A backup link from a swap that never happened: its target is still in place.
if [ -L "$stage.before" ]; then rm -f "$stage.before"; fi
rm -rf "$stage" "$stage.from" "$stage.before.new" "$stage.restart" "$stage.kept.new"
# Also remove the directories created for it, if they are empty.
case $live in
/etc/corosync/qdevice/net/*) rmdir /etc/corosync/qdevice/net /etc/corosync/qdevice 2>/dev/null || true ;;
/var/lib/umpire-qnetd/*)
  # systemd moved it and left a link when the unit ran (StateDirectory= with DynamicUser=).
  home=$(dirname "$live")
  if rmdir "$(readlink -f "$home")" 2>/dev/null; then rm -f "$home"; fi
  rmdir /var/lib/private/umpire-qnetd /var/lib/umpire-qnetd 2>/dev/null || true
  ;;
esac
