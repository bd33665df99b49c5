import { expect } from 'vitest';
import type { Lab } from '../lab/lab.ts';
import { until } from '../lab/waiting.ts';
import type { Finding } from './client.ts';
import { stepsOf, type World } from './world.ts';

/** Finding codes, each with the words of its message that a test acts on. */
export type Advice = Readonly<Record<string, RegExp>>;

export const RECONCILE = /run a reconcile job/i;

/** Asks until all of this advice is given at once. @returns the finding for its first code */
export const untilAdvised = async (ask: () => Promise<readonly Finding[]>, advice: Advice): Promise<Finding> => {
  let findings: readonly Finding[] = [];
  const found = (wanted?: string) => findings.find(({ code }) => code === wanted);
  const missing = () => Object.entries(advice).filter(([code, words]) => !words.test(found(code)?.message ?? ''));
  const isGiven = async (): Promise<boolean> => {
    findings = await ask();
    return missing().length === 0;
  };
  await until('the advice is given', isGiven, { withinMs: 90_000, everyMs: 1_000 }).catch((late: unknown) => {
    throw new Error(`${missing().join('; ')} is not in ${JSON.stringify(findings)}`, { cause: late });
  });
  return found(Object.keys(advice)[0]) ?? expect.fail('no advice was expected');
};

export const quotedIn = ({ message }: Finding): string | undefined => /run "(.+?)"/i.exec(message)?.[1];

/** Runs the command that a finding quotes, on the host that it is about. */
export const runQuoted = (lab: Lab, finding: Finding): Promise<unknown> => {
  const { subject, message } = finding;
  const command = quotedIn(finding);
  const host = lab.allHosts.find(({ name, address }) => [name, address].includes(subject));
  return host && command ? host.run(command) : expect.fail(`nothing to run on ${subject}: ${message}`);
};

/** The options that a finding spells out, such as `with "deadNodes": ["10.0.0.2"]`. */
export const optionsIn = ({ message }: Finding): Record<string, unknown> =>
  JSON.parse(`{${/with ("\w+": \[.*?\])/.exec(message)?.[1] ?? ''}}`) as Record<string, unknown>;

/** Runs a job that must leave a registered cluster with a healthy vote, and off-boards the cluster for the next test. */
export const onboardedBy =
  (kind: string, options: Record<string, unknown> = {}) =>
  async ({ client, inventory }: World, clusterId: string): Promise<void> => {
    const job = await client.run({ kind, clusterId, options });
    expect(job.state, stepsOf(job)).toBe('done');
    await expect.poll(() => client.vote(clusterId), { timeout: 30_000, interval: 500 }).toMatchObject({ state: 'ok' });
    const removal = await inventory.offboard(clusterId);
    expect(removal.state, stepsOf(removal)).toBe('done');
  };
