# shellcheck shell=sh
# Replaces a node's live NSS database with the staged one while qdevice is stopped. Arguments: STAGE LIVE
swap_in "$1" "$2"
