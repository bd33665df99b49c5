# shellcheck shell=sh
# A function that writes a file atomically and durably, unless it is right already. Arguments: CODE-OF-THE-REFUSAL PATH MODE TEXT
install_file() {
  [ ! -e "$2" ] || [ "$(cat "$2" 2>/dev/null)" != "$4" ] || { chmod "$3" "$2" && return; }
  directory=${2%/*}
  if { [ -d "$directory" ] || mkdir -p "$directory"; } && printf '%s\n' "$4" >"$2.new" && chmod "$3" "$2.new" && sync "$2.new" && mv "$2.new" "$2"; then
    sync "$directory"
  else
    rm -f "$2.new"
    refuse "$1" "$2 cannot be written: is the disk full?"
  fi
}
