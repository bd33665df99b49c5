/** @module-tag deb */
import { execFile } from 'node:child_process';
import { globSync, mkdirSync, mkdtempSync, readFileSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { VERSION } from '../../src/platform/version.ts';
import { PROJECT } from '../machine/build.ts';
import { debianPackage } from './debian-package.ts';
import { listedIn, OUTSIDE_NPM, packagesIn } from './package.ts';

const RELEASE = 'usr/lib/umpire';
const SBOM = 'usr/share/doc/umpire/sbom.cdx.json';

describe('the Debian package', () => {
  const directory = mkdtempSync(join(tmpdir(), 'umpire-deb-'));
  const root = join(directory, 'root');
  const run = async (line: string, env: NodeJS.ProcessEnv = {}, cwd = root): Promise<string> =>
    (await promisify(execFile)('sh', ['-ec', line], { cwd, env: { ...OUTSIDE_NPM, ...env }, maxBuffer: 1e8 })).stdout;
  const textOf = (path: string): string => readFileSync(join(root, path), 'utf8');
  let file: string;

  beforeAll(async () => {
    file = await debianPackage();
    mkdirSync(root);
    await run(`dpkg-deb --extract ${file} .`);
  }, 900_000);
  afterAll(() => rmSync(directory, { recursive: true, force: true }));

  it('has at most 70 MB, and a command that needs no other Node', async () => {
    expect(basename(file)).toMatch(new RegExp(`^umpire_${VERSION}_(amd64|arm64)\\.deb$`));
    expect(statSync(file).size).toBeLessThan(70e6);
    expect(await run(`PATH= ${RELEASE}/node ${RELEASE}/dist/umpire.cjs --version`)).toBe(`${VERSION}\n`);
  });

  it('has files that belong to root, and that everybody can read but nobody else can change', async () => {
    const entries = (await run(`dpkg-deb --contents ${file}`)).trim().split('\n');
    expect(entries.filter((line) => !/^(l\S+|[d-]rw(xr-xr-x|-r--r--)) root\/root /.test(line))).toEqual([]);
  });

  it('depends on every library that its Node loads', async () => {
    const libraries = (await run(`ldd ${RELEASE}/node`)).match(/\S+(?= => )/g) ?? [];
    const packages = await run(
      `dpkg-query --search ${libraries.map((name) => `'*-linux-gnu/${name}'`).join(' ')} | cut -d: -f1`,
    );
    const depends = (await run(`dpkg-deb --field ${file} Depends`)).split(/[\s,]+/);
    expect(libraries).toContain('libc.so.6');
    expect(depends).toEqual(expect.arrayContaining(packages.trim().split('\n')));
  });

  it('has no path of the clone', async () => {
    expect(await run(`grep -rlaF '${PROJECT}/' . || :`)).toBe('');
  });

  it('has the licence of Node, of each package of the service, and of those inside the command and the dashboard', () => {
    const copyright = textOf('usr/share/doc/umpire/copyright');
    const names = packagesIn(join(root, RELEASE)).map((label) => label.replace(/@[^@]+$/, ''));
    expect(names.length).toBeGreaterThan(100);
    const inside = ['commander', 'csv-parse', 'hucre', 'yaml', 'preact', '@fontsource-variable/source-sans-3'];
    expect([...names, ...inside].filter((name) => !copyright.includes(`\n## ${name} - `))).toEqual([]);
    expect(copyright.match(/^## \S+ - .*(?=\n+## \S+ - )/gm), 'a title without a text').toBeNull();
    expect(copyright).toContain('Node.js is licensed for use as follows');
    for (const text of [copyright, textOf(`${RELEASE}/dist/umpire.cjs`)]) expect(text).toContain('TJ Holowaychuk');
  });

  it('has a bill of materials with the versions of its packages, its Node and its SQLite', async () => {
    const sbom = join(root, SBOM);
    const service = listedIn(sbom, 'service');
    expect(service).toEqual(packagesIn(join(root, RELEASE)));
    const modules = await run(`grep -rhoP '^//.*node_modules/\\K(@[^/]+/)?[^/]+' ${RELEASE}/dist/src`);
    const bundled = [...new Set(modules.trim().split('\n'))];
    expect(bundled.filter((name) => !service.some((label) => label.startsWith(`${name}@`)))).toEqual([]);
    expect(listedIn(sbom, 'command').join()).toMatch(/commander@\d.*hucre@\d/);
    expect(listedIn(sbom, 'dashboard').join()).toMatch(/source-sans-3@\d.*,preact@\d/);
    const ask = (question: string): Promise<string> => run(`cd ${RELEASE}; ./node --print "${question}" | tr -d '\\n'`);
    expect(listedIn(sbom)).toContain(`nodejs@${await ask('process.versions.node')}`);
    const sqlite = await ask("require('better-sqlite3')().prepare('SELECT sqlite_version()').pluck().get()");
    expect(textOf(SBOM)).toContain(`"pkg:generic/sqlite@${sqlite}"`);
  });

  it('has a date in its bill of materials, and a path from Umpire to each part', () => {
    const { metadata, components, dependencies } = JSON.parse(textOf(SBOM)) as {
      metadata: { timestamp: string; component: { 'bom-ref': string } };
      components: { 'bom-ref': string }[];
      dependencies: { ref: string; dependsOn: string[] }[];
    };
    expect(Date.parse(metadata.timestamp)).toBeGreaterThan(Date.UTC(2026, 0));
    const needs = (part: string) => dependencies.find(({ ref }) => ref.startsWith(part))?.dependsOn ?? [];
    const reached = new Set([metadata.component['bom-ref']]);
    for (const part of reached) for (const other of needs(part)) reached.add(other);
    expect(components.filter((one) => !reached.has(one['bom-ref']))).toEqual([]);
    expect(needs('pkg:npm/ssh2@').join()).toMatch(/asn1@.*bcrypt-pbkdf@/);
    expect(needs('pkg:npm/better-sqlite3@').join()).toContain('pkg:generic/sqlite@');
  });

  it('has a manual page with every command, the manual, and completion for three shells', async () => {
    const page = await run('man --warnings --local-file usr/share/man/man1/umpire.1.gz 2>&1', { MANWIDTH: '200' });
    expect(page).toMatch(/^UMPIRE\(1\)/);
    const commands = textOf('usr/share/doc/umpire/docs/reference/commands.md').match(/(?<=^### ).+/gm) ?? [];
    expect(commands.length).toBeGreaterThan(100);
    expect(commands.filter((command) => !page.includes(` ${command}\n`))).toEqual([]);
    expect(page).toContain('--tunnel-address <name[:port]>');
    const completions = globSync('usr/share/{bash-completion,zsh,fish}/*/*', { cwd: root });
    expect(completions.map(textOf)).toEqual(Array(3).fill(expect.stringContaining('umpire __complete')));
  });

  it('has the verifier that the service puts into an archive for an auditor', () => {
    expect(textOf('usr/lib/umpire/dist/docs/verify-audit.py')).toContain('def verify_files');
  });

  it('has no error that lintian finds, apart from those that it explains', { tags: 'thorough' }, async () => {
    expect(await run(`lintian --fail-on none ${file}`)).not.toMatch(/^E: /m);
  });
});
