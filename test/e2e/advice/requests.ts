import { expect } from 'vitest';
import type { Answer, Finding, JobView } from '../client.ts';
import { eventually } from '../eventually.ts';
import type { Operator } from '../life/operator.ts';
import { openAlerts } from '../watched-alerts.ts';
import { stepsOf } from '../world.ts';
import type { Action } from './faults.ts';

type Json = Record<string, unknown>;

/** A value, or a way to get it once the lab is up. */
export type Lazy<T> = T | ((operator: Operator) => T | Promise<T>);
export type Question = (operator: Operator) => Promise<readonly Finding[]>;
export type JobRequest = (operator: Operator) => Promise<Json>;

export const PATIENCE = { timeout: 120_000, interval: 1_000 };

const valueOf = async <T extends Json | string>(lazy: Lazy<T>, operator: Operator): Promise<T> =>
  typeof lazy === 'function' ? lazy(operator) : lazy;

export const clusterJob =
  (kind: string, options: Lazy<Json> = {}): JobRequest =>
  async (operator) => ({ kind, clusterId: operator.id, options: await valueOf(options, operator) });

export const arbiterJob =
  (kind: string, options: Lazy<Json> = {}): JobRequest =>
  async (operator) => ({
    kind,
    arbiterId: operator.world.inventory.arbiterId,
    options: await valueOf(options, operator),
  });

export const ofCustomer = ({ world }: Operator): Json => ({ customerId: world.inventory.customerId });

/** Every finding anywhere in an answer. The code of a problem counts too, and so does that of a finding's cause. */
export const findingsIn = (value: unknown): Finding[] => {
  if (typeof value !== 'object' || value === null) return [];
  const { code, detail, message = detail, params = {} } = value as Json & { params?: Json };
  const codes = typeof message === 'string' ? [code, params['cause'], params['reason']] : [];
  const own = codes
    .filter((one) => typeof one === 'string')
    .map((one) => ({ ...value, code: one, message }) as Finding);
  return [...Object.values(value).flatMap(findingsIn), ...own];
};

/** @param line such as `GET /v1/clusters/{cluster}`; `{arbiter}`, `{customer}` and `{credential}` are filled in too */
export const send =
  <T = Json>(line: Lazy<string>, body?: Lazy<Json>) =>
  async (operator: Operator): Promise<Answer<T>> => {
    const { client, inventory } = operator.world;
    const [method = '', path = ''] = (await valueOf(line, operator))
      .replace('{cluster}', operator.id)
      .replace('{arbiter}', inventory.arbiterId)
      .replace('{customer}', inventory.customerId)
      .replace('{credential}', inventory.credentialId)
      .split(' ');
    return client.ask<T>(method, path, body && (await valueOf(body, operator)), { 'if-match': '*' });
  };

/** A request that must succeed. */
export const call =
  <T = { id: string }>(line: Lazy<string>, body?: Lazy<Json>) =>
  async (operator: Operator): Promise<T> => {
    const answer = await send<T>(line, body)(operator);
    expect(answer.status, JSON.stringify(answer.body)).toBeLessThan(300);
    return answer.body;
  };

export const answerTo =
  (line: Lazy<string>, body?: Lazy<Json>): Question =>
  async (operator) =>
    findingsIn((await send(line, body)(operator)).body);

export const planOf = (job: JobRequest): Question =>
  answerTo('POST /v1/jobs', async (operator) => Object.assign(await job(operator), { dryRun: true }));

export const theVote = answerTo('GET /v1/clusters/{cluster}/vote');
export const theFleet = answerTo('GET /v1/fleet/summary');
export const theAlerts: Question = async ({ world }) => findingsIn(await openAlerts(world.client));

export const allOf =
  (...questions: readonly Question[]): Question =>
  async (operator) => {
    const findings: Finding[] = [];
    for (const question of questions) findings.push(...(await question(operator)));
    return findings;
  };

/** Refusals whose advice is to wait. */
const PASSING = new Set(['qnetd_restarting', 'change_in_progress', 'views_differ']);

export const submit = (job: JobRequest, operator: Operator): Promise<Answer<JobView>> =>
  eventually(async () => {
    const answer = await send<JobView>('POST /v1/jobs', job)(operator);
    expect(findingsIn(answer.body).filter(({ code }) => PASSING.has(code))).toEqual([]);
    return answer;
  });

export const endOf = (id: string, { world }: Operator): Promise<JobView> =>
  world.client.jobEnd(id, { timeoutMs: 300_000, everyMs: 500 });

export const succeeds =
  (job: JobRequest) =>
  async (operator: Operator): Promise<JobView> => {
    const { status, body } = await submit(job, operator);
    expect(status, JSON.stringify(body)).toBe(202);
    const ended = await endOf(body.id, operator);
    expect(ended.state, stepsOf(ended)).toBe('done');
    return ended;
  };

export const reconcile = succeeds(clusterJob('reconcile'));
export const rotate = succeeds(clusterJob('rotate'));
export const offboard = succeeds(clusterJob('offboard'));

/** An off-boarding that calls the last node absent. */
export const withoutLast = clusterJob('offboard', async (operator) => {
  const { nodes } = await call<{ nodes: { id: string }[] }>('GET /v1/clusters/{cluster}')(operator);
  return { absentNodes: [nodes.at(-1)?.id] };
});

export const untilNo =
  (code: string, question: Question): Action =>
  (operator) =>
    eventually(async () => expect((await question(operator)).filter((one) => one.code === code)).toEqual([]));

/** Prepares the arbiter and onboards the cluster, unless it has its device. */
export const onboarded: Action = async (operator) => {
  const { state } = await call<{ state: string }>('GET /v1/clusters/{cluster}')(operator);
  if (state === 'onboarded') return;
  await succeeds(arbiterJob('prepare-arbiter'))(operator);
  await succeeds(clusterJob('onboard'))(operator);
};

export const failedChecks =
  (path: string): Question =>
  async (operator) => {
    const { checks } = await call<{ checks: { result: string; mend: string }[] }>(
      `POST /v1/${path}/conformance`,
      {},
    )(operator);
    return findingsIn(
      checks.filter(({ result }) => result === 'failed').map((check) => ({ ...check, message: check.mend })),
    );
  };
