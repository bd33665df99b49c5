#!/bin/sh
# After a rollback, an older version runs than the package's. Commands such as "restore" must be those of the running one.
release=/opt/umpire/current
if [ "${1:-}" = install ] || [ "${1:-}" = uninstall ] || [ ! -e "$release/node" ]; then release=/usr/lib/umpire; fi
exec "$release/node" "$release/dist/umpire.cjs" "$@"
