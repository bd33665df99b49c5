#!/bin/sh
# Umpire's gate. Whatever Umpire's key asks for, sshd runs this instead (command= in authorized_keys).
#
# It runs only what a permit allows. A permit is a short text that one of the people in /etc/umpire-gate/signers has signed with
# their own SSH key, which Umpire's server does not have. There are two kinds:
#   routine  lists scripts by their SHA-256. The first line of each script says which arguments it may get.
#   window   allows any command until a time, for at most 24 hours.
# To see the calls: journalctl -t umpire-gate. The readings that recur all day are only counted, in /run/umpire-gate.
# What ran in a window is in /var/lib/umpire-gate/windows.
# To refuse all windows: touch /etc/umpire-gate/no-windows.
#
# A request comes on standard input: a line with three sizes, a header, the script's data, and the script. No shell parses the first three.
PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
export PATH LC_ALL=C
config=/etc/umpire-gate
state=/var/lib/umpire-gate
counts=/run/umpire-gate
asked=${1-${SSH_ORIGINAL_COMMAND:-}}
nl='
'
name='' seconds='' arguments='' any_version='' routine='' window='' closed='' closings='' why='no window is open'

log() { logger -t umpire-gate -p authpriv.info -- "$1"; }
refuse() {
  log "refused ${name:-a request}: $2"
  printf 'umpire-gate: %s: %s\n' "$1" "$2" >&2
  exit 77
}
store() { (flock 9 && cat >"$state/new" && sync "$state/new" && mv "$state/new" "$state/$1") 2>/dev/null 9<"$state"; }
has() { case $nl$text$nl in *"$nl$1$nl"*) ;; *) return 1 ;; esac; }
field() { printf '%s\n' "$text" | sed -n "s/^$1 //p"; }

# Arguments: the kind, and a permit with its signature as the first line. Sets `text` and `signer`.
is_signed() {
  text=${2#*"$nl"}
  signer=$(
    ssh-keygen -Y verify -f "$config/signers" -I umpire -n umpire-permit -s /dev/fd/3 2>/dev/null 3<<SIGNATURE <<TEXT
-----BEGIN SSH SIGNATURE-----
${2%%"$nl"*}
-----END SSH SIGNATURE-----
SIGNATURE
$text
TEXT
  ) && has "kind $1" && has "installation $installation"
}

# Clocks may differ by five minutes.
is_in_future() { [ "$1" -gt $(($(date +%s) + 300)) ]; }
closed_until() { cat "$state/closed" 2>/dev/null || echo 0; }

is_window_open() {
  why='the window is not signed by a key that this node knows' && is_signed window "$window" &&
    why='the window is for another customer' && { has 'customer all' || has "customer $customer"; } &&
    issued=$(field issued) && until=$(field until) && now=$(date +%s) &&
    why='the window is longer than 24 hours' && [ $((until - issued)) -le 86400 ] &&
    why="the window is not open at $(date -u '+%F %R') UTC, this node's time" && ! is_in_future "$issued" && [ "$now" -lt "$until" ] &&
    why='the window was closed' && [ "$issued" -gt "$(closed_until)" ] &&
    why="$config/no-windows forbids all windows" && [ ! -e "$config/no-windows" ]
}

# Ends a window and all that were issued before it. That takes no new signature, but the window must have one, or a thief could close
# the windows that are meant to lock them out. The signature is checked last, because every reading repeats the closings.
close_window() {
  text=${1#*"$nl"}
  issued=$(field issued)
  [ "$issued" -gt "$(closed_until)" ] 2>/dev/null && ! is_in_future "$issued" && is_signed window "$1" || return
  echo "$issued" | store closed && log "closed the windows that were issued until $(TZ=UTC date -d "@$issued" '+%F %T') UTC"
}

# The newest routine permit counts, so that an old one cannot bring back an old script. One from the future was signed with a wrong
# clock, and ranks below all others.
is_newer_permit() {
  is_signed routine "$routine" && issued=$(field issued) || return
  is_signed routine "$stored" || return 0
  if is_in_future "$(field issued)"; then
    is_in_future "$issued" || return 0
  elif is_in_future "$issued"; then
    return 1
  fi
  [ "$issued" -gt "$(field issued)" ]
}

# Copies the first megabyte of its input, without the values of tokens. Each line is written at once, in case the call never ends.
# It reads to the end even if the disk is full, or the call would be cut off.
record() {
  stdbuf -o0 head -c 1048576 | stdbuf -oL sed -E "s/^(PAYLOAD_[A-Z_]*TOKEN=)[A-Za-z0-9_-]{1,200}\$/\1'(secret)'/"
  cat >/dev/null
}

# Deletes the oldest records until the others fit into 32 MB.
prune_records() {
  find "$state/windows" -type f -printf '%p %k\n' | sort -r | awk '(kilobytes += $2) > 32768 { print $1 }' | xargs -r rm -f
}

run_in_window() {
  log "ran $name in a window of ${signer##* }: $asked"
  export UMPIRE_GATE=window
  file=$state/windows/$(date -u +%FT%T.%NZ)-$(printf %.64s "$name")
  mkdir -m 700 "$state/windows" 2>/dev/null
  # A full disk must not stop the job that repairs the node.
  if ! printf '# Signer: %s\n# Command: %s\n' "${signer##* }" "$asked" 2>/dev/null >"$file"; then
    log "could not record $name"
    exec sh -c "$asked"
  fi
  # The input stays open until the call has ended, so nothing may wait for tee, and it must not hold the call's output open.
  exec 3<&0
  (
    exec 4>&1 >>"$file" 2>/dev/null
    tee /dev/fd/4 <&3 | (exec 4>&- && record && prune_records) &
  ) | sh -c "$asked" 3<&-
  exit
}

is_listed() { digest=$(printf '%s\n' "$script" | sha256sum) && has "script ${digest%% *} $name"; }

# The permit ties each name to its script, so a caller cannot pass a change off as a reading.
is_recurring_reading() { case $name in look-node.sh | look-journal.sh | look-guests.sh) ;; *) return 1 ;; esac; }

