import { VERSION } from '../../../src/platform/version.ts';
import type { LabHost } from '../../lab/host.ts';

/* Shell commands that turn the release in the working directory into a later version. */

export const renumber = (version: string): string =>
  `sed -i 's/"version": "${VERSION}"/"version": "${version}"/' dist/package.json`;

/** The present version cannot work with the database afterwards. */
export const ADD_MIGRATION = `touch dist/migrations/9999999999999-later.js
cat >>"$(grep -l '^const MIGRATIONS = ' dist/src/chunks/*.js)" <<'TEXT'
MIGRATIONS.push(class Later9999999999999 { async up(runner) { await runner.query('ALTER TABLE customers DROP COLUMN folded_name'); } });
TEXT`;

export const CHANGE_SUPPORT_FILE = "echo '# later' >>dist/src/corosync/scripts/umpire-alone.sh";

/** Builds a Debian package on the host from another one. @param change shell commands for its release */
export const buildLaterPackage = (host: LabHost, from: string, to: string, version: string, change = '') =>
  host.run(
    `set -e
    dpkg-deb --raw-extract ${from} /root/later
    cd /root/later
    sed -i 's/^Version: .*/Version: ${version}/' DEBIAN/control
    rm DEBIAN/md5sums
    cd usr/lib/umpire
    ${renumber(version)}\n${change}
    migrations=$(cd dist/migrations && echo [0-9]*.js)
    sed -i "s/require_no_newer_database '.*'/require_no_newer_database '$migrations'/" /root/later/DEBIAN/preinst
    dpkg-deb -Znone --build /root/later ${to}
    rm -r /root/later`,
    { timeoutMs: 300_000 },
  );
