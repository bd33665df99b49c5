#!/bin/sh
# Removes the service, unless a job is unfinished. During an upgrade, the service keeps running from its own copy.
set -eu
. scripts/installation.sh

if [ "$1" = remove ] && is_installed; then sh "$DEB_RELEASE/scripts/uninstall.sh" --yes; fi
