#!/bin/sh
# Refuses a downgrade, or an account that is somebody else's, before dpkg has replaced anything.
set -eu
. scripts/installation.sh

case $1 in
  install | upgrade)
    require_no_newer_database '@MIGRATIONS@'
    require_usable_accounts
    rm -f "$FAILED_UPGRADE"
    ;;
esac
