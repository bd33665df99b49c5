#!/bin/sh
# A purge deletes the data only if a person says so. Without the key file, the CAs and every backup are lost.
set -e
[ "$1" = purge ] || exit 0
QUESTION=umpire/delete-data
# shellcheck source=/dev/null
if [ -e /usr/share/debconf/confmodule ]; then . /usr/share/debconf/confmodule; fi
. scripts/installation.sh

is_deletion_confirmed() {
  command -v db_input >/dev/null || return 1
  db_input critical "$QUESTION" || :
  db_go || :
  db_get "$QUESTION" && [ "$RET" = true ]
}

# "umpire install" from a clone may have continued with the data since the package was removed.
if is_installed; then
  echo 'The data of Umpire stays, because another installation uses it.'
elif [ -n "$(list_data)" ]; then
  if is_deletion_confirmed; then
    remove_data
    echo 'The data, the backups and the key file of Umpire are deleted.'
  else
    echo 'This stays, and the next installation of Umpire continues with it:'
    list_data
  fi
fi
if command -v db_purge >/dev/null; then db_purge; fi
