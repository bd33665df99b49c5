#!/bin/sh
# Refuses a downgrade before dpkg has replaced anything.
set -eu
. scripts/installation.sh

case $1 in
  install | upgrade)
    require_no_newer_database '@MIGRATIONS@'
    rm -f "$FAILED_UPGRADE"
    ;;
esac
