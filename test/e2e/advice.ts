import { expect } from 'vitest';
import type { Lab } from '../lab/lab.ts';
import type { Finding } from './client.ts';
import { eventually } from './eventually.ts';
import { stepsOf, type World } from './world.ts';

/**
 * Finding codes, each with the words that a test acts on: a pattern for the finding's message, or a quotation from its
 * remedy in the catalogue, which test/advice.spec.ts checks.
 */
export type Advice = Readonly<Record<string, RegExp | string>>;

export const RECONCILE = /run "umpire reconcile"/i;

/** @returns the finding for the first code */
export const expectAdvice = (findings: readonly Finding[], advice: Advice): Finding => {
  const given = Object.entries(advice).map(
    ([wanted, words]) =>
      findings.find(({ code, message }) => code === wanted && (typeof words === 'string' || words.test(message))) ??
      expect.fail(`no ${wanted} with ${String(words)} in:\n${[...new Set(findings.map(lineOf))].join('\n')}`),
  );
  return given[0] ?? expect.fail('no advice was expected');
};

const lineOf = ({ code, message }: Finding): string => `${code}: ${message}`;

/** Asks until all of this advice is given at once. */
export const untilAdvised = (ask: () => Promise<readonly Finding[]>, advice: Advice): Promise<Finding> =>
  eventually(async () => expectAdvice(await ask(), advice));

export const quotedIn = ({ message }: Finding): string | undefined => /run "(.+?)"/i.exec(message)?.[1];

/** The same, but only a command for a host. */
export const hostCommandIn = ({ message }: Finding): string | undefined => /run "(?!umpire )(.+?)"/i.exec(message)?.[1];

/** Runs the command that a finding quotes, on the host that it is about. */
export const runQuoted = (lab: Lab, finding: Finding): Promise<unknown> => {
  const { subject, message } = finding;
  const command = hostCommandIn(finding);
  const host = lab.allHosts.find(({ name, address }) => [name, address].includes(subject));
  return host && command ? host.run(command) : expect.fail(`nothing to run on ${subject}: ${message}`);
};

/** The options of the flags that a finding spells out, such as `--dead 10.0.0.2`. */
export const optionsIn = ({ message }: Finding): Record<string, unknown> => {
  const dead = /"--dead (\S+)"/.exec(message)?.[1];
  const hostKey = /(SHA256:\S+) in the file of --host-keys/.exec(message)?.[1];
  return {
    ...(dead && { deadNodes: [dead] }),
    ...(hostKey && { hostKeys: [hostKey] }),
    ...(message.includes('--accept-odd-node-risk') && { acceptOddNodeRisk: true }),
    ...(message.includes('--take-back') && { takeBack: true }),
  };
};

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
