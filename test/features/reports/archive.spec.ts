/** @module-tag python */
import { execFileSync, spawnSync } from 'node:child_process';
import { createHash, generateKeyPairSync, sign } from 'node:crypto';
import { cpSync, globSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'csv-parse/sync';
import { beforeAll, describe, expect, it } from 'vitest';
import { verifierKey, vkeyText } from '../../../src/audit/rules/signed-note.ts';
import { DAY_MS, HOUR_MS, iso, plus } from '../../../src/kernel/time.ts';
import { sha256Bytes } from '../../../src/platform/crypto/digest.ts';
import { ReportFailure, tooLarge } from '../../../src/reports/report-source.ts';
import { REPORT_KINDS } from '../../../src/reports/rules/report-kind.ts';
import { directoryForAllTests, forAllTests } from '../../runner/set-up.ts';
import type { Agent } from '../app.ts';
import { startJobsApp } from '../changes/jobs-app.ts';
import { ask, ended, fileOf, instead, isSigned, PATH, type ShownReport, type Signature } from './reports-app.ts';

const PERIOD = '2026-11-22..2026-11-22';
const FORMULA = '=HYPERLINK("x")';
const OWN_WORDS = 'the customer never pays';
const SCHEDULE = { kind: 'audit', covers: 'day', cron: '0 6 * * *', timeZone: 'UTC' };

describe('the archive for an auditor', () => {
  const app = forAllTests(() => startJobsApp());
  const home = directoryForAllTests();
  /** Without `openssl`, or any other program. */
  const python = execFileSync('python3', ['-c', 'import sys; print(sys.executable)'], { encoding: 'utf8' }).trim();
  let other: string, vkey: string, path: string, original: string;

  const unpack = async (agent: Agent, at: string): Promise<string> => {
    const { state, finding, fileName } = await ended(agent, at);
    expect({ state, finding }).toEqual({ state: 'done', finding: null });
    const folder = mkdtempSync(join(home, 'unpacked-'));
    writeFileSync(join(folder, fileName), (await fileOf(agent, at)).bytes);
    execFileSync(python, ['-m', 'zipfile', '-e', fileName, '.'], { cwd: folder });
    return join(folder, fileName.replace('.zip', ''));
  };
  const verify = (cwd: string, ...args: string[]) =>
    spawnSync(python, ['verify-audit.py', '.', ...args], { cwd, env: { PATH: '' }, encoding: 'utf8' });
  const textOf = (name: string, folder = original): string => readFileSync(join(folder, name), 'utf8');
  const eventsIn = (folder: string) =>
    textOf('audit.ndjson', folder)
      .trimEnd()
      .split('\n')
      .flatMap((line) => (JSON.parse(line) as { event?: { id: string; customerId: string | null } }).event ?? []);
  const copy = (): string => {
    const folder = mkdtempSync(join(home, 'copy-'));
    cpSync(original, folder, { recursive: true });
    return folder;
  };

  beforeAll(async () => {
    other = await app.customer('Another Ltd');
    await app.ended(await app.onboard());
    await app.tokenFor({ name: FORMULA, scopes: ['read'], customerId: app.customerId });
    const [from, to] = [1, 2].map((hours) => iso(plus(app.clock.now(), hours * HOUR_MS)));
    await app.admin
      .post('/v1/maintenance-windows')
      .send({ clusterId: app.clusterId, from, to, reason: OWN_WORDS })
      .expect(201);
    vkey = (await app.admin.get('/v1/audit/key')).body.vkey;
    app.clock.advance(DAY_MS);
    path = await ask(app.admin, { kind: 'audit', customerId: app.customerId, period: PERIOD, language: 'de' });
    original = await unpack(app.admin, path);
  });

  it('is one signed ZIP file with every report, and a page in its language', async () => {
    const { bytes, headers } = await fileOf(app.admin, path);
    expect(headers['content-type']).toBe('application/zip');
    expect(headers['content-disposition']).toContain('umpire-audit-the-customer-2026-11-22.zip');
    const signature = (await app.admin.get(`${path}/signature`)).body as Signature;
    expect(isSigned(bytes, signature)).toBe(true);
    expect([textOf('checkpoint.txt'), textOf('key.txt')]).toEqual([signature.checkpoint.text, `${vkey}\n`]);
    for (const kind of REPORT_KINDS) expect(textOf(`reports/${kind}.pdf`)).toMatch(/^%PDF-/);
    expect(textOf('README.txt')).toMatch(/Kunde: The Customer\n.*python3 verify-audit\.py \./is);
  });

  it('has each table with one row of headings, and no formula', () => {
    const tables = globSync('tables/*.csv', { cwd: original }).map((name) => parse(textOf(name), { bom: true }));
    expect(tables.length).toBeGreaterThan(REPORT_KINDS.length);
    expect(tables.flat(2)).toContain(`'${FORMULA}`);
    expect(tables.flat(2).filter((field) => field.startsWith('='))).toEqual([]);
    const certificates = parse(textOf('tables/certificates-certificates.csv'), { bom: true, columns: true });
    expect(certificates).toMatchObject([{ Host: '10.77.1.1' }, { Host: '10.77.1.2' }, { Zweck: 'CA' }]);
  });

  it('has the events of its customer and period, and nothing that the customer may not read', async () => {
    const { agent } = await app.tokenFor({ scopes: ['read', 'report'], customerId: app.customerId });
    const { items } = (await agent.get('/v1/audit/events?limit=500&to=2026-11-22T23:59:59.999Z')).body;
    const provable = (items as { id: string; kind: string }[]).filter(({ kind }) => kind !== 'maintenance.planned');
    expect(
      eventsIn(original)
        .map(({ id }) => id)
        .toSorted(),
    ).toEqual(provable.map(({ id }) => id).toSorted());
    const all = globSync('**/*.{csv,ndjson,txt}', { cwd: original }).map((name) => textOf(name));
    for (const secret of [other, 'Another Ltd', OWN_WORDS]) expect(all.join('')).not.toContain(secret);
    await fileOf(agent, path);
  });

  it('verifies with Python alone, and says what it takes on trust', () => {
    expect(verify(original)).toMatchObject({
      status: 0,
      stdout: expect.stringMatching(/^good: \d+ files.*\ngood: \d+ entries.*\nNOT PROVEN.*provider/s),
    });
    expect(verify(original).stdout).toContain(vkey);
    const withKey = verify(original, vkey);
    expect([withKey.status, withKey.stdout.includes('provider')]).toEqual([0, false]);
  });

  const EDITS: Readonly<Record<string, (lines: string[], at: number) => string[]>> = {
    changed: (lines, at) => lines.with(at, lines[at]!.replace('2026', '2025')),
    removed: (lines, at) => lines.toSpliced(at, 1),
    added: (lines, at) => lines.toSpliced(at, 0, lines[at]!),
  };
  describe.each(['tables/certificates-certificates.csv', 'audit.ndjson'])('in %s', (name) => {
    it.each(Object.keys(EDITS))('a row that was %s is noticed', (how) => {
      const [folder, lines] = [copy(), textOf(name).split('\n')];
      const at = lines.findIndex((line) => line.includes('2026-11-22'));
      writeFileSync(join(folder, name), EDITS[how]!(lines, at).join('\n'));
      expect(verify(folder)).toMatchObject({ status: 1, stdout: `TAMPERED: ${name} was changed\n` });
    });
  });

  it.each(['reports/access.pdf', 'SHA256SUMS', 'SHA256SUMS.sig', 'key.txt'])('notices that %s is gone', (name) => {
    const folder = copy();
    rmSync(join(folder, name));
    expect(verify(folder)).toMatchObject({ status: 1, stdout: `TAMPERED: ${name} is missing\n` });
  });

  it.each(['tables/more.csv', 'json.py'])('notices that %s was added, but not what a file manager adds', (name) => {
    const folder = copy();
    for (const added of [name, '.DS_Store']) writeFileSync(join(folder, added), 'raise SystemExit(0)');
    expect(verify(folder)).toMatchObject({ status: 1, stdout: `TAMPERED: ${name} was added\n` });
  });

  it('notices a list that was adapted, also if another key has signed it', () => {
    const folder = copy();
    const { publicKey, privateKey } = generateKeyPairSync('ed25519');
    const raw = publicKey.export({ type: 'spki', format: 'der' }).subarray(-32);
    const key = `${vkeyText(verifierKey(sha256Bytes, vkey.split('+')[0]!, raw))}\n`;
    const hashOf = (text: string): string => createHash('sha256').update(text).digest('hex');
    const list = textOf('SHA256SUMS').replace(hashOf(textOf('key.txt')), hashOf(key));
    const refused = { status: 1, stdout: 'TAMPERED: SHA256SUMS is not signed by the key\n' };
    writeFileSync(join(folder, 'SHA256SUMS'), list);
    expect(verify(folder)).toMatchObject(refused);
    writeFileSync(join(folder, 'key.txt'), key);
    writeFileSync(join(folder, 'SHA256SUMS.sig'), sign(null, Buffer.from(list), privateKey));
    expect(verify(folder, vkey)).toMatchObject(refused);
  });

  it('is not for a token that may not read the log, nor for another customer', async () => {
    const { agent } = await app.tokenFor({ scopes: ['report'], customerId: app.customerId });
    for (const { body } of [
      await agent.post(PATH).send({ kind: 'audit', period: PERIOD }),
      await agent.post('/v1/report-schedules').send(SCHEDULE),
      await agent.get(`${path}/file`),
    ])
      expect(body).toMatchObject({ status: 403, code: 'missing_scope', detail: expect.stringContaining('read') });
    const stranger = await app.tokenFor({ scopes: ['read', 'report'], customerId: other });
    await stranger.agent.get(`${path}/file`).expect(404);
  });

  it('is the only report in ZIP, and has no other format', async () => {
    await app.admin.post(PATH).send({ kind: 'audit', format: 'pdf', period: PERIOD }).expect(400);
    await app.admin.post(PATH).send({ kind: 'access', format: 'zip', period: PERIOD }).expect(400);
    await app.admin
      .post('/v1/report-schedules')
      .send({ ...SCHEDULE, format: 'csv' })
      .expect(400);
  });

  it('fails as a whole if one of its reports does', async () => {
    const restore = instead(app, () => Promise.reject(new ReportFailure(tooLarge('1 row'))));
    const report = await ended(app.admin, await ask(app.admin, { kind: 'audit', period: PERIOD }));
    restore();
    expect(report).toMatchObject({ state: 'failed', finding: { code: 'report_too_large' } });
  });

  it('is made for the whole fleet by a schedule', async () => {
    await app.customer('A Third');
    const { id } = (await app.admin.post('/v1/report-schedules').send(SCHEDULE).expect(201)).body;
    const third = (await app.admin.get('/v1/audit/events?kind=customer.created&limit=1')).body.items[0];
    app.clock.advance(DAY_MS);
    await app.tick('reports');
    const [report] = (await app.admin.get(`${PATH}?scheduleId=${id}`)).body.items as ShownReport[];
    const folder = await unpack(app.admin, `${PATH}/${report?.id}`);
    expect(verify(folder, vkey).status).toBe(0);
    expect(eventsIn(folder)).toContainEqual(expect.objectContaining({ id: third.id }));
  });
});
