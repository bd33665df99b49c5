import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { AuditStore } from '../../../src/audit/audit.store.ts';
import { AuditCheckpoints } from '../../../src/audit/checkpoints.ts';
import { KeepCheckpoints } from '../../../src/audit/keep-checkpoints.ts';
import { THE_SERVICE } from '../../../src/kernel/actor.ts';
import { fromBase64 } from '../../../src/audit/rules/base64.ts';
import { hashedOf } from '../../../src/audit/rules/leaf.ts';
import { isSignedBy, readCheckpoint, readVkey } from '../../../src/audit/rules/signed-note.ts';
import { HOUR_MS } from '../../../src/kernel/time.ts';
import { sha256Bytes } from '../../../src/platform/crypto/digest.ts';
import { verifyEd25519 } from '../../../src/platform/crypto/ed25519.ts';
import { directoryForAllTests, forAllTests } from '../../runner/set-up.ts';
import { provesConsistency, provesInclusion } from '../../unit/audit/rules/verify-proofs.ts';
import { onEachDatabase } from '../each-database.ts';
import { opensslVerifies } from './openssl.ts';
import { recomputed } from './recomputed.ts';

interface Kept {
  readonly size: number;
  readonly rootHash: string;
  readonly text: string;
}
interface Inclusion {
  readonly seq: number;
  readonly size: number;
  readonly leaf: string;
  readonly leafHash: string;
  readonly hashes: string[];
  readonly rootHash: string;
  readonly checkpoint: string;
}

const bytes = (text: string): Uint8Array => fromBase64(text) ?? new Uint8Array();

