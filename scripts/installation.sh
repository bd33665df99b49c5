# shellcheck shell=sh disable=SC2034,SC2154
# What install.sh, uninstall.sh and the scripts of the Debian package share. They set $package and $node before they read the settings.

BASE=/opt/umpire
DATA=/var/lib/umpire
SETTINGS=/etc/umpire.env
KEY=/etc/umpire-kek
TLS=/etc/umpire-tls.pem
TRUSTED_CAS=/etc/umpire/trusted-cas.pem
UNIT=/etc/systemd/system/umpire.service
CACHE=/var/cache/umpire
LISTENER=umpire-listener
LISTENER_UNIT=/etc/systemd/system/$LISTENER
LISTENER_SOCKET=/run/$LISTENER.sock
BACKUPS=/var/backups/umpire
# As in src/corosync/scripts/copy-place.sh and ask-standby.sh.
STANDBY=/var/lib/umpire-standby
ASK_STANDBY=/etc/umpire-guard/standby
COMMAND=/usr/local/bin/umpire
# The Debian package brings a release to this directory, from where install.sh takes it like any other.
DEB_RELEASE=/usr/lib/umpire
DEB_COMMAND=/usr/bin/umpire
FAILED_UPGRADE=$BASE/failed-upgrade
# The comment of the accounts that the installer creates. No other account is ever deleted.
ACCOUNT_MARK='Created by umpire install'

fail() {
  printf '%s\n' "$1" >&2
  exit 1
}

# Argument: the command.
require_root() {
  [ -z "${UMPIRE_IN_CONTAINER:-}" ] || fail "\"$1\" does not work in a container. See /manual/how-to/containers."
  [ "$(id -u)" = 0 ] || fail "This needs root: sudo $1"
}

is_installed() { [ -d "$BASE/releases" ] || grep -qs "$BASE/current" "$UNIT"; }

# A first start that has failed leaves its release in place, so that "umpire set" can correct the settings.
has_started() { [ -e "$BASE/current" ] && [ ! -e "$BASE/current/never-started" ]; }

# This server is a standby, or its standby has replaced it, or may have.
is_kept_stopped() { [ -e "$STANDBY/copy" ] || [ -e "$ASK_STANDBY/replaced" ] || [ -e "$ASK_STANDBY/duplicate" ]; }

is_managed_by_apt() { [ -e "$DEB_RELEASE/node" ]; }

# npm may have put its own there.
is_own_command() {
  if [ -L "$COMMAND" ]; then [ "$(readlink "$COMMAND")" = "$DEB_COMMAND" ]; else grep -qs "^exec $BASE/current/node " "$COMMAND"; fi
}

migrations_of() { (cd "$1/dist/migrations" && echo [0-9]*.js); }

# Argument: the migrations of the version that is about to be installed.
require_no_newer_database() {
  has_started || return 0
  for migration in $(migrations_of "$BASE/current"); do
    case " $1 " in
      *" $migration "*) ;;
      *) fail 'This version cannot open the database of the newer one that is installed. Nothing was changed.
First run "sudo umpire install --rollback", which restores the backup from before the upgrade. Then install this version again.' ;;
    esac
  done
}

# Arguments: a name, and numbers of fields in /etc/passwd. Prints nothing if there is no such account.
account_fields() { getent passwd "$1" | cut -d: -f"$2"; }

has_account() { getent passwd "$1" >/dev/null; }

is_own_account() { [ "$(account_fields "$1" 5)" = "$ACCOUNT_MARK" ]; }

is_login_account() {
  case $(account_fields "$1" 7) in
    */nologin | */false) ;;
    *) return 0 ;;
  esac
  uid=$(account_fields "$1" 3)
  first_login_uid=$(awk '$1 == "UID_MIN" { print $2 }' /etc/login.defs 2>/dev/null) || :
  [ "$uid" = 0 ] || [ "$uid" -ge "${first_login_uid:-1000}" ]
}

has_other_members() {
  getent group "$1" | cut -d: -f4 | tr , '\n' | grep -v '^$' | grep -qvx "$1" ||
    getent passwd | cut -d: -f1,4 | grep -v "^$1:" | grep -q ":$(getent group "$1" | cut -d: -f3)\$"
}

