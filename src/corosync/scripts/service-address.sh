# shellcheck shell=sh
# A function for scripts that need the service's address.

# The source address of this SSH connection. sshd passed it to the login shell, but sudo removed it from our environment.
service_address() {
  pid=$$
  while [ "$pid" -gt 1 ]; do
    came=$(tr '\0' '\n' <"/proc/$pid/environ" | sed -n 's/^SSH_CONNECTION=//p')
    if [ -n "$came" ]; then
      echo "${came%% *}"
      return 0
    fi
    pid=$(sed -n 's/^PPid:[[:space:]]*//p' "/proc/$pid/status")
  done
  return 1
}
