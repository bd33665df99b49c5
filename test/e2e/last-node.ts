import { expect } from 'vitest';
import type { Diagnosis } from '../../src/diagnosis/rules/diagnosis.ts';
import type { Output } from '../lab/command.ts';
import { untilFormed } from '../lab/formation.ts';
import type { LabHost } from '../lab/host.ts';
import { until } from '../lab/waiting.ts';
import { untilVoted } from './arbiter-life.ts';
import type { VoteView } from './client.ts';
import { eventually } from './eventually.ts';
import { untilItSees } from './hand-edits.ts';
import { stepsOf, type World } from './world.ts';

const PATIENTLY = { withinMs: 90_000 };

export const answering = (node: LabHost, command: string, answer: string): Promise<Output> =>
  node.run(command, { input: `${answer}\n`, allowFailure: true, timeoutMs: 90_000 });

/** What corosync-quorumtool prints after this label. */
export const shownOn = async (node: LabHost, label: string): Promise<string | undefined> => {
  const { stdout } = await node.run('corosync-quorumtool -s', { allowFailure: true });
  return new RegExp(`^${label}: +(\\w+)`, 'm').exec(stdout)?.[1];
};

export const isQuorate = async (node: LabHost): Promise<boolean> => (await shownOn(node, 'Quorate')) === 'Yes';

export const runsAlone = async (node: LabHost): Promise<boolean> =>
  (await node.run('ls /run')).stdout.split('\n').includes('umpire-alone');

export const deviceRuns = async (node: LabHost): Promise<boolean> =>
  (await node.run('systemctl is-active corosync-qdevice', { allowFailure: true })).stdout === 'active\n';

/** A device that is not connected tries again within this time. */
export const RECONNECT_MS = 6_000;

export const untilConnected = (node: LabHost): Promise<void> =>
  until(`the device of ${node.name} is connected`, async () =>
    /^State:\s+Connected$/m.test((await node.run('corosync-qdevice-tool -s', { allowFailure: true })).stdout),
  );

/** Whether its device stays off because qnetd has told it that another node runs alone. */
export const waitsForLoneNode = async (node: LabHost): Promise<boolean> =>
  (await node.run('ls /run')).stdout.split('\n').includes('umpire-alone.waiting') && !(await deviceRuns(node));

/** Makes a node that has booted believe that it has waited five minutes for the others. It still waits 30 s for the arbiter. */
export const skipWaitForNodes = async (node: LabHost): Promise<void> => {
  const began = '/run/umpire-supervisor/began';
  await eventually(() => node.run(`test -s ${began}`));
  await node.run(`echo $(($(cat ${began}) - 300)) >${began} && systemctl restart umpire-supervisor`);
};

/** From its next boot on, the node starts its device at once. A proof of something else must not rest on the wait. */
export const withoutBootWait = (node: LabHost): Promise<unknown> =>
  node.run(
    'mkdir -p /etc/systemd/system/corosync.service.d && cat >/etc/systemd/system/corosync.service.d/no-wait.conf',
    {
      input: '[Service]\nExecStartPre=/bin/touch /run/umpire-alone.booted\n',
    },
  );

/** Since its boot, however briefly. */
export const hasHadQuorum = async (node: LabHost): Promise<boolean> =>
  (await node.run('journalctl --sync && journalctl -b -o cat -u corosync')).stdout.includes(
    'within the primary component',
  );

export const untilNotAlone = (node: LabHost): Promise<void> =>
  until(`${node.name} no longer runs alone`, async () => !(await runsAlone(node)), PATIENTLY);

/** How often corosync has logged a loss of quorum since the node has booted. */
export const quorumLossesOf = async (node: LabHost): Promise<number> => {
  const { stdout } = await node.run('journalctl --sync && journalctl -b -o cat -u corosync');
  return stdout.split('within the non-primary component').length - 1;
};

/** How often the node loses quorum during the work. Its log shows what is too brief for a sampler, which a joining node also blocks. */
export const quorumLossesDuring = async (node: LabHost, work: () => Promise<unknown>): Promise<number> => {
  const before = await quorumLossesOf(node);
  await work();
  return (await quorumLossesOf(node)) - before;
};

/** How long its last loss of quorum lasted. */
export const secondsWithoutQuorum = async (node: LabHost): Promise<number> => {
  const line = 'journalctl --sync && journalctl -b -o short-unix -u corosync | grep "primary component" | uniq -f 3';
  const [lost = NaN, regained = NaN] = (await node.run(`${line} | tail -n 2`)).stdout.split('\n').map(parseFloat);
  console.log(`${node.name} had no quorum for ${(regained - lost).toFixed(1)} s`);
  return regained - lost;
};

export const runAlone = async (node: LabHost): Promise<void> => {
  const { stdout, stderr } = await answering(node, 'umpire-alone', 'yes');
  expect(stdout, stderr).toContain('This node has quorum and runs alone.');
  expect(await isQuorate(node)).toBe(true);
};

/** An onboarded cluster of the lab, whose first node is the one that is left. */
export class LastNodeScene {
  readonly id: string;
  readonly last: LabHost;
  readonly others: readonly LabHost[];
  readonly #world: World;

  private constructor(world: World, id: string, [last, ...others]: readonly LabHost[]) {
    this.#world = world;
    this.id = id;
    this.last = last ?? expect.fail('a cluster has nodes');
    this.others = others;
  }

  static async onboard(world: World, cluster: string, options = {}, registered?: string): Promise<LastNodeScene> {
    const id = registered ?? (await world.inventory.register(cluster));
    const job = await world.inventory.onboard(id, options);
    expect(job.state, stepsOf(job)).toBe('done');
    return new LastNodeScene(world, id, world.lab.cluster(cluster).nodes);
  }

  /** Stops the arbiter's qnetd, and switches all other nodes off. */
  async strand(): Promise<void> {
    await this.#world.lab.arbiter.run('systemctl stop corosync-qnetd');
    for (const node of this.others) await node.powerOff();
    await until(`${this.last.name} has no quorum`, async () => !(await isQuorate(this.last)), PATIENTLY);
    await untilItSees(this.last, 1);
  }

  async startOthers(): Promise<void> {
    for (const node of [this.last, ...this.others]) if ((await node.pid()) === null) await node.powerOn();
    await untilFormed([this.last, ...this.others], PATIENTLY.withinMs);
  }

  async startArbiter(): Promise<void> {
    await this.#world.lab.arbiter.run('systemctl reset-failed corosync-qnetd; systemctl start corosync-qnetd');
  }

  /** Starts whatever is off, and waits until every node has the vote without further help. */
  async recover(): Promise<void> {
    await this.startArbiter();
    await this.startOthers();
    await untilNotAlone(this.last);
    await untilVoted([this.last, ...this.others]);
    await this.untilVote({ state: 'ok' });
  }

  untilVote(expected: object): Promise<VoteView & { readonly diagnosis: Diagnosis }> {
    return eventually(async () => {
      const vote = await this.#world.client.get<VoteView & { diagnosis: Diagnosis }>(`/v1/clusters/${this.id}/vote`);
      expect(vote, vote.findings.map(({ message }) => message).join('\n')).toMatchObject(expected);
      return vote;
    });
  }

  untilIncident(diagnosis: object): Promise<void> {
    return eventually(async () => {
      const { items } = await this.#world.client.get<{ items: { diagnosis: Diagnosis }[] }>('/v1/incidents?state=open');
      expect(items.map((incident) => incident.diagnosis)).toContainEqual(expect.objectContaining(diagnosis));
    });
  }
}
