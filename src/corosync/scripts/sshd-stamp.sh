# shellcheck shell=sh
# Prints something that changes when sshd is restarted or reloaded, or a host key is replaced. An open connection notices neither.
sshd_stamp() { stat -c '%i %Y' /run/sshd.pid /etc/ssh/ssh_host_*_key 2>/dev/null; }
