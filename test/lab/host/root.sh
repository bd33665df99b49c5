#!/bin/sh
# Makes the root file system of a Debian release other than the machine's own, for lab hosts that are to run it.
# Does nothing if it exists. Usage: root.sh <suite> <directory>
set -eu

suite=$1
root=$2
parent=$(dirname "$root")

# A second caller waits for the first. However this ends, the mount namespace removes debootstrap's mounts,
# and the process namespace its processes.
if [ "${ROOT_LOCKED:-}" != yes ]; then
  [ ! -e "$root" ] || exit 0
  mkdir -p "$parent"
  ROOT_LOCKED=yes exec flock "$parent" unshare --mount --pid --fork --kill-child sh "$0" "$@"
fi
[ ! -e "$root" ] || exit 0

# An interrupted run leaves half a root, but never under the final name.
rm -rf "$root.new"
# The agent needs curl, which hosts of the machine's own release get from the machine.
packages=$(paste -sd, "$(dirname "$0")/packages"),curl
# shellcheck disable=SC2016 # apt replaces it
mirror=$(apt-get indextargets --format '$(REPO_URI)' 'Identifier: Packages' | head -n 1)
if ! debootstrap --variant=minbase --include="$packages" "$suite" "$root.new" "$mirror" >"$root.log" 2>&1; then
  tail -n 30 "$root.log" >&2
  exit 1
fi
rm -rf "$root.new"/var/cache/apt/archives/*.deb "$root.new"/var/lib/apt/lists/* "$root.log"
mv "$root.new" "$root"
