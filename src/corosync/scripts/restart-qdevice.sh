# shellcheck shell=sh
# Restarts qdevice on this one node, if quorum does not need its vote, so that it presents its new certificate; await-cast.sh then
# waits for its vote. Arguments: VOTES STAGE SECONDS
unit=corosync-qdevice.service
mark=/run/umpire/qdevice-proof
# An earlier run already restarted it with the same database; once is enough.
proven=
[ ! -e "$mark" ] || read -r proven <"$mark"
if [ "$proven" != "$2 $(systemctl show -p MainPID --value "$unit")" ]; then
  demand_votes "$1"
  systemctl restart "$unit" || { systemctl reset-failed "$unit" && systemctl start "$unit"; } ||
    refuse qdevice_not_started 'systemctl restart corosync-qdevice failed'
  remember qdevice-proof "$2 $(systemctl show -p MainPID --value "$unit")"
fi
shift 2
