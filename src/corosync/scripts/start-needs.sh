# shellcheck shell=sh disable=SC2154
# What the daemons read only when they start. Each function prints the obstacles that it finds (see boot-check.ts), fails if it
# cannot tell, and changes nothing.

# Whether NSS opens the database, and has the key of the certificate. A missing certificate fails another check.
# Returns 2 if certutil did not run to its end.
# Arguments: DATABASE NICKNAME [A-COMMAND-THAT-RUNS-CERTUTIL…]
database_opens() {
  place=$1
  nickname=$2
  shift 2
  listed=$(timeout -s KILL 10 "$@" certutil -L -d "sql:$place" </dev/null 2>/dev/null 4>&-)
  case $? in 0) ;; 255) return 1 ;; *) return 2 ;; esac
  case $listed in *"
$nickname  "*) printf '%s\n' "$listed" | grep -q "^$nickname  .*u,u,u" ;; esac
}

# As the user of the running qnetd, and in its mounts. Arguments: PID
qnetd_needs() {
  [ -e "/proc/$1/status" ] || return 0
  # shellcheck disable=SC2046 # one word an option
  set -- nsenter -t "$1" -m setpriv $(awk -v OFS=, '
    $1 == "Uid:" { print "--reuid=" $2 }
    $1 == "Gid:" { print "--regid=" $2 }
    $1 == "Groups:" { $1 = ""; print (NF > 1 ? "--groups=" substr($0, 2) : "--clear-groups") }' "/proc/$1/status")
  database_opens "$qnetd_database" 'QNetd Cert' "$@"
  case $? in 0) return 0 ;; 2) return 1 ;; esac
  if database_opens "$qnetd_database" 'QNetd Cert'; then echo database-denied; else echo database-damaged; fi
}

# Sets `key` to the file that corosync reads its key from, if any (totem_config_keyread in totemconfig.c).
find_key() {
  key=$(awk '
    { sub(/^[ \t]+/, ""); sub(/[ \t]+$/, ""); name = value = $0; sub(/[ \t]*:.*/, "", name); sub(/^[^:]*:[ \t]*/, "", value); set[name] = value }
    END {
      hash = ("crypto_hash" in set) ? set["crypto_hash"] != "none" : set["secauth"] == "on"
      if (hash && ("keyfile" in set)) print set["keyfile"]
      else if (hash && !("key" in set)) print "/etc/corosync/authkey"
    }' /etc/corosync/corosync.conf 2>/dev/null)
}

# corosync opens each log file that is named, even with `to_logfile: no`. systemd creates the unit's LogsDirectory before that.
logs_open() {
  sed -n 's/^[[:space:]]*logfile[[:space:]]*:[[:space:]]*\(\/.*[^[:space:]]\).*/\1/p' /etc/corosync/corosync.conf | while read -r log; do
    if [ -e "$log" ]; then
      true 2>/dev/null >>"$log"
    else
      [ -w "${log%/*}/" ] || [ "${log%/*}" = "/var/log/$(systemctl show -p LogsDirectory --value corosync.service)" ]
    fi || exit 1
  done
}

# Arguments: DATABASE-OF-THE-DEVICE
node_needs() {
  find_key
  case $key in /*) [ "$(stat -L -c %s "$key" 2>/dev/null || echo 0)" -ge 128 ] || echo key-missing ;; esac
  logs_open || echo log-denied
  [ -e "$1/cert9.db" ] || return 0
  database_opens "$1" 'Cluster Cert'
  case $? in 1) echo database-damaged ;; 2) return 1 ;; esac
}

# After `node_needs`. The key cannot be worked out from this.
key_digest() {
  case $key in /*) { echo umpire && cat "$key"; } | sha256sum ;; *) echo none ;; esac
}
