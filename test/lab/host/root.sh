#!/bin/sh
# Builds the root tree of a Debian release: installs `packages`, and puts `extra-packages` into a repository inside the tree.
# Stops when its standard input ends, so it does not outlive its caller. Lines that begin with "== " name the steps.
# Usage: root.sh <release> <directory> [<script>]   With a script of `images`, that runs in the base system instead.
set -eu

release=$1
root=$2.new
script=${3:-}
lists=$(dirname "$0")
repository=/var/cache/umpire-lab

# When the build ends, however it ends, its namespaces take its mounts and processes with them.
if [ "${LAB_STAGE:-1}" = 1 ]; then
  discard() { rm -rf --one-file-system "$root"; }
  discard
  trap discard EXIT
  LAB_STAGE=2 unshare --mount --pid --fork --kill-child sh "$0" "$@"
  mv "$root" "$2"
  exit
fi

# The mirror that the machine's apt uses for the archive with this label, or else Debian's own.
mirror() {
  # shellcheck disable=SC2016 # apt replaces it
  apt-get indextargets --format '$(REPO_URI)' 'Identifier: Packages' "Label: $1" | grep -m 1 '^http' ||
    echo "http://deb.debian.org/$2"
}

in_root() {
  env -i PATH=/usr/sbin:/usr/bin:/sbin:/bin LANG=C.UTF-8 DEBIAN_FRONTEND=noninteractive \
    http_proxy="${http_proxy:-}" https_proxy="${https_proxy:-}" no_proxy="${no_proxy:-}" chroot "$root" "$@"
}

install_from() {
  list=$1
  shift
  # shellcheck disable=SC2046 # a list of package names
  in_root apt-get install -q -y --no-install-recommends "$@" $(cat "$lists/$list")
}

base_system() {
  umask 022
  eval "$(apt-config shell http_proxy Acquire::http::Proxy)"
  export http_proxy
  main=$(mirror Debian debian)

  debootstrap --variant=minbase --include=ca-certificates "$release" "$root" "$main"

  # debootstrap knows only one archive, and real hosts have the security updates too.
  printf 'deb %s %s main\n' "$main" "$release" "$(mirror Debian-Security debian-security)" "$release-security" \
    >"$root/etc/apt/sources.list"
  cp /etc/hosts "$root/etc/hosts"
  echo force-unsafe-io >"$root/etc/dpkg/dpkg.cfg.d/lab"
  # No service may start: invoke-rc.d asks policy-rc.d, and 101 means "action forbidden".
  printf '#!/bin/sh\nexit 101\n' >"$root/usr/sbin/policy-rc.d"
  chmod 755 "$root/usr/sbin/policy-rc.d"
  mount -t proc proc "$root/proc"
  in_root apt-get update -q --error-on=any -o Acquire::Languages=none
}

base_image() {
  base_system
  in_root sh -c "$(cat "$script")"
  in_root apt-get clean
  rm -r "$root"/var/lib/apt/lists/*
}

host_tree() {
  echo "== 1 of 3: Debian's base system"
  base_system

  echo '== 2 of 3: systemd, sshd and corosync'
  install_from packages

  echo "== 3 of 3: the lab's package repository"
  mkdir -p "$root$repository/partial"
  install_from extra-packages --reinstall --download-only -o Dir::Cache::archives=$repository
  in_root sh -ec "cd $repository; rm -r partial lock; apt-ftparchive packages . >Packages; gzip --keep Packages
    apt-ftparchive release . >/Release; mv /Release ."
  in_root apt-get clean
  rm -r "$root"/var/lib/apt/lists/* "$root/usr/sbin/policy-rc.d"
  echo "deb [trusted=yes] http://10.77.0.3/$release/ ./" >"$root/etc/apt/sources.list"
}

trap 'exit 130' TERM
# A command in the background gets no standard input of its own.
exec 4<&0
(read -r _ <&4 || kill $$) &
if [ -n "$script" ]; then base_image; else host_tree; fi &
wait $!
