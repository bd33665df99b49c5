# shellcheck shell=sh
# Timers with which a node cleans up after a job if the service never returns. Each keeps its files in /var/lib/umpire/NAME.
units=/etc/systemd/system

# Runs a command when it is due, and then every half minute until it removes its timer. After a reboot, the first attempt is made DELAY
# seconds after the boot. Persistent= would not do: it runs before the cluster is up, and only if the timer has never fired.
# Arguments: NAME DUE (seconds since 1970) DELAY DESCRIPTION COMMAND
start_timer() {
  home=/var/lib/umpire/$1
  echo "$2" >"$home/due" || return
  is_due="/bin/sh -c '[ \$\$(date +%%s) -ge \$\$(cat $home/due) ]'"
  # Without a limit, an attempt that hangs would hold the lock of the host for ever, and no other would follow.
  printf '%s\n' '[Unit]' "Description=$4 (Umpire)" '[Service]' Type=oneshot TimeoutStartSec=300 "ExecCondition=$is_due" \
    "ExecStart=$5" >"$units/$1.service" || return
  printf '%s\n' '[Unit]' "Description=$4 (Umpire)" '[Timer]' "OnCalendar=$(TZ=UTC date -d "@$2" '+%Y-%m-%d %H:%M:%S UTC')" \
    "OnActiveSec=$3" OnUnitInactiveSec=30 AccuracySec=1 >"$units/$1.timer" || return
  [ -d "$units/timers.target.wants" ] || { mkdir "$units/timers.target.wants" && : >"$home/made-wants"; }
  ln -sf "$units/$1.timer" "$units/timers.target.wants/$1.timer" || return
  sync "$home"/* "$home" "$units/$1.service" "$units/$1.timer" "$units/timers.target.wants"
  systemctl start "$1.timer"
}

# Removes a timer and every trace of it. Arguments: NAME
remove_timer() {
  home=/var/lib/umpire/$1
  [ -e "$home" ] || [ -e "$units/$1.timer" ] || return 0
  # Asked while the timer is still loaded. Otherwise systemd reads all its directories again.
  wanted_by=$(systemctl show -p WantedBy --value "$1.timer")
  systemctl stop "$1.timer" 2>/dev/null
  # The timers of earlier releases have a stamp.
  rm -f "$units/timers.target.wants/$1.timer" "$units/$1.timer" "$units/$1.service" "/var/lib/systemd/timers/stamp-$1.timer"
  [ ! -e "$home/made-wants" ] || rmdir "$units/timers.target.wants" 2>/dev/null
  # After a boot or a daemon-reload, the units stay in systemd's memory as long as it thinks that timers.target wants them.
  [ -z "$wanted_by" ] || systemctl daemon-reload
  rm -rf "$home"
  rmdir /var/lib/umpire 2>/dev/null || true
}
