import { describe, expect, it } from 'vitest';
import { ACME, BOTH, done, LINE_BREAK, POWER_CUT, RESET, runOf, SWITCH_RESTART } from './example.ts';
import type { Mail, RunRecord } from './record.ts';
import { countsOf, verdictsOf, type Counts } from './verdict.ts';

const CLEAN: Counts = { needless: 0, missed: 0, false: 0 };
const STOPPED = 'The cluster had no quorum for 68 seconds.';
const CRASHED = 'acme-2 was down for 31 seconds after a crash or a reset.';
const DARK = 'acme-1 and acme-2 reach neither Umpire nor the arbiter.';

const LONG_CRASH = runOf({}, { 100: 'down', 245: 'whole' }, [done('crashed', ['acme-2'], 100, 245)]);

/** To the provider and to the customer. */
const toBoth = (seconds: number, tag: string, text: string): Mail[] =>
  [null, ACME].map((to) => ({ at: seconds * 1_000, to, subject: `${tag} ${ACME}: ${text}`, text }));
const over = (seconds: number, text: string): Mail[] => toBoth(seconds, '[error]', `${text} This is over.`);
const resolved = (seconds: number, text: string): Mail[] =>
  toBoth(seconds, 'Resolved:', `The problem is over. It was: ${text}`);

const counts = (run: RunRecord, ...mails: Mail[][]): Counts =>
  countsOf(verdictsOf({ ...run, mails: mails.flat() }, Infinity));

describe('A stop or a crash that nobody was told of while it lasted', () => {
  it.each([
    [SWITCH_RESTART, STOPPED],
    [RESET, CRASHED],
    [POWER_CUT, 'The cluster had no quorum for 2 minutes.'],
    [POWER_CUT, 'The cluster had no quorum for up to 5 minutes.'],
  ])('needs one message for each recipient: %#', (run, sentence) => {
    expect(counts(run, over(300, sentence))).toEqual(CLEAN);
    expect(counts(run)).toEqual({ ...CLEAN, missed: 2 });
    expect(counts(run, over(300, sentence).slice(1))).toEqual({ ...CLEAN, missed: 1 });
    expect(counts(run, over(300, sentence), over(360, sentence))).toEqual({ ...CLEAN, needless: 2 });
  });

  it.each([
    ['another length', SWITCH_RESTART, 300, 'The cluster had no quorum for 2 seconds.'],
    ['a bound below its length', POWER_CUT, 300, 'The cluster had no quorum for up to 60 seconds.'],
    ['a bound that is rounded down', LONG_CRASH, 300, 'acme-2 was down for up to 2 minutes after a crash or a reset.'],
    ['a wide bound, without a power cut', SWITCH_RESTART, 300, 'The cluster had no quorum for up to 5 minutes.'],
    ['the other node', RESET, 300, CRASHED.replace('acme-2', 'acme-1')],
    ['a stop that did not happen', RESET, 300, STOPPED],
    ['an end that has not come', SWITCH_RESTART, 170, STOPPED],
  ])('is not told by a message with %s', (_, run, at, sentence) => {
    expect(counts(run, over(at, sentence))).toEqual({ ...CLEAN, missed: 2, false: 2 });
  });

  it('is not told by a crash if the cluster had stopped too', () => {
    const crashed = 'acme-2 was down for 3 minutes after a crash or a reset.';
    expect(counts(POWER_CUT, over(300, crashed))).toEqual({ ...CLEAN, missed: 2 });
  });

  it('needs its own message beside those about a node that returns late', () => {
    const down = 'acme-2 is down.';
    const stop = over(250, 'The cluster had no quorum for 2 minutes.');
    expect(counts(POWER_CUT, toBoth(240, '[error]', down), stop, resolved(380, down))).toEqual(CLEAN);
  });

  it('is told by the end of a message about the dark site, and by no further one', () => {
    const life = { 110: 'inquorate', 300: 'whole' } as const;
    const run = runOf(life, life, [done('site-dark', BOTH, 100, 299)]);
    const [alarm, sentence] = [
      toBoth(260, '[error]', `${DARK} It is unknown whether the cluster is running.`),
      'The cluster had no quorum for 3 minutes.',
    ];
    const bare = resolved(400, DARK);
    expect(counts(run, alarm, resolved(400, `${DARK} ${sentence}`))).toEqual(CLEAN);
    expect(counts(run, alarm, resolved(400, `${DARK} The cluster kept running.`))).toEqual({
      ...CLEAN,
      missed: 2,
      false: 2,
    });
    expect(counts(run, alarm, bare)).toEqual({ ...CLEAN, missed: 2 });
    expect(counts(run, alarm, bare, over(401, sentence))).toEqual({ ...CLEAN, needless: 2 });
  });
});

describe('No message about the past is needed', () => {
  it('after a mere break of the line', () => {
    expect(counts(LINE_BREAK)).toEqual(CLEAN);
    expect(counts(LINE_BREAK, over(300, STOPPED))).toEqual({ ...CLEAN, needless: 2, false: 2 });
  });

  it('after a crash that was reported while it lasted', () => {
    const told = [toBoth(120, '[error]', 'acme-2 is down.'), resolved(250, 'acme-2 is down.')];
    expect(counts(RESET, ...told)).toEqual(CLEAN);
    expect(counts(RESET, ...told, over(300, CRASHED))).toEqual({ ...CLEAN, needless: 2 });
  });
});
