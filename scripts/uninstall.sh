#!/bin/sh
# Removes what install.sh has set up: `umpire uninstall`. It changes no node and no arbiter.
set -eu

package=$(cd "$(dirname "$0")/.." && pwd -P)
# shellcheck source=scripts/installation.sh
. "$package/scripts/installation.sh"
# shellcheck source=scripts/listener-units.sh
. "$package/scripts/listener-units.sh"

usage() {
  cat <<'TEXT'
umpire uninstall [--purge] [--yes]

Stops and removes the system service "umpire". It lists what it will remove, and asks first. Needs root.
The clusters keep their votes, but their certificates are no longer renewed.
The data, the backups, the settings and the key file stay, so that "umpire install" can continue with them.
--purge    deletes those too, for good
-y, --yes  does not ask
TEXT
}

list_program() {
  list "$UNIT" 'the service'
  list "$LISTENER_UNIT.service" 'its tunnel listener, with its socket'
  list_account "$LISTENER"
  list "$BASE/releases" 'its installed versions'
  if is_own_command; then list "$COMMAND" 'the command'; fi
}

explain() {
  echo 'This removes:'
  list_program
  if $purge; then
    list_data
    echo 'A PostgreSQL database stays, as does a directory or key file that the settings name elsewhere.'
    echo 'The secrets in them cannot be read without the key file.'
  else
    echo 'This stays, and "umpire install" continues with it (--purge deletes it):'
    list_data
  fi
  cat <<'TEXT'

What happens to the clusters:
- Their votes keep working. Every qnetd keeps running, also one on this server.
- Nobody watches the votes any more, and no alert is sent.
- Certificates are no longer renewed, and a cluster can lose its vote once one has expired.
  To see when: umpire certificates --ends-within 825d
- Umpire's SSH key stays in authorized_keys on the nodes and arbiters. Agents stay too.
TEXT
  if grep -qsE '^[^#]*UMPIRE_TUNNEL_ADDRESS' "$SETTINGS"; then
    echo '- The tunnels to this server end. No vote passes through them. Their nodes keep trying to connect,'
    echo '  until you run "sh /etc/umpire-tunnel/remove" on each.'
  fi
  echo 'To take the vote, the key, the agent and the tunnel off a cluster, first run: umpire remove NAME'
  echo
}

# apt has asked already, and removes the command next, so it is too late for advice that needs it.
explain_after_apt() {
  echo 'The clusters keep their votes, but nobody watches them, and their certificates are no longer renewed.'
  echo 'The data stays unless you purge the package and agree. The next installation continues with it.'
}

# Nothing would finish or undo such a job, and in the middle of one a cluster may be without its vote.
require_no_unfinished_job() {
  if ! jobs=$({ find_url && as_admin jobs --state running --json && as_admin jobs --state frozen --json; } 2>/dev/null); then
    echo 'Umpire could not be asked whether a job is unfinished.'
  elif echo "$jobs" | grep -q '"kind"'; then
    fail 'Nothing was removed, because a job is running or frozen: see "umpire jobs". Let it end first.
To uninstall anyway, first run: systemctl stop umpire'
  fi
}

confirm() {
  if $yes; then return 0; fi
  [ -t 0 ] || { echo 'There is no terminal to ask on. Add --yes to go ahead.' >&2 && exit 2; }
  if $purge; then printf 'Uninstall Umpire, and delete its data for good? [y/N] '; else printf 'Uninstall Umpire? [y/N] '; fi
  read -r answer || answer=''
  case $answer in
    [yY] | [yY][eE][sS]) ;;
    *) fail 'Nothing was removed.' ;;
  esac
}

remove_program() {
  if [ -e "$UNIT" ]; then
    systemctl disable --now --quiet umpire
    remove_listener_units
    rm "$UNIT"
    systemctl daemon-reload
    systemctl reset-failed umpire 2>/dev/null || :
  fi
  if is_own_command; then rm "$COMMAND"; fi
  # An installation by hand may have left its own files in this directory.
  rm -rf "$BASE/releases" "$BASE/current" "$BASE/previous" "$BASE/.lock" "$FAILED_UPGRADE" "$CACHE"
  rmdir "$BASE" 2>/dev/null || :
}

purge=false
yes=false
for argument; do
  case $argument in
    --purge) purge=true ;;
    -y | --yes) yes=true ;;
    -h | --help) usage && exit 0 ;;
    *) usage >&2 && exit 2 ;;
  esac
done
require_root 'umpire uninstall'
if is_managed_by_apt && [ -z "${DPKG_MAINTSCRIPT_NAME:-}" ]; then
  fail 'apt manages Umpire here. Run "sudo apt remove umpire", which keeps the data, or "sudo apt purge umpire".'
elif is_installed; then
  lock_installation
elif [ -e "$UNIT" ]; then
  fail "$UNIT was not written by \"umpire install\". Nothing was removed."
elif ! $purge || [ -z "$(list_data)" ]; then
  fail 'Umpire is not installed as a service here.'
fi

is_managed_by_apt || explain
confirm
if is_installed; then
  node=$BASE/current/node
  require_no_unfinished_job
fi
remove_program
if $purge; then remove_data; fi
if is_managed_by_apt; then explain_after_apt; else echo 'Umpire is uninstalled.'; fi
[ ! -e "$COMMAND" ] || echo "$COMMAND stays, because \"umpire install\" did not create it. If npm did: npm uninstall --global umpire"
