#!/bin/sh
# Installs this package as a system service, upgrades an installed one, or goes back: `umpire install`, and the Debian package.
# Each version is a complete directory with its own Node, and one link says which of them runs.
set -eu
umask 022

package=$(cd "$(dirname "$0")/.." && pwd -P)
# shellcheck source=scripts/installation.sh
. "$package/scripts/installation.sh"
# shellcheck source=scripts/hardening.sh
. "$package/scripts/hardening.sh"
# shellcheck source=scripts/listener-units.sh
. "$package/scripts/listener-units.sh"
# shellcheck source=scripts/next-steps.sh
. "$package/scripts/next-steps.sh"

START_SECONDS=600
# The Umpire of a replaced server must not run jobs. The boot guard of every release checks only the address if it gets the port 0.
# shellcheck disable=SC2016 # for systemd
OWN_ADDRESS_CHECK='mkdir -p /run/umpire; perl /etc/umpire-guard/check 0 >/dev/null 2>&1; [ $$? -ne 75 ] || ! echo "umpire: not started, because another host has the address of this server. If none has: touch /run/umpire/unrivalled"'

usage() {
  cat <<'TEXT'
umpire install [--arbiter NAME] [--tunnel-address NAME[:PORT]]
umpire install --rollback

Installs this version as the system service "umpire", or upgrades the installed one. Needs root and systemd.
--arbiter         makes this server the arbiter too, which nodes dial by this name
--tunnel-address  lets nodes behind a router connect to this name, by default on port 443
--rollback        returns to the previous version, and to its database if the upgrade has migrated it
TEXT
}

as_service() { with_settings service /usr/bin/setpriv --reuid=umpire --regid=umpire --init-groups "$@"; }

# A rename replaces the link in one step.
point() { ln -sfn "$2" "$BASE/$1.new" && mv -T "$BASE/$1.new" "$BASE/$1"; }

version_of() { "$1/node" "$1/dist/umpire.cjs" --version; }

copy_package() {
  mkdir -p "$BASE/releases"
  release=$(mktemp -d "$BASE/releases/$(date -u +%Y%m%dT%H%M%S)-XXXX")
  chmod 755 "$release"
  if [ "$package" = "$DEB_RELEASE" ]; then
    # Hard links need no space. dpkg replaces a file instead of writing to it, so the next upgrade leaves this copy as it is.
    cp -al "$package/." "$release" 2>/dev/null || cp -a --remove-destination "$package/." "$release"
    return
  fi
  "$node" "$package/dist/scripts/copy-release.js" --with-node "$package" "$release"
  chown -R root:root "$release"
  chmod -R go+rX,go-w "$release"
  "$release/node" --version >/dev/null 2>&1 || { rm "$release/node" && ln -s "$node" "$release/node"; }
}

# Versions up to 1.1.0 did not mark their accounts, so those are recognised by everything else that they were created with.
# Arguments: the name and the home directory.
mark_earlier_account() {
  is_account_in_use "$1" || return 0
  [ "$(account_fields "$1" 5-7)" = ":$2:/usr/sbin/nologin" ] || return 0
  ! grep -qs ACCOUNT_MARK "$BASE/current/scripts/installation.sh" || return 0
  is_login_account "$1" || usermod --comment "$ACCOUNT_MARK" "$1"
}

warn_of_shared_accounts() {
  for account in umpire "$LISTENER"; do
    problem=$(account_problem "$account")
    [ -z "$problem" ] || echo "Warning: $problem Umpire runs under this name, so whoever shares it can read or change what Umpire can.
To give Umpire an account of its own, see \"Accounts\" in /manual/how-to/install." >&2
  done
}

# Existing files belong to the account that had this name before.
create_user() {
  create_account umpire "$DATA"
  for path in "$DATA/" "$BACKUPS/" "$KEY"; do
    [ ! -e "$path" ] || chown -hR umpire: "$path" || echo "Give $path to the user \"umpire\" yourself." >&2
  done
  [ ! -e "$TLS" ] || chgrp umpire "$TLS"
}

