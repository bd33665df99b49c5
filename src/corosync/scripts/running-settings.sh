# shellcheck shell=sh
# Arguments: PREFIX...
# Prints the settings that corosync runs with. The value of totem.key is the cluster's secret, and must not leave the node.
running_settings() {
  settings=$(corosync-cmapctl "$@") || return
  printf '%s\n' "$settings" | sed 's/^totem\.key .*/totem.key (str) = hidden/'
}
