# shellcheck shell=sh
# A function that writes standard input to a file, atomically, unless the file has that text already. Arguments: FILE
put_file() {
  cat >"$1.umpire-new" && { cmp -s "$1.umpire-new" "$1" || { sync "$1.umpire-new" && mv -f "$1.umpire-new" "$1"; }; }
  written=$?
  rm -f "$1.umpire-new"
  return "$written"
}