# Logs the counts once an hour. They are in memory, so that a reading writes nothing to disk. Fails if it could not count.
count_reading() {
  [ -d "$counts" ] || mkdir -m 700 "$counts"
  (
    cd "$counts" && exec 9<. && flock 9 || exit
    read -r count <"$name" || count=0
    echo $((count + 1)) >"$name" || exit
    hour=$(date -u +%FT%H)
    read -r logged <.logged && [ "$logged" = "$hour" ] && exit
    log "readings since this node started: $(grep -H . -- * | paste -sd ' ' -)"
    echo "$hour" >.logged
  )
}

# Only root can read the settings.
[ -r "$config/identity" ] || [ $# -gt 0 ] || exec sudo -n "$0" "$asked"
{ read -r installation && read -r customer; } <"$config/identity" || refuse gate_refused "$config/identity cannot be read"
case $asked in
'env LC_ALL=C '*' true') log 'answered a test of the connection'; exit 0 ;;
'env LC_ALL=C '*) ;;
*) refuse gate_refused 'this key opens no shell' ;;
esac

# Five digits limit each part to 100 KB.
sizes=$(head -c 33)
case $sizes in
'#umpire-gate 1 '[0-9][0-9][0-9][0-9][0-9]' '[0-9][0-9][0-9][0-9][0-9]' '[0-9][0-9][0-9][0-9][0-9]) ;;
*) refuse gate_refused 'this key opens no shell' ;;
esac
# shellcheck disable=SC2086 # five words
set -- $sizes
while read -r word rest; do
  case $word in
  '#script') case $rest in *[!a-z0-9.-]*) refuse gate_refused 'the name of the script is not valid' ;; *) name=$rest ;; esac ;;
  '#seconds') seconds=$rest ;;
  '#arguments') arguments=$rest ;;
  '#any-version') any_version=yes ;;
  '#routine') routine=${routine:+$routine$nl}$rest ;;
  '#window') window=${window:+$window$nl}$rest ;;
  '#closing') case $rest in *[!A-Za-z0-9+/=]*) ;; *) closings="$closings $rest" ;; esac ;;
  '#closed') closed=$rest ;;
  esac
done <<HEADER
$(head -c "$3")
HEADER

for closing in $closings; do close_window "$(echo "$closing" | base64 -d 2>/dev/null)"; done
# Umpire 1.1.0 sends only a time. When a person closes a window, that window comes with it.
text=$window
if [ -n "$closed" ] && [ "$(field issued)" -le "$closed" ] 2>/dev/null && ! is_in_future "$closed"; then close_window "$window"; fi
if [ -n "$window" ] && is_window_open; then run_in_window; fi
[ "$5" -gt 0 ] || refuse window_needed "$why"

data=$(head -c "$4")
script=$(head -c "$5")
stored=$(cat "$state/routine" 2>/dev/null)
if [ -n "$routine" ] && [ "$routine" != "$stored" ] && is_newer_permit; then
  stored=$routine
  printf '%s\n' "$routine" | store routine && log 'stored a new allow-list'
fi
is_signed routine "$stored" || refuse signature_needed 'no allow-list is signed by a key that this node knows'
if ! is_listed; then
  # After an upgrade of Umpire, the node is watched with the earlier script until somebody has signed the new one.
  { [ -n "$any_version" ] && script=$(cat "$state/$name" 2>/dev/null) && is_listed; } ||
    refuse signature_needed 'this script is not on the signed allow-list'
fi

pattern=${script%%"$nl"*}
printf '%s\n' "$seconds;$arguments" | grep -Eqx -- "[1-9][0-9]{0,2};(${pattern#'# arguments: '})" ||
  refuse window_needed 'these arguments are not on the allow-list'
used=$(du -ck /run/umpire /etc/corosync/qdevice 2>/dev/null)
used=${used##*"$nl"}
[ "${used%%[!0-9]*}" -lt 65536 ] || refuse gate_refused '/run/umpire and /etc/corosync/qdevice hold more than 64 MB'

# The data are certificates, as PAYLOAD_NAME='TEXT'. They become variables.
variable=PAYLOAD_ value=''
while IFS= read -r line; do
  case $line in PAYLOAD_*=\'*) variable=${line%%=*} value=${line#*\'} ;; *) value=$value$nl$line ;; esac
  case $variable in *[!A-Z_]*) refuse gate_refused 'the name of a variable is not valid' ;; esac
  export "$variable=${value%\'}"
done <<DATA
$data
DATA

has_run_before=yes
printf '%s\n' "$script" | cmp -s - "$state/$name" || has_run_before=''
[ -n "$has_run_before" ] || printf '%s\n' "$script" | store "$name"
{ is_recurring_reading && count_reading 2>/dev/null && [ -n "$has_run_before" ]; } || log "ran $name $arguments"
export UMPIRE_GATE=routine
IFS=';'
set -f
# shellcheck disable=SC2086 # split at the semicolons
exec timeout -k 5 "$seconds" sh /dev/fd/5 $arguments 5<<SCRIPT
$script
SCRIPT
