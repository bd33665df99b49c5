# shellcheck shell=sh disable=SC2154
# Stops the Umpire that is installed on a standby, and keeps it stopped until a take-over.
# Arguments: VERSION INSTALLATION SERVER FORMER. SERVER names the first server. FORMER is `yes` if that has replaced this host.
require_version "$1"

require_no_data() {
  scratch=$(mktemp -d) || refuse standby_copy_failed 'no temporary directory can be created'
  said=$(installed_umpire backup "$scratch" 2>&1 && installed_umpire restore --drill --without-key "$scratch"/*.sqlite 2>&1)
  rm -rf "$scratch"
  contents=$(printf '%s\n' "$said" | grep '^customers: ')
  case $contents$said in
  'customers: 0, arbiters: 0, clusters: 0'* | *'there is no database in'*) ;;
  customers:*) refuse standby_has_data "its Umpire has data ($contents)" ;;
  *) refuse standby_copy_failed "its database cannot be read: $(printf '%s\n' "$said" | tail -n 1 | cut -c 1-200)" ;;
  esac
}

# Its qnetds have the certificates of the replaced host. They must be off before it stops asking its successor.
retire_own_qnetds() {
  rm -f /etc/systemd/system/multi-user.target.wants/*qnetd*.service
  sync /etc/systemd/system/multi-user.target.wants
  systemctl stop 'umpire-qnetd@*' corosync-qnetd.service 2>/dev/null
  ! systemctl -q is-active 'umpire-qnetd@*' corosync-qnetd.service || refuse qnetd_not_stopped 'systemctl stop failed for a qnetd'
}

! grep -qsx "$3" "$took_over" || refuse standby_took_over 'it has taken over'
if [ -d "$copy" ]; then
  [ "$(cat "$copy/installation" 2>/dev/null || echo "$2")" = "$2" ] || refuse standby_has_data 'it has the copy of another Umpire'
elif [ "$4" = yes ]; then
  retire_own_qnetds
else
  require_no_data
fi
{ install -d -m 0711 "$standby_home" "$standby_home/answers" && install -d -m 0700 "$copy" "$copy/backups"; } ||
  refuse standby_copy_failed "$copy cannot be created"
install_file standby_copy_failed "$copy/installation" 600 "$2"
install_file standby_copy_failed "$standby_home/answers/$3" 644 standby
systemctl stop umpire || refuse standby_copy_failed 'systemctl stop umpire failed'
rm -rf "$took_over" /etc/umpire-guard/standby
