import type { LabHost } from '../lab/host.ts';
import { until } from '../lab/waiting.ts';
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
  readonly standby: { readonly id: string; readonly ready: boolean } | null;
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

/** Asks the nodes themselves. */
export const untilVoted = async (nodes: readonly LabHost[]): Promise<void> => {
  for (const node of nodes) {
    const hasVote = async (): Promise<boolean> =>
      (await node.run('corosync-qdevice-tool -s -v', { allowFailure: true })).stdout.includes('(cast vote)');
    await until(`${node.name} has the vote`, hasVote, { withinMs: 120_000, everyMs: 200 });
  }
};

export const runningQnetds = async (host: LabHost): Promise<number> =>
  Number((await host.run('pgrep -c -x corosync-qnetd', { allowFailure: true })).stdout);

export const hostOf = ({ address, fingerprint }: LabHost) => ({ address, hostKeyFingerprint: fingerprint });
