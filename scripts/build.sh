#!/bin/sh
# Builds the service, the client, the command, the dashboard and the manual into dist.
set -eu
cd "$(dirname "$0")/.."
node scripts/require-node.cjs

case ${npm_config_global:-}:$PWD in
  true:*/git-clone*) from_git=true ;;
  *) from_git=false ;;
esac

# To install globally from git, npm should first install the packages of its temporary clone. Instead it links that clone
# into the place of the package, which would then vanish with the clone (https://github.com/npm/cli/issues/8440).
if $from_git; then
  [ -z "${_PACOTE_NO_PREPARE_:-}" ] || exit 0
  installed=${npm_config_global_prefix:-}/lib/node_modules/umpire
  if [ -L "$installed" ]; then rm "$installed" && mkdir "$installed"; fi
fi
[ -d node_modules/@nestjs/cli ] || npm ci --global=false --include=dev --ignore-scripts --no-audit --no-fund --loglevel=error >&2

# The tarball takes along every dependency that is installed, and npm would run the install scripts of these on the user's machine.
# Three are optional parts of native add-ons, and one reports downloads. npm has no setting that leaves a package out.
rm -rf node_modules/cpu-features node_modules/nan node_modules/msgpackr-extract node_modules/@scarf

run() { node "$@" >&2; }
build_others() {
  run node_modules/@typescript/native/bin/tsc --project client
  node node_modules/rolldown/bin/cli.mjs --config >/dev/null
  run node_modules/vite/bin/vite.js build web
  run scripts/manual/build.ts
  run scripts/sbom.ts
  chmod +x dist/umpire.cjs
}
# The service takes longest, so the other parts are built beside it.
build_others &
others=$!
status=0
{ run node_modules/@nestjs/cli/bin/nest.js build && run scripts/bundle-service.ts; } || status=$?
wait "$others"
[ "$status" = 0 ] || exit "$status"
touch dist/.built

# npm is about to pack node_modules, and cannot leave out files of a dependency. So it gets those of a release, which are a fifth.
# "postpack" in package.json puts the others back. If that is interrupted, the next build installs them again.
if $from_git || [ "${npm_command:-}" = pack ]; then
  rm -rf .release
  run dist/scripts/copy-release.js --portable . .release
  # A release does not need this script, but npm runs it.
  cp node_modules/ssh2/install.js .release/node_modules/ssh2/
  mv node_modules .release/node_modules/.all
  mv .release/node_modules .
  rm -rf .release
fi
