# shellcheck shell=sh disable=SC2154,SC3013 # -ef is not POSIX, but in each shell that Debian has as sh
# Keeps the vote of this node without Umpire and without a person. It starts corosync-qdevice after each start of corosync and after
# an upgrade, and stores the address of the arbiter's name, so that the device needs no name server. systemd calls it.
PATH=/usr/local/sbin:/usr/sbin:/usr/bin:/sbin:/bin
LC_ALL=C
export PATH LC_ALL
unit=corosync-qdevice.service
runtime=/run/umpire-supervisor
addresses=/var/lib/umpire-supervisor/addresses
up_to_date=

configured() { timeout -s KILL 2 corosync-cmapctl -g "quorum.device.$1" 2>/dev/null; }
corosync_run() { systemctl show -p InvocationID --value corosync.service; }
has_job() { [ -n "$(systemctl show -p Job --value "$1")" ]; }

is_switched_off() { case $(systemctl is-enabled "$unit" 2>/dev/null) in disabled | masked* | not-found) ;; *) return 1 ;; esac }

is_unconfigured() {
  # shellcheck disable=SC2016 # the braces are dpkg-query's, not the shell's
  case $(dpkg-query -W -f '${db:Status-Status}' corosync-qdevice 2>/dev/null) in half-* | unpacked) ;; *) return 1 ;; esac
}

# Debian's package stops the device before an upgrade, and does not start it again.
is_upgrading() {
  # An upgrade that has failed leaves the same state, but no lock.
  grep -qs "WRITE .*:$(stat -c %i /var/lib/dpkg/lock-frontend 2>/dev/null) " /proc/locks || return 1
  # If dpkg merges its journal into the status file during a query, that shows the state from before the upgrade.
  is_unconfigured || is_unconfigured
}

start_unit() {
  systemctl reset-failed "$unit" 2>/dev/null
  # The device requires corosync, so a plain start would cancel a stop of corosync that has just begun.
  systemctl start --no-block --job-mode=ignore-requirements "$unit"
}

# Starts the device as a boot would, once for each run of corosync. So a device that is disabled or held stays off, and so does one that
# a person stops afterwards.
start_device() {
  [ "$(cat "$runtime/started" 2>/dev/null)" != "$(corosync_run)" ] || return 0
  while is_upgrading; do sleep 1; done
  corosync_run >"$runtime/started"
  [ "$(systemctl is-enabled "$unit" 2>/dev/null)" = enabled ] && configured model >/dev/null || return 0
  start_unit
}

# Writes standard input to a file of the runtime directory. The device has it mounted, so it must remain the same file.
overwrite() {
  text=$(cat)
  [ "$(cat "$runtime/$1" 2>/dev/null)" = "$text" ] || printf '%s\n' "$text" >"$runtime/$1"
}

# Keeps the last answer for a name on disk. Arguments: NAME OUTPUT-OF-GETENT
store_addresses() {
  # A name server that blocks a name answers with loopback or with zeros.
  found=$(printf '%s\n' "$2" | awk -v name="$1" 'NF && $1 !~ /^(127\.|0\.0\.0\.0$|::1?$)/ { print $1, name }' | sort -u)
  [ -n "$found" ] || return 0
  mkdir -p "${addresses%/*}"
  # A hand-over that is undone returns to the previous name.
  all=$({ awk -v name="$1" '$2 != name' "$addresses" 2>/dev/null; echo "$found"; } | sort)
  [ "$(cat "$addresses" 2>/dev/null)" != "$all" ] || return 0
  echo "$all" >"$addresses.$$" && sync "$addresses.$$" && mv "$addresses.$$" "$addresses" && sync "${addresses%/*}" && return
  rm -f "$addresses.$$"
  # On a full disk, the device must not be left with an address that is known to be wrong.
  unstored=$all
}

hosts_files() { cat "$addresses" /etc/hosts /etc/nsswitch.conf "$runtime/hosts" "$runtime/nsswitch.conf" 2>/dev/null; }

