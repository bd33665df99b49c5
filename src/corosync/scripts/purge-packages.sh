# shellcheck shell=sh disable=SC2154
# Purges packages that an onboarding installed, unless something else now needs them. Arguments: PACKAGE…
there=$(packages_in installed "$@")
# shellcheck disable=SC2086 # one word a package
[ -z "$there" ] || remove_only purge $there || refuse packages_needed "$(printf 'a purge would also %.200s' "$effects")"
