# shellcheck shell=sh
# A function that tells whether a unit would start at the next boot.

# Prints `ready`, or one word for each obstacle. Arguments: UNIT [A-UNIT-THAT-IT-REQUIRES]
boot_obstacles() {
  obstacles=
  # Unlike `show`, this reads the disk, and so sees links that were changed without telling systemd.
  case $(systemctl is-enabled "$1" 2>/dev/null) in
  enabled) ;;
  masked) obstacles=masked ;;
  # The mask is in /run, and will be gone.
  masked-runtime) [ -L "/etc/systemd/system/multi-user.target.wants/$1" ] || obstacles=disabled ;;
  '' | not-found | bad) obstacles=missing ;;
  *) obstacles=disabled ;;
  esac
  # A required unit is started even if it is disabled.
  if [ -n "${2:-}" ] && [ "$(systemctl is-enabled "$2" 2>/dev/null)" = masked ]; then
    obstacles="$obstacles requirement-masked"
  fi
  # systemd-analyze cannot resolve specifiers such as %i.
  conditions=$(systemctl cat "$1" 2>/dev/null | grep -E '^(Condition|Assert)[A-Za-z]+=[^%]*$')
  if [ -n "$conditions" ] && ! printf '%s\n' "$conditions" | xargs -d '\n' systemd-analyze condition >/dev/null 2>&1; then
    obstacles="$obstacles condition-failed"
  fi
  echo "${obstacles:-ready}"
}
