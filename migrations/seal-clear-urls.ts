import { withoutCredential, withoutUrl } from '../src/delivery/rules/echoes.ts';
import { seal, unseal, type Keyring, type SealedField } from '../src/platform/crypto/sealing.ts';
import { Secret } from '../src/platform/crypto/secret.ts';
import type { Database, Transaction } from '../src/platform/database/database.ts';
import { changeRows } from '../src/platform/database/each-row.ts';
import { forUpdateIfShared, plainRows, type PlainRow } from '../src/platform/database/rows.ts';

/*
 * The second half of `SealedWebhookUrls1764000047100`. It needs the key, so the service runs it when it starts, after all migrations.
 * Unlike them, it works on today's tables, and seals and masks as the service does today.
 */

type Clear = { id: string; url: string; sealed_credential: string | null };
type Attempt = PlainRow & { id: string; answer: string; finding: string | null };

const CLEAR = 'SELECT id, url, sealed_credential FROM clear_webhook_urls JOIN webhooks ON id = webhook_id';
const ANSWERED = `SELECT a.* FROM deliveries d JOIN delivery_attempts a ON a.delivery_id = d.id
  WHERE d.target_id = ? AND a.answer <> '' AND a.id > ? ORDER BY a.id LIMIT 500`;

/** Deletes the row first, so that SQLite overwrites what it said. */
const replaceAttempt = async (tx: Transaction, attempt: Attempt): Promise<void> => {
  const columns = Object.keys(attempt);
  await changeRows(tx, 'DELETE FROM delivery_attempts WHERE id = ?', [attempt.id]);
  const insert = `INSERT INTO delivery_attempts (${columns.join()}) VALUES (${columns.map(() => '?').join()})`;
  await changeRows(tx, insert, Object.values(attempt));
};

const sealOne = async (tx: Transaction, webhook: Clear, keyring: Keyring): Promise<void> => {
  const { id, url, sealed_credential: sealedCredential } = webhook;
  const placeOf = (column: string): SealedField => ({ table: 'webhooks', column, id });
  const opened = unseal(sealedCredential ?? '', placeOf('sealed_credential'), keyring);
  const credential = opened.ok ? opened.value.reveal() : '';
  const mask = (text: string): string => withoutUrl(withoutCredential(text, credential), url);
  const maskFinding = (stored: string | null): string | null => {
    if (stored === null) return null;
    const finding = JSON.parse(stored) as { message: string };
    return JSON.stringify({ ...finding, message: mask(finding.message) });
  };
  const sealedUrl = seal(new Secret(url), placeOf('sealed_url'), keyring);
  await changeRows(tx, 'UPDATE webhooks SET sealed_url = ? WHERE id = ?', [sealedUrl, id]);
  for (let after: string | undefined = ''; after !== undefined;) {
    const attempts: Attempt[] = await plainRows<Attempt>(tx, ANSWERED, [id, after]);
    for (const attempt of attempts) {
      const answer = mask(attempt.answer);
      if (answer !== attempt.answer)
        await replaceAttempt(tx, { ...attempt, answer, finding: maskFinding(attempt.finding) });
    }
    after = attempts.at(-1)?.id;
  }
};

/** Seals the URLs that were stored in clear, and masks the secrets that receivers quoted in the log of deliveries. */
export const sealClearUrls = async (database: Database, keyring: Keyring): Promise<void> => {
  if ((await plainRows(database.read, 'SELECT 1 FROM clear_webhook_urls LIMIT 1', [])).length === 0) return;
  await database.shred(async (tx) => {
    // Of several processes that start at once, only the first gets them.
    const webhooks = await plainRows<Clear>(tx, `${CLEAR} ORDER BY id ${forUpdateIfShared(tx)}`, []);
    await changeRows(tx, 'DELETE FROM clear_webhook_urls', []);
    for (const webhook of webhooks) await sealOne(tx, webhook, keyring);
  });
};
