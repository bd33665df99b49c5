# shellcheck shell=sh
# A function that prints the settings of sshd with their names in lower case, as OpenSSH did before 10.4. Arguments: options for sshd
print_sshd_settings() {
  # sshd prints nothing without this directory. It is missing while ssh.service is stopped, and under ssh.socket until the first login.
  [ -d /run/sshd ] || mkdir -m 755 /run/sshd 2>/dev/null
  printed=$(sshd -T "$@") || return
  printf '%s\n' "$printed" | sed 's/^[^ ]*/\L&/'
}
