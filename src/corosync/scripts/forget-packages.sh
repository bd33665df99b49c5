# shellcheck shell=sh
# Drops the record that install-packages.sh kept for an undo: the job is done. Arguments: RECORD
rm -f "$1" "$1.brought" "$1.brought.new" "$1.brought.no-purge"
rmdir /var/lib/umpire 2>/dev/null || true
