# shellcheck shell=sh disable=SC2154
# Functions that look for signs that another person or program is changing this host, or soon will be. Each prints lines of KIND
# DETAIL. Shell builtins are used where possible, since each program started costs a busy host a millisecond or two.

# access(2) answers EROFS for a read-only file system or mount, to root as well; nothing has to be written to find out.
read_only() {
  for path in /etc/corosync /etc/systemd/system /var/lib /run; do
    [ ! -e "$path" ] || [ -w "$path" ] || echo "read-only $path"
  done
}

# `shutdown` creates the first file when scheduled (systemd-shutdownd's file, which logind writes); the second exists while the host
# boots or shuts down (systemd-user-sessions.service). Proxmox VE's own maintenance mode is a cluster-level setting.
going_down() {
  for path in /run/systemd/shutdown/scheduled /run/nologin; do
    [ ! -e "$path" ] || echo "going-down $path"
  done
  [ ! -e /run/reboot-required ] || echo 'reboot-required /run/reboot-required'
  if [ -e /etc/pve/ha/manager_status ] && grep -q '"maintenance"' /etc/pve/ha/manager_status; then
    echo 'maintenance /etc/pve/ha/manager_status'
  fi
}

# Signs that corosync.conf is being edited: half-written files, an editor's swap file, and the lock under which Proxmox VE's tools
# write it (cfs_lock_file in PVE::Cluster, "file-" and the name with its dots as underscores).
foreign_edits() {
  for path in /etc/corosync/corosync.conf.new /etc/pve/corosync.conf.new \
    /etc/corosync/.corosync.conf.sw? /etc/pve/.corosync.conf.sw?; do
    [ ! -e "$path" ] || echo "editing $path"
  done
  # A lock stays after its holder has died. A job takes over one of ours, and waits for an old one to expire (see pve-lock.sh).
  path=/etc/pve/priv/lock/file-corosync_conf
  if [ -e "$path" ] && locked_at=$(stat -c %Y "$path" 2>/dev/null) && ! grep -qs " $locked_at\$" /etc/pve/priv/umpire-lock; then
    age=$(($(date +%s) - locked_at))
    [ "${age#-}" -gt 120 ] || echo "editing $path"
  fi
}

# Finds a lock's holder in /proc/locks, which identifies files by inode, so a match only counts if the holder has that file open.
# dpkg and apt use fcntl(2) locks, which flock(1) does not see. With flock(2), the holder may have exited and left the lock to a
# process that inherited the file. Sets umpire_lock_held.
locks() {
  umpire_lock_held=no
  line_break='
'
  inodes=$line_break$(stat -c '%i %n' /var/lib/dpkg/lock-frontend /var/lib/dpkg/lock /var/lib/apt/lists/lock \
    /run/umpire/lock 2>/dev/null)$line_break
  while read -r _ kind _ mode pid place _; do
    inode=${place##*:}
    case $mode$inodes in WRITE*"$line_break$inode "*) ;; *) continue ;; esac
    path=${inodes#*"$line_break$inode "}
    path=${path%%"$line_break"*}
    case $path in
      /run/*) [ "$kind" != FLOCK ] || umpire_lock_held=yes ;;
      # On an arbiter, the job of another customer may be installing qnetd (install-packages.sh). Changes wait for that.
      *) { [ -n "${qnetd_unit:-}" ] && grep -qszxF UMPIRE_INSTALLS=yes "/proc/$pid/environ"; } || for open in "/proc/$pid/fd"/*; do
        # shellcheck disable=SC3013 # not POSIX, but in each shell that Debian has as sh
        if [ "$open" -ef "$path" ] && read -r comm <"/proc/$pid/comm"; then
          echo "package-lock $comm $pid $path"
          break
        fi
      done ;;
    esac
  done </proc/locks
}

# Tools that change a cluster or its certificates. Process names are cut to 15 characters, so the vendor's certificate scripts have
# the same names as their daemons; `read` drops the NULs between the arguments.
tools() {
  # shellcheck disable=SC2013 # one word a path
  for path in $(grep -lsxE 'pvecm|pcs|crm|corosync-qdevic|corosync-qnetd-' /proc/[0-9]*/comm); do
    read -r comm <"$path" || continue
    arguments=
    read -r arguments <"${path%comm}cmdline"
    case $comm$arguments in
      *status*) continue ;;
      corosync-*-net-certutil*) comm=corosync-qdevice-net-certutil ;;
      corosync-*certutil*) comm=corosync-qnetd-certutil ;;
      corosync-*) continue ;;
    esac
    pid=${path%/comm}
    echo "tool $comm ${pid#/proc/}"
  done
}

# Another installation that changed this host less than two minutes ago, measured since boot, when /run was also cleared. Argument:
# our own installation.
other_umpire() {
  [ -e /run/umpire/change ] || return 0
  read -r installation subject since </run/umpire/change || return 0
  [ "$installation" != "$1" ] || return 0
  read -r up _ </proc/uptime
  age=$((${up%%.*} - since))
  if [ "${umpire_lock_held:-no}" = yes ] || [ "$age" -lt 120 ]; then echo "other-umpire $age $subject"; fi
}

# A qnetd younger than ten seconds, unless we started that process. If an instance is selected (see qnetd-instance.sh), that one is
# checked. Its start time is the 22nd field of /proc/PID/stat, in hundredths of a second since boot (proc(5)). One that systemd had
# to restart is reported for a minute.
young_qnetd() {
  [ -n "${qnetd_unit:-}" ] || return 0
  read -r pid 2>/dev/null <"$qnetd_pid_file" || return 0
  read -r line 2>/dev/null <"/proc/$pid/stat" || return 0
  ours=
  [ ! -e "/run/umpire/$qnetd_meant" ] || read -r ours <"/run/umpire/$qnetd_meant"
  [ "$ours" != "$pid" ] || return 0
  read -r up _ </proc/uptime
  # shellcheck disable=SC2086 # one word a field
  set -- ${line##*) }
  age=$((${up%%.*} - ${20} / 100))
  if [ "$age" -lt 0 ] || [ "$age" -ge 60 ]; then return 0; fi
  if [ "$age" -lt 10 ] || [ "$(systemctl show -p NRestarts --value "$qnetd_unit")" -gt 0 ]; then
    echo "young-qnetd $age"
  fi
}