# Looks the name up as any program of this node would, and gives the device its own /etc/hosts, which it reads before it asks any name
# server. Arguments: SECONDS that the lookup may take
refresh_hosts() {
  read -r name <"$runtime/name"
  answer=$(timeout "$1" getent ahosts "$name")
  files=$(hosts_files)
  # The rest takes twenty processes, so it is skipped if it had nothing to do for the same answer and the same files.
  [ "$name $answer $files" != "$up_to_date" ] || return 0
  unstored='' unwritten=''
  store_addresses "$name" "$answer"
  # Heuristics run with the device's files, and may need the other names.
  { if [ -n "$unstored" ]; then echo "$unstored"; else cat "$addresses"; fi; cat /etc/hosts; } 2>/dev/null | overwrite hosts ||
    unwritten=yes
  sed 's/^hosts:/hosts: files/' /etc/nsswitch.conf | overwrite nsswitch.conf || return
  if [ -z "$unstored$unwritten" ] && [ "$(hosts_files)" = "$files" ]; then up_to_date="$name $answer $files"; fi
}

# Notes the name that a device which starts now will dial, unless that is an address. Arguments: as for refresh_hosts
follow_configured_name() {
  host=$(configured net.host) || return 0
  case ${host##* } in *:*) ;; *[!0-9.]*) echo "${host##* }" >"$runtime/name" && refresh_hosts "$1" && return ;; esac
  rm -f "$runtime/name" "$runtime/hosts" "$runtime/nsswitch.conf"
}

find_device() { pid=$(systemctl show -p MainPID --value "$unit"); }

# systemd mounts the files when the device starts. It may have started before they were there, and the kernel drops a mount when
# somebody replaces the file below it, as Proxmox VE does with /etc/hosts.
mount_hosts() {
  { read -r program <"/proc/$pid/comm"; } 2>/dev/null || return 0
  # Only a device that has started has mounts of its own. Any other would share them with the node.
  [ "$program" = corosync-qdevic ] && [ ! "/proc/$pid/ns/mnt" -ef /proc/1/ns/mnt ] || return 0
  for file in hosts nsswitch.conf; do
    [ "/proc/$pid/root/etc/$file" -ef "$runtime/$file" ] || mount_in_device "$runtime/$file" "/etc/$file"
  done
  # nscd would answer instead, from the node's files.
  [ ! -e "/proc/$pid/root/run/nscd/socket" ] || mount_in_device "$runtime" /run/nscd
}

# `systemctl bind` would do this, but fails on systemd 252. Arguments: SOURCE TARGET
mount_in_device() { nsenter --target "$pid" --mount mount --no-mtab --bind -o ro "$1" "$2"; }

# Between two attempts to connect, the device sleeps for up to 4.5 s.
is_connected() { timeout 7 corosync-qdevice-tool -s 2>/dev/null | grep -q '^State:[[:space:]]*Connected$'; }

quorum_status() { timeout -s KILL 2 corosync-quorumtool -s -i 2>/dev/null; }

# This runs beside the rounds, which may wait for a name server. umpire-alone restarts the supervisor when it begins.
check_while_alone() {
  while [ -e /run/umpire-alone ]; do
    umpire-alone check
    sleep 1
  done
}

# A node without quorum may be cut off from one that runs alone.
check_for_lone_node() {
  status=
  [ -e "$waiting" ] || status=$(quorum_status)
  if [ -e "$waiting" ] || printf '%s\n' "$status" | grep -q '^Quorate: *No'; then umpire-alone check; fi
}

# A corosync with an outdated file joins and exits. A restart of the device would start it again, every few seconds, and each time can
# make corosync hang on the other nodes. After a crash, that restart is welcome. The device notices an exit before it is complete.
# If it fails while it starts, the stop has to replace that start. It must not replace one that somebody has asked for with corosync.
cancel_restart_if_corosync_exited() {
  for _ in 1 2 3 4 5 6 7 8 9 10; do
    case $(systemctl show -p ExecMainCode,ExecMainStatus --value corosync.service | paste -sd ' ' -) in
    '1 0') has_job corosync.service || { systemctl stop --no-block "$unit" && return; } ;;
    '0 0') quorum_status | grep -q '^Expected votes:' && return ;;
    *) return ;;
    esac
    sleep 0.5
  done
}

