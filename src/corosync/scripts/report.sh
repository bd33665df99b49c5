# shellcheck shell=sh disable=SC2034
# Runs before every read-only script. First argument: a nonce that no output can contain, by chance or on purpose.
nonce=$1
shift
# Only root can write to /run, so a name based on the process id is safe. All output is sent at the end: each small write would be a
# separate packet, which costs more than buffering.
out=/run/umpire-look.$$
errors=$out.errors
# Without this check, a full /run would look like a host on which every command prints nothing.
if ! { echo >"$out"; } 2>/dev/null; then
  rm -f "$out"
  why='run_not_written: /run is full or read-only, so make room there or remount it'
  [ "$(id -u)" = 0 ] || why='missing_rights: the login does not become root, so log in as root or allow it NOPASSWD sudo'
  echo "umpire: $why" >&2
  exit 70
fi
exec 4>&1 >"$out"
trap 'cat "$out" >&4; rm -f "$out" "$errors"' EXIT

# Runs a command and frames what it printed: its standard output, its exit code, its standard error. The last frame says that all of
# it arrived. Every process started costs a node a millisecond or two, so shell builtins are preferred.
section() {
  name=$1
  shift
  printf -- '--%s out %s\n' "$nonce" "$name"
  "$@" 2>"$errors"
  code=$?
  printf '\n--%s err %s %s\n' "$nonce" "$name" "$code"
  if [ -s "$errors" ]; then cat "$errors"; fi
  printf '\n--%s end %s\n' "$nonce" "$name"
}

machine() {
  read -r id </etc/machine-id && echo "$id"
}

# Name, state and version of the given packages that dpkg knows; dpkg-query takes three times as long.
packages() {
  awk -v wanted=" $* " '
    /^Package: / { name = $2 }
    /^Status: / { state = $4 }
    /^Version: / { if (index(wanted, " " name " ")) print name, state, $2 }' /var/lib/dpkg/status
}

# What exists where a daemon looks for its NSS database: a link to one of ours, another database, or nothing. Arguments: PATH
nss_database() {
  if [ -L "$1" ]; then echo "link $(readlink "$1")"; elif [ -e "$1/cert9.db" ]; then echo database; elif [ -e "$1" ]; then echo directory; else echo absent; fi
}
