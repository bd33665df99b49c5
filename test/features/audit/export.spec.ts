import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, it, vi } from 'vitest';
import { AuditStore } from '../../../src/audit/audit.store.ts';
import { LogKey } from '../../../src/audit/log-key.ts';
import { runVerify } from '../../../src/audit/verify-command.ts';
import { checkpointBody, signedNote } from '../../../src/audit/rules/signed-note.ts';
import { sha256Bytes } from '../../../src/platform/crypto/digest.ts';
import { directoryForAllTests, forAllTests } from '../../runner/set-up.ts';
import { onEachDatabase } from '../each-database.ts';
import { exported, fillLog, HOSTILE_TEXTS } from './filled-log.ts';
import { storedEvents, type StoredEvent } from './recomputed.ts';

const PYTHON = join(import.meta.dirname, '../../../docs/verify-audit.py');

onEachDatabase('an export of the audit log', (start) => {
  const folder = directoryForAllTests();
  let mine: string;
  let other: string;
  let vkey: string;
  const app = forAllTests(start);
  beforeAll(async () => {
    mine = await app.customer('Mine');
    other = await app.customer('Other');
    await fillLog(app, [null, mine, other], [90, 300, 700, 3]);
    vkey = ((await app.admin.get('/v1/audit/key').expect(200)).body as { vkey: string }).vkey;
  });

  const put = (name: string, content: string | Buffer): string => {
    writeFileSync(join(folder, name), content);
    return join(folder, name);
  };
  const python = (file: string, ...more: string[]) =>
    spawnSync('python3', [PYTHON, file, vkey, ...more], { encoding: 'utf8' });
  const linesOf = (bytes: Buffer) =>
    bytes
      .toString('utf8')
      .trimEnd()
      .split('\n')
      .map((line) => JSON.parse(line) as Record<string, unknown>);

  it('has every event byte for byte, and passes our verifier and an independent script', async () => {
    const bytes = await exported(app.admin, 'format=ndjson');
    const lines = linesOf(bytes);
    const stored = await storedEvents(app.database.read.manager);
    const events = lines.filter((line) => 'event' in line).map(({ event }) => event as { id: string; seq: number });
    expect(events.map(({ id }) => id)).toEqual(stored.map(({ id }) => id));
    expect(lines.filter((line) => 'checkpoint' in line)).toHaveLength(5);
    expect(lines.at(-1)).toMatchObject({ kept: 4, last: true });
    const file = put('whole.ndjson', bytes);
    const good = `good: ${stored.length} entries, ${stored.length} of them shown, 5 checkpoints`;
    const unproven = expect.stringMatching(/^NOT PROVEN without /) as string;
    expect(await runVerify([file, '--key', vkey])).toEqual({ exitCode: 0, lines: [good, unproven] });
    const { stdout, stderr, status } = python(file);
    expect([...stdout.split('\n'), stderr, status]).toEqual([good, unproven, '', '', 0]);
  });

  it('shows a customer its own events and only hashes of others, and still verifies', async () => {
    const { agent } = await app.tokenFor({ scopes: ['read'], customerId: mine });
    const bytes = await exported(agent, 'format=ndjson');
    const text = bytes.toString('utf8');
    expect(text).not.toContain(other);
    const events = linesOf(bytes).flatMap((line) => ('event' in line ? [line['event'] as { customerId: string }] : []));
    expect(new Set(events.map(({ customerId }) => customerId))).toEqual(new Set([mine]));
    const stored = await storedEvents(app.database.read.manager);
    expect(events).toHaveLength(stored.filter(({ customer_id: owner }) => owner === mine).length);
    expect(linesOf(bytes).length).toBeLessThan(stored.length);
    const file = put('mine.ndjson', bytes);
    expect(await runVerify([file, '--key', vkey])).toMatchObject({ exitCode: 0 });
    const shown = `, ${events.length} of them shown, `;
    expect(python(file)).toMatchObject({ status: 0, stdout: expect.stringContaining(shown) as string });
    await agent.get(`/v1/audit/export?customerId=${other}`).expect(404);
    for (const format of ['csv', 'cef'])
      expect((await exported(agent, `format=${format}`)).toString()).not.toContain(other);
  });

  it('reads only the rows that it may show', async () => {
    const audit = app.umpire.app.get(AuditStore);
    const { agent } = await app.tokenFor({ scopes: ['read'], customerId: mine });
    const between = vi.spyOn(audit, 'between');
    for (const format of ['ndjson', 'csv', 'cef']) await exported(agent, `format=${format}`);
    const read = await Promise.all(between.mock.results.map(({ value }) => value as Promise<StoredEvent[]>));
    between.mockRestore();
    const owners = read.flat().map(({ customer_id: owner }) => owner);
    expect(owners.length).toBeGreaterThan(900);
    // The provider's change freezes concern every customer.
    expect(new Set(owners)).toEqual(new Set([mine, null]));
  });

  it('also verifies when filtered by time or customer', async () => {
    const [, , , at = 0] = (await storedEvents(app.database.read.manager)).map((event) => Number(event.at));
    const to = encodeURIComponent(new Date(at).toISOString());
    for (const query of [`to=${to}`, `from=${to}&customerId=${mine}`, `from=2030-01-01T00:00:00Z`]) {
      const file = put('part.ndjson', await exported(app.admin, query));
      expect(await runVerify([file, '--key', vkey]), query).toMatchObject({ exitCode: 0 });
      expect(python(file), query).toMatchObject({ status: 0 });
    }
  });

  it('is checked against external checkpoints, both older and newer than itself', async () => {
    const { items } = (await app.admin.get('/v1/audit/checkpoints').expect(200)).body as { items: { text: string }[] };
    const files = items.map(({ text }, index) => put(`checkpoint-${index}`, text));
    const given = files.flatMap((file) => ['--checkpoint', file]);
    const before = put('before.ndjson', await exported(app.admin, 'format=ndjson'));
    const good = expect.stringMatching(/^good: [^\n]+\n?$/) as string;
    expect(await runVerify([before, '--key', vkey, ...given])).toEqual({ exitCode: 0, lines: [good] });
    expect(python(before, ...files)).toMatchObject({ status: 0, stdout: good });
    await app.customer('Later');
    const newer = (await app.admin.get('/v1/audit/checkpoint').expect(200)).body as { text: string; size: number };
    const later = put('later', newer.text);
    const verdict = await runVerify([before, '--key', vkey, '--checkpoint', later]);
    expect(verdict).toMatchObject({ exitCode: 1, lines: [expect.stringContaining(`of ${newer.size} entries`)] });
    expect(python(before, later)).toMatchObject({ status: 1 });
    const hidden = put('hidden.ndjson', await exported(app.admin, `from=2030-01-01T00:00:00Z`));
    const odd = put(
      'odd',
      ((await app.admin.get('/v1/audit/proofs/consistency?from=1&to=77').expect(200)).body as { checkpoint: string })
        .checkpoint,
    );
    expect(await runVerify([hidden, '--key', vkey, '--checkpoint', odd])).toMatchObject({ exitCode: 2 });
    expect(python(hidden, odd)).toMatchObject({ status: 2 });
  });

  it('detects a fork from two different checkpoints of one size, even among hidden events', async () => {
    const text = async (size: number) =>
      (
        (await app.admin.get(`/v1/audit/proofs/consistency?from=1&to=${size}`).expect(200)).body as {
          checkpoint: string;
        }
      ).checkpoint;
    const one = put('one', await text(77));
    // What a rewritten or forked log would have signed.
    const [origin = '', size = ''] = (await text(77)).split('\n');
    const body = checkpointBody({
      origin,
      size: Number(size),
      rootHash: sha256Bytes(Buffer.from('another')).toBase64(),
    });
    const { signature, verifier } = await app.umpire.app.get(LogKey).sign(Buffer.from(body));
    const other = put('other', signedNote(body, verifier, signature));
    const hidden = put('hidden.ndjson', await exported(app.admin, `from=2030-01-01T00:00:00Z`));
    for (const [first, second] of [
      [one, other],
      [other, one],
    ] as const) {
      const args = [hidden, '--key', vkey, '--checkpoint', first, '--checkpoint', second];
      const found = expect.stringMatching(/^TAMPERED: two .* cover 77 entries but differ/) as string;
      expect(await runVerify(args)).toEqual({ exitCode: 1, lines: [found] });
      expect(python(hidden, first, second)).toMatchObject({ status: 1, stdout: found });
    }
  });

  it('cannot be checked without its key, which has its own exit code', async () => {
    const file = put('any.ndjson', await exported(app.admin, 'format=ndjson'));
    for (const args of [
      [file],
      [file, '--key', 'x'],
      ['--key', vkey],
      [join(folder, 'none'), '--key', vkey],
      ['--nonsense'],
    ])
      expect(await runVerify(args), args.join(' ')).toMatchObject({ exitCode: 2 });
    expect(spawnSync('python3', [PYTHON, file, 'x'])).toMatchObject({ status: 2 });
  });

  it('as CSV has one line per event and no spreadsheet formula', async () => {
    const text = (await exported(app.admin, 'format=csv')).toString('utf8');
    const records = text.split('\r\n').slice(0, -1);
    expect(records).toHaveLength(1 + (await storedEvents(app.database.read.manager)).length);
    for (const record of records) {
      const fields = [...record.matchAll(/"((?:[^"]|"")*)"(?:,|$)/g)].map(([, field = '']) => field);
      expect(fields).toHaveLength(16);
      expect(fields.filter((field) => /^\s*[=+\-@]/.test(field))).toEqual([]);
    }
    expect(text).toContain('"https://login.msp.example","ada"');
    expect(text).not.toMatch(/[\u0000-\u0009\u000b\u000c\u000e-\u001f\u007f-\u009f\u2028\u2029\u202e]/u);
  });

  it('as CEF has one line per event and no unescaped separator', async () => {
    const text = (await exported(app.admin, 'format=cef')).toString('utf8');
    const lines = text.split('\n').slice(0, -1);
    expect(lines).toHaveLength((await storedEvents(app.database.read.manager)).length);
    for (const line of lines)
      expect(line).toMatch(/^CEF:0\|Umpire\|umpire\|1\|[a-z.-]+\|[A-Z][a-z ]+\|[147]\|rt=\d+ externalId=/);
    expect(new Set(lines.map((line) => line.split('|')[6]))).toEqual(new Set(['1', '4', '7']));
    expect(text).toContain('src=10.20.30.40');
    expect(text).toContain('c6a2=2001:db8::1');
    expect(text).toContain(' suser=ada ');
    expect(HOSTILE_TEXTS.length).toBeGreaterThan(10);
  });

  const seqsIn = async (query: string): Promise<number[]> =>
    linesOf(await exported(app.admin, query)).flatMap(({ event }) => (event as { seq: number } | undefined)?.seq ?? []);

  it('reads only the events of its period, or those after a number, and still verifies', async () => {
    const stored = await storedEvents(app.database.read.manager);
    const at = new Date(Number(stored[200]?.at)).toISOString();
    const ofThatTime = stored.filter((event) => event.at === stored[200]?.at).map(({ seq }) => Number(seq));
    const lastFive = stored.slice(-5).map(({ seq }) => Number(seq));
    for (const [query, expected] of [
      [`from=${at}&to=${at}`, ofThatTime],
      [`after=${stored.length - 6}`, lastFive],
      [`after=${stored.length + 9}`, []],
    ] as const) {
      using between = vi.spyOn(app.umpire.app.get(AuditStore), 'between');
      expect(await seqsIn(query), query).toEqual(expected);
      const read = await Promise.all(between.mock.results.map(({ value }) => value as Promise<StoredEvent[]>));
      expect(read.flat(), query).toHaveLength(expected.length);
      expect(python(put('part.ndjson', await exported(app.admin, query))), query).toMatchObject({ status: 0 });
    }
  });

  it('can be compared with the checkpoint before its events, and with all later ones', async () => {
    const { items } = (await app.admin.get('/v1/audit/checkpoints').expect(200)).body as { items: { text: string }[] };
    const [, ...fromSecond] = items.toReversed().map(({ text }, index) => put(`stored-${index}`, text));
    const file = put('late.ndjson', await exported(app.admin, 'after=500'));
    expect(python(file, ...fromSecond)).toMatchObject({ status: 0, stderr: '' });
  });

  it('has the filters of the list, with the names of people and customers, and severities', async () => {
    const created = await app.admin
      .post('/v1/tokens')
      .send({ name: 'Night shift', scopes: ['admin'] })
      .expect(201);
    const { id, token } = created.body as { id: string; token: string };
    const rule = { enabled: false, severity: 'info', afterSeconds: 60, resolveAfterSeconds: 60 };
    await app.nobody
      .put(`/v1/alert-rules/vote_lost?customerId=${mine}`)
      .auth(token, { type: 'bearer' })
      .send(rule)
      .expect(200);
    const text = async (query: string) => (await exported(app.admin, query)).toString().trimEnd().split('\n');
    expect((await text(`format=csv&tokenId=${id}`)).slice(1)).toEqual([
      expect.stringMatching(/,"Night shift","Mine"$/),
    ]);
    expect(await text('format=cef&kind=alert-rule.set')).toEqual([
      expect.stringMatching(/\|Alert rule set\|7\|.* suser=Night shift .* flexString1=Mine$/),
    ]);
  });
});
