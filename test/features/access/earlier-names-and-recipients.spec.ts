/** @module-tag thorough */
import { expect, it } from 'vitest';
import { MailLimits1764000047200 } from '../../../migrations/1764000047200-mail-limits.ts';
import { MailRecipient } from '../../../src/delivery/mail-recipient.entity.ts';
import { randomUUIDv7 } from '../../../src/platform/crypto/random.ts';
import { shown } from '../records/requests.ts';
import { onEachEarlierDatabase, type Insert } from './earlier-data.ts';

const ROW = { version: 1, created_at: 0 };
const NAMES = ['Acme\r\nWhat to do:\u001b pay', 'Twin', 'Twin', 'Twin\u202e', '\u0007'];
const customerId = randomUUIDv7();
const tokenId = randomUUIDv7();

/** A customer's token has added twelve recipients, and the provider one. */
const fill = async (insert: Insert): Promise<void> => {
  for (const [at, name] of NAMES.entries())
    await insert('customers', { id: at === 0 ? customerId : randomUUIDv7(), name, ...ROW, updated_at: 0 });
  const owned = { customer_id: customerId, ...ROW };
  await insert('tokens', {
    id: tokenId,
    name: 'a\nb',
    secret_hash: 'x',
    scopes: '["admin"]',
    origin: 'issued',
    ...owned,
  });
  for (let seq = 0; seq < 13; seq += 1) {
    const id = randomUUIDv7();
    const address = seq === 0 ? 'manager@msp.example' : `${seq}@stranger.example`;
    await insert('mail_recipients', { id, address, last_sequence: 0, ...owned });
    await insert('audit_events', {
      // Far from the places that the service gives to its own events.
      ...{ id, seq: 1_000 + seq, at: 0, kind: 'mail-recipient.created', customer_id: customerId, leaf_hash: '' },
      actor: JSON.stringify({ kind: 'token', tokenId: seq === 0 ? randomUUIDv7() : tokenId }),
      data: JSON.stringify({ recipientId: id, address }),
    });
  }
};

onEachEarlierDatabase('data from before the limits for customers', (upgrade) => {
  it('opens with all its customers and recipients, and with names of one line', async () => {
    const app = await upgrade(MailLimits1764000047200, fill);
    try {
      const { items } = await shown(app.admin, '/v1/customers');
      expect(items.map(({ name }: { name: string }) => name).toSorted()).toEqual([
        expect.stringMatching(/^\(\w{8}\)$/),
        'Acme What to do:  pay',
        'Twin',
        'Twin',
        expect.stringMatching(/^Twin \(\w{8}\)$/),
      ]);
      expect((await shown(app.admin, `/v1/tokens/${tokenId}`)).name).toBe('a b');
      expect((await shown(app.admin, '/v1/mail-recipients')).items).toHaveLength(13);
      const unlimited = await app.database.read.manager.findBy(MailRecipient, { byCustomer: false });
      expect(unlimited).toMatchObject([{ address: 'manager@msp.example' }]);
    } finally {
      await app.close();
    }
  });
});
