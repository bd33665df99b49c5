import { describe, expect, it } from 'vitest';
import type { State } from './budget.ts';
import { readMail } from './mailbox.ts';
import type { Condition, Mail, PlayedEvent } from './record.ts';
import { tableOf } from './table.ts';
import { countsOf, hasPassed, verdictsOf, type Counts, type Verdict } from './verdict.ts';

const ACME = 'Acme Ltd';
const BAKERY = 'Bakery Ltd';
const CLEAN: Counts = { needless: 0, missed: 0, false: 0 };
const DOWN = 'acme-2 is down.';
const DARK = 'acme-1 and acme-2 reach neither Umpire nor the arbiter.';
const BREAKS = 'Cluster acme keeps having short outages.';
const BOTH = ['acme-1', 'acme-2'];

/** Times are in seconds. */
const condition = (state: State, hosts: string[], from: number, until: number): Condition => ({
  state,
  hosts,
  customers: [ACME],
  from: from * 1_000,
  until: until * 1_000,
});

const alarm = (at: number, what: string, { to = null as string | null, about = ACME, tag = 'error' } = {}): Mail => ({
  at: at * 1_000,
  to,
  subject: `[${tag}] ${about}: ${what}`,
  text: `${what}\n\nWhat to do: Repair it.`,
});

const closing = (at: number, what: string, to: string | null = null): Mail => ({
  at: at * 1_000,
  to,
  subject: `Resolved: ${ACME}: ${what}`,
  text: `The problem is over. It was: ${what}`,
});

const verdicts = (
  conditions: Condition[],
  mails: Mail[],
  more: Partial<PlayedEvent> = {},
  ...others: PlayedEvent[]
): Verdict[] =>
  verdictsOf(
    {
      customers: [ACME, BAKERY],
      nodes: [...BOTH, 'bakery-1', 'bakery-2'],
      arbiters: ['fra-2'],
      events: [
        { name: 'installation', customer: null, startedAt: -1, conditions: [] },
        { name: 'event', customer: ACME, startedAt: 0, conditions, ...more },
        ...others,
      ],
      mails,
      samples: {},
      answers: {},
    },
    Infinity,
  );

const counts = (conditions: Condition[], ...mails: Mail[]): Counts => countsOf(verdicts(conditions, mails));

const crash = [condition('crashed', ['acme-2'], 0, 100)];
const told = (at: number, what: string, more: Parameters<typeof alarm>[2] = {}): Mail[] => [
  alarm(at, what, more),
  closing(2_000, what, more.to),
];

describe('A quiet run passes', () => {
  it('if an ordinary event sends nothing', () => {
    expect(hasPassed(verdicts([condition('line-away', BOTH, 0, 115)], []))).toBe(true);
  });

  it('if the provider and the customer each hear of a fault once, and of its end', () => {
    const mails = [alarm(40, DOWN), alarm(41, DOWN, { to: ACME }), closing(230, DOWN), closing(231, DOWN, ACME)];
    expect(counts(crash, ...mails)).toEqual(CLEAN);
  });

  it('with one quiet warning about breaks that keep coming', () => {
    expect(counts([condition('repeated-breaks', BOTH, 0, 800)], alarm(60, BREAKS, { tag: 'warning' }))).toEqual(CLEAN);
  });

  it('only if every event was played', () => {
    expect(hasPassed(verdicts([], [], { error: 'the job was refused' }))).toBe(false);
  });
});

describe('A quiet run counts as needless', () => {
  it('a message about an ordinary event, and its end', () => {
    expect(counts([condition('line-away', BOTH, 0, 115)], ...told(30, DARK))).toEqual({ ...CLEAN, needless: 2 });
  });

  it('a message within the grace period, although the event then lasts', () => {
    expect(counts([condition('line-away', BOTH, 0, 200)], ...told(100, DARK))).toEqual({ ...CLEAN, needless: 2 });
  });

  it('a second message about one fault', () => {
    expect(counts(crash, alarm(40, DOWN), ...told(70, DOWN), closing(2_001, DOWN))).toEqual({ ...CLEAN, needless: 2 });
  });

  it('a message to a customer whose site is healthy', () => {
    expect(counts([], alarm(39, DOWN, { to: BAKERY })).needless).toBe(1);
  });

  it.each([
    ['is loud', [alarm(60, BREAKS, { tag: 'critical' })]],
    ['comes twice', [alarm(60, BREAKS, { tag: 'warning' }), alarm(160, BREAKS, { tag: 'warning' })]],
    ['goes to the customer', [alarm(60, BREAKS, { tag: 'warning' }), alarm(61, BREAKS, { tag: 'warning', to: ACME })]],
  ])('a warning about breaks that %s', (_, mails) => {
    expect(counts([condition('repeated-breaks', BOTH, 0, 800)], ...mails)).toEqual({ ...CLEAN, needless: 1 });
  });
});

describe('A quiet run counts as missed', () => {
  it.each([
    ['has no message', []],
    ['has a late one', told(91, DOWN)],
    ['only the customer hears of', told(40, DOWN, { to: ACME })],
  ])('a fault that %s', (_, mails) => {
    expect(counts(crash, ...mails)).toEqual({ ...CLEAN, missed: 1 });
  });

  it('a second fault that waits for the grace period of the first', () => {
    const conditions = [condition('shut-down', ['acme-2'], 0, 200), condition('no-quorum', [], 40, 190)];
    const what = 'acme-2 was shut down. The cluster has lost its quorum, and has stopped.';
    expect(counts(conditions, ...told(65, what))).toEqual(CLEAN);
    expect(counts(conditions, ...told(75, what))).toEqual({ ...CLEAN, missed: 1 });
  });
});

