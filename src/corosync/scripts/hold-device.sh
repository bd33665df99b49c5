# shellcheck shell=sh
# Runs before order-device.sh for a hold. Arguments: VOTES, then those of order-device.sh.
# Payload, optional: the seconds after which it is too late to kill the device.
if [ -n "${PAYLOAD_SECONDS:-}" ]; then
  read -r begun _ </proc/uptime
  export UMPIRE_HOLD_BY="$((${begun%.*} + PAYLOAD_SECONDS))${begun#*.}"
fi
demand_votes "$1"
shift
