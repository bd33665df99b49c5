# shellcheck shell=sh disable=SC2154
# What jobs have left on this host. Changes nothing. Arguments: NONCE (see report.sh).
fences() { grep -sH . /run/umpire/*.fence || :; }
# The instances that start at boot, each with its database.
instances() {
  for link in /etc/systemd/system/multi-user.target.wants/*qnetd*.service; do
    [ -L "$link" ] || continue
    case $link in *@*) key=${link##*@} && key=${key%.service} ;; *) key=stock ;; esac
    qnetd_instance "$key"
    echo "$key $(nss_database "$qnetd_database")"
  done
}
# The rules of redirect.sh, each after the port of its qnetd.
redirects() {
  grep -sh ' redirect to ' /etc/umpire-redirect/*.nft |
    sed -n 's/^ *tcp dport \([0-9]*\) .* saddr { \(.*\) } .* redirect to :\([0-9]*\)$/\3 \1 \2/p'
}
# What the rules of firewall.sh admit, each after the name of its file.
firewalls() { grep -sH '^# ' /etc/umpire-firewall/*.nft || :; }
section firewalls firewalls
section service service_address
section fences fences
section instances instances
section redirects redirects
