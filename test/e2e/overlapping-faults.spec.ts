import { setTimeout as pause } from 'node:timers/promises';
import { afterAll, beforeAll, beforeEach, describe, expect, it, vi } from 'vitest';
import type { Diagnosis } from '../../src/diagnosis/rules/diagnosis.ts';
import type { LabHost } from '../lab/host.ts';
import { readMail } from '../quiet/mailbox.ts';
import { startMailServer } from '../unit/platform/mail/mail-server.ts';
import { END_SSH_SESSIONS } from './fault-table/fault.ts';
import { OWN } from './two-qnetds.ts';
import { describeWorld, stepsOf, type WorldOptions } from './world.ts';

const mail = await startMailServer();

const OPTIONS: WorldOptions = {
  isolation: 'per-customer',
  env: { UMPIRE_SMTP_URL: `smtp://127.0.0.1:${mail.port}`, UMPIRE_MAIL_FROM: 'umpire@msp.example' },
};

/** Each customer has one cluster, and is called by its name here. */
const CUSTOMERS = ['duo', 'pair'] as const;
const READERS = ['provider', ...CUSTOMERS] as const;
type Customer = (typeof CUSTOMERS)[number];
type Reader = (typeof READERS)[number];

const PATIENCE = { timeout: 360_000, interval: 1_000 };
const WITH_DEFAULTS = { tags: ['thorough'], timeout: 1_200_000 };
/** Well within its grace period, also with the boot. */
const ARBITER_OFF_MS = 90_000;
/** A message that must not come gives nothing to wait for. This outlasts the grace period of whatever a repair leaves behind. */
const SILENCE_MS = 150_000;
const RESOLVED = expect.stringContaining('Resolved:');

const addressOf = (reader: Reader): string => `${reader}@mail.example`;
const qnetdOf = (customer: Customer): string => `umpire-qnetd@${OWN + CUSTOMERS.indexOf(customer)}`;

/** @returns what a reader has got since this call: the subject and the first line of each mail */
const mailsFromNow = (): ((reader: Reader) => string[]) => {
  const earlier = mail.seen.length;
  return (reader) =>
    mail.seen
      .slice(earlier)
      .filter(({ to }) => to.includes(addressOf(reader)))
      .map(({ source }) => readMail(source))
      .map(({ subject, text }) => `${subject} | ${text.split('\n', 1).join('')}`);
};

const untilTold = (mails: () => string[], words: string): Promise<void> =>
  vi.waitFor(() => expect(mails().join('\n')).toContain(words), PATIENCE);

