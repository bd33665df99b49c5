import { setTimeout as wait } from 'node:timers/promises';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { until } from '../lab/waiting.ts';
import { unhinderedMs } from '../runner/cpu-time.ts';
import { untilAdvised } from './advice.ts';
import { OF_THE_ARBITER } from './arbiter-situations.ts';
import type { Finding, VoteView } from './client.ts';
import { OF_A_CLUSTER } from './cluster-situations.ts';
import type { Scene, Situation } from './situation.ts';
import { openAlerts, Tickets, withoutDelays, type AlertView } from './watched-alerts.ts';
import { describeWorld, stepsOf } from './world.ts';

/** Everything the service reports about a cluster at one moment. */
interface Said {
  readonly vote: VoteView;
  readonly ofArbiter: readonly Finding[];
  readonly alerts: readonly AlertView[];
}

/** A membership takes 6.5 s, and qnetd misses a client after some heartbeats. */
const FACT_MS = 40_000;
/** A late result is still measured before the test fails. */
const GRACE_MS = 30_000;
const HEALED_MS = 120_000;
/** A notice is sent as soon as its alert is on record. */
const NOTICE_S = 3;
const EVERY_MS = 400;

/** `code` of any host, `code@one` or `code@two` of that node; `a|b` is either. */
const tells = ({ findings }: VoteView, wanted: string, { one, two }: Scene): boolean =>
  wanted.split('|').some((either) => {
    const [code, host] = either.split('@');
    const subject = host === 'one' ? one.address : host === 'two' ? two.address : null;
    return findings.some((finding) => finding.code === code && (subject === null || finding.subject === subject));
  });

const isTold = ({ vote, ofArbiter }: Said, wanted: Situation, scene: Scene): boolean =>
  wanted.states.includes(vote.state) &&
  wanted.findings.every((one) => tells(vote, one, scene)) &&
  (wanted.ofArbiter ?? []).every((code) => ofArbiter.some((finding) => finding.code === code));

const nameOf = ({ rule, subject }: AlertView): string => (subject.kind === 'cluster' ? rule : `${rule}@arbiter`);

/** `a|b` is either. */
const isOf = (wanted: string, name: string): boolean => wanted.split('|').includes(name);

const inWords = ({ vote, ofArbiter, alerts }: Said): string => {
  const list = (findings: readonly Finding[]): string =>
    findings.map(({ code, subject }) => `${code} ${subject}`).join(', ');
  return `${vote.state}: ${list(vote.findings)}; of the arbiter: ${list(ofArbiter)}; alerts: ${alerts.map(nameOf).join(', ')}`;
};

describeWorld('The vote is reported correctly', { env: { UMPIRE_WEBHOOK_ALLOW: '127.0.0.0/8' } }, (world) => {
  let id = '';
  let scene: Scene;
  let tickets: Tickets;

  const said = async (): Promise<Said> => {
    const { client } = world();
    const [vote, summary, alerts] = await Promise.all([
      client.vote(id),
      client.get<{ arbiters: { notOk: { findings: Finding[] }[] } }>('/v1/fleet/summary'),
      openAlerts(client),
    ]);
    return { vote, ofArbiter: summary.arbiters.notOk.flatMap(({ findings }) => findings), alerts };
  };

  const untilWell = (): Promise<void> =>
    vi.waitFor(
      async () => {
        const last = await said();
        expect(last.vote.state === 'ok' && last.alerts.length === 0, inWords(last)).toBe(true);
      },
      { timeout: HEALED_MS, interval: 1_000 },
    );

  /** When the notices of all these alerts had arrived; null while one has not. */
  const noticedAt = (alerts: readonly AlertView[]): number | null => {
    const moments = alerts.map((alert) => tickets.arrivedAt(alert.id));
    return moments.includes(null) ? null : Math.max(...moments.map(Number));
  };

  /** Polls until everything is reported, or gives up. */
  const told = async (situation: Situation) => {
    const isFact = performance.now();
    const { pid } = world().service;
    const waitedMs = (): number => performance.now() - unhinderedMs(pid);
    const waitedBefore = waitedMs();
    // Without the time in which Umpire or this test waited for a processor.
    const secondsUntil = (moment: number): number => (moment - isFact - (waitedMs() - waitedBefore)) / 1_000;
    const end = isFact + situation.withinS * 1_000 + GRACE_MS;
    let stateS: number | null = null;
    let alertS: number | null = null;
    for (;;) {
      const last = await said();
      const wanted = last.alerts.filter((alert) => situation.alerts.some((rule) => isOf(rule, nameOf(alert))));
      const areOpen = situation.alerts.every((rule) => wanted.some((alert) => isOf(rule, nameOf(alert))));
      if (isTold(last, situation, scene)) stateS ??= secondsUntil(performance.now());
      if (areOpen) alertS ??= secondsUntil(performance.now());
      const at = areOpen ? noticedAt(wanted) : null;
      const isAll = stateS !== null && at !== null;
      if (isAll || performance.now() > end)
        return { last, stateS, alertS, noticeS: at === null ? null : secondsUntil(at) };
      await wait(EVERY_MS);
    }
  };

  const meet = async (situation: Situation): Promise<void> => {
    const { fact, advice, heal, withinS } = situation;
    try {
      await situation.cause(scene);
      if (fact) await until('the cause has taken effect', () => fact(scene), { withinMs: FACT_MS, everyMs: 500 });
      const { last, stateS, alertS, noticeS } = await told(situation);
      expect(isTold(last, situation, scene), inWords(last)).toBe(true);
      for (const rule of situation.alerts)
        expect(
          last.alerts.some((alert) => isOf(rule, nameOf(alert))),
          `${rule}: ${inWords(last)}`,
        ).toBe(true);
      expect(stateS, inWords(last)).toBeLessThanOrEqual(withinS);
      expect(alertS, inWords(last)).toBeLessThanOrEqual(withinS);
      expect(noticeS, inWords(last)).toBeLessThanOrEqual(withinS + NOTICE_S);
      if (advice) await untilAdvised(async () => (await said()).vote.findings, advice);
    } finally {
      await heal(scene);
      await untilWell();
    }
  };

  beforeAll(async () => {
    const { inventory, client, lab } = world();
    scene = { lab, cluster: lab.cluster('duo'), arbiter: lab.arbiter, one: lab.host('duo-1'), two: lab.host('duo-2') };
    await withoutDelays(client);
    tickets = await Tickets.open(client);
    const prepared = await inventory.prepareArbiter();
    expect(prepared.state, stepsOf(prepared)).toBe('done');
    id = await inventory.register('duo');
    const job = await inventory.onboard(id);
    expect(job.state, stepsOf(job)).toBe('done');
    await untilWell();
  });

  afterAll(() => tickets?.close());

  for (const situation of [...OF_A_CLUSTER, ...OF_THE_ARBITER])
    it(`${situation.name} (invariant 21)`, () => meet(situation));
});
