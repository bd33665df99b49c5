# shellcheck shell=sh disable=SC2154
# Gathers conformance facts about one qnetd instance: its running process, not the file that it was started from. Changes nothing.
# Arguments: NONCE INSTALLATION INSTANCE (see report.sh, qnetd-instance.sh)
qnetd_instance "${2:-stock}"
pid=$(systemctl show -p MainPID --value "$qnetd_unit")
identity() { grep -E '^(Uid|CapEff):' "/proc/$pid/status"; }
open_files() { awk '/^Max open files/ { print $4 }' "/proc/$pid/limits"; }
# In seconds. The start is the 22nd field of /proc/PID/stat, in hundredths of a second since boot (proc(5)).
age() { awk 'NR == 1 { up = $1 } NR == 2 { print int(up - $22 / 100) }' /proc/uptime "/proc/$pid/stat"; }
arguments() { head -c 8192 "/proc/$pid/cmdline" | base64 -w0; }
# Only one environment variable: the others may contain secrets.
environment() {
  variables=$(tr '\0' '\n' <"/proc/$pid/environ") && [ -n "$variables" ] || return 1
  printf '%s\n' "$variables" | grep -x 'NSS_DISABLE_PKIX_VERIFY=.*' || echo absent
}
section machine machine
section hardware cat /sys/class/net/*/address /sys/class/dmi/id/product_uuid
section addresses ip -o addr show scope global
section pid echo "$pid"
section identity identity
section openFiles open_files
section restarts systemctl show -p NRestarts --value "$qnetd_unit"
section age age
section boot boot_obstacles "$qnetd_unit"
section needs qnetd_needs "$pid"
section unitNeeds unit_needs "$qnetd_unit"
section arguments arguments
section environment environment
section packages packages libnss3
section status timeout -s KILL 5 corosync-qnetd-tool -p "$qnetd_socket" -s -v
section clients timeout -s KILL 5 corosync-qnetd-tool -p "$qnetd_socket" -l -v
