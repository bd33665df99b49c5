# shellcheck shell=sh
# Runs before order-device.sh for a hold. Arguments: VOTES, then those of order-device.sh.
demand_votes "$1"
shift
