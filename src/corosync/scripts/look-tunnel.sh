# shellcheck shell=sh
# Shows where this node calls the tunnel server. Changes nothing. Arguments: NONCE (see report.sh).
section host sed -n 's/^  HostName //p' /etc/umpire-tunnel/ssh_config
section port sed -n 's/^  Port //p' /etc/umpire-tunnel/ssh_config