# With wait_for_all, a node that joins one that runs alone takes over that its device has no votes. Its own device then fails until
# systemd gives up, before the votes are restored. Any account can log under its name, and journald may not learn the unit of a process
# that exits at once.
retry_device_without_votes() {
  systemctl -q is-failed "$unit" && journalctl -q -b -o cat -n 3 -t corosync-qdevice _UID=0 | grep -q 'has 0 votes' || return 0
  rm -f "$runtime/started"
  start_device
}

# Sets `sockets` to the inodes of the device's sockets, without starting a process. Linux shows them since 5.14.
list_sockets() {
  sockets=
  for descriptor in "/proc/$pid/fd/"*; do
    [ -S "$descriptor" ] || continue
    while read -r key value; do
      [ "$key" != ino: ] || sockets="$sockets $value"
    done <"/proc/$pid/fdinfo/${descriptor##*/}"
  done 2>/dev/null
}

# A device closes its socket when it loses the arbiter, and opens a new one for each attempt. As long as it has the same sockets, it has
# therefore neither failed nor been refused by qnetd.
is_still_connected() {
  [ -n "$connection" ] && [ ! -e /run/umpire-alone ] && [ ! -e "$waiting" ] || return
  list_sockets
  [ "$sockets" = "$connection" ]
}

# Sets `connection` to the sockets of a device that is connected. Only one that casts its vote is asked, because another may keep the
# round waiting. The sockets are listed first, so that they cannot belong to a later attempt.
note_connection() {
  connection=
  printf '%s\n' "$status" | grep -q ' A,V,.*(local)$' || return 0
  find_device
  list_sockets
  if is_connected; then connection=$sockets; fi
}

# Whether a VPN is ordered after the guests, or after the whole boot. Stopping it after them too would be a cycle, which systemd resolves
# by skipping the stop of any unit in it, perhaps that of the guests.
vpn_order_is_cyclic() {
  earlier=$(systemctl show -p After --value umpire-vpn-order.service | tr ' ' '\n')
  systemctl list-dependencies --before --all --plain umpire-vpn-order.service | tr -d ' ' | grep -qxF "$earlier"
}

supervise() {
  check_while_alone &
  if [ -e "$booted" ]; then start_device; else wait_after_boot & fi
  round=0 connection=''
  while sleep 5; do
    note_members
    if ! is_still_connected; then
      check_for_lone_node
      retry_device_without_votes
      note_connection
    fi
    [ -e "$runtime/name" ] || continue
    # A device that is connected needs the address only later, so once a minute is enough.
    round=$(((round + 1) % 12))
    if [ "$round" = 1 ] || { [ -z "$connection" ] && ! is_connected; }; then refresh_hosts 15; fi
    [ -n "$connection" ] || find_device
    mount_hosts
  done
}

[ -d "$runtime" ] || mkdir -p "$runtime"
case ${1:-} in
supervise) supervise ;;
before-supervising) begin_wait ;;
before-ha) hold_ha ;;
can-order-vpns) ! vpn_order_is_cyclic ;;
# The vote of a device that was replaced lasts for five seconds.
before-start) follow_configured_name 2 ;;
after-stop)
  [ "${SERVICE_RESULT:-}" != exit-code ] || cancel_restart_if_corosync_exited
  # Only jobs kill the device, and they are in a hurry.
  [ "${SERVICE_RESULT:-}" != signal ] && is_upgrading || exit 0
  rm -f "$runtime/started"
  systemctl try-restart --no-block umpire-supervisor.service
  ;;
# The installation leaves a device as it is, running or not.
after-install)
  : >"$booted"
  corosync_run >"$runtime/started"
  follow_configured_name 15
  [ ! -e "$runtime/name" ] || { find_device; mount_hosts; }
  ;;
*) echo 'umpire-supervisor is run by systemd. See "systemctl cat umpire-supervisor".' >&2 && exit 64 ;;
esac
