# shellcheck shell=sh disable=SC2154
# Sets up this host's tunnel to Umpire. Umpire sets these before it: server, port, is_reusable, process_name, known_hosts, connect
# and removal. The line sets UMPIRE_PROXY if there is a proxy.
PATH=$PATH:/usr/sbin:/sbin
etc=/etc/umpire-tunnel
unit=umpire-tunnel.service
host_key=/etc/ssh/ssh_host_ed25519_key
gate=/usr/local/sbin/umpire-gate
is_restricted=no

# A reusable line ends with an exit code of sysexits.h, so that a management tool can tell what to do. Arguments: MESSAGE [EXIT-CODE]
try_again=75
refused=77
unsuitable=78
fail() {
  printf '%s\n' "$1" >&2
  [ "$is_reusable" = no ] || exit "${2:-$unsuitable}"
  exit 1
}

# Writes its input to a file. A run that is killed, or meets a full disk, leaves the file as it was.
store() { cat >"$1.new" && sync "$1.new" && mv -f "$1.new" "$1"; }

not_set_up() { fail 'The tunnel could not be set up. Remove the cause, and run the command again.' $try_again; }

sshd_setting() { printf '%s\n' "$sshd_settings" | sed -n "s/^$1 //p"; }

# Argument: the address that a login of root comes from.
read_sshd_settings() {
  sshd_settings=$(print_sshd_settings -C "user=root,host=localhost,addr=$1") || fail 'The settings of sshd cannot be read. Is it running?'
}

# The tunnel ends at sshd's loopback address, or at its first address if it does not listen there.
find_sshd() {
  read_sshd_settings 127.0.0.1
  listening=$(sshd_setting listenaddress | sed 's/^0\.0\.0\.0:/127.0.0.1:/; s/^\[::\]:/[::1]:/')
  sshd_at=$(printf '%s\n%s\n' "$(printf '%s\n' "$listening" | grep '^127\.0\.0\.1:')" "$listening" | grep -m 1 .)
  sshd_address=$(printf '%s\n' "${sshd_at%:*}" | tr -d '[]')
  sshd_setting hostkey | grep -qxF "$host_key" || fail "sshd does not use $host_key. Add it as a HostKey, and run the command again."
}

# Umpire may know this host by a key of another type than the one with which it calls.
fingerprints() {
  sshd_setting hostkey | while read -r key; do ssh-keygen -l -E sha256 -f "$key"; done 2>/dev/null | cut -d ' ' -f 2 | grep -m 16 '^SHA256:'
}

# The source address for the default route. Nothing is sent.
main_address() {
  { ip -o route get 192.0.2.1 | sed -n 's/.* src \([^ ]*\).*/\1/p'; hostname -I | tr ' ' '\n'; echo "$sshd_address"; } 2>/dev/null | grep -m 1 .
}

# Arguments: the folder, the user.
ssh_config() {
  cat <<CONFIG
Host umpire
  HostName $server
  Port $port
  User $2
  IdentityFile $host_key
  IdentitiesOnly yes
  BatchMode yes
  HostKeyAlias umpire
  UserKnownHostsFile $1/known_hosts
  GlobalKnownHostsFile /dev/null
  StrictHostKeyChecking yes
  UpdateHostKeys no
  ConnectTimeout 20
  ServerAliveInterval 10
  ServerAliveCountMax 2
  ExitOnForwardFailure yes
CONFIG
  [ -z "${UMPIRE_PROXY:-}" ] || echo "  ProxyCommand bash $1/proxy"
}

write_client() {
  printf '%s\n' "$known_hosts" | store "$1/known_hosts" && ssh_config "$1" "$2" | store "$1/ssh_config" &&
    if [ -n "${UMPIRE_PROXY:-}" ]; then printf '%s\n' "$UMPIRE_PROXY" | store "$1/proxy"; else rm -f "$1/proxy"; fi
}

ask() { ssh -n -F "$work/ssh_config" umpire "$@"; }

