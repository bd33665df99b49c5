# shellcheck shell=sh disable=SC2154
# Restores the options and the unit of the shared qnetd. Arguments: WAS-ENABLED WAS-ACTIVE (yes or no)
# [keep-setup], for one that was ours before
qnetd_instance stock
file=/etc/default/corosync-qnetd
if [ "${3:-}" != keep-setup ]; then
  if [ -e "$file.before-umpire" ]; then mv -f "$file.before-umpire" "$file"; fi
  drop_guard
fi
[ "$1" = yes ] || rm -f "/etc/systemd/system/multi-user.target.wants/$qnetd_unit"
# We must not cost any client its vote.
clients=$(qnetd_count)
[ "${clients:-0}" -eq 0 ] || exit 0
# One that ran before and does not answer may have clients too.
[ "$2" = no ] || [ -n "$clients" ] || ! systemctl -q is-active "$qnetd_unit" || exit 0
if [ "$2" = yes ]; then systemctl restart "$qnetd_unit" || true; else systemctl stop "$qnetd_unit" 2>/dev/null || true; fi
systemctl reset-failed "$qnetd_unit" 2>/dev/null || true
