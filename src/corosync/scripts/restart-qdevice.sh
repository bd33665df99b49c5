# shellcheck shell=sh disable=SC2154
# Restarts qdevice on this one node, if quorum does not need its vote, so that it presents its new certificate; await-cast.sh then
# waits for its vote. Arguments: VOTES STAGE SECONDS
mark=/run/umpire/qdevice-proof
# An earlier run already restarted it with the same database; once is enough.
proven=
[ ! -e "$mark" ] || read -r proven <"$mark"
if [ "$proven" != "$2 $(systemctl show -p MainPID --value "$unit")" ]; then
  # It returns to the same qnetd with the same settings, so this needs no hand-over of the other nodes.
  raise_priority
  kill_qdevice_if demand_votes "$1" || exit
  systemctl start "$unit" || { systemctl reset-failed "$unit" && systemctl start "$unit"; } ||
    refuse qdevice_not_started 'systemctl start corosync-qdevice failed'
  remember qdevice-proof "$2 $(systemctl show -p MainPID --value "$unit")"
fi
shift 2
