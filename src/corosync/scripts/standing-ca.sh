# shellcheck shell=sh
# Runs before the scripts that change which generations of a CA are trusted. Each sets `database`.
# shellcheck disable=SC2154
nss() {
  certutil "$@" -d "sql:$database" -f "$database/pwdfile.txt"
}

# Reads a CA's trust into `trusted`, such as `T,,`; empty if the nickname is unused. A different certificate under that nickname
# ends the script with a refusal, so never call this in a command substitution. Arguments: NICKNAME SHA256
look_at_ca() {
  trusted=
  nss -L -n "$1" -r -o /run/umpire/ca.der >/dev/null 2>&1 || return 0
  [ "$(sha256sum </run/umpire/ca.der)" = "$2  -" ] || refuse ca_nickname_taken "a different certificate is stored as \"$1\" in $database"
  rm -f /run/umpire/ca.der
  # shellcheck disable=SC2034
  trusted=$(nss -L | sed -n "s/^$1  *\\([A-Za-z]*,[A-Za-z]*,[A-Za-z]*\\) *\$/\\1/p")
}
