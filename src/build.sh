#!/bin/sh
# Builds the service, the client and the command into dist.
set -eu
cd "$(dirname "$0")/.."

# When npm installs globally from git, it runs this without having installed any package.
[ -d node_modules/@nestjs/cli ] || npm ci --global=false --include=dev --ignore-scripts --no-audit --no-fund --loglevel=error >&2

run() { sh src/node.sh "$@" >&2; }
run node_modules/@nestjs/cli/bin/nest.js build
run node_modules/@typescript/native/bin/tsc --project client
run node_modules/rolldown/bin/cli.mjs --config --logLevel warn
chmod +x dist/umpire.cjs
touch dist/.built