describeWorld('Faults that overlap', OPTIONS, (world) => {
  const clusterIds = new Map<Customer, string>();
  const host = (name: string): LabHost => world().lab.host(name);

  const untilVoteIsOk = (customer: Customer): Promise<void> =>
    vi.waitFor(async () => {
      const { state, findings } = await world().client.vote(clusterIds.get(customer) ?? '');
      expect(state, findings.map(({ message }) => message).join('\n')).toBe('ok');
    }, PATIENCE);

  const openIncidents = async (): Promise<string[]> => {
    const { items } = await world().client.get<{ items: { diagnosis: Diagnosis }[] }>('/v1/incidents?state=open');
    return items.map(({ diagnosis }) => diagnosis.what);
  };

  const untilWell = async (): Promise<void> => {
    for (const customer of CUSTOMERS) await untilVoteIsOk(customer);
    await expect.poll(openIncidents, PATIENCE).toEqual([]);
  };

  const setRule = async (rule: string, changes: Record<string, unknown>): Promise<void> => {
    const [{ client }, path] = [world(), `/v1/alert-rules/${rule}`];
    const { enabled, severity, afterSeconds, resolveAfterSeconds } = await client.get<Record<string, unknown>>(path);
    await client.require('PUT', path, { enabled, severity, afterSeconds, resolveAfterSeconds, ...changes });
  };

  beforeAll(async () => {
    const { client, inventory: first } = world();
    // Conformance has its own suite: the lab's ports are open.
    await setRule('not_conformant', { enabled: false });
    await client.post('/v1/mail-recipients', { address: addressOf('provider') });
    for (const customer of CUSTOMERS) {
      const inventory = customer === 'duo' ? first : await first.another('Other Ltd');
      const job = await inventory.prepareArbiter();
      expect(job.state, stepsOf(job)).toBe('done');
      await client.post('/v1/mail-recipients', { address: addressOf(customer), customerId: inventory.customerId });
      clusterIds.set(customer, await inventory.register(customer));
    }
    for (const job of await Promise.all([...clusterIds.values()].map((id) => first.onboard(id))))
      expect(job.state, stepsOf(job)).toBe('done');
  });

  beforeEach(untilWell);

  afterAll(async () => {
    process.stdout.write(mail.seen.map(({ to, source }) => `${to.join()}: ${readMail(source).subject}\n`).join(''));
    await mail.close();
  });

  describe('with default settings', () => {
    it('a short outage of the arbiter sends nothing while a node refuses the key', WITH_DEFAULTS, async () => {
      const { arbiter } = world().lab;
      const first = mailsFromNow();
      await host('duo-1').run(`mv /root/.ssh/authorized_keys /root/authorized_keys; ${END_SSH_SESSIONS}`);
      await untilTold(() => first('provider'), 'duo-1 refuses');

      await arbiter.powerOff();
      await pause(ARBITER_OFF_MS);
      await arbiter.powerOn();
      await untilVoteIsOk('pair');
      await pause(SILENCE_MS);
      const alarm = expect.stringMatching(/^(?!.*(Resolved|Update):).*duo-1 refuses/);
      expect(READERS.map(first)).toEqual([[alarm], [alarm], []]);

      const later = mailsFromNow();
      await host('duo-1').run('mv /root/authorized_keys /root/.ssh/authorized_keys');
      await untilWell();
      await expect.poll(() => READERS.map(later), PATIENCE).toEqual([[RESOLVED], [RESOLVED], []]);
    });

    it('each of two customers with a stopped qnetd hears only of its own repair', WITH_DEFAULTS, async () => {
      const { arbiter } = world().lab;
      const first = mailsFromNow();
      await arbiter.run(['systemctl', 'stop', ...CUSTOMERS.map(qnetdOf)]);
      for (const reader of READERS) await expect.poll(() => first(reader), PATIENCE).not.toEqual([]);

      const later = mailsFromNow();
      await arbiter.run(['systemctl', 'start', qnetdOf('duo')]);
      await untilTold(() => later('duo'), 'Resolved:');
      await pause(SILENCE_MS);
      expect(CUSTOMERS.map(later)).toEqual([[RESOLVED], []]);
      expect(later('provider')).not.toContainEqual(RESOLVED);

      await arbiter.run(['systemctl', 'start', qnetdOf('pair')]);
      await untilWell();
      for (const reader of ['provider', 'pair'] as const) await untilTold(() => later(reader), 'Resolved:');
      expect(CUSTOMERS.map(later)).toEqual([[RESOLVED], [RESOLVED]]);
    });
  });

  // The last one, because it changes a rule and repairs nothing.
  it('a crash is reported while the other node refuses SSH, which is not called resolved (invariant 48)', async () => {
    // Only the first fault skips its grace period.
    await setRule('vote_unknown', { afterSeconds: 5 });
    const mails = mailsFromNow();
    await host('duo-1').run(`${END_SSH_SESSIONS}; systemctl stop ssh`);
    await untilTold(() => mails('provider'), 'duo-1 refuses SSH connections.');

    await host('duo-2').powerOff();
    for (const reader of ['provider', 'duo'] as const) await untilTold(() => mails(reader), 'duo-2 is down.');
    // Otherwise its last message could still be on the way.
    expect(await openIncidents()).toContain('duo-1 refuses SSH connections.');
    expect(READERS.flatMap(mails).join('\n')).not.toMatch(/Resolved:|Continued in another incident:/);
    expect(mails('pair')).toEqual([]);
  });
});
