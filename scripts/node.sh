#!/bin/sh
# Runs a Node that the service works on. That is the machine's own if its version is supported. Otherwise Node 24 is installed beside
# the packages: from conda-forge if micromamba, mamba or conda is there, else from nodejs.org.
# If nodejs.org cannot be reached, NODEJS_ORG_MIRROR names a copy of https://nodejs.org/dist.
#   node.sh [--prefer NODE] <argument>...
#   node.sh --download DIRECTORY MACHINE FINAL   only fetches Node 24, for a machine such as aarch64, where it will be in the directory FINAL
set -eu

MAJOR=24
MINOR=16
# With the digests from https://nodejs.org/dist/v24.21.0/SHASUMS256.txt
RELEASE=24.21.0
SHA256_X64=6e1db87ef58b8819e5d5402eff1536491b18edd8eb7bee5ef7897876e88dc5ff
SHA256_ARM64=724282c3b43aec998aa9527380465b45d229e021b58035f5f4f63095eabfe5d5
SHA256_MAC_X64=1462cb3b3046b815cf8ea436d3da450ec1a9f11dac7e5a46b0ada5305d7e8097
SHA256_MAC_ARM64=bed7eea5325e1108f32ce5228ddd6a5f0f08a499ee42aa7442aea583702f6057

# A higher number is not enough: crypto.randomUUIDv7 came with 24.16 and 26.1, and 25 never got it. So only tested lines are listed.
is_supported() {
  version=$("$1" --version 2>/dev/null) || return
  minor=${version#*.}
  case $version in
    "v$MAJOR".*) [ "${minor%%.*}" -ge "$MINOR" ] ;;
    v26.*) [ "${minor%%.*}" -ge 1 ] ;;
    *) false ;;
  esac
}

give_up() {
  printf 'Umpire needs Node %s (%s or later), or Node 26 (26.1 or later). %s\nInstall one of them, or micromamba, and try again.\n' \
    "$MAJOR" "$MAJOR.$MINOR" "$1" >&2
  exit 1
}

# Its libraries contain the path at which they will look for their configuration.
# The downloads stay out of the user's home. They are kept only for the Debian package, which takes the licences from them.
from_conda_forge() (
  [ -n "$final" ] || trap 'rm -rf "$own.downloads"' EXIT
  export CONDA_PKGS_DIRS="$own.downloads" CONDA_REGISTER_ENVS=false MAMBA_REGISTER_ENVS=false
  "$1" create --yes --quiet --prefix "$own" ${final:+--relocate-prefix "$final"} --override-channels --channel conda-forge \
    "nodejs>=$MAJOR.$MINOR,<$((MAJOR + 1))" >&2 && is_supported "$own/bin/node"
)

# A fresh Debian has no curl, and Node 20 ignores https_proxy.
download() {
  if [ -z "${https_proxy:=${HTTPS_PROXY:-}}" ]; then
    node --input-type=module --eval '
      import { writeFileSync } from "node:fs";
      const [from, to] = process.argv.slice(1);
      const answer = await fetch(from).catch((error) => ({ status: error.cause?.message ?? error.message }));
      if (!answer.ok) { console.error(from + ": " + answer.status); process.exit(1); }
      writeFileSync(to, Buffer.from(await answer.arrayBuffer()));' "$1" "$2"
  elif command -v curl >/dev/null; then
    curl --fail --silent --show-error --location --output "$2" "$1"
  else
    https_proxy=$https_proxy /usr/lib/apt/apt-helper -qq -o APT::Sandbox::User="$(id -un)" download-file "$1" "$2" >&2
  fi
}

# macOS has only shasum, or a sha256sum without long options.
check_digest() {
  if [ "$(uname -s)" = Darwin ]; then shasum -a 256 --check --quiet; else sha256sum --check --quiet; fi
}

from_nodejs_org() {
  case $(uname -s)-$machine in
    Linux-x86_64) name=node-v$RELEASE-linux-x64 digest=$SHA256_X64 ;;
    Linux-aarch64) name=node-v$RELEASE-linux-arm64 digest=$SHA256_ARM64 ;;
    Darwin-x86_64) name=node-v$RELEASE-darwin-x64 digest=$SHA256_MAC_X64 ;;
    Darwin-arm64) name=node-v$RELEASE-darwin-arm64 digest=$SHA256_MAC_ARM64 ;;
    *) give_up "It cannot be downloaded for $(uname -s) on $machine." ;;
  esac
  mkdir -p "$own/bin"
  download "${NODEJS_ORG_MIRROR:-https://nodejs.org/dist}/v$RELEASE/$name.tar.gz" "$own/$name.tar.gz" || return
  echo "$digest  $own/$name.tar.gz" | check_digest >&2 || return
  tar --extract --gzip --no-same-owner --file "$own/$name.tar.gz" --directory "$own" --strip-components=1 \
    "$name/bin/node" "$name/LICENSE" || return
  rm "$own/$name.tar.gz"
}

# Into $own, for $machine.
fetch_node() {
  rm -rf "$own"
  manager=$(command -v micromamba || command -v mamba || command -v conda) || manager=
  if [ -n "$manager" ] && [ "$machine" = "$(uname -m)" ] && from_conda_forge "$manager"; then return 0; fi
  rm -rf "$own"
  from_nodejs_org || { rm -rf "$own" && return 1; }
}

provide() {
  rm -f "$node"
  found=$(command -v node) || found=
  if [ -z "$found" ] || ! is_supported "$found"; then
    echo "Installing Node $MAJOR for Umpire" >&2
    machine=$(uname -m) final=''
    fetch_node || give_up 'The download from conda-forge and nodejs.org failed.'
    found=../.node/bin/node
  fi
  ln -s "$found" "$node"
}

is_provided() { [ -x "$node" ] && is_supported "$node"; }

if [ "${1:-}" = --download ]; then
  own=$2 machine=$3 final=$4
  fetch_node || { echo "Node $MAJOR for $machine could not be downloaded. NODEJS_ORG_MIRROR can name a mirror." >&2 && exit 1; }
  exit
fi

if [ "${1:-}" = --prefer ]; then
  preferred=$2
  shift 2
  if is_supported "$preferred"; then exec "$preferred" "$@"; fi
fi

modules=$(cd "$(dirname "$0")/.." && pwd)/node_modules
# Somebody who may not write to an installed package gets a Node of their own.
if [ -d "$modules" ] && [ ! -w "$modules" ] && ! is_supported "$modules/.bin/node"; then
  modules=${XDG_CACHE_HOME:-$HOME/.cache}/umpire
  mkdir -p "$modules/.bin"
fi
# npm puts this directory before all others in the PATH of what it runs, so that whatever is started from here finds the same.
node=$modules/.bin/node
own=$modules/.node

[ -d "$modules/.bin" ] || give_up 'Its packages are not installed yet: npm ci does that.'
if ! is_provided; then
  # A second caller waits for the first. Not every system that can run the service has flock.
  (
    flock 9 2>/dev/null || :
    is_provided || provide
  ) 9>"$modules/.node.lock"
fi
exec "$node" "$@"
