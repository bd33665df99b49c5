# shellcheck shell=sh
# Replaces a node's live NSS database with the staged one while qdevice is stopped. Arguments: STAGE LIVE
case $(readlink "$2") in
"$(basename "$1")") ;;
nssdb.umpire-*) swap_link "$1" "$2" ;;
*) refuse foreign_nss_database "$2 is no longer the database that this service installed" ;;
esac
