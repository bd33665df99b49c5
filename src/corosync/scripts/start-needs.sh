# shellcheck shell=sh disable=SC2154
# What the daemons read only when they start. Each function prints the obstacles that it finds (see boot-check.ts), and changes nothing.

# Whether NSS opens the database, and has the key of the certificate. A missing certutil or certificate fails other checks.
# Arguments: DATABASE NICKNAME [A-COMMAND-THAT-RUNS-CERTUTIL…]
database_opens() {
  place=$1
  nickname=$2
  shift 2
  listed=$(timeout -s KILL 10 "$@" certutil -L -d "sql:$place" </dev/null 2>/dev/null 4>&-)
  [ $? != 255 ] || return 1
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
  database_opens "$qnetd_database" 'QNetd Cert' "$@" && return
  if database_opens "$qnetd_database" 'QNetd Cert'; then echo database-denied; else echo database-damaged; fi
}

# With encryption, corosync needs at least 128 bytes of key, in a file or in corosync.conf (totem_config_keyread in totemconfig.c).
corosync_needs() {
  key=$(awk '
    { sub(/^[ \t]+/, ""); sub(/[ \t]+$/, ""); name = value = $0; sub(/[ \t]*:.*/, "", name); sub(/^[^:]*:[ \t]*/, "", value); set[name] = value }
    END {
      hash = ("crypto_hash" in set) ? set["crypto_hash"] != "none" : set["secauth"] == "on"
      if (hash && ("keyfile" in set)) print set["keyfile"]
      else if (hash && !("key" in set)) print "/etc/corosync/authkey"
    }' /etc/corosync/corosync.conf 2>/dev/null)
  case $key in /*) [ "$(stat -L -c %s "$key" 2>/dev/null || echo 0)" -ge 128 ] || echo key-missing ;; esac
}
