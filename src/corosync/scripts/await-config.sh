# shellcheck shell=sh
# Waits until this node has a configuration and corosync runs it. Arguments: SHA256 CONFIG-VERSION SECONDS. Changes nothing.
runs_it() {
  [ "$(sha256sum </etc/corosync/corosync.conf)" = "$1  -" ] || return 1
  case $(corosync-cmapctl -g totem.config_version 2>/dev/null) in *" = $2") return 0 ;; *) return 1 ;; esac
}
read -r begun _ </proc/uptime
until runs_it "$1" "$2"; do
  read -r now _ </proc/uptime
  waited=$((${now%.*} - ${begun%.*}))
  if [ "$waited" -gt "$3" ]; then
    printf 'umpire: config_not_running: corosync does not run configuration version %s\n' "$2" >&2
    exit 70
  fi
  if [ "$waited" -le 2 ]; then sleep 0.1; else sleep 0.5; fi
done
