#!/bin/sh
# Builds the service, the client, the command and the dashboard into dist.
set -eu
cd "$(dirname "$0")/.."

# To install globally from git, npm should first install the packages of its temporary clone. Instead it links that clone
# into the place of the package, which would then vanish with the clone (https://github.com/npm/cli/issues/8440).
case ${npm_config_global:-}:$PWD in true:*/git-clone*)
  [ -z "${_PACOTE_NO_PREPARE_:-}" ] || exit 0
  installed=${npm_config_global_prefix:-}/lib/node_modules/umpire
  if [ -L "$installed" ]; then rm "$installed" && mkdir "$installed"; fi
  ;;
esac
[ -d node_modules/@nestjs/cli ] || npm ci --global=false --include=dev --ignore-scripts --no-audit --no-fund --loglevel=error >&2

# No package here has anything to compile, but `npm ci` would run node-gyp for these two, because it goes by the lock file.
# `npm install` rewrites that file, so the marks are put back. Setting ignore-scripts would keep `npm pack` from building.
node --eval '
  const text = fs.readFileSync("package-lock.json", "utf8"), lock = JSON.parse(text);
  lock.packages["node_modules/better-sqlite3"].gypfile = false;
  delete lock.packages["node_modules/ssh2"].hasInstallScript;
  const marked = JSON.stringify(lock, null, 2) + "\n";
  if (marked !== text) fs.writeFileSync("package-lock.json", marked);'

run() { sh scripts/node.sh "$@" >&2; }
run node_modules/@nestjs/cli/bin/nest.js build
run node_modules/@typescript/native/bin/tsc --project client
sh scripts/node.sh node_modules/rolldown/bin/cli.mjs --config >/dev/null
run node_modules/vite/bin/vite.js build web
chmod +x dist/umpire.cjs
touch dist/.built
