import { setTimeout as pause } from 'node:timers/promises';
import type { LabHost } from '../lab/host.ts';
import { until } from '../lab/waiting.ts';
import { UNSAFE } from '../lab/unsafe.ts';
import type { Client, Finding } from './client.ts';

export interface Replacement {
  readonly allowed: boolean;
  readonly findings: readonly Finding[];
  readonly campaignId: string;
}

interface TestView {
  readonly passed: boolean;
  readonly jobId: string | null;
  readonly finding: Finding | null;
}

/** `GET /v1/arbiters/{id}/tests` */
export interface TestsView {
  readonly standby: { readonly id: string; readonly ready: boolean; readonly neededBy: readonly object[] } | null;
  readonly instances: readonly { port: number; proof: TestView | null; standby: TestView | null }[];
}

const PATIENTLY = { withinMs: 600_000, everyMs: 200 };

/** @throws Error unless the campaign ends as done */
export const campaignDone = async (client: Client, id: string): Promise<void> => {
  const look = () => client.get<{ state: string; stoppedBecause: Finding | null }>(`/v1/campaigns/${id}`);
  await until('the campaign has ended', async () => (await look()).state !== 'running', PATIENTLY);
  const { state, stoppedBecause } = await look();
  if (state === 'done') return;
  const members = await client.get(`/v1/campaigns/${id}/members`);
  throw new Error(`the campaign is ${state}: ${JSON.stringify({ stoppedBecause, members })}`);
};

/** Asks the node itself. */
export const hasVote = async (node: LabHost): Promise<boolean> =>
  (await node.run('corosync-qdevice-tool -s -v', { allowFailure: true })).stdout.includes('(cast vote)');

export const untilVoted = async (nodes: readonly LabHost[]): Promise<void> => {
  for (const node of nodes) await until(`${node.name} has the vote`, () => hasVote(node), PATIENTLY);
};

export const runningQnetds = async (host: LabHost): Promise<number> =>
  Number((await host.run('pgrep -c -x corosync-qnetd', { allowFailure: true })).stdout);

export const hostOf = ({ address, fingerprint }: LabHost) => ({ address, hostKeyFingerprint: fingerprint });

const LIST_ALL =
  'for socket in /run/corosync-qnetd/*.sock /run/umpire-qnetd/*/qnetd.sock; do corosync-qnetd-tool -p "$socket" -l; done';

/** The clusters that have a client at any qnetd of a host; none if it has no power. */
const clustersAt = async (host: LabHost): Promise<string[]> => {
  const { stdout } = await host.run(LIST_ALL, { allowFailure: true }).catch(() => ({ stdout: '' }));
  return [...stdout.matchAll(/^Cluster "(.*)":$/gm)].map(([, name = '']) => name);
};

/**
 * Does something while watching two hosts.
 * @returns how often they were checked
 * @throws Error if a cluster was connected to both at once
 */
export const neverAtBoth = async (one: LabHost, other: LabHost, work: () => Promise<unknown>): Promise<number> => {
  const working = work();
  const isOver = working.then(
    () => true,
    () => true,
  );
  let checks = 0;
  while (!(await Promise.race([isOver, pause(300, false)]))) {
    // The lists cannot be read at the same moment, so one is read before and after the other.
    const before = await clustersAt(one);
    const there = await clustersAt(other);
    const after = await clustersAt(one);
    const atBoth = there.filter((name) => before.includes(name) && after.includes(name));
    if (atBoth.length > 0) throw new Error(`${one.name} and ${other.name} both serve ${atBoth.join(', ')} ${UNSAFE}`);
    checks += 1;
  }
  await working;
  return checks;
};

/** What a person pastes to vouch for these hosts: the output of `ssh-keygen -lf` on each. It ends with a line break. */
export const printedKeysOf = (hosts: readonly LabHost[]): string =>
  hosts.map(({ fingerprint, name }) => `256 ${fingerprint} root@${name} (ED25519)\n`).join('');
