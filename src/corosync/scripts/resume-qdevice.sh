# shellcheck shell=sh
# Puts an NSS database in place; start-qdevice.sh then starts the device that a hand-over ended.
# Arguments: DATABASE STAGE LIVE. DATABASE: `next`, `previous` or `same`.
# The standby may have started the device, with what is about to be replaced.
kill_qdevice
case $1 in
next) swap_in "$2" "$3" ;;
previous) swap_back "$2" "$3" ;;
esac
