# shellcheck shell=sh disable=SC2154
# The part of `umpire take-over` that needs no database and no key file. The first server keeps it on its standby.
#   start  makes this host the arbiter, unless the first server answers. It can be repeated
#   look   succeeds if the sshd of the first server answers
#   count  prints how many nodes are connected
# Each line of `qnetds` has: INSTANCE (see qnetd-instance.sh) PORT FIREWALLED (yes or no) [REDIRECTED-PORT SOURCE…]
PATH=/usr/local/sbin:/usr/sbin:/usr/bin:/sbin:/bin
LC_ALL=C
export PATH LC_ALL
umask 022
read -r server name ssh_port network <"$copy/first-server"

refuse() {
  echo "$2" >&2
  exit 70
}

# Another host may have got its address by now, also this one.
sshd_answers() { ssh-keyscan -T 4 -p "$ssh_port" -f "$copy/first-addresses" 2>/dev/null | grep -qFf "$copy/first-keys"; }

# A router may lead the old address here, so this tries only ports on which this host does not serve yet.
qnetd_answers() {
  tried=0
  while [ $tried -lt 3 ] && read -r key port _; do
    qnetd_instance "$key"
    if [ -z "$key" ] || [ -e "$qnetd_socket" ]; then continue; fi
    tried=$((tried + 1))
    # shellcheck disable=SC2046 # one word for each address
    { guard_program | perl - "$port" "$name" "$network" $(cat "$copy/first-addresses"); } &
  done <"$copy/qnetds" | grep -q .
}

# At its boot, the first server starts its sshd, and then asks under the same lock (ask-standby.sh). So either it is seen here, or it
# learns of the take-over (invariant 32). Once it can learn that, its sshd is harmless.
decide() {
  exec 8<"$standby_home/lock"
  flock 8 || refuse - "$standby_home/lock cannot be locked."
  qnetd_answers &
  if ! grep -qsx took-over "$standby_home/answers/$server"; then
    ! sshd_answers || refuse - 'The first server still answers, so nothing was started. Switch it off, and run this again.'
  fi
  ! wait $! || refuse - "Another host still gives votes as $name, so nothing was started. Switch it off, and run this again."
  install_file - "$standby_home/answers/$server" 644 took-over
  install_file - "$took_over" 644 "$server"
  exec 8<&-
}

# Arguments: those of a line of `qnetds`, after INSTANCE. Sets `rules` to the units that have to run.
prepare_port() {
  firewall_of "$1"
  if [ -e "$rules_file" ]; then
    if [ "$2" = yes ]; then rules="$rules $rules_unit"; else (drop_rules); fi
  fi
  [ $# -gt 2 ] || return 0
  redirect_of "$1"
  redirected=$3
  shift 3
  (put_rules "$(redirect_text "$redirected" "$(printf '%s\n' "$@")")") ||
    echo "Port $redirected is not redirected to the qnetd on port $rules_port, so the nodes that need it get no vote." >&2
}

put_own_guard() {
  mkdir -p "$guard_home"
  echo "$name $network" | put_file "$guard_home/address"
  guard_program | put_file "$guard_home/check"
  qnetd_unit=
  if grep -q '^stock ' "$copy/qnetds"; then qnetd_instance stock; fi
  put_guard "$name"
  waive_guard
}

start() {
  mkdir -p /run/umpire
  exec 9>>/run/umpire/lock
  flock -w 60 9 || refuse - 'A job of the first server is still running on this host.'
  decide
  put_own_guard
  units='' rules='' total=0
  while read -r key port rest; do
    [ -n "$key" ] || continue
    qnetd_instance "$key"
    total=$((total + 1))
    [ -L "$qnetd_database" ] || { echo "The qnetd on port $port had not been copied yet." >&2 && continue; }
    # shellcheck disable=SC2086 # several words
    prepare_port "$port" $rest </dev/null
    if [ "$key" = stock ]; then file=/lib/systemd/system/$qnetd_unit; else file=$qnetd_template; fi
    ln -sf "$file" "/etc/systemd/system/multi-user.target.wants/$qnetd_unit"
    units="$units $qnetd_unit"
  done <"$copy/qnetds"
  sync /etc/systemd/system/multi-user.target.wants
  running=0
  # shellcheck disable=SC2086 # one word a unit
  if [ -n "$units" ]; then
    systemctl start $rules $units
    running=$(systemctl is-active $units | grep -cx active)
  fi
  echo "$running of $total qnetds are running."
}

count() {
  ss -Htn state established | awk 'NR == FNR { ports[$2]; next } { sub(/.*:/, "", $3) } $3 in ports { n++ } END { print n + 0 }' "$copy/qnetds" -
}

case $1 in
start) start ;;
look) sshd_answers ;;
count) count ;;
esac
