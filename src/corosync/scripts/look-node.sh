# shellcheck shell=sh
# A node's own view of the vote. Changes nothing. Arguments: NONCE (see report.sh). A hung daemon blocks its tool forever.
boot_and_uptime() { read -r id </proc/sys/kernel/random/boot_id && read -r up _ </proc/uptime && echo "$id $up"; }

# systemd says "stopping" from the moment at which shutdown.target is queued (manager_state in its manager.c), whereas /run/nologin comes
# only after all sessions have ended. Before that, logind may hold a shutdown back: for the last five minutes of one that is scheduled, or
# for a program that delays it, such as unattended-upgrades.
system_state() {
  set -- /run/systemd/inhibit/*
  if [ -e /run/systemd/shutdown/scheduled ] && [ -e /run/nologin ]; then
    echo stopping
  elif [ -e "$1" ] && [ "$(logind_prepares_shutdown)" = 'b true' ]; then
    echo stopping
  else
    timeout -s KILL 2 systemctl is-system-running
  fi
}

logind_prepares_shutdown() {
  timeout -s KILL 1 busctl get-property org.freedesktop.login1 /org/freedesktop/login1 org.freedesktop.login1.Manager PreparingForShutdown
}

section quorum timeout -s KILL 3 corosync-quorumtool -s
# shellcheck disable=SC2154
case $code in 0 | 2) section voteSettings vote_settings ;; esac
if a_node_is_absent; then section membershipLog membership_log; fi
corosync_has_lasted || has_all_members || section versionExit version_exit
section device timeout -s KILL 3 corosync-qdevice-tool -sv
device_code=$code
is_connected=false
# shellcheck disable=SC2154
! grep -q '^State:.*Connected$' "$out" || is_connected=true
# A device that does not run (3) may have been removed from the configuration. One that does not answer (137) may be pausing after a
# failed attempt to connect, for up to 4.5 s. These questions are skipped on healthy nodes.
case $code in
3) section deviceModel timeout -s KILL 1 corosync-cmapctl -g quorum.device.model ;;
0) $is_connected || explain_disconnection ;;
137) explain_disconnection ;;
esac
if [ "$device_code" = 3 ] || [ "$device_code" = 127 ]; then
  section obstacle obstacle_to_daemons
elif ! $is_connected; then
  section obstacle obstacle_to_connection
fi
section stateFault state_fault
if has_wait_to_report; then section wait device_wait; fi
section hold device_hold
section ownAddresses hostname -I
if has_pve_cluster; then section pveStopped pve_cluster_is_stopped; fi
if has_pve_cluster && ha_is_paused; then section haPause ha_pause; fi
if [ -d /etc/pve/nodes ]; then section routers router_guests; fi
system=$(system_state 2>/dev/null)
case $system in running | degraded) ;; *) section systemState echo "$system" ;; esac
section sshd sshd_stamp
# A login from before the node was restricted does not go through the gate.
if [ -z "${UMPIRE_GATE:-}" ] && [ -e /etc/umpire-gate/identity ]; then section ungated :; fi
# After a restore, the node may have a later permit than the service.
if [ "${UMPIRE_GATE:-}" = routine ]; then section permit cat /var/lib/umpire-gate/routine; fi
# It comes last, because it tells the service when the node has booted, by the service's clock.
section boot boot_and_uptime
