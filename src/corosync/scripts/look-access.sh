# shellcheck shell=sh disable=SC2154,SC2016
# What a login to this node can do: the gate, the keys, and the settings of sshd. Changes nothing. Arguments: NONCE (see report.sh).

# Prints `file USER PATH`, then `STATE KEY` for each key in that file, and finally `end`. Options are left out: they may contain secrets.
keys() {
  for user in $(login_users); do
    key_files "$user" | while read -r path; do
      # A link into /etc/pve leads nowhere while pve-cluster is stopped.
      [ -e "$path" ] || [ ! -L "$path" ] || echo "unread $user $path"
      [ -f "$path" ] || continue
      echo "file $user $(readlink -e "$path")"
      on_key_lines 'key != "" { print state(), key }' "$path" || echo "unread $user $path"
    done
  done | head -n 1000
  echo end
}

# The settings that `restrict` and `command=` do not override, as they apply to a login from the service's address.
settings() {
  address=$(service_address) || address=127.0.0.1
  for user in $(login_users); do
    told=$(print_sshd_settings -C "user=$user,host=$address,addr=$address") || return
    printf '%s\n' "$told" | awk '$1 ~ /^(acceptenv|permittunnel|forcecommand)$/ { print $1, $2 }'
  done
}

gate_digest() { [ -x "$gate" ] && sha256sum <"$gate"; }

section gate gate_digest
section identity head -n 2 /etc/umpire-gate/identity
section signers head -n 200 /etc/umpire-gate/signers
section permit sed -n 's/^issued //p' /var/lib/umpire-gate/routine
section keys keys
section settings settings
