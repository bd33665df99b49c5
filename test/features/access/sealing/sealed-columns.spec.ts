import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { SealedStore } from '../../../../src/access/sealing/sealed.store.ts';
import { forAllTests } from '../../../runner/set-up.ts';
import { startApp } from '../../app.ts';
import { fillSealedColumns, sealedTexts } from './sealed-rows.ts';

const SRC = join(import.meta.dirname, '../../../../src');

/** The tables and columns that the source seals to, written on one line or two. */
const PLACE = /table: '([a-z_]+)',\s*column: '([a-z_]+)'/g;

/** Sealed into a file on the standby, and in no table. `standby/copy.spec.ts` shows that it follows a new key. */
const STANDBY_SETTINGS = 'standby_copies.settings';

const sources = readdirSync(SRC, { recursive: true, withFileTypes: true })
  .filter((entry) => entry.isFile() && entry.name.endsWith('.ts'))
  .map((entry) => readFileSync(join(entry.parentPath, entry.name), 'utf8'));

describe('the sealed columns', () => {
  let known: string[];
  const app = forAllTests(() => startApp({ config: { webhookAllow: ['127.0.0.0/8'] } }));
  beforeAll(() => {
    const columns = new SealedStore().columns(app.database.read);
    known = columns.map(({ table, column }) => `${table}.${column}`).toSorted();
  });

  it('cover everything the service seals, so a new one is re-keyed because of its name', () => {
    const places = sources.flatMap((text) =>
      [...text.matchAll(PLACE)].map(([, table, column]) => `${table}.${column}`),
    );
    expect(places.length).toBeGreaterThanOrEqual(5);
    expect([...new Set(places)].toSorted()).toEqual([...known, STANDBY_SETTINGS].toSorted());
  });

  it('are named in every file that seals', () => {
    const sealing = sources.filter((text) => /import \{[^}]*\b(?:seal|unseal)\b[^}]*\} from/.test(text));
    expect(sealing.length).toBeGreaterThanOrEqual(5);
    for (const text of sealing)
      expect(text).toMatch(/column: 'sealed_|\b(?:sealedKeyPlace|COPIED_SETTINGS)\b|SealedText|SealedStore/);
  });

  it('are all filled by the re-keying test, so a new one is covered too', async () => {
    await fillSealedColumns(app);
    const filled = new Set((await sealedTexts(app)).map(({ column }) => column));
    expect([...filled].toSorted()).toEqual(known);
  });
});
