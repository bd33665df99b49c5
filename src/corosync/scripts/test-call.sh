# shellcheck shell=sh
# A function that tests new settings of the tunnel, because wrong ones would keep this node from ever calling in again.
# Arguments: options for ssh. It leaves ssh's last line in $said.
test_call() {
  # ssh checks the server's key before it logs in, so a refused login is the proof. The call ends before another job gives up waiting
  # for the lock.
  said=$(timeout 15 ssh -n -F /etc/umpire-tunnel/ssh_config "$@" -o PubkeyAuthentication=no umpire 2>&1 9>&- |
    tr -d '\r' | tail -n 1 | cut -c 1-200)
  case $said in
  *'Permission denied (publickey'*) ;;
  *) return 1 ;;
  esac
}
