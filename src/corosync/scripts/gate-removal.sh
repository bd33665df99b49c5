# shellcheck shell=sh disable=SC2154,SC2016
# Functions for scripts that remove the gate. Nothing can follow on a login that goes through it.

# A link into /etc/pve leads nowhere while pve-cluster is stopped, so its keys are not known.
is_gate_used() {
  for user in $(login_users); do key_files "$user"; done | while read -r path; do
    if [ -f "$path" ]; then on_key_lines 'key != "" && without_gate(options) != options' "$path"; elif [ -L "$path" ]; then echo unknown; fi
  done | grep -q .
}

has_own_gate() {
  read -r ours _ </run/umpire/change
  [ -e /etc/umpire-gate/identity ] && [ "$(head -n 1 /etc/umpire-gate/identity)" = "$ours" ]
}

# A call that has just begun still needs the settings, so they go a moment later. The owner's no-windows stays.
remove_gate() {
  trap '' TERM
  if [ -e "$gate" ]; then rm -f "$gate" && sleep 2 || return; fi
  rm -rf /var/lib/umpire-gate /run/umpire-gate /etc/umpire-gate/signers /etc/umpire-gate/identity || return
  rmdir /etc/umpire-gate 2>/dev/null
  # leave.sh would come too late.
  rm -f /run/umpire/change
}