onEachDatabase('the checkpoints of the audit log', (start) => {
  const directory = join(directoryForAllTests(), 'made', 'when-needed');
  const app = forAllTests(() => start({ config: { audit: { checkpointEvery: 100, checkpointDirectory: directory } } }));

  const get = async <T>(path: string): Promise<T> => (await app.admin.get(path).expect(200)).body as T;
  const key = () => get<{ origin: string; vkey: string; publicKey: string }>('/v1/audit/key');
  const record = (events: number, customerId: string | null = null) =>
    app.database.write((tx) =>
      app.umpire.app.get(AuditStore).recordAll(
        tx,
        THE_SERVICE,
        Array.from({ length: events }, () => ({
          customerId,
          event: { kind: 'freeze.set' as const, data: { reason: 'a test' } },
        })),
      ),
    );
  const kept = async () => (await get<{ items: Kept[] }>('/v1/audit/checkpoints')).items;
  const look = () => app.umpire.app.get(KeepCheckpoints).run();
  const root = async () => (await recomputed(app.database.read.manager)).root;

  it('are signed notes over all events, verified by both OpenSSL and our own reader', async () => {
    await record(3);
    const { origin, vkey, publicKey } = await key();
    const checkpoint = await get<Kept>('/v1/audit/checkpoint');
    expect(checkpoint).toMatchObject({ origin, rootHash: await root() });
    expect(checkpoint.text).toMatch(
      new RegExp(`^${origin}\n${checkpoint.size}\n[A-Za-z0-9+/]{43}=\n\n— ${origin} [A-Za-z0-9+/]{91}=\n$`),
    );
    expect(opensslVerifies(publicKey, checkpoint.text)).toBe(true);
    expect(opensslVerifies(publicKey, checkpoint.text.replace(`\n${checkpoint.size}\n`, '\n1\n'))).toBe(false);
    const verifier = readVkey(sha256Bytes, vkey);
    const read = readCheckpoint(checkpoint.text);
    expect(verifier && read && isSignedBy(read, verifier, verifyEd25519)).toBe(true);
  });

  it('are returned as the bare note for text/plain', async () => {
    const { text } = await get<Kept>('/v1/audit/checkpoint');
    const answer = await app.admin.get('/v1/audit/checkpoint').set('Accept', 'text/plain').buffer(true).expect(200);
    expect(answer.headers['content-type']).toBe('text/plain; charset=utf-8');
    expect(Buffer.isBuffer(answer.body) ? answer.body.toString() : answer.text).toBe(text);
  });

  it('are stored once, after the configured number of events or after an hour with any event', async () => {
    await look();
    expect(await kept()).toEqual([]);
    await record(100);
    await Promise.all([look(), look()]);
    await look();
    const [first, ...others] = await kept();
    expect(others).toEqual([]);
    expect(first?.rootHash).toBe(await root());
    await record(1);
    await look();
    expect(await kept()).toHaveLength(1);
    app.clock.advance(HOUR_MS);
    await look();
    expect((await kept()).map(({ size }) => size)).toEqual([(first?.size ?? 0) + 1, first?.size]);
    app.clock.advance(HOUR_MS);
    await look();
    expect(await kept()).toHaveLength(2);
  });

  it('are written to their directory in full', async () => {
    const files = readdirSync(directory);
    expect(files).toEqual((await kept()).map(({ size }) => `checkpoint-${String(size).padStart(12, '0')}.txt`).sort());
    const texts = files.map((file) => readFileSync(join(directory, file), 'utf8'));
    expect(texts.toSorted()).toEqual((await kept()).map(({ text }) => text).toSorted());
  });

  it('are never replaced in their directory, whatever the database says', async () => {
    const { text = '', size = 0 } = (await kept())[0] ?? {};
    const file = join(directory, `checkpoint-${String(size).padStart(12, '0')}.txt`);
    const say = (what: string) =>
      app.database.write((tx) =>
        tx.manager.query(`UPDATE audit_checkpoints SET filed_at = NULL, text = '${what}' WHERE size = ${size}`),
      );
    await say('x');
    await expect(look()).rejects.toThrow(/audit_log_damaged/);
    expect(readFileSync(file, 'utf8')).toBe(text);
    await say(text);
    writeFileSync(file, 'of another log');
    await expect(look()).rejects.toThrow(/audit_log_damaged.*contains a different checkpoint/);
    expect(readFileSync(file, 'utf8')).toBe('of another log');
    writeFileSync(file, text);
    await look();
    const [row] = await app.database.read.manager.query<{ open: number | string }[]>(
      'SELECT COUNT(*) AS open FROM audit_checkpoints WHERE filed_at IS NULL',
    );
    expect(Number(row?.open)).toBe(0);
  });

  it('have consistency proofs between any two sizes', async () => {
    const { vkey } = await key();
    const { size: most } = await get<Kept>('/v1/audit/checkpoint');
    for (const [from, to] of [
      [1, most],
      [64, 100],
      [most - 1, most],
      [most, most],
    ] as const) {
      const proof = await get<{ fromRootHash: string; toRootHash: string; hashes: string[]; checkpoint: string }>(
        `/v1/audit/proofs/consistency?from=${from}&to=${to}`,
      );
      const claim = {
        older: from,
        newer: to,
        olderRoot: bytes(proof.fromRootHash),
        newerRoot: bytes(proof.toRootHash),
      };
      expect(provesConsistency(sha256Bytes, { ...claim, proof: proof.hashes.map(bytes) })).toBe(true);
      const verifier = readVkey(sha256Bytes, vkey);
      const read = readCheckpoint(proof.checkpoint);
      expect(verifier && read && isSignedBy(read, verifier, verifyEd25519)).toBe(true);
      expect(read).toMatchObject({ size: to, rootHash: proof.toRootHash });
    }
    for (const wrong of [`from=0`, `from=5&to=4`, `from=1&to=${most + 1}`])
      await app.admin.get(`/v1/audit/proofs/consistency?${wrong}`).expect(400);
  });

  it('prove each event that a token may see, and reveal nothing about others', async () => {
    const mine = await app.customer('Mine');
    const foreign = await app.customer('Foreign');
    const { agent } = await app.tokenFor({ scopes: ['read'], customerId: mine });
    const idOf = async (customerId: string) =>
      (await get<{ items: { id: string; leafHash: string }[] }>(`/v1/audit/events?customerId=${customerId}`)).items[0]
        ?.id;
    const answer = await agent.get(`/v1/audit/proofs/inclusion?eventId=${await idOf(mine)}`).expect(200);
    const proof = answer.body as Inclusion;
    expect(JSON.parse(proof.leaf)).toMatchObject({ kind: 'token.created', customerId: mine, seq: proof.seq });
    const leaf = sha256Bytes(Buffer.from(hashedOf(proof.leaf)));
    const claim = { leaf, seq: proof.seq, size: proof.size, root: bytes(proof.rootHash) };
    expect(provesInclusion(sha256Bytes, { ...claim, proof: proof.hashes.map(bytes) })).toBe(true);
    expect(readCheckpoint(proof.checkpoint)?.rootHash).toBe(proof.rootHash);
    await agent.get(`/v1/audit/proofs/inclusion?eventId=${await idOf(foreign)}`).expect(404);
    await agent.get(`/v1/audit/proofs/inclusion?eventId=${await idOf(mine)}&size=${proof.seq}`).expect(400);
    await agent.get('/v1/audit/checkpoint').expect(200);
    await agent.get('/v1/audit/checkpoints').expect(200);
  });

  it('have one permanent key, which also signs other data unless it starts like a checkpoint', async () => {
    const checkpoints = app.umpire.app.get(AuditCheckpoints);
    const { publicKey, signature } = await checkpoints.sign(Buffer.from('a report'));
    expect(publicKey).toBe((await key()).publicKey);
    expect(opensslVerifies(publicKey, `a report\n\n- x ${signature}`)).toBe(false);
    const { origin } = await key();
    await expect(checkpoints.sign(Buffer.from(`${origin}\n9\n`))).rejects.toThrow(/begin like a checkpoint/);
  });

  it('are refused if the signed log was modified or truncated', async () => {
    const { size: before } = await get<Kept>('/v1/audit/checkpoint');
    const hash = "UPDATE audit_events SET leaf_hash = 'AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA=' WHERE seq = 5";
    const [row] = await app.database.read.manager.query<{ leaf_hash: string }[]>(
      'SELECT leaf_hash FROM audit_events WHERE seq = 5',
    );
    await app.database.write((tx) => tx.manager.query(hash));
    expect((await app.admin.get('/v1/audit/checkpoint').expect(409)).body).toMatchObject({ code: 'audit_log_damaged' });
    await app.database.write((tx) =>
      tx.manager.query(`UPDATE audit_events SET leaf_hash = '${row?.leaf_hash ?? ''}' WHERE seq = 5`),
    );
    expect((await get<Kept>('/v1/audit/checkpoint')).size).toBe(before);
    await app.database.write((tx) => tx.manager.query('UPDATE audit_tree SET size = 3'));
    expect((await app.admin.get('/v1/audit/checkpoint').expect(409)).body).toMatchObject({ code: 'audit_log_damaged' });
    await expect(look()).rejects.toThrow(/audit_log_damaged/);
    await app.database.write((tx) => tx.manager.query(`UPDATE audit_tree SET size = ${before}`));
  });
});
