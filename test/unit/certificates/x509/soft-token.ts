import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { it } from 'vitest';
import type { Pkcs11Config } from '../../../../src/platform/config/pkcs11-config.ts';

export const SOFTHSM_MISSING = 'SoftHSM 2 and OpenSC are not installed (Debian: apt install softhsm2 opensc)';

/** Where distributions put it. */
const MODULES = [
  process.env['SOFTHSM2_MODULE'] ?? '',
  '/usr/lib/softhsm/libsofthsm2.so',
  '/usr/lib64/softhsm/libsofthsm2.so',
];

const MODULE = MODULES.find((path) => path !== '' && existsSync(path)) ?? null;
const runs = (program: string, option: string): boolean => spawnSync(program, [option]).error === undefined;
const IS_INSTALLED = MODULE !== null && runs('softhsm2-util', '--version') && runs('pkcs11-tool', '--help');

/** Tests that need a token. Without one, a skipped test says why. In CI, the token must be present. */
export const onSoftToken = (guarantees: () => void): void => {
  if (IS_INSTALLED || process.env['CI']) guarantees();
  else it.skip(SOFTHSM_MISSING);
};

/** A PIN that a test can search for. */
export const PIN = '7391-5520-8846';

/** A real SoftHSM 2 with one token in its own directory, located through `SOFTHSM2_CONF` in this process's environment. */
export class SoftToken {
  readonly #directory = mkdtempSync(join(tmpdir(), 'umpire-softhsm-'));
  readonly config: Pkcs11Config;

  constructor(label = 'umpire ca') {
    if (MODULE === null) throw new Error(SOFTHSM_MISSING);
    const tokens = join(this.#directory, 'tokens');
    mkdirSync(tokens);
    const conf = join(this.#directory, 'softhsm2.conf');
    writeFileSync(conf, `directories.tokendir = ${tokens}\nobjectstore.backend = file\nlog.level = ERROR\n`);
    process.env['SOFTHSM2_CONF'] = conf;
    execFileSync('softhsm2-util', ['--init-token', '--free', '--label', label, '--so-pin', '00000000', '--pin', PIN]);
    this.config = { module: MODULE, token: label, pinFile: join(this.#directory, 'pin') };
    this.writePin(PIN);
  }

  writePin(pin: string): void {
    writeFileSync(this.config.pinFile, `${pin}\n`, { mode: 0o600 });
  }

  /** Runs OpenSC's own tool on the token, as a person would. */
  tool(...options: readonly string[]): string {
    const login = ['--module', this.config.module, '--token-label', this.config.token, '--login', '--pin', PIN];
    return execFileSync('pkcs11-tool', [...login, ...options], { encoding: 'utf8', stdio: ['ignore', 'pipe', 'pipe'] });
  }

  /** The contents of its directory, as a thief of the token's files would see them. */
  get directory(): string {
    return this.#directory;
  }

  remove(): void {
    delete process.env['SOFTHSM2_CONF'];
    rmSync(this.#directory, { recursive: true, force: true });
  }
}
