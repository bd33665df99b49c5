# shellcheck shell=sh
# Functions for scripts that replace one of our NSS databases with another. Arguments of each: STAGE LIVE

# Only replaces the database from which the copy was made, so that later changes to it are not lost.
demand_unchanged() {
  case $(readlink "$2") in
  nssdb.umpire-*) ;;
  *) refuse foreign_nss_database "$2 is no longer the database that Umpire installed" ;;
  esac
  if ! [ -s "$1.from" ] || ! sha256sum <"$2/cert9.db" | cmp -s - "$1.from"; then
    refuse nss_database_changed "$2 has changed since the new database was begun"
  fi
}

# The old one stays, under its own name; `.before` is the link to it, for an undo.
swap_link() {
  base=$(basename "$1")
  if ! { cp -P "$2" "$1.before.new" && mv -T "$1.before.new" "$1.before"; }; then
    refuse database_not_swapped "$1.before cannot be created"
  fi
  if ! { ln -sfn "$base" "$2.new-umpire" && mv -T "$2.new-umpire" "$2"; }; then
    refuse database_not_swapped "$2 cannot be put in place"
  fi
  rm -f "$1.from"
  sync "$(dirname "$2")"
}

# Like swap_link, but whatever is at LIVE: also another tool's directory, or nothing.
swap_in() {
  [ "$(readlink "$2")" != "$(basename "$1")" ] || return 0
  if [ -L "$2" ]; then
    swap_link "$1" "$2"
  elif ! { { [ ! -e "$2" ] || mv -T "$2" "$1.before"; } && ln -s "$(basename "$1")" "$2"; }; then
    refuse database_not_swapped "$2 cannot be put in place"
  fi
}

swap_back() {
  [ "$(readlink "$2")" != "$(basename "$1")" ] || rm -f "$2"
  [ -e "$2" ] || [ ! -e "$1.before" ] || mv -T "$1.before" "$2"
}
