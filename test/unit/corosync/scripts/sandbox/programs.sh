#!/bin/sh
# Stands in for every program of a sandbox that would reach a daemon, the network or the clock. It is linked under each of their names.
# Calls that change something are recorded, unless a rule of the test has ended them first.
program=${0##*/}
call="$program $*"
state=$SANDBOX/run/sandbox
units=$SANDBOX/etc/systemd/system

# shellcheck disable=SC1090 # written by the test
[ ! -e "$state/rules/$program" ] || . "$state/rules/$program"

record() { printf '%s\n' "$call" >>"$state/commands"; }
is_active() { [ -s "$state/units/$1" ]; }
read_uptime() { read -r up _ <"$SANDBOX/proc/uptime" && up=${up%.*}; }

start_unit() {
  read -r pid <"$state/last-pid"
  pid=$((pid + 1))
  echo "$pid" >"$state/last-pid"
  echo "$pid" >"$state/units/$1"
  mkdir "$SANDBOX/proc/$pid"
}

show_unit() {
  case $1 in
  MainPID) if is_active "$2"; then cat "$state/units/$2"; else echo 0; fi ;;
  InvocationID) echo 0123456789abcdef0123456789abcdef ;;
  Restart) if grep -qsx Restart=no "$SANDBOX/run/systemd/system/$2.d"/*; then echo no; else echo on-failure; fi ;;
  ExecCondition) grep -hs ^ExecCondition= "$units/$2.d"/* || echo ;;
  *) echo ;;
  esac
}

systemctl() {
  is_quiet=no property='' signal='' words=''
  while [ $# -gt 0 ]; do
    case $1 in
    -q | --quiet) is_quiet=yes ;;
    -p) property=$2 && shift ;;
    -s) signal=$2 && shift ;;
    --signal=*) signal=${1#*=} ;;
    -*) ;;
    *) words="$words $1" ;;
    esac
    shift
  done
  [ $is_quiet = no ] || exec >/dev/null
  # shellcheck disable=SC2086 # one word a unit
  set -- $words
  verb=$1
  shift
  case $verb in
  is-active)
    for unit; do is_active "$unit" && echo active && exit; done
    echo inactive && exit 3
    ;;
  is-enabled) if [ -L "$units/multi-user.target.wants/$1" ]; then echo enabled; else echo disabled && exit 1; fi ;;
  is-failed) exit 1 ;;
  is-system-running) echo running ;;
  show) show_unit "$property" "$1" ;;
  cat) cat "$units/$1" 2>/dev/null || cat "$units/${1%@*}@.service" 2>/dev/null || cat "$SANDBOX/lib/systemd/system/$1" ;;
  start) record && { is_active "$1" || start_unit "$1"; } ;;
  restart | reload-or-restart) record && start_unit "$1" ;;
  stop) record && for unit; do : >"$state/units/$unit"; done ;;
  kill) record && case $signal in KILL | TERM) : >"$state/units/$1" ;; esac ;;
  *) record ;;
  esac
}

delete_key() { sed -i "/^$1 /d" "$state/cmap"; }
set_key() { delete_key "$1" && echo "$1 ($2) = $3" >>"$state/cmap"; }

cmapctl() {
  case $1 in
  -g) grep "^$2 " "$state/cmap" || { echo "Can't get key $2. Error CS_ERR_NOT_EXIST" >&2 && exit 1; } ;;
  -s) record && set_key "$2" "$3" "$4" ;;
  -d) record && delete_key "$2" ;;
  -D) record && delete_key "$2[^ ]*" ;;
  -p) record && while read -r key type value; do set_key "$key" "$type" "$value"; done ;;
  -m) exit 1 ;;
  *) for prefix; do grep "^$prefix" "$state/cmap" || :; done ;;
  esac
}

require_corosync() { is_active corosync.service || { echo "$1" >&2 && exit 1; }; }

case $program in
systemctl) systemctl "$@" ;;
corosync-cmapctl)
  require_corosync 'Failed to initialize the cmap API. Error CS_ERR_LIBRARY'
  cmapctl "$@"
  ;;
corosync-quorumtool)
  require_corosync 'Cannot initialize CMAP service'
  if [ "$1" = -s ]; then cat "$state/quorum"; else record; fi
  ;;
corosync-cfgtool)
  require_corosync 'Could not initialize corosync configuration API error 2'
  record
  set_key totem.config_version u64 "$(sed -n 's/^[[:space:]]*config_version: *//p' "$SANDBOX/etc/corosync/corosync.conf")"
  ;;
corosync-qdevice-tool)
  is_active corosync-qdevice.service || exit 3
  printf 'Quorate:\t\tYes\nPoll timer running:\tYes (cast vote)\nState:\t\t\tConnected\n'
  ;;
corosync-qnetd-tool)
  case $* in *umpire-qnetd/*) port=${2%/*} && unit=umpire-qnetd@${port##*/}.service ;; *) unit=corosync-qnetd.service ;; esac
  is_active "$unit" || exit 3
  case $* in *-s) printf 'Connected clients:\t\t0\nConnected clusters:\t\t0\n' ;; esac
  ;;
# Nobody waits, and a loop reaches its deadline in a few rounds.
sleep) read_uptime && echo "$((up + ${1%.*} + 5)).00 0.00" >"$SANDBOX/proc/uptime" ;;
date) if [ "$*" = +%s ]; then read_uptime && echo $((SANDBOX_BOOT + up)); else exec "$SANDBOX_TOOLS/date" "$@"; fi ;;
id) echo 0 ;;
uname) echo node1 ;;
apt-get) [ "$1" = -s ] || record ;;
crm_attribute) case $* in *--query*) echo unset ;; *) record ;; esac ;;
# Only the program that compares addresses stays off the network.
perl) case $1 in -MSocket=*) exec "$SANDBOX_TOOLS/perl" "$@" ;; esac ;;
ha-manager | systemd-run | nsenter) record ;;
# These print nothing unless a test says what.
chown | chrt | cibadmin | crmadmin | curl | dpkg-query | getent | hostname | ip | journalctl | logger | nft | ss | ssh | sshd | sudo) ;;
*) exec "$SANDBOX_TOOLS/$program" "$@" ;;
esac
