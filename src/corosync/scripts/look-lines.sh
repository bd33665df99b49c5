# shellcheck shell=sh disable=SC2154
# The kernel's figures for the connections to these qnetd instances, and when each instance was started. Changes nothing.
# Arguments: NONCE INSTALLATION LOWEST-PORT HIGHEST-PORT INSTANCE… (see report.sh, qnetd-instance.sh).
section connections ss -tinH state established sport ge ":$2" sport le ":$3"
shift 3
for instance in "$@"; do
  qnetd_instance "$instance"
  # qnetd creates a new socket each time it starts.
  section "started.$instance" stat -c %y "$qnetd_socket"
done
