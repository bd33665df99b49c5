#!/bin/sh
# Runs the installer, which backs up, switches to the new version, and goes back if that does not start.
set -e
# This registers the question that postrm asks.
# shellcheck source=/dev/null
. /usr/share/debconf/confmodule
db_stop
. scripts/installation.sh

# Scripts may call the command by its earlier path, which also comes first in PATH.
take_over_command() {
  if is_own_command; then
    ln -sfn "$DEB_COMMAND" "$COMMAND"
  elif [ -e "$COMMAND" ]; then
    echo "$COMMAND hides the command of this package. Remove it; if npm has installed it: npm uninstall --global umpire"
  fi
}

# 101 means that the administrator has forbidden it (README.policy-rc.d in init-system-helpers).
may_start_services() {
  [ -d /run/systemd/system ] || return 1
  [ ! -x /usr/sbin/policy-rc.d ] || /usr/sbin/policy-rc.d umpire start || [ $? != 101 ]
}

advise_retry() {
  echo 'The previous version of Umpire is still in use. Fix the cause, and run: sudo umpire install'
  echo 'Or return to the previous package: sudo apt install --allow-downgrades ./FILE.deb'
}

[ "$1" = configure ] || exit 0
take_over_command
if ! may_start_services; then
  echo 'Services cannot be started here at the moment. To start this version of Umpire later, run: sudo umpire install'
elif [ -e "$FAILED_UPGRADE" ]; then
  # Every run of apt repeats a failed postinst. That would stop the service and restore its database each time, and fail that run too.
  echo 'This upgrade has failed before, so it is not tried again.'
  advise_retry
elif ! sh "$DEB_RELEASE/scripts/install.sh" 3>&-; then
  if has_started; then touch "$FAILED_UPGRADE" && advise_retry; else echo 'To try again: sudo apt install --fix-broken'; fi
  exit 1
fi