# The proof is the last line of an answer; see answer-proof.ts. Arguments: COMMAND ANSWER
is_proven() { [ "$(printf %s "$1 ${2%#*}$k" | sha256sum)" = "${2##*#}" ]; }

# Where sshd sees the tunnel's logins come from. A connection to a second address of an interface comes from its first one.
login_source() {
  case $sshd_address in
  127.0.0.1 | ::1) echo "$sshd_address" ;;
  *) { ip -o route get "$sshd_address" | sed -n 's/.* src \([^ ]*\).*/\1/p'; echo "$sshd_address"; } 2>/dev/null | grep -m 1 . ;;
  esac
}

# It appends, because on Proxmox VE the file is a link into /etc/pve.
authorize() {
  line="restrict,from=\"$(login_source)\" $1"
  home=$(getent passwd root | cut -d : -f 6)
  file=$(sshd_setting authorizedkeysfile | sed "s/ .*//; s|%h|$home|g; s|%u|root|g; s|%U|0|g")
  case $file in
  none) fail "sshd reads no authorized_keys file. Give it this key for root: $line" ;;
  /*) ;;
  *) file=$home/$file ;;
  esac
  # The key is restricted here, or on the nodes that share the file. A line without the gate would undo that.
  if grep -sv '^[[:space:]]*#' "$file" | grep -F -- "$(echo "$1" | cut -d ' ' -f 2)" | grep -qF "command=\"$gate\""; then
    is_restricted=yes
    line="${line%% *},restrict,command=\"$gate\" $1"
  fi
  ! grep -qsxF "$line" "$file" || return 0
  mkdir -p "${file%/*}"
  [ -z "$(tail -c 1 "$file" 2>/dev/null)" ] || line="
$line"
  printf '%s\n' "$line" >>"$file" ||
    fail "$file cannot be written. On Proxmox VE, that needs quorum. Run the command again when it can." $try_again
}

# The key stays, because the other nodes of a Proxmox VE cluster share the file, and need it for their own tunnels.
write_removal() {
  store "$etc/remove" <<REMOVAL
$removal
cat <<'TEXT'
The tunnel is removed. Umpire's key stays in $file, and works only through a tunnel.
When no node of this cluster has one, delete the lines there that start with "restrict,from=" and contain " umpire-".
TEXT
REMOVAL
}

# Each node has a pause of its own, so that they do not all call at once after Umpire has restarted.
write_unit() {
  printf '%s' "$connect" | store "$etc/connect" || return
  store "/etc/systemd/system/$unit" <<UNIT && chmod 644 "/etc/systemd/system/$unit"
# Lets Umpire at $server log in to this host as root. To remove it: sh $etc/remove
[Unit]
Description=Tunnel through which Umpire manages this node's external vote
After=network.target
StartLimitIntervalSec=0

[Service]
ExecStart=/bin/sh $etc/connect ${sshd_at%:*} ${sshd_at##*:}
Restart=always
RestartSec=$(shuf -i 3-9 -n 1)
CapabilityBoundingSet=
NoNewPrivileges=yes
ProtectSystem=strict
ProtectHome=yes
PrivateTmp=yes

[Install]
WantedBy=multi-user.target
UNIT
}

[ "$(id -u)" = 0 ] || fail 'Run the command as root.'
! grep -qsxF "$process_name" /proc/[0-9]*/comm ||
  fail "This is Umpire's own server. Run the command on a node of the customer. Nothing was changed."
command -v systemctl >/dev/null || fail 'This host has no systemd, which the tunnel needs.'
[ "$is_reusable" = no ] || [ -e /etc/corosync/corosync.conf ] || fail 'This host is not a node of a cluster. Nothing was changed.'
# The code has two secrets: the token, and k, with which Umpire proves its answers.
[ ! -t 0 ] || printf 'Code of the invitation: '
IFS=. read -r token k
case ${#token}.${#k}.$token$k in
*.*.*[!0-9a-f]*) false ;;
32.32.*) ;;
*) false ;;
esac || fail 'The code of the invitation is incomplete. Copy the whole command. Nothing was changed.' $refused
umask 077
work=$(mktemp -d) || not_set_up
trap 'rm -rf "$work"' EXIT
write_client "$work" "$token" || not_set_up
# This comes first, so that a host that Umpire refuses gets no advice to change its sshd.
ask check >/dev/null || exit
find_sshd
check_login_rules
begun=$(date +%s)

# An earlier version may have left a part of it.
former_id=$(grep -sxm 1 '[0-9a-f-]\{36\}' "$etc/id") || former_id=none
# The answer has the id of the tunnel, Umpire's public key, the server's present keys, lines for the person at the node, and the proof.
# For a host that is set up already, it has the word "unchanged" in place of the first three.
# shellcheck disable=SC2046 # one word for each key
answer=$(ask enrol "$(uname -n)" "$(main_address)" "${sshd_at##*:}" "$former_id" $(fingerprints)) || exit
is_proven enrol "$answer" || fail 'The answer is not from Umpire. Nothing was changed.' $try_again
case $answer in
unchanged*) printf '%s\n' "$answer" | sed '1d; $d' && exit ;;
esac
known_hosts=$(printf '%s\n' "$answer" | grep '^umpire ssh-' || printf '%s\n' "$known_hosts")
{ mkdir -p "$etc" && printf '%s\n' "$answer" | sed -n 1p | store "$etc/id"; } || not_set_up
authorize "$(printf '%s\n' "$answer" | sed -n 2p)"
{
  write_removal && write_client "$etc" node && write_unit && sync "$etc" /etc/systemd/system &&
    systemctl daemon-reload && systemctl enable --quiet "$unit" && systemctl restart "$unit"
} || not_set_up

echo "Waiting for the tunnel to $server ..."
ask wait >/dev/null || {
  check_pam_access "$begun"
  fail "See why with: journalctl -u $unit -u ssh" $try_again
}
printf '%s\n' "$answer" | sed '1,2d; /^umpire ssh-/d; $d'
if [ $is_restricted = no ]; then
  echo "Umpire at $server can now log in to it as root. To stop that: systemctl disable --now $unit"
elif [ -x "$gate" ]; then
  echo "Umpire at $server can now run on it what $gate allows. To stop that: systemctl disable --now $unit"
else
  echo "Umpire at $server cannot use this node yet: its key is restricted in $file, and the node has no gate."
  echo 'Lift the restriction of the cluster, reconcile it, and restrict it again.'
fi
