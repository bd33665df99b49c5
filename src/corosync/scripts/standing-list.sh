# shellcheck shell=sh
# Runs before the scripts that read, publish and withdraw lists of revoked certificates.

# Prints the list that a database holds, in crlutil's format; nothing if it holds none. A database that cannot be read must not pass
# for an empty one, so callers exit when this fails. Arguments: DATABASE CA-NICKNAME
standing() {
  command -v crlutil >/dev/null || refuse crl_not_read 'crlutil (libnss3-tools) is not installed'
  said=$(crlutil -L -n "$2" -d "sql:$1" -f "$1/pwdfile.txt" 2>&1) || {
    case $said in
      *SEC_ERROR_CRL_NOT_FOUND* | *'could not find certificate named'*) return 0 ;;
    esac
    printf '%s\n' "$said" >&2
    refuse crl_not_read "crlutil cannot read the list of revoked certificates in $1"
  }
  printf '%s\n' "$said"
}

# Reads crlutil's output from standard input and prints the number of the list.
number_of_list() {
  sed -n '/Name: CRL Number/{n;s/^ *Data: \([0-9]*\) .*/\1/p;}'
}

# Reads crlutil's output from standard input and prints the serials on the list, one per line, in lower-case hexadecimal. crlutil
# wraps a serial after 16 bytes.
serials_of_list() {
  awk '
    /^ *Serial Number:/ { reading = 1; serial = ""; next }
    reading && /^ *[0-9a-f:]+$/ { gsub(/[ :]/, ""); serial = serial $0; next }
    reading { print serial; reading = 0 }'
}

# Prints the lines of the first text that are not in the second one. Each line of the second counts twice, so it is never unique.
missing_from() {
  printf '%s\n' "$1" "$2" "$2" | sort | uniq -u
}
