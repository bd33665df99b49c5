import { readFile } from 'node:fs/promises';
import { beforeAll, expect, it } from 'vitest';
import type { LabHost } from '../lab/host.ts';
import { campaignOnce } from './campaign.ts';
import type { Client } from './client.ts';
import { formatGaps, voteGaps } from './vote-gaps.ts';
import { describeWorld, stepsOf, watched } from './world.ts';

const NAMES = Array.from({ length: 10 }, (_, index) => `g${index + 1}`);
/** Enough for two waves. Interrupted rollovers are tested on these before the other clusters join. */
const FIRST = NAMES.slice(0, 4);
const PHASES = ['trust', 'clients', 'server', 'distrust'] as const;
/** All clusters belong to one customer here. */
const PACE = { canaries: 3, perArbiter: 5, perCustomer: 5 };
const ROLLOVER_MS = 300_000;
const TRY = await readFile(new URL('../../src/corosync/scripts/try-certificate.sh', import.meta.url), 'utf8');
const NODES_DATABASE = '/etc/corosync/qdevice/net/nssdb';
const ARBITERS_DATABASE = '/etc/corosync/qnetd/nssdb';
/** A device whose connection fails tries again within 8 s. */
const TRIES = 8;
const PAUSE_MS = 1_000;
/** Retrying without a pause would starve the nodes of CPU. */
const BETWEEN_TRIES_MS = 500;

interface RolloverView {
  readonly id: string;
  readonly state: string;
  readonly stoppedBecause: { code: string; message: string } | null;
  readonly rollover: {
    readonly phase: (typeof PHASES)[number];
    readonly fromCaId: string;
    readonly toCaId: string;
    readonly waitsFor: readonly { code: string }[];
    readonly phases: readonly { phase: string; state: string; members: Readonly<Record<string, number>> }[];
  };
}
interface AuthorityView {
  readonly id: string;
  readonly generation: number;
  readonly sha256: string;
}

const passes = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));

/** The nicknames of the CAs in an NSS database that have any trust, with their flags. */
const trustedOn = async (host: LabHost, directory: string): Promise<string[]> => {
  const { stdout } = await host.run(
    `certutil -L -d sql:${directory} | sed -n 's/^\\(QNet CA[ 0-9]*[^ ]\\)  */\\1 /p' | sort`,
  );
  return stdout
    .trim()
    .split('\n')
    .map((line) => line.trim());
};

