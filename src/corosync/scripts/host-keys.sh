# shellcheck shell=sh
# A function that prints the public keys of this host's sshd, each after the word `host`. It needs sshd-settings.sh.
host_keys() {
  print_sshd_settings -C user=root,host=localhost,addr=127.0.0.1 2>/dev/null | sed -n 's/^hostkey //p' |
    while read -r key; do ssh-keygen -y -f "$key" 2>/dev/null; done | awk '{ print "host", $1, $2 }'
}
