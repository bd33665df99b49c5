import { AuditStore } from '../../../src/audit/audit.store.ts';
import { THE_SERVICE, type Actor } from '../../../src/kernel/actor.ts';
import type { AuditEvent } from '../../../src/audit/rules/event.ts';
import { randomUUIDv7 } from '../../../src/platform/crypto/random.ts';
import type { TestApp } from '../app.ts';

/** Texts that every format must handle. */
export const HOSTILE_TEXTS = [
  '=HYPERLINK("http://evil/")',
  '\t+1',
  'a|b\\c=d',
  'line\r\nbreak',
  'nul \u0000',
  '\u2028\u2029\u202e',
  'Ünï 漢 😀',
  '","leafHash":"',
  '},"seq":1}',
  '\ufffd',
  '"',
  '\\u0041',
  '\ud800 alone',
  '@x',
  "'",
];

const actors: readonly Actor[] = [
  THE_SERVICE,
  { kind: 'job', jobId: randomUUIDv7() },
  { kind: 'token', tokenId: randomUUIDv7(), requestId: 'ticket-1', remoteAddress: '10.20.30.40' },
  { kind: 'token', tokenId: randomUUIDv7(), requestId: 'ticket-2', remoteAddress: '2001:db8::1' },
  {
    kind: 'token',
    tokenId: randomUUIDv7(),
    requestId: 'ticket-3',
    remoteAddress: '10.20.30.41',
    issuer: 'https://login.msp.example',
    subject: 'ada',
  },
];

/** Writes events for these customers in turn (null: the MSP), and stores a checkpoint after each batch. */
export const fillLog = async (
  app: TestApp,
  customers: readonly (string | null)[],
  parts: readonly number[],
): Promise<void> => {
  const audit = app.umpire.app.get(AuditStore);
  let made = 0;
  for (const part of parts) {
    await app.database.write(async (tx) => {
      for (let more = 0; more < part; more += 1) {
        made += 1;
        const reason = `${HOSTILE_TEXTS[made % HOSTILE_TEXTS.length]} ${made}`;
        const event: AuditEvent = { kind: 'freeze.set', data: { reason } };
        // In runs, so that there are subtrees of one owner.
        const owner = customers[Math.floor(made / 5) % customers.length] ?? null;
        await audit.record(tx, actors[made % actors.length] ?? THE_SERVICE, owner, event);
      }
    });
    app.clock.advance(3_600_000);
    await app.tick('store-checkpoints');
  }
};

/** The complete answer as bytes. */
export const exported = async (agent: TestApp['admin'], query: string): Promise<Buffer> => {
  const answer = await agent
    .get(`/v1/audit/export?${query}`)
    .buffer(true)
    .parse((response, done) => {
      const chunks: Buffer[] = [];
      response.on('data', (chunk: Buffer) => chunks.push(chunk));
      response.on('end', () => done(null, Buffer.concat(chunks)));
    })
    .expect(200);
  return answer.body as Buffer;
};