describe('A quiet run counts as false, and its fault as missed, a message that', () => {
  it.each([
    ['blames the healthy node', 'acme-1 is down.', ACME],
    ['blames it too', 'acme-1 and acme-2 are down.', ACME],
    ['names no host', 'A node is down.', ACME],
    ['names no customer', DOWN, ''],
    ['names a cause that the run never brings about', 'acme-2 has a certificate that is no longer accepted.', ACME],
    ['takes a crash for a shutdown', 'acme-2 was shut down.', ACME],
    ['says that a quorate cluster has stopped', `${DOWN} The cluster has lost its quorum, and has stopped.`, ACME],
  ])('%s', (_, what, about) => {
    const [, verdict] = verdicts(crash, [alarm(40, what, { about })]);
    expect(verdict?.messages.map((message) => message.false)).toEqual([expect.any(String)]);
    expect(verdict?.missed).toEqual(crash);
  });

  it('names another customer', () => {
    const [installation, verdict] = verdicts(crash, [alarm(40, DOWN, { about: BAKERY })]);
    expect(installation?.messages[0]?.false).toBe(`nothing is wrong at ${BAKERY}`);
    expect(verdict?.missed).toEqual(crash);
  });
});

describe('A quiet run counts as false', () => {
  it('a wrong first message, although a true one follows in time', () => {
    expect(counts(crash, alarm(20, 'acme-1 is down.'), ...told(40, DOWN), closing(2_001, 'acme-1 is down.'))).toEqual({
      ...CLEAN,
      false: 1,
    });
  });

  it('a message to another customer than the one with the fault', () => {
    const [, verdict] = verdicts(crash, [alarm(40, DOWN, { to: BAKERY })]);
    expect(verdict?.messages[0]?.false).toBe(`nothing is wrong at ${BAKERY}`);
  });

  it('that a lasting fault is over', () => {
    expect(counts(crash, alarm(40, DOWN), closing(80, DOWN))).toEqual({ ...CLEAN, false: 1 });
  });

  it('a last word that is never taken back', () => {
    expect(counts(crash, alarm(40, DOWN))).toEqual({ ...CLEAN, false: 1 });
  });
});

describe('With the qnetds of two customers stopped at once, a quiet run', () => {
  const STOPPED = 'The arbiter fra-2 has a qnetd that is not running.';
  const mail = (at: number, prefix: string, ...customers: string[]): Mail => ({
    at: at * 1_000,
    to: null,
    subject: `${prefix} ${STOPPED}`,
    text: `${STOPPED}\n${customers.join('\n')}`,
  });
  const countsWith = (from: number, ...mails: Mail[]): Counts => {
    const conditions = [{ ...condition('qnetd-stopped', ['fra-2'], from, 600), customers: [BAKERY] }];
    const second = { name: 'second', customer: BAKERY, startedAt: from * 1_000, conditions };
    return countsOf(verdicts([condition('qnetd-stopped', ['fra-2'], 0, 400)], mails, {}, second));
  };
  const [aboutAcme, aboutBoth] = [mail(150, '[critical]', ACME), mail(150, '[critical]', ACME, BAKERY)];
  const resolved = mail(700, 'Resolved:');

  it('accepts one message about both, or an update about the second', () => {
    expect(countsWith(5, aboutBoth, resolved)).toEqual(CLEAN);
    expect(countsWith(200, aboutAcme, mail(350, '[critical] Update:', ACME, BAKERY), resolved)).toEqual(CLEAN);
  });

  it('misses the one that no message names', () => {
    expect(countsWith(5, aboutAcme, resolved)).toEqual({ ...CLEAN, missed: 1 });
  });

  it('counts as false an update that names the repaired one', () => {
    expect(countsWith(5, aboutBoth, mail(500, '[critical] Update:', ACME, BAKERY), resolved).false).toBe(1);
  });

  it('counts as false an end while one is still stopped, and no end at all', () => {
    expect(countsWith(5, aboutBoth, mail(500, 'Resolved:'))).toEqual({ ...CLEAN, false: 1 });
    expect(countsWith(5, aboutBoth)).toEqual({ ...CLEAN, false: 1 });
  });
});

describe('The table of a quiet run', () => {
  it('has each message with its delay, and the three counts', () => {
    expect(tableOf(verdicts(crash, told(91, DOWN)))).toMatch(
      /^FAILED .* event +2 +crashed acme-2 100 s\n +91 s to the provider: [^]*MISSED[^]*needless messages: 0, missed faults: 1, false first sentences: 0$/m,
    );
  });

  it('says how long it took to begin a fault whose message was late', () => {
    const slow = crash.map((condition) => ({ ...condition, begunAt: condition.from + 30_000 }));
    expect(tableOf(verdicts(slow, told(91, DOWN)))).toContain('within 90 s; the run took 30 s to begin it');
  });
});

describe('A mail', () => {
  it('is read with its folded and encoded words', () => {
    const subject = 'Subject: =?UTF-8?Q?=5Berror=5D_Umpire=E2=80=99s?=\r\n =?UTF-8?Q?_key?=';
    const source = `${subject}\r\nContent-Transfer-Encoding: quoted-printable\r\n\r\nUmpire=E2=80=99s k=\r\ney\r\n`;
    expect(readMail(source)).toEqual({ subject: '[error] Umpire’s key', text: 'Umpire’s key\n' });
  });
});
