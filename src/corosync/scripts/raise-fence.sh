# shellcheck shell=sh
# Only raises the fencing number, which change.sh has recorded before this runs.
:
