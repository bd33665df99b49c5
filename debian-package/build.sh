#!/bin/sh
# Builds umpire_VERSION_ARCHITECTURE.deb for this kind of machine, with the Node that runs the build. It needs dpkg-deb, but no root.
# Usage: npm run deb -- [DIRECTORY]
set -eu
umask 022
target=$(cd "${INIT_CWD:-.}" && realpath -m "${1:-.}")
cd "$(dirname "$0")/.."
# shellcheck source=scripts/installation.sh
. scripts/installation.sh

command -v dpkg-deb >/dev/null || fail 'This needs dpkg-deb, which Debian and Ubuntu have.'
architecture=$(dpkg --print-architecture)
case ${1:-} in amd64 | arm64) fail "The package is built for this machine, which is $architecture. Usage: npm run deb -- [DIRECTORY]" ;; esac

# Another build would need libraries that the server lacks. The second place is that of NodeSource's packages.
licence=$(node --print 'path.resolve(process.execPath, "../../LICENSE")')
[ -e "$licence" ] || licence=/usr/share/doc/nodejs/LICENSE
if [ ! -e "$licence" ] || [ "$(node --print 'process.config.variables.node_shared_openssl')" != false ]; then
  fail 'The package brings the Node that builds it, which must be a build of nodejs.org with its file LICENSE.'
fi

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
trap 'exit 130' INT TERM
root=$work/root
release=$root$DEB_RELEASE
documents=$root/usr/share/doc/umpire
maintainer="${DEBFULLNAME:-The Umpire authors} <${DEBEMAIL:-umpire@localhost}>"

# Argument: a path in the package. Its content is the input.
put() { install -D -m 644 /dev/stdin "$root/$1"; }

add_release() {
  node dist/scripts/copy-release.js --with-node . "$release"
  # Debian has glibc.
  find "$release" -path '*/prebuilds/linuxmusl*' -delete
  # Everything else is started through Node or sh.
  find "$release" -type f ! -path '*/.node/bin/node' -exec chmod a-x {} +
  install -D debian-package/umpire.sh "$root$DEB_COMMAND"
}

add_completion() {
  node dist/umpire.cjs completion bash | put usr/share/bash-completion/completions/umpire
  node dist/umpire.cjs completion zsh | put usr/share/zsh/vendor-completions/_umpire
  node dist/umpire.cjs completion fish | put usr/share/fish/vendor_completions.d/umpire.fish
}

add_documents() {
  mkdir -p "$documents" "$root/usr/share/man/man1"
  cp -R README.md CHANGELOG.md SECURITY.md docs "$documents"
  node debian-package/copyright.ts "$release" "$licence" >"$documents/copyright"
  # That of the build lacks Node.
  rm "$release/dist/sbom.cdx.json"
  node debian-package/sbom.ts >"$documents/sbom.cdx.json"
  node debian-package/man-page.ts >"$root/usr/share/man/man1/umpire.1"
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
version=$(node dist/umpire.cjs --version)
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
