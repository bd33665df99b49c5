# shellcheck shell=sh
# A function that makes a unit start at boot. Whatever runs keeps running.

# Like `systemctl unmask` and `enable`, but without touching the SysV links. Arguments: UNIT UNIT-FILE
enable_unit() {
  case $(systemctl is-enabled "$1" 2>/dev/null) in
  masked*) systemctl -q unmask "$1" && systemctl -q unmask --runtime "$1" ;;
  esac
  mkdir -p /etc/systemd/system/multi-user.target.wants
  [ -e "/etc/systemd/system/multi-user.target.wants/$1" ] || ln -sf "$2" "/etc/systemd/system/multi-user.target.wants/$1"
  sync /etc/systemd/system /etc/systemd/system/multi-user.target.wants
  state=$(systemctl is-enabled "$1" 2>/dev/null)
  [ "$state" = enabled ] || refuse unit_not_enabled "$1 could not be enabled, and is ${state:-not installed}"
}
