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

# Not left to `corosync -t`, which would write to them. corosync opens each log file that is named, even with `to_logfile: no`.
# systemd creates the unit's LogsDirectory before that.
logs_open() {
  sed -n 's/^[[:space:]]*logfile[[:space:]]*:[[:space:]]*\(\/.*[^[:space:]]\).*/\1/p' /etc/corosync/corosync.conf | while read -r log; do
    if [ -e "$log" ]; then
      true 2>/dev/null >>"$log"
    else
      [ -w "${log%/*}/" ] || [ "${log%/*}" = "/var/log/$(systemctl show -p LogsDirectory --value corosync.service)" ]
    fi || exit 1
  done
}

# Has corosync test its files. With -t it exits before it takes its lock, opens a socket or writes its state (main in main.c). But it
# does log, so it gets mounts of its own: without syslog, with a /dev/shm for its black box, and with a copy of corosync.conf that
# logs only to standard error. Sets `accepted`.
config_needs() {
  # shellcheck disable=SC2016 # for the inner shell
  said=$(timeout -s KILL 5 unshare --mount sh -ec '
    mount -n -t tmpfs test /dev/shm
    [ ! -e /dev/log ] || mount -n --bind /dev/null /dev/log
    if [ -e "$1" ]; then
      sed -E "s,^(\s*logfile\s*:).*,\1 /dev/null,; s,^(\s*to_stderr\s*:\s*)no\s*$,\1yes," "$1" >/dev/shm/copy
      mount -n --bind /dev/shm/copy "$1"
    fi
    exec corosync -t' sh /etc/corosync/corosync.conf 2>&1 </dev/null 4>&-)
  # COROSYNC_DONE_LOGCONFIGREAD and COROSYNC_DONE_MAINCONFIGREAD in util.h.
  case $? in 0) accepted=yes && return 0 ;; 7 | 8) ;; *) return 1 ;; esac
  said=$(printf '%s\n' "$said" | sed '/exiting with status/d; s/.*\[MAIN *\] //; /^[[:space:]]*$/d' | tail -n 1)
  case $said in *'Could not open /'* | *'Could only read'*) echo "key-missing $said" ;; *) echo "config-refused $said" ;; esac
}

corosync_needs() {
  unit_needs corosync.service || return
  logs_open || echo log-denied
  config_needs
}

# Arguments: DATABASE-OF-THE-DEVICE
node_needs() {
  unit_needs corosync-qdevice.service || return
  [ -e "$1/cert9.db" ] || return 0
  database_opens "$1" 'Cluster Cert'
  case $? in 1) echo database-damaged ;; 2) return 1 ;; esac
}

# After `corosync_needs`: a file that corosync refuses does not tell which key it uses. The key cannot be worked out from this.
key_digest() {
  [ "${accepted:-}" = yes ] || return 1
  find_key
  case $key in /*) { echo umpire && cat "$key"; } | sha256sum ;; *) echo none ;; esac
}
