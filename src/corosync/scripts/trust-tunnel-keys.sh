# shellcheck shell=sh
# Sets which keys of the tunnel server this node trusts. The open tunnel stays. No arguments of its own. Payload: KNOWN_HOSTS, the file.
trap 'rm -f /run/umpire/known_hosts' EXIT
remember known_hosts "$PAYLOAD_KNOWN_HOSTS"
test_call -o UserKnownHostsFile=/run/umpire/known_hosts ||
  refuse tunnel_keys_not_proven "a test call to the tunnel server with the new list of keys failed (${said:-no answer})"

install_file tunnel_keys_not_written /etc/umpire-tunnel/known_hosts 600 "$PAYLOAD_KNOWN_HOSTS"