# Prints why a service must not run under this name, if there is a reason. Whoever shares its user or group can read its secrets.
account_problem() {
  if ! has_account "$1"; then
    ! getent group "$1" >/dev/null || echo "A group named \"$1\" already exists, without a user of that name."
  elif is_login_account "$1"; then
    echo "The user \"$1\" is a login account."
  elif ! is_own_account "$1" && has_other_members "$1"; then
    echo "The group \"$1\" has other members."
  fi
}

# Whether an existing installation runs as this user, or has left its data to it.
is_account_in_use() {
  has_account "$1" || return 1
  [ -e "/etc/systemd/system/$1.service" ] || { [ "$1" = umpire ] && [ -e "$SETTINGS" ] && [ -e "$DATA" ]; }
}

require_usable_accounts() {
  for account in umpire "$LISTENER"; do
    problem=$(account_problem "$account")
    [ -z "$problem" ] || is_account_in_use "$account" || fail "$problem Umpire needs this name for itself, so that nobody else can read its keys.
Nothing was changed. Rename or delete what exists, and install again. To rename:
$(! has_account "$account" || echo "  sudo usermod --login NEW-NAME $account")
  sudo groupmod --new-name NEW-NAME $account"
  done
}

# Arguments: its name and its home directory.
create_account() { useradd --system --user-group --comment "$ACCOUNT_MARK" --home-dir "$2" --shell /usr/sbin/nologin "$1"; }

# userdel deletes the group that was created with the user, unless it has other members.
remove_account() {
  if is_own_account "$1"; then
    userdel "$1"
  elif has_account "$1"; then
    echo "The user \"$1\" and its group stay, because they are not marked as created by Umpire."
  fi
}

lock_installation() {
  mkdir -p "$BASE"
  exec 9>"$BASE/.lock"
  flock -n 9 || fail 'Another "umpire install" or "umpire uninstall" is running.'
}

# Without the caller's environment, which the service does not have either.
with_settings() {
  mode=$1
  shift
  env -i --chdir=/ "PATH=$PATH" "HOME=$DATA" "$node" "$package/dist/src/with-settings.js" "$mode" "$SETTINGS" "$@" </dev/null
}

# Fails if the settings cannot be used, which is why it comes before anything is stopped or replaced.
find_url() {
  listen=$(with_settings service /bin/sh -c 'printenv UMPIRE_LISTEN || :') || fail 'Nothing was changed.'
  url=http://$(echo "${listen:-127.0.0.1:8750}" | sed -E 's/^(0\.0\.0\.0|\[::\]):/127.0.0.1:/')
}

admin_token() { with_settings service /bin/sh -c 'printenv UMPIRE_ADMIN_TOKEN || :'; }

# The token goes by the environment, because other users can read a list of arguments.
as_admin() { UMPIRE_INSECURE=true UMPIRE_URL=$url UMPIRE_TOKEN=$(admin_token) "$node" "$package/dist/umpire.cjs" "$@"; }

# Prints a line for a path that exists.
list() { [ ! -e "$1" ] || printf '  %-48s%s\n' "$1" "$2"; }

list_account() { ! is_own_account "$1" || echo "  the user \"$1\""; }

list_data() {
  list "$DATA" 'the data, with the keys of the CAs'
  list "$BACKUPS" 'the backups'
  list "$STANDBY/copy" 'the copy of the first server'
  list "$KEY" 'the key file; no backup can be restored without it'
  list "$SETTINGS" 'the settings'
  list "$TLS" 'the certificate and key for TLS'
  list "$TRUSTED_CAS" 'the CAs of your receivers'
  list "$UNIT.d" 'your changes to the service'
  list "$LISTENER_UNIT.service.d" 'your changes to the tunnel listener'
  list_account umpire
}

remove_data() {
  for directory in "$DATA" "$BACKUPS"; do
    [ -d "$directory" ] || continue
    # It may be a mount point or a link, and something else may be mounted inside it.
    find "$directory/" -xdev -mindepth 1 -delete || fail "$directory could not be emptied. Unmount what is in it, and run this again."
    mountpoint -q "$directory" || rm -d "$directory"
  done
  rm -rf "$STANDBY/copy" "$KEY" "$SETTINGS" "$TLS" "$TRUSTED_CAS" "$UNIT.d" "$LISTENER_UNIT.service.d"
  rmdir "${TRUSTED_CAS%/*}" 2>/dev/null || :
  remove_account umpire
}
