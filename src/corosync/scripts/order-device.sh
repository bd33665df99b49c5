# shellcheck shell=sh
# Passes an order of a hand-over to umpire-device. Arguments: CLAIM, then those of umpire-device.
UMPIRE_CLAIM=$1
export UMPIRE_CLAIM
shift
/usr/local/sbin/umpire-device "$@"
status=$?
# An order that was overtaken is an answer, which the service reads from the output.
[ "$status" -eq 3 ] || exit "$status"
