# shellcheck shell=sh
# Takes the place of change.sh, for a script that only reads and runs outside a job.
refuse() {
  printf 'umpire: %s: %s\n' "$1" "$2" >&2
  exit 70
}
