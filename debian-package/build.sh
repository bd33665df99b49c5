#!/bin/sh
# Builds umpire_VERSION_ARCHITECTURE.deb. It needs dpkg-deb, but no root.
# Usage: npm run deb -- [amd64 | arm64] [DIRECTORY]
set -eu
umask 022
target=$(cd "${INIT_CWD:-.}" && realpath -m "${2:-.}")
cd "$(dirname "$0")/.."
# shellcheck source=scripts/installation.sh
. scripts/installation.sh

command -v dpkg-deb >/dev/null || fail 'This needs dpkg-deb, which Debian and Ubuntu have.'
architecture=${1:-$(dpkg --print-architecture)}
case $architecture in
  amd64) machine=x86_64 node_architecture=x64 ;;
  arm64) machine=aarch64 node_architecture=arm64 ;;
  *) fail 'Usage: npm run deb -- [amd64 | arm64] [DIRECTORY]' ;;
esac

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
trap 'exit 130' INT TERM
root=$work/root
release=$root$DEB_RELEASE
documents=$root/usr/share/doc/umpire
maintainer="${DEBFULLNAME:-The Umpire authors} <${DEBEMAIL:-umpire@localhost}>"

run() { sh scripts/node.sh "$@"; }

# Argument: a path in the package. Its content is the input.
put() { install -D -m 644 /dev/stdin "$root/$1"; }

add_release() {
  run --download "$work/node" "$machine" "$DEB_RELEASE/node_modules/.node"
  if [ "$machine" = "$(uname -m)" ]; then
    "$work/node/bin/node" dist/scripts/copy-release.js --with-node . "$release"
  else
    run dist/scripts/copy-release.js --node "$work/node/bin/node" --arch "$node_architecture" . "$release"
  fi
  # Debian has glibc.
  find "$release" -path '*/prebuilds/linuxmusl*' -delete
  # Everything else is started through Node or sh.
  find "$release" -type f ! -path '*/.node/bin/node' -exec chmod a-x {} +
  install -D debian-package/umpire.sh "$root$DEB_COMMAND"
}

add_completion() {
  run dist/umpire.cjs completion bash | put usr/share/bash-completion/completions/umpire
  run dist/umpire.cjs completion zsh | put usr/share/zsh/vendor-completions/_umpire
  run dist/umpire.cjs completion fish | put usr/share/fish/vendor_completions.d/umpire.fish
}

add_documents() {
  mkdir -p "$documents" "$root/usr/share/man/man1"
  cp -R README.md CHANGELOG.md SECURITY.md docs "$documents"
  run debian-package/copyright.ts "$release" "$work/node" >"$documents/copyright"
  # That of the build lacks Node.
  rm "$release/dist/sbom.cdx.json"
  run debian-package/sbom.ts "$release" "$work/node" >"$documents/sbom.cdx.json"
  run debian-package/man-page.ts >"$root/usr/share/man/man1/umpire.1"
  printf 'umpire (%s) stable; urgency=medium\n\n  * See CHANGELOG.md.\n\n -- %s  %s\n' "$version" "$maintainer" "$(date -R)" \
    >"$documents/changelog"
  gzip -9n "$documents/changelog" "$root/usr/share/man/man1/umpire.1"
  put usr/share/lintian/overrides/umpire <debian-package/lintian-overrides
}

# preinst and postrm run while the package's files are not there, so each script gets a copy of what it shares with the installer.
add_maintainer_scripts() {
  mkdir "$root/DEBIAN"
  for script in debian-package/maintainer-scripts/*.sh; do
    sed -e '/^\. scripts\/installation\.sh$/{r scripts/installation.sh' -e 'd}' -e "s/@MIGRATIONS@/$(migrations_of .)/" "$script" |
      install /dev/stdin "$root/DEBIAN/$(basename "$script" .sh)"
  done
  put DEBIAN/templates <debian-package/maintainer-scripts/templates
}

add_control() {
  (cd "$root" && find usr -type f -print0 | sort -z | xargs -0 md5sum) | put DEBIAN/md5sums
  {
    printf 'Package: umpire\nVersion: %s\nArchitecture: %s\nMaintainer: %s\n' "$version" "$architecture" "$maintainer"
    printf 'Installed-Size: %s\n' "$(du -sk --apparent-size "$root/usr" | cut -f1)"
    cat debian-package/control
  } | put DEBIAN/control
}

sh scripts/is-built.sh || sh scripts/build.sh
version=$(run dist/umpire.cjs --version)
echo "Building the package of Umpire $version for $architecture" >&2
add_release
add_completion
add_documents
add_maintainer_scripts
add_control
# A clone may have been made under a strict umask.
chmod -R u+w,go+rX,go-w "$root"
mkdir -p "$target"
file=$target/umpire_${version}_$architecture.deb
dpkg-deb --root-owner-group --build "$root" "$work/package.deb" >/dev/null
mv "$work/package.deb" "$file"
echo "$file"