create_user_and_settings() {
  mark_earlier_account umpire "$DATA"
  mark_earlier_account "$LISTENER" /nonexistent
  has_account umpire || create_user
  install -d -o umpire -g umpire -m 0700 "$DATA" "$BACKUPS"
  if [ ! -e "$SETTINGS" ]; then
    token=$(head -c 32 /dev/urandom | sha256sum | cut -c1-64)
    install -m 0640 -g umpire /dev/null "$SETTINGS"
    printf 'UMPIRE_LISTEN=127.0.0.1:8750\nUMPIRE_ADMIN_TOKEN=%s\nUMPIRE_BACKUP_DIR=%s\n' "$token" "$BACKUPS" >>"$SETTINGS"
    # Existing data has its key beside it. A new key is kept apart from the data.
    if [ ! -e "$DATA/kek" ]; then
      [ -e "$KEY" ] || (umask 077 && head -c 32 /dev/urandom | base64 >"$KEY" && chown umpire: "$KEY")
      echo "UMPIRE_KEK_FILE=$KEY" >>"$SETTINGS"
    fi
  fi
  # The service reads the file itself, so one that was written by hand must be readable by it. The listener must not read it.
  chgrp umpire "$SETTINGS"
  chmod g+r,o= "$SETTINGS"
}

# The earlier settings come back if the service does not start with it.
set_tunnel_address() {
  [ -n "$tunnel_address" ] || return 0
  cp -p "$SETTINGS" "$SETTINGS.before-install"
  trap restore_settings EXIT
  {
    grep -avE '^[[:space:]]*(export[[:space:]]+)?UMPIRE_TUNNEL_ADDRESS[[:space:]]*=' "$SETTINGS.before-install" || :
    printf 'UMPIRE_TUNNEL_ADDRESS=%s\n' "$tunnel_address"
  } >"$SETTINGS"
}

restore_settings() { [ -z "$tunnel_address" ] || [ ! -e "$SETTINGS.before-install" ] || mv "$SETTINGS.before-install" "$SETTINGS"; }

confirm_tunnel_address() {
  [ -n "$tunnel_address" ] || return 0
  former=$(sed -nE 's/^[[:space:]]*(export[[:space:]]+)?UMPIRE_TUNNEL_ADDRESS[[:space:]]*=//p' "$SETTINGS.before-install" |
    tail -n 1 | tr -d "\"' \t\r")
  rm "$SETTINGS.before-install"
  echo "Nodes can open their tunnels to $tunnel_address. Open its port, 443 unless you gave another, in your firewall."
  [ -z "$former" ] || [ "${former%:443}" = "${tunnel_address%:443}" ] ||
    echo "Warning: nodes that have a tunnel still use $former. Keep that working until you have moved them: umpire tunnels move" >&2
}

# Earlier units let systemd read the file, and it skips some lines. A DATABASE_URL among them would now lead to an empty database.
require_same_settings() {
  grep -qsE "^EnvironmentFile=-?$SETTINGS" "$UNIT" || return 0
  with_settings compare || fail 'Nothing was changed.'
}

service_hardening() {
  # A drop-in may grant further capabilities.
  hardening "CAP_NET_BIND_SERVICE $(systemctl show -p AmbientCapabilities --value umpire)"
  printf '%s\n' '# For hardware tokens.' 'DeviceAllow=char-* rw'
  mount_settings ProtectSystem=strict ProtectHome=yes "ReadWritePaths=-$DATA -$BACKUPS"
}