describeWorld('A rollover of the CA', {}, (world) => {
  /** The clusters that are connected, by name. */
  const ids = new Map<string, string>();
  const allNodes = () =>
    [...ids.keys()].flatMap((name) =>
      world()
        .lab.cluster(name)
        .nodes.map((node) => ({ name, node })),
    );
  const nodesOf = (name: string) =>
    world()
      .lab.cluster(name)
      .nodes.map((node) => node.name);

  /** Whether the node and qnetd accept each other now, as they would on connecting. Retries like a device. */
  const connects = async (name: string, node: LabHost): Promise<boolean> => {
    for (let tries = 1; tries <= TRIES; tries += 1) {
      const args = [NODES_DATABASE, world().lab.arbiter.address, '5403', name];
      const { stdout } = await node.run(['sh', '-s', '--', ...args], { input: TRY, allowFailure: true });
      if (stdout === 'accepted\n') return true;
      await passes(PAUSE_MS);
    }
    return false;
  };

  /** Makes the nodes try to connect, two at a time and one after the other, for as long as the work lasts. */
  const whileAllConnect = async <T>(
    work: () => Promise<T>,
  ): Promise<{ result: T; tries: number; refused: string[] }> => {
    let isOver = false;
    const refused: string[] = [];
    let tries = 0;
    const loop = async (share: number): Promise<void> => {
      for (;;)
        for (const { name, node } of allNodes().filter((_, index) => index % 2 === share)) {
          if (isOver) return;
          tries += 1;
          if (!(await connects(name, node))) refused.push(node.name);
          await passes(BETWEEN_TRIES_MS);
        }
    };
    const trying = Promise.all([loop(0), loop(1)]);
    const result = await work().finally(() => (isOver = true));
    await trying;
    return { result, tries, refused };
  };

  const start = (client: Client, changes: object = {}): Promise<RolloverView> =>
    client.post('/v1/campaigns', {
      kind: 'ca-rollover',
      arbiterId: world().inventory.arbiterId,
      reason: 'a test',
      pace: PACE,
      ...changes,
    });

  const once = (id: string, isSo: (campaign: RolloverView) => boolean): Promise<RolloverView> =>
    campaignOnce(world().client, id, isSo, ROLLOVER_MS);
  const isOver = ({ state }: RolloverView): boolean => state !== 'running';

  /** Only the new generation is left on the arbiter and the nodes, and it signed every certificate in use. */
  const expectRolled = async (generation: number): Promise<void> => {
    const { client, lab } = world();
    const nickname = `QNet CA ${generation}`;
    expect(await trustedOn(lab.arbiter, ARBITERS_DATABASE)).toEqual([`${nickname} T,,`]);
    for (const { node } of allNodes())
      expect(await trustedOn(node, NODES_DATABASE), node.name).toEqual([`${nickname} C,,`]);
    const { items } = await client.get<{ items: AuthorityView[] }>('/v1/authorities');
    const newest = items.find((ca) => ca.generation === generation);
    const shown = await client.get<{ items: { caId: string }[] }>('/v1/certificates?limit=500&state=installed');
    expect(shown.items).toHaveLength(allNodes().length + 1);
    expect(shown.items.filter(({ caId }) => caId !== newest?.id)).toEqual([]);
  };

  /** qnetd is restarted, and every cluster comes back to it with its vote. */
  const expectAllReturn = async (): Promise<void> => {
    const { client, lab } = world();
    await lab.arbiter.run(
      'systemctl restart corosync-qnetd; systemctl show -p MainPID --value corosync-qnetd >/run/umpire/qnetd',
    );
    for (const [name, clusterId] of ids) {
      const job = await client.run({ kind: 'verify', clusterId });
      expect(job.state, `${name} ${stepsOf(job)}`).toBe('done');
    }
  };

  const onboard = async (names: readonly string[]): Promise<void> => {
    const { inventory } = world();
    for (const name of names) {
      const id = await inventory.register(name);
      const job = await inventory.onboard(id);
      expect(job.state, stepsOf(job)).toBe('done');
      ids.set(name, id);
    }
  };

  beforeAll(async () => {
    const prepared = await world().inventory.prepareArbiter();
    expect(prepared.state, stepsOf(prepared)).toBe('done');
    await onboard(FIRST);
  });

  it('resumes after the service is killed in each phase (invariants 8, 18)', async () => {
    const { client, service } = world();
    const { result } = await watched(world(), FIRST, () =>
      whileAllConnect(async () => {
        const { id } = await start(client);
        for (const phase of PHASES) {
          await once(id, ({ rollover, state }) => {
            const members = rollover.phases.find((one) => one.phase === phase)?.members ?? {};
            return state !== 'running' || (rollover.phase === phase && (members['under-way'] ?? 0) > 0);
          });
          await service.restart();
        }
        return once(id, isOver);
      }),
    );
    expect(result.result, JSON.stringify(result.result)).toMatchObject({ state: 'done' });
    expect(result.refused).toEqual([]);
    await expectRolled(2);
    await watched(world(), FIRST, expectAllReturn);
  });

  it('that is aborted before the old CA is distrusted leaves every node accepted, and the next one continues it (invariant 18)', async () => {
    const { client, inventory } = world();
    const { id, rollover } = await start(client);
    await once(
      id,
      (campaign) => campaign.rollover.phase === 'clients' && (campaign.rollover.phases[1]?.members['done'] ?? 0) > 0,
    );
    await client.post(`/v1/campaigns/${id}/abort`);
    await once(id, (campaign) => campaign.rollover.phases.every(({ members }) => members['under-way'] === 0));
    for (const { name, node } of allNodes()) expect(await connects(name, node), node.name).toBe(true);
    // The old one issues again.
    const [first = ''] = NAMES;
    const job = await client.run({ kind: 'rotate', clusterId: ids.get(first) });
    expect(job.state, stepsOf(job)).toBe('done');
    const shown = await client.get<{ items: { caId: string }[] }>(
      `/v1/certificates?limit=500&state=installed&clusterId=${ids.get(first)}`,
    );
    expect(new Set(shown.items.map(({ caId }) => caId))).toEqual(new Set([rollover.fromCaId]));
    const taken = await client.ask('POST', '/v1/jobs', {
      kind: 'distrust-ca',
      arbiterId: inventory.arbiterId,
      options: { caId: rollover.fromCaId },
    });
    expect([taken.status, (taken.body as { findings: { code: string }[] }).findings[0]?.code]).toEqual([
      409,
      'ca_issues',
    ]);
    const again = await start(client);
    expect(again.rollover.toCaId).toBe(rollover.toCaId);
    expect((await once(again.id, isOver)).state).toBe('done');
    await expectRolled(3);
  });

  it('with ten clusters connected: every connection is accepted throughout, no node is inquorate, and only the restart of qnetd costs a vote (invariants 1, 5, 18)', async () => {
    const { client } = world();
    await onboard(NAMES.slice(FIRST.length));
    const { result, record } = await watched(world(), NAMES, () =>
      whileAllConnect(async () => {
        const { id } = await start(client);
        const upToServer = await once(id, (campaign) => isOver(campaign) || campaign.rollover.phase === 'server');
        expect(upToServer.state, JSON.stringify(upToServer)).toBe('running');
        return once(id, isOver);
      }),
    );
    expect(result.result, JSON.stringify(result.result)).toMatchObject({ state: 'done' });
    expect(result.refused).toEqual([]);
    expect(result.tries).toBeGreaterThan(50);
    for (const { phase, state, members } of result.result.rollover.phases) {
      expect([phase, state]).toEqual([phase, 'done']);
      expect(members, phase).toMatchObject({ failed: 0, refused: 0, waiting: 0 });
    }
    const gaps = NAMES.map((name) => voteGaps(record, nodesOf(name)));
    for (const [index, name] of NAMES.entries()) {
      // Each node is without the vote once: while qnetd reads its new certificate.
      expect(gaps[index]?.gapsMs.length, name).toBeLessThanOrEqual(2);
    }
    process.stdout.write(
      `rollover: ${result.tries} connections tried, none refused; without the device's vote: ${gaps.map(formatGaps).join('; ')}\n`,
    );
    await expectRolled(4);
    await watched(world(), NAMES, expectAllReturn);
  });
});
