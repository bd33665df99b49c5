# shellcheck shell=sh
# Prints the newest entry of the audit log that the service has noted on this arbiter. A restored database lacks that entry. The mark is
# replaced only if it is the expected one. Arguments: NONCE INSTALLATION [EXPECTED NEW] (see report.sh)
file=/var/cache/umpire-history/$1
mark=$(cat "$file" 2>/dev/null)
section mark echo "$mark"
if [ $# -eq 3 ] && [ "$mark" = "$2" ]; then
  mkdir -p "${file%/*}" && echo "$3" >"$file.$$" && mv -f "$file.$$" "$file"
fi
