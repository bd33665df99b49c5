import { existsSync } from 'node:fs';
import { userInfo } from 'node:os';
import { delimiter, join } from 'node:path';

/** Programs from outside that some tests run. */
export interface Tool {
  /** Also the tag of the tests that are skipped without it (`vitest.config.ts`). */
  readonly name: string;
  readonly programs: readonly string[];
  /** Debian's. */
  readonly packages: readonly string[];
}

/** The lab installs its own packages. */
const TOOLS: readonly Tool[] = [
  { name: 'alertmanager', programs: ['prometheus-alertmanager'], packages: ['prometheus-alertmanager'] },
  { name: 'ansible', programs: ['ansible-playbook'], packages: ['ansible-core'] },
  { name: 'chromium', programs: ['chromium'], packages: ['chromium'] },
  { name: 'deb', programs: ['dpkg-deb', 'lintian', 'man'], packages: ['dpkg', 'lintian', 'man-db'] },
  { name: 'iproute', programs: ['ip'], packages: ['iproute2'] },
  { name: 'manual', programs: ['curl', 'jq'], packages: ['curl', 'jq'] },
  { name: 'nss', programs: ['certutil', 'crlutil'], packages: ['libnss3-tools'] },
  { name: 'pgbouncer', programs: ['pgbouncer'], packages: ['pgbouncer'] },
  { name: 'pngquant', programs: ['pngquant'], packages: ['pngquant'] },
  { name: 'postgres', programs: ['pg_ctlcluster'], packages: ['postgresql'] },
  { name: 'prometheus', programs: ['prometheus', 'promtool'], packages: ['prometheus'] },
  { name: 'ps', programs: ['ps'], packages: ['procps'] },
  { name: 'python', programs: ['python3'], packages: ['python3'] },
  { name: 'redis', programs: ['redis-server'], packages: ['redis-server'] },
  { name: 'rsyslog', programs: ['rsyslogd', 'logger', 'curl'], packages: ['rsyslog', 'bsdutils', 'curl'] },
  { name: 'script', programs: ['script'], packages: ['bsdutils'] },
  { name: 'shellcheck', programs: ['shellcheck'], packages: ['shellcheck'] },
  { name: 'shells', programs: ['bsd-csh', 'fish', 'tcsh', 'zsh'], packages: ['csh', 'fish', 'tcsh', 'zsh'] },
  { name: 'softhsm', programs: ['pkcs11-tool', 'softhsm2-util'], packages: ['opensc', 'softhsm2'] },
  { name: 'sshd', programs: ['sshd'], packages: ['openssh-server'] },
  { name: 'viewers', programs: ['pdftotext', 'ssconvert'], packages: ['gnumeric', 'poppler-utils'] },
  {
    name: 'zabbix',
    programs: ['php', 'zabbix_server'],
    // Without php-cgi, the frontend would bring Apache.
    packages: ['php-cgi', 'php-cli', 'php-pgsql', 'zabbix-frontend-php', 'zabbix-server-pgsql'],
  },
];

/** Only root has `/usr/sbin` in the path. */
export const isInstalled = (program: string): boolean =>
  [...(process.env['PATH'] ?? '').split(delimiter), '/usr/sbin'].some((folder) => existsSync(join(folder, program)));

export const missingTools = (): Tool[] => TOOLS.filter(({ programs }) => !programs.every(isInstalled));

/** For any other user, a script over SSH would ask the machine's real sudo. */
export const isRoot = process.getuid?.() === 0;

/** Tests log in to their own sshd as the user who runs them, which an account such as `nobody` cannot do. */
export const canLogIn = (): boolean => {
  try {
    return !/\/(nologin|false)$/.test(userInfo().shell ?? '');
  } catch {
    // The user has no account at all, as in many containers.
    return false;
  }
};

/** For Vitest: a test is skipped if it has the tag of a missing tool, or `root` without being it. In CI it runs, and fails. */
export const machineTags = (): { readonly name: string; readonly skip?: true }[] => {
  const missing = missingTools();
  const needs = [
    ...TOOLS.map((tool) => ({
      name: tool.name,
      isMet: !missing.includes(tool) && (tool.name !== 'sshd' || canLogIn()),
    })),
    { name: 'root', isMet: isRoot },
  ];
  return needs.map(({ name, isMet }) => (isMet || process.env['CI'] ? { name } : { name, skip: true }));
};
