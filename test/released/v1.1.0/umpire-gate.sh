#!/bin/sh
# Umpire's gate. Whatever Umpire's key asks for, sshd runs this instead (command= in authorized_keys).
#
# It runs only what a permit allows. A permit is a short text that one of the people in /etc/umpire-gate/signers has signed with
# their own SSH key, which Umpire's server does not have. There are two kinds:
#   routine  lists scripts by their SHA-256. The first line of each script says which arguments it may get.
#   window   allows any command until a time, for at most 24 hours.
# To see each call: journalctl -t umpire-gate. To refuse all windows: touch /etc/umpire-gate/no-windows.
#
# A request comes on standard input: a line with three sizes, a header, the script's data, and the script. No shell parses the first three.
PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
export PATH LC_ALL=C
config=/etc/umpire-gate
state=/var/lib/umpire-gate
asked=${1-${SSH_ORIGINAL_COMMAND:-}}
nl='
'
name='' seconds='' arguments='' any_version='' routine='' window='' closed='' why='no window is open'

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

is_window_open() {
  why='the window is not signed by a key that this node knows' && is_signed window "$window" &&
    why='the window is for another customer' && { has 'customer all' || has "customer $customer"; } &&
    issued=$(field issued) && until=$(field until) && now=$(date +%s) &&
    why='the window is longer than 24 hours' && [ $((until - issued)) -le 86400 ] &&
    why="the window is not open at $(date -u '+%F %R') UTC, this node's time" && [ "$issued" -le $((now + 300)) ] && [ "$now" -lt "$until" ] &&
    why='the window was closed' && [ "$issued" -gt "$(cat "$state/closed" 2>/dev/null || echo 0)" ] &&
    why="$config/no-windows forbids all windows" && [ ! -e "$config/no-windows" ]
}

# The newest routine permit counts, so that an old one cannot bring back an old script.
is_newer_permit() {
  is_signed routine "$routine" && issued=$(field issued) && { ! is_signed routine "$stored" || [ "$issued" -gt "$(field issued)" ]; }
}

is_listed() { digest=$(printf '%s\n' "$script" | sha256sum) && has "script ${digest%% *} $name"; }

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
  '#closed') case $rest in *[!0-9]*) ;; *) closed=$rest ;; esac ;;
  esac
done <<HEADER
$(head -c "$3")
HEADER

# Closing takes no signature. It ends the windows that were issued until then, never those of the future.
if [ -n "$closed" ] && [ "$closed" -gt "$(cat "$state/closed" 2>/dev/null || echo 0)" ] && [ "$closed" -le $(($(date +%s) + 300)) ]; then
  echo "$closed" | store closed && log "closed the windows that were issued until $(TZ=UTC date -d "@$closed" '+%F %T') UTC"
fi
if [ -n "$window" ] && is_window_open; then
  log "ran $name in a window of ${signer##* }: $asked"
  export UMPIRE_GATE=window
  exec sh -c "$asked"
fi
[ "$5" -gt 0 ] || refuse window_needed "$why"

data=$(head -c "$4")
script=$(head -c "$5")
stored=$(cat "$state/routine" 2>/dev/null)
if [ -n "$routine" ] && [ "$routine" != "$stored" ] && is_newer_permit; then
  stored=$routine
  printf '%s\n' "$routine" | store routine && log 'stored a new routine permit'
fi
is_signed routine "$stored" || refuse signature_needed 'no routine permit is signed by a key that this node knows'
if is_listed; then
  printf '%s\n' "$script" | cmp -s - "$state/$name" || printf '%s\n' "$script" | store "$name"
else
  # After an upgrade of Umpire, the node is watched with the earlier script until somebody has signed the new one.
  { [ -n "$any_version" ] && script=$(cat "$state/$name" 2>/dev/null) && is_listed; } ||
    refuse signature_needed 'the routine permit does not list this script'
fi

pattern=${script%%"$nl"*}
printf '%s\n' "$seconds;$arguments" | grep -Eqx -- "[1-9][0-9]{0,2};(${pattern#'# arguments: '})" ||
  refuse window_needed 'the routine permit does not allow these arguments'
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

log "ran $name $arguments"
export UMPIRE_GATE=routine
IFS=';'
set -f
# shellcheck disable=SC2086 # split at the semicolons
exec timeout -k 5 "$seconds" sh /dev/fd/5 $arguments 5<<SCRIPT
$script
SCRIPT
