# shellcheck shell=sh disable=SC2154
# Runs after complete-database.sh: installs the new NSS database if this service has not installed one yet. On a node the path must
# still be free. On an arbiter Debian's package creates its own CA for qnetd: that is kept, and restored by an undo.
if [ "$group" = root ] && { [ -e "$live" ] || [ -L "$live" ]; }; then
  refuse foreign_nss_database "$live was created in the meantime, but not by Umpire"
fi
if [ -L "$live" ]; then cp -P "$live" "$stage.before"; elif [ -e "$live" ]; then mv -T "$live" "$stage.before"; fi
ln -sfn "${stage##*/}" "$live.new-umpire" && mv -T "$live.new-umpire" "$live"