# The unit reads the settings with this release's reader and Node. The release that a rollback returns to may have no reader, or a Node
# that is too old for this one.
write_unit() {
  # Node stores the compiled code by its path, so that of another release would never be used again.
  rm -rf "$CACHE"
  write_listener_units || return
  [ ! -e "$UNIT" ] || grep -q "$BASE/current" "$UNIT" || cp -p "$UNIT" "$UNIT.before-install" || return
  cat >"$UNIT" <<TEXT || return
# Written by "umpire install". Put settings into $SETTINGS, and other changes into "systemctl edit umpire".
[Unit]
Description=Umpire, the external votes of many Corosync clusters
After=network-online.target remote-fs.target $LISTENER.socket
Wants=network-online.target $LISTENER.socket
# A standby starts only with "umpire take-over".
ConditionPathExists=!$STANDBY/copy

[Service]
Type=notify
NotifyAccess=all
TimeoutStartSec=$START_SECONDS
User=umpire
Environment=NODE_ENV=production NODE_COMPILE_CACHE=$CACHE UMPIRE_TUNNEL_SOCKET=$LISTENER_SOCKET
CacheDirectory=${CACHE##*/}
CacheDirectoryMode=0700
ExecCondition=+/bin/sh -c '[ ! -e $ASK_STANDBY/ask ] || sh $ASK_STANDBY/ask'
ExecCondition=+/bin/sh -c '$OWN_ADDRESS_CHECK'
ExecStart=$release/node $release/dist/src/with-settings.js service $SETTINGS $BASE/current/node $BASE/current/dist/src/main.js
Restart=on-failure
RestartSec=5
RestartPreventExitStatus=78
TimeoutStopSec=35
# For HTTPS on port 443.
AmbientCapabilities=CAP_NET_BIND_SERVICE
$(service_hardening)

[Install]
WantedBy=multi-user.target
TEXT
  systemctl daemon-reload && systemctl enable --quiet umpire
}

# Fails as soon as the process ends. Migrations can take minutes.
start() {
  write_unit || return
  ! is_kept_stopped || return 0
  ! is_ready || { echo "Something else already answers at $url." >&2 && return 1; }
  systemctl reset-failed umpire 2>/dev/null || :
  systemctl start umpire 2>/dev/null || :
  pid=$(systemctl show -p MainPID --value umpire)
  deadline=$(($(date +%s) + START_SECONDS))
  while [ "$pid" != 0 ] && [ -e "/proc/$pid" ] && [ "$(date +%s)" -lt "$deadline" ]; do
    if is_ready; then return 0; fi
    sleep 0.5
  done
  journalctl -u umpire -u "$LISTENER" -n 15 -o cat --no-pager >&2 || :
  return 1
}

# Receivers that refuse messages are no reason to undo an installation or an upgrade.
is_ready() {
  "$BASE/current/node" --eval '
    fetch(process.argv[1], { signal: AbortSignal.timeout(5000) })
      .then(async (answer) => answer.ok || (await answer.json()).findings.every(({ subject }) => subject === "receivers"))
      .then((isReady) => process.exit(isReady ? 0 : 1), () => process.exit(1))' "$url/readyz"
}

running_text() { if is_kept_stopped; then echo installed; else echo "running at $url"; fi; }

# Nodes are still watched with the scripts that were signed before.
mention_signature() {
  as_admin restrict --json 2>/dev/null | grep -q '"signatureNeeded": true' || return 0
  echo 'This version has another allow-list, so the restricted nodes need one signature. Until then they are watched, but not renewed.'
  echo 'Install this version of the command on the machine that has your SSH key, and run there: umpire restrict --sign'
}

roll_back() {
  newer=$(readlink "$BASE/current") older=$(readlink "$BASE/previous")
  systemctl stop umpire
  if [ "$(migrations_of "$newer")" != "$(migrations_of "$older")" ]; then
    echo 'The upgrade has migrated the database, so the backup from before it is restored.'
    as_service "$older/node" "$older/dist/src/cli.js" restore "$(cat "$newer/backup-before")" ||
      { start || :; fail 'The backup could not be restored. The newer version stays.'; }
  fi
  point current "$older"
  rm "$BASE/previous"
  start || fail 'The previous version does not start either. The votes continue without Umpire.'
  is_kept_stopped || echo "Umpire $(version_of "$older") is running again."
  mention_signature
}

# Argument: the release whose command makes the backup.
back_up() {
  as_service "$1/node" "$1/dist/src/cli.js" backup "$BACKUPS/upgrades" >"$release/backup.log" ||
    { cat "$release/backup.log" >&2 && return 1; }
  head -n 1 "$release/backup.log" >"$release/backup-before"
}

upgrade() {
  older=$(readlink "$BASE/current")
  # Only the running version knows whether its metrics were read.
  if has_local_scraper; then was_scraped=yes; fi
  systemctl stop umpire
  back_up "$older" || { start || :; fail 'The backup failed, so nothing was upgraded.'; }
  point previous "$older"
  point current "$release"
  start || { echo 'The new version does not start.' >&2; restore_settings; roll_back; exit 1; }
  echo "Upgraded from $(version_of "$older") to $(version_of "$release"). To go back: umpire install --rollback"
}

is_running_release() { diff -rq --no-dereference -x backup-before -x backup.log "$release" "$BASE/current/" >/dev/null 2>&1; }

# Installing the same files again is no upgrade, so the previous version stays the one to go back to.
restart() {
  rm -r "$release"
  release=$(readlink "$BASE/current")
  systemctl stop umpire
  start || { systemctl stop umpire; restore_settings; start || :; fail 'Umpire does not start with this, so nothing was changed.'; }
  echo "Umpire $(version_of "$release") is $(running_text)."
}

first_start() {
  # An installation by hand has no version to return to.
  systemctl stop umpire 2>/dev/null || :
  # This version may migrate the data that an earlier one has left.
  [ ! -e "$DATA/umpire.sqlite" ] || back_up "$release" || fail "The data in $DATA could not be backed up, so Umpire was not started."
  # The attempt that has failed signed nobody in.
  [ ! -e "$BASE/current" ] || token=$(admin_token)
  touch "$release/never-started"
  point current "$release"
  start || { systemctl stop umpire; link_command; fail "Umpire does not start, for the reason above. Correct that, and run this again.
For example, if its port is taken: sudo umpire set UMPIRE_LISTEN=127.0.0.1:8760"; }
  rm "$release/never-started"
  echo "Umpire $(version_of "$release") is $(running_text). Its settings are in $SETTINGS."
  [ ! -e "$KEY" ] || echo "Keep a copy of $KEY somewhere safe. No backup can be restored without it."
  [ -z "${token:-}" ] || sign_in
}

# Signs in the user who ran sudo, or root if there is none.
sign_in() {
  set -- "$release/node" "$release/dist/umpire.cjs" login --context local "$url"
  [ "${SUDO_USER:-root}" = root ] || set -- runuser -u "$SUDO_USER" -- env -u XDG_CONFIG_HOME "$@"
  printf '%s\n' "$token" | "$@"
}

link_command() {
  # npm may already have put its own there.
  if [ -e "$COMMAND" ] || is_managed_by_apt; then return 0; fi
  printf '#!/bin/sh\nexec %s/current/node %s/current/dist/umpire.cjs "$@"\n' "$BASE" "$BASE" >"$COMMAND"
  chmod 755 "$COMMAND"
}

add_arbiter() {
  [ -n "$arbiter" ] || return 0
  as_admin add local-arbiter -- "$arbiter" ||
    fail 'Umpire is installed, but this server is not its arbiter yet. Fix the cause, and run this again.'
}

remove_other_releases() {
  for one in "$BASE"/releases/*; do
    [ "$one" = "$(readlink "$BASE/current")" ] || [ "$one" = "$(readlink "$BASE/previous")" ] || rm -rf "$one"
  done
}

tunnel_address=''
arbiter=''
while :; do
  case ${1:-} in
    --tunnel-address) tunnel_address=${2:?needs a name} && shift ;;
    --tunnel-address=?*) tunnel_address=${1#*=} ;;
    --arbiter) arbiter=${2:?needs a name} && shift ;;
    --arbiter=?*) arbiter=${1#*=} ;;
    # Every command has this option, but this one asks nothing.
    -y | --yes) ;;
    *) break ;;
  esac
  shift
done
case $#:${1:-}$tunnel_address$arbiter in
  0:* | 1:--rollback) ;;
  1:-h | 1:--help) usage && exit 0 ;;
  *) printf 'This cannot be used here: %s\n\n' "$*" >&2 && usage >&2 && exit 2 ;;
esac
require_root 'umpire install'
[ -d /run/systemd/system ] || fail 'This needs systemd. Without it, run "umpire serve", or use the container.'
! is_managed_by_apt || [ "$package" = "$DEB_RELEASE" ] ||
  fail "apt manages Umpire here. Upgrade it with apt, and run this as: sudo $DEB_COMMAND install"
[ "${1:-}" = --rollback ] || require_usable_accounts
lock_installation

# A release has its own Node. For a package from npm, the command names the one that runs it.
if [ -e "$package/node" ]; then node=$(realpath "$package/node"); else node=${COMMAND_NODE:?}; fi
if [ "${1:-}" = --rollback ]; then
  [ -e "$BASE/previous" ] || fail 'There is no previous version to return to.'
  release=$(readlink "$BASE/current")
  find_url
  roll_back
  exit
fi
require_no_newer_database "$(migrations_of "$package")"
create_user_and_settings
set_tunnel_address
find_url
require_same_settings
copy_package
if ! has_started; then first_start; elif is_running_release; then restart; else upgrade; fi
rm -f "$FAILED_UPGRADE"
confirm_tunnel_address
link_command
remove_other_releases
warn_of_shared_accounts
add_arbiter
if is_kept_stopped; then
  echo 'Umpire stays stopped, because this server is a standby, or has been replaced by one.'
else
  print_next_steps
fi
