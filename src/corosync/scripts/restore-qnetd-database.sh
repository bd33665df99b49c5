# shellcheck shell=sh disable=SC2154
# Undoes replace-qnetd-database.sh. qnetd is restarted only if it has loaded the new database, and only when all connected clusters
# can afford it; until then nothing changes. Arguments: those of that script
qnetd_instance "$4"
[ "${5:-}" != held ] || raise_priority
swapped() { [ "$(readlink "$2")" = "$(basename "$1")" ]; }
if runs_on "$1"; then
  demand_clients "$3"
  : >"$1.restart"
elif swapped "$1" "$2" && ! systemctl -q is-active "$qnetd_unit"; then
  # It failed to start with the new database.
  : >"$1.restart"
fi
if swapped "$1" "$2"; then
  [ -L "$1.before" ] || refuse database_not_swapped "$1.before, which names the previous database, no longer exists"
  mv -T "$1.before" "$2"
fi
if [ -e "$1.restart" ]; then
  if runs_on "$1" || ! systemctl -q is-active "$qnetd_unit"; then
    renew_files
    restart_qnetd
  fi
  rm -f "$1.restart"
fi
